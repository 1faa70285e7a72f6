/* themes: settings, faults and histories that belong together.
 *
 * A bug in durability needs a slow sync, a write that must be durable and a power loss, all in one
 * run. Drawn one by one these hardly ever meet, and another repair hides most of what they break.
 * So a dense scenario has a theme, which overrides some settings, and most of its faults and
 * histories are the theme's. Everything else is drawn as usual (swarm testing: A. Groce et al.,
 * 2012).
 *
 * A history is a row of steps. A step is one of some words, each a kind of fault or one of these:
 *
 *     write, erase, look    an operation on each of the history's keys; look may read twice,
 *                           and walk over all keys
 *     merge, bulk           a write that resolves siblings; a write of a large value
 *     load                  writes to many keys
 *     any                   a fault of any kind
 *     wait                  long enough for tombstone GC, or for a move to end
 *     end                   waits until the faults so far are over
 *     -                     nothing
 *
 * `:A` and `:B` name two different nodes, `:J` one that is no founder, and `:*` all. A step that
 * begins with `+` follows within milliseconds. A fault with `[` before it lasts until its `]`.
 */
#ifndef DUNLIN_HARNESS_THEMES_H
#define DUNLIN_HARNESS_THEMES_H

#include <stdbool.h>
#include <stdint.h>

enum { THEME_SETTINGS_MAX = 12, THEME_HISTORIES_MAX = 12 };

struct theme {
    uint32_t weight;
    struct theme_setting {
        const char *path, *alternatives; /* as draft_set() takes them */
    } settings[THEME_SETTINGS_MAX];
    const char *kinds; /* of faults; null: all */
    /* "a|b": beginnings of the names of marks, for which some faults and operations wait. */
    const char *marks;
    const char *histories[THEME_HISTORIES_MAX];
    /* At most so many beside those of the histories. */
    uint32_t faults, bursts;
    uint32_t gap_milliseconds_max; /* 0: no limit */
    bool has_updates;              /* always; other themes have them now and then */
    enum theme_quorums { QUORUMS_ANY, QUORUMS_OVERLAP, QUORUMS_SLOPPY, QUORUMS_DURABLE } quorums;
    enum theme_layout { LAYOUT_ANY, LAYOUT_DATACENTRES, LAYOUT_TWO_KEYSPACES } layout;
};

extern const struct theme THEMES[];
extern const uint32_t THEME_COUNT;

#endif
