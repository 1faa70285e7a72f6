/* The evidence for beliefs about time: a promise, a known time, a watermark, a cutoff. */
#include "harness/judge/claims/claims_internal.h"

#include "engine/data/node_record.h"
#include "harness/judge/oracles/oracle_updates.h"

/* Timestamps as claims_append_timestamp() shows them, without their counter. */
static double in_seconds(const struct claims *claims, struct timestamp at) {
    double epoch = (double)claims->history->scenario->world.epoch.milliseconds;
    return at.value == 0 ? 0 : ((double)(at.value >> TIMESTAMP_LOGICAL_BITS) - epoch) / 1e3;
}

/* A node with an older map still counts a member that those with the newest leave out. */
static bool is_member(const struct claims *claims, uint32_t node, uint32_t other) {
    return claims_relies_on(claims, node, other) && claims->history->members[other].gone == 0 &&
           !node_set_has(claims->ledger->given_up, other);
}

/* --- promises --------------------------------------------------------------------------------- */

/* docs/formats/node_state.md has the layout. */
void evidence_note_promise_record(struct claims *claims, uint32_t node, struct bytes value,
                                  uint64_t sequence) {
    struct process_evidence *process = &claims->nodes[node].evidence.process;
    struct reader from = reader_of(node_record_decode(value).body);
    uint64_t promise = reader_u64(&from);
    if (sequence == 0) {
        rises_note(&claims->nodes[node].evidence.promises_synced, claims_now(claims), promise);
    } else if (promise > process->promise.value) {
        process->promise.value = promise;
        process->promised = sequence;
    }
}

void evidence_note_sync(struct claims *claims, uint32_t node, uint64_t durable) {
    struct evidence *evidence = &claims->nodes[node].evidence;
    if (evidence->process.promised == 0 || durable < evidence->process.promised)
        return;
    rises_note(&evidence->promises_synced, claims_now(claims), evidence->process.promise.value);
    evidence->process.promised = 0;
}

/* --- known ------------------------------------------------------------------------------------ */

/* A replica that has lost data may have passed a write to one that was compared already. So once a
 * session has met it after the loss, those from before the loss count no more. */
static bool is_void(struct claims *claims, uint32_t node, uint32_t partition,
                    const struct roles *roles, uint64_t since, enum learning learning) {
    for (uint32_t other = 0; node_set_next(roles->owners, &other); other++) {
        uint64_t met = evidence_oldest_session(claims, node, partition, node_set_of(other)).begun;
        uint64_t lost = larger_of(claims->nodes[other].started_at,
                                  evidence_of(claims, other, partition)->damaged_at);
        uint64_t cleared = rises_by(&claims->nodes[other].evidence.clearances, since);
        if (lost > met || !claims_relies_on(claims, node, other))
            continue;
        if (other != node && since < lost)
            return true;
        if (learning == LEARNING_BY_ROUND &&
            cleared <
                larger_of(lost, evidence_adopted_at(claims, other, roles->standing.placed_by)))
            return true;
    }
    return false;
}

/* A node that has joined may have been no member yet, unless it is a replica. */
static struct timestamp least_promise(const struct claims *claims, uint32_t node,
                                      const struct roles *roles, uint64_t by,
                                      enum learning learning) {
    struct node_set members = roles->owners;
    struct timestamp least = {UINT64_MAX};
    if (learning == LEARNING_BY_GOSSIP)
        members = node_set_union(members,
                                 node_set_first(claims->history->scenario->cluster.founder_count));
    for (uint32_t other = 0; node_set_next(members, &other); other++) {
        const struct evidence *its = &claims->nodes[other].evidence;
        uint64_t promise = rises_by(
            learning == LEARNING_BY_GOSSIP ? &its->promises_told : &its->promises_synced, by);
        if (promise < least.value && (other == node || is_member(claims, node, other)))
            least.value = promise;
    }
    return least;
}

void claims_learned(struct claims *claims, uint32_t node, enum learning learning) {
    struct process_evidence *process = &claims->nodes[node].evidence.process;
    process->learned[learning] = process->compared;
    for (uint32_t i = 0; i < claims->ledger->partition_count; i++) {
        struct roles roles;
        if (!evidence_roles(claims, node, i, &roles))
            continue;
        struct partition_evidence *evidence = evidence_of(claims, node, i);
        uint64_t since = evidence_oldest_session(claims, node, i, roles.owners).begun;
        if (is_void(claims, node, i, &roles, since, learning))
            continue;
        evidence->proved_since = larger_of(evidence->proved_since, since);
        evidence->proved =
            timestamp_later(evidence->proved, least_promise(claims, node, &roles, since, learning));
    }
}

static void demand_proof(struct claims *claims, uint32_t node, uint32_t partition,
                         const struct roles *roles, struct timestamp known) {
    const struct partition_evidence *evidence = evidence_of(claims, node, partition);
    if (!timestamp_is_later(known, evidence->may_know) ||
        evidence->damaged_at == claims_now(claims))
        return;
    if (!timestamp_is_later(known, evidence->proved)) {
        CLAIMS_REFUTE(claims, ORACLE_WATERMARK, node,
                      "knows all writes of partition %u up to timestamp %.3f, but it has not "
                      "compared that with all replicas since it lost data of it",
                      partition, in_seconds(claims, known));
        return;
    }
    struct completed_session oldest =
        evidence_oldest_session(claims, node, partition, roles->owners);
    CLAIMS_REFUTE(claims, ORACLE_WATERMARK, node,
                  "knows all writes of partition %u up to timestamp %.3f, but its sessions prove "
                  "only %.3f: the last complete one with %s began at %.6f s",
                  partition, in_seconds(claims, known), in_seconds(claims, evidence->proved),
                  claims_name(claims, oldest.peer), (double)oldest.begun / 1e9);
}

void evidence_note_known(struct claims *claims, uint32_t node, uint32_t partition,
                         enum learning learning) {
    struct process_evidence *process = &claims->nodes[node].evidence.process;
    struct partition_evidence *evidence = evidence_of(claims, node, partition);
    struct roles roles;
    process->knows_more = true;
    if (learning == LEARNING_BY_ADOPTION) {
        const struct partition_evidence *its = evidence_of(claims, process->last_peer, partition);
        evidence->proved = timestamp_later(evidence->proved, its->proved);
        evidence->proved_since = larger_of(evidence->proved_since, its->proved_since);
        evidence->may_know = timestamp_later(evidence->may_know, its->proved);
    } else if (claims->ledger->nodes[node].durable < process->learned[learning]) {
        CLAIMS_REFUTE(claims, ORACLE_WATERMARK, node,
                      "knows more of partition %u, but has not synced what its sessions brought",
                      partition);
    }
    if (learning != LEARNING_BY_ADOPTION && evidence->may_know.value < evidence->proved.value &&
        (!evidence_roles(claims, node, partition, &roles) ||
         evidence_open_loss(claims, node, partition, &roles) == 0))
        evidence->may_know = evidence->proved;
}

/* A node may come to know more in several ways in one step. */
void claims_step_ends(struct claims *claims, uint32_t node) {
    struct process_evidence *process = &claims->nodes[node].evidence.process;
    for (uint32_t i = 0; process->knows_more && i < claims->ledger->partition_count; i++) {
        struct roles roles;
        if (evidence_roles(claims, node, i, &roles))
            demand_proof(claims, node, i, &roles,
                         timestamp_later(roles.standing.known, process->newly_told));
    }
    process->knows_more = false;
    process->newly_told = (struct timestamp){0};
}

void evidence_check_told(struct claims *claims, uint32_t node, const struct member_horizon *told) {
    struct evidence *evidence = &claims->nodes[node].evidence;
    struct timestamp synced = {rises_by(&evidence->promises_synced, UINT64_MAX)};
    rises_note(&evidence->promises_told, claims_now(claims), told->promised.value);
    if (timestamp_is_later(told->promised, synced))
        CLAIMS_REFUTE(claims, ORACLE_WATERMARK, node,
                      "tells that it has promised timestamp %.3f, but it has synced only %.3f",
                      in_seconds(claims, told->promised), in_seconds(claims, synced));
    if (timestamp_is_later(told->known, evidence->process.known_told) &&
        !claims_has_new_map(claims, node)) {
        evidence->process.knows_more = true;
        evidence->process.newly_told = told->known;
    }
    evidence->process.known_told = told->known;
    evidence->known_told = timestamp_later(evidence->known_told, told->known);
}

/* --- the watermark, and its uses -------------------------------------------------------------- */

static void demand_known(struct claims *claims, uint32_t node, struct timestamp watermark,
                         uint32_t other, struct timestamp known) {
    if (timestamp_is_later(watermark, known) && !claims_has_new_map(claims, node) &&
        is_member(claims, node, other))
        CLAIMS_REFUTE(claims, ORACLE_WATERMARK, node,
                      "moves the GC watermark to timestamp %.3f, but %s knows only %.3f",
                      in_seconds(claims, watermark), claims_name(claims, other),
                      in_seconds(claims, known));
}

void claims_watermark(struct claims *claims, uint32_t node, struct timestamp watermark) {
    for (uint32_t i = 0; i < claims->ledger->partition_count; i++)
        claims->most_watermark[i] = timestamp_later(claims->most_watermark[i], watermark);
    for (uint32_t other = 0; other < claims->ledger->node_count; other++)
        demand_known(claims, node, watermark, other, claims->nodes[other].evidence.known_told);
}

void claims_partition_watermark(struct claims *claims, uint32_t node, uint32_t partition,
                                struct timestamp watermark) {
    struct roles roles;
    claims->most_watermark[partition] =
        timestamp_later(claims->most_watermark[partition], watermark);
    claims_check_stale_hints(claims, node, partition, watermark);
    if (!evidence_roles(claims, node, partition, &roles))
        return;
    for (uint32_t other = 0; node_set_next(roles.owners, &other); other++)
        demand_known(claims, node, watermark, other, evidence_of(claims, other, partition)->proved);
}

/* False when the key is not judged: the evidence of its partition may be about other replicas. */
static bool roles_of(struct claims *claims, uint32_t node, struct bytes name, uint32_t *partition,
                     struct roles *roles) {
    uint32_t key;
    struct roles first;
    if (!ledger_find_key(claims->ledger, name, &key))
        return false;
    *partition = claims->ledger->keys[key].partition;
    return evidence_roles(claims, node, *partition, &first) &&
           claims_roles(claims, node, key, roles) && roles->standing.tree == first.standing.tree &&
           roles->standing.known.value == first.standing.known.value &&
           !claims_has_new_map(claims, node);
}

/* An update that a replica made before its clock showed the cutoff has come by a later session. A
 * node that has joined may have been no member yet when the clocks were compared. */
static void demand_clocks(struct claims *claims, uint32_t node, uint32_t partition,
                          const struct roles *roles, uint64_t cutoff) {
    const struct scenario *scenario = claims->history->scenario;
    uint64_t since = evidence_of(claims, node, partition)->proved_since;
    for (uint32_t other = 0;
         node_set_next(roles->owners, &other) && other < scenario->cluster.founder_count; other++) {
        if (claims_relies_on(claims, node, other) &&
            !wall_clocks_had_shown(&claims->history->updates->clocks, other, cutoff, since))
            CLAIMS_REFUTE(claims, ORACLE_EXPIRY, node,
                          "removes what has expired by %.3f s in partition %u, but the clock of %s "
                          "had not shown that when its sessions began, at %.6f s",
                          ((double)cutoff - (double)scenario->world.epoch.milliseconds) / 1e3,
                          partition, claims_name(claims, other), (double)since / 1e9);
    }
}

void claims_removal(struct claims *claims, uint32_t node, struct bytes name, struct timestamp up_to,
                    uint64_t cutoff) {
    uint32_t partition;
    struct roles roles;
    if (!roles_of(claims, node, name, &partition, &roles))
        return;
    if (timestamp_is_later(up_to, claims->most_watermark[partition]))
        CLAIMS_REFUTE(claims, ORACLE_WATERMARK, node,
                      "collects partition %u up to timestamp %.3f, but no watermark is beyond %.3f",
                      partition, in_seconds(claims, up_to),
                      in_seconds(claims, claims->most_watermark[partition]));
    demand_proof(claims, node, partition, &roles, up_to);
    if (cutoff != 0 && claims->history->updates != NULL)
        demand_clocks(claims, node, partition, &roles, cutoff);
}

/* The only member of a cluster has all updates. */
void claims_folded(struct claims *claims, uint32_t node, struct bytes name,
                   struct timestamp up_to) {
    uint32_t partition;
    struct roles roles;
    if (roles_of(claims, node, name, &partition, &roles) && node_set_count(roles.owners) > 1)
        demand_proof(claims, node, partition, &roles, up_to);
}
