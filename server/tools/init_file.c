/* The commented configuration file that `dunlin init` writes for one node of its plan. */
#include "server/tools/init_plan.h"

#include "engine/base/text.h"
#include "engine/cluster/map/member_address.h"
#include "engine/data/slot.h"
#include "engine/node/core/secret.h"
#include "server/client/client.h"
#include "server/text/quoting.h"

#include <stdio.h>

enum { METRICS_PORT = 7900 };

static void append_text(struct buffer *to, const char *before, const char *text) {
    text_append(to, before);
    append_json_text(to, text); /* always quoted, so that other tools read a text, too */
    text_append(to, "\n");
}

static void append_address(struct buffer *to, const char *before, const char *host, int port) {
    char address[ADDRESS_TEXT_SIZE + 16];
    (void)snprintf(address, sizeof address, strchr(host, ':') != NULL ? "[%s]:%d" : "%s:%d", host,
                   port);
    append_text(to, before, address);
}

/* The nodes of one host take consecutive ports. Loopback and wildcards mean the same on any host,
 * unless that is the model's own address. */
static void append_metrics(const struct init_plan *plan, const struct init_node *node,
                           const char *host, struct buffer *to) {
    const char *given = plan->listen_metrics;
    char given_host[ADDRESS_TEXT_SIZE];
    int port = METRICS_PORT;
    bool is_on = given != NULL && address_split(given, given_host, &port);
    if (is_on && strcmp(given_host, plan->nodes.items[0].host) != 0 &&
        (address_is_loopback(given) || member_address_is_wildcard(bytes_of_text(given))))
        host = given_host;
    for (const struct init_node *earlier = plan->nodes.items; earlier < node; earlier++)
        port += init_nodes_share_host(earlier, node);
    text_append(to, "# /metrics, /live, /ready and /in-sync, by plain HTTP without a password.\n");
    append_address(to, is_on ? "listen_metrics: " : "#listen_metrics: ", host, port);
}

static void append_tls(const struct init_plan *plan, const struct init_node *node,
                       struct buffer *to) {
    char certificate[sizeof node->name + 4], key[sizeof node->name + 4];
    (void)snprintf(certificate, sizeof certificate, "%s.pem", node->name);
    (void)snprintf(key, sizeof key, "%s.key", node->name);
    struct tls_texts tls = plan->tls;
    tls.certificate = certificate;
    tls.key = key;
    text_append(to, "# These files lie beside this one. `clients: accept` admits clients with and "
                    "without TLS.\ntls:\n");
#define APPEND_GIVEN(group, key, ...)                                                              \
    if (tls.key != NULL) {                                                                         \
        text_append(to, "  " #key ": ");                                                           \
        append_yaml_text(to, tls.key);                                                             \
        text_append(to, "\n");                                                                     \
    }
    TLS_SETTINGS(APPEND_GIVEN)
}

static void append_member(const struct init_node *node, struct buffer *to) {
    append_text(to, "  - name: ", node->name);
    append_address(to, "    address: ", node->host, node->port + INIT_PEER_PORT_DISTANCE);
    append_address(to, "    client_address: ", node->host, node->port);
    if (node->place.machine[0] != 0)
        append_text(to, "    host: ", node->place.machine);
    if (node->place.rack[0] != 0)
        append_text(to, "    rack: ", node->place.rack);
    if (node->place.datacentre[0] != 0)
        append_text(to, "    datacentre: ", node->place.datacentre);
}

static void append_machine(const struct init_plan *plan, const struct init_node *node,
                           struct buffer *to) {
    uint32_t count = init_plan_count_beside(plan, node);
    if (count > 1)
        append_format(to,
                      "# So many nodes share this machine's memory and cores.\n"
                      "nodes_per_host: %u\n",
                      count);
    if (plan->known > 0 && node->place.machine[0] != 0) {
        text_append(to, "# Nodes with the same `host` never hold replicas of one key.\nmembers:\n");
        append_member(node, to);
    }
}

static void append_own_part(const struct init_plan *plan, const struct init_node *node,
                            struct buffer *to) {
    append_text(to, "# Its name among the members.\nnode: ", node->name);
    struct buffer path = {0};
    bool has_slash = plan->data[strlen(plan->data) - 1] == '/';
    append_format(&path, "%s%s%s", plan->data, has_slash ? "" : "/", node->name);
    buffer_put_u8(&path, 0);
    append_text(to, "# Its data. Made at the first start.\ndirectory: ", (const char *)path.data);
    buffer_deinit(&path);
    text_append(to, "# Where it listens for clients, and for the other nodes.\n");
    /* Many systems resolve their own name to a loopback address. */
    bool is_exact = init_host_is_numeric(node->host) || init_node_is_loopback(node);
    if (!is_exact)
        text_append(to, "# 0.0.0.0 is every IPv4 address of the host, [::] every IPv6 address.\n");
    const char *host = is_exact ? node->host : "0.0.0.0";
    append_address(to, "listen: ", host, node->port);
    append_address(to, "listen_peers: ", host, node->port + INIT_PEER_PORT_DISTANCE);
    if (!is_exact && plan->known > 0) {
        text_append(to, "# Where they reach it.\n");
        append_address(to, "advertise: ", node->host, node->port);
        append_address(to, "advertise_peers: ", node->host, node->port + INIT_PEER_PORT_DISTANCE);
    }
    append_metrics(plan, node, host, to);
    append_machine(plan, node, to);
    if (plan->has_tls)
        append_tls(plan, node, to);
}

static void append_join(const struct init_plan *plan, struct buffer *to) {
    text_append(to,
                "# With an empty directory, it asks the first of these nodes that answers for "
                "the\n# members and keyspaces, and waits for `dunlin cluster commit`.\njoin:\n");
    for (uint32_t i = 0, count = 0; i < plan->known && count < CLUSTER_ADDRESSES_MAX; i++) {
        const struct init_node *node = &plan->nodes.items[i];
        if (node->port == 0)
            continue;
        append_address(to, "  - ", node->host, node->port);
        count++;
    }
}

static void append_members(const struct init_plan *plan, struct buffer *to) {
    text_append(to, "\n# The founding members; change them later with `dunlin init --join` and "
                    "`dunlin cluster`.\n"
                    "# Before the first start, give each its `rack` and `datacentre`, if they "
                    "differ:\n# the replicas of a key are spread over those.\nmembers:\n");
    for (uint32_t i = 0; i < plan->nodes.count; i++)
        append_member(&plan->nodes.items[i], to);
}

static void append_secrets(const struct init_plan *plan, struct buffer *to) {
    append_text(to,
                "\n# Keep this file secret. The password of the user `default`, who may do "
                "everything:\npassword: ",
                plan->secrets[INIT_ADMIN_PASSWORD]);
    append_text(to, "# Nodes prove to each other that they know this:\npeer_secret: ",
                plan->secrets[INIT_PEER_SECRET]);
    struct sha256 digest = sha256_of(bytes_of_text(plan->secrets[INIT_APP_PASSWORD]));
    text_append(to, "# Applications log in as `app`, with the password in app.password.\n"
                    "users:\n  - name: app\n    password_sha256: \"");
    for (size_t i = 0; i < SHA256_BYTES; i++)
        append_format(to, "%02x", digest.bytes[i]);
    text_append(to, "\"\n    keys: [\"*\"]\n    allow: [read, write, scripting]\n");
}

/* With ten partitions and so thirty copies for each node, one more is 3 % of its data. */
static void append_partitions(const struct init_plan *plan, struct buffer *to) {
    enum { GROWTH = 3, FOR_EACH_NODE = 10, PARTITIONS_MIN = 1024 };
    uint32_t nodes = plan->grows_to > 0 ? (uint32_t)plan->grows_to : GROWTH * plan->nodes.count;
    uint32_t partitions = PARTITIONS_MIN;
    while (partitions < FOR_EACH_NODE * nodes && partitions < SLOT_COUNT)
        partitions *= 2;
    uint32_t enough = partitions / FOR_EACH_NODE;
    /* The default stays a comment, so that a script may still append a line of its own. */
    append_format(
        to, "\n# Fixed for life. Enough for even shares on up to %u nodes.\n%spartitions: %u\n",
        enough < RING_MEMBERS_MAX ? enough : RING_MEMBERS_MAX,
        partitions == PARTITIONS_MIN ? "# " : "", partitions);
}

void init_plan_append_file(const struct init_plan *plan, uint32_t index, struct buffer *to) {
    text_append(to, "# One node of a Dunlin cluster. `dunlin settings` lists all settings, and\n"
                    "# `dunlin serve --check --config FILE` checks this file.\n\n");
    append_own_part(plan, &plan->nodes.items[index], to);
    if (plan->known > 0)
        append_join(plan, to);
    text_append(to, "\n# --- From here on, the files of all nodes are the same. ---\n\n");
    if (plan->known > 0) {
        buffer_append(to, plan->shared);
        return;
    }
    append_text(to, "# Nodes of another cluster are refused.\ncluster: ", plan->cluster);
    append_secrets(plan, to);
    append_members(plan, to);
    append_partitions(plan, to);
    uint32_t replicas = INIT_REPLICAS;
    text_append(to, "\n# A key has n replicas. A read waits for r of them, a write for w.\n"
                    "# With fewer than n hosts, each has one replica, and quorums shrink.\n"
                    "# Writes wait for the disk. A cache may opt out with `dw: 0`.\n"
                    "keyspaces:\n");
    if (plan->is_linearizable)
        append_format(to, INIT_ALL_LINEARIZABLE, replicas);
    else
        append_format(to, "  - {name: default, prefix: \"\", n: %u, r: %u, w: %u}\n", replicas,
                      replicas / 2 + 1, replicas / 2 + 1);
    append_format(to, INIT_LINEARIZABLE, replicas);
    text_append(to, plan->is_linearizable ? "\n" INIT_SINGLE_SERVER : "");
}
