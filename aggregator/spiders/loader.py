"""The spider loader of a project, in which a later module may take the place of a shipped site."""

import builtins
import warnings

from scrapy import Request, Spider
from scrapy.settings import BaseSettings, Settings
from scrapy.spiderloader import SpiderLoader

from aggregator.config.settings import from_environment
from aggregator.crawl.specs.loading import scan_sites
from aggregator.fetch.addon import ENVIRONMENT_PRIORITY


class OverridingSpiderLoader(SpiderLoader):
    """Leaves out the sites whose files are broken, where Scrapy's loader would fail for all sites.

    It warns of two spiders with the same name only if they are in the same entry of SPIDER_MODULES.
    """

    def __init__(self, settings: BaseSettings) -> None:
        super().__init__(Settings({"SPIDER_MODULES": []}))
        self.spider_modules = settings.getlist("SPIDER_MODULES")
        self._scan = scan_sites(self.spider_modules)
        self._classes: dict[str, type[Spider]] = self._scan.spiders
        for name, modules in self._scan.repeated.items():
            places = " and ".join(modules)
            warnings.warn(f"There are several spiders with the same name {name!r}, in {places}", stacklevel=2)

    def load(self, spider_name: str) -> type[Spider]:
        """Return the spider class of this name. Raises KeyError."""
        if spider_name not in self._classes:
            raise KeyError(f"Spider not found: {spider_name}")
        return self._classes[spider_name]

    def find_by_request(self, request: Request) -> builtins.list[str]:
        """Return the names of the spiders that can handle a request."""
        return [name for name, spider in self._classes.items() if spider.handles_request(request)]

    def list(self) -> builtins.list[str]:
        """Return the names of all spiders that can be used."""
        return list(self._classes)


class LenientSpiderLoader(OverridingSpiderLoader):
    """The loader of `scrapy crawl`. It also offers every spider that Scrapy's own loader would.

    A spec with an invalid value is reported, and then tried. AGGREGATOR_SPIDER_MODULES adds to the project's modules.
    """

    def __init__(self, settings: BaseSettings) -> None:
        modules = settings.getlist("SPIDER_MODULES")
        if (settings.getpriority("SPIDER_MODULES") or 0) < ENVIRONMENT_PRIORITY:
            overriding = BaseSettings(from_environment(settings)).getlist("SPIDER_MODULES")
            modules = [module for module in modules if module not in overriding] + overriding
        super().__init__(BaseSettings({"SPIDER_MODULES": modules}))
        self._classes = self._scan.invalid | self._classes
        self._settings = settings

    def load(self, spider_name: str) -> type[Spider]:
        """Return the spider class of this name. If there is none, Scrapy's loader raises the error of a broken file."""
        return self._classes.get(spider_name) or SpiderLoader(self._settings).load(spider_name)
