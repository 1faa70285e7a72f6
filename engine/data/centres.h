/* centres: how many replicas of a key lie in each data centre.
 *
 *     n: {east: 3, west: 2}       in a file; here by the names of the data centres
 *     n: 3                        anywhere: no entry at all
 *
 *     struct centres centres;
 *     if (centres_parse(bytes_of_text("{east: 3, west: 2}"), &centres))
 *         -> centres_total(&centres) 5, centres_n(&centres, bytes_of_text("west")) 2
 */
#ifndef DUNLIN_DATA_CENTRES_H
#define DUNLIN_DATA_CENTRES_H

#include "engine/base/bytes.h"
#include "engine/data/replicas.h"

enum { CENTRES_MAX = REPLICAS_MAX, CENTRE_REPLICAS_MAX = REPLICAS_MAX };

/* Where those replicas must be that a read or a write waits for. */
enum quorum_place {
    QUORUM_ANYWHERE,
    QUORUM_LOCAL, /* most of those in the data centre of the node that was asked */
    QUORUM_EACH,  /* most of those in each data centre */
    QUORUM_PLACES,
};

struct centre {
    struct bytes name;
    uint8_t n; /* at least 1 */
};

struct centres {
    struct centre list[CENTRES_MAX]; /* by name */
    uint8_t count;                   /* 0: the replicas may be anywhere */
};

/* "east: 3, west: 2", with or without braces. Data centres without replicas are left out. False
 * when the text is something else, or there are too many. The names are borrowed from the text. */
MUST_USE bool centres_parse(struct bytes text, struct centres *centres);
/* "{east: 3, west: 2}" */
void centres_append(struct buffer *to, const struct centres *centres);

/* count u8, then each: name, n u8 */
void centres_encode(const struct centres *centres, struct buffer *to);
void centres_decode(struct reader *from, struct centres *centres);

/* There must be fewer than CENTRE_REPLICAS_MAX so far. The name is borrowed. */
void centres_add_replica(struct centres *centres, struct bytes name);
uint32_t centres_total(const struct centres *centres);
/* 0 when the data centre is not among them. */
uint8_t centres_n(const struct centres *centres, struct bytes name);
bool centres_equal(const struct centres *left, const struct centres *right);
/* Whether one of them has, in every data centre, at least as many replicas as the other. */
bool centres_nest(const struct centres *left, const struct centres *right);

/* Why a cluster below version 14 cannot have keyspaces that do not nest. */
extern const char CENTRES_DO_NOT_NEST[];
/* "there are only 2 hosts in data centre west, for 3 replicas" */
void centres_complain(struct buffer *problem, const struct centre *centre, uint32_t hosts);

/* More than half of them. */
static inline uint8_t most_of(uint32_t replicas) {
    return (uint8_t)(replicas / 2 + 1);
}
/* How many replicas a read or a write waits for at least, wherever it was asked for. */
uint8_t centres_quorum(const struct centres *centres, enum quorum_place place);

#endif
