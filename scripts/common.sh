# shellcheck shell=bash
# What the scripts share. They source it from the root of the checkout.

# shellcheck disable=SC2034 # for the scripts that source this file
PREVIOUS_RELEASE=bf4516ea
EXIT_CUT_SHORT=5

step() { # title
    printf '\n== %s (%d:%02d)\n' "$1" $((SECONDS / 60)) $((SECONDS % 60))
}

# A number from 1 to N that follows from the hash of the input.
draw_from_input() { # N
    local hash
    hash=$(sha1sum)
    echo $((16#${hash:0:7} % $1 + 1))
}

is_in_shard() { # name I/N
    [ "$(draw_from_input "${2#*/}" <<<"$1")" = "${2%/*}" ]
}

# Objects are shared between build folders, and between copies of the sources. The depend mode
# spares a second run of the preprocessor for what is not in the cache.
use_ccache() { # root of the sources
    command -v ccache >/dev/null || return 0
    export CMAKE_C_COMPILER_LAUNCHER=${CMAKE_C_COMPILER_LAUNCHER-ccache}
    export CCACHE_BASEDIR=$1 CCACHE_NOHASHDIR=1 CCACHE_DEPEND=1
}

# Builds quietly, and shows the compiler's words only when it fails.
build() { # preset [target...]
    local preset=$1 log=build/$1.log
    shift
    mkdir -p build
    use_ccache "$PWD"
    if ! { cmake --preset "$preset" && cmake --build --preset "$preset" ${1:+--target} "$@"; } \
        >"$log" 2>&1; then
        grep -v '^\[[0-9]*/' "$log" | tail -n 40 >&2
        echo "The build failed: $log has all of its output." >&2
        exit 1
    fi
}

# A stalled machine cuts runs on real nodes short, and says nothing of the product. So the command
# is repeated while it exits with that code, for more than two minutes. No failure is repeated.
retry_after_stalls() { # what command...
    local pause code
    for pause in 0 1 5 15 40 80; do
        [ "$pause" = 0 ] || echo "The machine stalled. Trying again: $1"
        sleep "$pause"
        code=0
        "${@:2}" || code=$?
        [ "$code" = "$EXIT_CUT_SHORT" ] || return "$code"
    done
    echo "SKIPPED: $1 (the machine stalled)"
}

is_listening() { # port
    grep -qE "^ *[0-9]+: [0-9A-F]+:$(printf %04X "$1") [0-9A-F:]+ 0A " /proc/net/tcp{,6} 2>/dev/null
}

# What the sweeps run on many seeds. The other folders of scenarios/ have steps of their own.
scenario_files() {
    # shellcheck disable=SC2046 # the list has folders and patterns
    find $(cat scenarios/sweep.txt) -name '*.yaml' | LC_ALL=C sort
}

# The Debian mirror that apt uses here, unless DEBIAN_MIRROR names another.
debian_mirror() {
    # shellcheck disable=SC2016 # apt expands it
    echo "${DEBIAN_MIRROR:-$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' \
        'Identifier: Packages' | sed -n 1p)}"
}

# Installs Chromium, and playwright-core into build/page, where Node.js then finds it.
use_browser() {
    scripts/install page
    mkdir -p build/page
    # The newest versions need a later Node.js than that of Debian 12.
    [ -d build/page/node_modules/playwright-core ] ||
        npm install --loglevel error --no-fund --no-audit --prefix build/page playwright-core@1.56.1
    export NODE_PATH=$PWD/build/page/node_modules
}
