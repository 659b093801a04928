"""The jobs are tested with the fixtures of the scheduler."""

from tests.crawl.schedule.conftest import clock as clock
from tests.crawl.schedule.conftest import config as config
