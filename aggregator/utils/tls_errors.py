"""Interprets the error messages of OpenSSL."""

# Which of these it reports depends on its version, and on the bytes that it got instead of a handshake.
_PLAIN_TEXT_REASONS = ("wrong version number", "record layer failure", "packet length too long", "unknown protocol")
# What it says with VERIFY_X509_STRICT, which Python sets by default.
_STRICT_REASONS = ("key usage extension", "Key Identifier", "not marked critical")
# Users must see a whole error, with its host, in the 300 characters that a watch stores.
STRICT_CHECK_ADVICE = (
    "Python requires extensions that a certificate lacks. Issue the authority's again with critical basicConstraints "
    "and keyUsage=keyCertSign, and both it and the server's with key identifiers"
)


def got_plain_text(error: Exception) -> bool:
    """Return whether a TLS handshake failed because the server answered without TLS."""
    return any(reason in str(error) for reason in _PLAIN_TEXT_REASONS)


def failed_strict_check(error: Exception) -> bool:
    """Return whether a certificate was rejected for its extensions, as those of home-made authorities often are."""
    return any(reason in str(error) for reason in _STRICT_REASONS)
