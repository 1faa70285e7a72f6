/* body: what updates have done to one generation of a key (generation.h).
 *
 *     type, deadline, base, share*                         docs/formats/objects.md has the bytes
 *
 *     actor A   [--- +3 ---]  [-------- +5 --------]       shares, each with its window
 *     actor B       [- +1 -]            [------ +2 ------]
 *               ...............|..........................> timestamps
 *               base: +4, for all shares that end by here
 *
 * A share has the timestamp of an actor's last update, and the sum of its increments. An actor
 * holds all of its own updates, so of two copies of a share the later one contains the other. When
 * its window has ended, the actor begins another share. The base stands for all shares that end by
 * its time: the later of two bases counts, and a join drops the shares that it covers. The later of
 * two deadlines counts. So bodies form a join semilattice, and nothing is ever added twice.
 *
 * Bodies stay encoded, because most are only passed on. No bytes stand for a generation that
 * nobody has updated.
 *
 *     struct bytes joined = body_join(ours, theirs, &arena);
 *     struct body body = body_of(joined);
 *     uint64_t sum = body_sum(&body);
 */
#ifndef DUNLIN_DATA_BODY_H
#define DUNLIN_DATA_BODY_H

#include "engine/base/arena.h"
#include "engine/data/object/causal.h"

/* Other types are refused. They may put more behind the shares. */
enum body_type {
    BODY_STRING,  /* the sibling's value is what a client wrote */
    BODY_COUNTER, /* an increment has founded the generation; its value is empty */
};

/* A fold leaves the newest shares, so that it stays behind what an old disk or a late clock can get
 * wrong: docs/internals/expiry.md. */
enum { BODY_SHARES_KEPT = 8 };

struct body_share {
    uint64_t actor;
    struct timestamp at;
    uint64_t sum; /* in two's complement: it wraps */
    /* The window takes no update later than this. 0: the share is of cluster version 7. */
    struct timestamp until;
};

struct body_base {
    struct timestamp until; /* 0: nothing is folded */
    uint64_t sum;
};

struct body {
    enum body_type type;
    struct timestamp deadline_at; /* of the update that set or cleared the deadline; 0: none has */
    uint64_t deadline;            /* 0: it was cleared */
    bool has_windows; /* The body has a base or a window, and needs cluster version 8. */
    struct body_base base;
    size_t share_count;
    const uint8_t *shares; /* encoded and borrowed: see body_share() */
};

bool body_is_valid(struct bytes encoded);
/* The bytes must be a valid body, or empty. */
struct body body_of(struct bytes encoded);
struct body_share body_share(const struct body *body, size_t index);
/* The last that the actor has begun; with a timestamp of 0 if it has none. */
struct body_share body_share_of(const struct body *body, uint64_t actor);
uint64_t body_sum(const struct body *body);
/* The timestamp of the last update; 0 when there is none. */
struct timestamp body_latest(const struct body *body);

/* Returns one of the two bodies, or new bytes in `arena`. */
struct bytes body_join(struct bytes left, struct bytes right, struct arena *arena);
/* Encodes the body, with `share` in place of its earlier copy. */
struct bytes body_with_share(const struct body *body, struct body_share share, struct arena *arena);
/* Adds old shares to the base. The body must hold every update up to `known`, and no actor may make
 * another that early. Returns `encoded` if there is nothing to fold. */
struct bytes body_fold(struct bytes encoded, struct timestamp known, struct arena *arena);

#endif
