"""Wrong tags and urgent alerts in news of 2023 and gossip of 2017: `python -m benchmarks.year [--errors]`.

The labelled tags were chosen for their risk, so their share of errors is not the program's. The shipped classifier is
trained on the labelled alerts: `benchmarks.train_happenings` gives the cross-validated figures. Exits with status 1 if
a result misses its floor.
"""

import argparse
import gzip
import json
from collections import Counter
from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any

from aggregator.config import Config
from aggregator.model import Story
from aggregator.operations.importing.importer import parse_story
from aggregator.pipeline.extraction.read_stages import ReadPipeline
from aggregator.watch.alerts.grave_news import UrgencyJudge
from benchmarks import labelled
from benchmarks.results import Results

Label = Mapping[str, Any]
# Whether an alert with this verdict should be sent. Follow-ups ("near") and false reports ("untrue") may go either way.
SHOULD_SEND = {"right": True, "missed": True, "wrong": False, "namesake": False}


def read_labels(name: str) -> list[Label]:
    return [json.loads(line) for line in labelled.locate("year", name).read_text("utf-8").splitlines()]


def analyse_stories(ids: set[str]) -> dict[str, Story]:
    """Run the stories with these ids through the pipeline, as if each had been found when it was published."""
    pipeline, stories = ReadPipeline.of(Config.load()), {}
    with gzip.open(labelled.locate("year", "stories.jsonl.gz"), "rt", encoding="utf-8") as lines:
        for row in map(json.loads, lines):
            if row["id"] in ids:
                record = {key: row[key] for key in ("url", "title", "published")}
                record |= {"body": row["text"], "language": "en"}
                stories[row["id"]] = pipeline.analyse(parse_story(record, "", datetime.fromisoformat(row["published"])))
    return stories


def count_tags(labels: Iterable[Label], stories: Mapping[str, Story], print_errors: bool) -> Counter[str]:
    """Count the right, wrong and lost tags, and the stories about a death or a crime with a wrong one (grave)."""
    counts: Counter[str] = Counter()
    for label in labels:
        story = stories[label["id"]]
        tags = {person.id for person in story.people}
        errors = {"wrong": tags & set(label.get("wrong", ())), "lost": set(label["right"]) - tags}
        counts["right"] += len(label["right"])
        counts["grave"] += bool(errors["wrong"] and label["grave"])
        for kind, people in errors.items():
            counts[kind] += len(people)
            if people and print_errors:
                print(kind, *sorted(people), "|", story.title)
    return counts


def count_alerts(labels: Iterable[Label], stories: Mapping[str, Story], print_errors: bool) -> Counter[str]:
    """Count, by verdict, the alerts that a watch on the person would send at once if it had sent nothing yet."""
    counts: Counter[str] = Counter()
    for label in labels:
        story = stories[label["id"]]
        is_sent = UrgencyJudge([label["person_id"]]).urgency(story) == label["kind"]
        counts[label["verdict"]] += is_sent
        if print_errors and is_sent != SHOULD_SEND.get(label["verdict"], is_sent):
            print("sent" if is_sent else "not sent", label["kind"], label["person_id"], "|", story.title)
    return counts


def main() -> None:
    """Score the tags and the alerts, and compare the results with the floors."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--errors", action="store_true", help="print every wrong or lost tag and alert")
    print_errors = parser.parse_args().errors
    tag_labels, alert_labels = read_labels("tags.jsonl"), read_labels("alerts.jsonl")
    stories = analyse_stories({label["id"] for label in (*tag_labels, *alert_labels)})
    results = Results()

    tags = count_tags(tag_labels, stories, print_errors)
    retained = 1 - tags["lost"] / tags["right"]
    results.record(
        f"tags: wrong {tags['wrong']} grave {tags['grave']} kept {retained:.3f} of {tags['right']}",
        wrong=tags["wrong"],
        grave=tags["grave"],
        kept=retained,
    )
    sent = count_alerts(alert_labels, stories, print_errors)
    for verdict, total in sorted(Counter(label["verdict"] for label in alert_labels).items()):
        results.record(f"alerts sent: {verdict} {sent[verdict]} of {total}", **{f"{verdict}_alerts": sent[verdict]})
    results.check_floors("year")


if __name__ == "__main__":
    main()
