"""Prints rustdoc's types, bounds and generics as Rust."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass
from typing import Iterable

from library import FACADE, Json, Key, Library, key_of, variant

PRELUDE = {
    *("AsRef", "Box", "Clone", "Copy", "Default", "DoubleEndedIterator", "Eq", "ExactSizeIterator", "Extend", "Fn"),
    *("FnMut", "FnOnce", "From", "FromIterator", "Into", "IntoIterator", "Iterator", "Option", "Ord", "PartialEq"),
    *("PartialOrd", "Result", "Send", "Sized", "String", "Sync", "TryFrom", "Unpin", "Vec"),
}


class Unnameable(Exception):
    """A signature has a type or trait without a public path."""


def short_names(library: Library) -> dict[Key, str]:
    """Names each type and trait by the shortest end of its path that is unique, as in `raft_Message`."""
    kinds = ("struct", "enum", "trait", "type_alias")
    paths = {key: paths[0] for key, paths in library.paths.items() if key[0] in kinds}
    ends = {key: ["_".join(path[at:]) for at in reversed(range(len(path)))] for key, path in paths.items()}
    uses = Counter([*PRELUDE, *(end for options in ends.values() for end in options)])
    return {key: next((end for end in options if uses[end] == 1), options[-1]) for key, options in ends.items()}


def angled(parts: Iterable[str]) -> str:
    text = ", ".join(parts)
    return f"<{text}>" if text else ""


@dataclass(frozen=True)
class Syntax:
    crate: Json
    names: dict[Key, str]
    self_type: str = "Self"
    # What an elided lifetime stands for.
    elided: str = "'_"

    def name(self, item_id: int) -> str:
        key = key_of(self.crate, item_id)
        if key in self.names:
            return self.names[key]
        if not key or key[1].startswith(FACADE):
            raise Unnameable("::".join(key[1:]) or "a private item")
        # Other crates export their items above the private modules that define them.
        kind, crate, module, name = key[0], key[1], key[2], key[-1]
        if crate in ("core", "alloc", "std"):
            return name if name in PRELUDE and kind != "type_alias" else f"std::{module}::{name}"
        return f"serde::{module}::{name}" if crate == "serde_core" else f"{crate}::{name}"

    def path(self, path: Json, more: Iterable[str] = ()) -> str:
        kind, args = variant(path["args"] or {"angle_bracketed": {"args": [], "constraints": []}})
        if kind == "parenthesized":
            return self.name(path["id"]) + self.call(args["inputs"], args["output"])
        parts = [*map(self.argument, args["args"]), *map(self.constraint, args["constraints"]), *more]
        return self.name(path["id"]) + angled(parts)

    def call(self, inputs: list[Json], output: Json) -> str:
        own = Syntax(self.crate, self.names, self.self_type)
        return f"({', '.join(map(own.type, inputs))}){own.returns(output)}"

    def returns(self, output: Json) -> str:
        return f" -> {self.type(output)}" if output else ""

    def lifetime(self, name: str | None) -> str:
        return name if name and name != "'_" else self.elided

    def argument(self, argument: Json) -> str:
        kind, value = variant(argument)
        if kind == "const":
            return str(value["value"] or value["expr"])
        return self.lifetime(value) if kind == "lifetime" else self.type(value)

    def constraint(self, constraint: Json) -> str:
        kind, value = variant(constraint["binding"])
        rest = f" = {self.type(value['type'])}" if kind == "equality" else f": {self.bounds(value)}"
        return f"{constraint['name']}{rest}"

    def binder(self, owner: Json) -> str:
        names = angled(param["name"] for param in owner["generic_params"])
        return f"for{names} " if names else ""

    def bound(self, bound: Json) -> str:
        kind, value = variant(bound)
        if kind == "outlives":
            return self.lifetime(value)
        if kind == "use":
            return f"use<{', '.join(self.lifetime(variant(captured)[1]) for captured in value)}>"
        return self.binder(value) + ("?" if value["modifier"] == "maybe" else "") + self.path(value["trait"])

    def bounds(self, bounds: list[Json]) -> str:
        return " + ".join(map(self.bound, bounds))

    def type(self, of: Json) -> str:
        kind, value = variant(of)
        if kind == "resolved_path":
            return self.path(value)
        if kind in ("generic", "primitive"):
            return {"Self": self.self_type, "never": "!"}.get(value, str(value))
        if kind == "tuple":
            return f"({', '.join(map(self.type, value))}{',' if len(value) == 1 else ''})"
        if kind == "slice":
            return f"[{self.type(value)}]"
        if kind == "array":
            return f"[{self.type(value['type'])}; {value['len']}]"
        if kind == "borrowed_ref":
            lifetime, target = self.lifetime(value["lifetime"]), self.type(value["type"])
            prefix = ("" if lifetime == "'_" else f"{lifetime} ") + ("mut " if value["is_mutable"] else "")
            is_sum = target.startswith(("dyn ", "impl ")) and " + " in target
            return f"&{prefix}({target})" if is_sum else f"&{prefix}{target}"
        if kind == "impl_trait":
            return f"impl {self.bounds(value)}"
        if kind == "dyn_trait":
            traits = [self.binder(each) + self.path(each["trait"]) for each in value["traits"]]
            return "dyn " + " + ".join(traits + ([self.lifetime(value["lifetime"])] if value["lifetime"] else []))
        if kind == "function_pointer":
            signature = value["sig"]
            return f"{self.binder(value)}fn{self.call([it for _, it in signature['inputs']], signature['output'])}"
        if kind == "qualified_path":
            owner = self.type(value["self_type"])
            if "generic" not in value["self_type"]:
                owner = f"<{owner} as {self.path(value['trait'])}>"
            return f"{owner}::{value['name']}"
        raise SystemExit(f"can't print a type of kind {kind}")

    def generics(self, *scopes: Json) -> tuple[list[str], list[str]]:
        """Returns the parameters of nested scopes, lifetimes first, and their `where` predicates."""
        params, predicates = [], []
        for param in (param for scope in scopes for param in scope["params"]):
            kind, value = variant(param["kind"])
            if kind == "const":
                params.append(f"const {param['name']}: {self.type(value['type'])}")
            elif not value.get("is_synthetic"):
                bounds = " + ".join(value["outlives"]) if kind == "lifetime" else self.bounds(value["bounds"])
                params.append(param["name"] + (f": {bounds}" if bounds else ""))
        for predicate in (each["bound_predicate"] for scope in scopes for each in scope["where_predicates"]):
            subject = self.binder(predicate) + self.type(predicate["type"])
            predicates.append(f"{subject}: {self.bounds(predicate['bounds'])}")
        return sorted(params, key=lambda param: not param.startswith("'")), predicates
