"""Makes Scrapy's `ItemAdapter` accept an `Item`, which it would otherwise take for a plain dataclass."""

from collections import deque
from collections.abc import Iterator
from typing import Any

from itemadapter import ItemAdapter
from itemadapter.adapter import AdapterInterface

from aggregator.pipeline.items.item import Item


class ItemFieldsAdapter(AdapterInterface):
    """Presents an `Item` as the fields of its story, or as those of its page before the story is extracted."""

    def __init__(self, item: Item) -> None:
        super().__init__(item)
        self._fields = item.current_fields()

    @classmethod
    def is_item_class(cls, item_class: type) -> bool:
        return issubclass(item_class, Item)

    def __getitem__(self, name: str) -> Any:
        if name == "custom":
            return self.item[name]
        return self._fields[name]

    def __contains__(self, name: object) -> bool:
        return name in self._fields

    def __setitem__(self, name: str, value: Any) -> None:
        self._fields[name] = value

    def __delitem__(self, name: str) -> None:
        del self._fields[name]

    def __iter__(self) -> Iterator[str]:
        return iter(self._fields)

    def __len__(self) -> int:
        return len(self._fields)


def register_item_adapter() -> None:
    """Put the adapter for `Item` before the others, unless it is registered already."""
    if ItemFieldsAdapter not in ItemAdapter.ADAPTER_CLASSES:
        # It stays a deque, because projects register their adapters with `appendleft`.
        ItemAdapter.ADAPTER_CLASSES = deque([ItemFieldsAdapter, *ItemAdapter.ADAPTER_CLASSES])
