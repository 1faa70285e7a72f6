#include "server/offline/stored_map.h"

#include "engine/cluster/agreement/agreement.h"
#include "engine/data/node_record.h"
#include "engine/node/core/cluster_id.h"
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

/* Appends the record's body. False if it is absent or damaged. */
static bool read_record(const struct stopped_store *stopped, enum node_record_kind kind,
                        struct buffer *to) {
    struct buffer key = {0}, ignored = {0};
    struct store_view *view = store_view_salvage(stopped, &ignored);
    struct store_entry entry;
    node_record_key(kind, &key);
    bool is_found = view != NULL && store_view_next(view, buffer_bytes(&key), &entry) == STORE_OK &&
                    bytes_equal(entry.key, buffer_bytes(&key));
    if (is_found)
        buffer_append(to, node_record_decode(entry.value).body);
    store_view_close(view);
    buffer_deinit(&key);
    buffer_deinit(&ignored);
    return is_found;
}

struct cluster_map *stored_map_read(const struct stopped_store *stopped) {
    struct buffer body = {0};
    struct cluster_map *map =
        read_record(stopped, NODE_RECORD_MAP, &body) ? map_of_record(buffer_bytes(&body)) : NULL;
    buffer_deinit(&body);
    return map;
}

bool stored_cluster_is_settled(const struct stopped_store *stopped) {
    struct buffer body = {0};
    struct cluster_id id = {0};
    if (read_record(stopped, NODE_RECORD_CLUSTER, &body))
        id = cluster_id_record_decode(buffer_bytes(&body)).id;
    buffer_deinit(&body);
    return cluster_id_is_settled(&id);
}
