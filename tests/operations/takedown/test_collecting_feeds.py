"""The takedown of a feed that collects other outlets' stories spares those of the project's own sites."""

import shlex

import pytest

from tests.support.archive_site import ArchiveSite
from tests.support.project import Project

PLAIN_SPIDER = "import scrapy\n\nclass Quay(scrapy.Spider):\n    name = 'quay'\n    start_urls = [{!r}]\n"


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["spec", "plain spider", "broken file"])
def test_the_stories_of_an_outlet_that_became_a_site_stay_until_the_printed_command_is_run(tmp_path, kind):
    with ArchiveSite() as roundup, ArchiveSite() as quay, ArchiveSite() as stranger:
        project = Project(tmp_path, roundup.address, quay.address, stranger.address)
        own, other = quay.add_posts([5])[0], stranger.add_posts([5, 5])[1]
        links = {quay.url(own.path): own.title, stranger.url(other.path): other.title}
        date = f"<pubDate>{own.published.isoformat()}</pubDate>"
        items = "".join(f"<item><title>{title}</title><link>{url}</link>{date}</item>" for url, title in links.items())
        roundup.put("/feed", f'<rss version="2.0"><channel>{items}</channel></rss>')
        project.add_site("roundup", feeds=(roundup.url("/feed"),))
        project.crawl("roundup")
        project.add_site("quay", feeds=(quay.put_feed("/feed", [own]),))
        if kind == "plain spider":
            (project.sites_dir / "quay.py").write_text(PLAIN_SPIDER.format(quay.url("/")), encoding="utf-8")
        elif kind == "broken file":
            project.crawl("quay")
            (project.sites_dir / "quay.py").write_text("class (", encoding="utf-8")

    messages = project.run("forget", "roundup", "--yes").err
    assert "deleted: 1 story" in messages
    assert "spared: 1 story" in messages
    assert [story.title for story in project.stories().values()] == [own.title]
    _, *arguments = shlex.split(messages.splitlines()[-1], comments=True)
    project.run(*arguments, "--yes")
    assert not project.stories()
