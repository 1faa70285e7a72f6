# shellcheck shell=bash
# What the scripts that plant the bugs of tests/planted/ share. They source it from the root of the
# checkout, and work in a temporary copy of it, so the checkout itself never holds a bug.

jobs=${PLANTED_JOBS:-$(nproc)}
copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
# shellcheck disable=SC2034 # for the scripts that source this file
sim=$copy/build/bin/dunlin-sim
export GIT_CEILING_DIRECTORIES=${copy%/*} # so that git takes the copy for no part of a repository
# Most of what is built has been built before, in a folder of another name.
if command -v ccache >/dev/null; then
    export CMAKE_C_COMPILER_LAUNCHER=${CMAKE_C_COMPILER_LAUNCHER-ccache}
    export CCACHE_BASEDIR=$copy CCACHE_NOHASHDIR=1
fi

build() {
    cmake --build "$copy/build" -j "$jobs" --target dunlin-sim >"$copy/build.log" 2>&1
}

# Copies the working tree, not the last commit, changes to the copy and builds the simulator there.
enter_copy() { # compiler flags
    tar -c --exclude=./build --exclude=./.git --exclude=./out . | tar -x -C "$copy"
    cd "$copy" || exit 1
    if ! cmake -S . -B build -G Ninja -DCMAKE_BUILD_TYPE=Release -DCMAKE_C_COMPILER=gcc \
        -DCMAKE_C_FLAGS_RELEASE="$1" -DCMAKE_EXE_LINKER_FLAGS=-fuse-ld=gold -DDUNLIN_TESTS=OFF \
        -DDUNLIN_WHOLE_PROGRAM=OFF >build.log 2>&1 || ! build; then
        tail -n 40 build.log
        exit 1
    fi
}

field() { sed -n "/^diff /q; s/^$2: *//p" "$1"; } # of a patch's head

files_of() { # patch: the scenarios that must notice it
    field "$1" scenario | tr ' ' '\n' | sed -n 's|..*|scenarios/&.yaml|p'
    field "$1" family | tr ' ' '\n' | sed -n 's|..*|scenarios/family/&.yaml|p'
}
