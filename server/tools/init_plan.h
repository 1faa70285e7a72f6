/* init_plan: the cluster that `dunlin init` describes, and the file of each of its nodes.
 *
 *     struct init_plan plan = {.cluster = "shop", .data = "/var/lib/dunlin", .port = 7000, ...};
 *     if (!init_plan_add(&plan, "n1=10.0.0.1:7000")) ...     // says why on standard error
 *     init_plan_append_file(&plan, 0, &text);
 */
#ifndef DUNLIN_SERVER_INIT_PLAN_H
#define DUNLIN_SERVER_INIT_PLAN_H

#include "engine/base/list.h"
#include "server/client/address.h"
#include "server/yaml/config_file.h"

enum init_secret { INIT_ADMIN_PASSWORD, INIT_APP_PASSWORD, INIT_PEER_SECRET, INIT_SECRETS };
/* An item of `keyspaces`, with a format for n. Its `atomicity` allows MULTI on two keys. */
#define INIT_LINEARIZABLE                                                                          \
    "  # Keys that begin with cas: are linearizable, have WATCH, and outlast a flush.\n"           \
    "  - {name: cas, prefix: \"cas:\", n: %u, linearizable: true, atomicity: best_effort,\n"       \
    "     survives_flush: true}\n"
/* The default keyspace with `--linearizable`, likewise. */
#define INIT_ALL_LINEARIZABLE                                                                      \
    "  # Every key is linearizable. `atomicity` allows FLUSHDB, and MULTI on several keys.\n"      \
    "  - {name: default, prefix: \"\", n: %u, linearizable: true, atomicity: best_effort}\n"
#define INIT_SINGLE_SERVER                                                                         \
    "# Libraries take the node for a single Redis server, and cluster clients work too.\n"         \
    "redis_mode: both\n"
#define INIT_LINEARIZABLE_HELP                                                                     \
    "makes every key linearizable, so that WATCH works, and every command on one key is exact, "   \
    "as in Redis. Plain writes are slower, and need a majority of the key's replicas"

enum { INIT_PASSWORD_BYTES = 16, INIT_PEER_PORT_DISTANCE = 1000, INIT_PLACE_SIZE = 256 };
/* Also for fewer nodes: quorums shrink to the number of hosts, and grow with the cluster. */
enum { INIT_REPLICAS = 3 };

struct init_node {
    char name[NODE_NAME_MAX + 1];
    char host[ADDRESS_TEXT_SIZE]; /* an IPv6 address without its brackets */
    int port;                     /* for clients; 0: the address of an existing node is unknown */
    /* The node's `host`, `rack` and `datacentre` as a member; each may be empty. */
    struct init_place {
        char machine[INIT_PLACE_SIZE], rack[INIT_PLACE_SIZE], datacentre[INIT_PLACE_SIZE];
    } place;
};

struct init_plan {
    const char *cluster;
    const char *data; /* each node has a directory of its name in here */
    int port;         /* of a host's first node, unless it is given */
    int grows_to;     /* nodes; 0: not given */
    int per_host;     /* nodes on each host; 0: not given */
    bool has_tls, declines_tls, is_linearizable;
    char secrets[INIT_SECRETS][2 * INIT_PASSWORD_BYTES + 1];
    LIST_OF(struct init_node) nodes; /* the caller frees them */
    /* For a plan of joining nodes (init_model.h). The first `known` nodes exist already. */
    uint32_t known;
    struct tls_texts tls;
    const char *listen_metrics;
    struct bytes shared; /* YAML */
};

bool init_plan_is_name(const char *text);
/* A name or a numeric address, without a port. */
bool init_plan_is_host(const char *host);
/* `word` is [NAME=]HOST[:PORT]: one node, or a machine with `per_host` nodes if that is set. */
MUST_USE bool init_plan_add(struct init_plan *plan, const char *word);
/* Adds a node that the cluster already has; call this before adding new nodes. `address` (for
 * clients) and `member` (the entry in `members`) may be null. */
void init_plan_know(struct init_plan *plan, const char *name, const char *address,
                    const struct member_file *member);
/* After the last node: names the machines that nodes share, and warns where that is not enough. */
void init_plan_place(struct init_plan *plan);
/* After the last node: a new cluster beyond loopback gets TLS between its nodes, unless it declines
 * that. Clients need not use it, unless `has_tls` was set before. */
void init_plan_choose_tls(struct init_plan *plan);
/* Whether each node can have a certificate of its own. Says why not on standard error. */
MUST_USE bool init_plan_check_tls(const struct init_plan *plan);

bool init_host_is_numeric(const char *host);
bool init_node_is_loopback(const struct init_node *node);
bool init_nodes_share_host(const struct init_node *left, const struct init_node *right);
/* Counts the plan's nodes on the same host as `node`. */
uint32_t init_plan_count_beside(const struct init_plan *plan, const struct init_node *node);
/* Whether the first founder gets a FOUNDING_TICKET. Only a file for this very machine does, because
 * a copy could bring the ticket back. */
bool init_plan_has_ticket(const struct init_plan *plan);
/* The commented configuration of one node. */
void init_plan_append_file(const struct init_plan *plan, uint32_t index, struct buffer *to);

#endif
