"""Only one process crawls a site at a time, and every crawl is recorded in the job history."""

from contextlib import closing
from datetime import UTC, datetime

from aggregator.crawl.schedule.job_summary import summarise_output
from aggregator.crawl.schedule.timing.history import JobHistory, JobRecord
from aggregator.index import open_index
from aggregator.utils.store.lease import active_leases
from tests.support.mock_site import MockSite
from tests.support.project import Project, RunningCommand, wait_until
from tests.support.waiting import WAIT_LIMIT_S


def get_job_record(project: Project, job: str) -> JobRecord:
    with closing(open_index(project.index)) as index:
        record = JobHistory(index).get(job)
    assert record is not None
    return record


def start_blocked_crawl(project: Project, site: MockSite) -> RunningCommand:
    """Start a crawl that blocks on its first story until `site.stories_released` is set."""
    project.add_site("isle", feeds=(site.add_feed("/feed", *(f"/story/{number}" for number in range(30))),))
    site.stories_released.clear()
    command = project.start("crawl", "isle", CONCURRENT_REQUESTS_PER_DOMAIN="1", DOWNLOAD_TIMEOUT=str(WAIT_LIMIT_S))
    wait_until(lambda: site.statuses("/story/0"))
    return command


def test_a_second_crawl_reports_who_holds_the_lease_and_makes_no_request(project: Project, site: MockSite) -> None:
    first = start_blocked_crawl(project, site)
    second = project.crawl("isle")
    stats = second.stats["isle"]
    assert second.status == 0
    assert f"held by {get_job_record(project, 'crawl isle').by} since" in stats["held"]
    assert stats["discovered"] == 0
    assert len(site.statuses("/feed")) == 1
    first.interrupt()
    site.stories_released.set()
    first.wait()
    assert project.crawl("isle").stats["isle"]["held"] == ""


def test_a_finished_crawl_is_recorded_and_releases_its_lease(project: Project, site: MockSite) -> None:
    project.add_site("isle", feeds=(site.add_feed("/feed", "/story/1", "/story/2"),))
    result = project.crawl("isle")
    job_record = get_job_record(project, "crawl isle")
    assert job_record.ended is not None
    assert job_record.account == summarise_output("crawl isle", result.out)
    assert job_record.failures == 0
    assert "2 fetched" in job_record.account
    assert job_record.rhythm is not None
    with closing(open_index(project.index)) as index:
        assert not active_leases(index, datetime.now(UTC))


def test_a_crawl_without_a_readable_source_is_recorded_as_failed(project: Project, site: MockSite) -> None:
    project.add_site("isle", feeds=(site.url("/nothing"),))
    assert project.crawl("isle").status == 3
    assert get_job_record(project, "crawl isle").failures == 1


def test_an_interrupted_crawl_is_not_recorded_as_finished(project: Project, site: MockSite) -> None:
    first = start_blocked_crawl(project, site)
    first.interrupt()
    site.stories_released.set()
    first.wait()
    assert get_job_record(project, "crawl isle").ended is None


def test_the_due_option_crawls_only_sites_that_are_due(project: Project, site: MockSite) -> None:
    for name in ("bay", "cove"):
        project.add_site(name, feeds=(site.add_feed(f"/{name}", f"/story/{name}"),))
    project.crawl("bay")
    result = project.crawl("--due")
    assert list(result.stats) == ["cove"]
    second_result = project.crawl("--due")
    assert second_result.status == 0
    assert second_result.stats == {}
    assert "nothing is due; the next is bay, at " in second_result.err


def test_a_forgotten_site_is_skipped_until_that_is_undone(project: Project, site: MockSite) -> None:
    project.add_site("isle", feeds=(site.add_feed("/feed", "/story/1"),))
    assert project.run("forget", "isle", "--reason", "its contract ended", "--yes").status == 0
    assert project.crawl("--due").stats == {}
    named = project.run("crawl", "isle")
    assert named.status == 0
    assert "isle was taken down" in named.err
    assert "aggregator forget isle --undo" in project.run("sites", "enable", "isle").err
    assert site.requests == []
    project.run("forget", "isle", "--undo")
    assert project.crawl().stats["isle"]["discovered"] == 1
