#include "engine/node/admin/node_map.h"

#include "engine/node/admin/admin.h"
#include "engine/node/core/core.h"
#include "engine/node/shape/shape.h"

static void refuse(struct node *node, const struct operation *operation, struct buffer *problem) {
    buffer_put_u8(problem, 0);
    struct operation_result result = {.status = OPERATION_REFUSED,
                                      .reason = (const char *)problem->data};
    node->complete(node, operation->link, operation->tag, &result);
}

static void answer(struct node *node, const struct operation *operation,
                   const struct cluster_map *map) {
    struct bytes bytes = cluster_map_bytes(map);
    struct operation_result result = {.status = OPERATION_OK, .keys = &bytes, .key_count = 1};
    node->complete(node, operation->link, operation->tag, &result);
}

void node_map_submit(struct node *node, const struct operation *operation) {
    module_wake(node, MODULE_ADMIN);
    struct buffer problem = {0};
    const struct cluster_map *map = shape_map(node, &problem);
    if (map == NULL) {
        refuse(node, operation, &problem);
    } else if (operation->kind == OPERATION_MAP) {
        answer(node, operation, map);
    } else if (!shape_propose(node, operation->value, &problem)) {
        refuse(node, operation, &problem);
    } else {
        if (operation->asker != NULL)
            map_log_asked(&node->shape->log, operation->value, operation->asker->user,
                          operation->asker->client);
        node->admin->map =
            (struct node_map){.is_awaited = true, .link = operation->link, .tag = operation->tag};
    }
    buffer_deinit(&problem);
}

void node_map_settle(struct node *node) {
    static const enum operation_status STATUSES[] = {
        [AGREEMENT_CHOSEN] = OPERATION_OK,
        [AGREEMENT_LOST] = OPERATION_REFUSED,
        [AGREEMENT_UNAVAILABLE] = OPERATION_UNAVAILABLE,
        [AGREEMENT_IN_DOUBT] = OPERATION_IN_DOUBT,
    };
    struct node_map *waiting = &node->admin->map;
    enum agreement_outcome outcome;
    while (shape_next_outcome(node, &outcome)) {
        struct operation_result result = {.status = STATUSES[outcome],
                                          .reason = agreement_outcome_sentence(outcome)};
        bool was_awaited = waiting->is_awaited;
        waiting->is_awaited = false;
        if (was_awaited)
            node->complete(node, waiting->link, waiting->tag, &result);
    }
}
