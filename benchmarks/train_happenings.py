"""Trains the happenings classifier, and prints cross-validated figures: python -m benchmarks.train_happenings.

It needs scikit-learn and the labelled data. The same data and the same features give the same file.
"""

import argparse
import re
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from aggregator.happenings.classifier import CLASSIFIED_KINDS, WEIGHTS_FILE, HappeningClassifier
from aggregator.happenings.detect import detect_happenings
from aggregator.happenings.features import extract_features
from aggregator.happenings.grammar import Headline
from aggregator.happenings.rules import read_by_rules
from benchmarks.happening_units import GRAVE_KINDS, LabelledUnit, hash_person, invent_units, read_units
from benchmarks.training import add_check_option, require_scikit_learn, save_weights
from benchmarks.year import read_labels

FOLDS = 10
PENALTY = 10 / 3
# A word or a feature is kept only if it occurs with this many people, so that none identifies a person or a headline.
MIN_PEOPLE = 4
MIN_WEIGHT = 0.01
# Each group of kinds gets the lowest threshold at which its cross-validated answers are this precise.
PRECISIONS = {("death",): 0.985, GRAVE_KINDS[1:]: 0.88, CLASSIFIED_KINDS[len(GRAVE_KINDS) :]: 0.8}
OWN_PRECISION = 0.85
HEADER = "# Written by `python -m benchmarks.train_happenings`. Don't edit it. Weights: feature, own, news."


@dataclass(frozen=True, slots=True)
class Proposal:
    """A happening that the patterns find in a unit's headline. own, news: its cross-validated probabilities."""

    unit: LabelledUnit
    kind: str
    features: frozenset[str]
    own: float = 0.0
    news: float = 0.0

    @property
    def is_own(self) -> bool:
        return self.unit.is_own(self.kind)

    @property
    def is_news(self) -> bool:
        return self.unit.is_news(self.kind)


def build_vocabulary(units: Sequence[LabelledUnit]) -> frozenset[str]:
    """Return the words that are written in lower case in the headlines of several people, and so are not names."""
    people = defaultdict(set)
    for unit in units:
        for word in re.findall(r"\b[a-z]+\b", unit.headline):
            people[word].add(unit.person)
    return frozenset(word for word in people if len(people[word]) >= MIN_PEOPLE)


def propose(units: Sequence[LabelledUnit], vocabulary: Collection[str]) -> Iterator[Proposal]:
    for unit in units:
        headline = Headline.parse(unit.headline, unit.mentions)
        for kind in detect_happenings(unit.headline):
            if kind in CLASSIFIED_KINDS and (features := extract_features(headline, unit.person, kind, vocabulary)):
                yield Proposal(unit, kind, frozenset(features))


def train(proposals: Sequence[Proposal], vocabulary: frozenset[str]) -> HappeningClassifier:
    """Return a classifier without thresholds. Its weights are rounded as in the file."""
    from sklearn.feature_extraction import DictVectorizer
    from sklearn.linear_model import LogisticRegression

    pairs = {(feature, proposal.unit.person) for proposal in proposals for feature in proposal.features}
    people = Counter(feature for feature, _ in pairs)
    vectorizer = DictVectorizer()
    matrix = vectorizer.fit_transform(
        {feature: 1 for feature in proposal.features if people[feature] >= MIN_PEOPLE} for proposal in proposals
    )
    matrix.sort_indices()
    columns = []
    for labels in ([proposal.is_own for proposal in proposals], [proposal.is_news for proposal in proposals]):
        model = LogisticRegression(alpha=PENALTY, fit_intercept=False, solver="newton-cg", tol=1e-8)
        columns.append([round(float(weight), 2) + 0.0 for weight in model.fit(matrix, labels).coef_[0]])
    rows = zip(vectorizer.feature_names_, *columns, strict=True)
    weights = {feature: (own, news) for feature, own, news in rows if max(abs(own), abs(news)) > MIN_WEIGHT}
    return HappeningClassifier(vocabulary, weights, {})


def cross_validate(
    proposals: Sequence[Proposal], invented: Sequence[Proposal], vocabulary: frozenset[str]
) -> Iterator[Proposal]:
    """Score each proposal with a classifier that has seen no headline in which its person is labelled."""
    for fold in range(FOLDS):
        test_set = [proposal for proposal in proposals if int(proposal.unit.person, 16) % FOLDS == fold]
        headlines = {proposal.unit.headline for proposal in test_set}
        training_set = [proposal for proposal in proposals if proposal.unit.headline not in headlines]
        classifier = train([*training_set, *invented], vocabulary)
        for proposal in test_set:
            own, news = classifier.score(proposal.features)
            yield replace(proposal, own=own, news=news)


def choose_thresholds(scored: Sequence[Proposal]) -> dict[str, float]:
    thresholds = {"own": _lowest_threshold([(proposal.own, proposal.is_own) for proposal in scored], OWN_PRECISION)}
    for kinds, precision in PRECISIONS.items():
        answers = [(proposal.news, proposal.is_news) for proposal in scored if proposal.kind in kinds]
        thresholds |= dict.fromkeys(kinds, _lowest_threshold(answers, precision))
    return thresholds


def _lowest_threshold(answers: Sequence[tuple[float, bool]], precision: float) -> float:
    """Return the lowest threshold with this precision. answers: each probability with its true label."""
    for threshold in (step / 100 for step in range(1, 100)):
        accepted = [is_correct for probability, is_correct in answers if probability >= threshold]
        if accepted and sum(accepted) >= precision * len(accepted):
            return threshold
    raise SystemExit(f"No threshold reaches a precision of {precision}. Check the labels and the features.")


def format_weights(classifier: HappeningClassifier) -> str:
    lines = [HEADER, "== thresholds", *(f"{name} {value}" for name, value in classifier.thresholds.items())]
    lines += ["== vocabulary", *sorted(classifier.vocabulary), "== weights"]
    lines += [f"{feature}\t{own}\t{news}" for feature, (own, news) in sorted(classifier.weights.items())]
    return "\n".join(lines) + "\n"


def is_news_by_rules(proposal: Proposal) -> bool:
    """Return the answer of the grammar rules, which are used for languages other than English."""
    headline = Headline.parse(proposal.unit.headline, proposal.unit.mentions)
    mentions = read_by_rules(headline, proposal.kind, frozenset())
    return any(proposal.unit.person in mention.people and mention.is_stated for mention in mentions)


def print_figures(
    name: str, accepts: Callable[[Proposal], bool], scored: Sequence[Proposal], units: Sequence[LabelledUnit]
) -> None:
    """Print precision and recall by kind. Recall also counts the news that the patterns don't propose.

    An answer counts as wrong if the headline is not even a follow-up or a rumour of that happening.
    """
    print(f"{name:22} answers  precision  recall  wrong")
    for kinds in (GRAVE_KINDS, *((kind,) for kind in CLASSIFIED_KINDS)):
        accepted = [proposal for proposal in scored if proposal.kind in kinds and accepts(proposal)]
        right = sum(proposal.is_news for proposal in accepted)
        expected = sum(unit.is_news(kind) for unit in units for kind in kinds)
        wrong = sum(not proposal.unit.is_current(proposal.kind) for proposal in accepted)
        title = "the four grave kinds" if kinds == GRAVE_KINDS else kinds[0]
        print(f"  {title:20} {len(accepted):7} {right / max(len(accepted), 1):10.2f} {right / expected:7.2f} {wrong:6}")


def print_year_alerts(accepts: Callable[[Proposal], bool], scored: Sequence[Proposal]) -> None:
    """Print how many of the alerts of `benchmarks.year` are accepted, of those that the headline alone decides."""
    answers = {(proposal.unit.story, proposal.unit.person, proposal.kind): accepts(proposal) for proposal in scored}
    by_verdict = defaultdict(list)
    for label in read_labels("alerts.jsonl"):
        if (key := (label["id"], hash_person(label["person_id"]), label["kind"])) in answers:
            by_verdict[label["verdict"]].append(answers[key])
    counts = (f"{verdict} {sum(accepted)} of {len(accepted)}" for verdict, accepted in sorted(by_verdict.items()))
    print("alerts of benchmarks.year:", ", ".join(counts))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    add_check_option(parser)
    parser.add_argument("--errors", action="store_true", help="print the wrong answers of the grave kinds")
    options = parser.parse_args()
    require_scikit_learn()
    units = read_units()
    vocabulary = build_vocabulary([*units, *invent_units()])
    proposals, invented = list(propose(units, vocabulary)), list(propose(list(invent_units()), vocabulary))
    scored = list(cross_validate(proposals, invented, vocabulary))
    classifier = replace(train([*proposals, *invented], vocabulary), thresholds=choose_thresholds(scored))

    def verdict(proposal: Proposal) -> str:
        return classifier.decide(proposal.kind, proposal.own, proposal.news)

    print(f"{len(units)} units, {len(proposals)} proposals, {len(classifier.weights)} weights, {classifier.thresholds}")
    print_figures("patterns alone", lambda _: True, scored, units)
    print_figures("grammar (no deaths)", is_news_by_rules, scored, units)
    print_figures("classifier", lambda proposal: verdict(proposal) == "news", scored, units)
    print_year_alerts(lambda proposal: verdict(proposal) == "news", scored)
    own = [proposal.is_own for proposal in scored if verdict(proposal) != "none"]
    expected = sum(proposal.is_own for proposal in scored)
    precision, recall = sum(own) / len(own), sum(own) / expected
    print(f"own: precision {precision:.2f} ({expected / len(scored):.2f} before), recall {recall:.2f}")
    for proposal in scored if options.errors else ():
        if proposal.kind in GRAVE_KINDS and verdict(proposal) == "news" and not proposal.is_news:
            print(f"{proposal.news:.2f} {proposal.kind}, labelled {proposal.unit.label}: {proposal.unit.headline}")
    save_weights(WEIGHTS_FILE, format_weights(classifier), only_check=options.check)


if __name__ == "__main__":
    main()
