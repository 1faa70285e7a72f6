#include "server/tools/init_plan.h"

#include "engine/base/text.h"
#include "engine/cluster/map/member_address.h"

#include <stdio.h>
#include <stdlib.h>
#include <strings.h>

#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_."

enum { PORT_MAX = 65535 };

static bool refuse(const char *word, const char *why) {
    (void)fprintf(stderr, "dunlin: '%s': %s\n", word, why);
    return false;
}

/* A node's name is also that of its file, its directory and its systemd unit. */
bool init_plan_is_name(const char *text) {
    return text[0] != 0 && text[0] != '.' && text[0] != '-' &&
           text[strspn(text, NAME_CHARACTERS)] == 0;
}

bool init_host_is_numeric(const char *host) {
    struct sockaddr_storage address;
    return address_parse(host, 0, &address);
}

/* Digits and dots alone are a mistyped address, not a name. */
bool init_plan_is_host(const char *host) {
    return init_host_is_numeric(host) ||
           (init_plan_is_name(host) && host[strspn(host, "0123456789.")] != 0);
}

bool init_nodes_share_host(const struct init_node *left, const struct init_node *right) {
    return strcasecmp(left->host, right->host) == 0;
}

bool init_node_is_loopback(const struct init_node *node) {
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
    else if (strchr(text, ':') == NULL || init_host_is_numeric(text))
        (void)snprintf(node->host, sizeof node->host, "%s", text);
    else if (!address_split(text, node->host, &node->port))
        return false;
    return length < ADDRESS_TEXT_SIZE && init_plan_is_host(node->host);
}

static bool port_is_taken(const struct init_plan *plan, const struct init_node *node) {
    for (uint32_t i = 0; i < plan->nodes.count; i++) {
        int distance = abs(plan->nodes.items[i].port - node->port);
        if (init_nodes_share_host(&plan->nodes.items[i], node) &&
            (distance == 0 || distance == INIT_PEER_PORT_DISTANCE))
            return true;
    }
    return false;
}

static bool fits_in(const struct init_plan *plan, const struct init_node *node, const char *word) {
    if (strcmp(node->host, "0.0.0.0") == 0 || strcmp(node->host, "::") == 0)
        return refuse(word, "give an address at which the other nodes can reach this one");
    if (plan->nodes.count > 0 &&
        init_node_is_loopback(node) != init_node_is_loopback(&plan->nodes.items[0]))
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

static void set_place(char to[INIT_PLACE_SIZE], const char *text) {
    (void)snprintf(to, INIT_PLACE_SIZE, "%s", text != NULL ? text : "");
}

void init_plan_know(struct init_plan *plan, const char *name, const char *address,
                    const struct member_file *member) {
    struct init_node node = {0};
    if (member != NULL) {
        set_place(node.place.machine, member->host);
        set_place(node.place.rack, member->rack);
        set_place(node.place.datacentre, member->datacentre);
    }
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

static bool add_node(struct init_plan *plan, struct init_node node, int port, const char *word) {
    if (node.port < 0) {
        node.port = port;
        while (port_is_taken(plan, &node))
            node.port++;
    }
    if (!fits_in(plan, &node, word))
        return false;
    *LIST_ADD(&plan->nodes) = node;
    return true;
}

/* --- machines with several nodes -------------------------------------------------------------- */

/* The first node at the same address, or null. */
static const struct init_node *first_beside(const struct init_plan *plan,
                                            const struct init_node *node) {
    for (uint32_t i = 0; i < plan->nodes.count; i++) {
        if (init_nodes_share_host(&plan->nodes.items[i], node))
            return &plan->nodes.items[i];
    }
    return NULL;
}

uint32_t init_plan_count_beside(const struct init_plan *plan, const struct init_node *node) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < plan->nodes.count; i++)
        count += init_nodes_share_host(&plan->nodes.items[i], node);
    return count;
}

static uint32_t count_hosts(const struct init_plan *plan) {
    uint32_t hosts = 0;
    for (uint32_t i = 0; i < plan->nodes.count; i++)
        hosts += first_beside(plan, &plan->nodes.items[i]) == &plan->nodes.items[i];
    return hosts;
}

/* As the cluster knows it: a member without a `host` is on one of its own name. */
static const char *machine_of(const struct init_node *node) {
    return node->place.machine[0] != 0 ? node->place.machine : node->name;
}

static bool has_machine(const struct init_plan *plan, const char *name) {
    for (uint32_t i = 0; i < plan->nodes.count; i++) {
        if (strcmp(machine_of(&plan->nodes.items[i]), name) == 0)
            return true;
    }
    return false;
}

/* Gives the node its machine. `name` is what the operator calls that, or null. */
static bool name_machine(const struct init_plan *plan, struct init_node *node, const char *name,
                         const char *word) {
    const struct init_node *first = first_beside(plan, node);
    if (first != NULL && name != NULL && strcmp(name, machine_of(first)) != 0)
        return refuse(word, "that host has another name already: leave NAME= out");
    if (first == NULL && name != NULL && has_machine(plan, name))
        return refuse(word, "another host has the same name");
    set_place(node->place.machine, first != NULL ? machine_of(first) : name);
    for (uint32_t number = count_hosts(plan) + 1; node->place.machine[0] == 0; number++) {
        char numbered[16];
        (void)snprintf(numbered, sizeof numbered, "h%u", number);
        set_place(node->place.machine, has_machine(plan, numbered) ? NULL : numbered);
    }
    return true;
}

static bool add_machine(struct init_plan *plan, struct init_node node, const char *word) {
    int port = node.port < 0 ? plan->port : node.port;
    for (int i = 0; i < plan->per_host; i++) {
        int length = snprintf(node.name, sizeof node.name, "%s-%u", node.place.machine,
                              init_plan_count_beside(plan, &node) + 1);
        if (length > NODE_NAME_MAX || !init_plan_is_name(node.name))
            return refuse(word, "the host's name and a number must make a node's name, which has "
                                "1 to 63 letters, digits, '-', '_' or '.'");
        if (!add_node(plan, node, port, word))
            return false;
        node.port = -1;
    }
    return true;
}

/* Without --nodes-per-host, a trial on one machine keeps its three replicas. Several loopback
 * addresses stand for machines only if there are enough for all replicas. */
void init_plan_place(struct init_plan *plan) {
    uint32_t hosts = count_hosts(plan);
    bool spreads = hosts >= (init_node_is_loopback(&plan->nodes.items[0]) ? INIT_REPLICAS : 2);
    bool shares_replicas = false;
    for (uint32_t i = plan->known; i < plan->nodes.count; i++) {
        struct init_node *node = &plan->nodes.items[i];
        const struct init_node *first = first_beside(plan, node);
        bool is_shared =
            plan->known == 0 ? hosts < plan->nodes.count : init_plan_count_beside(plan, node) > 1;
        struct init_place place = first->place;
        set_place(place.machine, machine_of(first));
        if (plan->per_host > 0 || first->place.machine[0] != 0 || (is_shared && spreads))
            node->place = place;
        else
            shares_replicas |= is_shared && !init_node_is_loopback(node);
    }
    if (shares_replicas)
        (void)fputs("dunlin: warning: all replicas of a key are on one machine, and can be lost "
                    "together. Give three hosts\n",
                    stderr);
    if (plan->known == 0 && hosts < plan->nodes.count && hosts < INIT_REPLICAS &&
        (plan->per_host > 0 || spreads))
        (void)fputs("dunlin: warning: a key has one replica on each host, so it takes three hosts "
                    "to serve while a node is down\n",
                    stderr);
}

/* --- the whole -------------------------------------------------------------------------------- */

bool init_plan_add(struct init_plan *plan, const char *word) {
    struct init_node node = {0};
    const char *equals = strchr(word, '=');
    int length = equals == NULL
                     ? snprintf(node.name, sizeof node.name, "n%u", next_number(plan))
                     : snprintf(node.name, sizeof node.name, "%.*s", (int)(equals - word), word);
    if (length > NODE_NAME_MAX || !init_plan_is_name(node.name))
        return refuse(word, "a name has 1 to 63 letters, digits, '-', '_' or '.'");
    if (!parse_host(equals == NULL ? word : equals + 1, &node))
        return refuse(word, "not a host: write [NAME=]HOST[:PORT], one for each node");
    if (plan->per_host == 0)
        return add_node(plan, node, plan->port, word);
    return name_machine(plan, &node, equals != NULL ? node.name : NULL, word) &&
           add_machine(plan, node, word);
}

bool init_plan_has_ticket(const struct init_plan *plan) {
    return plan->known == 0 && init_node_is_loopback(&plan->nodes.items[0]);
}

void init_plan_choose_tls(struct init_plan *plan) {
    if (plan->known > 0 || plan->has_tls || plan->declines_tls ||
        init_node_is_loopback(&plan->nodes.items[0]))
        return;
    plan->has_tls = true;
    plan->tls.clients = "accept";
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
