#include "harness/run/watch/run_claims.h"

#include "engine/cluster/agreement/agreement.h"
#include "engine/cluster/peer_message.h"
#include "harness/judge/claims/decisions.h"
#include "harness/judge/oracles/oracle_updates.h"
#include "harness/judge/truth/uptime.h"
#include "harness/run/cluster/survey.h"
#include "harness/run/watch/watchers.h"

struct run_claims {
    struct claims *claims;
    struct node_set serving;
    uint64_t maps[SCENARIO_NODES_MAX];
};

/* --- what nodes believe ----------------------------------------------------------------------- */

static bool has_read_its_records(const struct node *node) {
    return node != NULL && (node_phase(node) == NODE_SERVING || node_phase(node) == NODE_STOPPING);
}

static bool ask_standing(void *context, uint32_t host, struct bytes key,
                         struct key_standing *standing) {
    const struct run *run = context;
    if (!node_set_has(run->claims->serving, host) || !has_read_its_records(run->nodes[host].node))
        return false;
    node_key_standing(run->nodes[host].node, key, standing);
    return true;
}

static const struct cluster_map *ask_map(void *context, uint32_t host) {
    const struct node *node = ((const struct run *)context)->nodes[host].node;
    return node != NULL && node_map_version(node) > 1 ? agreement_map(node_agreement(node)) : NULL;
}

static struct instant ask_time(void *context) {
    return world_now(((const struct run *)context)->world);
}

void run_begin_claims(struct run *run) {
    struct beliefs beliefs = {
        .context = run, .standing = ask_standing, .map = ask_map, .now = ask_time};
    run->claims = watcher_allocate(run, 1, sizeof *run->claims);
    run->claims->claims = claims_create(run->history, &beliefs);
}

void run_forget_claims(struct run *run) {
    collection_watch_deinit(&run->collection);
    claims_destroy(run->claims->claims);
}

const struct claims *run_claims(const struct run *run) {
    return run->claims->claims;
}

struct claims *run_following_claims(const struct run *run) {
    return truth_follows_stores(&run->history->truth) ? run->claims->claims : NULL;
}

void run_note_start(struct run *run, uint32_t host) {
    struct run_claims *state = run->claims;
    run_read_disk(run, host);
    if (injector_has_own_disk(run->injector, host))
        truth_note_start(run->history, host, world_now(run->world).nanoseconds);
    uptime_note_start(run->history->truth.uptime, host);
    claims_start(state->claims, host);
    node_set_remove(&state->serving, host);
    state->maps[host] = 0;
}

void run_check_checkpoint(void *context, uint32_t host, struct instant asked) {
    struct run *run = context;
    struct claims *claims = run_following_claims(run);
    struct buffer entries = {0};
    if (claims == NULL || truth_disk_is_harmed(run->history, host))
        return;
    survey_checkpoint(run, host, &entries);
    claims_checkpoint(claims, host, asked.nanoseconds, buffer_bytes(&entries));
    buffer_deinit(&entries);
}

/* --- a step ----------------------------------------------------------------------------------- */

static struct dot dot_of(const struct mark_hit *hit) {
    return (struct dot){.actor = hit->number, .counter = hit->other};
}

static void take_change(struct claims *claims, uint32_t host, const struct mark_hit *hit) {
    if (hit->mark == MARK_ENTRY_STORED)
        claims_entry(claims, host, hit->key, hit->value, hit->number);
    else if (hit->mark == MARK_PARTITION_DROPPED)
        claims_partition_dropped(claims, host, hit->partition);
    else if (hit->mark == MARK_VALUE_SET_ASIDE)
        claims_set_aside(claims, hit->key);
    else if (hit->mark == MARK_VALUE_DISCARDED_AS_DELETED)
        claims_discarded(claims, host, hit->key, dot_of(hit));
}

/* One sync can complete a write and then the vote for a map. The write went by the map before. */
static bool precedes_move(const struct mark_log *log, const struct mark_hit *hit) {
    for (; hit < log->items + log->count; hit++) {
        if (hit->mark == MARK_STREAMING_BEGUN)
            return true;
    }
    return false;
}

static void take_acknowledgement(struct claims *claims, uint32_t host, const struct mark_log *log,
                                 const struct mark_hit *hit) {
    const uint8_t *asked = hit->value.data;
    CHECK(hit->value.size == 3);
    bool ends_round = hit > log->items && hit[-1].mark == MARK_PROPOSAL_CHOSEN &&
                      bytes_equal(hit[-1].key, hit->key);
    claims_acknowledged(claims, host, hit->key, dot_of(hit),
                        (struct asked_quorums){.w = asked[0],
                                               .dw = asked[1],
                                               .pw = asked[2],
                                               .precedes_move = precedes_move(log, hit),
                                               .ballot = ends_round ? hit[-1].number : 0});
}

static void take_time(struct claims *claims, uint32_t host, const struct mark_hit *hit) {
    struct timestamp at = {hit->number};
    if (hit->mark == MARK_GC_KNOWLEDGE_UNSYNCED) {
        claims_learned(claims, host, hit->other != 0 ? LEARNING_BY_ROUND : LEARNING_BY_GOSSIP);
    } else if (hit->mark == MARK_GC_KNOWLEDGE_ADOPTED) {
        claims_known(claims, host, hit->partition, at, LEARNING_BY_ADOPTION);
    } else if (hit->mark == MARK_PARTITION_KNOWLEDGE_RAISED) {
        claims_known(claims, host, hit->partition, at, LEARNING_BY_ROUND);
    } else if (hit->mark == MARK_GC_KNOWLEDGE_RAISED) {
        for (uint32_t i = 0; i < claims_ledger(claims)->partition_count; i++)
            claims_known(claims, host, i, at, LEARNING_BY_GOSSIP);
    } else if (hit->mark == MARK_WATERMARK_ADVANCED) {
        claims_watermark(claims, host, at);
    } else if (hit->mark == MARK_PARTITION_WATERMARK_ADVANCED) {
        claims_partition_watermark(claims, host, hit->partition, at);
    } else if (hit->mark == MARK_TOMBSTONE_COLLECTED) {
        claims_removal(claims, host, hit->key, at, 0);
    } else if (hit->mark == MARK_EXPIRED_REMOVED) {
        claims_removal(claims, host, hit->key, (struct timestamp){hit->other}, hit->number);
    } else if (hit->mark == MARK_SHARES_FOLDED) {
        claims_folded(claims, host, hit->key, at);
    }
}

static void take_claim(struct run *run, uint32_t host, const struct mark_log *log,
                       const struct mark_hit *hit) {
    struct claims *claims = run->claims->claims;
    struct agreement_message vote;
    struct member_horizon told;
    if (hit->mark == MARK_ENTRY_STORED) {
        claims_stored(claims, host, hit->number);
    } else if (hit->mark == MARK_WRITE_ACKNOWLEDGED) {
        take_acknowledgement(claims, host, log, hit);
    } else if (hit->mark == MARK_PARTITION_COMPARED) {
        claims_in_sync(claims, host, hit->partition);
    } else if (hit->mark == MARK_DAMAGE_REPAIRED) {
        claims_healed(claims, host, hit->key, hit->value);
    } else if (hit->mark == MARK_SESSION_BEGUN) {
        claims_session_begun(claims, host, hit->number);
    } else if (hit->mark == MARK_SESSION_ONLY_GAVE) {
        claims_session_gave(claims, host, hit->number, hit->value);
    } else if (hit->mark == MARK_SESSION_COMPLETE) {
        claims_session_complete(claims, host, hit->number, hit->value);
    } else if (hit->mark == MARK_HINTS_CLEARED) {
        claims_cleared(claims, host, run->decisions->nodes[host].tap.counted);
    } else if (hit->mark == MARK_PROGRESS_GOSSIPED) {
        memcpy(&told, hit->value.data, sizeof told);
        claims_gossip(claims, host, &told);
    } else if (hit->mark == MARK_CHANGE_CONFIRMED) {
        claims_map_is_durable(claims, host, hit->number);
    } else if (hit->mark == MARK_PAXOS_VOTE_SENT && agreement_message_decode(hit->value, &vote)) {
        claims_vote(claims, host, hit->number == PEER_MAP_ACCEPTED, &vote);
    } else {
        take_time(claims, host, hit);
    }
}

/* Nothing of a step is seen outside before its end, so its claims meet the data as it is then.
 * But a promise speaks only of the hints so far: a later write's hint may have older siblings. */
void run_check_claims(struct run *run, const struct watched_step *step) {
    uint32_t host = step->host;
    const struct mark_log *log = &run->mark_log;
    struct run_claims *state = run->claims;
    const struct node *node = run->nodes[host].node;
    if (run_following_claims(run) == NULL)
        return;
    bool begins_to_serve = !node_set_has(state->serving, host) && has_read_its_records(node);
    if (begins_to_serve)
        node_set_add(&state->serving, host);
    bool serves = node_set_has(state->serving, host);
    for (uint32_t i = 0; i < log->count; i++) {
        const struct mark_hit *hit = &log->items[i];
        take_change(state->claims, host, hit);
        if (hit->mark == MARK_FALLBACK_ASKED || hit->mark == MARK_COORDINATOR_KEEPS_HINT)
            collection_note_hint(&run->collection, run->history, hit->partition,
                                 run_node_of_member(run, node, hit->member), world_now(run->world));
        if (serves && hit->mark == MARK_PROGRESS_GOSSIPED)
            claims_promise(state->claims, host, (struct timestamp){hit->number});
    }
    if (!serves)
        return;
    if (begins_to_serve)
        claims_sync_policy(state->claims, host,
                           run->nodes[host].config.store.sync == STORE_SYNC_ALWAYS);
    claims_advance(state->claims, host, store_written(node_store(node)),
                   store_durable(node_store(node)));
    if (begins_to_serve)
        claims_serving(state->claims, host);
    if (node_map_version(node) != state->maps[host])
        claims_map_adopted(state->claims, host, node_map_version(node));
    state->maps[host] = node_map_version(node);
    for (uint32_t i = 0; i < log->count; i++)
        take_claim(run, host, log, &log->items[i]);
    if (log->count > 0)
        claims_step_ends(state->claims, host);
}
