"""
The renderer: the code of `splitbrain render` as a WebAssembly module, run by Wasmtime. It takes and returns JSON,
which crates/extras/renderer/src/bin/renderer.rs describes.
"""

from __future__ import annotations

import contextlib
import functools
import json
import platform
from typing import TYPE_CHECKING, Any, Callable

from splitbrain_figure import PAGE

if TYPE_CHECKING:
    from pathlib import Path

    import wasmtime

MODULE = PAGE / "plugins/renderer.wasm"
WINCH = 2
"""`WASMTIME_STRATEGY_WINCH` of Wasmtime's C API."""


class RenderError(Exception):
    """Why a figure can't be drawn."""


@functools.lru_cache(maxsize=None)
def has_renderer() -> bool:
    """Whether there is the module, and a Wasmtime for this machine."""
    try:
        import wasmtime  # noqa: F401
    except (ImportError, OSError, RuntimeError):
        return False
    return MODULE.is_file()


def browser(*_: object) -> None:
    """The drawings share code with the page, so they import functions of a browser, but call none."""
    raise RenderError("the renderer called a function of a browser")


def prefer_baseline_compiler(config: wasmtime.Config) -> None:
    """Winch compiles four times as fast as Cranelift. Only the C API offers it, and it is complete on x86-64 alone."""
    from wasmtime import _bindings

    has_winch = hasattr(getattr(_bindings, "wasmtime_strategy_enum", None), "WASMTIME_STRATEGY_WINCH")
    if has_winch and platform.machine() in ("x86_64", "AMD64"):
        _bindings.wasmtime_config_strategy_set(config.ptr(), WINCH)


@functools.lru_cache(maxsize=None)
def compiled() -> Callable[[], tuple[wasmtime.Store, Any]]:
    """Compiles the module once, and returns a function that makes an instance with its exports."""
    import wasmtime

    config = wasmtime.Config()
    # Compiling takes longer than drawing.
    config.cranelift_opt_level = "none"
    prefer_baseline_compiler(config)
    # The home directory may be read-only.
    with contextlib.suppress(wasmtime.WasmtimeError):
        config.cache = True
    engine = wasmtime.Engine(config)
    module = wasmtime.Module(engine, MODULE.read_bytes())

    def instantiate() -> tuple[wasmtime.Store, Any]:
        store = wasmtime.Store(engine)
        types = [needed.type for needed in module.imports]
        imports = [wasmtime.Func(store, kind, browser) for kind in types if isinstance(kind, wasmtime.FuncType)]
        return store, wasmtime.Instance(store, module, imports).exports(store)

    return instantiate


@functools.lru_cache(maxsize=256)
def answer(function: str, request: bytes) -> bytes:
    import wasmtime

    store, exports = compiled()()
    memory = exports["memory"]
    try:
        memory.write(store, request, exports["request"](store, len(request)) % 2**32)
        length = exports[function](store)
    except wasmtime.Trap as trap:
        raise RenderError(f"the renderer failed: {trap.message}") from trap
    start = exports["response"](store) % 2**32
    return bytes(memory.read(store, start, start + length))


def call(function: str, request: bytes) -> dict[str, Any]:
    if not has_renderer():
        raise RenderError("there is no renderer: pip install wasmtime")
    response: dict[str, Any] = json.loads(answer(function, request))
    if "error" in response:
        raise RenderError(response["error"])
    return response


def read_text(file: Path) -> str:
    """Decodes a file as the native program does. The error has the line at which it is not valid."""
    return str(call("decode", file.name.encode() + b"\0" + file.read_bytes())["text"])


def render_all(
    text: str, pictures: list[dict[str, Any]], name: str | None = None, script: str | None = None
) -> dict[str, Any]:
    """Simulates a link, or the text of a named file, and draws each picture with the options of `splitbrain render`."""
    request = {"input": text, "name": name, "script": script, "pictures": pictures}
    return call("render", json.dumps(request).encode())
