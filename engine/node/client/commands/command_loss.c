/* DLOSS: this node's part of `dunlin cluster accept-loss` and `dunlin backup set-aside`.
 *
 *     DLOSS DESCRIBE        -> a description of the node's losses (repair/acceptance.h)
 *     DLOSS ACCEPT description [keyspace ...]
 *                           -> OK, or NEW if the node also has a loss that is not described
 *     DLOSS ASIDE           -> [first number, next number]
 *     DLOSS ASIDE number    -> that entry (replica/loss/set_aside.h), nil, or PENDING: ask again
 *     DLOSS DROP pattern    -> OK. Entries whose keys match are gone once the first number has
 *                              reached the next number of that time
 */
#include "engine/base/text.h"
#include "engine/node/client/commands/command_internal.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"

static void put_entry(struct session *session, uint64_t number, struct buffer *out) {
    struct bytes entry = {0};
    enum store_status status = set_aside_get(session->node, number, &entry);
    if (status == STORE_OK)
        resp_put_bulk(out, entry);
    else if (status == STORE_ABSENT)
        resp_put_null(out, session->protocol);
    else if (status == STORE_NEED_BLOCK)
        resp_put_status(out, "PENDING");
    else
        resp_put_error(out, "ERR what is held cannot be read");
}

static uint32_t keyspace_bit(const struct node *node, struct bytes name) {
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        if (bytes_equal(node->keyspaces[i].config.name, name))
            return 1U << i;
    }
    return 0;
}

static void accept(struct node *node, const struct call *call, struct buffer *out) {
    uint32_t keyspaces = call->count > 3 ? 0 : UINT32_MAX;
    for (uint32_t i = 3; i < call->count; i++) {
        if (keyspace_bit(node, call->words[i]) == 0) {
            resp_put_error(out, "ERR no such keyspace");
            return;
        }
        keyspaces |= keyspace_bit(node, call->words[i]);
    }
    enum accept_answer answer =
        call->count > 2 ? losses_accept(node, call->words[2], keyspaces) : ACCEPT_IS_MALFORMED;
    if (answer == ACCEPT_IS_MALFORMED)
        resp_put_error(out, "ERR an acceptance must name its losses: run `dunlin cluster "
                            "accept-loss` of this node's release");
    else
        resp_put_status(out, answer == ACCEPT_COVERS_ALL ? "OK" : "NEW");
}

void command_loss(struct session *session, const struct call *call, struct buffer *out) {
    bool reads = command_word_is(call->words[1], "ASIDE");
    uint64_t number;
    if (node_phase(session->node) != NODE_SERVING) {
        resp_put_error(out, "ERR this node is starting or stopping");
    } else if (call->count == 2 && command_word_is(call->words[1], "DESCRIBE")) {
        buffer_clear(&session->scratch);
        acceptance_describe(session->node, &session->scratch);
        resp_put_bulk(out, buffer_bytes(&session->scratch));
    } else if (command_word_is(call->words[1], "ACCEPT")) {
        accept(session->node, call, out);
    } else if (call->count == 2 && reads) {
        const struct set_aside *aside = replica_set_aside(session->node);
        resp_put_array(out, 2);
        resp_put_integer(out, (int64_t)aside->first);
        resp_put_integer(out, (int64_t)aside->next);
    } else if (call->count == 3 && reads && text_parse_u64(call->words[2], &number)) {
        put_entry(session, number, out);
    } else if (call->count == 3 && command_word_is(call->words[1], "DROP")) {
        buffer_clear(&session->scratch);
        buffer_put_bytes(&session->scratch, call->words[2]);
        set_aside_drop(session->node, buffer_bytes(&session->scratch));
        resp_put_status(out, "OK");
    } else {
        command_put_unknown_subcommand(out, call);
    }
}
