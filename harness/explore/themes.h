/* themes: the features that a draft may use, each with the settings, faults and operations that
 * exercise it.
 *
 * A bug in durability needs a slow sync, a write that must be durable and a power loss, all in one
 * run. Drawn one by one from all that there is, these hardly ever meet. So each draft switches a
 * random few themes on, and takes most of what it does from them (swarm testing: A. Groce et al.,
 * 2012). A theme names one feature; their combinations are left to chance.
 *
 * A history is a row of steps. A step is one of some words, each a kind of fault or one of these:
 *
 *     write, erase, look    an operation on each of the history's keys; look may read twice,
 *                           walk over all keys, or audit them
 *     merge, bulk           a write that resolves siblings; a write of a large value
 *     load                  writes to many keys
 *     reread                an audit that reads
 *     any                   a fault of any kind that the themes name
 *     wait                  long enough for tombstone GC, or for a move to end
 *     settle                waits until the nodes have noticed the faults that last, and audits
 *     end                   waits until the faults so far are over
 *     -                     nothing
 *
 * `:A` and `:B` name two different nodes, `:J` one that is no founder, `:L` the one whose fault
 * ended last, `:*` all, and `:R` all but A. A step that begins with `+` follows within
 * milliseconds. A fault with `[` before it lasts until its `]`, and one with `(` for a few steps,
 * or until the next `)`.
 */
#ifndef DUNLIN_HARNESS_THEMES_H
#define DUNLIN_HARNESS_THEMES_H

#include <stdint.h>

enum { THEME_SETTINGS_MAX = 6, THEME_HISTORIES_MAX = 6 };

/* What a theme asks of the parts of a draft that are drawn by code. */
enum theme_trait {
    THEME_OVERLAP = 1 << 0, /* of quorums, as are the next three */
    THEME_STRICT = 1 << 1,
    THEME_SLOPPY = 1 << 2,
    THEME_DURABLE = 1 << 3,
    THEME_DATACENTRES = 1 << 4,
    THEME_TWO_KEYSPACES = 1 << 5,
    THEME_UPDATES = 1 << 6,
    THEME_CONDITIONS = 1 << 7, /* most updates are conditional writes */
    THEME_BURSTS = 1 << 8,     /* many operations that race, and no long gaps */
    THEME_BACKUPS = 1 << 9,    /* one more follows the last fault */
    THEME_PAIRS = 1 << 10,     /* most faults of the focus hit one other node too */
    THEME_RESTARTS = 1 << 11,  /* many faults are followed by a restart of their node */
    THEME_CONSENSUS = 1 << 12, /* most keyspaces are linearizable */
};

/* A text that is null adds nothing. Alternatives are as draft_set() takes them. */
struct theme {
    uint32_t percent; /* share of the drafts that have this theme */
    unsigned traits;
    struct theme_setting {
        const char *path, *alternatives; /* a path that ends in `+` adds an entry to its list */
    } settings[THEME_SETTINGS_MAX];
    const char *kinds; /* of faults */
    /* "a|b": beginnings of the names of marks, for which some faults and operations wait. */
    const char *marks;
    const char *flow;   /* alternatives for the clients that write to fresh keys */
    const char *audits; /* alternatives for the operation of an audit */
    const char *steps;  /* that may come anywhere in a history, in any order */
    /* Only what needs more steps in one order than chance would bring together. */
    const char *histories[THEME_HISTORIES_MAX];
};

extern const struct theme THEMES[];
extern const uint32_t THEME_COUNT;

#endif
