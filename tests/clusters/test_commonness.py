from aggregator.clusters.commonness import MAX_WEIGHT, weight


def test_a_rare_word_weighs_more_than_a_common_one() -> None:
    assert 0 <= weight("time") < weight("wedding") < weight("quillfeather") == MAX_WEIGHT
