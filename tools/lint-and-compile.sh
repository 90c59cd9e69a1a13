#!/bin/sh
# Cargo calls this in place of rustc for the project's own crates in `make test`. Clippy is the
# compiler with more lints, so one pass both lints and builds: `cargo clippy` and then `cargo test`
# would read and check all sources twice.
case " $* " in
*" opt-level=1 "*)
    # The tests are built sooner and run faster with these few of LLVM's passes, after rustc has
    # inlined what is small, than with all of level 1. The standard library's checks of unsafe code
    # are left to the unit tests; overflow checks and assertions stay.
    cleanup=sroa,early-cse,instsimplify,simplifycfg,memcpyopt,adce
    passes="always-inline,function(sroa,early-cse,simplifycfg),cgscc(inline,function($cleanup))"
    set -- "$@" -C no-prepopulate-passes -C "passes=$passes,globaldce,mergefunc,globaldce" \
        -Z inline-mir=yes -Z ub-checks=no
    # One unit is the least work, unless some of many could be kept from the build before.
    case " $* " in *" incremental="*) ;; *) set -- "$@" -C codegen-units=1 ;; esac
    export RUSTC_BOOTSTRAP=1
    # Clippy turns rustc's own optimisations off. The library is linted with its unit tests.
    case " $* " in *" --crate-type rlib "*) exec "$@" -Z mir-opt-level=2 -D warnings ;; esac
    ;;
esac
exec clippy-driver "$@" -D warnings
