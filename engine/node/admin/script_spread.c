#include "engine/node/admin/script_spread.h"

#include "engine/node/admin/admin.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"

enum { UNDER_WAY_MAX = 1024, WAITS_PER_TIMEOUT = 4 };

static void complete(struct node *node, struct script_spread spread) {
    node->complete(node, spread.link, spread.tag,
                   &(struct operation_result){.status = OPERATION_OK});
}

void script_spread_submit(struct node *node, const struct operation *operation) {
    struct script_spreads *spreads = &node->admin->spreads;
    struct script_spread spread = {operation->link, operation->tag, ++spreads->begun, node->now, 0};
    for (uint32_t member = 0; members_next(node, &member); member++) {
        struct peer_message message = {
            .kind = PEER_SCRIPT, .request = spread.number, .payload = operation->value};
        spread.awaited += !is_self(node, member) && peer_is_usable(node, member) &&
                          peer_send(node, member, &message);
    }
    if (spread.awaited == 0 || spreads->under_way.count == UNDER_WAY_MAX) {
        complete(node, spread);
        return;
    }
    *LIST_ADD(&spreads->under_way) = spread;
    module_wake(node, MODULE_ADMIN);
}

void script_spread_answered(struct script_spreads *spreads, uint64_t number) {
    for (uint32_t i = 0; i < spreads->under_way.count; i++) {
        struct script_spread *spread = &spreads->under_way.items[i];
        spread->awaited -= spread->number == number && spread->awaited > 0;
    }
}

/* It has no timer: gossip brings the next step soon enough. An answer may add a spread. */
void script_spread_settle(struct node *node) {
    struct script_spreads *spreads = &node->admin->spreads;
    struct duration patience = {node->config.request_timeout.nanoseconds / WAITS_PER_TIMEOUT};
    for (uint32_t i = spreads->under_way.count; i-- > 0;) {
        struct script_spread spread = spreads->under_way.items[i];
        if (spread.awaited > 0 && instant_before(node->now, instant_after(spread.began, patience)))
            continue;
        spreads->under_way.items[i] = spreads->under_way.items[--spreads->under_way.count];
        complete(node, spread);
    }
}
