#!/bin/sh
# Cargo calls this in place of rustc for the project's own crates in `make test`. Clippy is the
# compiler with more lints, so one pass both lints and builds: `cargo clippy` and then `cargo test`
# would read and check all sources twice.
case " $* " in
*" opt-level=1 "*)
    # The tests run as fast after these few of LLVM's passes as after all of level 1, and are
    # built in two thirds of the time.
    cleanup=sroa,early-cse,instsimplify,simplifycfg,memcpyopt,adce
    set -- "$@" -C no-prepopulate-passes \
        -C "passes=always-inline,function(sroa,early-cse,simplifycfg),cgscc(inline,function($cleanup)),globaldce"
    ;;
esac
exec clippy-driver "$@" -D warnings
