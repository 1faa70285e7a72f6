/* program_probe: follows what each command of a program does to its keys, and hits some commands.
 *
 * The gateway reads the keys behind each write, and keeps those replies from the program. That
 * shows the effect of any write, even of a script. A recording of such a run does not replay.
 *
 *     struct fault_injection probe = {.fault = PROBE_LOSE_REPLY};
 *     id_map_put(&probe.targets, access->place, &probe);
 *     ... a run with it in its program_options ...
 *     const struct key_access *target = probe_find(&probe, access->place);
 *     probe_deinit(&probe);
 */
#ifndef DUNLIN_HARNESS_PROBE_H
#define DUNLIN_HARNESS_PROBE_H

#include "engine/base/arena.h"
#include "engine/base/id_map.h"
#include "engine/base/list.h"
#include "harness/programs/command_shape.h"
#include "harness/programs/test_pace.h"

enum probe_fault {
    PROBE_NONE,
    PROBE_LOSE_REQUEST,
    PROBE_LOSE_REPLY,
    PROBE_PAUSE,
    PROBE_KILL,
    PROBE_STALE
};

struct key_content {
    uint64_t value;    /* a hash; 0: the key does not exist */
    uint64_t deadline; /* in milliseconds of the run; 0: none */
    uint64_t size;     /* in elements */
};

/* This names an access for the user. */
struct access_id {
    uint32_t shape;      /* a hash of name, pattern, and the name of the key's command before */
    uint32_t occurrence; /* of that shape, from 1 */
};

/* What one command does with one of its keys. */
struct key_access {
    struct access_id id;
    /* This finds the access again in a run where keys, values and other tests differ. It is a hash
     * of its test, name and pattern, and of how many such accesses came before. */
    uint64_t place;
    /* The place that a fault is aimed at. A key that is not declared is known only after its
     * command has run, so its aim is the place of the command's first key. */
    uint64_t aim;
    uint64_t connection;
    uint8_t database;
    uint32_t test; /* The index of its section in the timeline. */
    char name[SHAPE_TEXT_MAX], pattern[SHAPE_TEXT_MAX];
    uint64_t key, digest; /* hashes of the key, and of the whole command */
    uint64_t reply;       /* a hash of the reply */
    uint64_t sent_at, answered_at;
    uint32_t event; /* in the program's log */
    uint32_t next;  /* the index of the key's next access; 0: none */
    bool writes, has_one_key;
    bool is_error;
    bool is_known; /* the states are valid */
    /* Whether a transaction wrote the key in another database, where no inspection can follow. */
    bool is_out_of_sight;
    bool may_be_stale;
    bool holds_token; /* the key then holds a string that is not a number */
    bool is_hit;
    bool returns_data;   /* Whether the reply has a string in it. */
    const char *change;  /* What the write has done to the key, in words, or null. */
    bool is_handed_over; /* Whether a blocked client took at once what a write had added. */
    /* For an increment: a hash of where a command on another key has used its result, or 0. */
    uint64_t result_use;
    bool result_names_key;
    struct key_content before, after;
};

struct key_accesses {
    struct key_access *items;
    uint32_t count, capacity;
    bool ignores_tests; /* Whether key_history.h treats all accesses as those of one test. */
};

/* Times are virtual nanoseconds. */
struct fault_injection {
    enum probe_fault fault;
    struct id_map targets; /* The places of the accesses to hit. */
    uint64_t pause;
    bool describes_changes;
    uint64_t ends_at; /* the program must have ended by then; 0: any time */
    /* Unless this is 0, the run is stopped after the section with this id, or once a test has
     * failed that is not excluded. */
    uint64_t last_test;
    const struct failed_tests *excluded;
    /* Whether the run is stopped once refused commands have failed a test. */
    bool stops_if_refused;
    struct test_pace pace;

    struct key_accesses accesses; /* in the order of sending */
    struct failed_tests refusals; /* commands that Dunlin lacks or limits, with their errors */
    struct test_timeline tests;
    uint32_t lacks; /* How many commands were not offered. */
    bool flushes_in_tests;
    bool is_stopped; /* Whether one of the conditions above has ended the run. */

    struct id_map keys, counts;
    struct arena changes;
    uint32_t open_test; /* The earlier sections have been checked for a reason to stop. */
    /* The latest increment, while commands are searched for its result. */
    struct {
        uint32_t access, commands_left;
        uint64_t result;
    } increment;
};

/* Returns null if the run has not reached that place. */
const struct key_access *probe_find(const struct fault_injection *probe, uint64_t place);
void probe_deinit(struct fault_injection *probe);

#endif
