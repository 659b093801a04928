"""The settings of scrapy-playwright for a site with `needs_browser`."""

import os
import shutil
from typing import Any

from scrapy.settings import BaseSettings

PROGRAMS = ("chromium", "chromium-browser", "google-chrome")  # if none is installed, Playwright's own is used
# Every name and every IP address fails to resolve, and so does the proxy that all traffic must use. That also stops
# what Playwright cannot intercept: WebSockets, WebRTC, preconnects, pop-ups and the browser's own background requests.
NO_NETWORK_ARGUMENTS = (
    "--host-resolver-rules=MAP * ^NOTFOUND",
    "--proxy-server=http://proxy.invalid",
    "--proxy-bypass-list=<-loopback>",
    "--webrtc-ip-handling-policy=disable_non_proxied_udp",
    "--force-webrtc-ip-handling-policy=disable_non_proxied_udp",  # its name in Playwright's headless shell
)


def playwright_settings(settings: BaseSettings) -> dict[str, Any]:
    """Return the settings for scrapy-playwright, which a project cannot override.

    The project may only choose the browser program and the sandbox, in the launch options.
    """
    configured = settings.getdict("PLAYWRIGHT_LAUNCH_OPTIONS")
    program = configured.get("executable_path") or next(filter(None, map(shutil.which, PROGRAMS)), None)
    has_sandbox = configured.get("chromium_sandbox", os.geteuid() != 0)  # Chromium has none for root
    return {
        "PLAYWRIGHT_BROWSER_PROVIDER": None,
        "PLAYWRIGHT_BROWSER_TYPE": "chromium",
        "PLAYWRIGHT_CDP_URL": None,
        "PLAYWRIGHT_CONNECT_URL": None,
        "PLAYWRIGHT_CONTEXTS": {},
        "PLAYWRIGHT_DEFAULT_NAVIGATION_TIMEOUT": 0,  # the middleware limits the whole rendering
        "PLAYWRIGHT_LAUNCH_OPTIONS": {
            "executable_path": program,
            "chromium_sandbox": has_sandbox,
            "args": list(NO_NETWORK_ARGUMENTS),
            "handle_sigint": False,  # the crawl closes it
        },
    }
