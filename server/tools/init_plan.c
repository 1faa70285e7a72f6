#include "server/tools/init_plan.h"
#include "engine/node/core/secret.h"

#include "engine/base/text.h"
#include "engine/cluster/map/member_address.h"
#include "engine/data/slot.h"
#include "server/client/client.h"
#include "server/text/quoting.h"

#include <stdio.h>
#include <stdlib.h>
#include <strings.h>

#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_."

enum { PORT_MAX = 65535, METRICS_PORT = 7900, REPLICAS = 3 };

static bool refuse(const char *word, const char *why) {
    (void)fprintf(stderr, "dunlin: '%s': %s\n", word, why);
    return false;
}

/* A node's name is also that of its file, its directory and its systemd unit. */
bool init_plan_is_name(const char *text) {
    return text[0] != 0 && text[0] != '.' && text[0] != '-' &&
           text[strspn(text, NAME_CHARACTERS)] == 0;
}

static bool is_numeric(const char *host) {
    struct sockaddr_storage address;
    return address_parse(host, 0, &address);
}

/* Digits and dots alone are a mistyped address, not a name. */
bool init_plan_is_host(const char *host) {
    return is_numeric(host) || (init_plan_is_name(host) && host[strspn(host, "0123456789.")] != 0);
}

static bool same_host(const struct init_node *left, const struct init_node *right) {
    return strcasecmp(left->host, right->host) == 0;
}

static bool is_loopback(const struct init_node *node) {
    char address[ADDRESS_TEXT_SIZE + 8];
    (void)snprintf(address, sizeof address, "[%s]:1", node->host);
    return address_is_loopback(address);
}

/* Leaves the port at -1 when the text has none. */
static bool parse_host(const char *text, struct init_node *node) {
    size_t length = strlen(text);
    bool has_brackets = length > 2 && text[0] == '[' && text[length - 1] == ']';
    node->port = -1;
    if (has_brackets)
        (void)snprintf(node->host, sizeof node->host, "%.*s", (int)length - 2, text + 1);
    else if (strchr(text, ':') == NULL || is_numeric(text))
        (void)snprintf(node->host, sizeof node->host, "%s", text);
    else if (!address_split(text, node->host, &node->port))
        return false;
    return length < ADDRESS_TEXT_SIZE && init_plan_is_host(node->host);
}

static bool port_is_taken(const struct init_plan *plan, const struct init_node *node) {
    for (uint32_t i = 0; i < plan->nodes.count; i++) {
        int distance = abs(plan->nodes.items[i].port - node->port);
        if (same_host(&plan->nodes.items[i], node) &&
            (distance == 0 || distance == INIT_PEER_PORT_DISTANCE))
            return true;
    }
    return false;
}

static bool fits_in(const struct init_plan *plan, const struct init_node *node, const char *word) {
    if (strcmp(node->host, "0.0.0.0") == 0 || strcmp(node->host, "::") == 0)
        return refuse(word, "give an address at which the other nodes can reach this one");
    if (plan->nodes.count > 0 && is_loopback(node) != is_loopback(&plan->nodes.items[0]))
        return refuse(word, "nodes on loopback and nodes on other hosts cannot reach each other");
    if (node->port < 1 || node->port > PORT_MAX - INIT_PEER_PORT_DISTANCE)
        return refuse(word, "a port is from 1 to 64535, as peers listen 1000 ports higher");
    if (port_is_taken(plan, node))
        return refuse(word, "another node on this host has that port, for clients or peers");
    for (uint32_t i = 0; i < plan->nodes.count; i++) {
        if (strcmp(plan->nodes.items[i].name, node->name) == 0)
            return refuse(word, "another node has the same name");
    }
    return true;
}

void init_plan_know(struct init_plan *plan, const char *name, const char *address) {
    struct init_node node = {0};
    (void)snprintf(node.name, sizeof node.name, "%s", name);
    for (uint32_t i = 0; i < plan->known; i++) {
        if (strcmp(plan->nodes.items[i].name, node.name) == 0)
            return;
    }
    if (address == NULL || member_address_is_wildcard(bytes_of_text(address)) ||
        !address_split(address, node.host, &node.port))
        node.port = 0;
    *LIST_ADD(&plan->nodes) = node;
    plan->known++;
}

/* A gap in the numbers may be a removed node, whose name is banned. */
static uint32_t next_number(const struct init_plan *plan) {
    uint64_t last = plan->nodes.count, number;
    for (uint32_t i = 0; i < plan->nodes.count && plan->known > 0; i++) {
        const char *name = plan->nodes.items[i].name;
        if (name[0] == 'n' && text_parse_u64(bytes_of_text(name + 1), &number) && number > last)
            last = number;
    }
    return (uint32_t)last + 1;
}

bool init_plan_add(struct init_plan *plan, const char *word) {
    struct init_node *node = &(struct init_node){0};
    const char *equals = strchr(word, '=');
    int length = equals == NULL
                     ? snprintf(node->name, sizeof node->name, "n%u", next_number(plan))
                     : snprintf(node->name, sizeof node->name, "%.*s", (int)(equals - word), word);
    if (length > NODE_NAME_MAX || !init_plan_is_name(node->name))
        return refuse(word, "a name has 1 to 63 letters, digits, '-', '_' or '.'");
    if (!parse_host(equals == NULL ? word : equals + 1, node))
        return refuse(word, "not a host: write [NAME=]HOST[:PORT], one for each node");
    if (node->port < 0) {
        node->port = plan->port;
        while (port_is_taken(plan, node))
            node->port++;
    }
    if (!fits_in(plan, node, word))
        return false;
    *LIST_ADD(&plan->nodes) = *node;
    return true;
}

bool init_plan_check_tls(const struct init_plan *plan) {
    for (uint32_t i = 0; i < plan->nodes.count; i++) {
        const char *name = plan->nodes.items[i].name;
        if (strcmp(name, "ca") == 0)
            return refuse(name, "that is the name of the authority's files");
        for (uint32_t j = 0; j < plan->nodes.count; j++) {
            bool is_new = i >= plan->known || j >= plan->known;
            if (j != i && is_new && strcmp(plan->nodes.items[j].host, name) == 0)
                return refuse(name, "that is also the host of another node, whose certificate "
                                    "would pass as this one's: choose another name");
        }
    }
    return true;
}

/* --- the file --------------------------------------------------------------------------------- */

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
        port += same_host(earlier, node);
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
    text_append(to, "# TLS on both ports. These files lie beside this one.\ntls:\n");
#define APPEND_GIVEN(group, key, ...)                                                              \
    if (tls.key != NULL) {                                                                         \
        text_append(to, "  " #key ": ");                                                           \
        append_yaml_text(to, tls.key);                                                             \
        text_append(to, "\n");                                                                     \
    }
    TLS_SETTINGS(APPEND_GIVEN)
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
    bool is_exact = is_numeric(node->host) || is_loopback(node);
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

static uint32_t count_hosts(const struct init_plan *plan) {
    uint32_t hosts = 0;
    for (uint32_t i = 0; i < plan->nodes.count; i++) {
        uint32_t first = 0;
        while (!same_host(&plan->nodes.items[first], &plan->nodes.items[i]))
            first++;
        hosts += first == i;
    }
    return hosts;
}

static void append_members(const struct init_plan *plan, struct buffer *to) {
    text_append(to, "\n# The founding members; change them later with `dunlin init --join` and "
                    "`dunlin cluster`.\n"
                    "# Before the first start, give each its `rack` and `datacentre`, if they "
                    "differ:\n# the replicas of a key are spread over those.\nmembers:\n");
    uint32_t hosts = count_hosts(plan);
    for (uint32_t i = 0; i < plan->nodes.count; i++) {
        const struct init_node *node = &plan->nodes.items[i], *first = plan->nodes.items;
        append_text(to, "  - name: ", node->name);
        append_address(to, "    address: ", node->host, node->port + INIT_PEER_PORT_DISTANCE);
        append_address(to, "    client_address: ", node->host, node->port);
        /* Nodes that share a machine must not hold replicas of one key, where that is possible. A
         * machine is named after its first node, since an address may be too long for a name. */
        while (!same_host(first, node))
            first++;
        if (hosts >= REPLICAS && hosts < plan->nodes.count)
            append_text(to, "    host: ", first->name);
    }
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
    uint32_t replicas = plan->nodes.count < REPLICAS ? plan->nodes.count : REPLICAS;
    text_append(to, "\n# A key has n replicas. A read waits for r of them, a write for w.\n"
                    "keyspaces:\n");
    if (plan->is_linearizable)
        append_format(to, INIT_ALL_LINEARIZABLE, replicas);
    else
        append_format(to, "  - {name: default, prefix: \"\", n: %u, r: %u, w: %u}\n", replicas,
                      replicas / 2 + 1, replicas / 2 + 1);
    append_format(to, INIT_LINEARIZABLE, replicas);
    text_append(to, "\n" INIT_RECOMMENDED);
    text_append(to, "\n# When the write-ahead log is synced: always, interval (each second) or "
                    "never.\nstore:\n  sync: interval\n");
}
