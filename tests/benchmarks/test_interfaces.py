"""The benchmark of all interfaces has a request for each route, and reports what it has measured."""

from pathlib import Path

import pytest
from fastapi.routing import iter_route_contexts

from aggregator.index import Index
from benchmarks.interfaces import catalogue, reporting
from benchmarks.interfaces.catalogue import TimedRequest
from benchmarks.interfaces.probe import RequestCounter
from benchmarks.interfaces.projects import Answer
from tests.support.web import API, make_app

FRONT, SITES = TimedRequest("GET", "/", "/"), TimedRequest("GET", f"{API}/sites", f"{API}/sites")


def make_rounds(*cpu_ms: float, text: str = "{}", status: int = 200) -> list[Answer]:
    return [Answer(status, text, time_ms, time_ms, 2) for time_ms in cpu_ms]


def test_every_route_of_the_api_but_the_picture_is_timed(index: Index) -> None:
    routes = [(method, route.path) for route in iter_route_contexts(make_app(index).routes) for method in route.methods]
    requests = [*catalogue.list_reads(routes), *catalogue.list_writes(routes)]
    timed = {(request.method, request.route) for request in requests}
    of_api = {(method, path) for method, path in routes if path.startswith(API) and method != "HEAD"}
    assert of_api - timed == {("GET", f"{API}/stories/{{key}}/picture")}
    assert catalogue.QUERIES.keys() <= {path for _, path in routes}


def test_a_new_route_is_timed_if_it_reads_and_reported_if_it_writes() -> None:
    routes = [("GET", f"{API}/stories/{{key}}/new"), ("PUT", f"{API}/new")]
    assert next(catalogue.list_reads(routes)).target == f"{API}/stories/{{story}}/new"
    assert catalogue.list_unknown_writes(routes) == [f"PUT {API}/new"]


def test_the_slowest_request_comes_first_and_the_first_round_is_not_counted(capsys: pytest.CaptureFixture[str]) -> None:
    new = {SITES: make_rounds(900, 10), FRONT: make_rounds(0, 40)}
    reporting.print_times(new, old={FRONT: make_rounds(0, 80)}, smaller={FRONT: make_rounds(0, 10)})
    _, first, second = map(str.split, capsys.readouterr().out.splitlines())
    assert " ".join(first) == "40 40 2 4.0 80 0.50 (0.50 to 0.50) GET /"
    assert " ".join(second) == f"10 10 2 GET {API}/sites"


@pytest.mark.parametrize(
    ("timed", "status", "is_failure"), [(FRONT, 303, False), (FRONT, 404, True), (FRONT, 500, True), (SITES, 401, True)]
)
def test_only_a_page_may_be_closed(timed: TimedRequest, status: int, is_failure: bool) -> None:
    assert bool(reporting.list_failures({timed: make_rounds(1, 1, status=status)})) == is_failure


def test_answers_are_compared_and_saved(capsys: pytest.CaptureFixture[str], tmp_path: Path) -> None:
    old = {FRONT: make_rounds(1, 1, text="news"), SITES: make_rounds(1, 1)}
    new = old | {FRONT: make_rounds(1, 1, text="other news")}
    reporting.print_differences(new, old)
    assert capsys.readouterr().out.startswith("  another answer: GET /\n1 of 2 requests have the same answers")
    reporting.save_answers(new, tmp_path)
    assert sorted(file.read_text() for file in tmp_path.iterdir()) == ["200\nother news\n", "200\n{}\n"]


def test_calls_within_a_counted_call_are_not_counted() -> None:
    class Store:
        def get(self) -> None:
            """Do nothing."""

        def search(self) -> None:
            self.get()

    counter = RequestCounter()
    for name in ("get", "search"):
        counter.patch(Store, name)
    Store().search()
    Store().get()
    assert counter.count == 2
