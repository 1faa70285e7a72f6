#include "engine/node/coordinator/operation.h"

#include "engine/node/core/core.h"

void operation_fail(struct node *node, const struct operation *operation,
                    enum operation_status status, const char *reason) {
    struct operation_result result = {
        .status = operation->ends_delete ? OPERATION_IN_DOUBT : status, .reason = reason};
    node->complete(node, operation->link, operation->tag, &result);
}

void operation_postpone(struct node *node, const struct operation *again, uint64_t bytes) {
    struct operation_result result = {.status = OPERATION_LARGE, .again = again, .bytes = bytes};
    node->complete(node, again->link, again->tag, &result);
}
