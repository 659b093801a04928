"""Builds Scrapy's settings from the project's."""

from collections.abc import Mapping

lazy from scrapy.settings import Settings
lazy from scrapy.utils.project import get_project_settings

from aggregator.config import Config, project


def scrapy_settings(config: Config, more: Mapping[str, object] | None = None) -> Settings:
    """Return the project's Scrapy settings, with the validated values of *config*.

    A spider's own settings override these. The settings in *more* have the priority of the command line, so they
    override a spider's.
    """
    project.activate()
    settings = get_project_settings()
    settings.set("SPIDER_LOADER_CLASS", "aggregator.spiders.loader.OverridingSpiderLoader", priority="default")
    for name in type(config).model_fields:
        value = getattr(config, name)
        if isinstance(value, tuple):
            value = list(value)
        settings.set(name.upper(), value, priority="project")
    settings.update(dict(more or {}), priority="cmdline")
    return settings
