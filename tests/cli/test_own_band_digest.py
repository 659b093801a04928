"""The digest of a project's own band keeps the file that scripts know."""

import aggregator
from tests.support.clients import PEOPLE, SMALL, STAR
from tests.support.stories import unique_body

TITLE = "Zarnelle Quix announce a spring tour"


def test_a_band_shares_the_file_of_its_members_and_loses_no_story_to_them(run, data_dir, tmp_path):
    band = f'[[group]]\nname = "Zarnelle Quix"\nkind = "band"\nmembers = ["{STAR}", "{SMALL}"]\n'
    (data_dir / "people.toml").write_text(PEOPLE + band, encoding="utf-8")
    with aggregator.open() as news:
        for number, title in enumerate((TITLE, f"{STAR} buys a ferry")):
            record = {"title": title, "body": f"{title}. {unique_body(title)}", "published": "2026-11-01T12:00:00Z"}
            news.add(record | {"url": f"https://glint.example/{number}", "language": "en"})
    folder = tmp_path / "out"
    digest = ("digest", "--date", "2026-11-01", "--format", "md", "--out", str(folder))
    run(*digest, "--celebrity", STAR, "--celebrity", SMALL)
    (file,) = folder.glob("*.md")
    assert TITLE not in file.read_text()
    run(*digest, "--celebrity", "Zarnelle Quix")
    assert list(folder.glob("*.md")) == [file]
    assert TITLE in file.read_text()
    assert len(list(data_dir.rglob("2026-11-01.json"))) == 1
