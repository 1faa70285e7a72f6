/* agreement_message: the payload of the messages with which members agree on a map.
 *
 *     +----------------+----------+------------+--------+----------+----------+-----+
 *     | version varint | life u64 | digest u64 | ballot | promised | accepted | map |
 *     +----------------+----------+------------+--------+----------+----------+-----+
 *      version    PREPARE to ACCEPTED: of the map that is being chosen; else of the map it tells of
 *      life       of the sender
 *      digest     of that map: only in KNOWN
 *      ballot     the attempt that this message belongs to
 *      promised   by a voter: the greatest ballot that it heard of. Greater than `ballot`: refused
 *      accepted   by a voter: the ballot with which it accepted `map`
 *      map        the rest: the bytes of a cluster_map, or nothing
 *
 * Every kind has all of these, and leaves empty what it does not need.
 * A ballot is a round as varint and, unless that is 0, the proposer's id and life.
 *
 *     struct agreement_message message = {.version = 8, .ballot = ballot};
 *     agreement_message_encode(&message, &payload);
 *     if (!agreement_message_decode(payload, &message)) -> malformed
 */
#ifndef DUNLIN_CLUSTER_AGREEMENT_MESSAGE_H
#define DUNLIN_CLUSTER_AGREEMENT_MESSAGE_H

#include "engine/base/bytes.h"

/* A round grows by one with each attempt, so no real one comes near this; and a proposer must have
 * room for a greater one. */
static const uint64_t BALLOT_ROUND_MAX = (uint64_t)1 << 62;

/* Round 0: none. The member's life makes it unique even when the member has lost its disk. */
struct ballot {
    uint64_t round;
    uint64_t member;
    uint64_t life;
};

struct agreement_message {
    uint64_t version;
    uint64_t life;
    uint64_t digest;
    struct ballot ballot, promised, accepted;
    struct bytes map; /* decoded: borrowed from the payload, and not looked at */
};

/* < 0, 0 or > 0 */
int ballot_compare(struct ballot left, struct ballot right);
void ballot_encode(struct ballot ballot, struct buffer *to);
struct ballot ballot_decode(struct reader *from);

void agreement_message_encode(const struct agreement_message *message, struct buffer *to);
MUST_USE bool agreement_message_decode(struct bytes payload, struct agreement_message *message);

#endif
