/* causal: dots, version vectors and the timestamps of a hybrid logical clock.
 *
 * A dot names one write of one key: (actor, counter). An actor is a replica for as long as it can
 * vouch for every dot that it gave; whenever it may have lost data, it draws a new actor. A version
 * vector says, for each actor, up to which counter the key's writes are known. That can be one
 * number, because an actor holds all of its own writes.
 *
 * Source: Preguica et al., "Brief announcement: efficient causality tracking in distributed storage
 * systems with dotted version vectors", PODC 2012; Kulkarni et al., "Logical physical clocks",
 * OPODIS 2014, for the timestamps.
 */
#ifndef DUNLIN_DATA_CAUSAL_H
#define DUNLIN_DATA_CAUSAL_H

#include "engine/base/bytes.h"
#include "engine/base/units.h"

struct dot {
    uint64_t actor;
    uint64_t counter; /* from 1 */
};

/* Those of one actor from `first` to `last`. */
struct dots {
    uint64_t actor;
    uint64_t first, last;
};

/* The name of a new actor: the second of its birth, by its node's clock and rounded up, and 32 bits
 * of `random`. */
uint64_t actor_new(struct wall_time born, uint64_t random);

/* A hybrid logical timestamp: milliseconds in the high 48 bits, a logical counter in the low 16. */
struct timestamp {
    uint64_t value;
};
enum { TIMESTAMP_LOGICAL_BITS = 16 };

/* The second that is in the actor's name. */
struct timestamp actor_birth(uint64_t actor);

enum { VECTOR_ENTRIES_MAX = 256, VECTOR_GAPS_MAX = 512 };

/* A set of dots: for each actor all up to a counter, except the gaps.
 *
 *     A:9 B:3 without A:5..7  =  A:1..4 A:8 A:9 B:1..3
 *
 * Dots are sorted by actor, actors are distinct, counters are above 0. Gaps are sorted too, do not
 * touch, and each lies below its actor's counter. So a set has only one form. An empty vector is
 * one after vector_clear(), or the zero value.
 *
 * When a client has seen a blind write, its vector also has a reach. The blind write superseded
 * everything that was as old, and the client's next write must not bring that back (object.h). */
struct version_vector {
    uint32_t count, gap_count;
    struct timestamp reach; /* 0: none */
    /* Of a client's context: the greatest timestamp that it has seen. Its next write is later, so a
     * tombstone outlives what it deletes. Only the token encodes it (context.h). */
    struct timestamp latest;
    struct dot dots[VECTOR_ENTRIES_MAX];
    struct dots gaps[VECTOR_GAPS_MAX];
};

static inline void vector_clear(struct version_vector *vector) {
    vector->count = vector->gap_count = 0;
    vector->reach.value = vector->latest.value = 0;
}
void vector_copy(struct version_vector *to, const struct version_vector *from);
/* 0 when the actor is unknown. */
uint64_t vector_counter(const struct version_vector *vector, uint64_t actor);
bool vector_has_gap(const struct version_vector *vector, struct dot dot);
static inline bool vector_covers(const struct version_vector *vector, struct dot dot) {
    return vector_counter(vector, dot.actor) >= dot.counter &&
           (vector->gap_count == 0 || !vector_has_gap(vector, dot));
}
/* Adds these dots, and none between them and what was known. False when there is no room. */
MUST_USE bool vector_add(struct version_vector *vector, struct dots added);
/* Raises the actor's counter to at least dot.counter, and closes the gap at the dot. False when
 * there is no room. */
MUST_USE bool vector_raise(struct version_vector *vector, struct dot dot);
/* Takes out a dot that the vector covers. False when there is no room for the gap. */
MUST_USE bool vector_remove(struct version_vector *vector, struct dot dot);
/* Takes out dots until so few gaps are left, if each actor may have one. Those between the lowest
 * gaps of an actor go first. */
void vector_shorten(struct version_vector *vector, uint32_t gaps_max);
/* vector := the union of both; its reach stays. When that does not fit, returns false and leaves
 * the vector unchanged. */
MUST_USE bool vector_join(struct version_vector *vector, const struct version_vector *other);
/* True when left covers everything that right covers. */
bool vector_descends(const struct version_vector *left, const struct version_vector *right);

/*     varint count << 2 | has a reach << 1 | has gaps, (actor u64, varint counter)*
 *     [, varint count, gap*] [, reach u64]
 *     gap = varint place of the actor, varint counter
 *         | varint place + number of actors, varint first counter, varint last - first */
void vector_encode(const struct version_vector *vector, struct buffer *to);
/* How many bytes vector_encode() appends. */
size_t vector_size(const struct version_vector *vector);
/* Only `count` times (actor u64, varint counter): a vector without gaps and reach. */
MUST_USE bool vector_decode_entries(struct reader *from, uint64_t count,
                                    struct version_vector *vector);
/* False on bytes that vector_encode() cannot have made (order, zero counters, too many). */
MUST_USE bool vector_decode(struct reader *from, struct version_vector *vector);

static inline bool timestamp_is_later(struct timestamp left, struct timestamp right) {
    return left.value > right.value;
}
static inline struct timestamp timestamp_later(struct timestamp left, struct timestamp right) {
    return left.value > right.value ? left : right;
}
static inline struct timestamp timestamp_earlier(struct timestamp left, struct timestamp right) {
    return left.value < right.value ? left : right;
}

/* That of a write so long after this time of day. */
struct timestamp timestamp_of(struct wall_time wall, uint64_t milliseconds_later);
/* By how many milliseconds the timestamp is ahead of this time of day; 0 when it is not. */
uint64_t timestamp_lead(struct timestamp at, struct wall_time wall);

struct logical_clock {
    struct timestamp last;
    struct timestamp floor; /* every clock of the cluster has shown it; never above `last` */
};

/* Gives a timestamp greater than every one given or observed before. */
struct timestamp logical_clock_tick(struct logical_clock *clock, struct wall_time wall);
/* The same, and greater than `seen`. When `seen` lies too far ahead to be observed, the clock does
 * not follow it. */
struct timestamp logical_clock_tick_behind(struct logical_clock *clock, struct timestamp seen,
                                           struct wall_time wall);
/* Gives the timestamp right after `seen`, whatever time it is. */
struct timestamp logical_clock_follow(struct logical_clock *clock, struct timestamp seen,
                                      struct wall_time wall);
/* Notes a timestamp from another node. Ignores one that is more than a day ahead of both `wall`
 * and the floor, so that a broken clock does not drag the cluster along. */
void logical_clock_observe(struct logical_clock *clock, struct timestamp seen,
                           struct wall_time wall);
/* The clock follows a floor however far ahead it is, unless no clock can have shown it. */
void logical_clock_raise_floor(struct logical_clock *clock, struct timestamp floor);

#endif
