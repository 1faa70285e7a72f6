#include "server/procedures/change/change_force_losses.h"

#include "engine/base/memory.h"
#include "engine/base/text.h"
#include "engine/cluster/forced_loss.h"

#include <stdio.h>

struct outlook {
    const struct map_contents *map;
    const struct map_fate *fates;
    FILE *file;
    struct named_losses *named;      /* null: nobody is asked */
    uint32_t nodes[MAP_MEMBERS_MAX]; /* for each member, its number in the view */
};

uint32_t named_losses_find(const struct named_losses *named, struct key_scope scope) {
    uint32_t i = 0;
    while (i < named->view.keyspace_count &&
           key_scope_compare(keyspace_scope(&named->view.keyspaces[i].config), scope) != 0)
        i++;
    return i;
}

void named_losses_clear(struct named_losses *named) {
    for (uint32_t i = 0; i < NODE_KEYSPACES_MAX; i++)
        memory_release(named->lacking[i]);
    cluster_view_free(&named->view);
    *named = (struct named_losses){0};
}

static void find_nodes(struct outlook *outlook) {
    for (uint32_t i = 0; i < outlook->map->member_count; i++) {
        struct bytes name = outlook->map->members[i].name;
        char text[MAP_NAME_MAX + 1];
        (void)snprintf(text, sizeof text, "%.*s", (int)name.size, (const char *)name.data);
        outlook->nodes[i] = cluster_view_find(&outlook->named->view, text);
    }
}

/* A node that has just started on an empty disk may not know its incomplete ranges yet, but it is
 * not in sync either. */
static enum forced_copy copy_of(const struct outlook *outlook, const uint8_t *incomplete,
                                uint32_t partition, uint32_t member) {
    if (outlook->fates[member].is_lost || outlook->map->members[member].standing == STANDING_LOST)
        return FORCED_COPY_IS_GIVEN_UP;
    if (outlook->named == NULL)
        return FORCED_COPY_IS_WHOLE;
    const struct copies *copies = &outlook->named->view.copies;
    uint32_t node = outlook->nodes[member];
    bool lacks_data =
        node == outlook->named->view.node_count || copies->members[node].lacks_floor ||
        (*copies_lack(copies, partition, node) & COPY_NOT_HELD) != 0 ||
        (incomplete != NULL && incomplete[(size_t)partition * copies->member_count + node] != 0);
    return lacks_data ? FORCED_COPY_LACKS_DATA : FORCED_COPY_IS_WHOLE;
}

static void note_partition(const struct outlook *outlook, const struct keyspace_config *keyspace,
                           uint32_t partition, const enum forced_copy *copies) {
    struct named_losses *named = outlook->named;
    uint32_t at = named_losses_find(named, keyspace_scope(keyspace));
    size_t nodes = named->view.node_count;
    if (at == named->view.keyspace_count)
        return;
    if (named->lacking[at] == NULL)
        named->lacking[at] =
            memory_allocate_zeroed(named->view.partition_count * nodes, sizeof(bool));
    for (uint32_t i = 0; i < outlook->map->member_count; i++) {
        if (outlook->nodes[i] < nodes)
            named->lacking[at][partition * nodes + outlook->nodes[i]] =
                copies[i] != FORCED_COPY_IS_WHOLE;
    }
}

static uint32_t count_partitions(const struct outlook *outlook,
                                 const struct keyspace_config *keyspace) {
    const uint8_t *incomplete =
        outlook->named != NULL
            ? copies_incomplete_of(&outlook->named->view.copies, keyspace_scope(keyspace))
            : NULL;
    enum forced_copy copies[MAP_MEMBERS_MAX];
    uint32_t count = 0;
    for (uint32_t partition = 0; partition < outlook->map->partition_count; partition++) {
        for (uint32_t i = 0; i < outlook->map->member_count; i++)
            copies[i] = copy_of(outlook, incomplete, partition, i);
        if (!forced_loss_is_possible(outlook->map, keyspace, partition, copies))
            continue;
        count++;
        if (outlook->named != NULL)
            note_partition(outlook, keyspace, partition, copies);
    }
    return count;
}

static bool show_keyspace(const struct outlook *outlook, const struct keyspace_config *keyspace) {
    uint32_t count = count_partitions(outlook, keyspace);
    if (count > 0)
        (void)fprintf(outlook->file,
                      "Keyspace %.*s may lose writes to up to %.3g %% of its keys.%s\n",
                      (int)keyspace->name.size, (const char *)keyspace->name.data,
                      100.0 * count / outlook->map->partition_count,
                      keyspace->linearizable ? " A lock can be granted again." : "");
    return count > 0;
}

static bool show_keyspaces(const struct outlook *outlook) {
    bool may_lose = false;
    for (uint32_t i = 0; i < outlook->map->keyspace_count; i++)
        may_lose |= show_keyspace(outlook, &outlook->map->keyspaces[i]);
    (void)fflush(outlook->file);
    return may_lose;
}

bool change_force_losses_show_quorums(const struct tool *tool, const struct map_contents *map,
                                      const struct map_fate *fates) {
    return show_keyspaces(&(struct outlook){.map = map, .fates = fates, .file = tool->err});
}

bool change_force_losses_show(struct tool *tool, const struct cluster_access *access,
                              const struct map_contents *map, const struct map_fate *fates,
                              struct named_losses *named, struct buffer *problem) {
    STEPS() {
        AWAIT(cluster_view_take(tool, &named->view, access->addresses, access->count));
    }
    struct outlook outlook = {.map = map, .fates = fates, .file = tool->out, .named = named};
    if (named->view.state == CLUSTER_UNREACHABLE ||
        named->view.partition_count != map->partition_count) {
        text_append(problem, "nothing is forced, because the nodes do not say what they have: ");
        text_append(problem, named->view.problem);
        return false;
    }
    find_nodes(&outlook);
    named->any = show_keyspaces(&outlook);
    return true;
}
