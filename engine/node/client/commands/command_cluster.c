/* CLUSTER: SLOTS SHARDS NODES INFO KEYSLOT MYID, from the ring and the life signs of its members.
 *
 * Every node answers every key, so these mostly tell a client where a request has the shortest way.
 * Slots next to each other with the same members (slots.h) are one range.
 */
#include "engine/base/hash.h"
#include "engine/data/slot.h"
#include "engine/node/client/commands/command_internal.h"
#include "engine/node/client/failover/slots.h"
#include "engine/node/replica/replica.h"

struct slot_range {
    struct slot_view view;
    uint32_t from, to; /* slots, both included */
    uint32_t member_count;
    uint16_t members[RING_LIST_MAX];
};

/* --- members ---------------------------------------------------------------------------------- */

/* To clients of Redis an empty host is the one by which they have reached this node. */
static struct endpoint endpoint_of(const struct session *session, uint32_t member) {
    return member_address_split(member_client_address(node_member(session->node, member)));
}

static uint64_t id_of_member(const struct session *session, uint32_t member) {
    return hash64(node_member(session->node, member)->name);
}

static bool is_alive(const struct session *session, uint32_t member) {
    return member == node_self(session->node) ||
           membership_is_usable(node_membership(session->node), member);
}

static bool is_in(const struct node *node, uint32_t member, struct bytes centre) {
    return bytes_equal(node_member(node, member)->datacentre, centre);
}

static void put_node_id(struct session *session, struct buffer *out, uint32_t member) {
    struct buffer *id = &session->scratch;
    buffer_clear(id);
    resp_append_node_id(id, id_of_member(session, member));
    resp_put_bulk(out, buffer_bytes(id));
}

/* --- ranges of slots -------------------------------------------------------------------------- */

/* Libraries refresh their slots from any node that they have heard of, and a distant one would name
 * distant masters. So a slot with a master in this data centre lists no replica elsewhere. */
static void list_members(uint32_t partition, struct slot_range *range) {
    uint32_t count = slots_rank(&range->view, (uint16_t)partition, range->members);
    const struct slot_view *view = &range->view;
    bool stays = count > 0 && is_in(view->node, range->members[0], view->centre);
    range->member_count = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (!stays || is_in(view->node, range->members[i], view->centre))
            range->members[range->member_count++] = range->members[i];
    }
}

static bool same_members(const struct slot_range *left, const struct slot_range *right) {
    return left->member_count == right->member_count &&
           memcmp(left->members, right->members, left->member_count * sizeof left->members[0]) == 0;
}

static struct slot_range before_ranges(const struct session *session) {
    return (struct slot_range){.view = slots_view(session->node)};
}

/* Takes the range that begins with *partition and moves behind it. False at the end. */
static bool next_range(const struct session *session, uint32_t *partition,
                       struct slot_range *range) {
    uint32_t partitions = node_ring(session->node)->partition_count;
    if (*partition >= partitions)
        return false;
    list_members(*partition, range);
    range->from = slot_of_partition((uint16_t)*partition, partitions);
    struct slot_range next = {.view = range->view};
    do {
        *partition += 1;
        if (*partition < partitions)
            list_members(*partition, &next);
    } while (*partition < partitions && same_members(range, &next));
    range->to = *partition < partitions ? slot_of_partition((uint16_t)*partition, partitions) - 1u
                                        : SLOT_COUNT - 1u;
    return true;
}

static uint32_t count_ranges(const struct session *session) {
    uint32_t count = 0;
    uint32_t partition = 0;
    struct slot_range range = before_ranges(session);
    while (next_range(session, &partition, &range))
        count += range.member_count > 0;
    return count;
}

/* --- SLOTS and SHARDS ------------------------------------------------------------------------- */

static void put_slot_range(struct session *session, struct buffer *out,
                           const struct slot_range *range, uint32_t members) {
    resp_put_array(out, 2 + members);
    resp_put_integer(out, range->from);
    resp_put_integer(out, range->to);
    for (uint32_t i = 0; i < members; i++) {
        struct endpoint endpoint = endpoint_of(session, range->members[i]);
        resp_put_array(out, 4);
        resp_put_bulk(out, endpoint.host);
        resp_put_integer(out, (int64_t)endpoint.port);
        put_node_id(session, out, range->members[i]);
        resp_put_map(out, session->protocol, 0);
    }
}

/* Every member is the first of some slots and a later one of others. Some clients (redis-py) take a
 * node for ever for what it is where they first meet it, and walk over "masters" only. So each
 * member's first range comes before all others, and without the members behind it. */
static void put_slots(struct session *session, struct buffer *out) {
    resp_put_array(out, count_ranges(session));
    for (int leads = 1; leads >= 0; leads--) {
        bool is_met[RING_MEMBERS_MAX] = {false};
        uint32_t partition = 0;
        struct slot_range range = before_ranges(session);
        while (next_range(session, &partition, &range)) {
            if (range.member_count == 0)
                continue;
            bool is_lead = !is_met[range.members[0]];
            is_met[range.members[0]] = true;
            if (is_lead == (leads == 1))
                put_slot_range(session, out, &range, is_lead ? 1 : range.member_count);
        }
    }
}

static void put_shard_member(struct session *session, struct buffer *out, uint32_t member,
                             bool first) {
    struct endpoint endpoint = endpoint_of(session, member);
    resp_put_map(out, session->protocol, 7);
    resp_put_text(out, "id");
    put_node_id(session, out, member);
    resp_put_text(out, "port");
    resp_put_integer(out, (int64_t)endpoint.port);
    resp_put_text(out, "ip");
    resp_put_bulk(out, endpoint.host);
    resp_put_text(out, "endpoint");
    resp_put_bulk(out, endpoint.host);
    resp_put_text(out, "role");
    resp_put_text(out, first ? "master" : "replica");
    resp_put_text(out, "replication-offset");
    resp_put_integer(out, 0);
    resp_put_text(out, "health");
    resp_put_text(out, is_alive(session, member) ? "online" : "fail");
}

static void put_shards(struct session *session, struct buffer *out) {
    resp_put_array(out, count_ranges(session));
    uint32_t partition = 0;
    struct slot_range range = before_ranges(session);
    while (next_range(session, &partition, &range)) {
        if (range.member_count == 0)
            continue;
        resp_put_map(out, session->protocol, 2);
        resp_put_text(out, "slots");
        resp_put_array(out, 2);
        resp_put_integer(out, range.from);
        resp_put_integer(out, range.to);
        resp_put_text(out, "nodes");
        resp_put_array(out, range.member_count);
        for (uint32_t i = 0; i < range.member_count; i++)
            put_shard_member(session, out, range.members[i], i == 0);
    }
}

/* --- NODES and INFO --------------------------------------------------------------------------- */

static void append_slots_of(const struct session *session, struct buffer *text,
                            const struct slot_view *view, uint32_t member) {
    uint32_t partition = 0;
    struct slot_range range = {.view = *view};
    while (next_range(session, &partition, &range)) {
        if (range.member_count == 0 || range.members[0] != member)
            continue;
        text_append(text, " ");
        text_append_u64(text, range.from);
        text_append(text, "-");
        text_append_u64(text, range.to);
    }
}

/* Notes who comes first for some slots. Returns the first such member, or else this one. */
static uint32_t find_masters(const struct session *session, const struct slot_view *view,
                             bool has_slots[RING_MEMBERS_MAX]) {
    uint32_t partition = 0, first = RING_MEMBERS_MAX;
    struct slot_range range = {.view = *view};
    while (next_range(session, &partition, &range)) {
        if (range.member_count == 0)
            continue;
        has_slots[range.members[0]] = true;
        first = first == RING_MEMBERS_MAX ? range.members[0] : first;
    }
    return first == RING_MEMBERS_MAX ? node_self(session->node) : first;
}

/* Members of other data centres would name other masters. With `noaddr`, tools and libraries that
 * compare what all nodes say leave them alone. */
static void append_role(const struct session *session, struct buffer *text, uint32_t member,
                        uint32_t master) {
    bool is_self = member == node_self(session->node), is_master = member == master;
    text_append(text, is_self ? "myself," : "");
    text_append(text, is_master ? "master" : "slave");
    text_append(text, is_alive(session, member) ? "" : ",fail?");
    text_append(text, is_master || is_self ? " " : ",noaddr ");
    if (is_master)
        text_append(text, "-");
    else
        resp_append_node_id(text, id_of_member(session, master));
    text_append(text, is_alive(session, member) ? " 0 0 0 connected" : " 0 0 0 disconnected");
}

/* Lines as Redis Cluster writes them. A member is a master, of the slots that it comes first for,
 * unless it has none and is in another data centre than the masters. */
static void put_nodes(struct session *session, struct buffer *out) {
    struct slot_view view = slots_view(session->node);
    bool has_slots[RING_MEMBERS_MAX] = {false};
    uint32_t first_master = find_masters(session, &view, has_slots);
    struct buffer *text = &session->scratch;
    buffer_clear(text);
    for (uint32_t i = 0; members_next(session->node, &i); i++) {
        struct endpoint endpoint = endpoint_of(session, i);
        resp_append_node_id(text, id_of_member(session, i));
        text_append(text, " ");
        buffer_append(text, endpoint.host);
        text_append(text, ":");
        text_append_u64(text, endpoint.port);
        text_append(text, "@0 ");
        append_role(session, text, i,
                    has_slots[i] || is_in(session->node, i, view.centre) ? i : first_master);
        append_slots_of(session, text, &view, i);
        text_append(text, "\n");
    }
    resp_put_verbatim(out, session->protocol, buffer_bytes(text));
}

static void append_figure(struct buffer *text, const char *name, uint64_t value) {
    text_append(text, name);
    text_append(text, ":");
    text_append_u64(text, value);
    text_append(text, "\r\n");
}

static void put_info(struct session *session, struct buffer *out) {
    struct buffer *text = &session->scratch;
    buffer_clear(text);
    uint32_t members = members_count(session->node);
    uint32_t alive = 0;
    for (uint32_t i = 0; members_next(session->node, &i); i++)
        alive += is_alive(session, i);
    struct node_reach reach;
    node_reach(session->node, &reach);
    text_append(text,
                reach.slots_unserved == 0 ? "cluster_state:ok\r\n" : "cluster_state:fail\r\n");
    append_figure(text, "cluster_slots_assigned", SLOT_COUNT);
    append_figure(text, "cluster_slots_ok", reach.slots_whole);
    append_figure(text, "cluster_slots_pfail", reach.slots_served);
    append_figure(text, "cluster_slots_fail", reach.slots_unserved);
    append_figure(text, "cluster_known_nodes", members);
    append_figure(text, "cluster_size", members);
    append_figure(text, "cluster_nodes_alive", alive);
    append_figure(text, "cluster_partitions", node_ring(session->node)->partition_count);
    append_figure(text, "cluster_current_epoch", 0);
    append_figure(text, "cluster_my_epoch", 0);
    resp_put_verbatim(out, session->protocol, buffer_bytes(text));
}

static void begin_scrub(struct session *session, struct buffer *out) {
    if (node_phase(session->node) != NODE_SERVING) {
        resp_put_error(out, "ERR this node is starting or stopping");
        return;
    }
    scrub_all(session->node);
    resp_put_status(out, "OK");
}

/* Libraries take a server for a cluster if it answers one of these. */
static void put_topology(struct session *session, void (*put)(struct session *, struct buffer *),
                         struct buffer *out) {
    if (!slots_are_asked_for(session)) {
        resp_put_error(out, "ERR This instance has cluster support disabled");
        return;
    }
    session->share_evidence.routes |= put != put_nodes;
    put(session, out);
}

void command_cluster(struct session *session, const struct call *call, struct buffer *out) {
    struct bytes what = call->words[1];
    if (command_word_is(what, "SLOTS") && call->count == 2)
        put_topology(session, put_slots, out);
    else if (command_word_is(what, "SHARDS") && call->count == 2)
        put_topology(session, put_shards, out);
    else if (command_word_is(what, "NODES") && call->count == 2)
        put_topology(session, put_nodes, out);
    else if (command_word_is(what, "INFO") && call->count == 2)
        put_info(session, out);
    else if (command_word_is(what, "KEYSLOT") && call->count == 3)
        resp_put_integer(out, slot_of_name(call->words[2]));
    else if (command_word_is(what, "MYID") && call->count == 2)
        put_node_id(session, out, node_self(session->node));
    else if (command_word_is(what, "SCRUB") && call->count == 2)
        begin_scrub(session, out);
    else if (!command_cluster_copies(session, call, out))
        command_put_unknown_subcommand(out, call);
}
