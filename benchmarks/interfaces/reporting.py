"""Prints the measured times, the slowest first, and compares and saves the answers."""

import json
from collections.abc import Sequence
from pathlib import Path
from statistics import median
from urllib.parse import quote

from benchmarks.interfaces.catalogue import TimedRequest
from benchmarks.interfaces.measuring import Answers
from benchmarks.interfaces.projects import Answer
from benchmarks.results import format_spread

MAX_ERROR_CHARS = 200


def print_times(new: Answers, old: Answers, smaller: Answers) -> None:
    """Print a row for each request that has succeeded, with the medians of its rounds.

    old: the answers of the older version. smaller: those with a tenth of the stories. Either may be empty.
    """
    print(f"{'CPU ms':>8} {'wall ms':>8} {'index':>6} {'growth':>7} {'old CPU':>8}  {'new / old':22}request")
    timed = [request for request in new if _has_succeeded(new, request)]
    for request in sorted(timed, key=lambda request: -_median_cpu_ms(new[request])):
        rounds, cpu_ms = new[request][1:], _median_cpu_ms(new[request])
        wall_ms = median(answer.wall_ms for answer in rounds)
        index_requests = median(answer.index_requests for answer in rounds)
        growth = old_ms = ratio = ""
        if _has_succeeded(smaller, request):
            growth = f"{cpu_ms / _median_cpu_ms(smaller[request]):.1f}"
        if _has_succeeded(old, request):
            old_ms = f"{_median_cpu_ms(old[request]):.0f}"
            pairs = zip(old[request][1:], rounds, strict=True)
            ratio = format_spread([after.cpu_ms / before.cpu_ms for before, after in pairs])
        print(f"{cpu_ms:8.0f} {wall_ms:8.0f} {index_requests:6.0f} {growth:>7} {old_ms:>8}  {ratio:22}{request.name}")


def list_failures(answers: Answers) -> list[str]:
    """Describe the requests that have failed. A page that redirects a visitor or refuses them is just not public."""
    failures = []
    for request, rounds in answers.items():
        failed = next((answer for answer in rounds if not answer.is_success), None)
        if failed and not (request.is_page and _is_closed(request, failed)):
            failures.append(f"{request.name}: status {failed.status}, {failed.text.strip()[-MAX_ERROR_CHARS:]}")
    return failures


def print_differences(new: Answers, old: Answers) -> None:
    """Name the requests whose answers differ between the versions, and those whose answers can't be compared."""
    shared = [request for request in new if request in old]
    differing = [request for request in shared if _list_texts(new[request]) != _list_texts(old[request])]
    for request in differing:
        varies = len(set(_list_texts(old[request]))) > 1
        print(f"  another answer{', as from one round to the next' if varies else ''}: {request.name}")
    print(f"{len(shared) - len(differing)} of {len(shared)} requests have the same answers in both versions.")


def save_answers(answers: Answers, folder: Path) -> None:
    """Write the first answer to each request into a file. JSON gets a line for each value, for `diff -r`."""
    folder.mkdir(parents=True, exist_ok=True)
    for request, (answer, *_) in answers.items():
        try:
            text = json.dumps(json.loads(answer.text), indent=1, ensure_ascii=False)
        except ValueError:
            text = answer.text
        file = folder / quote(request.name.replace("/", "_"), safe=" {}=&,")
        file.write_text(f"{answer.status}\n{text}\n", encoding="utf-8")


def _is_closed(request: TimedRequest, answer: Answer) -> bool:
    """Return whether a page redirects, needs a key, or has a secret in its path that the benchmark doesn't know."""
    has_secret = "{secret}" in request.route or "{token}" in request.route
    return answer.status < 400 or answer.status in (401, 403) or (has_secret and answer.status == 404)


def _has_succeeded(answers: Answers, request: TimedRequest) -> bool:
    return request in answers and all(answer.is_success for answer in answers[request])


def _median_cpu_ms(rounds: Sequence[Answer]) -> float:
    return median(answer.cpu_ms for answer in rounds[1:])


def _list_texts(rounds: Sequence[Answer]) -> list[str]:
    return [f"{answer.status} {answer.text}" for answer in rounds]
