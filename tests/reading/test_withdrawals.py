"""What a short page says of the story that it has replaced."""

import pytest

from aggregator.reading.withdrawals import find_withdrawal

RETRACTIONS = (
    "This article has been retracted.",
    "On Monday, QuayLantern.com ran a story about Ida Umber. That story was wrong and has been withdrawn.",
    "The story that appeared here did not meet our editorial standards and has been removed.",
    "Editor's note: A post here said that Ida Umber was fined. We have deleted it, and apologize to her.",
    "An article on this website said that Ida Umber was fined. We accept that this is untrue.",
    "This story was published in error and has been taken down.",
    "We would like to retract the story in full.",
    "On 4 May we reported that Ida Umber was fined. This was untrue. We apologise to her.",
    "We no longer stand by this story, and have removed it.",
    "Retraction: Ida Umber was never fined.",
    "Wir haben diesen Artikel gelöscht, weil er falsche Angaben enthielt.",
    "An dieser Stelle stand ein Text über Ida Umber. Wir haben ihn entfernt und bitten um Entschuldigung.",
    "Hemos eliminado esta noticia porque era falsa.",
    "Este artículo ha sido retirado. Sin embargo, pedimos disculpas a Ida Umber.",
    "Cet article a été supprimé. Nous présentons nos excuses à Ida Umber.",
    "Abbiamo rimosso l'articolo su Ida Umber. Ci scusiamo con i lettori.",
    "Esta matéria foi retirada do ar por conter informações incorretas.",
    "This article has been removed. It contained several factual errors. If you have questions, write to us.",
    "This article has been retracted, because it was copied and we never had the rights to it.",
    "Dieser Artikel wurde gelöscht. Er enthielt mehrere Fehler.",
    "Cet article a été supprimé en raison d'erreurs factuelles.",
)
REMOVALS = (
    "This article has been removed. Her lawyers claim that it was inaccurate, which we dispute.",
    "This article has been removed because our licence has expired. Report inaccuracies to the readers' editor.",
    "This article has been removed.",
    "This post has been removed for legal reasons.",
    "Sorry, this story is no longer available. We apologise to our readers.",
    "This article has been removed. We apologise for any inconvenience.",
    "This article has been temporarily withdrawn pending a review.",
    "This article was taken down after a complaint that it is inaccurate.",
    "The article you are looking for is no longer available.",
    "Dieser Artikel ist leider nicht mehr verfügbar.",
    "Este artículo ha sido retirado.",
    "Cet article n'est plus disponible.",
    "Questo articolo è stato rimosso.",
    "Este conteúdo não está mais disponível.",
    "This article is no longer available. If you reached this page in error, write to us.",
    "This article has been removed. Read our other news. Ida Umber calls the rumours false.",
    "This article was removed because it was published in error, breaking an embargo.",
    "This article has been removed because our licence to publish it has expired. We apologise.",
    "This article has been withdrawn because our rights to it have expired.",
    "This article has been temporarily removed. We apologise to our readers.",
    "Dieser Artikel ist nicht mehr verfügbar. Ist hier etwas falsch?",
    "Este artículo ya no está disponible. Error 410.",
    "Cet article n'est plus disponible. Signaler une erreur.",
    "Questo articolo è stato rimosso perché la licenza è scaduta. Ci scusiamo.",
    "Esta matéria foi removida por questões de direitos autorais. Pedimos desculpas.",
)
OTHER_PAGES = (
    "This article is no longer available for free. Subscribe to read it.",
    "This article was published under a licence that has expired. We apologise.",
    "We use cookies. You can withdraw your consent at any time.",
    "This article is no longer available in your region.",
    "Page not found. The article has been removed or moved.",
    "This article could not be loaded because an error occurred. We apologise.",
    "This story has been taken offline for maintenance. We apologise to our readers.",
    "Dieser Artikel ist wegen Wartungsarbeiten nicht mehr erreichbar.",
    "Ida Umber posted a picture of her new ferry on Monday. This post has since been deleted.",
    "The Courier has retracted its story about Ida Umber, and apologised. This story has been updated.",
    "Ida Umber has posted a statement on her own site. We apologise to our fans. We have removed the video.",
    "The story was removed from the Courier's website on Monday.",
    "“This article has been removed,” the Courier now says of its report on Ida Umber.",
    "A source tells Quay Lantern the story was false and has been retracted.",
    "We reported on Monday that Ida Umber had a new video. It has been removed.",
    "Correction: An earlier version of this story was wrong. We apologise to her. Ida Umber is alive.",
)


@pytest.mark.parametrize(
    ("kind", "text"),
    [
        *(("retraction", text) for text in RETRACTIONS),
        *(("removal", text) for text in REMOVALS),
        *((None, text) for text in OTHER_PAGES),
    ],
)
def test_only_a_notice_that_retracts_apologises_or_admits_an_error_is_a_retraction(kind, text):
    withdrawal = find_withdrawal("", [text], "Quay Lantern")
    assert (withdrawal and withdrawal.kind) == kind


def test_the_notice_is_the_paragraph_that_takes_the_story_back():
    paragraphs = ["We published a story about Ida Umber on Monday.", "It was false, and has been removed."]
    assert find_withdrawal("", paragraphs, None) == ("retraction", paragraphs[1])


@pytest.mark.parametrize(("title", "kind"), [("Ida Umber: an apology", "retraction"), ("Ida Umber is alive", None)])
def test_an_apology_under_a_headline_with_new_news_does_not_retract_that(title, kind):
    withdrawal = find_withdrawal(title, ["We reported on Monday that she had died. We apologise to her."], None)
    assert (withdrawal and withdrawal.kind) == kind
