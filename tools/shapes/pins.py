"""For each kind of item, Rust code that compiles only while the item keeps its shape."""

from __future__ import annotations

from dataclasses import replace
from typing import Iterator

from library import Item, Json, key_of, variant
from syntax import Syntax, Unnameable, angled

# Programs can't name these in stable Rust, or have no use for them as bounds.
UNPINNED_TRAITS = {"Freeze", "StructuralPartialEq", "TrivialClone", "UnsafeUnpin", "Drop"}
# An alias doesn't declare the bounds that its parameters need.
ALIAS_PARAMS = {"P": "P: sim::Protocol", "M": "M: explorer::Model"}


def where(predicates: list[str]) -> str:
    return f" where {', '.join(predicates)}" if predicates else ""


def pin(generics: tuple[list[str], list[str]], signature: str, body: str, keyword: str = "fn") -> str:
    return f"const _: () = {{ {keyword} f{angled(generics[0])}{signature}{where(generics[1])} {{ {body} }} }};"


def applied(syntax: Syntax, item: Item) -> str:
    """A type or trait with its own parameters as arguments."""
    return syntax.name(item.id) + angled(param["name"] for param in item.inner["generics"]["params"])


def function(syntax: Syntax, item: Item, path: str, *scopes: Json) -> str:
    """A function with the released signature that calls today's."""
    signature, generics = item.inner["sig"], item.inner["generics"]
    params, predicates = syntax.generics(*scopes, generics)
    inputs = [syntax.type(of) for _, of in signature["inputs"]]
    output = syntax.returns(signature["output"])
    # Outside a method, a result that borrows from `&self` has to say so.
    if inputs and signature["inputs"][0][0] == "self" and "borrowed_ref" in signature["inputs"][0][1]:
        receiver = signature["inputs"][0][1]
        named = replace(syntax, elided=receiver["borrowed_ref"]["lifetime"] or "'this")
        if named.returns(signature["output"]) != output:
            inputs[0], output = named.type(receiver), named.returns(signature["output"])
            params = ["'this", *params] if named.elided == "'this" else params
    own = [it for it in generics["params"] if "lifetime" not in it["kind"]]
    explicit = angled(it["name"] for it in own if not variant(it["kind"])[1].get("is_synthetic"))
    call = f"{path}{'::' if explicit else ''}{explicit}({', '.join(f'a{at}' for at in range(len(inputs)))})"
    arguments = ", ".join(f"a{at}: {of}" for at, of in enumerate(inputs))
    keyword = "const fn" if item.inner["header"]["is_const"] else "fn"
    return pin((params, predicates), f"({arguments}){output}", call, keyword)


def value(syntax: Syntax, item: Item, path: str, *scopes: Json) -> str:
    """A function, constant or static."""
    try:
        if item.kind == "function":
            return function(syntax, item, path, *scopes)
        of = replace(syntax, elided="'static").type(item.inner["type"])
        if item.kind == "static":
            return f"const _: fn() -> &'static {of} = || &{path};"
        generics = syntax.generics(*scopes)
        return pin(generics, f"() -> {of}", path) if generics[0] else f"const _: {of} = {path};"
    except Unnameable as error:
        return f"// Not pinned: {path}, because {error} has no public path."


def arm(syntax: Syntax, item: Item, path: str) -> str:
    """A match arm that names every field of a struct or variant, and its type."""
    kind, content = variant(item.inner["kind"])
    ids = content if kind == "tuple" else content["fields"] if content else []
    is_closed = not item.is_exhaustive or None in ids or (isinstance(content, dict) and content["has_stripped_fields"])
    fields = item.children([field for field in ids if field is not None])
    if kind == "tuple" and not is_closed:
        path += f"({', '.join(f'f{at}' for at in range(len(fields)))})"
    elif content or is_closed:
        bindings = [f"{field.name}: f{at}" for at, field in enumerate(fields)]
        path += f" {{ {', '.join(bindings + ['..'] * is_closed)} }}"
    checks = ""
    for at, field in enumerate(fields):
        try:
            checks += f" is::<{syntax.type(field.inner)}>(of(f{at}));"
        except Unnameable as error:
            checks += f" /* Not pinned: {error} has no public path. */"
    return f"{path} => {{{checks} }}"


def data_type(syntax: Syntax, item: Item) -> Iterator[str]:
    name = syntax.name(item.id)
    syntax = replace(syntax, self_type=applied(syntax, item))
    if item.kind == "struct":
        arms = [arm(syntax, item, name)]
    else:
        arms = [arm(syntax, it, f"{name}::{it.name}") for it in item.children(item.inner["variants"])]
        arms += [] if item.is_exhaustive else ["_ => {}"]
        # A constant of the same name would match too, but can't be imported.
        yield f"use {name}::{{{', '.join(f'{it.name} as _' for it in item.children(item.inner['variants']))}}};"
    body = f"match v {{ {' '.join(arms)} }}" if arms else "match *v {}"
    yield pin(syntax.generics(item.inner["generics"]), f"(v: &{syntax.self_type})", body)
    yield from implementations(syntax, item.children(item.inner["impls"]), item.inner["generics"])


def implementations(syntax: Syntax, blocks: list[Item], declared: Json = None) -> Iterator[str]:
    """The members of inherent implementations, and one bound for all traits with the same conditions."""
    traits: dict[tuple[str, tuple[str, ...], tuple[str, ...]], list[str]] = {}
    for block in blocks:
        trait, generics = block.inner["trait"], block.inner["generics"]
        if block.inner["blanket_impl"] or block.inner["is_negative"]:
            continue
        members = block.children(block.inner["items"])
        try:
            own = replace(syntax, self_type=syntax.type(block.inner["for"]))
            if not trait:
                yield from (value(own, it, f"<{own.self_type}>::{it.name}", generics) for it in members)
            elif not UNPINNED_TRAITS.intersection(key_of(block.crate, trait["id"])):
                params, predicates = own.generics(generics)
                # For auto traits, rustdoc leaves out the bounds of the type's declaration.
                if block.inner["is_synthetic"]:
                    params, required = own.generics(declared)
                    predicates = [it.replace("?Sized", "") for it in predicates] + required
                bound = own.path(trait, associated_types(own, members))
                traits.setdefault((own.self_type, tuple(params), tuple(predicates)), []).append(bound)
        except Unnameable as error:
            yield f"// Not pinned: an implementation with {error}, which has no public path."
    for (subject, names, conditions), bounds in traits.items():
        signature = f"(v: &{subject}) -> &(impl {' + '.join(sorted(bounds))} + ?Sized)"
        if subject.startswith("&") or "'" in subject:
            signature = f"(v: {subject}) -> impl {' + '.join(sorted(bounds))}"
        yield pin((list(names), list(conditions)), signature, "v")


def associated_types(syntax: Syntax, members: list[Item]) -> Iterator[str]:
    for member in (it for it in members if it.kind == "assoc_type"):
        try:
            yield f"{member.name} = {syntax.type(member.inner['type'])}"
        except Unnameable:
            yield f"{member.name}: Sized"


def member_of_trait(syntax: Syntax, member: Item) -> str:
    if member.kind == "assoc_type":
        return f"type {member.name} = Any{member.name};"
    if member.kind == "assoc_const":
        return f"const {member.name}: {syntax.type(member.inner['type'])} = panic!();"
    signature = member.inner["sig"]
    params, predicates = syntax.generics(member.inner["generics"])
    inputs = ", ".join(f"{'self' if name == 'self' else '_'}: {syntax.type(of)}" for name, of in signature["inputs"])
    output = syntax.returns(signature["output"])
    body = "std::iter::empty()" if output.startswith(" -> impl Iterator") else "panic!()"
    return f"fn {member.name}{angled(params)}({inputs}){output}{where(predicates)} {{ {body} }}"


def is_provided(member: Item) -> bool:
    return bool(member.inner.get("has_body") or member.inner.get("value"))


def trait(syntax: Syntax, item: Item) -> Iterator[str]:
    """Two implementations, with the required members and with all, and what the trait implies."""
    name, members = applied(syntax, item), item.children(item.inner["items"])
    # A hidden member is not released, and may name a type that is not either.
    members = [it for it in members if not (it.is_hidden and is_provided(it))]
    params, predicates = syntax.generics(item.inner["generics"])
    supertraits = syntax.bounds(item.inner["bounds"]).replace("Self::", "Any")
    types = {it.name: it.inner["bounds"] for it in members if it.kind == "assoc_type"}
    # The implementing type and its associated types have the released bounds and no others.
    free = ["AnySelf", *(f"Any{it}" for it in types)]
    conditions = [f"Self: {supertraits}", *(f"Any{it}: {syntax.bounds(bounds)}" for it, bounds in types.items())]
    required = [it for it in members if not is_provided(it)]
    probes = [required] if len(required) == len(members) else [required, members]
    blocks = item.children(item.inner["implementations"])
    has_blanket = any("generic" in it.inner["for"] for it in blocks)
    for chosen in [] if has_blanket else probes:
        yield f"const _: () = {{ struct Probe{angled(free)}({', '.join(free)});"
        yield f"impl{angled(params + free)} {name} for Probe{angled(free)}{where(predicates + conditions)} {{"
        yield from (f"    {member_of_trait(syntax, member)}" for member in chosen)
        yield "} };"
    user = replace(syntax, self_type="AnySelf")
    params, predicates = user.generics(item.inner["generics"])
    implied = {"AnySelf": item.inner["bounds"], **{f"AnySelf::{it}": bounds for it, bounds in types.items()}}
    for subject, bounds in implied.items():
        if bounds:
            signature = f"(v: {subject}) -> impl Sized + {user.bounds(bounds)}"
            yield pin(([*params, f"AnySelf: {name}"], predicates), signature, "v")
    if item.inner["is_dyn_compatible"] and not types:
        yield pin((params, predicates), f"(_: &dyn {name})", "")
    # Implementations for the library's own types are pinned with those.
    owners = [key_of(item.crate, it.inner["for"].get("resolved_path", {}).get("id")) for it in blocks]
    yield from implementations(syntax, [it for it, owner in zip(blocks, owners) if owner not in syntax.names])


def pins(syntax: Syntax, item: Item, path: str) -> list[str]:
    try:
        if item.kind in ("struct", "enum"):
            return list(data_type(syntax, item))
        if item.kind == "trait":
            return list(trait(syntax, item))
        if item.kind == "type_alias":
            body = f"is::<{syntax.type(item.inner['type'])}>(of(v));"
            params = [ALIAS_PARAMS.get(param, param) for param in syntax.generics(item.inner["generics"])[0]]
            return [pin((params, []), f"(v: &{applied(syntax, item)})", body)]
        return [value(syntax, item, path)] if item.kind in ("function", "constant", "static") else []
    except Unnameable as error:
        if item.kind == "trait":
            raise SystemExit(f"error: can't pin the trait {path}, because {error} has no public path") from error
        return [f"// Not pinned: {path}, because {error} has no public path."]
