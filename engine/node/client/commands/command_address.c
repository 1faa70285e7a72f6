/* DADDRESS and DADDRESS name peers clients: where this node looks for the members
 * (shape/address_book.h). */
#include "engine/cluster/map/member_address.h"
#include "engine/node/client/commands/command_internal.h"
#include "engine/node/shape/shape.h"

/* For each member: name, address for peers, address for clients, whether it is reached. */
static void put_all(struct node *node, struct buffer *out) {
    resp_put_array(out, members_count(node));
    for (uint32_t place = 0; place < members_count(node); place++) {
        uint32_t member = members_at(node, place);
        const struct member_config *config = node_member(node, member);
        resp_put_array(out, 4);
        resp_put_bulk(out, config->name);
        resp_put_bulk(out, config->address);
        resp_put_bulk(out, member_client_address(config));
        resp_put_integer(out, member != node_self(node) && node_neighbour(node, member).is_reached);
    }
}

static uint32_t member_called(const struct node *node, struct bytes name) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (bytes_equal(node_member(node, member)->name, name))
            return member;
    }
    return MEMBER_NONE;
}

static bool is_empty_or_valid(struct bytes address) {
    return address.size == 0 || member_address_is_valid(address);
}

void command_address(struct session *session, const struct call *call, struct buffer *out) {
    if (call->count == 1) {
        put_all(session->node, out);
        return;
    }
    if (call->count != 4) {
        resp_put_error(out, "ERR wrong number of arguments for 'daddress' command");
        return;
    }
    uint32_t member = member_called(session->node, call->words[1]);
    struct addresses wanted = {call->words[2], call->words[3]};
    if (member == MEMBER_NONE) {
        resp_put_error(out, "ERR no member has that name");
    } else if (!is_empty_or_valid(wanted.peers) || !is_empty_or_valid(wanted.clients)) {
        resp_put_error(out, "ERR an address is HOST:PORT, and its host is no wildcard");
    } else {
        address_book_correct(session->node, member, wanted);
        resp_put_status(out, "OK");
    }
}
