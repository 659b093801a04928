"""Two listed names that are joined by "and" give the digest of both people."""

from contextlib import closing

import pytest

from aggregator.index import open_index
from tests.support.stories import make_named_person, make_story, unique_body

NAMES = ("Ruben Saltmarsh", "Ida Saltmarsh")
TITLE = "Ida Saltmarsh sues Ruben Saltmarsh"


@pytest.mark.usefixtures("small_gazetteer")
@pytest.mark.parametrize("pair", ["Ruben and Ida Saltmarsh", "Ruben & Ida Saltmarsh", " and ".join(NAMES)])
def test_a_pair_has_the_digest_of_its_names(run, tmp_path, monkeypatch, pair):
    people_file, address = tmp_path / "people.toml", f"embedded:{tmp_path / 'pair'}"
    people_file.write_text("".join(f'[[person]]\nname = "{name}"\n' for name in NAMES))
    monkeypatch.setenv("AGGREGATOR_PEOPLE_FILE", str(people_file))
    monkeypatch.setenv("AGGREGATOR_INDEX", address)
    story = make_story("boat", TITLE, unique_body("boat"), at=0.5, people=tuple(map(make_named_person, NAMES)))
    with closing(open_index(address)) as index:
        index.put([story])
    options = ("digest", "--date", str(story.time.date()), "--format", "text", "--out", "-", "--celebrity")
    digest = run(*options, pair).stdout
    assert TITLE in digest
    assert digest == run(*options, ", ".join(NAMES)).stdout
