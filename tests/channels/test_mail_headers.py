import random
from dataclasses import replace
from email import message_from_bytes
from email.message import EmailMessage
from email.policy import default

import pytest

from aggregator.channels.mail import build_email
from aggregator.channels.message import Message, NotDelivered
from aggregator.utils.printable import sanitize
from tests.support.newsroom import NOON

MESSAGE = Message("1f2e3d", NOON, "harbour", "A bakery opens", "Our text\n", "<p>Our text</p>\n")
SENDER, RECIPIENT = "news@example.org", "ada@example.org"
ENCODED_WORD = "=?utf-8?q?x=0D=0ABcc=3A_eve=40example=2Eorg=0D=0A=0D=0AOther_text?="
SUBJECT_FRAGMENTS = (
    ENCODED_WORD,
    "=?utf-8?b?DQpCY2M6IHg=?=",
    "=?",
    "?=",
    " ",
    "\r\n",
    "\x85",
    "é",
    "港",
    '"',
    "Bcc:",
    "word",
)


def receive(mail: EmailMessage) -> EmailMessage:
    return message_from_bytes(mail.as_bytes(), policy=default)


HEADERS = receive(build_email(MESSAGE, SENDER, RECIPIENT)).keys()


@pytest.mark.slow
def test_any_subject_arrives_as_text_and_adds_no_header(rng: random.Random) -> None:
    for _ in range(200):
        subject = "".join(rng.choices(SUBJECT_FRAGMENTS, k=rng.randint(0, 8)))[:200]
        mail = receive(build_email(replace(MESSAGE, subject=subject), SENDER, RECIPIENT))
        assert mail.keys() == HEADERS
        assert mail["Subject"].strip() == sanitize(subject)


@pytest.mark.parametrize("name", [ENCODED_WORD, f"Café {ENCODED_WORD}", 'News, "daily" <eve@example.org>', "Café"])
def test_the_name_of_the_sender_adds_no_header_or_address(name: str) -> None:
    mail = receive(build_email(MESSAGE, SENDER, RECIPIENT, name))
    assert mail.keys() == HEADERS
    assert [address.addr_spec for address in mail["From"].addresses] == [SENDER]


def test_an_unsubscribe_link_adds_no_header() -> None:
    mail = build_email(replace(MESSAGE, unsubscribe_url=f"https://news.example/ {ENCODED_WORD}"), SENDER, RECIPIENT)
    assert set(receive(mail).keys()) == {*HEADERS, "List-Unsubscribe-Post"}


@pytest.mark.parametrize(
    ("message", "sender", "recipient"),
    [
        (MESSAGE, SENDER, f"{ENCODED_WORD}@example.org"),
        (MESSAGE, f"{ENCODED_WORD}@example.org", RECIPIENT),
        (replace(MESSAGE, series=f" {ENCODED_WORD} "), SENDER, RECIPIENT),
        (replace(MESSAGE, id="1\r\nBcc: eve"), SENDER, RECIPIENT),
    ],
)
def test_an_address_or_id_that_needs_encoding_is_rejected(message: Message, sender: str, recipient: str) -> None:
    with pytest.raises(NotDelivered, match="cannot be written in a mail header"):
        build_email(message, sender, recipient)
