"""A backfill of a story that is spread over several pages."""

from tests.support.archive_site import Post, days_ago
from tests.support.paged_story import PATH, TITLE, make_html, make_paragraphs


def test_a_sitemap_that_lists_the_second_page_gives_one_whole_story(site, project, backfill):
    published, second = days_ago(30), f"{PATH}?page=2"
    head = f'<meta property="article:published_time" content="{published.isoformat()}">'
    site.put(PATH, make_html(make_paragraphs(1), second, head=head))
    site.put(second, make_html(make_paragraphs(2), head=head))
    posts = [Post(path, TITLE, published) for path in (second, PATH)]
    project.add_site("quay", sitemaps=(site.put_sitemap("/all.xml", posts),))
    backfill()
    (story,) = project.stories().values()
    assert story.body.split("\n\n") == make_paragraphs(1) + make_paragraphs(2)
