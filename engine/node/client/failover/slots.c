#include "engine/node/client/failover/slots.h"

#include "engine/base/bits.h"
#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/cluster/map/member_address.h"
#include "engine/data/slot.h"
#include "engine/node/client/failover/master_share.h"
#include "engine/node/client/session/crowd.h"
#include "engine/node/client/session/session.h"
#include "engine/node/coordinator/operation.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"

/* Among three equal nodes, about one plain client in eight million meets so many in a row. */
enum { TELLING_PARTITIONS = 24 };

struct slot_view slots_view(struct node *node) {
    return (struct slot_view){node, node_member(node, node_self(node))->datacentre,
                              node_is_cut_off(node)};
}

/* Slowness moves no slot, since it outlasts its cause by minutes. */
enum health slots_health(const struct slot_view *view, uint32_t member) {
    bool answers = member == node_self(view->node) ||
                   membership_is_usable(node_membership(view->node), member);
    if (view->is_cut_off)
        return member_health_when_cut_off(view->node, member, answers);
    enum health health = member_health(view->node, member);
    return health == HEALTH_SLOW ? HEALTH_SOUND : health;
}

/* Slots follow the default keyspace. */
static const struct ring *ring_of_slots(const struct node *node) {
    return node_ring_of(node, (struct bytes){0});
}

uint32_t slots_rank(const struct slot_view *view, uint16_t partition,
                    uint16_t members[RING_LIST_MAX]) {
    const struct ring *ring = ring_of_slots(view->node);
    const uint16_t *list = ring_preference(ring, partition);
    uint32_t n = node_keyspace_of(view->node, (struct bytes){0})->n, count = 0;
    struct candidate ranked[RING_LIST_MAX];
    for (uint32_t i = 0; i < n && i < ring->owners; i++) {
        const struct member_config *member = node_member(view->node, list[i]);
        if (member_client_address(member).size == 0)
            continue;
        bool is_near = bytes_equal(member->datacentre, view->centre);
        struct candidate next = {list[i], slots_health(view, list[i]), is_near};
        uint32_t place = count++;
        for (; place > 0 && health_is_better(next, ranked[place - 1]); place--)
            ranked[place] = ranked[place - 1];
        ranked[place] = next;
    }
    for (uint32_t i = 0; i < count; i++)
        members[i] = (uint16_t)ranked[i].member;
    return count;
}

/* These libraries ask every server for its slots. If they get them, they refuse numbered databases
 * and commands on several keys. Before 2.7, StackExchange.Redis names itself only by SETNAME. */
static bool only_probes_for_slots(const struct session *session) {
    static const char *const LIBRARIES[] = {"SE.Redis", "rueidis"};
    struct bytes name =
        buffer_bytes(session->library_name.size > 0 ? &session->library_name : &session->name);
    /* valkey-go is rueidis under this name. Other names, such as valkey-py, only begin so. */
    if (bytes_equal(buffer_bytes(&session->library_name), bytes_of_text("valkey")))
        return true;
    for (size_t at = 0; at < name.size; at++) {
        for (size_t i = 0; i < sizeof LIBRARIES / sizeof LIBRARIES[0]; i++) {
            if (bytes_start_with(bytes_slice(name, at, name.size - at),
                                 bytes_of_text(LIBRARIES[i])))
                return true;
        }
    }
    return false;
}

bool slots_are_offered(const struct session *session) {
    enum redis_mode mode = session->config->redis_mode;
    return mode == REDIS_MODE_CLUSTER ||
           (mode == REDIS_MODE_BOTH && !only_probes_for_slots(session));
}

static uint64_t bits_of_host(const struct session *session) {
    uint64_t hash = hash64(member_address_split(buffer_bytes(&session->remote)).host);
    return (uint64_t)1 << hash % 64 | (uint64_t)1 << hash / 64 % 64;
}

bool slots_are_asked_for(struct session *session) {
    if (!slots_are_offered(session))
        return false;
    session->slots.habit = SLOTS_FOLLOWED;
    master_share_note_question(session);
    if (session->config->redirects == REDIRECTS_HOSTS)
        session->node->clients->slot_hosts |= bits_of_host(session);
    return true;
}

void slots_hear_of_hosts(struct node *node, uint64_t filter) {
    node->clients->slot_hosts |= filter;
}

/* The keys are no evidence here: after two failovers, a client may send any slot to any node. But
 * cluster clients know only database 0. */
static bool has_host_asked(const struct session *session) {
    return session->config->redirects == REDIRECTS_HOSTS && session->database == 0 &&
           (bits_of_host(session) & ~session->node->clients->slot_hosts) == 0;
}

/* A client keeps the slots that it got while one member was away, because they still work. */
static bool may_be_own_slot(struct session *session, uint16_t partition) {
    const struct ring *ring = ring_of_slots(session->node);
    const uint16_t *list = ring_preference(ring, partition);
    uint32_t self = node_self(session->node);
    if (list[0] == self)
        return true;
    if (session->slots.passed_over == 0)
        session->slots.passed_over = list[0] + 1U;
    return ring->owners > 1 && list[1] == self && session->slots.passed_over == list[0] + 1U;
}

static bool follows_slots(struct session *session, uint16_t partition) {
    struct slot_client *client = &session->slots;
    if (session->config->redirects == REDIRECTS_ALL || has_host_asked(session))
        return true;
    if (client->habit == SLOTS_UNDECIDED) {
        client->partitions |= (uint64_t)1 << partition % 64;
        if (!may_be_own_slot(session, partition))
            client->habit = SLOTS_IGNORED;
        else if (bits_count(client->partitions) >= TELLING_PARTITIONS)
            client->habit = SLOTS_FOLLOWED;
    }
    return client->habit == SLOTS_FOLLOWED;
}

bool slots_redirect(struct session *session, struct bytes key, bool writes, struct buffer *out) {
    struct node *node = session->node;
    if (!node_refuses_key(node, key, writes) || !slots_are_offered(session))
        return false;
    uint16_t slot = slot_of_name(full_key_split(key).name), members[RING_LIST_MAX];
    uint16_t partition = partition_of_slot(slot, node_ring(node)->partition_count);
    if (!follows_slots(session, partition))
        return false;
    struct slot_view view = slots_view(node);
    view.is_cut_off = member_health_is_minority(node); /* for this key's keyspace */
    if (slots_rank(&view, partition, members) == 0 ||
        slots_health(&view, members[0]) <= slots_health(&view, node_self(node)))
        return false;
    struct endpoint to = member_address_split(member_client_address(node_member(node, members[0])));
    resp_open_error(out, "MOVED ");
    text_append_u64(out, slot);
    text_append(out, " ");
    resp_append_clean(out, to.host, to.host.size);
    text_append(out, ":");
    text_append_u64(out, to.port);
    resp_close_error(out);
    return true;
}
