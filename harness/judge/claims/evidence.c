#include "harness/judge/claims/evidence.h"

#include "harness/judge/claims/claims_internal.h"

void rises_note(struct rises *rises, uint64_t at, uint64_t value) {
    if (value > rises_by(rises, at))
        *LIST_ADD(rises) = (struct rise){at, value};
}

uint64_t rises_by(const struct rises *rises, uint64_t at) {
    uint32_t count = rises->count;
    while (count > 0 && rises->items[count - 1].at > at)
        count--;
    return count == 0 ? 0 : rises->items[count - 1].value;
}

/* --- the record ------------------------------------------------------------------------------- */

void evidence_deinit(struct evidence *evidence, uint32_t partition_count) {
    for (uint32_t i = 0; evidence->partitions != NULL && i < partition_count; i++)
        LIST_DEINIT(&evidence->partitions[i].sessions);
    memory_release(evidence->partitions);
    LIST_DEINIT(&evidence->promises_synced);
    LIST_DEINIT(&evidence->promises_told);
    LIST_DEINIT(&evidence->clearances);
}

struct partition_evidence *evidence_of(struct claims *claims, uint32_t node, uint32_t partition) {
    struct evidence *evidence = &claims->nodes[node].evidence;
    if (evidence->partitions == NULL)
        evidence->partitions =
            memory_allocate_zeroed(claims->ledger->partition_count, sizeof *evidence->partitions);
    return &evidence->partitions[partition];
}

/* The disk may be from any earlier time, and the store reports again what is still damaged. */
void evidence_note_start(struct claims *claims, uint32_t node) {
    struct evidence *evidence = &claims->nodes[node].evidence;
    evidence->process = (struct process_evidence){0};
    for (uint32_t i = 0; evidence->partitions != NULL && i < claims->ledger->partition_count; i++) {
        evidence->partitions[i].may_know = evidence->partitions[i].proved;
        evidence->partitions[i].damaged_at = evidence->partitions[i].repaired = 0;
    }
}

void evidence_note_damage(struct claims *claims, uint32_t node, uint32_t partition) {
    struct partition_evidence *evidence = evidence_of(claims, node, partition);
    evidence->damaged_at = claims_now(claims);
    evidence->may_know.value = evidence->repaired = 0;
}

static struct completed_session *session_with(struct partition_evidence *evidence, uint32_t peer) {
    for (uint32_t i = 0; i < evidence->sessions.count; i++) {
        if (evidence->sessions.items[i].peer == peer)
            return &evidence->sessions.items[i];
    }
    *LIST_ADD(&evidence->sessions) = (struct completed_session){.peer = peer};
    return &evidence->sessions.items[evidence->sessions.count - 1];
}

void evidence_note_session(struct claims *claims, uint32_t node, uint32_t peer,
                           uint32_t partition) {
    if (claims->sample_keys[partition] != 0)
        session_with(evidence_of(claims, node, partition), peer)->begun =
            claims->nodes[node].sessions_begun[peer];
}

void evidence_note_giving(struct claims *claims, uint32_t node, uint32_t peer, uint32_t partition) {
    if (claims->sample_keys[partition] != 0)
        session_with(evidence_of(claims, node, partition), peer)->gave =
            claims->nodes[node].sessions_begun[peer];
}

/* --- what follows from it --------------------------------------------------------------------- */

bool evidence_roles(const struct claims *claims, uint32_t node, uint32_t partition,
                    struct roles *roles) {
    uint32_t first = claims->sample_keys[partition];
    return first != 0 && claims_roles(claims, node, first - 1, roles) &&
           node_set_has(roles->owners, node);
}

uint64_t evidence_adopted_at(const struct claims *claims, uint32_t node, uint64_t version) {
    const struct claimant *claimant = &claims->nodes[node];
    for (uint32_t i = 0; i < claimant->adoptions.count; i++) {
        if (claimant->adoptions.items[i].version >= version)
            return claimant->adoptions.items[i].at;
    }
    return claimant->started_at;
}

struct completed_session evidence_oldest_session(struct claims *claims, uint32_t node,
                                                 uint32_t partition, struct node_set replicas) {
    struct completed_session oldest = {.peer = node, .begun = claims_now(claims)};
    for (uint32_t peer = 0; node_set_next(replicas, &peer); peer++) {
        if (peer == node || !claims_relies_on(claims, node, peer))
            continue;
        struct completed_session last = *session_with(evidence_of(claims, node, partition), peer);
        oldest = last.begun < oldest.begun ? last : oldest;
    }
    return oldest;
}

bool evidence_has_given(struct claims *claims, uint32_t node, uint32_t partition,
                        struct node_set replicas, uint64_t since) {
    for (uint32_t peer = 0; node_set_next(replicas, &peer); peer++) {
        if (peer == node || !claims_relies_on(claims, node, peer))
            continue;
        const struct completed_session *last =
            session_with(evidence_of(claims, node, partition), peer);
        if (larger_of(last->begun, last->gave) < since)
            return false;
    }
    return true;
}

uint64_t evidence_open_loss(struct claims *claims, uint32_t node, uint32_t partition,
                            const struct roles *roles) {
    uint64_t lost_at = larger_of(evidence_of(claims, node, partition)->damaged_at,
                                 truth_known_loss_at(claims->history, node));
    bool is_open = lost_at > truth_map_changed_at(claims->history) &&
                   lost_at < claims_now(claims) && /* the belief may be from earlier in the step */
                   evidence_oldest_session(claims, node, partition, roles->was).begun < lost_at;
    return is_open ? lost_at : 0;
}
