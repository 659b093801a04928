"""A Celery app that ignores Celery's environment variables. This module needs Celery installed."""

from collections.abc import Mapping, Sequence
from typing import Any

from celery import Celery
from celery.bin.base import CLIContext
from celery.bin.worker import worker


class SingleBrokerCelery(Celery):  # type: ignore[misc]  # Celery has no types
    """Uses only the broker and the settings that it is given.

    Celery lets variables such as CELERY_BROKER_URL override them, which another program on the machine may have set.
    They stay in the environment, because a project's own pipeline may send tasks to that program.
    """

    def __init__(self, name: str, broker: str, settings: Mapping[str, Any]) -> None:
        # These arguments go before CELERY_LOADER, CELERY_RESULT_BACKEND and CELERY_CONFIG_MODULE.
        super().__init__(
            name, broker=broker, loader="app", backend="disabled", config_source=settings, set_as_current=False
        )
        self._only_broker = broker

    def connection_for_read(self, url: str | None = None, **options: Any) -> Any:
        """Return a connection to our broker. Celery may have taken *url* from its variables, so it is ignored."""
        return super().connection_for_read(self._only_broker, **options)

    def connection_for_write(self, url: str | None = None, **options: Any) -> Any:
        """Return a connection to our broker, as `connection_for_read` does."""
        return super().connection_for_write(self._only_broker, **options)

    def run_worker(self, options: Sequence[str]) -> None:
        """Run `celery worker` with these options. `worker_main` would also obey variables such as APP."""
        context = CLIContext(app=self, no_color=False, workdir=None)
        worker.main(list(options), standalone_mode=False, obj=context)
