/* What all claims share: who is who, and the words of a verdict. */
#include "harness/judge/claims/claims_internal.h"

#include "engine/base/text.h"
#include "server/text/quoting.h"

#include <inttypes.h>

struct claims *claims_create(struct history *history, const struct beliefs *beliefs) {
    struct claims *claims = memory_allocate_zeroed(1, sizeof *claims);
    claims->history = history;
    claims->beliefs = *beliefs;
    claims->ledger = history->ledger;
    uint32_t count = claims->ledger->node_count;
    claims->nodes = memory_allocate_zeroed(count, sizeof *claims->nodes);
    for (uint32_t i = 0; i < count; i++)
        claims->nodes[i].sessions_begun = memory_allocate_zeroed(count, sizeof(uint64_t));
    claims->most_known =
        memory_allocate_zeroed(claims->ledger->partition_count, sizeof(struct timestamp));
    claims->most_watermark =
        memory_allocate_zeroed(claims->ledger->partition_count, sizeof(struct timestamp));
    claims->sample_keys = memory_allocate_zeroed(claims->ledger->partition_count, sizeof(uint32_t));
    uint32_t left = claims->ledger->partition_count;
    for (uint32_t key = 0; key < history->key_count && left > 0; key++) {
        uint32_t *sample = &claims->sample_keys[ledger_named_key(claims->ledger, key)->partition];
        left -= *sample == 0;
        *sample = *sample == 0 ? key + 1 : *sample;
    }
    return claims;
}

void claims_destroy(struct claims *claims) {
    if (claims == NULL)
        return;
    for (uint32_t i = 0; i < claims->ledger->node_count; i++) {
        claims_forget_suspects(claims, i);
        LIST_DEINIT(&claims->nodes[i].adoptions);
        LIST_DEINIT(&claims->nodes[i].map_records);
        memory_release(claims->nodes[i].sessions_begun);
        evidence_deinit(&claims->nodes[i].evidence, claims->ledger->partition_count);
    }
    memory_release(claims->nodes);
    memory_release(claims->sample_keys);
    memory_release(claims->most_known);
    memory_release(claims->most_watermark);
    buffer_deinit(&claims->falsehood.claim);
    buffer_deinit(&claims->falsehood.truth);
    memory_release(claims);
}

const struct ledger *claims_ledger(const struct claims *claims) {
    return claims->ledger;
}

/* --- who is who ------------------------------------------------------------------------------- */

uint32_t claims_node_of(const struct claims *claims, uint64_t id) {
    return truth_node_of(claims->history, id);
}

const char *claims_name(const struct claims *claims, uint32_t node) {
    return claims->history->scenario->cluster.nodes[node].name;
}

bool claims_roles(const struct claims *claims, uint32_t node, uint32_t key, struct roles *roles) {
    const struct beliefs *beliefs = &claims->beliefs;
    struct bytes name = ledger_named_key(claims->ledger, key)->name;
    if (!beliefs->standing(beliefs->context, node, name, &roles->standing))
        return false;
    const struct cluster_map *map = beliefs->map(beliefs->context, node);
    if (map != NULL)
        truth_standing_by(claims->history, map, name, &roles->standing, roles->keyspaces);
    else
        truth_standing_at_founding(claims->history, node, key, &roles->standing);
    roles->was = roles->will = roles->leaving = roles->uncounted = (struct node_set){0};
    for (uint32_t i = 0; i < roles->standing.owner_count; i++) {
        const struct key_owner *owner = &roles->standing.owners[i];
        uint32_t other = claims_node_of(claims, owner->id);
        if (other == SCENARIO_NODES_MAX)
            continue;
        node_set_put(&roles->was, other, owner->was);
        node_set_put(&roles->will, other, owner->will);
        node_set_put(&roles->leaving, other, owner->leaves);
        node_set_put(&roles->uncounted, other, owner->only_coordinates);
    }
    roles->owners = node_set_union(roles->was, roles->will);
    return true;
}

bool claims_relies_on(const struct claims *claims, uint32_t node, uint32_t other) {
    const struct cluster_map *map = claims->beliefs.map(claims->beliefs.context, node);
    if (map == NULL)
        return other < claims->history->scenario->cluster.founder_count;
    uint16_t place = cluster_map_find(map, truth_id_of(claims->history, other));
    return place != MAP_MEMBER_NONE &&
           cluster_map_contents(map)->members[place].standing != STANDING_LOST;
}

/* A move takes along what was acknowledged with the keyspace's quorum. Anything else is safe only
 * while its minter has it. */
bool claims_must_keep(const struct version *version, const struct roles *roles) {
    struct node_set keepers = node_set_minus(
        roles->owners, node_set_union(roles->leaving, version_nodes(version, COPY_LOST)));
    return !version->is_excused &&
           (version->has_full_quorum || node_set_has(keepers, version->minter));
}

bool claims_was_lost_unnoticed(const struct claims *claims, const struct version *version) {
    struct node_set losers = version_nodes(version, COPY_LOST);
    for (uint32_t node = 0; node_set_next(losers, &node); node++) {
        if (truth_was_unaware(claims->history, node, version->minted_at, WHOLE_RUN))
            return true;
    }
    return false;
}

/* --- words ------------------------------------------------------------------------------------ */

void claims_append_timestamp(const struct claims *claims, struct timestamp at, struct buffer *to) {
    int64_t milliseconds = (int64_t)(at.value >> TIMESTAMP_LOGICAL_BITS) -
                           (int64_t)claims->history->scenario->world.epoch.milliseconds;
    uint64_t counter = at.value & (((uint64_t)1 << TIMESTAMP_LOGICAL_BITS) - 1);
    append_format(to, "%.3f", (double)milliseconds / 1e3);
    if (counter > 0)
        append_format(to, "+%" PRIu64, counter);
}

void claims_append_version(const struct claims *claims, const struct version *version,
                           struct buffer *to) {
    if (version->write == 0)
        text_append(to, version->deletes ? "a delete" : "a value");
    else
        append_format(to, "%s#%u", version->deletes ? "delete " : "", version->write);
    text_append(to, " of ");
    buffer_append(to, claims->ledger->keys[version->key].text);
}

void claims_append_nodes(const struct claims *claims, struct node_set nodes, struct buffer *to) {
    if (node_set_is_empty(nodes))
        text_append(to, " no node");
    for (uint32_t node = 0; node_set_next(nodes, &node); node++)
        append_format(to, " %s", claims_name(claims, node));
}

void claims_append_lack(const struct claims *claims, const struct copy *holder,
                        const struct held_sibling *sibling, struct buffer *to) {
    text_append(to, "it lacks ");
    claims_append_version(claims, sibling->version, to);
    append_format(to, ", which %s has held %ssince %.6f s", claims_name(claims, holder->node),
                  holder->target == AS_DATA ? "" : "as a hint ", (double)sibling->since / 1e9);
}

void claims_append_move(const struct claims *claims, const struct roles *roles, struct buffer *to) {
    if (roles->standing.phase == MOVING_NOT)
        return;
    text_append(to, roles->standing.phase == MOVING_JOINT ? " (joint phase, from"
                                                          : " (streaming, from");
    claims_append_nodes(claims, roles->was, to);
    text_append(to, " to");
    claims_append_nodes(claims, roles->will, to);
    text_append(to, ")");
}

/* --- the verdict ------------------------------------------------------------------------------ */

struct falsehood *claims_refute(struct claims *claims, enum oracle oracle, uint32_t node,
                                const struct version *version) {
    const struct history *history = claims->history;
    if (history->verdict.failed || history->scenario->expect.modes[oracle] != ORACLE_CHECKED)
        return NULL;
    claims->falsehood.node = node;
    claims->falsehood.version = version;
    return &claims->falsehood;
}

void claims_fail_rule(struct claims *claims, enum oracle oracle, const char *rule) {
    const struct falsehood *falsehood = &claims->falsehood;
    claims->has_failed = true;
    struct violation *violation =
        VIOLATION(oracle, {claims_now(claims)}, .node = named(falsehood->node));
    violation_take_rule(violation, rule);
    if (falsehood->version != NULL) {
        violation->key = named(falsehood->version->key);
        violation->writes[0] = falsehood->version->write;
    }
    history_fail(claims->history, violation, "%s %.*s, but %.*s",
                 claims_name(claims, falsehood->node), (int)falsehood->claim.size,
                 (const char *)falsehood->claim.data, (int)falsehood->truth.size,
                 (const char *)falsehood->truth.data);
}

const struct falsehood *claims_falsehood(const struct claims *claims) {
    return claims->has_failed ? &claims->falsehood : NULL;
}
