"""Which jobs are due, and when."""

from datetime import timedelta

import pytest

from aggregator.config import Config
from aggregator.crawl.schedule import queue
from aggregator.crawl.schedule.timing import heat
from aggregator.crawl.schedule.timing.history import JobHistory
from aggregator.crawl.schedule.timing.plan import MIN_RETAG_PAUSE, RELOAD_S, Plan, cache_plan
from aggregator.crawl.schedule.timing.rhythm import Rhythm
from aggregator.index import Index
from aggregator.index.query.nodes import Everything
from aggregator.index.retag_queue import record_version_if_new
from aggregator.model import Story
from aggregator.utils.store.holder import LeaseHolder
from aggregator.utils.store.lease import KIND as LEASE_KIND
from aggregator.utils.store.lease import LEASE_DURATION, LeaseManager
from tests.support.clock import NOON, FakeClock
from tests.support.newsroom import make_full_story
from tests.support.stories import unique_body


def list_due_jobs(plan: Plan, index: Index, clock: FakeClock) -> list[str]:
    return [job.name for job in plan.due(index, clock())]


def record_run(index: Index, job: str, clock: FakeClock, *, failed: bool = False, rhythm: Rhythm | None = None) -> None:
    """Record a run of the job that starts and ends at the current time."""
    lease = LeaseManager(index, LeaseHolder("somebody"), clock).acquire(job)
    JobHistory(index).record_start(job, clock(), "somebody", lease.token)
    JobHistory(index).record_end(job, clock(), lease.token, "", failed=failed, rhythm=rhythm)
    LeaseManager(index, LeaseHolder("somebody"), clock).release(lease)


def test_jobs_that_never_ran_are_due(config: Config, index: Index, clock: FakeClock) -> None:
    config = config.model_copy(update={"jobs": {"digest": "0 6 * * *"}})
    assert list_due_jobs(Plan(config, {"a": "", "b": "30m"}), index, clock) == ["crawl a", "crawl b", "digest"]


def test_a_job_is_due_again_after_its_interval(config: Config, index: Index, clock: FakeClock) -> None:
    config = config.model_copy(update={"jobs": {"digest": "0 6 * * *"}})
    plan = Plan(config, {"learnt": "", "fixed": "30m"})
    for job in ("crawl learnt", "crawl fixed", "digest"):
        record_run(index, job, clock)
    delays = {job.name: job.due - NOON for job in plan.jobs(index, clock())}
    assert delays["crawl fixed"] == timedelta(minutes=30)
    assert delays["crawl learnt"] == pytest.approx(timedelta(hours=1), abs=timedelta(seconds=1))
    assert delays["digest"] == timedelta(hours=18)


def test_a_site_that_publishes_more_is_due_sooner(config: Config, index: Index, clock: FakeClock) -> None:
    plan = Plan(config, {"slow": "", "quick": ""})
    record_run(index, "crawl slow", clock, rhythm=Rhythm(5.0))
    record_run(index, "crawl quick", clock, rhythm=Rhythm(50.0))
    assert [job.name for job in plan.jobs(index, clock())] == ["crawl quick", "crawl slow"]


@pytest.mark.parametrize("stories_a_day", [0.5, 500.0])
def test_a_site_with_a_fixed_interval_does_not_change_when_the_others_are_due(
    config: Config, index: Index, clock: FakeClock, stories_a_day: float
) -> None:
    record_run(index, "crawl learnt", clock, rhythm=Rhythm(20.0))
    record_run(index, "crawl fixed", clock, rhythm=Rhythm(stories_a_day))
    (alone,) = Plan(config, {"learnt": ""}).jobs(index, clock())
    jobs = Plan(config, {"learnt": "", "fixed": "30m"}).jobs(index, clock())
    assert {job.name: job.due for job in jobs}["crawl learnt"] == alone.due


def test_a_fixed_interval_ignores_failures_but_respects_quiet_hours(
    config: Config, index: Index, clock: FakeClock
) -> None:
    plan = Plan(config.model_copy(update={"quiet_hours": "13-15"}), {"a": "90m", "b": "30m"})
    for site in plan.sites:
        record_run(index, f"crawl {site}", clock, failed=True)
    assert {job.name: job.due - NOON for job in plan.jobs(index, clock())} == {
        "crawl a": timedelta(hours=3),
        "crawl b": timedelta(minutes=30),
    }


def test_leased_and_queued_jobs_are_not_due(config: Config, index: Index, clock: FakeClock) -> None:
    plan = Plan(config, {"held": "", "queued": "", "free": ""})
    LeaseManager(index, LeaseHolder("somebody"), clock).acquire("crawl held")
    queue.mark_queued(index, "crawl queued", clock())
    assert list_due_jobs(plan, index, clock) == ["crawl free"]


def test_the_job_of_a_dead_process_is_due_soon_after_its_lease_expires(
    config: Config, index: Index, clock: FakeClock
) -> None:
    plan = Plan(config, {"a": ""})
    lease = LeaseManager(index, LeaseHolder("dead"), clock).acquire("crawl a")
    JobHistory(index).record_start("crawl a", clock(), "dead", lease.token)
    clock.advance(seconds=LEASE_DURATION.total_seconds())
    assert list_due_jobs(plan, index, clock) == []
    clock.advance(minutes=3)
    assert list_due_jobs(plan, index, clock) == ["crawl a"]


def test_a_crawl_that_keeps_crashing_backs_off_exponentially(config: Config, index: Index, clock: FakeClock) -> None:
    plan, delays_min = Plan(config, {"a": ""}), []
    for token in range(1, 5):
        JobHistory(index).record_start("crawl a", clock(), "dead", token)
        (job,) = plan.jobs(index, clock())
        delays_min.append((job.due - clock()) / timedelta(minutes=1))
    assert delays_min == [5, 10, 20, 40]


def test_a_daily_job_that_failed_is_tried_again_before_the_next_day(
    config: Config, index: Index, clock: FakeClock
) -> None:
    plan = Plan(config.model_copy(update={"jobs": {"digest": "0 6 * * *"}}), {})
    record_run(index, "digest", clock, failed=True)
    (job,) = plan.jobs(index, clock())
    assert job.due == NOON + timedelta(minutes=5)


def test_a_job_that_is_missed_for_days_is_due_once(config: Config, index: Index, clock: FakeClock) -> None:
    plan = Plan(config.model_copy(update={"jobs": {"digest": "0 6 * * *"}}), {})
    record_run(index, "digest", clock)
    clock.advance(days=5)
    assert list_due_jobs(plan, index, clock) == ["digest"]
    record_run(index, "digest", clock)
    assert list_due_jobs(plan, index, clock) == []


def test_a_disabled_job_is_never_due(config: Config, index: Index, clock: FakeClock) -> None:
    assert list_due_jobs(Plan(config.model_copy(update={"jobs": {"digest": ""}}), {}), index, clock) == []


def test_only_overdue_jobs_that_are_not_running_have_a_lag(config: Config, index: Index, clock: FakeClock) -> None:
    plan = Plan(config, {"held": "30m", "late": "30m", "well": "2h"})
    for site in plan.sites:
        record_run(index, f"crawl {site}", clock, failed=site == "late")
    clock.advance(hours=1)
    LeaseManager(index, LeaseHolder("somebody"), clock).acquire("crawl held")
    assert {lag.job: (lag.seconds, lag.failures) for lag in plan.lags(index, clock())} == {
        "crawl held": (0, 0),
        "crawl late": (30 * 60, 1),
        "crawl well": (0, 0),
    }


def make_breaking_story(site: str) -> Story:
    """Return a site's story about one shared event, published at NOON."""
    return make_full_story("sunk", site=site, body=unique_body(site), published=NOON, fetched=NOON)


def test_sites_of_a_hot_cluster_go_first_if_that_is_allowed(config: Config, index: Index, clock: FakeClock) -> None:
    record_version_if_new(index)
    index.put([make_breaking_story(site) for site in ("bay", "cove", "dune")])
    index.refresh()
    founder, *others = [story.id for story in index.scan(Everything())]
    assert index.regroup(dict.fromkeys(others, founder)) == 2
    index.refresh()
    assert heat.update_hot_sites(index, clock()) == ("bay", "cove", "dune")
    sites = dict.fromkeys(("axe", "cove"), "")
    for allowed, order in ((False, ["crawl axe", "crawl cove"]), (True, ["crawl cove", "crawl axe"])):
        assert list_due_jobs(Plan(config.model_copy(update={"hot_faster": allowed}), sites), index, clock) == order
    clock.advance(hours=1)
    assert list_due_jobs(Plan(config.model_copy(update={"hot_faster": True}), sites), index, clock) == [
        "crawl axe",
        "crawl cove",
    ]


@pytest.mark.parametrize("is_used", [False, True])
def test_heat_is_scheduled_only_if_it_is_used(config: Config, index: Index, clock: FakeClock, is_used: bool) -> None:
    plan = Plan(config.model_copy(update={"hot_faster": is_used, "jobs": {"heat": "10m"}}), {})
    assert ("heat" in list_due_jobs(plan, index, clock)) == is_used


def test_a_cached_plan_is_loaded_again_after_a_while(config: Config, monkeypatch: pytest.MonkeyPatch) -> None:
    load_plan = cache_plan(lambda: Plan(config, {}))
    monkeypatch.setattr("time.monotonic", lambda: 0.0)
    first = load_plan()
    assert load_plan() is first
    monkeypatch.setattr("time.monotonic", lambda: RELOAD_S)
    assert load_plan() is not first


def test_sites_are_no_longer_hot_after_three_days(index: Index, clock: FakeClock) -> None:
    index.put([make_breaking_story(site) for site in ("bay", "cove", "dune")])
    index.refresh()
    clock.advance(days=3)
    assert heat.update_hot_sites(index, clock()) == ()


@pytest.mark.parametrize("every", ["", "1h"])
def test_an_unreachable_site_is_retried_soon_and_never_later_than_usual(
    config: Config, index: Index, clock: FakeClock, every: str
) -> None:
    plan, history, waits_min = Plan(config, {"a": every}), JobHistory(index), []
    for token in range(1, 8):
        history.record_start("crawl a", NOON, "me", token)
        history.record_end("crawl a", NOON, token, "", failed=True, rhythm=None, was_unreachable=True)
        (job,) = plan.jobs(index, clock())
        waits_min.append(round((job.due - NOON) / timedelta(minutes=1)))
    assert waits_min == [5, 10, 20, 40, 60, 60, 60]


def test_jobs_that_ran_while_the_clock_was_ahead_are_due(config: Config, index: Index, clock: FakeClock) -> None:
    plan = Plan(config.model_copy(update={"jobs": {"digest": "0 6 * * *"}}), {"a": "", "b": "30m"})
    next_year = NOON + timedelta(days=365)
    for job in ("crawl a", "crawl b", "digest"):
        JobHistory(index).record_start(job, next_year, "me", 1)
        JobHistory(index).record_end(job, next_year, 1, "", failed=False, rhythm=None)
        queue.mark_queued(index, job, next_year)
    assert list_due_jobs(plan, index, clock) == ["crawl a", "crawl b", "digest"]


def test_leases_and_the_queue_are_read_only_if_a_job_is_due(config, index, clock, monkeypatch):
    plan = Plan(config, {"a": "30m"})
    record_run(index, "crawl a", clock)
    kinds, get_entries = [], index.get_entries
    monkeypatch.setattr(index, "get_entries", lambda kind, keys: kinds.append(kind) or get_entries(kind, keys))
    assert not plan.due(index, NOON)
    idle_kinds = set(kinds)
    assert plan.due(index, NOON + timedelta(hours=1))
    assert set(kinds) - idle_kinds == {LEASE_KIND, queue.KIND}


def test_alerts_and_health_checks_go_before_crawls(config: Config, index: Index, clock: FakeClock) -> None:
    config = config.model_copy(update={"jobs": {"digest": "1h", "health": "1h", "alerts": "1h"}})
    plan = Plan(config, {"a": "5m"})
    for job in ("crawl a", "digest", "health", "alerts"):
        record_run(index, job, clock)
    due_jobs = plan.due(index, NOON + timedelta(hours=2))
    assert [job.name for job in due_jobs] == ["alerts", "health", "crawl a", "digest"]


@pytest.mark.parametrize(("hours_later", "due_after_h"), [(0.75, 0.5), (1, 3), (2.9, 3), (3.5, 3), (14, 3)])
def test_an_overdue_crawl_waits_for_the_end_of_the_quiet_hours(
    config: Config, index: Index, clock: FakeClock, hours_later: float, due_after_h: float
) -> None:
    plan = Plan(config.model_copy(update={"quiet_hours": "13-15"}), {"a": "30m"})
    record_run(index, "crawl a", clock)
    (job,) = plan.jobs(index, NOON + timedelta(hours=hours_later))
    assert job.due == NOON + timedelta(hours=due_after_h)


def test_cron_expressions_are_read_in_the_time_zone_of_the_project(config, index, clock):
    config = config.model_copy(update={"jobs": {"digest": "0 6 * * *"}, "timezone": "Asia/Tokyo"})
    plan = Plan(config, {"a": "0 5 * * *"})
    for job in ("crawl a", "digest"):
        record_run(index, job, clock)
    delays = {job.name: job.due - NOON for job in plan.jobs(index, clock())}
    assert delays == {"crawl a": timedelta(hours=8), "digest": timedelta(hours=9)}


def test_a_site_that_refuses_us_is_crawled_less_often(config, index, clock):
    record_run(index, "crawl open", clock)
    for _ in range(3):
        record_run(index, "crawl refusing", clock, failed=True)
    due = {job.name: job.due for job in Plan(config, {"open": "", "refusing": ""}).jobs(index, clock())}
    assert due["crawl refusing"] > due["crawl open"]


@pytest.mark.parametrize("unused", [{"health": ""}, {"heat": "10m"}])
def test_a_job_that_is_switched_off_does_not_stop_those_after_it(config, index, clock, unused):
    config = config.model_copy(update={"jobs": {**unused, "digest": "0 6 * * *"}, "hot_faster": False})
    assert list_due_jobs(Plan(config, {}), index, clock) == ["digest"]


@pytest.mark.parametrize("quiet_hours", ["", "14-16"])
def test_the_crawl_that_is_longest_overdue_goes_first(config, index, clock, quiet_hours):
    plan = Plan(config.model_copy(update={"quiet_hours": quiet_hours}), {"a": "60m", "b": "30m"})
    for site in plan.sites:
        record_run(index, f"crawl {site}", clock)
    assert [job.name for job in plan.due(index, NOON + timedelta(hours=5))] == ["crawl b", "crawl a"]


def test_a_job_that_never_ran_has_no_failures(config, index, clock):
    assert [lag.failures for lag in Plan(config, {"a": ""}).lags(index, clock())] == [0]


def test_retagging_pauses_after_a_run_and_twice_as_long_after_a_failure(config, index, clock, monkeypatch):
    monkeypatch.setattr("aggregator.crawl.schedule.timing.plan.next_retag_time", lambda *_: NOON)
    plan = Plan(config, {})
    assert list_due_jobs(plan, index, clock) == ["retag"]
    record_run(index, "retag", clock)
    assert [job.due for job in plan.jobs(index, NOON)] == [NOON + MIN_RETAG_PAUSE]
    record_run(index, "retag", clock, failed=True)
    assert [job.due for job in plan.jobs(index, NOON)] == [NOON + 2 * MIN_RETAG_PAUSE]


def test_retagging_that_was_interrupted_is_due_again(config, index, clock, monkeypatch):
    monkeypatch.setattr("aggregator.crawl.schedule.timing.plan.next_retag_time", lambda *_: NOON)
    JobHistory(index).record_start("retag", NOON, "somebody", 1)
    assert list_due_jobs(Plan(config, {}), index, clock) == ["retag"]


def test_a_cached_plan_is_not_loaded_again_a_second_later(config, monkeypatch):
    current_plan = cache_plan(lambda: Plan(config, {}))
    monkeypatch.setattr("time.monotonic", lambda: 0.0)
    first = current_plan()
    monkeypatch.setattr("time.monotonic", lambda: 1.0)
    assert current_plan() is first


def list_early_jobs(plan: Plan, index: Index, clock: FakeClock) -> list[str]:
    """Return the jobs that `--due` takes although they are not due yet."""
    return [job.name for job in plan.jobs(index, clock()) if job.may_start(clock()) and job.due > clock()]


@pytest.mark.parametrize(("name", "every", "runs"), [("alerts", "5m", 24), ("crawl a", "1h", 2), ("crawl a", "", 2)])
def test_cron_skips_no_turn_however_long_each_takes_to_start(config, index, clock, rng, name, every, runs):
    is_crawl = name.startswith("crawl")
    config = config.model_copy(update={"jobs": {} if is_crawl else {name: every}})
    plan = Plan(config, {"a": every} if is_crawl else {})
    turns = []
    for turn in range(24):
        start = NOON + timedelta(minutes=5 * turn, seconds=rng.uniform(0, 25))
        clock.advance(seconds=(start - clock()).total_seconds())
        (job,) = plan.jobs(index, clock())
        if job.may_start(clock()):
            record_run(index, name, clock)
            turns.append(turn)
    assert turns == list(range(0, 24, 24 // runs))


def test_a_scheduler_starts_no_job_early(config, index, clock):
    plan = Plan(config, {"a": "1h"})
    record_run(index, "crawl a", clock)
    clock.advance(minutes=59)
    assert list_early_jobs(plan, index, clock) == ["crawl a"]
    assert list_due_jobs(plan, index, clock) == []


@pytest.mark.parametrize(
    ("every", "quiet_hours", "failed"),
    [("0 * * * *", "", False), ("1h", "13-15", False), ("1h", "12:30-13", False), ("", "", True)],
    ids=["cron expression", "due in quiet hours", "due at their end", "pause after a failure"],
)
def test_only_a_regular_interval_lets_a_crawl_start_early(config, index, clock, every, quiet_hours, failed):
    plan = Plan(config.model_copy(update={"quiet_hours": quiet_hours}), {"a": every})
    record_run(index, "crawl a", clock, failed=failed)
    (job,) = plan.jobs(index, clock())
    clock.advance(seconds=(job.due - clock()).total_seconds() - 1)
    assert list_early_jobs(plan, index, clock) == []


def test_a_failed_job_is_not_retried_early(config, index, clock):
    plan = Plan(config.model_copy(update={"jobs": {"health": "1h"}}), {})
    record_run(index, "health", clock, failed=True)
    clock.advance(minutes=4, seconds=59)
    assert list_early_jobs(plan, index, clock) == []


def test_busy_sites_together_are_crawled_as_often_as_the_budget_says(config, index, clock):
    plan = Plan(config, {"a": "", "b": ""})
    for site in plan.sites:
        record_run(index, f"crawl {site}", clock, rhythm=Rhythm(50.0))
    intervals_min = [round((job.due - NOON) / timedelta(minutes=1)) for job in plan.jobs(index, clock())]
    assert intervals_min == [60, 60]


def test_an_interrupted_crawl_is_due_soon_although_the_one_before_it_has_ended(config, index, clock):
    history = JobHistory(index)
    history.record_start("crawl a", NOON, "me", 1)
    history.record_end("crawl a", NOON, 1, "", failed=False, rhythm=None)
    history.record_start("crawl a", NOON, "dead", 2)
    (job,) = Plan(config, {"a": "1d"}).jobs(index, clock())
    assert job.due == NOON + timedelta(minutes=5)


@pytest.mark.parametrize("has_started", [True, False], ids=["stopped after some pages", "could not start"])
def test_the_pause_does_not_grow_for_crawls_that_made_progress_or_could_not_start(config, index, clock, has_started):
    history = JobHistory(index)
    for token in range(1, 5):
        history.record_start("crawl a", NOON, "me", token)
        if has_started:
            history.record_progress("crawl a", NOON, token, "the reason")
        else:
            history.record_error("crawl a", token, "the reason")
    (job,) = Plan(config, {"a": ""}).jobs(index, clock())
    assert job.due == NOON + timedelta(minutes=5)
    assert history.get("crawl a").account == "the reason"
