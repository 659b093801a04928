"""Reorders ranked events, so that no thread, person, outlet or piece of news takes a list over."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import islice

from aggregator.search.ranking.events import WeightedEvent

# On a front page and in a digest:
MAX_THREAD_SLOTS = 2
SECOND_SLOT_FACTOR = 0.5  # on the weight of a thread's second event
SAME_PERSON_FACTOR = 0.5  # for each slot above that is about the same person
THREAD_SHARE = 0.25  # of the weight of a thread's other events, which its first one gains; at most its own weight
# In a list about one person, for each earlier event of the same thread and of the same outlet:
SAME_THREAD_FACTOR = 0.8
SAME_OUTLET_FACTOR = 0.9
# The same for each word that its headline shares with an earlier one, because one piece of news is often two events.
SHARED_WORD_FACTOR = 0.8
SHORT_LIST_WORD_FACTOR = 0.6


@dataclass(frozen=True, slots=True)
class Slot:
    """An event in a list. related: the other events of its thread, which are linked beneath it, heaviest first."""

    id: str
    related: tuple[str, ...] = ()


def choose_varied[T: WeightedEvent](
    events: Iterable[T], discount: Callable[[T, Sequence[T]], float | None]
) -> Iterator[tuple[T, float]]:
    """Yield events one by one, each time the one with the highest discounted weight, together with that weight.

    events: sorted by weight, the highest first.
    discount: returns an event's factor, given the events chosen so far, or None to pass over it.
    """
    waiting = list(events)
    chosen: list[T] = []
    while True:
        best, best_weight = None, -1.0
        for position, event in enumerate(waiting):
            if event.weight <= best_weight:  # a discount never raises a weight
                break
            factor = discount(event, chosen)
            if factor is not None and event.weight * factor > best_weight:
                best, best_weight = position, event.weight * factor
        if best is None:
            return
        chosen.append(waiting.pop(best))
        yield chosen[-1], best_weight


def line_up(events: Iterable[WeightedEvent], top: int) -> list[Slot]:
    """Arrange events into the slots of a front page or a digest, each event once, in a slot or beneath one.

    Equal events keep their order.
    top: the number of slots that are chosen for variety. Only among these can a thread have a second slot.
    """
    ranked = _add_thread_weights(sorted(events, key=lambda event: -event.weight))
    chosen = [event for event, _ in islice(choose_varied(ranked, _discount_slot), top)]
    chosen_ids = {event.id for event in chosen}
    return _fold_threads(chosen, [event for event in ranked if event.id not in chosen_ids])


def vary(events: Iterable[WeightedEvent], *, by_wording: bool = False) -> Iterator[WeightedEvent]:
    """Reorder the events of a list about one person, so that threads, outlets and wording vary.

    Each event is yielded with its reduced weight, and with its lead as its first story.
    events: sorted by weight, the highest first.
    by_wording: be stricter about headlines that resemble an earlier one, for a short list.
    """
    word_factor = SHORT_LIST_WORD_FACTOR if by_wording else SHARED_WORD_FACTOR

    def discount(event: WeightedEvent, chosen: Sequence[WeightedEvent]) -> float:
        same_outlet = sum(other.lead.site == event.lead.site for other in chosen)
        shared_words = max((len(event.words & other.words) for other in chosen), default=0)
        factor = SAME_THREAD_FACTOR ** _count_same_thread(event, chosen) * SAME_OUTLET_FACTOR**same_outlet
        return factor * word_factor**shared_words

    for event, weight in choose_varied(events, discount):
        others = (story for story in event.stories if story is not event.lead)
        yield replace(event, stories=(event.lead, *others), weight=weight)


def _discount_slot(event: WeightedEvent, chosen: Sequence[WeightedEvent]) -> float | None:
    same_thread = _count_same_thread(event, chosen)
    if same_thread >= MAX_THREAD_SLOTS:
        return None
    same_person = max((sum(person in other.subjects for other in chosen) for person in event.subjects), default=0)
    return SECOND_SLOT_FACTOR**same_thread * SAME_PERSON_FACTOR**same_person


def _count_same_thread(event: WeightedEvent, chosen: Sequence[WeightedEvent]) -> int:
    return sum(other.thread == event.thread for other in chosen) if event.thread else 0


def _add_thread_weights(by_weight: Sequence[WeightedEvent]) -> list[WeightedEvent]:
    """Give the weight of each thread to its main event, which is chosen without the discount for politics.

    So an election's result comes before a singer's joke about it, although the joke earns the thread its place.
    A thread with many small events in a day is more important than any one of them.
    """
    threads: dict[str, list[WeightedEvent]] = defaultdict(list)
    for event in by_weight:
        if event.thread:
            threads[event.thread].append(event)
    weights = {}
    for heaviest, *others in threads.values():
        main = max((heaviest, *others), key=lambda event: event.weight / event.discount)
        weights[main.id] = heaviest.weight + min(heaviest.weight, THREAD_SHARE * sum(other.weight for other in others))
    events = (replace(event, weight=weights[event.id]) if event.id in weights else event for event in by_weight)
    return sorted(events, key=lambda event: -event.weight)


def _fold_threads(chosen: Sequence[WeightedEvent], waiting: Sequence[WeightedEvent]) -> list[Slot]:
    """Append the waiting events, each beneath the first slot of its thread if there is one."""
    related: dict[str, list[str]] = {event.id: [] for event in chosen}
    first_slots = {event.thread: event.id for event in reversed(chosen)}
    for event in waiting:
        if event.thread and event.thread in first_slots:
            related[first_slots[event.thread]].append(event.id)
        else:
            related[event.id] = []
            first_slots[event.thread] = event.id
    return [Slot(id, tuple(others)) for id, others in related.items()]
