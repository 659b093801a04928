"""Follows and stars belong to the key of a signed-in user, and otherwise to the browser's cookie."""

from datetime import date
from hashlib import blake2b

import pytest

from aggregator.index import Index
from aggregator.utils.store.entries import READER_KIND
from aggregator.web import readers
from aggregator.web.requests import api_keys
from tests.support.forms import FormUser
from tests.support.lawsuit_story import LAWSUIT
from tests.support.newsroom import ODALYS, TAVIAN
from tests.support.web import add_stories, get_text, make_app, make_client

pytestmark = pytest.mark.usefixtures("empty_gazetteer")


@pytest.fixture
def desk(index: Index) -> FormUser:
    add_stories(index, [LAWSUIT])
    return FormUser(make_client(make_app(index)), index)


def follow(user: FormUser, person: str) -> None:
    assert user.change_lists(follows=f"+{person}") == 303


def follows(user: FormUser) -> list[str]:
    def is_followed(person: str) -> bool:
        return bool(user.open(f"/celebrities/{person}").cssselect(f'[name=follows][value="-{person}"]'))

    return list(filter(is_followed, (ODALYS.id, TAVIAN.id)))


def sign_out(user: FormUser) -> None:
    user.press(user.open("/watches"), "Sign out")


def set_old_cookie(user: FormUser, cookie: str, person: str) -> None:
    """As release 0.4.0 stored it."""
    key = blake2b(cookie.encode(), digest_size=16).hexdigest()
    user.index.put_entry(READER_KIND, key, {"follows": [person], "used": "2026-11-20"}, None)
    user.client.cookies.set(readers.COOKIE, cookie)


def test_lists_follow_the_key_to_another_device_and_not_to_the_next_user(desk: FormUser) -> None:
    key = desk.sign_in()
    follow(desk, ODALYS.id)
    desk.change_lists(starred=f"+{LAWSUIT.id}")
    phone = FormUser(make_client(make_app(desk.index)), desk.index)
    phone.client.post("/sign-in", data={"key": key})
    assert follows(phone) == [ODALYS.id]
    assert phone.open("/").cssselect(f'[name=starred][value="-{LAWSUIT.id}"]')
    sign_out(desk)
    assert follows(desk) == []
    desk.sign_in(name="bo")
    assert follows(desk) == []
    assert "You follow" not in get_text(desk.open("/celebrities"))


def test_a_reader_without_a_key_keeps_the_lists_of_the_cookie(desk: FormUser) -> None:
    follow(desk, TAVIAN.id)
    desk.sign_in()
    follow(desk, ODALYS.id)
    assert follows(desk) == [ODALYS.id]
    sign_out(desk)
    assert follows(desk) == [TAVIAN.id]


def test_a_cookie_cannot_name_the_lists_of_a_key(desk: FormUser) -> None:
    desk.sign_in()
    follow(desk, ODALYS.id)
    sign_out(desk)
    desk.client.cookies.set(readers.COOKIE, "key:ada")
    assert follows(desk) == []


def test_the_lists_of_an_earlier_release_move_to_the_key_from_each_device(desk: FormUser) -> None:
    set_old_cookie(desk, "a" * 32, ODALYS.id)
    assert follows(desk) == [ODALYS.id]
    desk.sign_in()
    set_old_cookie(desk, "b" * 32, TAVIAN.id)  # a browser that was signed in during the upgrade
    assert follows(desk) == [ODALYS.id, TAVIAN.id]
    sign_out(desk)
    assert follows(desk) == []


def test_the_lists_of_a_key_never_expire_and_end_with_it(desk: FormUser) -> None:
    desk.sign_in()
    follow(desk, ODALYS.id)
    assert readers.delete_expired(desk.index, date(2030, 1, 1)) == 0
    api_keys.revoke(desk.index, "ada")
    assert desk.index.list_entries(READER_KIND) == ()


def test_a_new_key_does_not_get_the_lists_that_an_earlier_release_kept_of_a_revoked_one(desk: FormUser) -> None:
    desk.sign_in()
    follow(desk, ODALYS.id)
    (key,) = desk.index.list_entries(api_keys.KIND)
    desk.index.delete_entry(api_keys.KIND, key.key, key.version)
    desk.sign_in()
    assert follows(desk) == []


def test_a_form_is_refused_unless_it_was_shown_to_its_sender(desk: FormUser) -> None:
    path = f"/celebrities/{ODALYS.id}"
    shown_to_visitor = desk.open(path)
    desk.sign_in()
    shown_to_ada = desk.open(path)
    desk.press(shown_to_visitor, "Follow", 403)
    api_keys.revoke(desk.index, "ada")
    desk.press(shown_to_ada, "Follow", 403)
    desk.sign_in(name="bo")
    desk.press(shown_to_ada, "Follow", 403)
    assert desk.index.list_entries(READER_KIND) == ()


def test_each_form_for_the_lists_has_the_token_of_its_session(desk: FormUser) -> None:
    desk.sign_in()
    desk.change_lists(hidden="+elsewhere")
    for path in ("/?undo=hidden:elsewhere", "/?show=unread", "/search?q=lawsuit", f"/celebrities/{ODALYS.id}"):
        forms = desk.open(path).cssselect("form[action^='/reader']")
        assert forms
        assert all(form.cssselect("[name=csrf_token]") for form in forms), path
