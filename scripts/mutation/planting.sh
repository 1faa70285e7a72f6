# shellcheck shell=bash
# What the scripts that plant the bugs of tests/planted/ share. They source it from the root of the
# checkout, and work in a temporary copy of it, so the checkout itself never holds a bug.

source scripts/common.sh

jobs=${PLANTED_JOBS:-$(nproc)}
copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
# shellcheck disable=SC2034 # for the scripts that source this file
sim=$copy/build/quick/bin/dunlin-sim
export GIT_CEILING_DIRECTORIES=${copy%/*} # so that git takes the copy for no part of a repository
use_ccache "$copy"

build_copy() {
    cmake --build "$copy/build/quick" -j "$jobs" --target dunlin-sim >"$copy/build.log" 2>&1
}

# Copies the working tree, not the last commit, changes to the copy and builds the simulator there.
# With the flags of the preset quick, ccache has the objects of scripts/test for it.
enter_copy() { # option of cmake...
    find . -mindepth 1 -maxdepth 1 ! -name build ! -name .git ! -name out \
        -exec cp -R -t "$copy" {} +
    cd "$copy" || exit 1
    if ! cmake --preset quick "$@" >build.log 2>&1 || ! build_copy; then
        tail -n 40 build.log
        exit 1
    fi
}

field() { sed -n "/^diff /q; s/^$2: *//p" "$1"; } # of a patch's head

files_of() { # patch: the scenarios that must notice it
    field "$1" scenario | tr ' ' '\n' | sed -n 's|..*|scenarios/&.yaml|p'
    field "$1" family | tr ' ' '\n' | sed -n 's|..*|scenarios/family/&.yaml|p'
}

first_failure() { # output of a sweep; prints the file and the seed
    sed -nE '/^ *replay  /{s/.* ([^ ]+) --seed ([0-9]+).*/\1 \2/p; q}' "$1"
}
