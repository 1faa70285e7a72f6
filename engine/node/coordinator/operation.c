#include "engine/node/coordinator/operation.h"

#include "engine/node/core/core.h"

struct operation_result operation_failure(struct delete_ending ending, enum operation_status status,
                                          const char *reason) {
    if (ending.is_set && !ending.is_contested)
        return (struct operation_result){.status = OPERATION_OK, .existed = ending.has_deleted};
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
