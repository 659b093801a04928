"""Interprets the error messages of OpenSSL."""

# Which of these it reports depends on its version, and on the bytes that it got instead of a handshake.
_PLAIN_TEXT_REASONS = ("wrong version number", "record layer failure", "packet length too long", "unknown protocol")


def got_plain_text(error: Exception) -> bool:
    """Return whether a TLS handshake failed because the server answered without TLS."""
    return any(reason in str(error) for reason in _PLAIN_TEXT_REASONS)
