#include "server/tools/backup/redis_servers.h"

#include "engine/base/hash.h"
#include "server/client/address.h"
#include "server/client/client_tls.h"

#include <stdio.h>
#include <stdlib.h>

enum { REDIS_CONNECT_SECONDS = 5, REDIS_ANSWER_SECONDS = 120, FIELD_SIZE = 64 };

/* --- connecting ------------------------------------------------------------------------------- */

bool redis_check_reply(struct member_link *redis, redisReply *reply) {
    freeReplyObject(reply);
    return reply != NULL || member_link_complain(redis);
}

static bool begin_tls(struct member_link *redis, const char *host, const struct tls_files *files) {
    struct setting_problem problem = {0};
    struct tls_context *context = tls_context_open(files, &problem);
    bool is_open = context != NULL && client_tls_begin(redis->node.connection, context, host,
                                                       REDIS_ANSWER_SECONDS, &problem.why);
    if (!is_open)
        (void)transfer_say("TLS with Redis at %s fails: %.*s", redis->address,
                           (int)problem.why.size, (const char *)problem.why.data);
    buffer_deinit(&problem.why);
    tls_context_close(context);
    return is_open;
}

/* Not client_open(): the cluster's password and its other settings are not for this server. */
bool redis_connect(struct member_link *redis, const struct redis_source *source) {
    char host[ADDRESS_TEXT_SIZE];
    int port;
    (void)snprintf(redis->name, sizeof redis->name, "Redis");
    (void)snprintf(redis->node.address, sizeof redis->node.address, "%s", redis->address);
    if (!address_split(redis->address, host, &port))
        return transfer_say("'%s' is not an address: write HOST:PORT", redis->address);
    client_adopt(&redis->node, redisConnectWithTimeout(
                                   host, port, (struct timeval){.tv_sec = REDIS_CONNECT_SECONDS}));
    CHECK(redis->node.connection != NULL);
    if (redis->node.connection->err != 0)
        return transfer_say("no Redis answers at %s (%s)", redis->address,
                            redis->node.connection->errstr);
    if (source->tls.authority != NULL && !begin_tls(redis, host, &source->tls))
        return false;
    (void)redisSetTimeout(redis->node.connection, (struct timeval){.tv_sec = REDIS_ANSWER_SECONDS});
    if (source->password != NULL &&
        !redis_check_reply(
            redis, source->user != NULL
                       ? client_ask(&redis->node, "AUTH %s %s", source->user, source->password)
                       : client_ask(&redis->node, "AUTH %s", source->password)))
        return false;
    redis->redis_info = client_ask(&redis->node, "INFO");
    if (redis->redis_info == NULL && client_is_refused(&redis->node, "NOAUTH"))
        return transfer_say("Redis asks for a password: give it with --redis-password");
    return redis->redis_info != NULL || member_link_complain(redis);
}

/* --- the state of one server ------------------------------------------------------------------ */

/* A line of CLUSTER NODES. Only a server's own line tells of slots that it is migrating. */
struct node_line {
    char address[MAP_TEXT_MAX + 1], flags[FIELD_SIZE], epoch[FIELD_SIZE];
    const char *slots; /* "0-99 105 [106->-ID]" */
};

/* Takes the first of the lines. False when none is left. */
static bool next_node(char **lines, struct node_line *node) {
    const char *line = strsep(lines, "\n");
    int size = 0;
    if (line == NULL ||
        sscanf(line, "%*s %255s %63s %*s %*s %*s %63s %*s %n", node->address, node->flags,
               node->epoch, &size) != 3 ||
        size == 0)
        return false;
    node->address[strcspn(node->address, "@")] = 0;
    node->slots = line + size;
    return true;
}

static bool info_is(const struct member_link *redis, const char *name, const char *value) {
    char found[FIELD_SIZE];
    return info_text(redis->redis_info, name, found, sizeof found) && strcmp(found, value) == 0;
}

static bool has_all_its_keys(const struct member_link *redis) {
    if (info_is(redis, "server_name", "dunlin"))
        return transfer_say("%s is a Dunlin node: use `dunlin export`, or a backup",
                            redis->address);
    if (info_is(redis, "loading", "1"))
        return transfer_say("Redis at %s is still loading its keys: import when it has ended",
                            redis->address);
    if (info_is(redis, "master_link_status", "down"))
        return transfer_say("Redis at %s is a replica that is not in sync with its master, so it "
                            "may lack keys. Import from the master; if that is lost, send this "
                            "one REPLICAOF NO ONE first",
                            redis->address);
    return true;
}

static bool mix_slots(struct member_link *redis, uint64_t *state) {
    redisReply *reply = client_ask(&redis->node, "CLUSTER NODES");
    if (reply == NULL)
        return member_link_complain(redis);
    struct node_line node;
    bool is_found = false;
    for (char *lines = reply->str; !is_found && next_node(&lines, &node);)
        is_found = strstr(node.flags, "myself") != NULL;
    const char *moving = is_found ? strchr(node.slots, '[') : NULL;
    if (!is_found)
        (void)transfer_say("Redis: unexpected reply to CLUSTER NODES");
    else if (moving != NULL)
        (void)transfer_say("Redis at %s is migrating slot %.*s, so keys would be missed: import "
                           "when resharding has ended (`redis-cli --cluster check`)",
                           redis->address, (int)strspn(moving + 1, "0123456789"), moving + 1);
    else
        *state = hash64_seeded(bytes_of_text(node.slots),
                               hash64_seeded(bytes_of_text(node.epoch), *state));
    freeReplyObject(reply);
    return is_found && moving == NULL;
}

static bool take_state(struct member_link *redis, const struct redis_source *source,
                       uint64_t *state) {
    static const char *const FIELDS[] = {"run_id", "role", "master_host", "master_port"};
    bool is_taken = redis_connect(redis, source) && has_all_its_keys(redis);
    *state = 0;
    for (size_t i = 0; is_taken && i < sizeof FIELDS / sizeof FIELDS[0]; i++) {
        char value[ADDRESS_TEXT_SIZE] = "";
        (void)info_text(redis->redis_info, FIELDS[i], value, sizeof value);
        *state = hash64_seeded(bytes_of_text(value), *state);
    }
    is_taken = is_taken && (!info_is(redis, "cluster_enabled", "1") || mix_slots(redis, state));
    member_link_close(redis);
    return is_taken;
}

/* --- the masters of a cluster ----------------------------------------------------------------- */

static void add_server(struct redis_servers *servers, const char *address) {
    for (uint32_t i = 0; i < servers->count; i++) {
        if (strcmp(servers->items[i].link.address, address) == 0)
            return;
    }
    struct redis_server *server = LIST_ADD(servers);
    *server = (struct redis_server){0};
    (void)snprintf(server->link.address, sizeof server->link.address, "%s", address);
}

/* An empty host is that of the node that was asked. */
static bool add_master(struct redis_servers *servers, const struct member_link *asked,
                       const char *host, long long port) {
    char own[ADDRESS_TEXT_SIZE], address[MAP_TEXT_MAX + 1];
    int own_port;
    if (host == NULL || host[0] == 0)
        host = address_split(asked->address, own, &own_port) ? own : "";
    if (snprintf(address, sizeof address, strchr(host, ':') != NULL ? "[%s]:%lld" : "%s:%lld", host,
                 port) >= (int)sizeof address)
        return transfer_say("Redis: %s is too long", host);
    add_server(servers, address);
    return true;
}

/* CLUSTER SLOTS has the names that the cluster wants clients to use, as its certificates do. A
 * range is [first, last, [host, port, ...], replicas...]. */
static bool add_owners(struct redis_servers *servers, struct member_link *seed) {
    redisReply *ranges = client_ask(&seed->node, "CLUSTER SLOTS");
    if (ranges == NULL)
        return member_link_complain(seed);
    bool is_done = ranges->elements > 0 || transfer_say("Redis: the cluster has no slots");
    for (size_t i = 0; is_done && i < ranges->elements; i++) {
        const redisReply *range = ranges->element[i];
        const redisReply *node = range->elements >= 3 ? range->element[2] : NULL;
        is_done = node != NULL && node->elements >= 2
                      ? add_master(servers, seed, node->element[0]->str, node->element[1]->integer)
                      : transfer_say("Redis: unexpected reply to CLUSTER SLOTS");
    }
    freeReplyObject(ranges);
    return is_done;
}

/* A new master has keys before it has a slot. One that has failed over has neither. */
static bool add_masters_without_slots(struct redis_servers *servers, struct member_link *seed) {
    redisReply *reply = client_ask(&seed->node, "CLUSTER NODES");
    if (reply == NULL)
        return member_link_complain(seed);
    struct node_line node;
    bool is_done = true;
    for (char *lines = reply->str; is_done && next_node(&lines, &node);) {
        char *colon = strrchr(node.address, ':');
        bool has_slots = node.slots[0] != 0 && node.slots[0] != '[';
        if (has_slots || colon == NULL || strstr(node.flags, "master") == NULL ||
            strstr(node.flags, "fail") != NULL || strstr(node.flags, "noaddr") != NULL)
            continue;
        *colon = 0;
        is_done = add_master(servers, seed, node.address, strtoll(colon + 1, NULL, 10));
    }
    freeReplyObject(reply);
    return is_done;
}

static bool list_servers(struct redis_servers *servers, const struct redis_source *source) {
    struct member_link seed = {0};
    (void)snprintf(seed.address, sizeof seed.address, "%s", source->address);
    bool is_done = redis_connect(&seed, source);
    if (is_done && info_is(&seed, "cluster_enabled", "1") &&
        !info_is(&seed, "server_name", "dunlin"))
        is_done = add_owners(servers, &seed) && add_masters_without_slots(servers, &seed);
    else
        add_server(servers, seed.address);
    member_link_close(&seed);
    return is_done;
}

/* --- all servers ------------------------------------------------------------------------------ */

bool redis_servers_find(struct redis_servers *servers, const struct redis_source *source) {
    bool is_done = list_servers(servers, source);
    for (uint32_t i = 0; is_done && i < servers->count; i++)
        is_done = take_state(&servers->items[i].link, source, &servers->items[i].state);
    return is_done;
}

static uint64_t state_of_all(const struct redis_servers *servers) {
    uint64_t state = 0;
    for (uint32_t i = 0; i < servers->count; i++)
        state += servers->items[i].state;
    return state;
}

bool redis_servers_are_unchanged(const struct redis_servers *servers,
                                 const struct redis_source *source) {
    struct redis_servers present = {0};
    bool is_same = redis_servers_find(&present, source) &&
                   (state_of_all(&present) == state_of_all(servers) ||
                    transfer_say("Redis has restarted, failed over or moved slots meanwhile, so "
                                 "keys may have been missed"));
    LIST_DEINIT(&present);
    return is_same;
}
