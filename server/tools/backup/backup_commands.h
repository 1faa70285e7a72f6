/* backup_commands: `dunlin backup create`, `list`, `verify` and `restore`. Each returns an exit
 * code. */
#ifndef DUNLIN_SERVER_BACKUP_COMMANDS_H
#define DUNLIN_SERVER_BACKUP_COMMANDS_H

#include "engine/cluster/map/cluster_map.h"
#include "server/client/cluster_options.h"

struct backup_options {
    struct cluster_options common;
    const char *path;
    bool allows_risk, reads_all; /* of create */
    uint64_t limit;              /* of create: bytes a second from each member; 0: none */
    /* Of a restore into a cluster. */
    bool overwrites, keeps_keyspaces, weakens_keyspaces, allows_other_centres, is_partial;
    const char *without[MAP_OWNERS_MAX];
    uint32_t without_count;
    /* Of a restore of one node. */
    const char *node, *directory;
    const char *moved_to;
    bool has_address;
};

int backup_create(const struct backup_options *options);
int backup_list(const struct backup_options *options);
int backup_verify(const struct backup_options *options);
int backup_restore_cluster(const struct backup_options *options);
int backup_restore_node(const struct backup_options *options);
int backup_restore_moved(const struct backup_options *options);
struct backup_index;
/* Warns of fencing tokens if the backup has a linearizable keyspace. `when` begins the sentence. */
void backup_warn_of_tokens(const struct backup_index *index, const char *when);

#endif
