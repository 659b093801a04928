"""How the embedded index's inverted index follows its record."""

import errno
import logging
import shutil
import time
from collections.abc import Callable, Collection
from contextlib import suppress
from functools import partial
from pathlib import Path
from threading import Event, Lock, RLock, Thread
from uuid import uuid4

from aggregator.errors import AggregatorError, IndexUnavailable
from aggregator.index.embedded.fulltext import SCHEMA, Busy, Fulltext, Snapshot, Writer, sound
from aggregator.index.embedded.record import Record

BATCH = 1_000  # rows a commit; a commit of 2,000 costs a quarter less a story, but 20 MB more
SOON = 1_000  # stories that are taken over at once if a question needs them: 5 s
PART = 250  # stories that are taken over in the background before others get their turn: 1.3 s
GATHER_S = 1.0  # before a commit; so late is a single story found by search
CROWD = 10  # stories in a commit; so many come from a crawl, and the next commit waits longer
GATHER_MAX_S = 30.0  # between two commits of a long crawl; each costs as much as 100 stories, and merging them later
FULL = 300  # stories that are committed without that pause, so that few are left at the end of a fast crawl
POLL_S = 0.02  # how often another process's lock is tried
GAP_S = 5 * POLL_S  # in which others may write, while stories are taken over
PATIENCE_S = 60.0  # with another process that writes; a batch takes it half a second

ROOM_BYTES = 16 << 20  # with less than this free, what fails has failed for want of room
_FULL = ("os error 28", "os error 122", "StorageFull", "QuotaExceeded", "No space left")  # as Rust and Linux say it

log = logging.getLogger(__name__)


def is_full(error: Exception) -> bool:
    """Whether the disk or a quota is full. Then nothing is damaged, and nothing is gained by making it anew."""
    return getattr(error, "errno", None) in (errno.ENOSPC, errno.EDQUOT) or any(one in str(error) for one in _FULL)


class Follower:
    """Brings the inverted index up to the record: at once when asked, or in a thread while stories come in.

    The thread ends by itself when nothing has come for GATHER_S, and no lock is kept while it waits: any process can
    bring up what any other has written. A new inverted index takes the stories over in the thread, the latest first.
    """

    def __init__(self, folder: Path, record: Record) -> None:
        self._folder, self._record = folder, record
        self._following = Lock()  # one thread at a time; the lock in tantivy's folder is for other processes
        self._opening = RLock()
        self._fulltext: Fulltext | None = None
        self._commits = -1  # of what was last loaded
        self._snapshot: Snapshot | None = None  # of that
        self._starting = Lock()
        self._thread: Thread | None = None
        self._news, self._closing = Event(), Event()
        self._gather_s, self._ended_s = GATHER_S, 0.0  # the pause before the next commit; when the last thread ended
        self._written = 0  # rows of the last commits

    def check(self) -> None:
        """Bring up what was left behind, and remake what has not all the stories; only reads if all is well."""
        seen = self.snapshot().size
        if self._record.size() != (seen, True):
            self._try(is_thorough=True)
            self.wake_if_behind()

    def refresh(self) -> None:
        """Bring the inverted index up to what was written until now."""
        goal = self._record.last_change()
        self._patiently(lambda: self._record.is_followed(goal) or self._try())

    def bring(self, rows: Collection[int]) -> None:
        """Have a new inverted index take these rows over before their turn."""
        self._patiently(lambda: self._guarded(partial(self._take, rows)))

    def _patiently(self, do: Callable[[], bool]) -> None:
        """Do it until it is done. Raises IndexUnavailable if another process is in the way all the time."""
        end = time.monotonic() + PATIENCE_S
        while not do():
            if time.monotonic() > end:
                raise IndexUnavailable(
                    f"INDEX: {self._folder}: another process has been writing for {PATIENCE_S:.0f} s; "
                    "the stories are safe, ask again later"
                )
            time.sleep(POLL_S)

    def snapshot(self) -> Snapshot:
        """What is visible to search: the last commit of any process."""
        return self._loaded(*self._record.fulltext())

    def whole(self) -> Snapshot | None:
        """The same. None if the inverted index has yet to take stories over."""
        name, commits, is_whole, is_behind = self._record.standing()
        if is_behind:  # another process may have been killed before it came to it
            self.wake_if_behind()
        with self._opening:
            snapshot = self._loaded(name, commits)
            return snapshot if is_whole and self.name == name else None

    def _loaded(self, name: str, commits: int) -> Snapshot:
        with self._opening:
            fulltext = self._open(name)
            if self._snapshot is None or commits != self._commits:
                fulltext.reload()
                self._commits, self._snapshot = commits, fulltext.snapshot()
            return self._snapshot

    @property
    def name(self) -> str:
        """The folder of the inverted index that was last looked at."""
        return self._fulltext.folder.name if self._fulltext else ""

    def start_over(self) -> None:
        """Throw the inverted index away, because it cannot be read, and have the next one follow from the beginning.

        If another process has put one in its place, that one is used.
        """
        with self._opening:
            self._renew(self._fulltext.folder.name if self._fulltext else self._record.fulltext()[0])

    def wake_if_behind(self) -> None:
        """Have the thread follow what has been written, by any process."""
        if not self._record.is_behind():
            return
        with self._starting:
            self._news.set()
            if self._thread is None:
                self._closing.clear()
                self._thread = Thread(target=self._run, name="fulltext")
                self._thread.start()

    def close(self) -> None:
        """End the thread, and bring up what it has left unless another process is at it."""
        self._closing.set()
        thread = self._thread
        if thread is not None:
            thread.join()
        if not self._record.size()[1]:
            self._try()
        with self._opening:
            self._fulltext = self._snapshot = None  # while it is open, a thread of tantivy looks at its folder

    def _run(self) -> None:
        if time.monotonic() - self._ended_s > self._gather_s:
            self._gather_s = GATHER_S
        while True:
            self._gather(GAP_S if self._record.remake.is_going_on() else self._gather_s)
            self._news.clear()
            self._written = 0
            try:
                done = (not self._record.is_behind() or self._try()) and self._go_on()
            except AggregatorError as error:
                log.warning("the inverted index does not follow; the next write or search tries again: %s", error)
                done = True
            with self._starting:
                is_crawl = self._written >= CROWD or self._news.is_set()
                self._gather_s = GATHER_MAX_S if is_crawl else GATHER_S
                if self._closing.is_set() or (done and not self._news.is_set()):
                    self._thread, self._ended_s = None, time.monotonic()
                    return

    def _gather(self, most_s: float) -> None:
        """Wait for more stories: until the time is over, a commit is full, or this is closed."""
        end = time.monotonic() + most_s
        while not self._closing.wait(min(GATHER_S, end - time.monotonic())) and time.monotonic() < end:
            with suppress(AggregatorError):  # the commit tells of it
                if len(self._record.pending(FULL)[1]) == FULL:
                    return

    def _go_on(self) -> bool:
        """Take stories over until none is left, this is closed, or what crawls have written has waited long enough."""
        end = time.monotonic() + GATHER_MAX_S
        while rows := self._record.remake.next(PART):
            if not self._guarded(partial(self._take, rows)) or self._closing.wait(GAP_S) or time.monotonic() > end:
                return False
        return True

    def _guarded(self, do: Callable[[], bool]) -> bool:
        """Do it while no other thread follows. Raises IndexUnavailable if the folder cannot be written."""
        with self._following:
            try:
                with sound():
                    return do()
            except (ValueError, OSError) as error:
                raise self._unwritable(error) from error

    def _try(self, *, is_thorough: bool = False) -> bool:
        """Follow all changes; False if another process is writing, or has put another inverted index in the place of
        this one. What is damaged is made anew, once."""
        with self._following:
            try:
                with sound():
                    return self._follow(is_thorough=is_thorough)
            except (ValueError, OSError) as error:
                if self._is_full(error):
                    raise self._unwritable(error) from error
                log.warning("the inverted index is rebuilt: %s folder=%s", error, self._folder)
            try:
                self.start_over()
                return self._follow(is_thorough=False)
            except (ValueError, OSError) as error:
                raise self._unwritable(error) from error

    def _is_full(self, error: Exception) -> bool:
        """tantivy may only say that its writer was killed, so the disk is asked, too."""
        return is_full(error) or shutil.disk_usage(self._folder).free < ROOM_BYTES

    def _unwritable(self, error: Exception) -> IndexUnavailable:
        why = "the disk is full" if self._is_full(error) else str(error)
        return IndexUnavailable(f"INDEX: {self._folder}: {why}; the stories are safe, see that the disk has room")

    def _follow(self, *, is_thorough: bool) -> bool:
        """Raises ValueError if the folder is damaged or full."""
        name, _ = self._record.fulltext()
        with self._opening:
            fulltext = self._open(name)
        try:
            with fulltext.writer() as writer:
                if not self._write(writer, fulltext.folder.name):
                    return False
                if is_thorough:
                    self._compare(fulltext)
        except Busy:
            return False
        return self._record.remake.left() > SOON or self._take(self._record.remake.next(SOON))

    def _write(self, writer: Writer, name: str) -> bool:
        """Commit the changes until now; later ones would make many small commits. Whether it still is in use."""
        seq, goal = 0, self._record.last_change()
        while seq < goal:
            seq, rows = self._record.pending(BATCH)
            if not rows:
                return True
            writer.follow(self._record.parts(rows))
            self._written += len(rows)
            if not self._record.followed(seq, name):
                return False
        return True

    def _take(self, rows: Collection[int]) -> bool:
        """Take rows over; False if another process is writing, or has put another inverted index in its place."""
        if not rows:
            return True
        name, _ = self._record.fulltext()
        with self._opening:
            fulltext = self._open(name)
        try:
            with fulltext.writer() as writer:
                writer.follow(self._record.parts([*rows]))
                return self._record.remake.taken(rows, fulltext.folder.name)
        except Busy:
            return False

    def _compare(self, fulltext: Fulltext) -> None:
        fulltext.reload()
        found, (size, follows) = fulltext.snapshot().size, self._record.size()
        if follows and found != size:
            raise ValueError(f"it has {found} stories of {size}")

    def _open(self, name: str) -> Fulltext:
        """The folder of that name; another one if it is of another schema, missing or damaged."""
        if self._fulltext is not None and self._fulltext.folder.name == name and self._fulltext.folder.is_dir():
            return self._fulltext
        if name.startswith(f"fulltext-v{SCHEMA}-") and (self._folder / name).is_dir():
            try:
                return self._use(Fulltext(self._folder / name))
            except ValueError as error:
                if self._is_full(error):
                    raise self._unwritable(error) from error
                log.warning("the inverted index is rebuilt: %s folder=%s", error, self._folder / name)
        return self._renew(name)

    def _renew(self, name: str) -> Fulltext:
        """An empty folder, in use instead of *name* unless another process was quicker."""
        try:
            fresh = Fulltext(self._folder / f"fulltext-v{SCHEMA}-{uuid4().hex[:8]}")
        except (ValueError, OSError) as error:
            raise self._unwritable(error) from error
        self._record.start_over(name, fresh.folder.name)
        current, _ = self._record.fulltext()
        if current != fresh.folder.name:
            shutil.rmtree(fresh.folder, ignore_errors=True)
            return self._use(Fulltext(self._folder / current))
        if name:
            shutil.rmtree(self._folder / name, ignore_errors=True)
        return self._use(fresh)

    def _use(self, fulltext: Fulltext) -> Fulltext:
        self._fulltext, self._snapshot = fulltext, None
        return fulltext
