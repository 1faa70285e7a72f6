/* repeated_work: the oracle that bounds the work of repair by the work that is needed.
 *
 *     n1 --hint, page of entries, batch of a session--> n2       a delivery of each object in it
 *
 * An object may come once from each sender, who cannot always know that another was quicker. It
 * comes *again* when the same process has delivered the same bytes to the same process before,
 * while the key had the same replicas, and the ledger shows that the receiver has it. That reveals
 * work that restarts from the beginning over and over, whatever the cause.
 *
 * Deliveries are read from the wire, and no node is asked.
 *
 *     repeated_work_note_link(&work, sender);
 *     repeated_work_hear(&work, sender, &message, now);          // before the receiver's step
 */
#ifndef DUNLIN_HARNESS_REPEATED_WORK_H
#define DUNLIN_HARNESS_REPEATED_WORK_H

#include "engine/cluster/peer_message.h"
#include "harness/judge/ledger.h"

enum {
    /* A hint, a whole tree and the comparison after it may each bring one object. */
    REPEATS_PER_OBJECT = 2,
    /* A closed link loses acknowledgements: of two windows of hints, or of a session's batch. */
    REPEATS_PER_LINK = 64,
};

struct work_from {
    uint64_t objects, repeats, links;
};

/* The deliveries to one receiving process. */
struct repeated_work {
    const struct ledger *ledger;
    uint32_t node;
    struct id_map delivered;   /* a set of hashes */
    struct work_from *senders; /* by node */
};

void repeated_work_init(struct repeated_work *work, const struct ledger *ledger, uint32_t node);
void repeated_work_deinit(struct repeated_work *work);
void repeated_work_note_link(struct repeated_work *work, uint32_t sender);
/* Whether the frame may carry objects of a repair. The frame must include its kind. */
bool repeated_work_concerns(struct bytes frame);
void repeated_work_hear(struct repeated_work *work, uint32_t sender,
                        const struct peer_message *message, struct instant now);

#endif
