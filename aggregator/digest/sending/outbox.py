"""Turns editions into messages with the project's settings, and holds the connections over which they leave."""

from functools import cached_property
from typing import TYPE_CHECKING

from aggregator.channels import Message, Sender
from aggregator.config import Config
from aggregator.digest.edition import Edition
from aggregator.digest.sending.messages import digest_message
from aggregator.index import Index

if TYPE_CHECKING:
    from aggregator.fetch.pictures import PictureCache


class Outbox:
    """All digests of one run share an outbox, and so one connection to the mail server and one cache of pictures."""

    def __init__(self, index: Index, config: Config) -> None:
        self.sender = Sender(config, subscriptions=index)
        self._config = config

    def build_message(self, edition: Edition, *, with_picture: bool) -> Message:
        """Return the message that delivers an edition. with_picture: fetch the top event's picture, and attach it."""
        return digest_message(
            edition,
            images=self._config.digest_images,
            web=self._config.web_address,
            picture=self._fetch_picture(edition) if with_picture else b"",
            name=self._config.web_name,
            templates_dir=self._config.templates_dir,
            language=self._config.digest_language,
        )

    def _fetch_picture(self, edition: Edition) -> bytes:
        from aggregator.digest.picture import fetch_lead_picture  # imports Scrapy

        return fetch_lead_picture(edition, self.pictures)

    @cached_property
    def pictures(self) -> "PictureCache":
        from aggregator.fetch.pictures import open_picture_cache  # imports Scrapy

        return open_picture_cache(self._config)
