"""Crawls several sites in one process and one run."""

import difflib
import gc
import logging
from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING, Final

from aggregator.archive.runs import leftovers
from aggregator.config import Config, project
from aggregator.config.times import Every
from aggregator.errors import BadSetting, UnknownSite
from aggregator.operations.tally import Tally
from aggregator.pipeline.specs import Spec, specs

if TYPE_CHECKING:
    from scrapy.settings import Settings

    from aggregator.pipeline.run import Run
    from aggregator.schedule.timing.plan import Plan

log = logging.getLogger(__name__)
WAITING_BYTES = 12 << 20  # of pages on their way to the index; with more, the crawl waits until some are stored
MOST_OF_A_SITE_BYTES = 5_000_000  # of these
QUICK = {"DOWNLOADER_STATS": False, "WARN_ON_GENERATOR_RETURN_VALUE": False}  # unless a project sets them
SHARED: Final = {  # settings that hold for a whole run, so that a site cannot have its own
    *("INDEX", "ARCHIVE_DIR", "READ_STAGES", "READ_PROCESSES", "READ_TIMEOUT_S", "PEOPLE_FILE", "RECHECK_AGES_H"),
    *("DUPLICATE_MIN_WORDS", "OBEY_NOINDEX"),
}


def scrapy_settings(config: Config, more: Mapping[str, object] | None = None) -> "Settings":
    """The project's settings for Scrapy, with the checked values. A spider's own settings win over them.

    more: settings that win over everything, as those of Scrapy's command line do.
    """
    from scrapy.utils.project import get_project_settings

    project.activate()
    settings = get_project_settings()
    for name in type(config).model_fields:
        value = getattr(config, name)
        settings.set(name.upper(), list(value) if isinstance(value, tuple) else value, priority="project")
    settings.update(dict(more or {}), priority="cmdline")
    return settings


def _settings(config: Config, sites: int) -> "Settings":
    """The settings of a crawl of so many sites. What a project sets for Scrapy wins over our own defaults."""
    settings = scrapy_settings(config, {"LOG_INSTALL_ROOT_HANDLER": False})
    waiting_bytes = min(WAITING_BYTES // max(sites, 1), MOST_OF_A_SITE_BYTES)
    settings.update({**QUICK, "SCRAPER_SLOT_MAX_ACTIVE_SIZE": waiting_bytes}, priority="default")
    return settings


def known_sites(config: Config) -> tuple[str, ...]:
    """The names of all sites, the closed ones too, in order. Raises BadSetting if a module cannot be imported."""
    return tuple(_specs(config))


def _specs(config: Config) -> dict[str, Spec]:
    """The spec of each site, by name and in order of the names. Raises BadSetting."""
    project.activate()
    return dict(sorted(specs(config.spider_modules).items()))


def plan(config: Config) -> "Plan":
    """The plan of all sites that still publish, with the fixed paces of their specs or of EVERY. Raises BadSetting."""
    from aggregator.schedule.timing.plan import Plan  # a crawl of named sites needs none
    from aggregator.schedule.work.chores import CHORES

    known = _specs(config)
    fixed = {name: spec.every for name, spec in known.items() if not spec.closed_since}
    for name in config.every:
        if name not in known:
            raise BadSetting(f"EVERY: site {name!r} is not known; `aggregator sites list` shows all")
    for name in config.jobs:
        if name not in CHORES:
            raise BadSetting(f"JOBS: job {name!r} is not known; there are {', '.join(CHORES)}")
    return Plan(config, {name: _checked(name, config.every.get(name, every)) for name, every in fixed.items()})


def _checked(site: str, every: str) -> str:
    try:
        if every:
            Every.of(every)
    except ValueError as error:
        raise BadSetting(f"the pace of site {site!r}: {error}") from error
    return every


def chosen(config: Config, sites: Sequence[str]) -> tuple[str, ...]:
    """These sites, or all that still publish if there is none. Raises UnknownSite."""
    known = _specs(config)
    for site in sites:
        if site not in known:
            near = difflib.get_close_matches(site.lower(), known, n=3)
            hint = f"did you mean {' or '.join(near)}?" if near else "`aggregator sites list` shows all"
            raise UnknownSite(f"site {site!r} is not known; {hint}")
    return tuple(dict.fromkeys(sites)) or tuple(name for name, spec in known.items() if not spec.closed_since)


def crawl(run: "Run", sites: Sequence[str], arguments: Mapping[str, str] | None = None) -> None:
    """Crawl sites until all are done or the user stops it. The counts are in `run.tallies`.

    arguments: for every spider, as `scrapy crawl -a` gives them. This blocks, and a process can do it only once.
    Raises BadSetting if several sites would write the same file of FEEDS.
    """
    from scrapy.crawler import AsyncCrawlerProcess

    process = AsyncCrawlerProcess(_settings(run.config, len(sites)))
    logging.getLogger("scrapy").setLevel(logging.INFO)
    for file in process.settings.getdict("FEEDS") if len(sites) > 1 else ():
        if "%(name)s" not in str(file):
            raise BadSetting(f"FEEDS: {len(sites)} sites would write {str(file)!r} at once; put %(name)s into its name")
    for site in sites:
        for name in SHARED & (process.spider_loader.load(site).custom_settings or {}).keys():
            log.warning("%s of site %r has no effect, for all sites share it; set it in settings/", name, site)
        run.tally(site)
        process.crawl(site, **(arguments or {}))
    gc.freeze()  # a collector need not look through all modules again and again
    process.start()


def finish_leftovers(config: Config, told: Callable[[str], None]) -> Mapping[str, Tally]:
    """Send the pages that earlier runs archived but did not index through the line. Returns the counts by site.

    Raises the error that made it impossible. The files then stay where they are.
    """
    paths = leftovers(config.archive_dir)
    if not paths:
        return {}
    from aggregator.pipeline.reprocess.replay import replay

    told(f"finishing {len(paths)} earlier run(s) that were cut off")
    return replay(config, paths)
