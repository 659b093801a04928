"""A minimal article page that is long enough to be extracted as a story."""

ARTICLE_PARAGRAPHS = """\
<p>The singer opened it on Monday, with her sister and a brass band, and sold two hundred buns by noon.</p>
<p>She said that she had wanted to bake since she was six, and that the stage had only been a long detour.</p>
<p>The shop employs eleven people, most of them former classmates, and gives what is left to a shelter.</p>
<p>Her agency says that she will still play two concerts next spring, if the dough allows it.</p>"""


def make_article_html(title: str) -> str:
    return f"<html><title>{title}</title><article><h1>{title}</h1>{ARTICLE_PARAGRAPHS}</article></html>"
