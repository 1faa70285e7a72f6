#!/usr/bin/env bash
# The installed library is whole: what docs/library.md shows builds against it alone, and runs, in
# C, C++ and Python, with the shared library and with the archive.
#   check_install.sh BUILD_DIRECTORY C_COMPILER
set -euo pipefail
build=$1 compiler=$2
here=$(cd "$(dirname "$0")" && pwd)
place=$(mktemp -d /tmp/dunlin-install-XXXXXX)
trap 'rm -rf "$place"' EXIT

cmake --install "$build" --prefix "$place/usr" --component library >"$place/log" ||
    { cat "$place/log"; exit 1; }
export PKG_CONFIG_PATH=$(dirname "$(find "$place/usr" -name dunlin_store.pc)")
export LD_LIBRARY_PATH=$(dirname "$PKG_CONFIG_PATH")
flags=$(pkg-config --cflags --libs dunlin_store)
flags_of_archive=$(pkg-config --cflags --libs --static dunlin_store)
sanitizers=
grep -q 'DUNLIN_SANITIZE:BOOL=ON' "$build/CMakeCache.txt" && sanitizers=-fsanitize=address,undefined

if readelf -SW "$(find "$place/usr" -name 'libdunlin_store.a')" | grep gnu.lto >/dev/null; then
    echo "the archive has code that only this version of $compiler can link" >&2
    exit 1
fi

run_example() { # program
    "$1" "$1.store" >"$place/said"
    grep -q '^cart:7 holds an apple$' "$place/said"
    grep -q '^800 entries restored$' "$place/said"
}

cd "$place"
"$compiler" -Wall -Wextra -Werror $sanitizers "$here/example.c" -pthread $flags -o example
run_example ./example
# With --static, and without -static, a program needs no shared library of ours.
"$compiler" $sanitizers "$here/example.c" $flags_of_archive -o example_with_archive
LD_LIBRARY_PATH='' run_example ./example_with_archive
[[ $(readelf -d example_with_archive) != *libdunlin_store* ]]
if [ -z "$sanitizers" ]; then
    "$compiler" "$here/example.c" -static $flags_of_archive -o example_of_archive
    run_example ./example_of_archive
    if command -v c++ >/dev/null; then
        c++ -std=c++23 -Wall -Werror "$here/example.cpp" $flags -o example_of_cpp
        ./example_of_cpp "$place/of_cpp"
    else
        echo "SKIPPED: the library's example in C++ (no compiler is installed)"
    fi
    if command -v python3 >/dev/null; then
        python3 "$here/example.py" "$place/of_python" >"$place/said"
        grep -q '^cart:7 holds an apple$' "$place/said"
    fi
fi
echo "the installed library is whole"
