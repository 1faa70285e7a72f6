#include "engine/node/admin/node_probe.h"

#include "engine/data/entry_key.h"
#include "engine/node/admin/admin.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"

enum { VALUE_BYTES = 100 }; /* about what a small write appends */

static void ask_members(struct node *node, struct node_probe *probe) {
    uint32_t members = node->member_places, *next = &node->admin->probes.next;
    uint32_t wanted = node->classes[KEYS_ANY].before - 1u;
    for (uint32_t i = 0; i < members && probe->count < wanted; i++) {
        uint32_t member = (*next + i) % members;
        if (!is_member(node, member) || is_self(node, member) || !peer_is_usable(node, member))
            continue;
        struct peer_message message = {
            .kind = PEER_PROBE,
            .request = (uint64_t)NUMBER_PROBE << 56 | probe->round,
            .member = node->member_ids[member],
        };
        if (!peer_send(node, member, &message))
            continue;
        probe->members[probe->count] = member;
        probe->times[probe->count++].name = node->members[member].name;
    }
    /* Past those that are down at once, or the one behind them would be asked for each of them. */
    if (probe->count > 0)
        *next = (probe->members[0] + 1) % members;
}

/* False when the store takes no write now. */
static bool write_entry(struct node *node, struct node_probe *probe) {
    static const uint8_t VALUE[VALUE_BYTES];
    struct buffer entry = {0};
    struct store_batch batch = {.count = 1};
    entry_key_encode(&(struct entry_key){.space = ENTRY_META, .key = bytes_of_text("probe")},
                     &entry);
    batch.entries[0] =
        (struct store_entry){.key = buffer_bytes(&entry), .value = bytes_of(VALUE, sizeof VALUE)};
    bool written = replica_store_write(node, &batch, &probe->sequence) == STORE_OK;
    buffer_deinit(&entry);
    return written;
}

/* Null when as many are under way as there may be. */
static struct node_probe *find_free(struct node_probes *probes) {
    for (uint32_t i = 0; i < NODE_PROBES_MAX; i++) {
        if (!probes->items[i].is_under_way)
            return &probes->items[i];
    }
    return NULL;
}

void node_probe_submit(struct node *node, const struct operation *operation) {
    module_wake(node, MODULE_ADMIN);
    struct node_probes *probes = &node->admin->probes;
    struct node_probe *probe = find_free(probes);
    if (probe == NULL) {
        operation_fail(node, operation, OPERATION_REFUSED, "too many probes are under way");
        return;
    }
    *probe = (struct node_probe){.is_under_way = true,
                                 .link = operation->link,
                                 .tag = operation->tag,
                                 .began = node->now,
                                 .round = ++probes->rounds};
    if (operation->kind == OPERATION_PROBE_PEERS) {
        ask_members(node, probe);
    } else if (!write_entry(node, probe)) {
        probe->is_under_way = false;
        operation_fail(node, operation, OPERATION_REFUSED, "the store takes no write now");
    }
}

static void take_answer(struct node *node, struct node_probe *probe, uint32_t member) {
    for (uint32_t i = 0; i < probe->count; i++) {
        if (probe->members[i] != member || probe->times[i].is_answered)
            continue;
        probe->times[i].took = duration_between(probe->began, node->now);
        probe->times[i].is_answered = true;
        probe->answers++;
    }
}

/* Replies to those that are over find none. */
void node_probe_answered(struct node *node, uint32_t member, const struct peer_message *message) {
    struct node_probes *probes = &node->admin->probes;
    if (number_kind(message->request) != NUMBER_PROBE)
        return;
    for (uint32_t i = 0; i < NODE_PROBES_MAX; i++) {
        struct node_probe *probe = &probes->items[i];
        if (probe->is_under_way && (uint32_t)message->request == probe->round)
            take_answer(node, probe, member);
    }
}

/* The two moments of a write: in the operating system's cache, and on the disk. The sync is asked
 * for after the first, which it would delay. */
static void look_at_log(struct node *node, struct node_probe *probe) {
    struct duration took = duration_between(probe->began, node->now);
    if (probe->count == 0 && store_written(node->store) >= probe->sequence) {
        probe->times[probe->count++] =
            (struct operation_time){bytes_of_text("written"), took, true};
        store_want_durable(node->store, probe->sequence);
    }
    if (probe->count == 1 && store_durable(node->store) >= probe->sequence)
        probe->times[probe->count++] = (struct operation_time){bytes_of_text("synced"), took, true};
    probe->answers = probe->count;
}

static void settle(struct node *node, struct node_probe *probe) {
    if (probe->sequence != 0)
        look_at_log(node, probe);
    bool is_complete = probe->answers == (probe->sequence != 0 ? 2 : probe->count);
    bool is_late =
        instant_reached(node->now, instant_after(probe->began, node->config.request_timeout));
    if (!is_complete && !is_late)
        return;
    struct operation_result result = {
        .status = OPERATION_OK, .times = probe->times, .time_count = probe->count};
    probe->is_under_way = false;
    node->complete(node, probe->link, probe->tag, &result);
}

void node_probe_settle(struct node *node) {
    struct node_probes *probes = &node->admin->probes;
    for (uint32_t i = 0; i < NODE_PROBES_MAX; i++) {
        if (probes->items[i].is_under_way)
            settle(node, &probes->items[i]);
    }
}
