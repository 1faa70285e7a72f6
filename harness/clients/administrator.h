/* administrator: changes members, their weights and what keyspaces promise while the cluster
 * serves. It keeps a list of orders, and carries each out with the procedure of `dunlin cluster`.
 *
 *     any node that has power:  the map --> which command is due --> that command --> exit code 0
 *          ^-------------- it fails, or is killed: again a little later -------------'
 *
 * The first administrator repeats the removal of a leaving node that has died. When most voters
 * have lost their disks, both run `dunlin cluster give-up --force`.
 *
 *     struct administrator *administrator = administrator_create(scenario, world, roll, view, 0);
 *     administrator_ask(administrator, MAP_WEIGHT, node);        // the weight is drawn
 */
#ifndef DUNLIN_HARNESS_ADMINISTRATOR_H
#define DUNLIN_HARNESS_ADMINISTRATOR_H

#include "harness/clients/roll.h"
#include "harness/clients/simulated_tool.h"
#include "harness/clients/word_list.h"

struct administrator;

struct order {
    enum map_change_kind kind;
    uint32_t node, weight;
    uint32_t replaced;                      /* by `node` */
    const char *rack;                       /* where `node` is to be placed; else null */
    const struct scenario_cluster *cluster; /* of a keyspace: it is that number in there */
    uint32_t keyspace;
    bool is_refused; /* the keyspace cannot have its copies: too few members are left, perhaps */
    bool was_typed;  /* its command has run, and may have been killed after its commit */
    bool only_plans; /* it ends when the change is staged */
    uint32_t upgrade_tries; /* that are left, of an order to raise the version, which has no kind */
};

/* Who watches an administrator, and what it learns without a message. */
struct administrator_view {
    struct tool_watch watch;
    void *context;
    /* The first time that `next` is sent as the successor of `map`. */
    void (*note_proposal)(void *context, uint32_t asked, const struct cluster_map *map,
                          const struct cluster_map *next);
    /* Whether moves have waited so long for a dead leaving node that an operator would act. */
    bool (*has_lost_patience)(void *context);
};

/* `number` says which of ADMINISTRATORS it is. */
struct administrator *administrator_create(const struct scenario *scenario, struct world *world,
                                           struct roll *roll, struct administrator_view view,
                                           uint32_t number);
void administrator_destroy(struct administrator *administrator);
struct program administrator_program(struct administrator *administrator);
void administrator_ask(struct administrator *administrator, enum map_change_kind kind,
                       uint32_t node);
/* The plan stays until some later order commits it. */
void administrator_ask_to_plan(struct administrator *administrator, enum map_change_kind kind,
                               uint32_t node);
/* Into the rack that the scenario gives `neighbour`. */
void administrator_ask_place(struct administrator *administrator, uint32_t node,
                             uint32_t neighbour);
void administrator_ask_replace(struct administrator *administrator, uint32_t old,
                               uint32_t newcomer);
/* It tries `dunlin cluster upgrade` ten times, and then gives up. */
void administrator_ask_upgrade(struct administrator *administrator);
/* The keyspaces get the promises that they have in this cluster. */
void administrator_ask_keyspaces(struct administrator *administrator,
                                 const struct scenario_cluster *cluster);
/* The cluster after those of them that were carried out; null: none was. A keyspace that an order
 * leaves out stays as it was. `map` is a member's, or null. */
const struct scenario_cluster *administrator_last_keyspaces(struct administrator *administrator,
                                                            const struct cluster_map *map);
/* All that was asked for has been committed. */
bool administrator_is_done(const struct administrator *administrator);
/* What it still asks for: "for another weight of n2, and was told last: UNAVAILABLE ...". */
void administrator_describe(const struct administrator *administrator, struct buffer *to);

/* The map with the node's joining added to its plan; null: that is refused. */
struct cluster_map *administrator_plan_to_add(const struct scenario *scenario,
                                              const struct cluster_map *map, uint32_t node);

/* These also serve a caller that carries the orders out itself, while the host stands still. */

/* Null when there is none, or none can be carried out by this map. */
const struct order *administrator_next_order(struct administrator *administrator,
                                             const struct cluster_map *map);
/* Whether that order would change nothing, as on a second try whose first had worked. The command
 * refuses it then. */
bool administrator_order_is_in_force(const struct administrator *administrator,
                                     const struct cluster_map *map);
/* Adds the words of `dunlin cluster keyspace`: a name, and every setting. */
void administrator_spell_keyspace(const struct administrator *administrator,
                                  const struct order *order, const struct cluster_map *map,
                                  struct word_list *words);
/* What has come of that order. */
void administrator_hear(struct administrator *administrator, bool is_done, struct bytes refusal);

#endif
