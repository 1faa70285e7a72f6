/* backup_statement: what a member says with its checkpoint about the writes that it has
 * acknowledged, and may no longer have. A backup without some members is judged by it
 * (engine/cluster/backup_risk.h). docs/formats/backup.md has the bytes.
 *
 *     *LIST_ADD(&statement.peers) = (struct stated_peer){.id = id, .is_unseen = true};
 *     backup_statement_encode(&statement, &bytes);
 *     backup_statement_deinit(&statement);
 */
#ifndef DUNLIN_DATA_BACKUP_STATEMENT_H
#define DUNLIN_DATA_BACKUP_STATEMENT_H

#include "engine/base/list.h"
#include "engine/data/object/causal.h"

struct stated_peer {
    uint64_t id;
    bool is_uncompared; /* since a restart that may have cost unsynced writes */
    bool is_unseen;     /* without last copies, since the start or since data was lost */
    /* The peer has not said whether it remembers an earlier incarnation of the member. */
    bool is_unmet;
};

/* A partition of which the member is a replica. */
struct stated_partition {
    uint16_t partition;
    bool is_in_sync;
    uint32_t first, count; /* Where the partition's preference list lies in `lists`. */
};

struct backup_statement {
    uint8_t least_w; /* of the writes that asked for less than their keyspace; 0: none did */
    struct timestamp loss_until, move_until; /* engine/node/replica/loss/hint_doubts.h */
    LIST_OF(struct stated_peer) peers; /* Only the peers about which there is something to say. */
    LIST_OF(struct stated_partition) partitions;
    LIST_OF(uint64_t) lists; /* ids of members */
};

void backup_statement_encode(const struct backup_statement *statement, struct buffer *to);
/* Deinitialize the statement either way. */
MUST_USE bool backup_statement_decode(struct bytes from, struct backup_statement *statement);
void backup_statement_deinit(struct backup_statement *statement);

#endif
