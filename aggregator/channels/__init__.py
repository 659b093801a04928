"""Delivers messages by mail, webhook or file. A watch's feed needs no delivery, because readers fetch it."""

from aggregator.channels.address import Channel, parse_channel
from aggregator.channels.delivery import Sender
from aggregator.channels.message import ChatItem, Message

__all__ = ["Channel", "ChatItem", "Message", "Sender", "parse_channel"]
