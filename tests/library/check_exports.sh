#!/usr/bin/env bash
# The shared library exports what its header offers, and nothing else.
#   check_exports.sh SHARED_LIBRARY
#
# dunlin_store.h declares more than a program may call. It includes store.h, whose calls that change
# the engine's store belong to blocking_store, and headers of which a program needs only the types.
set -euo pipefail
library=$(realpath "$1")
cd "$(dirname "$0")/../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# gcc lists every declaration, with its file: /* ./engine/store/store.h:165:NC */ extern enum
# store_phase store_phase (...);
gcc -std=c17 -fsyntax-only -I. -aux-info "$work/declared" -include server/files/guarded_copy.h \
    server/library/dunlin_store.h
{
    grep -E '^/\* \./(engine/base/(bytes|check|text)|server/[a-z/_]*)\.h:' "$work/declared"
    grep -F '/* ./engine/store/table/block_compression.h:' "$work/declared"
    grep -E '^/\* \./engine/store/store(_config)?\.h:' "$work/declared" |
        sed 's/const struct store \*//' |
        grep -vE 'struct (store|store_cursor|store_snapshot|effects) \*'
} | sed -n 's/.*\*\/ extern [^(]*[ *]\([a-z0-9_]*\) (.*/\1/p' | sort -u >"$work/offered"
nm -D --defined-only "$library" | awk '{ print $3 }' | sort -u >"$work/exported"
[ -s "$work/offered" ]
diff -u --label "what the header offers" --label "what $(basename "$library") exports" \
    "$work/offered" "$work/exported"
echo "$(wc -l <"$work/offered") functions, in the header and in the library alike"
