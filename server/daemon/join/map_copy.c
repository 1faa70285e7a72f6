#include "server/daemon/join/map_copy.h"

#include "engine/cluster/agreement/agreement.h"
#include "server/files/whole_file.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>

static const char *name_copy(const struct server_config *config, char path[PATH_MAX]) {
    (void)snprintf(path, PATH_MAX, "%s/cluster.map", config->directory);
    return path;
}

/* 0 unless the bytes are a map of this node's cluster. */
static uint64_t version_of(const struct server_config *config, struct bytes bytes) {
    struct buffer ignored = {0};
    struct cluster_map *map = cluster_map_decode(bytes, &ignored);
    uint64_t version = 0;
    if (map != NULL && bytes_equal(cluster_map_contents(map)->cluster, config->node.cluster))
        version = cluster_map_contents(map)->version;
    cluster_map_destroy(map);
    buffer_deinit(&ignored);
    return version;
}

uint64_t map_copy_read(const struct server_config *config, struct buffer *to) {
    char path[PATH_MAX];
    uint64_t version =
        whole_file_read(name_copy(config, path), to) ? version_of(config, buffer_bytes(to)) : 0;
    if (version != 0 && version >= version_of(config, config->node.map))
        return version;
    buffer_clear(to);
    return 0;
}

/* The first map follows from the node's file, and needs no copy. */
void map_copy_follow(const struct server_config *config, const struct node *node,
                     uint64_t *copied) {
    uint64_t version = node_map_version(node);
    if (version <= 1 || version == *copied)
        return;
    char path[PATH_MAX];
    *copied = version;
    struct bytes map = cluster_map_bytes(agreement_map(node_agreement(node)));
    if (!whole_file_replace(name_copy(config, path), map, 0640))
        note_report(NOTE_WARNING, "cannot write %s: %s", path, strerror(errno));
}
