"""The classifier's weights, and how they are scored."""

import re

import pytest

from aggregator.happenings.classifier import CLASSIFIED_KINDS, HappeningClassifier, load_classifier
from aggregator.happenings.features import extract_features
from aggregator.happenings.grammar import Headline
from aggregator.model import Mention


def extract_death_features(title: str) -> set[str]:
    """Return the features of the death of the person whose name is in square brackets."""
    start, end = title.index("["), title.index("]") + 1
    headline = Headline.parse(title, [Mention("somebody", "title", start, end, "", "name", 1)])
    return extract_features(headline, "somebody", "death", load_classifier().vocabulary)


def test_every_classified_kind_has_a_threshold() -> None:
    assert load_classifier().thresholds.keys() == {"own", *CLASSIFIED_KINDS}


def test_the_weights_match_the_current_features() -> None:
    def feature_families(features: set[str]) -> set[str]:
        return {feature.rpartition("|")[2].partition(":")[0] for feature in features}

    assert feature_families(extract_death_features("Son of [Odalys]'s friend dies")) == feature_families(
        set(load_classifier().weights)
    )


def test_the_weights_contain_no_names_or_headlines() -> None:
    words = (
        re.findall(r"\b[^\W\d]+\b", re.sub("<.*?>", "", feature.partition(":")[2]))
        for feature in load_classifier().weights
    )
    assert (
        max(len(set(feature_words) - {"left", "right", "verb", "noun", "True", "False"}) for feature_words in words)
        <= 5
    )
    assert all(word.islower() for word in load_classifier().vocabulary)


def test_features_are_the_same_for_tagged_and_untagged_names() -> None:
    assert extract_death_features("[Odalys]'s son Bram Quillfeather dies") == extract_death_features(
        "[Tavian Brightwater]'s son Ysolde dies"
    )


def test_a_headline_without_the_happening_has_no_features() -> None:
    assert extract_death_features("[Odalys] sings") == set()


@pytest.mark.parametrize(("weights", "verdict"), [((9e9, 9e9), "news"), ((9e9, -9e9), "own"), ((-9e9, 9e9), "none")])
def test_a_happening_is_news_only_if_it_is_also_the_persons_own(weights: tuple[float, float], verdict: str) -> None:
    classifier = HappeningClassifier(frozenset(), {"bias": weights}, {"own": 0.5, "death": 0.5})
    assert classifier.decide("death", *classifier.score(["bias", "unknown"])) == verdict


@pytest.mark.parametrize(
    ("title", "feature"),
    [
        ("[Odalys] dies", "couple:False"),
        ("[Odalys] dies", "before cue:<person> ^"),
        ("[Odalys] dies", "distance:left verb 0"),
        ("[Odalys] dies at 70", "word:0"),
        ("[Odalys] dies: report", "word::"),
        ("[Odalys]'s son, Ysolde dies", "distance:left verb 3"),
        ("[Odalys]'s son Ysolde dies", "path:left 's <other person> <rare>"),
        ("[Odalys] and wife have died", "outline:left verb and <partner>"),
        ("[Odalys]'s son of Ysolde, dies", "outline:left verb 's <other person> of <rare> ,"),
        ("Death of [Odalys]", "path:right <preposition>"),
    ],
)
def test_features_keep_the_form_that_the_weights_were_trained_on(title: str, feature: str) -> None:
    assert feature in extract_death_features(title)


def test_a_long_gap_between_name_and_happening_has_no_path_or_outline() -> None:
    features = extract_death_features("[Odalys]'s son, friend of the man who was with her, dies")
    assert not [feature for feature in features if feature.startswith(("path:", "outline:"))]


@pytest.mark.parametrize(("own", "news", "verdict"), [(0.5, 0.4, "news"), (0.5, 0.39, "own"), (0.49, 0.39, "none")])
def test_a_probability_that_reaches_its_threshold_counts(own: float, news: float, verdict: str) -> None:
    classifier = HappeningClassifier(frozenset(), {}, {"own": 0.5, "death": 0.4})
    assert classifier.decide("death", own, news) == verdict
