"""Sends all requests of the catalogue to one or two versions, which take turns."""

import json
import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import timedelta
from random import Random
from typing import Any

from aggregator.errors import BadInput
from benchmarks.corpus import make_word
from benchmarks.interfaces.catalogue import API, TimedRequest, list_reads, list_writes
from benchmarks.interfaces.projects import Answer, ProjectClient
from benchmarks.labelled import write_jsonl

NEW_STORIES = 100  # that `index add` gets in each round
NEW_STORIES_FILE = "new-stories.jsonl"
REPORTED_PEOPLE = 6
Answers = dict[TimedRequest, list[Answer]]  # for each request, the answer of each round; the first warms up


def measure_all(clients: Sequence[ProjectClient], rounds: int, only: re.Pattern[str]) -> list[Answers]:
    """Return the answers of each client. only: chooses the requests by their names."""
    subjects = find_subjects(clients[0])
    results: list[Answers] = [defaultdict(list) for _ in clients]
    for phase in zip(*(_list_phases(client, only) for client in clients), strict=True):
        requests = dict(zip(clients, phase, strict=True))
        last_ids = dict.fromkeys(clients, "")
        turns = list(zip(clients, results, strict=True))
        for number in range(rounds + 1):
            values = subjects | _prepare_round(clients, subjects, number)
            for request in requests[clients[-1]]:
                for client, answers in turns:
                    if request in requests[client]:
                        answer = client.send(request, values | {"last_id": last_ids[client]})
                        answers[request].append(answer)
                        last_ids[client] = _read_id(answer)
            turns.reverse()
    return results


def find_subjects(client: ProjectClient) -> dict[str, str]:
    """Choose the most covered people, and the main event and thread. Raises BadInput if there are too few stories."""

    def get(path: str) -> Any:
        return json.loads(client.send(TimedRequest("GET", path, f"{API}/{path}"), {}).text)

    today = client.project.now.date()
    people = get("search?facets=true")["facets"]["celebrity"][:REPORTED_PEOPLE]
    with_death = get("search?facets=true&happening=death")["facets"]["celebrity"] or people
    events, threads = get("clusters?sort=weight"), get("threads")
    if len(people) < REPORTED_PEOPLE or len(events) < 2 or not threads:
        raise BadInput("these stories have too few people, events or threads; raise --stories")
    return {f"person{number}": person["value"] for number, person in enumerate(people[1:], 2)} | {
        "person": people[0]["value"],
        "name": people[0]["name"],
        "dead": with_death[0]["name"],
        "event": events[0]["id"],
        "story": events[0]["story"]["id"],
        "other_story": events[-1]["story"]["id"],
        "thread": threads[0]["id"],
        "day": str(today - timedelta(days=1)),
        "month_ago": str(today - timedelta(days=30)),
        "year": str(today.year),
    }


def _list_phases(client: ProjectClient, only: re.Pattern[str]) -> list[list[TimedRequest]]:
    """Return the reads, the writes, and the changes to the list of people, because each would disturb those before it.

    The writes depend on each other, so all of them run if one is chosen.
    """
    reads = [read for read in list_reads(client.routes) if only.search(read.name)]
    writes = list(list_writes(client.routes))
    if not any(only.search(write.name) for write in writes):
        writes = []
    return [
        reads,
        [write for write in writes if not write.changes_people],
        [write for write in writes if write.changes_people],
    ]


def _prepare_round(clients: Sequence[ProjectClient], subjects: Mapping[str, str], number: int) -> dict[str, str]:
    """Write short stories that are new in this round, and return the values that differ between rounds."""
    rng = Random(number)
    newcomer = f"Odessa {make_word(rng, 3).title()}"
    rows = []
    for _ in range(NEW_STORIES):
        words = [make_word(rng, 3) for _ in range(40)]
        title = f"{subjects['name']} visits singer {newcomer} in {' '.join(words[:4])}"
        body = f"The singer {newcomer} said that she likes {' '.join(words)}."
        published = clients[0].project.now.isoformat()
        url = f"https://timed.example/{'-'.join(words[:4])}"
        rows.append({"title": title, "url": url, "body": body, "published": published})
    for client in clients:
        write_jsonl(client.project.folder / NEW_STORIES_FILE, rows)
    return {"new_stories": NEW_STORIES_FILE, "newcomer": newcomer}


def _read_id(answer: Answer) -> str:
    """Return the field `id` of an answer, or an empty string if it has none."""
    try:
        return str(json.loads(answer.text)["id"])
    except ValueError, KeyError, TypeError:
        return ""
