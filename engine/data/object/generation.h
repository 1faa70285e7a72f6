/* generation: what an object shows at a time of day, and how updates change it.
 *
 * A sibling that is no tombstone is one generation of its key. SET begins a generation. INCR and
 * EXPIRE are updates: they make no sibling, but change the body of one (body.h). An increment of
 * an absent key founds a generation, a counter. Counters that were founded concurrently stand side
 * by side, and readers add them. docs/internals/expiry.md has the reasons.
 *
 * Only this module compares a deadline with a clock, and the caller says what time it is.
 *
 *     struct key_view view;
 *     object_view(&object, node->wall, &view);              // GET, EXISTS, TTL
 *
 *     struct updater updater = {.object = &object, .arena = &arena, .actor = actor, ...};
 *     int64_t sum;
 *     if (updater_increment(&updater, 5, &sum) == UPDATE_DONE) ...
 */
#ifndef DUNLIN_DATA_GENERATION_H
#define DUNLIN_DATA_GENERATION_H

#include "engine/data/object/object.h"

/* A deadline is a time of day in milliseconds since 1970. */
enum { DEADLINE_NONE = 0 };
enum { COUNTER_DIGITS_MAX = 20 }; /* -9223372036854775808 */

/* Reads an integer as Redis does: no plus sign, spaces or leading zeros. */
MUST_USE bool counter_parse(struct bytes text, int64_t *number);

/* The deadline that counts: that of the latest update, or else that of the write. */
uint64_t sibling_deadline(const struct sibling *sibling);
/* As in Redis, a generation still lives in the millisecond of its deadline. */
bool sibling_has_expired(const struct sibling *sibling, struct wall_time now);
/* Whether the sibling is no tombstone, is not hidden, and has not expired. */
bool sibling_lives(const struct sibling *sibling, struct wall_time now);
/* The value with this generation's own increments, whatever stands beside it. */
struct bytes sibling_value(const struct sibling *sibling, uint8_t digits[COUNTER_DIGITS_MAX]);

/* Not to be copied: `value` may point into `digits`. */
struct key_view {
    uint32_t value_count; /* as DGET would list them; 0: the key is absent */
    enum value_type type;
    struct bytes value; /* what GET shows, or a collection */
    uint64_t deadline;  /* the latest of all live generations; DEADLINE_NONE if one has none */
    uint8_t digits[COUNTER_DIGITS_MAX];
};

/* The object must be settled. It may have been through object_present(). */
void object_view(const struct object *object, struct wall_time now, struct key_view *view);
bool object_exists(const struct object *object, struct wall_time now);

/* Turns an object into plain values for a reader, so that object_winner(), object_live_count() and
 * the siblings' values say what object_view() says. Expired generations become tombstones, sums
 * become digits in `arena`, counters are added to the winner and become tombstones, and
 * `expires_at_milliseconds` is the deadline that counts. The result must never be stored. */
void object_present(struct object *object, struct wall_time now, struct arena *arena);

enum update_status {
    UPDATE_DONE,
    UPDATE_ABSENT,      /* no generation lives */
    UPDATE_NOT_INTEGER, /* the key holds another string */
    UPDATE_OVERFLOW,
    UPDATE_FULL, /* there is no room for another sibling, or no later timestamp */
};

/* One step of an owner on one key: any number of updates, stored together. Whatever
 * does not return UPDATE_DONE has changed nothing. The object stays settled. */
struct updater {
    struct object *object;
    struct arena *arena; /* holds new bodies for as long as the object is used */
    uint64_t actor;
    uint64_t counter;     /* the least counter of a new dot */
    struct timestamp at;  /* of the next change: later than object_last_change() */
    struct wall_time now; /* decides what has expired */
    /* How long a new share takes updates. 0: for ever, which is all that version 7 can store. */
    uint64_t window_milliseconds;
    struct timestamp known; /* see body_fold() */

    /* What came of it. */
    struct dot minted; /* of the counter that was founded; counter 0: none */
    struct dot last;   /* of the last update: (actor, timestamp); counter 0: none */
    bool has_folded;
};

/* Adds to the value that GET shows, and keeps its deadline. Founds a counter if none lives. */
MUST_USE enum update_status updater_increment(struct updater *updater, int64_t delta, int64_t *sum);
/* Gives every live generation this deadline, or DEADLINE_NONE. The caller judges NX, XX, GT and LT
 * by object_view(). */
MUST_USE enum update_status updater_set_deadline(struct updater *updater, uint64_t deadline);

#endif
