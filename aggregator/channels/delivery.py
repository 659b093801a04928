"""Sends a message to a channel of any kind."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from pathlib import Path

from aggregator.channels.address import Channel
from aggregator.channels.folder import append
from aggregator.channels.mail import MailServer
from aggregator.channels.message import MailUnavailable, Message
from aggregator.channels.webhook import WebhookClient
from aggregator.config import Config
from aggregator.errors import BadSetting
from aggregator.fetch.guarding.targets import allowed_hosts


@dataclass
class Sender:
    """Sends messages according to the settings. mail_error: why no mail can be sent, once the server has failed."""

    config: Config
    mail_error: str = ""

    @cached_property
    def mail_server(self) -> MailServer:
        """Raises BadSetting."""
        return MailServer.from_config(self.config)

    @cached_property
    def webhook_client(self) -> WebhookClient:
        """Raises BadSetting."""
        return WebhookClient(allowed_hosts(self.config.webhook_private_hosts))

    def send(self, message: Message, channel: Channel, secret: str, now: datetime) -> None:
        """secret: signs a webhook. Does nothing for a feed. Raises NotDelivered; it is then safe to try again."""
        match channel.kind:
            case "mail":
                self._send_mail(message, channel.where)
            case "webhook":
                self.webhook_client.post(message, channel.where, secret, now)
            case "file":
                append(message, Path(channel.where))

    def _send_mail(self, message: Message, recipient: str) -> None:
        if self.mail_error:  # each attempt at a server that is down can take half a minute
            raise MailUnavailable(self.mail_error)
        try:
            self.mail_server.send(message, recipient)
        except (BadSetting, MailUnavailable) as error:
            self.mail_error = str(error)
            raise MailUnavailable(self.mail_error) from error

    def check(self, channels: Sequence[Channel]) -> None:
        """Raises BadSetting or NotDelivered if the settings don't allow one of these channels."""
        for channel in channels:
            if channel.kind == "mail":
                _ = self.mail_server
            elif channel.kind == "webhook":
                self.webhook_client.check_url(channel.where)
