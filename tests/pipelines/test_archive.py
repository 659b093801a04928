from aggregator.config import Config
from aggregator.pipeline.archive import runs
from pipelines.archive import Archive
from tests.support.pages import make_article, make_page
from tests.support.stages import process_page


def test_the_page_is_archived_as_it_was_fetched(config: Config) -> None:
    page = make_page(make_article())
    assert process_page(config, page, Archive).page == page
    (path,) = runs.list_files(config.archive_dir, runs.INCOMING)
    assert [(archived.url, archived.body) for archived in runs.read_pages(path)] == [(page.url, page.body)]
