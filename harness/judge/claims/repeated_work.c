#include "harness/judge/claims/repeated_work.h"

#include "engine/base/hash.h"
#include "engine/cluster/peer_kind.h"
#include "engine/node/core/core.h"
#include "harness/judge/truth/uptime.h"

void repeated_work_init(struct repeated_work *work, const struct ledger *ledger, uint32_t node) {
    *work = (struct repeated_work){
        .ledger = ledger,
        .node = node,
        .senders = memory_allocate_zeroed(ledger->node_count, sizeof *work->senders)};
}

void repeated_work_deinit(struct repeated_work *work) {
    id_map_deinit(&work->delivered);
    memory_release(work->senders);
    *work = (struct repeated_work){0};
}

void repeated_work_note_link(struct repeated_work *work, uint32_t sender) {
    work->senders[sender].links++;
}

/* Most writes are those of clients, and are not worth decoding. */
bool repeated_work_concerns(struct bytes frame) {
    struct reader reader =
        reader_of(bytes_slice(frame, PEER_PREFIX_SIZE, frame.size - PEER_PREFIX_SIZE));
    uint8_t kind = reader_u8(&reader) & PEER_KIND_MASK;
    return kind == PEER_TREE_ENTRIES || kind == PEER_TREE_SYNC ||
           (kind == PEER_WRITE && number_kind(reader_u64(&reader)) == NUMBER_HANDOFF);
}

static bool receiver_has(const struct repeated_work *work, uint32_t key, struct bytes encoded) {
    const struct copy *copy = ledger_copy(work->ledger, key, work->node, AS_DATA);
    struct object object;
    if (copy == NULL || copy->is_doubtful || !object_decode(encoded, &object))
        return false;
    for (uint32_t i = 0; i < object.sibling_count; i++) {
        const struct version *version = ledger_version(work->ledger, key, object.siblings[i].dot);
        if (version == NULL || !copy_has_heard_of(copy, version))
            return false;
    }
    return true;
}

static uint64_t hash_of_delivery(const struct history *history, uint32_t sender, uint32_t key,
                                 struct bytes object) {
    uint64_t circumstances[] = {sender, history->truth.uptime->nodes[sender].starts, key,
                                truth_replicas(history, key).since};
    return hash64_seeded(object, hash64(bytes_of(circumstances, sizeof circumstances)));
}

static void take_object(struct repeated_work *work, uint32_t sender, struct bytes name,
                        struct bytes object, struct instant now) {
    struct history *history = work->ledger->history;
    struct work_from *from = &work->senders[sender];
    uint32_t key;
    if (!ledger_find_key(work->ledger, name, &key))
        return;
    history->judged[ORACLE_REPEATED_WORK]++;
    uint64_t hash = hash_of_delivery(history, sender, key, object);
    if (id_map_get(&work->delivered, hash) == NULL) {
        id_map_put(&work->delivered, hash, work);
        from->objects++;
        return;
    }
    /* One that is short of memory or unconfirmed refuses even what it has: it is asked anew. */
    const struct node_uptime *receiver = &history->truth.uptime->nodes[work->node];
    bool can_accept = !receiver->lacks_memory && receiver->informed_since != UINT64_MAX;
    from->repeats += can_accept && receiver_has(work, key, object);
    uint64_t allowed = REPEATS_PER_OBJECT * from->objects + REPEATS_PER_LINK * from->links;
    const struct scenario_cluster *cluster = &history->scenario->cluster;
    if (from->repeats > allowed)
        history_fail(history,
                     VIOLATION(ORACLE_REPEATED_WORK, now, .key = named(key), .node = named(sender)),
                     "%s has sent %s %llu objects for repair, and then %llu times one of them that "
                     "was there already; over %llu links at most %llu such repeats are allowed",
                     cluster->nodes[sender].name, cluster->nodes[work->node].name,
                     (unsigned long long)from->objects, (unsigned long long)from->repeats,
                     (unsigned long long)from->links, (unsigned long long)allowed);
}

void repeated_work_hear(struct repeated_work *work, uint32_t sender,
                        const struct peer_message *message, struct instant now) {
    if (!truth_follows_stores(&work->ledger->history->truth))
        return;
    if (message->kind == PEER_WRITE) {
        take_object(work, sender, message->key, message->payload, now);
        return;
    }
    struct reader entries = reader_of(message->payload);
    while (entries.left > 0 && !entries.failed) {
        struct bytes name = reader_bytes(&entries), object = reader_bytes(&entries);
        if (!entries.failed)
            take_object(work, sender, name, object, now);
    }
}
