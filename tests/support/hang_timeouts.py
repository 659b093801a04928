"""A downloader middleware that saves tests from waiting for the hostile server's hanging routes."""

from scrapy import Request

HANG_TIMEOUT_S = 1.0
SHORT_HANG_TIMEOUTS = {"DOWNLOADER_MIDDLEWARES": {f"{__name__}.ShortHangTimeout": 400}}  # for `custom_settings`


class ShortHangTimeout:
    """Shortens the timeout of a request that is certain to hang. Others keep the long one that a busy machine needs."""

    def process_request(self, request: Request) -> None:
        if "/hang/" not in request.url:
            return
        if request.url.endswith("/once") and request.meta.get("retry_times"):
            request.meta.pop("download_timeout", None)
        else:
            request.meta["download_timeout"] = HANG_TIMEOUT_S
