/* key_loader: writes many keys into a running cluster, for restore and import.
 *
 * Keys go in pipelined batches, each key to its first owner. One batch is under way while the next
 * is filled. A write that fails for a passing reason is sent again, through another node if need
 * be; one that the cluster refuses is named.
 *
 *     struct key_loader *loader = key_loader_open(&links, &progress);
 *     ok = key_loader_put(loader, key, &value, &deadline, 1);
 *     ok = key_loader_finish(loader);
 *     key_loader_close(loader);
 */
#ifndef DUNLIN_SERVER_KEY_LOADER_H
#define DUNLIN_SERVER_KEY_LOADER_H

#include "server/procedures/backup/member_links.h"
#include "server/tools/backup/backup_reader.h"
#include "server/tools/backup/transfer.h"

struct key_loader;

/* A new cluster has no version until its founders have met, and until then its map allows no
 * expiry. So call this before the links are opened. False after a message. */
MUST_USE bool key_loader_await_cluster(const struct cluster_access *access);
/* Reads a numeric setting with CONFIG GET. If the node does not tell, the result means no limit. */
uint64_t key_loader_ask_limit(struct client *node, const char *name);
/* `progress` counts the keys that were written. Null after a message. */
struct key_loader *key_loader_open(struct member_links *links, struct transfer *progress);
/* From now on, a key that exists is left alone, and not counted. The cluster decides that with the
 * write, except in a keyspace that refuses conditional writes: there the loader asks just before.
 * Siblings are added beside whatever another client writes meanwhile. */
void key_loader_keep_existing(struct key_loader *loader);
/* The cluster's time of day, from which lifetimes count. */
struct wall_time key_loader_now(const struct key_loader *loader);
/* limits.value of the node that gave the map. A member with a lower one refuses more. */
uint64_t key_loader_value_limit(const struct key_loader *loader);
/* The names that follow are in this database. False when the cluster does not offer it. */
MUST_USE bool key_loader_select(struct key_loader *loader, uint64_t database);
/* Replaces what the key holds. Several values become siblings, of which GET shows the last; a
 * linearizable key gets only the last. Each value has a deadline, in milliseconds since 1970, or 0.
 * False after a message: the load cannot go on. */
MUST_USE bool key_loader_put(struct key_loader *loader, struct bytes key,
                             const struct bytes *values, const uint64_t *deadlines, uint32_t count);
#define KEY_LOADER_COLLECTIONS_NEED                                                                \
    "need the cluster's version 14 (`dunlin cluster upgrade`), and in a strict keyspace "          \
    "`atomicity: best_effort`"
bool key_loader_offers_collections(const struct cluster_map *map,
                                   const struct keyspace_config *keyspace);
/* Names the key and returns false if its keyspace holds no hashes and sets, or allows fewer than
 * `fields` fields. */
MUST_USE bool key_loader_takes_collection(struct key_loader *loader, struct bytes key,
                                          enum value_type type, uint64_t fields);
/* As key_loader_put(), in one transaction. */
MUST_USE bool key_loader_put_collection(struct key_loader *loader, struct bytes key,
                                        const struct collection *collection, uint64_t deadline);
/* Calls key_loader_put() or key_loader_put_collection(), as the backup's key needs. */
MUST_USE bool key_loader_restore(struct key_loader *loader, const struct backup_key *key);
/* Waits for all writes, then has every reachable member sync its log. */
MUST_USE bool key_loader_finish(struct key_loader *loader);
void key_loader_close(struct key_loader *loader);

#endif
