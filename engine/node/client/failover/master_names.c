#include "engine/node/client/failover/master_names.h"

#include "engine/base/list.h"

void master_names_deinit(struct master_names *names) {
    for (uint32_t i = 0; i < names->count; i++)
        buffer_deinit(&names->items[i]);
    LIST_DEINIT(names);
}

static void forget(struct master_names *names, uint32_t place) {
    struct buffer *name = &names->items[place];
    buffer_deinit(name);
    memmove(name, name + 1, (--names->count - place) * sizeof *name);
}

void master_names_add(struct master_names *names, struct bytes name) {
    if (name.size == 0)
        return;
    for (uint32_t i = names->count; i-- > 0;) {
        if (bytes_equal(buffer_bytes(&names->items[i]), name))
            forget(names, i);
    }
    struct buffer copy = {0};
    buffer_append(&copy, name);
    *LIST_ADD(names) = copy;
}

void master_names_remember(struct master_names *names, struct bytes name) {
    master_names_add(names, name);
    if (names->count > MASTER_NAMES_REMEMBERED)
        forget(names, 0);
}

void master_names_add_configured(struct master_names *names, const struct node_config *config) {
    struct bytes list = config->sentinel_names;
    for (size_t from = 0, to = 0; from < list.size; from = ++to) {
        while (to < list.size && list.data[to] > ' ' && list.data[to] != ',')
            to++;
        master_names_add(names, bytes_slice(list, from, to - from));
    }
    master_names_add(names, config->cluster);
}
