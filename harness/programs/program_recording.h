/* program_recording: all that the programs of one run did, from which it replays.
 * In its file, numbers are varints, and texts have their size before them:
 *
 *     "DUNLIN-PROGRAMS\n"  version  release  scenario  seed  epoch  interactive  hash  entries
 *     and a checksum of all that, in 8 bytes.          An entry:  turn  kind  number  bytes
 *
 *     program_recording_begin(&recording, scenario, seed);
 *     program_recording_add(&recording, RECORDED_BYTES, connection, bytes);
 *     while (program_recording_next(&recording, &position, turn, &entry)) ...
 */
#ifndef DUNLIN_HARNESS_PROGRAM_RECORDING_H
#define DUNLIN_HARNESS_PROGRAM_RECORDING_H

#include "harness/base/release_stamp.h"
#include "harness/scenario/scenario.h"

enum { RECORDED_MEBIBYTES_MAX = 128 };

/* These numbers are stored. */
enum recorded_kind {
    RECORDED_OPEN,    /* a connection to this node; they are numbered from 1 in each process */
    RECORDED_BYTES,   /* on this connection */
    RECORDED_CLOSE,   /* of this connection */
    RECORDED_OUTPUT,  /* a line */
    RECORDED_SLEEP,   /* until this virtual time, or until there is news */
    RECORDED_EXIT,    /* with this status of waitpid() */
    RECORDED_REFUSAL, /* the process cannot be served, and why */
    RECORDED_NOTE,    /* this enum program_note */
    RECORDED_KINDS,
};

struct recorded_entry {
    enum recorded_kind kind;
    uint64_t number;
    struct bytes bytes; /* borrowed until the next program_recording_add() */
};

struct program_recording {
    uint64_t seed;
    bool is_interactive; /* the program has the terminal, and no deadline */
    uint64_t hash;       /* of the run; 0: a check has ended it */
    uint64_t turn;       /* the turn that new entries belong to */
    struct release_stamp made_by;
    struct buffer entries;
};

/* If a program has wall time, this also sets the scenario's clocks to the time of day. */
void program_recording_begin(struct program_recording *recording, struct scenario *scenario,
                             uint64_t seed);
void program_recording_deinit(struct program_recording *recording);
void program_recording_add(struct program_recording *recording, enum recorded_kind kind,
                           uint64_t number, struct bytes bytes);
/* False when the turn has no more entries. */
bool program_recording_next(const struct program_recording *recording, size_t *position,
                            uint64_t turn, struct recorded_entry *entry);

/* Saves into a run's directory, which only its owner can then enter. Prints why it fails. */
bool program_recording_save(const struct program_recording *recording,
                            const struct scenario *scenario, const char *directory);
/* `path` is the file, or its directory. */
bool program_recording_is_at(const char *path);
/* Returns the recording's scenario, or null with the reason in `problem`. */
struct scenario *program_recording_load(struct program_recording *recording, const char *path,
                                        struct buffer *problem);

#endif
