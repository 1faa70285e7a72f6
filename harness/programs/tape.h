/* tape: all that the programs of one run did, from which it replays. The manual calls the file a
 * recording. Numbers are varints, and texts have their size before them:
 *
 *     "DUNLIN-PROGRAMS\n"  version  release  scenario  seed  epoch  interactive  hash  entries
 *     and a checksum of all that, in 8 bytes.          An entry:  turn  kind  number  bytes
 *
 *     tape_begin(&tape, scenario, seed);
 *     tape_add(&tape, TAPE_BYTES, connection, bytes);
 *     while (tape_next(&tape, &position, turn, &entry)) ...
 */
#ifndef DUNLIN_HARNESS_TAPE_H
#define DUNLIN_HARNESS_TAPE_H

#include "harness/base/release_stamp.h"
#include "harness/scenario/scenario.h"

enum { TAPE_MEBIBYTES_MAX = 128 };

/* These numbers are stored. */
enum tape_kind {
    TAPE_OPEN,    /* a connection to this node; they are numbered from 1 in each process */
    TAPE_BYTES,   /* on this connection */
    TAPE_CLOSE,   /* of this connection */
    TAPE_OUTPUT,  /* a line */
    TAPE_SLEEP,   /* until this virtual time, or until there is news */
    TAPE_EXIT,    /* with this status of waitpid() */
    TAPE_REFUSAL, /* the process cannot be served, and why */
    TAPE_KINDS,
};

struct tape_entry {
    enum tape_kind kind;
    uint64_t number;
    struct bytes bytes; /* borrowed until the next tape_add() */
};

struct tape {
    uint64_t seed;
    bool is_interactive; /* the program has the terminal, and no deadline */
    uint64_t hash;       /* of the run; 0: a check has ended it */
    uint64_t turn;       /* that new entries belong to */
    struct release_stamp made_by;
    struct buffer entries;
};

/* If a program has wall time, it sets the scenario's clocks to the time of day. */
void tape_begin(struct tape *tape, struct scenario *scenario, uint64_t seed);
void tape_deinit(struct tape *tape);
void tape_add(struct tape *tape, enum tape_kind kind, uint64_t number, struct bytes bytes);
/* False when the turn has no more. */
bool tape_next(const struct tape *tape, size_t *position, uint64_t turn, struct tape_entry *entry);

/* Into a run's directory, which only its owner can enter from then on. Says why it fails. */
bool tape_save(const struct tape *tape, const struct scenario *scenario, const char *directory);
/* `path` is the file, or its directory. */
bool tape_is_at(const char *path);
/* Returns its scenario; null: `problem` says why not. */
struct scenario *tape_load(struct tape *tape, const char *path, struct buffer *problem);

#endif
