# shellcheck shell=bash
# What the scripts share. They source it from the root of the checkout.

step() { # title
    printf '\n== %s (%d:%02d)\n' "$1" $((SECONDS / 60)) $((SECONDS % 60))
}

# Builds quietly, and shows the compiler's words only when it fails.
build() { # preset [target...]
    local preset=$1 log=build/$1.log
    shift
    mkdir -p build
    if ! { cmake --preset "$preset" && cmake --build --preset "$preset" ${1:+--target} "$@"; } \
        >"$log" 2>&1; then
        grep -v '^\[[0-9]*/' "$log" | tail -n 40 >&2
        echo "The build failed: $log has all of its output." >&2
        exit 1
    fi
}
