/* redis_servers: the servers that an import must scan, and whether they show all their keys.
 *
 * SCAN reports no error on a server that is loading, on a replica without its master, or while a
 * slot migrates. So these are refused, and so is any change of roles or slots during the import.
 *
 *     struct redis_servers servers = {0};
 *     ok = redis_servers_find(&servers, &source);
 *     ... redis_connect(&servers.items[i].link, &source), scan, member_link_close()
 *     ok = redis_servers_are_unchanged(&servers, &source);
 *     LIST_DEINIT(&servers);
 */
#ifndef DUNLIN_SERVER_REDIS_SERVERS_H
#define DUNLIN_SERVER_REDIS_SERVERS_H

#include "engine/base/list.h"
#include "server/tools/backup/import_sources.h"

struct redis_server {
    struct member_link link; /* not connected */
    uint64_t state;          /* a hash of its process, role and slots */
};
struct redis_servers {
    struct redis_server *items;
    uint32_t count, capacity;
};

/* Each returns false after a message. */

/* Finds the source itself, or every master of the source's cluster. */
MUST_USE bool redis_servers_find(struct redis_servers *servers, const struct redis_source *source);
MUST_USE bool redis_servers_are_unchanged(const struct redis_servers *servers,
                                          const struct redis_source *source);
/* Connects to redis->address, logs in, and asks for INFO. Close the link either way. */
MUST_USE bool redis_connect(struct member_link *redis, const struct redis_source *source);
/* Frees the reply. False when there was none. */
bool redis_check_reply(struct member_link *redis, redisReply *reply);

#endif
