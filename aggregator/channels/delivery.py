"""Sends a message to a channel of any kind."""

import logging
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import cached_property
from pathlib import Path

from aggregator.channels.address import Channel
from aggregator.channels.folder import append
from aggregator.channels.mail import MailServer, with_unsubscribe_link, without_attachment
from aggregator.channels.mail_batch import MailBatch
from aggregator.channels.message import MailRejected, MailTooLarge, MailUnavailable, Message, NotDelivered, Unsubscribed
from aggregator.channels.subscriptions import get_subscription
from aggregator.channels.webhook import WebhookClient
from aggregator.config import Config
from aggregator.errors import BadSetting, IndexUnavailable
from aggregator.fetch.guarding.targets import allowed_hosts
from aggregator.utils.store.entries import KeyValueStore

log = logging.getLogger(__name__)


@dataclass
class Sender:
    """Sends messages according to the settings.

    mail_error: why no mail can be sent, once the server has failed.
    subscriptions: with this store and WEB_ADDRESS, mails have a link to unsubscribe.
    mail_rejection: the last failure of a single mail that was not its recipient's fault.
    batch: within `with sender.batch:`, all mails share one connection.
    """

    config: Config
    mail_error: str = ""
    subscriptions: KeyValueStore | None = None
    mail_rejection: str = ""
    batch: MailBatch = field(default_factory=MailBatch, compare=False, repr=False)

    @cached_property
    def mail_server(self) -> MailServer:
        """Raises BadSetting."""
        return replace(MailServer.from_config(self.config), batch=self.batch)

    @cached_property
    def webhook_client(self) -> WebhookClient:
        """Raises BadSetting."""
        return WebhookClient(allowed_hosts(self.config.webhook_private_hosts))

    def send(self, message: Message, channel: Channel, secret: str, now: datetime) -> None:
        """Send a message to a channel. Nothing is sent if the channel is a feed.

        Raises NotDelivered; it is then safe to try again.
        secret: signs a webhook. now: the date of a mail, and the timestamp of a webhook.
        """
        try:
            self._send(message, channel, secret, now)
        except NotDelivered, IndexUnavailable:
            raise
        except BadSetting as error:
            raise NotDelivered(str(error)) from error
        except Exception as error:  # whatever goes wrong with one channel, the others get their messages
            log.debug("unexpected error in %s", channel.display_name, exc_info=True)
            raise NotDelivered(
                f"unexpected error ({type(error).__name__}); set LOG_LEVEL to DEBUG for a traceback, and report it"
            ) from error

    def _send(self, message: Message, channel: Channel, secret: str, now: datetime) -> None:
        match channel.kind:
            case "mail":
                self._send_mail_that_fits(replace(message, at=now), channel.where)
            case "webhook":
                self.webhook_client.post(message, channel.where, secret, now)
            case "file":
                append(message, Path(channel.where))

    def _send_mail_that_fits(self, message: Message, recipient: str) -> None:
        """Send a mail, without its attachment if we or the server find it too large."""
        try:
            self._send_mail(message, recipient)
        except MailTooLarge:
            if message.attachment is None:
                raise
            self._send_mail(without_attachment(message), recipient)

    def _send_mail(self, message: Message, recipient: str) -> None:
        if self.mail_error:  # each attempt at a server that is down can take half a minute
            raise MailUnavailable(self.mail_error)
        if self.subscriptions is not None:
            subscription = get_subscription(self.subscriptions, message.series, recipient)
            if not subscription.is_active:
                raise Unsubscribed("the recipient has unsubscribed")
            if self.config.web_address:
                message = with_unsubscribe_link(message, self.config.web_address.rstrip("/") + subscription.path)
        try:
            self.mail_server.send(message, recipient)
        except MailRejected as error:
            self.mail_rejection = str(error)
            raise
        except (BadSetting, MailUnavailable) as error:
            self.mail_error = str(error)
            raise MailUnavailable(self.mail_error) from error

    def check(self, channels: Sequence[Channel]) -> None:
        """Check that the settings allow sending to each of these channels. Raises BadSetting or NotDelivered if not."""
        for channel in channels:
            if channel.kind == "mail":
                _ = self.mail_server
            elif channel.kind == "webhook":
                self.webhook_client.check_url(channel.where)
