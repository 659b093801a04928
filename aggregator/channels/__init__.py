"""Delivers messages by mail, webhook or file."""

from aggregator.channels.address import Channel, parse_channel
from aggregator.channels.message import ChatItem, Message
lazy from aggregator.channels.delivery import Sender

__all__ = ["Channel", "ChatItem", "Message", "Sender", "parse_channel"]
