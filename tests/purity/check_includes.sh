#!/usr/bin/env bash
# Checks the rules that keep the engine pure, on its sources and on what they compile to:
#   - rooms include and call only lower rooms (base < data < store, placement < cluster, redis
#     < node), and nothing looks out of the engine;
#   - of a room, the engine includes only the door, and what the room keeps no other file changes;
#   - few files of the engine call each other in a circle;
#   - the folders of simulator, harness, reports and server include and call only lower ones;
#   - simulator and daemon never meet, and headers form no cycle;
#   - the operator's procedures use no socket, clock, thread or exit();
#   - the engine includes few system headers and imports what its host lends it, string functions,
#     xxhash, lz4, zstd, nettle's SHA-1, SHA-256 and base64, and utf8proc's decoder alone;
#   - it has no writable globals and no floating point.
#
# Usage: check_includes.sh ROOT BUILD     exits 0 when all hold, 1 after naming what does not
# BUILD is a finished build without sanitizers and without link-time optimization.
set -u -o pipefail
export LC_ALL=C

root=$1
build=$(realpath "$2") || exit 1
cd "$root" || exit 1
work=$(mktemp -d) || exit 1
trap 'rm -rf "$work"' EXIT
failures=0

# The rooms of the engine, lowest first. A room may use those before it, but for the floor that
# stands beside its own.
ROOMS="base data/object data
store/table store/cache store/memtable store/log store/live store/read store/work store/recovery
store
placement cluster/map cluster cluster/agreement redis
node/core node/consensus node/peers node/replica/gc node/replica/loss node/replica/scrub
node/replica node/shape node/repair/hints node/repair
node/coordinator/quorum node/coordinator/admission node/coordinator
node/listing node/admin node/dispatch
node/client/protocol node/client/session node/client/metrics node/client/failover
node/client/commands node/client
node"
# The words of a floor are in its contract: its rooms may include that, and call nothing of it.
CONTRACTS="engine/store/store.h engine/store/store_prefetch.h engine/store/store_summary.h"
CONTRACTS+=" engine/store/store_rows.h engine/store/store_turns.h"
CONTRACTS+=" engine/store/store_receipts.h engine/store/store_unreadable.h"
CONTRACTS+=" engine/store/store_subtotals.h"
CONTRACTS+=" engine/node/node.h"
# Likewise, a folder within a room may include these headers of the room, and call nothing of them.
declare -A SHARED_WITH=(
    [engine/data/object]="entry_key.h replicas.h stored_formats.h"
    [engine/cluster/map]="peer_message.h"
    [engine/node/coordinator/admission]="coordinator_internal.h operation.h"
)
# What joins the rooms of the store, for these alone; and the door of each.
STORE_ROOMS=engine/store/store_rooms.h
STORE_DOORS="table/tables cache/cache memtable/memtables log/log live/live read/read work/work
recovery/recovery"
# The doors of the node's rooms; clients see of the coordinator what they ask it. The core is the
# ground that all stand on.
NODE_DOORS="peers/peers peers/pace replica/replica shape/shape repair/repair coordinator/coordinator
coordinator/operation coordinator/delete_page listing/listing listing/key_page admin/admin
dispatch/dispatch client/clients consensus/acceptor consensus/proposer"
# The folders of the server, lowest first. All may include the headers in server/ itself.
PROCEDURE_FOLDERS="procedures/core plan procedures/view procedures/change procedures/backup
procedures"
SERVER_FOLDERS="text yaml options release recording memory lua files library offline log tls
$PROCEDURE_FOLDERS client
daemon/system daemon/config daemon/join daemon/monitor daemon/wire daemon/host daemon
tools tools/store tools/cluster/status tools/cluster/probe tools/cluster tools/backup"
# Files that call each other in a circle can only be understood together.
CIRCLE_FILES_MAX=8
# The folders of dunlin-sim, lowest first. As in the engine, all of a floor may include its
# contract, and call only what lower folders define of it.
HARNESS_FOLDERS="sim/base sim/disk sim/network sim
harness/base harness/runner harness/tables harness/scenario/choices harness/scenario
harness/judge/record harness/judge/truth harness/judge/ledger harness/judge/oracles
harness/judge/claims harness/judge
harness/clients harness/faults harness/programs/preload harness/programs/tracer harness/programs
harness/run/cluster harness/run/watch harness/run/final harness/run
harness/real harness/observe
harness/explain harness/export harness/replay harness/sweep harness/shrink harness/suite
reports reports/views reports/tour reports/tradeoff reports/compare harness/explore
reports/play reports/play/wasm harness/init harness/commands harness"
HARNESS_CONTRACTS="sim/world.h harness/judge/history.h harness/judge/ledger.h"
HARNESS_CONTRACTS+=" harness/run/run.h harness/run/run_internal.h"
SYSTEM_HEADERS='^(stdbool|stdckdint|stddef|stdint|string|limits|xxhash|lz4|zstd|'
SYSTEM_HEADERS+='utf8proc|nettle/(base64|hmac|memops|sha1|sha2))\.h$'
# The host lends memory (engine/base/memory.h) and Lua (engine/redis/script_host.h), and stops at a
# failed check; nothing else comes from outside.
IMPORTS='^(host_memory_(allocate|allocate_zeroed|resize|release)|mem(cpy|move|cmp|set|chr)|strlen|'
IMPORTS+='XXH.*|LZ4.*|ZSTD.*|nettle_((hmac_)?sha256_.*|sha1_.*|base64.*|memeql_sec)|'
IMPORTS+='utf8proc_iterate|'
IMPORTS+='host_(script_run|fraction_(kind|add)|score_(parse|add|print)))$'
# clang turns a memcmp() that is only compared with zero into bcmp(). Hardening flags add the
# checked variants of the functions above.
IMPORTS_OF_COMPILERS='^(host_check_failed|__stack_chk_(fail|guard)|_GLOBAL_OFFSET_TABLE_|bcmp|'
IMPORTS_OF_COMPILERS+='__mem(cpy|move|set)_chk)$'

fail() {
    echo "purity: $*" >&2
    failures=$((failures + 1))
}

# Which folders a folder's files may include from.
may_include() {
    local room
    case $1 in
    engine/node/replica/* | engine/node/repair/*) may_include "${1%/*}" ;; # parts of one room
    engine/*)
        for room in $ROOMS; do
            [[ $1 =~ ^engine/(placement|cluster|redis) && $room = store* ]] || echo "engine/$room"
            [ "engine/$room" = "$1" ] && return
        done
        ;;
    sim*) engine_folders; folders_up_to "$1" "$HARNESS_FOLDERS" ;;
    server/text) engine_folders; echo server/text ;;
    server/recording) engine_folders; echo server/{text,release,recording} ;;
    server/yaml) engine_folders; echo server/{text,yaml} ;;
    server/procedures* | server/plan)
        engine_folders; echo server server/text
        folders_up_to "${1#server/}" "$PROCEDURE_FOLDERS" | sed 's|^|server/|' ;;
    harness/real) may_include harness/run; echo server/tls harness/real ;;
    harness* | reports*)
        engine_folders; echo server/{text,options,yaml,release,recording,memory}
        printf 'server/%s\n' $PROCEDURE_FOLDERS
        folders_up_to "$1" "$HARNESS_FOLDERS" ;;
    server) engine_folders; echo server server/{options,release} ;;
    server/*)
        engine_folders; echo server
        folders_up_to "${1#server/}" "$SERVER_FOLDERS" | sed 's|^|server/|'
        ;;
    esac
}
engine_folders() { printf 'engine/%s\n' $ROOMS; }
# Nothing, if the folder is not in the order.
folders_up_to() { # folder order
    local order=" ${2//$'\n'/ } "
    [[ $order != *" $1 "* ]] || printf '%s\n' ${order%%" $1 "*} "$1"
}
folders_below() { find "$@" -type d; }

# Prints "file included" for every quoted (or, with <, every system) include of a folder's files.
includes_of() {
    local folder=$1 open=$2 close=$3
    grep -HoE "^\s*#\s*include\s*$open[^$close]+" "$folder"/*.[ch] 2>/dev/null |
        sed "s/:[^$open]*$open/ /"
}

check_includes() {
    local folder file included allowed
    for folder in $(engine_folders) $(folders_below sim reports harness server); do
        allowed=" $(may_include "$folder" | tr '\n' ' ') $CONTRACTS "
        [[ $folder = engine/store* ]] && allowed+="$STORE_ROOMS "
        for included in ${SHARED_WITH[$folder]:-}; do
            allowed+="${folder%/*}/$included "
        done
        for included in $HARNESS_CONTRACTS; do
            [[ $folder = "${included%/*}"/* ]] && allowed+="$included "
        done
        while read -r file included; do
            echo "$file $included" >>"$work/edges"
            case $allowed in
            *" ${included%/*} "* | *" $included "*) ;;
            *) fail "$file may not include \"$included\"" ;;
            esac
            [ -f "$included" ] || fail "$file includes \"$included\", which is not there"
        done < <(includes_of "$folder" '"' '"')
    done
    for folder in $ROOMS; do
        while read -r file included; do
            [[ $included =~ $SYSTEM_HEADERS ]] || fail "$file may not include <$included>"
        done < <(includes_of "engine/$folder" '<' '>')
    done
    local stray
    for stray in $(find engine -name '*.[ch]'); do
        [[ " $(echo $ROOMS) " = *" $(dirname "${stray#engine/}") "* ]] ||
            fail "$stray is in no room"
    done
}

# The store's settings show how blocks are compressed. The folders within a room have no doors.
check_doors() {
    local file included door doors room
    while read -r file included; do
        door=${included#engine/*/}
        [[ $file = engine/* && ${file%/*} != "${included%/*}" && $door = */* ]] || continue
        room=engine/node/${door%%/*}
        [[ $file = "$room"/* && $included = "$room"/* ]] && continue
        case $included in
        engine/data/object/* | engine/cluster/map/*) continue ;;
        engine/cluster/*/agreement.h | engine/cluster/*/agreement_message.h) continue ;;
        engine/node/core/* | engine/store/table/block_compression.h) continue ;;
        engine/node/*) doors=$NODE_DOORS ;;
        *) doors=$STORE_DOORS ;;
        esac
        [[ ${included%/*/*} = engine/node || $file = engine/store/* ]] &&
            [[ " ${doors//$'\n'/ } " = *" ${door%.h} "* ]] ||
            fail "$file may not include \"$included\": it is no door"
    done <"$work/edges"
}

# A room may look at what a lower one keeps; to change it, it calls that room.
check_owners() {
    local change
    find engine/store engine/node -name '*.c' | sort | xargs perl -ne '
        BEGIN {
            %room = map { $_ => $_ } qw(cache log live read work recovery),
                                     qw(peers replica repair coordinator admin);
            @room{qw(memtables clients)} = qw(memtable client);
            $rooms = join "|", keys %room;
            $set = qr{[\w.>\[\]-]*\s*(?:=(?!=)|[-+|&^]=|\+\+|--)};
        }
        ($own) = $ARGV =~ m{engine/\w+/(\w+)/};
        %other = () if /^}/;
        my ($line, @changed) = ($_, /->($rooms)->$set/g);
        push @changed, map { $line =~ /\b$_->$set/ ? $other{$_} : () } keys %other;
        $other{$1} = $2 if /^\s*struct \w+ \*(\w+) = &?\w+->($rooms)\b/;
        $room{$_} ne ($own // "") and print "$ARGV line $.: $_\n" for @changed;
        close ARGV if eof;
    ' >"$work/changed"
    while read -r change; do
        fail "another room keeps what is changed in $change"
    done <"$work/changed"
}

# Tombstone GC and expiry call the rest of the replica too, so no order of folders can part them.
check_gc_interface() {
    local parts='gc|clearance|expiry|hint_census|hint_shedding|horizon|index_walk|keepers'
    local file use door=engine/node/replica/gc/gc.h
    parts+='|partition_horizon|reaper'
    for file in engine/node/replica/{,loss/,scrub/}*.c; do
        for use in $(grep -oE "\b($parts)_\w+\(|replica->($parts)\b" "$file" | sort -u); do
            grep -qF -- "$use" $door || fail "$file uses ${use%(}, past gc.h"
        done
    done
}

# Other modules ask the replica whether it counts (duty.h), and do not decide that from its state.
check_private_replica() {
    local file
    for file in $(grep -rlE 'replica/replica_state\.h|\btrust_answers_reads\(' \
        engine sim harness reports server --include='*.[ch]'); do
        [[ $file = engine/node/replica/* ]] || fail "$file looks into the replica, past duty.h"
    done
}

check_cycles() {
    touch "$work/edges"
    tsort "$work/edges" >/dev/null 2>"$work/cycles" ||
        fail "headers form a cycle: $(tr '\n' ' ' <"$work/cycles")"
}

# Comments and literals may say "double"; code may not.
check_floating_point() {
    local place
    find engine -name '*.[ch]' | sort | xargs perl -0777 -ne '
        s{/\*.*?\*/|//[^\n]*|"(?:[^"\\]|\\.)*"}{}gs;
        print "$ARGV: $1\n" if /\b(float|double|_Complex|__float128)\b/;
    ' >"$work/floats"
    while read -r place; do
        fail "floating point in $place"
    done <"$work/floats"
}

# Lists the objects that the build made of a room's sources, and what they define.
list_room() {
    local room=$1 file object
    mkdir -p "$work/$room"
    for file in "engine/$room"/*.c; do
        object=("$build"/CMakeFiles/*.dir/"$file.o")
        [ -e "$object" ] && echo "$object" || fail "$file was not built in $build"
    done >"$work/$room/objects"
    xargs -r nm -g --defined-only <"$work/$room/objects" 2>/dev/null | awk 'NF == 3 { print $3 }' |
        sort -u >"$work/$room/defined"
}

check_symbols() {
    local room lower symbol object kind
    for room in $ROOMS; do
        list_room "$room"
    done
    find "$work" -name defined -exec sort -u {} + >"$work/engine.defined"
    for room in $ROOMS; do
        for lower in $(may_include "engine/$room"); do
            cat "$work/${lower#engine/}/defined"
        done | sort -u >"$work/allowed"
        while read -r object symbol; do
            [[ $symbol =~ $IMPORTS || $symbol =~ $IMPORTS_OF_COMPILERS ]] && continue
            object=engine/$room/$(basename "${object%:*}" .o)
            if grep -qxF "$symbol" "$work/engine.defined"; then
                fail "$object calls $symbol(), which is in a higher room"
            else
                fail "$object imports $symbol"
            fi
        done < <(xargs -r nm -A -u <"$work/$room/objects" | awk '{ print $1, $NF }' |
            awk 'NR == FNR { known[$1] = 1; next } !($2 in known)' "$work/allowed" -)
        # Constant tables of pointers lie in .data.rel.ro, which only the loader writes.
        while read -r object kind symbol; do
            object=engine/$room/$(basename "${object%:*}" .o)
            fail "$object has the writable global $symbol ($kind)"
        done < <(xargs -r nm -A -f sysv <"$work/$room/objects" | tr -d ' ' | awk -F '[:|]' '
            $4 ~ /^[DdBbCGgSs]$/ && $NF !~ /^\.data\.rel\.ro/ { print $1 ":", $4, $2 }')
    done
}

# A circle is a strongly connected component of the graph of the object files' references.
check_circles() {
    local count circle
    find "$work" -name objects -exec cat {} + | xargs nm -A -g | perl -ne '
        my ($file, $kind, $symbol) = m{\.dir/(\S+)\.o:\S*\s+(\w) (\S+)$} or next;
        $kind eq "U" ? push @{$uses{$file}}, $symbol : ($home{$symbol} = $file);
        END {
            for my $from (keys %uses) {
                my @next = $from;
                while (my $file = pop @next) {
                    push @next, grep { $_ && !$reaches{$from}{$_}++ } @home{@{$uses{$file}}};
                }
            }
            for my $file (sort keys %reaches) {
                my @circle = sort grep { $reaches{$_}{$file} } keys %{$reaches{$file}};
                print scalar @circle, " @circle\n" if @circle && $circle[0] eq $file;
            }
        }' >"$work/circles"
    while read -r count circle; do
        [ "$count" -le "$CIRCLE_FILES_MAX" ] ||
            fail "$count files call each other in a circle: $circle"
    done <"$work/circles"
}

# Prints "caller callee symbol" for the sources outside the engine that this build has compiled.
# Names of files are unique. What the host lends the engine, every program defines for itself.
calls_outside() {
    # The preloaded library defines names of the C library, but no program here is linked with it.
    find sim harness reports server -name '*.c' ! -name main.c ! -path '*/preload/*' \
        >"$work/sources"
    find "$build"/{CMakeFiles,harness,server} -name '*.c.o' | xargs -r nm -A -g | perl -e '
        open my $sources, "<", shift or die;
        my %path = map { chomp; m{([^/]*)$} => $_ } <$sources>;
        while (<STDIN>) {
            my ($tail, $name, $kind, $symbol) = m{\.dir/(\S*?([^/]*))\.o:\S*\s+(\w) (\S+)$} or next;
            my $file = $path{$name};
            # A source that has moved leaves its old object behind.
            next if !$file || $file !~ /\Q$tail\E$/ || $symbol =~ /^host_(memory_|check_failed)/;
            $kind eq "U" ? ($used{$file}{$symbol} = 1) : ($defined{$symbol} = $file);
        }
        for my $file (sort keys %used) {
            $defined{$_} and print "$file $defined{$_} $_\n" for sort keys %{ $used{$file} };
        }
    ' "$work/sources"
}

check_calls_outside() {
    local caller callee symbol
    local -A allowed
    calls_outside >"$work/calls_outside"
    while read -r caller callee symbol; do
        : "${allowed[${caller%/*}]:= $(may_include "${caller%/*}" | tr '\n' ' ')}"
        [[ ${allowed[${caller%/*}]} = *" ${callee%/*} "* ]] ||
            fail "$caller calls $symbol(), which is in a higher folder: $callee"
    done <"$work/calls_outside"
}

check_procedures() {
    local use
    local calls='socket|connect|open|poll|u?sleep|time|clock_gettime|pthread_.*|_?exit|isatty'
    calls+='|std(out|err)|puts|putchar|(__)?printf(_chk)?|redis(Connect|GetReply|v?Append).*'
    for use in $(find "$build/server" -path '*/dunlin_procedures.dir/*.o' | xargs nm -A -u |
        awk -v calls="^($calls)$" '$NF ~ calls { sub(/.*\//, "", $1); print $1 $NF }'); do
        fail "a procedure does not go through its tool: $use"
    done
}

check_includes
check_doors
check_owners
check_gc_interface
check_private_replica
check_cycles
check_floating_point
check_symbols
check_circles
check_calls_outside
check_procedures
if [ "$failures" -gt 0 ]; then
    echo "purity: $failures broken rule(s)" >&2
    exit 1
fi
echo "purity: all rules hold"
