/* changeover: the rules by which a keyspace turns `linearizable` on or off.
 *
 * A round of consensus replaces every write that it has not seen, and a plain write ignores
 * promises. So the two protocols must never write one key unaware of each other:
 *
 *     close     a replica with the joint map stores nothing more by the old protocol. It is closed
 *               when that map is on its disk, and its last rounds have ended
 *     compare   every request first reads its key from all replicas, its *witnesses*, which answer
 *               only when they are closed. Meanwhile anti-entropy compares all other keys
 *     open      when each replica has durably compared with every other, quorums are enough again
 *
 * This module knows no node, store or message. Its test tries all orders of events.
 *
 *     enum changeover_stage stage = changeover_stage_of(&replica);
 *     if (stage == CHANGEOVER_CLOSING) ...                        // the read must wait
 */
#ifndef DUNLIN_NODE_CHANGEOVER_H
#define DUNLIN_NODE_CHANGEOVER_H

#include <stdint.h>

enum changeover_stage {
    CHANGEOVER_NONE,
    CHANGEOVER_ANNOUNCED, /* The old protocol serves. A newer request must bring its map. */
    CHANGEOVER_CLOSING,
    CHANGEOVER_CLOSED,
};

/* What one replica knows about one key. */
struct changeover_replica {
    bool changes_mode, is_joint;
    uint64_t since;       /* The version of the map with which this phase began. */
    uint64_t map_durable; /* The version that survives a power loss. */
    uint32_t last_rounds; /* Rounds that have stored their value here, and still collect votes. */
};

enum changeover_stage changeover_stage_of(const struct changeover_replica *replica);

/* Sets have a bit for each place in the key's list. A replica that is given up never returns. */
uint32_t changeover_witnesses(uint32_t replicas, uint32_t given_up);

/* Outside of a changeover a key has no witnesses, and any quorum will do. */
static inline bool changeover_is_witnessed(uint32_t witnesses, uint32_t answered) {
    return (witnesses & ~answered) == 0;
}

#endif
