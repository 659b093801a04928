import re
from dataclasses import replace

from aggregator.attribution import Outlets
from aggregator.search.sourcing import analyse_coverage
from aggregator.search.sourcing.mermaid import mermaid
from tests.support.coverage import make_credit, make_follow_up, make_people_com_story, make_story_at_url


def test_the_graph_has_a_node_for_each_story_and_each_outlet_without_a_story(outlets: Outlets) -> None:
    first = make_people_com_story()
    copy = replace(make_follow_up(2, fetched_min=90), duplicate_of=first.id)
    follow_up = make_follow_up(
        1, make_credit("people", kind="insider", stance="denied"), make_credit("tmz", "TMZ", kind="named_person")
    )
    assert [*mermaid(analyse_coverage("c", [first, follow_up, copy], outlets))] == [
        "flowchart RL",
        '    s1["People<br/>Rowing"]',
        '    s2["f1<br/>"]',
        '    s3["f2<br/>"]',
        '    o1(["TMZ"])',
        "    s2 -->|insider| s1",
        "    s2 -->|named person| o1",
        "    s3 -.->|copies| s1",
    ]


def test_a_title_is_escaped_for_mermaid_and_html(outlets: Outlets) -> None:
    title = 'x"]; click s1 "javascript:alert(1)" `a` <script>#quot;\n%%{init: {}}%%\x1b[31m\\'
    (first, box) = mermaid(analyse_coverage("c", [make_story_at_url("https://a.example/", title, "A body.")], outlets))
    assert first == "flowchart RL"
    assert re.fullmatch(r' {4}s1\["[^"`<>\\\x00-\x1f]*"\]', box.replace("<br/>", ""))
    assert "#quot;" in box
    assert "#35;quot;" in box
