#!/usr/bin/env bash
# The installed programs work without the sources, and their man pages and completions know every
# command.
#   check_programs.sh BUILD_DIRECTORY
set -euo pipefail
trap 'echo "check_programs.sh:$LINENO: failed: $BASH_COMMAND" >&2' ERR
place=$(mktemp -d)
trap 'rm -rf "$place"' EXIT
cmake --install "$1" --prefix "$place/a prefix" >/dev/null
cd "$place"
PATH="$place/a prefix/bin:$PATH"
share="$place/a prefix/share"

dunlin-sim run "$share/dunlin/scenarios/sibling_chapter.yaml" --quiet
[ -s "$share/dunlin/scenarios/schema.json" ]

completes() { # the expected word, then the words that are typed
    local expected=$1
    COMP_WORDS=("${@:2}") COMP_CWORD=$(($# - 2))
    "_${2//-/_}"
    [[ " ${COMPREPLY[*]} " = *" $expected "* ]] || { echo "${*:2}: no $expected" >&2 && exit 1; }
}

for program in dunlin dunlin-sim; do
    # shellcheck source=/dev/null
    source "$share/bash-completion/completions/$program"
    if command -v zsh >/dev/null; then
        zsh -n "$share/zsh/site-functions/_$program"
    else
        echo "SKIPPED: the completions for zsh (it is not installed)"
    fi
    page=$(sed 's/\\-/-/g' "$share/man/man1/$program.1")
    for command in $("$program" --help | sed -n '/^[Ee]xamples:/q; s/^  \([a-z-]*\) .*/\1/p'); do
        completes "$command" "$program" "${command:0:2}"
        [[ $page = *"$program $command"* ]]
        for option in $("$program" "$command" --help |
            sed -n 's/^  \(-., \)\?\(--[a-z-]*\).*/\2/p'); do
            completes "$option" "$program" "$command" --
            [[ $page = *"$option"* ]]
        done
    done
done
completes restore dunlin store re
completes keyspace dunlin cluster k
completes --now dunlin cluster remove n2 --n
completes status dunlin help cluster st
completes --watch dunlin cluster status --
[[ ${COMPREPLY[*]} != *--wait* && ${COMPREPLY[*]} != *--check* ]]
grep -q '^.SH SYNOPSIS' "$share/man/man1/dunlin.1"
[ "$(grep -c 'logs in as this user' "$share/man/man1/dunlin.1")" = 1 ]
echo "the installed programs are whole"
