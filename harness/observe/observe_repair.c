/* Merkle trees, and the anti-entropy sessions that compare them. */
#include "engine/base/mark.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"
#include "harness/observe/observer_internal.h"
#include "harness/run/run_internal.h"

enum { LEAVES_SHOWN = 64 };

struct observed_session {
    uint32_t peer, member; /* the responder: as a host, and as the initiator numbers it */
    uint64_t begun;
    uint32_t compared;               /* roots */
    struct id_map trees, leaves;     /* the sets that differ */
    uint32_t shown[LEAVES_SHOWN];    /* the first of those leaves: tree << 8 | leaf */
    uint64_t hash_bytes, data_bytes; /* of messages in both directions */
    uint64_t keys;
    uint64_t progress; /* a digest, as at the last look */
    bool is_complete;
};

/* The root, then for each leaf that is not empty its number and the beginning of its hash. */
static void put_tree(struct state_log *log, const struct node_look *look, uint32_t tree) {
    struct track_name name = {TRACK_TREE, tree, look->host, 0};
    const uint64_t *leaves = tree_leaves(look->node, tree);
    if (leaves == NULL && !state_log_has(log, name))
        return;
    struct buffer text = {0};
    text_append_hex64(&text, merkle_root(leaves));
    for (uint64_t leaf = 0; leaves != NULL && leaf < MERKLE_LEAVES; leaf++) {
        if (leaves[leaf] == 0)
            continue;
        text_append_hex64(&text, leaf << 56 | leaves[leaf] >> 8);
        text.size -= 8;
    }
    state_log_put(log, name, look->at, json_stringn((const char *)text.data, text.size));
    buffer_deinit(&text);
}

static void put_partition(struct state_log *log, const struct node_look *look, uint32_t partition) {
    for (uint32_t key_class = 0; key_class < KEY_CLASSES; key_class++)
        put_tree(log, look, key_class << TREE_PARTITION_BITS | partition);
}

static void put_trees(struct state_log *log, const struct node_look *look) {
    struct observed_node *seen = look->seen;
    const uint16_t *written = seen->written_partitions.items;
    uint32_t count = seen->written_partitions.count;
    /* Recovery and a recount change trees without writing an entry. */
    uint64_t total = store_digest_total(look->node->store);
    bool is_any = observed_change(&seen->trees, total) && count == 0;
    is_any |= observed_change(&seen->recounts, replica_recount(look->node)->done + 1);
    for (uint32_t i = 0; is_any && i < look->node->config.partition_count; i++)
        put_partition(log, look, i);
    for (uint32_t i = 0; i < count; i++) {
        if (i == 0 || written[i] != written[i - 1])
            put_partition(log, look, written[i]);
    }
    seen->written_partitions.count = 0;
}

static void put_session(struct observer *observer, uint32_t host,
                        const struct observed_session *session, const char *phase, uint64_t at) {
    const uint64_t sent[] = {session->hash_bytes, session->data_bytes};
    const uint64_t held[] = {observer->nodes[host].bytes_held,
                             observer->nodes[session->peer].bytes_held};
    json_t *found = json_array();
    for (size_t i = 0; i < session->leaves.count && i < LEAVES_SHOWN; i++)
        json_add(found, json_integer(session->shown[i]));
    json_t *value = JSON_OBJECT_OF(
        {"begun", json_of_count(session->begun)}, {"phase", json_string(phase)},
        {"roots", json_integer(session->compared)}, {"trees", json_of_count(session->trees.count)},
        {"leaves", json_of_count(session->leaves.count)}, {"keys", json_of_count(session->keys)},
        {"sent", json_of_counts(sent, 2)}, {"held", json_of_counts(held, 2)}, {"found", found});
    enum track_kind kind = session->trees.count > 0 ? TRACK_REPAIR : TRACK_COMPARED;
    state_log_put(&observer->log, (struct track_name){kind, 0, host, session->peer}, at, value);
}

static void end_session(struct observer *observer, uint32_t host, uint32_t index, uint64_t at) {
    struct observed_node *seen = &observer->nodes[host];
    struct observed_session *session = &seen->sessions.items[index];
    put_session(observer, host, session, session->is_complete ? "complete" : "broken off", at);
    id_map_deinit(&session->trees);
    id_map_deinit(&session->leaves);
    *session = seen->sessions.items[--seen->sessions.count];
}

void observe_end_of_sessions(struct observer *observer, uint32_t host, uint64_t at) {
    while (observer->nodes[host].sessions.count > 0)
        end_session(observer, host, 0, at);
    LIST_DEINIT(&observer->nodes[host].sessions);
}

static void note_differences(struct observed_session *session, const struct exchange *exchange) {
    static char present;
    session->keys = exchange->synced;
    session->compared = exchange->tree_next;
    if (exchange->phase == EXCHANGE_ROOTS)
        return;
    for (uint32_t i = 0; i < exchange->differing_count; i++)
        id_map_put(&session->trees, exchange->differing[i], &present);
    for (uint32_t i = 0; exchange->phase >= EXCHANGE_SUMMING && i < exchange->set_count; i++) {
        if (session->leaves.count < LEAVES_SHOWN)
            session->shown[session->leaves.count] = exchange->set[i];
        id_map_put(&session->leaves, exchange->set[i], &present);
    }
}

void observe_repair(struct observer *observer, const struct node_look *look) {
    static const char *const PHASES[] = {
        [EXCHANGE_ROOTS] = "roots",     [EXCHANGE_YIELDING] = "roots",
        [EXCHANGE_LEAVES] = "leaves",   [EXCHANGE_SUMMING] = "keys",
        [EXCHANGE_KEYS] = "keys",       [EXCHANGE_PUSHING] = "copying",
        [EXCHANGE_FETCHING] = "copying"};
    struct observed_node *seen = look->seen;
    uint64_t synced_now = look->node->figures.tree_keys_synced - seen->keys_synced;
    seen->keys_synced += synced_now;
    put_trees(&observer->log, look);
    for (uint32_t i = seen->sessions.count; i-- > 0;) {
        struct observed_session *session = &seen->sessions.items[i];
        const struct partner *partner = look->node->repair->partners[session->member];
        if (partner == NULL || partner->exchange.phase == EXCHANGE_IDLE) {
            /* An exchange forgets its own count when it ends. */
            session->keys += session->trees.count > 0 ? synced_now : 0;
            end_session(observer, look->host, i, look->at);
            continue;
        }
        const struct exchange *exchange = &partner->exchange;
        uint64_t progress = session->hash_bytes + session->data_bytes + exchange->synced;
        if (!observed_change(&session->progress, hash_mix(progress, exchange->phase)))
            continue;
        note_differences(session, exchange);
        if (session->trees.count > 0)
            put_session(observer, look->host, session, PHASES[exchange->phase], look->at);
    }
}

static struct observed_session *session_with(const struct observed_node *seen, uint32_t peer) {
    for (uint32_t i = 0; i < seen->sessions.count; i++) {
        if (seen->sessions.items[i].peer == peer)
            return &seen->sessions.items[i];
    }
    return NULL;
}

void observer_on_mark(struct observer *observer, uint32_t host, const struct mark_hit *hit) {
    if (hit->mark != MARK_SESSION_COMPLETE && hit->mark != MARK_SESSION_ONLY_GAVE)
        return;
    const struct observed_node *seen = &observer->nodes[host];
    for (uint32_t i = 0; i < seen->sessions.count; i++)
        seen->sessions.items[i].is_complete |= seen->sessions.items[i].member == hit->member;
}

static void begin_session(struct observer *observer, uint64_t at, uint32_t host, uint32_t peer) {
    const struct node *node = observer->run->nodes[host].node;
    for (uint32_t member = 0; node != NULL && members_next(node, &member); member++) {
        if (run_node_of_member(observer->run, node, member) == peer)
            *LIST_ADD(&observer->nodes[host].sessions) =
                (struct observed_session){.peer = peer, .member = member, .begun = at};
    }
}

void observer_on_message(struct observer *observer, struct instant at, uint32_t from, uint32_t to,
                         const struct peer_message *message, size_t size) {
    if (message->kind < PEER_TREE_ROOTS || message->kind > PEER_TREE_SYNC_REPLY)
        return;
    if (message->kind == PEER_TREE_ROOTS && session_with(&observer->nodes[from], to) == NULL)
        begin_session(observer, at.nanoseconds, from, to);
    struct observed_session *session = peer_message_is_question(message->kind)
                                           ? session_with(&observer->nodes[from], to)
                                           : session_with(&observer->nodes[to], from);
    if (session != NULL)
        *(message->kind >= PEER_TREE_ENTRIES ? &session->data_bytes : &session->hash_bytes) += size;
}
