/* Which nodes have no space, or cannot be reached, in words for the client that asked. */
#include "engine/base/text.h"
#include "engine/node/coordinator/coordinator_internal.h"

static uint32_t count_full(const struct request *request) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < request->slot_count; i++)
        count += request->slots[i].is_full;
    return count;
}

static void append_nodes(const struct node *node, const struct request *request,
                         struct buffer *to) {
    const char *before = count_full(request) > 1 ? "of nodes " : "of node ";
    for (uint32_t i = 0; i < request->slot_count; i++) {
        if (!request->slots[i].is_full)
            continue;
        text_append(to, before);
        buffer_append(to, node->members[request->slots[i].member].name);
        before = ", ";
    }
}

/* Lives as long as the effects of this step. */
const char *coordinator_keep_text(struct node *node, struct buffer *text) {
    buffer_put_u8(text, 0);
    struct bytes kept = arena_copy(&node->effects->arena, buffer_bytes(text));
    buffer_deinit(text);
    return (const char *)kept.data;
}

const char *coordinator_too_few(struct node *node, struct bytes centre) {
    struct buffer reason = {0};
    if (centre.size == 0)
        return "";
    text_append(&reason, "too few in data centre ");
    text_append_quoted(&reason, centre, NODE_NAME_MAX);
    return coordinator_keep_text(node, &reason);
}

const char *coordinator_full_nodes(struct node *node, const struct request *request) {
    struct buffer nodes = {0};
    append_nodes(node, request, &nodes);
    return coordinator_keep_text(node, &nodes);
}

const char *coordinator_doubt(struct node *node, const struct request *request) {
    struct buffer reason = {0};
    text_append(&reason, "too few replicas acknowledged the write in time");
    if (count_full(request) > 0) {
        text_append(&reason, ": no space is left on the disk ");
        append_nodes(node, request, &reason);
    }
    return coordinator_keep_text(node, &reason);
}
