"""Notices of corrections, updates and retractions."""

import pytest

from aggregator.model import Notice, NoticeKind
from aggregator.reading.notices import MAX_NOTICE_CHARS, MAX_NOTICES, find_notices

NOTICES: tuple[tuple[NoticeKind, str], ...] = (
    ("correction", "Correction: The bakery opened on Friday, not on Thursday."),
    ("correction", "CORRECTION (Nov. 24, 2026): It was Friday."),
    ("correction", "Correction, Nov. 24, 2026: It was Friday."),
    ("correction", "Clarification: The house is rented."),
    ("correction", "Editor’s note: This story was corrected to say that she sang twice."),
    ("correction", "An earlier version of this article said that she was 30."),
    ("correction", "This story originally misspelled the name of the baker."),
    ("correction", "This article has been amended to remove a quotation."),
    ("correction", "We regret the error."),
    ("retraction", "This article has been retracted because it said that she had temporarily left the show."),
    ("correction", "Fe de errores: era viernes."),
    ("correction", "Una versión anterior de este artículo decía jueves."),
    ("correction", "Korrektur: Es war Freitag."),
    ("correction", "In einer früheren Version dieses Artikels hieß es, es sei Donnerstag gewesen."),
    ("correction", "Une version antérieure de cet article parlait de jeudi."),
    ("update", "Update: She has answered."),
    ("update", "UPDATED 5:12 p.m. ET: She has answered."),
    ("update", "Update, Nov. 24: She has answered."),
    ("update", "Updated Nov 24, 2026 at 5:12 pm"),
    ("update", "This story has been updated with a comment."),
    ("update", "This is a developing story. This story is being updated."),
    ("update", "Actualización: respondió el viernes."),
    ("update", "Dieser Artikel wurde aktualisiert."),
    ("update", "Mise à jour : elle a répondu."),
    ("retraction", "This article has been retracted."),
    ("retraction", "Retraction: We were wrong."),
    ("retraction", "We have retracted this story, as its source cannot be found."),
    ("retraction", "After a review, we have decided to withdraw the article."),
    ("retraction", "Much of it was copied. The Quay Lantern retracts the story."),
    ("retraction", "Retraction 4 May 2026: The author has retracted this article."),
    ("retraction", "Editor's note: This story does not meet our standards, and we are retracting it."),
    ("retraction", "The article below has been retracted. An inquiry is pending."),
    ("retraction", "She has not bought a ferry. This article has been retracted."),
    ("retraction", "UPDATE: Her lawyer has shown that the note was forged. This story has been retracted."),
    ("retraction", "Die Angaben haben sich als falsch erwiesen. Dieser Artikel wurde zurückgezogen."),
    ("retraction", "La actriz no fue detenida. Esta noticia ha sido retirada."),
    ("retraction", "This story has been withdrawn from the website because it was inaccurate."),
    ("retraction", "This story has been retracted by the newsroom because its source was not genuine."),
    ("retraction", "Editor's note: This story has been retracted pending further review."),
    ("retraction", "Editor's note: This story was subsequently retracted."),
    ("retraction", "This gallery has been withdrawn."),
    ("retraction", "Esta matéria foi retirada do ar por conter erros."),
    ("retraction", "Widerruf: Wir haben behauptet, sie sei verlobt."),
    ("correction", "An earlier version of this interview misstated her age."),
    ("correction", "We are happy to make clear that she was not there."),
    ("retraction", "Wir ziehen diesen Artikel hiermit zurück."),
    ("retraction", "Hemos decidido retirar este artículo."),
    ("retraction", "Nous avons décidé de retirer cet article."),
    ("retraction", "Abbiamo deciso di ritirare questo articolo."),
    ("retraction", "Retratação: a cantora não foi presa."),
    ("retraction", "An earlier version claimed that he had quit music. This story was retracted on Monday."),
    ("retraction", "Editor's note: A magazine reported that he had quit music. This story has since been retracted."),
    ("update", "This story has been updated to note that the petition was filed in May and has since been withdrawn."),
    ("update", "This story has been updated to say the charge was brought in 2019 and has since been withdrawn."),
    ("update", "This story was updated after the lawsuit was filed and was later withdrawn."),
    ("correction", "Correction: This article originally said the offer was made in May and was withdrawn in June."),
    ("retraction", "Editor's note: This article did not meet our editorial standards and has been retracted."),
    ("retraction", "UPDATE (May 4, 3:15 pm): This story has been withdrawn by the agency."),
    ("retraction", "The claim was false. This story was later retracted."),
    ("retraction", "We could not verify the claims. This article was subsequently retracted."),
    ("retraction", "The story contained several errors. This story has since been retracted."),
    ("retraction", "We published a claim that was false. This story was later retracted."),
    ("retraction", "This story was wrong and was later withdrawn."),
    ("retraction", "This story made claims that were false and was retracted."),
    ("update", "Editor's note: This story discusses grief."),
    ("correction", "An earlier version misstated her age."),
    ("correction", "QuayLantern.com reported in May that she had left. We are happy to make clear that she has not."),
    ("correction", "An article on 4 May said that she was fined. We apologise to her."),
    ("correction", "On Monday we wrongly reported that she had left."),
    ("correction", "Uma versão anterior desta matéria dizia quinta-feira."),
)
NON_NOTICES = (
    "We are temporarily retracting this article while we review it.",
    "In her lawsuit against the magazine, the actress says this article falsely accused her of assault.",
    "This article has not been retracted.",
    "This story was never retracted.",
    "This story was withdrawn from the school's anthology.",
    "This story was checked and has not been withdrawn.",
    "This story is about a lawsuit that was filed in May and was withdrawn in June.",
    "This story began when a complaint was made against her and was later withdrawn.",
    "This story was wrong and was temporarily withdrawn.",
    "This story includes a claim which appeared in a court filing and was later retracted.",
    "A magazine reported in May that he had quit music. This story has since been retracted.",
    "A gossip site had her down as broke last year. This story was later retracted.",
    "We reported that the Clarion had called her a thief. This story was later retracted.",
    "A gossip site spread a hoax about her. This story was later retracted.",
    "The story was fabricated by the Daily Globe. This story was later retracted.",
    "A site invented a hoax. This story was later retracted.",
    "We asked the Globe about its false headline. This story has since been retracted.",
    "The tabloid was wrong. This story was later retracted.",
    "It was a hoax from the Daily Globe. This story was later retracted.",
    "A blog made false claims about her. This story was later withdrawn.",
    "According to the Courier, she had sunk a yacht. This story has since been retracted.",
    "This story was quickly withdrawn after lawyers wrote to the paper.",
    "In March, the Sunday Clarion called her a thief on its front page. This story has since been retracted.",
    "This story concerns an offer made in May and has since been withdrawn.",
    "Editor's note: Sign up for our newsletter.",
    "Editor's note: This story contains spoilers.",
    "An earlier version of the song was sadder.",
    "Correction facilities are full: a list",
    "Corrections officer Ida Umber sings.",
    "Update on the tour: all dates are out",
    "Updates: here",
    "The update: it is out.",
    "The magazine retracted the story.",
    "“This story is updated by life,” she said.",
    "She updated her wardrobe in 2026.",
    "Updated 3 hours ago",
    "Actualizado hace 3 horas",
    "“We have retracted this story,” the magazine wrote.",
    "„Dieser Artikel wurde zurückgezogen“, schreibt das Blatt.",
    "« Cet article a été retiré », indique le journal.",
    "The magazine wrote: This article has been retracted.",
    '"We regret the error, and will say more soon.',
    "The Courier said that she was ill. The Courier has retracted this story.",
    "The Courier said that she was ill. This report was retracted on Monday.",
    "This report was later retracted.",
    "This article has been temporarily withdrawn.",
    "The editors have retracted the story, after she sued the Courier.",
    "Die Redaktion hat den Artikel inzwischen zurückgezogen.",
    "This article has been retracted, the Courier's page now reads.",
    "The Courier ran a correction: An earlier version of this story misstated her age.",
    "Her lawyer told Quay Lantern the story was wrong, and the magazine apologised.",
    "Apology: The singer said sorry to her fans on Monday",
    "We apologise for the delay in this report.",
    "This item was withdrawn after the auction house got a letter from the estate.",
    "This piece was withdrawn from the auction.",
    "The author withdrew this post within hours.",
    "We will retract the story if she can prove it.",
    "Sin embargo, esta publicación fue retirada minutos después.",
    "Cette interview a été retirée par la chaîne.",
    "Ce post a été retiré par son auteur.",
    "Questo pezzo è stato ritirato dalla gara.",
    "Este texto foi retirado do Instagram da cantora.",
    "Nesta reportagem foi retratada a rotina da atriz.",
    "Retratação: cantor pede desculpas após briga",
    "Wir blicken in diesem Artikel auf ihre Karriere zurück.",
    "Widerruf: Sie können Ihre Einwilligung jederzeit widerrufen.",
    "The original version of this interview appeared in our June issue.",
    "This post falsely claimed that she had died.",
    "",
)
OUTLET = "The Quay Lantern"
STORY = ["She sang.", "She danced.", "She left.", "She slept."]


@pytest.mark.parametrize(("kind", "line"), NOTICES)
def test_a_notice_is_found_with_its_kind(kind: NoticeKind, line: str) -> None:
    assert find_notices(["She sang.", f"  {line} "], outlet=OUTLET) == (Notice(kind, line),)


@pytest.mark.parametrize("line", NON_NOTICES)
def test_a_line_that_only_resembles_a_notice_is_ignored(line: str) -> None:
    assert find_notices([line], outlet=OUTLET) == ()


def test_notices_are_deduplicated_and_limited_in_number() -> None:
    assert len(find_notices(["Correction: It was Friday."] * 3)) == 1
    assert len(find_notices(f"Update: {number} came." for number in range(MAX_NOTICES + 5))) == MAX_NOTICES


def test_only_the_start_of_a_line_is_examined() -> None:
    (notice,) = find_notices(["Correction: " + "x" * 1_000_000])
    assert len(notice.text) == MAX_NOTICE_CHARS
    assert find_notices(["word " * MAX_NOTICE_CHARS + "This article has been retracted."]) == ()


@pytest.mark.parametrize(
    ("title", "notices"),
    [
        ("RETRACTED: Ida Umber buys a ferry", [("retraction", "RETRACTED:")]),
        ("Ida Umber buys a ferry [Retracted]", [("retraction", "[Retracted]")]),
        ("Correction: Ida Umber rents a ferry", [("correction", "Correction: Ida Umber rents a ferry")]),
        ("Withdrawn: Ida Umber is seen in town", []),
        ("Story about Ida Umber is retracted", []),
    ],
)
def test_a_label_in_the_headline_is_a_notice(title, notices) -> None:
    assert [(notice.kind, notice.text) for notice in find_notices([], title=title)] == notices


@pytest.mark.parametrize(
    ("body", "is_notice"),
    [
        ([*STORY[:2], "Correction: It was Friday.", *STORY[2:]], False),
        ([*STORY, "The magazine has now added a correction.", "Correction: It was Friday."], False),
        ([*STORY, "Correction: It was Friday."], True),
        (["Correction: It was Friday.", *STORY], True),
    ],
)
def test_a_block_quote_counts_only_as_a_labelled_note_that_nobody_introduces(body, is_notice) -> None:
    assert bool(find_notices(body, body=body, quotations={"Correction: It was Friday."})) == is_notice


def test_a_paragraph_that_another_introduces_is_a_quotation() -> None:
    assert find_notices(["The magazine wrote on its site:", "We have retracted this story."]) == ()


@pytest.mark.parametrize(
    ("line", "place", "is_notice"),
    [
        ("This report has been retracted by Harbour Media.", 0, True),
        ("This report has been retracted by Harbour Media.", 4, False),
        ("She was never ill. This report has been retracted.", 4, True),
        ("She was never ill. This report has been retracted.", 2, False),
        ("Update: She was never ill. This report has been retracted.", 2, True),
    ],
)
def test_the_place_of_a_paragraph_tells_which_story_it_means(line, place, is_notice) -> None:
    body = [*STORY[:place], line, *STORY[place:]]
    assert bool(find_notices(body, body=body)) == is_notice


@pytest.mark.parametrize("place", [0, 2, 4])
@pytest.mark.parametrize(
    "line",
    [
        "The claim was false. This story was retracted.",
        "This article was later retracted.",
        "The error was spread by an agency. This story has been retracted.",
    ],
)
def test_a_plain_retraction_counts_wherever_it_stands(line, place) -> None:
    body = [*STORY[:place], line, *STORY[place:]]
    assert find_notices(body, body=body) == (Notice("retraction", line),)


@pytest.mark.parametrize("separator", [" ", "\n", " She sang all night." * 50 + " "], ids=["beside", "below", "far"])
@pytest.mark.parametrize(
    "sequel",
    [
        "This story was later retracted, and the paper paid damages.",
        "This article was later withdrawn, but the actor sued.",
        "This story has since been retracted, and the blog has apologised.",
    ],
)
def test_a_plain_retraction_after_the_report_of_another_outlet_is_no_notice(sequel, separator) -> None:
    report = "In March the Daily Bugle claimed that Saltmarsh had bribed a juror."
    body = [*STORY[:2], *f"{report}{separator}{sequel}".split("\n"), *STORY[2:]]
    assert find_notices(body, body=body) == ()


@pytest.mark.parametrize(("start", "is_notice"), [("", True), ("“", False)])
def test_a_plain_retraction_counts_at_the_end_of_a_long_paragraph_unless_that_is_quoted(start, is_notice) -> None:
    notices = find_notices([start + "She sang all night. " * 50 + "This story was retracted."])
    assert notices == (Notice("retraction", "This story was retracted."),) * is_notice


def test_a_label_on_a_line_of_its_own_is_joined_with_its_note() -> None:
    notices = find_notices(["Editor’s note", "Two quotations were taken out.", *STORY])
    assert notices == (Notice("update", "Editor’s note: Two quotations were taken out."),)


def test_an_apology_in_the_middle_of_a_story_is_no_notice() -> None:
    body = [*STORY[:2], "We published our book in May. We apologise to our fans.", *STORY[2:]]
    assert find_notices(body, body=body) == ()


@pytest.mark.parametrize(
    ("above", "sentence", "kinds"),
    [
        ("The Clarion said that she had stolen a boat.", "This story was later retracted.", []),
        ("She went to court.", "The case concerns a Clarion story about her. This story was retracted in April.", []),
        ("She sued the Clarion over a front-page article.", "This article was later withdrawn.", []),
        (
            "The boat cost nine thousand crowns, according to a friend.",
            "This article did not meet our editorial standards and has been retracted.",
            ["retraction"],
        ),
    ],
)
def test_a_plain_retraction_gives_no_mark_if_it_may_refer_to_an_earlier_report(above, sentence, kinds) -> None:
    body = [*STORY[:2], above, sentence, *STORY[2:]]
    assert [notice.kind for notice in find_notices(body, body=body)] == kinds
