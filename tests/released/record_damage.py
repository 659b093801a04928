"""Records a project that release 0.6.0 has damaged. Run it with this folder `tests/` in a checkout of 9e8f6c81:

python -m tests.released.record_damage
"""

import tarfile
from collections.abc import Iterator
from pathlib import Path
from tempfile import gettempdir

from tests.support import inline_crawl
from tests.support.changing_outlet import PEOPLE, ChangingOutlet
from tests.support.history import History, open_history
from tests.support.releases import RELEASES_DIR

DAMAGED_PROJECT = RELEASES_DIR / "9e8f6c81" / "damaged.tar.xz"


def change_outlet(history: History) -> Iterator[None]:
    """Yields when a crawl is due. Two posts are redirected to later ones, and a blocked one leaves the feed."""
    outlet = history.outlet
    for who in (PEOPLE[0], PEOPLE[0], PEOPLE[1]):
        outlet.publish(who)
        history.wait(7)
    yield
    outlet.edit(outlet.posts[2])
    outlet.publish(PEOPLE[1])
    history.wait(70)
    yield
    outlet.delete(outlet.posts[0], outlet.posts[1])
    outlet.delete(outlet.posts[2], outlet.posts[3])
    history.wait(370)  # 0.6.0 then deletes both posts of the first pair, and merges the second
    yield
    outlet.is_blocking = True
    outlet.publish(PEOPLE[1])
    blocked = outlet.publish()
    history.wait(20)
    yield
    outlet.drop_from_feed(blocked)
    history.wait(70)
    yield


if __name__ == "__main__":
    with open_history(Path(gettempdir()), ChangingOutlet()) as history:
        for _ in change_outlet(history):
            inline_crawl.crawl(history.config, history.outlet)
            history.alerts()
        history.index.close()
        with tarfile.open(DAMAGED_PROJECT, "w:xz") as archive:
            for name in ("index/record.sqlite", "archive"):
                archive.add(history.folder / name, name)
