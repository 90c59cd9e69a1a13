"""The items that the crate `splitbrain` exports, read from the rustdoc JSON of the workspace."""

from __future__ import annotations

import json
from collections import deque
from pathlib import Path
from typing import Any, Iterator, NamedTuple, Tuple

FACADE = "splitbrain"
FORMAT_VERSION = 57

Json = Any
# An item's kind and the path of its definition. Unlike ids, these are the same in every crate.
Key = Tuple[str, ...]


def variant(value: Json) -> tuple[str, Json]:
    """Returns the tag and content of a serialised Rust enum."""
    return (value, None) if isinstance(value, str) else next(iter(value.items()))


def key_of(crate: Json, item_id: int) -> Key:
    summary = crate["paths"].get(str(item_id))
    return (summary["kind"], *summary["path"]) if summary else ()


class Item(NamedTuple):
    crate: Json
    id: int

    @property
    def data(self) -> Json:
        return self.crate["index"][str(self.id)]

    @property
    def name(self) -> str:
        return str(self.data["name"])

    @property
    def kind(self) -> str:
        return variant(self.data["inner"])[0]

    @property
    def inner(self) -> Json:
        return variant(self.data["inner"])[1]

    @property
    def is_exhaustive(self) -> bool:
        return "non_exhaustive" not in self.data["attrs"]

    @property
    def is_hidden(self) -> bool:
        return {"other": "#[doc(hidden)]"} in self.data["attrs"]

    def children(self, ids: list[int]) -> list[Item]:
        return [Item(self.crate, child) for child in ids]


class Library:
    def __init__(self, folder: Path) -> None:
        self.items: dict[Key, Item] = {}
        for file in sorted(folder.glob(f"{FACADE}*.json")):
            crate = json.loads(file.read_text(encoding="utf-8"))
            if crate["format_version"] != FORMAT_VERSION:
                raise SystemExit(f"{file}: format {crate['format_version']}, expected {FORMAT_VERSION}")
            for item_id in crate["index"].keys() & crate["paths"].keys():
                self.items[key_of(crate, item_id)] = Item(crate, int(item_id))
        # Every public path of each item, the shortest first.
        self.paths: dict[Key, list[tuple[str, ...]]] = {}
        queue: deque[tuple[tuple[str, ...], Key]] = deque([((), ("module", FACADE))])
        while queue:
            path, module = queue.popleft()
            for name, key in sorted(self.exports(self.items[module])):
                if (key[0], name) == ("module", "internal"):
                    continue
                self.paths.setdefault(key, []).append((*path, name))
                if key[0] == "module":
                    queue.append(((*path, name), key))

    def exports(self, module: Item) -> Iterator[tuple[str, Key]]:
        for item in module.children(module.inner["items" if module.kind == "module" else "variants"]):
            if item.kind != "use":
                yield item.name, key_of(item.crate, item.id)
            elif item.inner["is_glob"]:
                local = Item(item.crate, item.inner["id"])
                yield from self.exports(self.items.get(key_of(*local), local))
            else:
                yield item.inner["name"], key_of(item.crate, item.inner["id"])
