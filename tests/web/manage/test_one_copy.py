"""A form that arrives twice repeats nothing, and the list of watches says which one can't run."""

from aggregator.watch import Watch, add_watch, list_watches
from tests.support.forms import FormUser, get_notices, get_only_watch
from tests.support.mail import Mailbox
from tests.support.newsroom import NOON


def test_a_form_that_is_saved_twice_adds_one_watch(user: FormUser) -> None:
    user.sign_in()
    form = user.open("/watches/new?query=ferry")
    for _ in range(2):
        assert "The watch is saved" in get_notices(user.press(form, "Save", to="ada@example.org"))
    assert len(list_watches(user.index)) == 1
    user.press(form, "Save", to="bo@example.org")
    assert len(list_watches(user.index)) == 2


def test_a_test_that_is_requested_twice_is_sent_once(user: FormUser, mailbox: Mailbox) -> None:
    add_watch(user.index, Watch("harbour", "ferry", ("mail:ada@example.org",), NOON))
    user.sign_in()
    page = user.open("/watches")
    mailbox.data_error = "451 Try later"
    user.press(page, "Send a test")
    mailbox.data_error = ""
    user.press(page, "Send a test")
    assert "not repeated" in get_notices(user.press(page, "Send a test"))
    assert len(mailbox.mails) == 1


def test_two_spellings_of_a_mailbox_are_one_recipient(user: FormUser) -> None:
    user.sign_in()
    user.press(user.open("/watches/new?query=ferry"), "Save", to="Ada@example.org\nada@example.org")
    assert get_only_watch(user.index).channels == ("mail:Ada@example.org",)


def test_a_stored_watch_keeps_the_spelling_that_gets_its_messages(user: FormUser) -> None:
    channels = ("mail:Ada@example.org", "mail:ada@example.org")
    add_watch(user.index, Watch("harbour", "ferry", channels, NOON, unconfirmed=channels[:1]))
    assert get_only_watch(user.index).channels == channels[1:]


def test_the_list_says_why_a_watch_cannot_run(user: FormUser) -> None:
    add_watch(user.index, Watch("fine", "ferry", ("feed",), NOON))
    add_watch(user.index, Watch("lost", "about:mabel-underhay", ("feed",), NOON))
    user.sign_in()
    fine, lost = map(get_notices, user.open("/watches").cssselect("article"))
    assert fine == ""
    assert "can’t run" in lost
    assert "mabel-underhay" in lost
