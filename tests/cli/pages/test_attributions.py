import json
from pathlib import Path

from tests.support.cli import CliRunner

TEXT = "“It is warm,” a source told Us Weekly. Odalys Merrowick wrote on Instagram that the ovens are lit."
PAGE = """<!doctype html><html lang="en"><head><title>Odalys Merrowick opens a bakery</title></head>
<body><article><h1>Odalys Merrowick opens a bakery</h1>
<p>Odalys Merrowick opened a small bakery in the harbour on Friday, a source told Us Weekly. The whole street came
to see it, and her neighbours queued around the block for two hours in the rain.</p>
<p>The singer said that she had wanted to bake since she was nine, and that the first loaf was burnt.</p>
</article></body></html>"""


def test_the_credits_of_a_text_are_returned(run: CliRunner) -> None:
    line = json.dumps({"id": "a", "title": "", "text": TEXT})
    (record,) = run("attributions", stdin=line.encode()).records
    assert [(credit["outlet"], credit["kind"]) for credit in record["attributions"]] == [
        ("Us Weekly", "insider"),
        ("Instagram", "social_post"),
    ]


def test_empty_and_binary_stdin_exit_with_status_0(run: CliRunner) -> None:
    empty = run("attributions", stdin=b"")
    assert empty.returncode == 0
    assert empty.stdout == ""
    assert empty.stderr == ""
    binary = run("attributions", stdin=bytes(range(256)))
    assert binary.returncode == 0
    assert all("error" in record for record in binary.records)


def test_read_shows_the_attributions_of_a_page(run: CliRunner, data_dir: Path) -> None:
    page = data_dir / "page.html"
    page.write_text(PAGE, encoding="utf-8")
    (record,) = run("read", "--format", "jsonl", str(page)).records
    (credit,) = record["attributions"]
    assert credit["outlet"] == "Us Weekly"
    assert credit["field"] == "body"
    assert record["body"][credit["start"] : credit["end"]] == "Us Weekly"
    output = run("read", str(page)).stdout
    assert "credits" in output
    assert "Us Weekly" in output.partition("credits")[2].partition("opened a small bakery in the")[0]
