/* CLUSTER MEMBERS KEYSPACES PREFERENCES COPIES HOLES: what decides how many nodes may fail, for
 * programs that look after a cluster.
 *
 * Each node tells what only it knows: whom it reaches, for whom it keeps hints, and which of its
 * copies are complete. `dunlin cluster status` asks all nodes and puts that together. Partitions
 * come in pages, so that a reply is a bounded piece of work.
 */
#include "engine/base/memory.h"
#include "engine/node/client/commands/command_internal.h"
#include "engine/node/core/key_class.h"
#include "engine/node/core/placement.h"
#include "engine/node/replica/replica.h"

enum { PARTITIONS_PER_PAGE = 1024 };

static void put_field(struct buffer *out, const char *name, struct bytes value) {
    resp_put_text(out, name);
    resp_put_bulk(out, value);
}

static void put_figure(struct buffer *out, const char *name, uint64_t value) {
    resp_put_text(out, name);
    resp_put_integer(out, (int64_t)value);
}

static bool is_amiss(struct node *node, uint32_t member) {
    struct node_neighbour neighbour = node_neighbour(node, member);
    return !neighbour.is_reached || neighbour.hints > 0;
}

/* In the order of their ids, which is the same on every node. Other replies call a member by its
 * place here, from 0. */
static void put_members(struct session *session, bool only_amiss, struct buffer *out) {
    struct node *node = session->node;
    uint32_t count = 0;
    for (uint32_t i = 0; members_next(node, &i); i++)
        count += !only_amiss || is_amiss(node, i);
    resp_put_array(out, count);
    for (uint32_t place = 0; place < members_count(node); place++) {
        uint32_t i = members_at(node, place);
        if (only_amiss && !is_amiss(node, i))
            continue;
        const struct member_config *member = node_member(node, i);
        struct node_neighbour neighbour = node_neighbour(node, i);
        resp_put_map(out, session->protocol, 11);
        put_field(out, "name", member->name);
        put_field(out, "address", member_client_address(member));
        put_field(out, "host", member->host);
        put_field(out, "rack", member->rack);
        put_field(out, "datacentre", member->datacentre);
        resp_put_text(out, "status");
        resp_put_text(out, member_status_name(membership_status(node_membership(node), i)));
        put_figure(out, "reached", neighbour.is_reached);
        put_figure(out, "hints", neighbour.hints);
        put_figure(out, "hint_bytes", neighbour.hint_bytes);
        put_figure(out, "may_have_more", neighbour.may_have_more);
        buffer_clear(&session->scratch);
        readiness_explain_need(node, i, &session->scratch);
        put_field(out, "needed", buffer_bytes(&session->scratch));
    }
}

/* Every setting, as a node's file would have it. */
static void put_keyspace_settings(struct session *session, const struct keyspace_config *keyspace,
                                  struct buffer *out) {
    struct buffer *value = &session->scratch;
    resp_put_map(out, session->protocol, KEYSPACE_TABLE.count);
    for (uint32_t i = 0; i < KEYSPACE_TABLE.count; i++) {
        const struct setting_row *row = &KEYSPACE_TABLE.rows[i];
        buffer_clear(value);
        keyspace_append_value(value, row, keyspace);
        put_field(out, row->key, buffer_bytes(value));
    }
}

static void put_keyspaces(struct session *session, struct buffer *out) {
    resp_put_array(out, session->config->keyspace_count);
    for (uint32_t i = 0; i < session->config->keyspace_count; i++) {
        const struct keyspace_config *keyspace = &session->config->keyspaces[i];
        bool is_of_one = keyspace->database != SCOPE_ALL_DATABASES;
        resp_put_map(out, session->protocol, 16U + is_of_one + (keyspace->places != 0));
        put_field(out, "name", keyspace->name);
        put_field(out, "prefix", keyspace->prefix);
        if (is_of_one) {
            resp_put_text(out, "database");
            resp_put_number_text(out, keyspace->database - SCOPE_DATABASE_0);
        }
        put_figure(out, "n", keyspace->n);
        put_figure(out, "r", keyspace->r);
        put_figure(out, "w", keyspace->w);
        put_figure(out, "dw", keyspace->dw);
        put_figure(out, "pr", keyspace->pr);
        put_figure(out, "pw", keyspace->pw);
        put_figure(out, "sloppy", keyspace->sloppy);
        put_figure(out, "strict", keyspace->strict);
        put_figure(out, "r_place", keyspace->r_place);
        put_figure(out, "w_place", keyspace->w_place);
        put_figure(out, "best_effort", keyspace_allows_best_effort(keyspace));
        put_figure(out, "datacentres", keyspace->centres.count);
        if (keyspace->places != 0)
            put_figure(out, "places", keyspace->places);
        put_figure(out, "linearizable", keyspace->linearizable);
        resp_put_text(out, "settings");
        put_keyspace_settings(session, keyspace, out);
    }
}

/* The preference list of each partition: its owners, and then who stands in for them. A keyspace
 * has the first n, or those in its `places`. */
static void put_preferences(struct session *session, uint32_t from, uint32_t to,
                            struct buffer *out) {
    const struct node *node = session->node;
    const struct ring *ring = node_ring(node);
    uint16_t *places = memory_allocate(MEMBER_NONE * sizeof *places); /* by member */
    for (uint32_t place = 0; place < members_count(node); place++)
        places[members_at(node, place)] = (uint16_t)place;
    resp_put_array(out, to - from);
    for (uint32_t partition = from; partition < to; partition++) {
        const uint16_t *list = ring_preference(ring, (uint16_t)partition);
        resp_put_array(out, ring->list_size);
        for (uint32_t i = 0; i < ring->list_size; i++)
            resp_put_integer(out, places[list[i]]);
    }
    memory_release(places);
}

/* Partition, class of keys from 1 on, whether reads count here, and a digest, which is empty while
 * it is being counted. Copies with the same digest are the same. */
static void put_copy(struct session *session, uint32_t partition, uint32_t key_class,
                     const struct node_copy *copy, struct buffer *out) {
    struct buffer *digest = &session->scratch;
    buffer_clear(digest);
    if (copy->is_counted)
        text_append_hex64(digest, copy->digest);
    resp_put_array(out, 4);
    resp_put_integer(out, partition);
    resp_put_integer(out, key_class + 1);
    resp_put_integer(out, copy->is_held);
    resp_put_bulk(out, buffer_bytes(digest));
}

/* What this node should hold: of a partition one copy for each class of keys. */
static void put_copies(struct session *session, uint32_t from, uint32_t to, struct buffer *out) {
    struct node_copy copy;
    uint32_t count = 0;
    for (uint32_t partition = from; partition < to; partition++) {
        for (uint32_t i = 0; i < KEY_CLASSES; i++)
            count += node_copy(session->node, (uint16_t)partition, i, &copy);
    }
    resp_put_array(out, count);
    for (uint32_t partition = from; partition < to; partition++) {
        for (uint32_t i = 0; i < KEY_CLASSES; i++) {
            if (node_copy(session->node, (uint16_t)partition, i, &copy))
                put_copy(session, partition, i, &copy, out);
        }
    }
}

/* For each partition that has any: its number, and the fields of struct keyspace_losses. */
static void put_incomplete(struct session *session, uint32_t from, uint32_t to,
                           struct buffer *out) {
    struct buffer *rows = &session->scratch;
    uint32_t count = 0;
    buffer_clear(rows);
    for (uint32_t partition = from; partition < to; partition++) {
        struct keyspace_losses found =
            loss_of_member(session->node, node_self(session->node), (uint16_t)partition);
        if ((found.incomplete | found.lost) == 0)
            continue;
        resp_put_array(rows, 4);
        resp_put_integer(rows, partition);
        resp_put_integer(rows, found.incomplete);
        resp_put_integer(rows, found.hopeless);
        resp_put_integer(rows, found.lost);
        count++;
    }
    resp_put_array(out, count);
    buffer_append(out, buffer_bytes(rows));
}

/* An owner, or a member that may keep hints for one. */
static bool may_have_key(const struct node *node, const struct placement *place, uint32_t at) {
    const struct keyspace *keyspace = place->keyspace;
    if (at < place->n || !keyspace->config.sloppy)
        return at < place->n;
    bool may = keyspace->before.centres.count == 0 && keyspace->after.centres.count == 0;
    for (uint32_t i = 0; i < place->n; i++)
        may |= bytes_equal(node_member(node, place->list[i])->datacentre,
                           node_member(node, place->list[at])->datacentre);
    return may;
}

void command_put_copy(struct session *session, struct bytes key, const struct object *object,
                      struct buffer *out) {
    static const char *const ROLES[] = {"fallback", "leaving", "joining", "replica"};
    struct placement place = placement_of(session->node, key);
    struct node_copy copy;
    bool is_owner = node_copy(session->node, place.partition, place.keyspace->key_class, &copy);
    buffer_clear(&session->scratch);
    /* The read has made a context of the vector, and an encoded object has no reach there. */
    struct object stored = *object;
    stored.vector.reach = (struct timestamp){0};
    if (stored.sibling_count > 0)
        object_encode(&stored, &session->scratch);
    resp_put_map(out, session->protocol, 6);
    put_field(out, "object", buffer_bytes(&session->scratch));
    put_figure(out, "in_sync", is_owner && copy.is_held);
    put_field(out, "keyspace", place.keyspace->config.name);
    put_figure(out, "partition", place.partition);
    resp_put_text(out, "nodes");
    uint32_t count = 0;
    for (uint32_t i = 0; i < place.list_size; i++)
        count += may_have_key(session->node, &place, i);
    resp_put_array(out, count);
    for (uint32_t i = 0; i < place.list_size; i++) {
        if (!may_have_key(session->node, &place, i))
            continue;
        resp_put_map(out, session->protocol, 2);
        put_field(out, "name", node_member(session->node, place.list[i])->name);
        put_field(out, "role",
                  bytes_of_text(ROLES[(place.was >> i & 1) | (place.will >> i & 1) << 1]));
    }
    put_figure(out, "may_be_lost", loss_covers_key(session->node, &place, key));
}

bool command_cluster_copies(struct session *session, const struct call *call, struct buffer *out) {
    struct bytes what = call->words[1];
    uint32_t partitions = node_ring(session->node)->partition_count;
    uint64_t from = 0;
    bool has_page = call->count == 3 && text_parse_u64(call->words[2], &from) && from < partitions;
    uint32_t to = partitions - (uint32_t)from < PARTITIONS_PER_PAGE
                      ? partitions
                      : (uint32_t)from + PARTITIONS_PER_PAGE;
    bool only_amiss = call->count == 3 && command_word_is(call->words[2], "AMISS");
    if (command_word_is(what, "MEMBERS") && (call->count == 2 || only_amiss))
        put_members(session, only_amiss, out);
    else if (command_word_is(what, "KEYSPACES") && call->count == 2)
        put_keyspaces(session, out);
    else if (command_word_is(what, "PREFERENCES") && has_page)
        put_preferences(session, (uint32_t)from, to, out);
    else if (command_word_is(what, "COPIES") && has_page)
        put_copies(session, (uint32_t)from, to, out);
    else if (command_word_is(what, "HOLES") && has_page)
        put_incomplete(session, (uint32_t)from, to, out);
    else
        return false;
    return true;
}
