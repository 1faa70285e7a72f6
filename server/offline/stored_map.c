#include "server/offline/stored_map.h"

#include "engine/cluster/agreement/agreement.h"
#include "engine/data/node_record.h"
#include "server/offline/store_view.h"

static struct cluster_map *map_of_record(struct bytes saved) {
    struct agreement *agreement =
        agreement_create(&(struct agreement_options){.answer_within = duration_of_seconds(1)});
    struct buffer ignored = {0};
    struct cluster_map *map = NULL;
    if (agreement_restore(agreement, saved) && agreement_map(agreement) != NULL)
        map = cluster_map_decode(cluster_map_bytes(agreement_map(agreement)), &ignored);
    buffer_deinit(&ignored);
    agreement_destroy(agreement);
    return map;
}

struct cluster_map *stored_map_read(const struct stopped_store *stopped) {
    struct buffer key = {0}, ignored = {0};
    struct store_view *view = store_view_salvage(stopped, &ignored);
    struct store_entry entry;
    node_record_key(NODE_RECORD_MAP, &key);
    bool has_map = view != NULL && store_view_next(view, buffer_bytes(&key), &entry) == STORE_OK &&
                   bytes_equal(entry.key, buffer_bytes(&key));
    struct cluster_map *map = has_map ? map_of_record(node_record_decode(entry.value).body) : NULL;
    store_view_close(view);
    buffer_deinit(&key);
    buffer_deinit(&ignored);
    return map;
}
