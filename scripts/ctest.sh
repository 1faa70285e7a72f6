# shellcheck shell=bash
# How scripts/test runs ctest: it shows failures, the slowest tests, and all that was skipped.

any_of() { # word...: prints a regular expression
    local IFS='|'
    echo "($*)"
}

test_names() { # preset option...
    ctest --test-dir "build/$1" --show-only "${@:2}" | sed -nE 's/^ +Test +#[0-9]+: //p'
}

# What the tests of the last run have left out, in the words of scripts, cmocka and unittest. Each
# line begins with the test's name.
skips_of() { # preset
    awk '/^[0-9]+\/[0-9]+ Test: / { test = $3 }
        sub(/^.*SKIPPED: /, "") { print test, $0; next }
        /^\[  SKIPPED \] [a-z_0-9]+$/ && !seen[test $4]++ { print test, $4 " in " test }
        /^OK \(skipped=/ { print test, "a part of " test }' \
        "build/$1/Testing/Temporary/LastTest.log"
    sed -nE 's/^\s*[0-9]+ - (.*) \(Skipped\)$/\1 \1/p' "build/$1/ctest.log"
}

# Sets `stalled` to the tests that gave up because the machine stalled. Tests of real processes
# mostly wait, so more tests than processors run at once.
run_ctest_once() { # preset [option...]
    local log=build/$1/ctest.log code=0 name what
    "${CTEST_WRAPPER:-env}" ctest --test-dir "build/$1" --output-on-failure --no-tests=error \
        --timeout "${CTEST_TIMEOUT:-1800}" -j $((4 * $(nproc) + 6)) "${@:2}" | tee "$log" |
        grep --line-buffered -vE '^ +Start +[0-9]+:| Passed +[0-9.]+ sec$' || code=1
    echo "The slowest tests, in seconds of real time:"
    sed -nE 's/^ *[0-9]+\/[0-9]+ +Test +#[0-9]+: ([^ ]+) .* ([0-9.]+) sec$/\2 \1/p' "$log" |
        sort -rn | awk 'NR <= 10 { printf "%8.1f  %s\n", $1, $2 }'
    mapfile -t stalled < <(skips_of "$1" | sed -n 's/ .*(the machine stalled)$//p' | sort -u)
    skips_of "$1" | while read -r name what; do
        [[ " ${stalled[*]} " = *" $name "* ]] || echo "SKIPPED: $what"
    done
    return "$code"
}

run_stalled_tests() { # preset
    run_ctest_once "$1" --tests-regex "^$(any_of "${stalled[@]}")\$" || return
    [ ${#stalled[@]} = 0 ] || return "$EXIT_CUT_SHORT"
}

run_ctest() { # preset [option...]
    local stalled
    run_ctest_once "$@" || return
    [ ${#stalled[@]} = 0 ] || retry_after_stalls "parts of ${stalled[*]}" run_stalled_tests "$1"
}
