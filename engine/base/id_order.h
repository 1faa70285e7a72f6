/* id_order: which index belongs to a 64-bit id, and all of them in the order of their ids.
 *
 *     struct id_order order = {0};
 *     id_order_add(&order, id, index);                // the id must be new
 *     uint32_t index = id_order_find(&order, id);     // ID_ORDER_NONE when there is none
 *     for (uint32_t i = 0; i < order.list.count; i++)
 *         visit(order.list.items[i].index);           // the least id first
 *     id_order_remove(&order, id);
 *     id_order_deinit(&order);
 *
 * For a few thousand at most that seldom change: a search halves them, a change moves them.
 */
#ifndef DUNLIN_BASE_ID_ORDER_H
#define DUNLIN_BASE_ID_ORDER_H

#include "engine/base/list.h"

static const uint32_t ID_ORDER_NONE = UINT32_MAX;

struct id_order_item {
    uint64_t id;
    uint32_t index;
};

/* The zero value is empty. */
struct id_order {
    LIST_OF(struct id_order_item) list;
};

void id_order_deinit(struct id_order *order);
void id_order_add(struct id_order *order, uint64_t id, uint32_t index);
/* The id must be there. */
void id_order_remove(struct id_order *order, uint64_t id);
uint32_t id_order_find(const struct id_order *order, uint64_t id);
void id_order_check(const struct id_order *order);

#endif
