/* body: what updates have done to one generation of a key (generation.h).
 *
 *     +---------+--------------------+-------------------+--------------+--------+
 *     | type u8 | deadline_at varint | [deadline varint] | count varint | share* |
 *     +---------+--------------------+-------------------+--------------+--------+
 *     share = actor u64, timestamp u64, sum u64           sorted by actor; at least one
 *
 * Each actor that has updated the generation has a share: the timestamp of its last update, and
 * the sum of all its increments. An actor holds all of its own updates, so of two copies of a
 * share the later one contains the other. The deadline is there if `deadline_at` is not 0, and the
 * later of two counts. So bodies form a join semilattice, and nothing is ever added twice.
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
#include "engine/data/causal.h"

/* Other types are refused. They may put more behind the shares. */
enum body_type {
    BODY_STRING,  /* the sibling's value is what a client wrote */
    BODY_COUNTER, /* an increment has founded the generation; its value is empty */
};

struct body_share {
    uint64_t actor;
    struct timestamp at;
    uint64_t sum; /* in two's complement: it wraps */
};

struct body {
    enum body_type type;
    struct timestamp deadline_at; /* of the update that set or cleared the deadline; 0: none has */
    uint64_t deadline;            /* 0: it was cleared */
    size_t share_count;
    const uint8_t *shares; /* encoded and borrowed: see body_share() */
};

bool body_is_valid(struct bytes encoded);
/* Of valid bytes, or of none. */
struct body body_of(struct bytes encoded);
struct body_share body_share(const struct body *body, size_t index);
/* With a timestamp of 0 if the actor has none. */
struct body_share body_share_of(const struct body *body, uint64_t actor);
uint64_t body_sum(const struct body *body);
/* The timestamp of the last update; 0 when there is none. */
struct timestamp body_latest(const struct body *body);

/* One of the two, or new bytes in `arena`. */
struct bytes body_join(struct bytes left, struct bytes right, struct arena *arena);
/* Encodes the body, with `share` in place of its actor's earlier one. */
struct bytes body_with_share(const struct body *body, struct body_share share, struct arena *arena);

#endif
