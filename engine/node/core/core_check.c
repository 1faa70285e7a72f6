/* What must hold between two steps. */
#include "engine/node/core/core.h"

static void check_keyspaces(const struct node *node) {
    for (uint32_t i = 1; i < node->keyspace_count; i++)
        CHECK(node->keyspaces[i - 1].config.prefix.size >= node->keyspaces[i].config.prefix.size);
    struct key_class most = node->classes[KEYS_ANY], fewest = node->classes[KEYS_ALL];
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        struct key_class n = node->classes[node->keyspaces[i].key_class];
        CHECK(fewest.before <= n.before && n.before <= most.before);
        CHECK(fewest.after <= n.after && n.after <= most.after);
    }
}

/* What each room has taken, it adds up itself. */
static void check_lines(const struct budget *budget) {
    for (uint32_t kind = 0; kind < BUDGET_ROOMS; kind++) {
        const struct budget_room *room = &budget->rooms[kind];
        CHECK(room->count <= room->capacity && (room->capacity & (room->capacity - 1)) == 0);
        CHECK(room->count == 0 || room->first < room->capacity);
    }
}

void core_check(const struct node *node) {
    CHECK(node->effects == NULL);
    CHECK(!node->takes_clients || node->phase >= NODE_SERVING);
    CHECK(!node->close_began || node->phase >= NODE_STOPPING);
    CHECK(!node->close_began || !node->identity.is_unsaved);
    members_check(node);
    check_keyspaces(node);
    check_lines(&node->budget);
    seals_check(&node->seals);
    deadlines_check(&node->deadlines);
    scheduler_check(&node->scheduler);
}
