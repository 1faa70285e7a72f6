#include "engine/node/client/session/session_node.h"

#include "engine/base/mark.h"
#include "engine/base/text.h"
#include "engine/node/client/protocol/resp_peek.h"
#include "engine/node/client/session/crowd.h"
#include "engine/node/coordinator/operation.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"
#include "engine/store/store_prefetch.h"

enum { WEB_PAGE_TOLD_EVERY_SECONDS = 60 };

struct buffer *node_output(struct node *node, struct link_id id) {
    struct node_link *link = link_find(node, id);
    return link == NULL ? NULL : link_output(node, link);
}

void node_close_link(struct node *node, struct link_id id, enum close_reason reason) {
    struct node_link *link = link_find(node, id);
    if (link != NULL)
        link_close(node, link, reason);
}

void node_drop_link(struct node *node, struct link_id id, enum close_reason reason) {
    struct node_link *link = link_find(node, id);
    if (link == NULL)
        return;
    link->drops = true;
    link_close(node, link, reason);
}

uint64_t node_count_closed(const struct node *node, enum close_reason reason) {
    return node->peers->links.closed[reason];
}

void node_set_session_timer(struct node *node, struct link_id id, struct instant due) {
    struct node_link *link = link_find(node, id);
    if (link == NULL)
        return;
    link->wait_timer.kind = TIMER_SESSION;
    link->wait_timer.owner = id.value;
    if (instant_before(due, INSTANT_NEVER))
        deadlines_set(&node->deadlines, &link->wait_timer, due);
    else
        deadlines_cancel(&node->deadlines, &link->wait_timer);
}

void node_ask_slice(struct node *node, struct link_id link) {
    struct slice_line *line = &node->clients->slices;
    *LIST_ADD(line) = link;
    if (line->timer.position == 0)
        deadlines_set(&node->deadlines, &line->timer, instant_after(node->now, SLICE_INTERVAL));
}

bool node_outwaits_store(const struct node *node) {
    return admission_outwaits_store(node, node->coordinator->write_admitted_at);
}

size_t node_prefetch_requests(struct node *node, uint8_t database, struct bytes input) {
    if (node->phase != NODE_SERVING || !store_gains_by_prefetch(node->store))
        return input.size;
    struct bytes keys[STORE_PREFETCH_MAX];
    struct reader reader = reader_of(input);
    uint32_t count = 0;
    size_t seen = 0;
    for (; count < STORE_PREFETCH_MAX && resp_peek_key(&reader, &keys[count]);
         seen = input.size - reader.left)
        count += keys[count].size > 0 && keys[count].size <= node->config.key_bytes_max;
    if (count > 1)
        node_prefetch_keys(node, database, keys, count);
    return seen;
}

uint64_t node_request_milliseconds(const struct node *node) {
    return node->config.request_timeout.nanoseconds / duration_of_milliseconds(1).nanoseconds;
}

void node_count_sharers(struct node *node, uint32_t writes, uint32_t reads) {
    MARK_IF(node, writes > 1, PIPELINED_WRITES_MERGED);
    MARK_IF(node, reads > 0, PIPELINED_READ_SHARES);
    node->figures.consensus_writes_merged += writes > 1 ? writes : 0;
}

void node_count_memory_refusal(struct node *node) {
    MARK(node, MEMORY_WAIT_EXPIRED);
    node->figures.overload_refusals++;
}

void node_tell_of_long_pipeline(struct node *node, struct bytes remote, const char *setting) {
    struct buffer line = {0};
    MARK(node, LONG_PIPELINE_ENDED);
    text_append(&line, "a client takes no replies, and its pipeline does not fit into ");
    text_append(&line, setting);
    text_append(&line, ": its connection is closed");
    buffer_put_u8(&line, 0);
    narrate_bytes(node, NOTE_WARNING, (const char *)line.data, remote);
    buffer_deinit(&line);
}

struct master_share *node_master_share(struct node *node) {
    return &node->clients->master_share;
}

struct command_stats *node_command_stats(struct node *node) {
    return &node->clients->stats;
}

struct script_cache *node_scripts(struct node *node) {
    return &node->clients->scripts;
}

const struct host_report *node_host_report(const struct node *node) {
    return node->clients->report;
}

struct budget *node_budget(struct node *node) {
    module_wake(node, MODULE_CLIENTS);
    return &node->budget;
}

void node_client_is_known(struct node *node, struct link_id id, bool is_known) {
    struct node_link *link = link_find(node, id);
    if (link == NULL)
        return;
    strangers_remove(node, link);
    if (!is_known)
        strangers_add(node, link);
}

void node_tell_of_web_page(struct node *node, struct bytes remote) {
    struct clients *clients = node->clients;
    if (!instant_reached(node->now, clients->web_page_quiet_until))
        return;
    clients->web_page_quiet_until =
        instant_after(node->now, duration_of_seconds(WEB_PAGE_TOLD_EVERY_SECONDS));
    narrate_bytes(node, NOTE_WARNING,
                  "a client speaks HTTP to the port for Redis clients, perhaps a web page that "
                  "wants to write here: its connection was closed",
                  remote);
}

void node_look_for_stuck_clients(struct node *node) {
    module_wake(node, MODULE_CLIENTS);
    node->clients->may_have_stuck = true;
}

struct session *node_next_session(const struct node *node, struct link_id *id) {
    for (size_t position = link_position_after(node, *id);; position++) {
        struct node_link *link = link_at(node, position);
        if (link == NULL)
            return NULL;
        *id = link->id;
        if (link->session != NULL)
            return link->session;
    }
}
