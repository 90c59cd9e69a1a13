# shellcheck shell=bash
# Sourced after env.sh: npm packages from a lock file.

# Installs the packages of a folder, unless those of its lock file are there.
need_node_packages_in() {
    local stamp=$1/node_modules/.installed
    if cmp -s "$1/package-lock.json" "$stamp"; then return; fi
    say "npm ci in $1"
    (cd "$1" && npm ci --no-fund --no-audit --loglevel=error)
    cp "$1/package-lock.json" "$stamp"
}
