#include "harness/judge/record/key_promises.h"

#include "harness/judge/record/keyspace_promises.h"

void promises_note_settings(struct history *history, const struct scenario_cluster *cluster,
                            struct instant now) {
    for (uint32_t i = 0; i < history->given.count; i++) {
        if (history->given.items[i].cluster == cluster)
            return;
    }
    *LIST_ADD(&history->given) = (struct given_settings){cluster, now.nanoseconds};
}

static const struct keyspace_config *keyspace_of(const struct history *history, uint32_t given,
                                                 uint32_t key) {
    const struct scenario_cluster *cluster = history->given.items[given].cluster;
    if (cluster->node.keyspace_count == 1)
        return &cluster->keyspaces[0];
    struct buffer name = {0};
    history_full_key(history, key, &name);
    const struct keyspace_config *keyspace = scenario_keyspace_of(cluster, buffer_bytes(&name));
    buffer_deinit(&name);
    return keyspace;
}

static const struct client_group *group_of(const struct history *history, uint32_t client) {
    return &history->scenario->groups[history->client_group[client]];
}

/* 0: the request goes by its keyspace. */
static uint32_t named_r(const struct history *history, const struct read_record *read) {
    return read->one_winner ? 0 : group_of(history, read->client)->r;
}

static uint32_t named_w(const struct history *history, const struct write_record *write) {
    return write->blind || write->is_update ? 0 : group_of(history, write->client)->w;
}

static bool fallback_took_part(const struct history *history, const struct write_record *write,
                               uint64_t read_begun) {
    uint64_t asked_at = history->keys[write->key].fallback_asked_at;
    return write->met_fallback || (asked_at != 0 && asked_at >= read_begun);
}

/* A move waits for the keyspace's own quorums only. */
static bool may_have_moved(const struct history *history) {
    return history->newest_map > 1 || history->given.count > 1;
}

/* Whether both nodes are in one data centre, and that has replicas. */
static bool share_centre(const struct history *history, const struct keyspace_config *keyspace,
                         uint32_t one, uint32_t other) {
    const struct scenario_node *nodes = history->scenario->cluster.nodes;
    return strcmp(nodes[one].datacentre, nodes[other].datacentre) == 0 &&
           centres_n(&keyspace->centres, bytes_of_text(nodes[one].datacentre)) > 0;
}

static bool quorums_meet(const struct history *history, const struct keyspace_config *keyspace,
                         const struct read_record *read, const struct write_record *write) {
    uint32_t named[] = {named_r(history, read), named_w(history, write)};
    uint32_t r = named[0] != 0 ? named[0] : keyspace->r, w = named[1] != 0 ? named[1] : keyspace->w;
    bool suffice_in_move =
        r >= keyspace->r && w >= keyspace->w && keyspace->r + keyspace->w > keyspace->n;
    if (r + w > keyspace->n)
        return suffice_in_move || !may_have_moved(history);
    return named[0] + named[1] == 0 &&
           keyspace_quorums_meet(keyspace,
                                 share_centre(history, keyspace, read->node, write->node));
}

static enum quorum_gap why_quorums_miss(const struct keyspace_config *keyspace) {
    if (keyspace->r + keyspace->w > keyspace->n)
        return GAP_NAMED_QUORUM;
    return keyspace->r_place == QUORUM_LOCAL ? GAP_LOCAL_READ : GAP_SMALL_QUORUMS;
}

enum quorum_gap promises_why_read_may_miss(const struct history *history,
                                           const struct read_record *read, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    for (uint32_t i = 0; i < history->given.count; i++) {
        const struct keyspace_config *keyspace = keyspace_of(history, i, read->key);
        if (!quorums_meet(history, keyspace, read, write))
            return why_quorums_miss(keyspace);
        if (keyspace->sloppy && fallback_took_part(history, write, read->begun))
            return GAP_FALLBACK;
    }
    return GAP_NONE;
}

bool promises_fresh_read(const struct history *history, const struct read_record *read,
                         uint32_t id) {
    return promises_why_read_may_miss(history, read, id) == GAP_NONE;
}

bool promises_less(const struct history *history, const struct read_record *read) {
    bool is_less = false;
    for (uint32_t i = 0; named_r(history, read) != 0 && i < history->given.count; i++)
        is_less |= named_r(history, read) < keyspace_of(history, i, read->key)->r;
    return is_less;
}

static bool centre_loses_replicas(const struct history *history, const struct read_record *read) {
    bool had = false, loses = false;
    for (uint32_t i = 0; i < history->given.count; i++) {
        const struct keyspace_config *keyspace = keyspace_of(history, i, read->key);
        bool has = share_centre(history, keyspace, read->node, read->node);
        loses |= had && !has;
        had |= has;
    }
    return loses;
}

/* A local read writes back only within its data centre, which must thus keep a replica. */
bool promises_lasting_read(const struct history *history, const struct read_record *read,
                           uint32_t id) {
    for (uint32_t i = 0; i < history->given.count; i++) {
        const struct keyspace_config *keyspace = keyspace_of(history, i, read->key);
        bool is_local = keyspace->r_place == QUORUM_LOCAL;
        if (!keyspace_keeps_reads(keyspace) || (is_local && centre_loses_replicas(history, read)))
            return false;
    }
    return !promises_less(history, read) && promises_fresh_read(history, read, id);
}

/* docs/clients.md: a page needs R of the replicas, and at least N - W + 1. */
bool promises_listing(const struct history *history, uint32_t id, uint64_t begun,
                      uint32_t *unasked) {
    const struct write_record *write = &history->writes[id];
    uint32_t least_w = UINT32_MAX;
    bool all_overlap = true;
    *unasked = 0;
    for (uint32_t i = 0; i < history->given.count; i++) {
        const struct keyspace_config *keyspace = keyspace_of(history, i, write->key);
        uint32_t by_r = keyspace->r < keyspace->n ? (uint32_t)keyspace->n - keyspace->r : 0U;
        uint32_t left_out = by_r < keyspace->w ? by_r : keyspace->w - 1U;
        if ((keyspace->sloppy && fallback_took_part(history, write, begun)) ||
            (named_w(history, write) != 0 && named_w(history, write) < keyspace->w))
            return false;
        *unasked = left_out > *unasked ? left_out : *unasked;
        least_w = keyspace->w < least_w ? keyspace->w : least_w;
        all_overlap &= keyspace->r + keyspace->w > keyspace->n;
    }
    return all_overlap || least_w > *unasked;
}

bool promises_refusal(const struct history *history, uint32_t key) {
    bool refuses = !history->keys[key].has_ballots;
    for (uint32_t i = 0; i < history->given.count; i++)
        refuses &= !keyspace_allows_best_effort(keyspace_of(history, i, key));
    return refuses;
}

enum write_outcome promises_flush(const struct history *history, uint32_t key,
                                  enum write_outcome answered) {
    const struct scenario *scenario = history->scenario;
    struct buffer name = {0};
    uint32_t sparing = 0, all = 0;
    history_full_key(history, key, &name);
    for (uint32_t i = 0; i <= scenario->fault_count; i++) {
        const struct scenario_cluster *cluster =
            i < scenario->fault_count ? scenario->faults[i].cluster : &scenario->cluster;
        all += cluster != NULL;
        sparing +=
            cluster != NULL && scenario_keyspace_of(cluster, buffer_bytes(&name))->survives_flush;
    }
    buffer_deinit(&name);
    if (sparing == 0 || answered == WRITE_NOT_WRITTEN)
        return answered;
    return sparing == all ? WRITE_NOT_WRITTEN : WRITE_IN_DOUBT;
}

bool promises_one_owner(const struct history *history, uint32_t key) {
    bool has_one = true;
    for (uint32_t i = 0; i < history->given.count; i++)
        has_one &= keyspace_of(history, i, key)->w_place != QUORUM_LOCAL;
    return has_one;
}

static bool is_given_by_map(const struct scenario *scenario,
                            const struct scenario_cluster *cluster) {
    bool is = false;
    for (uint32_t i = 0; i < scenario->fault_count; i++)
        is |= scenario->faults[i].cluster == cluster && scenario->faults[i].kind == FAULT_KEYSPACES;
    return is;
}

/* Nodes that get other settings one after the other may have any two at once. What a map changes
 * goes through phases, so that each promise by itself is enough. */
uint64_t promises_order_until(const struct history *history, uint32_t key) {
    struct keyspace_config least = *keyspace_of(history, 0, key);
    for (uint32_t i = 0; i < history->given.count; i++) {
        const struct given_settings *given = &history->given.items[i];
        const struct keyspace_config *keyspace = keyspace_of(history, i, key);
        least.r = keyspace->r < least.r ? keyspace->r : least.r;
        least.w = keyspace->w < least.w ? keyspace->w : least.w;
        least.n = keyspace->n > least.n ? keyspace->n : least.n;
        if (!keyspace_promises_order(keyspace) ||
            (!keyspace_promises_order(&least) &&
             !is_given_by_map(history->scenario, given->cluster)))
            return given->at;
    }
    return UINT64_MAX;
}

struct keyspace_config promises_least_keyspace(const struct history *history, uint32_t key) {
    struct buffer name = {0};
    history_full_key(history, key, &name);
    struct keyspace_config keyspace =
        scenario_least_keyspace(history->scenario, buffer_bytes(&name));
    buffer_deinit(&name);
    return keyspace;
}
