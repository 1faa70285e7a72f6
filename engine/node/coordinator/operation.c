#include "engine/node/coordinator/operation.h"

#include "engine/base/text.h"
#include "engine/node/coordinator/quorum/route.h"
#include "engine/node/core/core.h"

struct operation_result operation_failure(struct delete_ending ending, enum operation_status status,
                                          const char *reason) {
    if (ending.is_set && !ending.is_contested)
        return operation_deleted(ending.has_deleted, ending.may_miss_value);
    return (struct operation_result){.status = ending.is_set ? OPERATION_IN_DOUBT : status,
                                     .reason = reason};
}

void operation_fail(struct node *node, const struct operation *operation,
                    enum operation_status status, const char *reason) {
    struct operation_result result = operation_failure(operation->ending, status, reason);
    node->complete(node, operation->link, operation->tag, &result);
}

void operation_postpone(struct node *node, const struct operation *again, uint64_t bytes) {
    struct operation_result result = {.status = OPERATION_LARGE, .again = again, .bytes = bytes};
    node->complete(node, again->link, again->tag, &result);
}

const char *operation_why_busy(struct node *node, struct busy_cause cause) {
    bool is_silent = cause.kind == BUSY_SILENT;
    if (cause.kind == BUSY_STOPPING)
        return "this node is stopping";
    if (cause.kind == BUSY_MEMORY)
        return "this node is short of memory for commands and replies";
    if (is_self(node, cause.member) && !cause.asks_others)
        return is_silent ? "this node's disk does not answer" : "this node is overloaded";
    struct buffer text = {0};
    text_append(&text, "node ");
    buffer_append(&text, node->members[cause.member].name);
    text_append(&text, cause.asks_others ? ", or a replica that it asks," : "");
    text_append(&text,
                is_silent ? " does not answer" : " is overloaded, or the link to it is slow");
    return route_keep_reason(node, &text);
}

void operation_turn_away(struct node *node, const struct operation *operation) {
    operation_fail(node, operation, OPERATION_BUSY,
                   operation_why_busy(node, operation->turned_away));
}
