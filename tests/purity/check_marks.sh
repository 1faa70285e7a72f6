#!/usr/bin/env bash
# Every row of engine/base/marks.h has a place in the engine. A scenario would wait in vain for a
# mark without one, and a search would name it as never reached.
set -euo pipefail
cd "$(dirname "$0")/../.."

rows=$(sed -n 's/^ *X(\([A-Z0-9_]*\),.*/\1/p' engine/base/marks.h | sort)
# shellcheck disable=SC2016 # the variable is perl's
placed=$(find engine -name '*.c' -print0 | xargs -0 perl -0777 -ne '
    s{/\*.*?\*/}{}gs;
    print "$_\n" for map { /,\s*([A-Z][A-Z0-9_]*)\s*(?=,\s*\.|\)$)/g } /\bMARK(?:_IF)?\([^;]*/g;
' | sort -u)
missing=$(comm -23 <(echo "$rows") <(echo "$placed"))
if [ -z "$rows" ] || [ -n "$missing" ]; then
    echo "in engine/base/marks.h, and nowhere in the engine: ${missing//$'\n'/ }" >&2
    exit 1
fi
echo "all $(wc -l <<<"$rows") marks have a place"
