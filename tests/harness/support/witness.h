/* witness: what happens to the hosts of a run, as seen in the events that their programs get and
 * the effects that they give.
 *
 * Except for the accidents of disks, it asks nothing of the code that performs faults, and does not
 * read their settings. A clock was stepped when the times in the events say so; a link is blocked
 * when no bytes come out of it.
 *
 *     struct witness witness = {0};
 *     witness_attach(&witness, run);
 *     run_execute(run, four_seconds, &result);
 *     struct seen before = witness_take(&witness);        // since the last time
 *     assert_true(before.bytes[N1][N2] > 0);
 *     witness_detach(&witness);
 */
#ifndef DUNLIN_TESTS_HARNESS_WITNESS_H
#define DUNLIN_TESTS_HARNESS_WITNESS_H

#include "engine/base/id_map.h"
#include "harness/run/run.h"
#include "harness/scenario/name_set.h"

enum { WITNESS_NODES = 3 };

struct host_seen {
    uint64_t events, starts, stops, halts;
    uint64_t boot;                      /* of its machine, as its last start told */
    uint64_t shortest_gap, longest_gap; /* between two events: nanoseconds of virtual time */
    int64_t wall_ahead;                 /* of virtual time, at the last event: milliseconds */
    uint64_t wall_passed;               /* from the first event to the last: milliseconds */
    uint64_t monotonic_passed,
        passed; /* the same, by its monotonic clock and in virtual time: nanoseconds */
    uint64_t disk_failed, disk_full;
    uint64_t quickest_write;                      /* nanoseconds */
    uint64_t damages;                             /* that the node has found and told of */
    uint64_t tree_mismatches;                     /* the same */
    uint64_t restores;                            /* starts from a checkpoint that it has told of */
    uint64_t backups;                             /* of itself that it has told of */
    uint64_t copies, foreigners, outsiders;       /* refusals that it has told of */
    uint64_t reloads;
    uint64_t readers_ended;   /* clients that took no replies, as it has told */
    uint64_t short_of_memory; /* events that said so */
    uint64_t new_addresses;                       /* dials to another peer port than the first */
    uint64_t files, files_hash;                   /* what its disk listed last */
    uint64_t accidents[ACCIDENT_MISDIRECTED + 1]; /* of its disk, by kind */
};

struct seen {
    uint64_t copy_events; /* of the copy of a node */
    struct host_seen hosts[WITNESS_NODES];
    /* Each by two hosts: from, to. */
    uint64_t bytes[WITNESS_NODES][WITNESS_NODES];     /* that arrived */
    uint64_t closed[WITNESS_NODES][WITNESS_NODES];    /* connections, as `from` heard */
    uint64_t silence[WITNESS_NODES][WITNESS_NODES];   /* longest without bytes: nanoseconds */
    uint64_t travelled[WITNESS_NODES][WITNESS_NODES]; /* time of all bytes: byte x nanoseconds */
};

struct witness {
    struct run *run;
    struct seen seen;
    struct id_map peers;           /* (host, link) -> the other host, plus one */
    struct id_map writes;          /* (host, ticket) -> when it was asked for */
    uint64_t lists[WITNESS_NODES]; /* tickets */
    uint64_t first_at[WITNESS_NODES], first_wall[WITNESS_NODES], first_monotonic[WITNESS_NODES];
    uint64_t last_at[WITNESS_NODES];
    uint64_t heard_at[WITNESS_NODES][WITNESS_NODES];
    uint64_t under_way[WITNESS_NODES][WITNESS_NODES], under_way_at[WITNESS_NODES][WITNESS_NODES];
};

void witness_attach(struct witness *witness, struct run *run);
void witness_detach(struct witness *witness);
/* What was seen since the last time, and begins anew. */
struct seen witness_take(struct witness *witness);

#endif
