"""Project settings, read by both Scrapy and the `aggregator` command.

To override a setting NAME, set the environment variable AGGREGATOR_NAME.
"""

# ruff: noqa: F403
from settings.channels import *
from settings.crawl import *
from settings.digest import *
from settings.index import *
from settings.operations import *
from settings.pipeline import *
from settings.schedule import *
from settings.web import *
