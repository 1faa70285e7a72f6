#include "server/daemon/join/map_copy.h"

#include "engine/cluster/agreement/agreement.h"
#include "server/files/whole_file.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>

static const char *name_copy(const char *directory, char path[PATH_MAX]) {
    (void)snprintf(path, PATH_MAX, "%s/" MAP_COPY_NAME, directory);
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

bool map_copy_read(struct map_copy *copy, const struct server_config *config, struct buffer *to) {
    char path[PATH_MAX];
    if (!whole_file_read(name_copy(config->directory, path), to))
        return false;
    copy->version = version_of(config, buffer_bytes(to));
    if (copy->version == 0)
        note_report(NOTE_WARNING, "%s is damaged, and is not used", path);
    return copy->version != 0 && copy->version >= version_of(config, config->node.map);
}

bool map_copy_write(const char *directory, const struct cluster_map *map) {
    char path[PATH_MAX];
    if (map != NULL && cluster_map_contents(map)->version > 1)
        return whole_file_replace(name_copy(directory, path), cluster_map_bytes(map), 0640);
    return remove(name_copy(directory, path)) == 0 || errno == ENOENT;
}

void map_copy_follow(struct map_copy *copy, const struct server_config *config,
                     const struct node *node, struct instant now) {
    uint64_t version = node_map_version(node);
    if (version <= 1 || version == copy->version || instant_before(now, copy->retry_at))
        return;
    if (map_copy_write(config->directory, agreement_map(node_agreement(node)))) {
        *copy = (struct map_copy){.version = version};
        return;
    }
    if (copy->retry_at.nanoseconds == 0)
        note_report(NOTE_WARNING, "cannot write %s/" MAP_COPY_NAME ", and keeps trying: %s",
                    config->directory, strerror(errno));
    copy->retry_at = instant_after(now, duration_of_seconds(1));
}
