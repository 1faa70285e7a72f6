/* name_set: sets of hosts as scenario files name them.
 *
 *     "n1 n3"               these nodes                 "n2..n4"            a run of them
 *     "all"                 every node                  "clients"           every client
 *     "writers"             the clients of a group      "writers2"          one of them
 *     "datacentre:east"     its nodes                   "rack:r1"           its nodes
 *     "region:east"         the nodes and the clients of that data centre
 *     "random:2"            two nodes, drawn anew at every use (random: one)
 *     "pick:1"              the first node of this seed's shuffled order, wherever it is named
 *     "third:1"             the first third of the nodes; 2 and 3: the other two
 *     "marked"              the node that reaches the mark that a fault waits for
 *     "sender"              the program whose command a fault waits for
 *     "master"              the node that Sentinel has last named to its first client
 *     "rest"                every node that the other groups of a partition do not name
 *
 * Terms are joined by spaces. Hosts are numbered as the world has them: nodes, then clients group
 * by group, then the inspector and the visitor.
 *
 *     struct host_set set = {0};
 *     if (!name_set_resolve(scenario, "n1 writers", &prng, order, &set, NULL)) ...
 */
#ifndef DUNLIN_HARNESS_NAME_SET_H
#define DUNLIN_HARNESS_NAME_SET_H

#include "harness/scenario/scenario.h"

/* No host has the last number. In a set it stands for "marked", until the mark comes. */
enum { HOST_SET_WORDS = WORLD_HOSTS_MAX / 64, HOST_MARKED = WORLD_HOSTS_MAX - 1 };
enum { HOST_SENDER = HOST_MARKED - 1 }; /* the same for "sender" */
enum { HOST_MASTER = HOST_SENDER - 1 }; /* ... and for "master", until the fault begins */

/* Besides nodes and clients, a run has twelve hosts at most: see scenario_host_count(). */
static_assert(SCENARIO_NODES_MAX + SCENARIO_CLIENTS_MAX + 12 <= HOST_MASTER, "every host fits");

struct host_set {
    uint64_t words[HOST_SET_WORDS];
    bool rest; /* the text named "rest" */
};

static inline bool host_set_has(const struct host_set *set, uint32_t host) {
    return (set->words[host / 64] >> (host % 64) & 1) != 0;
}
static inline void host_set_add(struct host_set *set, uint32_t host) {
    set->words[host / 64] |= (uint64_t)1 << (host % 64);
}
static inline void host_set_remove(struct host_set *set, uint32_t host) {
    set->words[host / 64] &= ~((uint64_t)1 << (host % 64));
}
uint32_t host_set_count(const struct host_set *set);

/* Of one scenario: neither knows what the other one does. */
enum { ADMINISTRATORS = 2 };

uint32_t scenario_client_count(const struct scenario *scenario);
/* Nodes, clients, the inspector, the visitor; then, if any, the archivist, the mover and the
 * impostor, the stalled readers, the joiners, and the administrators. The last host has the
 * operator's tools. */
uint32_t scenario_host_count(const struct scenario *scenario);
uint32_t scenario_first_administrator(const struct scenario *scenario);
/* The first that asks Sentinel for its node; UINT32_MAX: none does. */
uint32_t scenario_sentinel_client(const struct scenario *scenario);
/* Whether checkpoints are taken or restored. */
bool scenario_has_archivist(const struct scenario *scenario);
/* Whether addresses change or impostors come: then there are two hosts for that. */
bool scenario_has_mover(const struct scenario *scenario);
/* Whether clients stop reading: they have a host of their own. */
bool scenario_has_readers(const struct scenario *scenario);
bool scenario_has_joiners(const struct scenario *scenario);
/* Whether peers prove a secret. */
bool scenario_has_secret(const struct scenario *scenario);
/* Whether the cluster's map is changed; then the administrators have hosts. */
bool scenario_has_administrators(const struct scenario *scenario);
/* Writes the host's name, zero-terminated. */
void scenario_host_name(const struct scenario *scenario, uint32_t host,
                        char name[2 * SCENARIO_NAME_MAX]);

/* A shuffled order of the nodes, from which "pick:i" takes. */
void name_set_shuffle(const struct scenario *scenario, struct prng *prng,
                      uint32_t order[SCENARIO_NODES_MAX]);
/* Whether the text has this term, alone or before a colon: a node's name may contain the word. */
bool name_set_has_term(const char *text, const char *word);
/* False when the text is empty or has an unknown term, which goes to `unknown` unless null. */
MUST_USE bool name_set_resolve(const struct scenario *scenario, const char *text, struct prng *prng,
                               const uint32_t *order, struct host_set *set, struct bytes *unknown);
/* What an unknown term may have meant; or an empty text. */
void name_set_suggest(const struct scenario *scenario, struct bytes term, char *to, size_t size);

#endif
