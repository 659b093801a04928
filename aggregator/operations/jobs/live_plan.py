"""The plan of a scheduler that keeps running while the settings and the sites are edited."""

import logging
from datetime import datetime

from aggregator.config import Config
from aggregator.crawl.launch import build_plan, check_fixed_schedules, check_job_names
from aggregator.crawl.schedule.live_settings import LiveSettings
from aggregator.crawl.schedule.once_logger import OnceLogger
from aggregator.crawl.schedule.timing.lag import Lag
from aggregator.crawl.schedule.timing.plan import Plan
from aggregator.errors import BadSetting
from aggregator.fetch.identity import user_agent
from aggregator.index import Index
from aggregator.operations.health.notifications import health_channel

log = logging.getLogger(__name__)


class LivePlan:
    """Keeps the scheduler's plan up to date while the sites and the settings are edited.

    The scheduler's jobs use its `settings`. Creating it raises BadSetting if the settings are already invalid.
    """

    def __init__(self, config: Config) -> None:
        self.settings = LiveSettings(config, check_edited_settings)
        self._warnings = OnceLogger(log)
        self._plan = self._build(config)

    def current(self) -> Plan:
        """Return the plan as it was last loaded. This runs none of the project's code, which might hang."""
        return self._plan

    def load(self) -> Plan:
        """Read the settings and the sites again."""
        self._plan = self._build(self.settings.reload())
        return self._plan

    def lags(self, index: Index, now: datetime) -> tuple[Lag, ...]:
        """Return how far each job of the current plan is overdue, for the metrics. Raises IndexUnavailable."""
        return self._plan.lags(index, now)

    def _build(self, config: Config) -> Plan:
        try:
            check_fixed_schedules(config)
        except BadSetting as error:
            self._warnings.log(f"{error}. The other sites are not affected")
        else:
            self._warnings.reset()
        return build_plan(config)


def check_edited_settings(config: Config) -> None:
    """Raise BadSetting for the values that would stop the scheduler, all crawls, or the reports about them."""
    check_job_names(config)
    user_agent(config.contact)
    health_channel(config)
