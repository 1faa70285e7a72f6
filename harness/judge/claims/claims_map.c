/* A Paxos vote and a version of the cluster map must be on the node's disk before it speaks of
 * them: others rely on its never forgetting them. */
#include "harness/judge/claims/claims_internal.h"

#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map.h"
#include "engine/data/node_record.h"
#include "server/text/quoting.h"

#include <inttypes.h>

/* docs/formats/node_state.md has the layout. */
void claims_note_map_record(struct claims *claims, uint32_t node, struct bytes value,
                            uint64_t sequence) {
    struct reader from = reader_of(node_record_decode(value).body);
    struct map_record record = {.sequence = sequence};
    struct buffer problem = {0};
    (void)reader_u8(&from);     /* format */
    (void)reader_u64(&from);    /* life */
    (void)reader_varint(&from); /* its own round */
    record.promised = ballot_decode(&from);
    record.accepted = ballot_decode(&from);
    struct cluster_map *map = cluster_map_decode(reader_bytes(&from), &problem);
    record.version = map == NULL ? 0 : cluster_map_contents(map)->version;
    *LIST_ADD(&claims->nodes[node].map_records) = record;
    truth_note_saved_map(claims->history, node, record.version, claims_now(claims));
    cluster_map_destroy(map);
    buffer_deinit(&problem);
}

static struct map_record durable_record(const struct claims *claims, uint32_t node) {
    const struct claimant *claimant = &claims->nodes[node];
    for (uint32_t i = claimant->map_records.count; i-- > 0;) {
        if (claimant->map_records.items[i].sequence <= claims->ledger->nodes[node].durable)
            return claimant->map_records.items[i];
    }
    return (struct map_record){0};
}

void claims_vote(struct claims *claims, uint32_t node, bool accepts,
                 const struct agreement_message *vote) {
    struct map_record record = durable_record(claims, node);
    bool refuses = ballot_compare(vote->promised, vote->ballot) > 0;
    struct ballot kept = accepts ? record.accepted : record.promised;
    if (refuses || record.version >= vote->version ||
        (record.version + 1 == vote->version && ballot_compare(kept, vote->ballot) >= 0))
        return;
    struct falsehood *falsehood = claims_refute(claims, ORACLE_DURABLE_MAP, node, NULL);
    if (falsehood == NULL)
        return;
    append_format(&falsehood->claim, "%s round %" PRIu64 " of the vote on map %" PRIu64,
                  accepts ? "accepts" : "promises", vote->ballot.round, vote->version);
    append_format(&falsehood->truth, "its disk has only round %" PRIu64 ", after map %" PRIu64,
                  kept.round, record.version);
    claims_fail(claims, ORACLE_DURABLE_MAP);
}

/* The first map follows from the settings, and need not be stored. */
void claims_map_is_durable(struct claims *claims, uint32_t node, uint64_t version) {
    uint64_t durable = durable_record(claims, node).version;
    if (version <= 1 || durable >= version)
        return;
    struct falsehood *falsehood = claims_refute(claims, ORACLE_DURABLE_MAP, node, NULL);
    if (falsehood == NULL)
        return;
    append_format(&falsehood->claim, "tells that it has map %" PRIu64, version);
    append_format(&falsehood->truth, "its disk has only map %" PRIu64, durable);
    claims_fail(claims, ORACLE_DURABLE_MAP);
}
