/* "I have compared with n2": the node has what n2 had before. Being in sync, or ready for the next
 * phase of a move, takes such sessions with all replicas (evidence.h).
 *
 *     n2   ----- #7 ---------------------- #9 ------->      n1 must know #7, and need not know #9
 *     n1   ------------- begins ------------- claims
 */
#include "harness/judge/claims/claims_internal.h"
#include "harness/judge/truth/uptime.h"

#include "engine/base/text.h"
#include "engine/node/replica/trees.h"
#include "server/text/quoting.h"

/* --- a session -------------------------------------------------------------------------------- */

void claims_session_begun(struct claims *claims, uint32_t node, uint64_t peer_id) {
    uint32_t peer = claims_node_of(claims, peer_id);
    if (peer < SCENARIO_NODES_MAX)
        claims->nodes[node].sessions_begun[peer] = claims_now(claims);
}

static void report_session(struct claims *claims, uint32_t node, const struct copy *holder,
                           const struct held_sibling *sibling, const struct roles *roles) {
    struct falsehood *falsehood = claims_refute(claims, ORACLE_COMPARED, node, sibling->version);
    if (falsehood == NULL)
        return;
    append_format(&falsehood->claim, "has compared partition %u",
                  claims->ledger->keys[sibling->version->key].partition);
    claims_append_move(claims, roles, &falsehood->claim);
    append_format(&falsehood->claim, " with %s in a session that began at %.6f s",
                  claims_name(claims, holder->node),
                  (double)claims->nodes[node].sessions_begun[holder->node] / 1e9);
    claims_append_lack(claims, holder, sibling, &falsehood->truth);
    claims_fail(claims, ORACLE_COMPARED);
}

/* Trees hide a silent loss (docs/disks.md), so a session can neither fetch nor give that version.
 * The first session that begins after they have changed must bring it. */
static void check_compared(struct claims *claims, uint32_t node, uint32_t peer, uint32_t key,
                           uint32_t tree) {
    uint64_t begun = claims->nodes[node].sessions_begun[peer];
    const struct copy *own = ledger_copy(claims->ledger, key, node, AS_DATA);
    const struct copy *theirs = ledger_copy(claims->ledger, key, peer, AS_DATA);
    for (uint32_t i = 0; theirs != NULL && !theirs->is_doubtful && i < theirs->siblings.count;
         i++) {
        const struct held_sibling *sibling = &theirs->siblings.items[i];
        struct roles roles;
        if (sibling->since < begun && copy_lacks(own, sibling) &&
            !ledger_was_hidden(claims->ledger, sibling->version, node, begun) &&
            !ledger_was_hidden(claims->ledger, sibling->version, peer, begun) &&
            !claims_may_be_collected(claims, theirs, sibling) &&
            claims_roles(claims, node, key, &roles) && roles.standing.tree == tree &&
            node_set_has(roles.owners, node) && node_set_has(roles.owners, peer))
            report_session(claims, node, theirs, sibling, &roles);
    }
}

void claims_session_complete(struct claims *claims, uint32_t node, uint64_t peer_id,
                             struct bytes trees) {
    const struct ledger *ledger = claims->ledger;
    uint32_t peer = claims_node_of(claims, peer_id), tree;
    if (peer == SCENARIO_NODES_MAX)
        return;
    struct process_evidence *process = &claims->nodes[node].evidence.process;
    process->last_peer = peer;
    process->compared = process->stored;
    for (size_t at = 0; at < trees.size; at += sizeof tree) {
        memcpy(&tree, trees.data + at, sizeof tree);
        uint32_t partition = partition_of_tree(tree);
        if (partition >= ledger->partition_count)
            continue;
        evidence_note_session(claims, node, peer, partition);
        if (ledger->nodes[node].sums[partition] == ledger->nodes[peer].sums[partition])
            continue;
        const struct suspects *keys =
            claims_suspects(claims, node, partition, SUSPICION_LACKS_VERSION);
        for (uint32_t i = 0; i < keys->count; i++)
            check_compared(claims, node, peer, keys->items[i], tree);
    }
}

void claims_session_gave(struct claims *claims, uint32_t node, uint64_t peer_id,
                         struct bytes trees) {
    uint32_t peer = claims_node_of(claims, peer_id), tree;
    uint64_t full_at = claims->history->truth.uptime->nodes[node].full_at;
    if (peer == SCENARIO_NODES_MAX || full_at < claims->nodes[node].sessions_begun[peer])
        return; /* a node with space owes a whole session */
    for (size_t at = 0; at < trees.size; at += sizeof tree) {
        memcpy(&tree, trees.data + at, sizeof tree);
        if (partition_of_tree(tree) < claims->ledger->partition_count)
            evidence_note_giving(claims, node, peer, partition_of_tree(tree));
    }
}

/* --- in sync ---------------------------------------------------------------------------------- */

/* Whether the move could lose a write unless the node compares after it began. */
static bool owes_comparison(const struct roles *roles, uint32_t node) {
    uint32_t gone = node_set_count(node_set_minus(roles->was, roles->will));
    return roles->standing.phase == MOVING_FILLING &&
           (!node_set_has(roles->was, node) || (gone > 0 && gone >= roles->standing.before->w) ||
            node_set_count(roles->will) < node_set_count(roles->was));
}

static void demand_sessions(struct claims *claims, enum oracle oracle, uint32_t node,
                            uint32_t partition, const struct roles *roles) {
    uint64_t since = owes_comparison(roles, node)
                         ? evidence_adopted_at(claims, node, roles->standing.placed_by)
                         : claims->nodes[node].started_at;
    since = larger_of(since, evidence_open_loss(claims, node, partition, roles));
    struct completed_session oldest = evidence_oldest_session(claims, node, partition, roles->was);
    if (oldest.begun < since)
        CLAIMS_REFUTE(claims, oracle, node,
                      "is %s partition %u, but it has completed no session with %s that began "
                      "after its start, loss or move at %.6f s",
                      oracle == ORACLE_IN_SYNC ? "in sync for" : "ready to move", partition,
                      claims_name(claims, oldest.peer), (double)since / 1e9);
}

/* An empty founder compares by its guess of the placement, and again once it is told better. What
 * it answers meanwhile is judged by the true replicas (decisions_check_replica()). */
static bool guesses_wrongly(const struct claims *claims, uint32_t node, uint32_t partition,
                            const struct roles *roles) {
    struct key_standing guess;
    struct bytes key = claims->ledger->keys[claims->sample_keys[partition] - 1].name;
    bool is_wrong = false;
    if (claims->beliefs.map(claims->beliefs.context, node) != NULL ||
        !claims->beliefs.standing(claims->beliefs.context, node, key, &guess))
        return false;
    for (uint32_t i = 0; i < guess.owner_count; i++)
        is_wrong |= !node_set_has(roles->owners, claims_node_of(claims, guess.owners[i].id));
    return is_wrong;
}

void claims_in_sync(struct claims *claims, uint32_t node, uint32_t partition) {
    struct process_evidence *process = &claims->nodes[node].evidence.process;
    struct roles roles;
    /* The first comparison is the repair, even if the node then has no role that can be judged. */
    if (partition < claims->ledger->partition_count &&
        evidence_of(claims, node, partition)->repaired == 0)
        evidence_of(claims, node, partition)->repaired = process->stored;
    if (claims_has_new_map(claims, node) || !evidence_roles(claims, node, partition, &roles) ||
        guesses_wrongly(claims, node, partition, &roles))
        return;
    demand_sessions(claims, ORACLE_IN_SYNC, node, partition, &roles);
    if (roles.standing.phase == MOVING_FILLING)
        process->streamed = process->stored;
}

void claims_healed(struct claims *claims, uint32_t node, struct bytes from, struct bytes to) {
    for (uint32_t i = 0; i < claims->ledger->partition_count; i++) {
        const struct partition_evidence *evidence = evidence_of(claims, node, i);
        struct roles roles;
        if (evidence->damaged_at == 0 || !evidence_roles(claims, node, i, &roles) ||
            !claims_is_in_range(claims, claims->sample_keys[i] - 1, AS_DATA, from, to))
            continue;
        bool is_open = evidence_open_loss(claims, node, i, &roles) != 0;
        if (is_open || claims->ledger->nodes[node].durable < evidence->repaired)
            CLAIMS_REFUTE(claims, ORACLE_IN_SYNC, node,
                          "ends a quarantine in partition %u, but it has not %s", i,
                          is_open ? "compared with all replicas" : "synced the repair");
    }
}

/* --- ready to move ---------------------------------------------------------------------------- */

/* Whether another node has taken the hint over, and has synced all of it that is current. */
static bool is_transferred(const struct claims *claims, uint32_t key, const struct copy *hint) {
    for (uint32_t i = 0; i < hint->siblings.count; i++) {
        const struct version *version = hint->siblings.items[i].version;
        struct node_set others =
            node_set_minus(version_nodes(version, HINT_SYNCED), node_set_of(hint->node));
        if (ledger_is_current(claims->ledger, version) && node_set_is_empty(others))
            return false;
    }
    return claims->ledger->keys[key].was_transferred;
}

/* A leaving node takes its hints along. Those for other leaving nodes it passes on, and keeps. */
static void check_hints_left(struct claims *claims, uint32_t node, uint32_t key) {
    const struct ledger_key *record = &claims->ledger->keys[key];
    for (uint32_t i = 0; i < record->copies.count; i++) {
        const struct copy *hint = &record->copies.items[i];
        struct roles roles;
        if (hint->node == node && claims_is_sound_hint(claims, hint) &&
            claims_roles(claims, node, key, &roles) && roles.standing.phase != MOVING_NOT &&
            node_set_has(roles.leaving, node) &&
            node_set_has(roles_staying(&roles), hint->target) &&
            hint->stored_at < evidence_adopted_at(claims, node, roles.standing.placed_by) &&
            !is_transferred(claims, key, hint))
            CLAIMS_REFUTE(claims, ORACLE_HANDOVER, node,
                          "is ready to leave, but it keeps a hint for %s from before that phase",
                          claims_name(claims, hint->target));
    }
}

/* An old replica without space need take nothing, if a new one follows each replica that goes. */
static bool has_done_with_giving(struct claims *claims, uint32_t node, uint32_t partition,
                                 const struct roles *roles) {
    return node_set_has(roles->was, node) &&
           node_set_count(roles->will) >= node_set_count(roles->was) &&
           evidence_open_loss(claims, node, partition, roles) == 0 &&
           evidence_has_given(claims, node, partition, roles->was,
                              evidence_adopted_at(claims, node, roles->standing.placed_by));
}

/* Nobody waits for the partitions of a leaving node. */
static void check_ready(struct claims *claims, uint32_t node) {
    uint64_t streamed = claims->nodes[node].evidence.process.streamed;
    for (uint32_t i = 0; i < claims->ledger->partition_count; i++) {
        struct roles roles;
        if (!evidence_roles(claims, node, i, &roles) || !owes_comparison(&roles, node) ||
            node_set_has(roles.leaving, node))
            continue;
        if (!has_done_with_giving(claims, node, i, &roles))
            demand_sessions(claims, ORACLE_HANDOVER, node, i, &roles);
        if (claims->ledger->nodes[node].durable < streamed)
            CLAIMS_REFUTE(claims, ORACLE_HANDOVER, node,
                          "is ready to move partition %u, but has not synced what it got", i);
    }
    bool hands_off = claims->history->scenario->cluster.node.handoff_interval.nanoseconds > 0;
    for (uint32_t key = 0; hands_off && key < claims->history->key_count; key++)
        check_hints_left(claims, node, key);
}

void claims_gossip(struct claims *claims, uint32_t node, const struct member_horizon *told) {
    struct evidence *evidence = &claims->nodes[node].evidence;
    const struct cluster_map *map = claims->beliefs.map(claims->beliefs.context, node);
    evidence_check_told(claims, node, told);
    claims_map_is_durable(claims, node, told->map);
    if (told->missing != 0 || told->map <= evidence->process.ready_map)
        return;
    evidence->process.ready_map = told->map;
    evidence->ready_map = larger_of(evidence->ready_map, told->map);
    if (map != NULL && cluster_map_contents(map)->version == told->map)
        check_ready(claims, node);
}

/* --- hints ------------------------------------------------------------------------------------ */

void claims_cleared(struct claims *claims, uint32_t node, struct node_set asked) {
    const struct ledger *ledger = claims->ledger;
    rises_note(&claims->nodes[node].evidence.clearances, claims_now(claims), claims_now(claims));
    for (uint32_t other = 0; other < claims->history->scenario->cluster.founder_count; other++) {
        if (other != node && !node_set_has(asked, other) && claims_relies_on(claims, node, other))
            CLAIMS_REFUTE(claims, ORACLE_WATERMARK, node,
                          "is cleared of hints, but %s has not told it which it keeps",
                          claims_name(claims, other));
    }
    for (uint32_t key = 0; key < claims->history->key_count; key++) {
        for (uint32_t i = 0; i < ledger->keys[key].copies.count; i++) {
            const struct copy *hint = &ledger->keys[key].copies.items[i];
            if (claims_is_sound_hint(claims, hint) &&
                hint->stored_at < claims->nodes[node].started_at &&
                claims_relies_on(claims, node, hint->node))
                CLAIMS_REFUTE(claims, ORACLE_WATERMARK, node,
                              "is cleared of hints, but %s keeps one from before its start",
                              claims_name(claims, hint->node));
        }
    }
}
