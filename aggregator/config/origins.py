"""Validates the sites in WEB_ORIGINS."""

from pydantic import HttpUrl, ValidationError

ALL_ORIGINS = "*"


def normalize_origin(text: str) -> str:
    """Return an origin as a browser sends it: in lower case, without a default port or a final slash.

    Raises ValueError if the text is neither "*" nor a URL with only a scheme, a host and a port.
    """
    if text == ALL_ORIGINS:
        return text
    problem = f"{text!r} is not an origin; use a value such as https://app.example, without a path or a wildcard"
    try:
        url = HttpUrl(text)
    except ValidationError:
        raise ValueError(problem) from None
    has_more_parts = url.path != "/" or url.query is not None or url.fragment is not None
    if has_more_parts or url.username or url.password or "*" in text:
        raise ValueError(problem)
    return str(url).removesuffix("/")
