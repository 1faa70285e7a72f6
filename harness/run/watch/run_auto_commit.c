/* The oracle `auto_commit`, by the rules of docs/topology.md.
 *
 * A proposal that no administrator has sent is the cluster's own. If that changes who belongs to
 * the cluster or carries a plan out, it may only add the planned nodes, and only if
 *
 *     the proposer has gone by this map for `auto_commit_after`, and nothing moves by it
 *     every member has just been healthy, linked with all others, and has the setting on
 *     every new node has just told a member that it waits
 *
 * "Just" is by the proposer's clock, because nothing else is in a node's power. What was true of
 * the others comes from their own steps, and not from what they have answered. */
#include "engine/base/hash.h"
#include "engine/cluster/agreement/agreement.h"
#include "engine/data/stored_formats.h"
#include "engine/node/core/core.h"
#include "engine/node/core/view.h"
#include "harness/faults/joiners.h"
#include "harness/judge/claims/decisions.h"
#include "harness/run/watch/watchers.h"

#define REFUTE(run, who, ...)                                                                      \
    history_fail((run)->history,                                                                   \
                 VIOLATION(ORACLE_AUTO_COMMIT, world_now((run)->world), .node = named(who)),       \
                 __VA_ARGS__)

enum { FRESH_SECONDS = 3, MEMORY_WAIT_SECONDS = 15 };

/* What a node may rely on about another. All instants are of the node's own clock. */
struct acquaintance {
    struct instant heard_until;   /* the other, which waits to join, has told this node so */
    struct instant healthy_until; /* with this node's present plan */
    struct instant waits_until;   /* as some member with that plan has heard */
};

struct plan_watch {
    uint64_t digest; /* of its map; 0: that has no plan, or the setting is off */
    bool is_healthy; /* after its last step */
    bool is_short_of_memory;
    struct instant since, last_step;
    uint64_t signs_heard; /* of this node while it waits to join, by all members together */
    struct acquaintance *others;
};

static uint32_t node_count(const struct run *run) {
    return run->scenario->cluster.node_count;
}

static const char *name_of(const struct run *run, uint32_t node) {
    return run->scenario->cluster.nodes[node].name;
}

static struct instant fresh_until(struct instant time) {
    return instant_after(time, duration_of_seconds(FRESH_SECONDS));
}

static const struct cluster_map *map_of(const struct node *node) {
    return node_agreement(node) == NULL ? NULL : agreement_map(node_agreement(node));
}

static struct plan_watch *watch_of(struct run *run, uint32_t node) {
    if (run->plans == NULL) {
        run->plans = watcher_allocate(run, node_count(run), sizeof *run->plans);
        for (uint32_t i = 0; i < node_count(run); i++)
            run->plans[i].others =
                watcher_allocate(run, node_count(run), sizeof(struct acquaintance));
    }
    return &run->plans[node];
}

/* --- what is true ----------------------------------------------------------------------------- */

static uint64_t plan_digest(const struct node *node) {
    const struct cluster_map *map = map_of(node);
    if (node_configuration(node)->auto_commit_after.nanoseconds == 0 || map == NULL ||
        cluster_map_contents(map)->version != node_map_version(node) ||
        cluster_map_contents(map)->staged_count == 0)
        return 0;
    return cluster_map_digest(map);
}

static bool is_healthy(const struct run *run, uint32_t host) {
    const struct node *node = run->nodes[host].node;
    if (node_phase(node) != NODE_SERVING)
        return false;
    const struct map_contents *map = cluster_map_contents(map_of(node));
    for (uint32_t i = 0; i < map->member_count; i++) {
        uint32_t other = run_node_of_id(run, map->members[i].id);
        if (other != host && wiretap_version_of(&run->decisions->nodes[host].tap, other) == 0)
            return false;
    }
    struct node_figures figures;
    struct store_damage damage;
    node_figures(node, &figures);
    enum store_condition disk = store_condition(node_store(node));
    return figures.partitions_not_held == 0 && !store_next_damage(node_store(node), 0, &damage) &&
           (disk == STORE_CONDITION_SOUND || disk == STORE_CONDITION_FULL);
}

/* Short memory holds a plan back only for a while after it has become due. */
static bool awaits_memory(const struct plan_watch *watch, const struct node *node) {
    struct instant due = instant_after(watch->since, node_configuration(node)->auto_commit_after);
    struct instant until = instant_after(due, duration_of_seconds(MEMORY_WAIT_SECONDS));
    return watch->is_short_of_memory && instant_before(watch->last_step, until);
}

/* Every node with the same plan may have asked for this in its last step. */
static void publish(struct run *run, uint32_t host) {
    const struct plan_watch *own = watch_of(run, host);
    if (!own->is_healthy || awaits_memory(own, run->nodes[host].node))
        return;
    for (uint32_t i = 0; i < node_count(run); i++) {
        struct plan_watch *watch = watch_of(run, i);
        if (watch->digest != own->digest)
            continue;
        watch->others[host].healthy_until = fresh_until(watch->last_step);
        for (uint32_t joiner = 0; joiner < node_count(run); joiner++) {
            if (instant_before(own->last_step, own->others[joiner].heard_until))
                watch->others[joiner].waits_until = fresh_until(watch->last_step);
        }
    }
}

static void hear_joiner(struct run *run, uint32_t host, uint32_t joiner) {
    struct plan_watch *watch = watch_of(run, host);
    if (++watch_of(run, joiner)->signs_heard > injector_joiner_signs(run->injector, joiner))
        REFUTE(run, host, "%s hears that %s waits to join, which has not said so",
               name_of(run, host), name_of(run, joiner));
    watch->others[joiner].heard_until = fresh_until(watch->last_step);
}

/* A step may change the node after it has answered, so the state before it counts too. */
static void follow_step(struct run *run, uint32_t host, const struct event *event,
                        const struct mark_log *log) {
    struct plan_watch *watch = watch_of(run, host);
    uint64_t digest = plan_digest(run->nodes[host].node);
    watch->last_step = event->now;
    if (event->kind == EVENT_START) {
        *watch = (struct plan_watch){.signs_heard = watch->signs_heard, .others = watch->others};
        memset(watch->others, 0, node_count(run) * sizeof *watch->others);
    }
    for (uint32_t i = 0; i < log->count; i++) {
        if (log->items[i].mark == MARK_JOINER_HEARD)
            hear_joiner(run, host, run_node_of_id(run, log->items[i].number));
    }
    publish(run, host);
    watch->is_healthy = digest != 0 && is_healthy(run, host);
    watch->is_short_of_memory = run->nodes[host].node->memory_is_short;
    if (digest == watch->digest)
        publish(run, host);
}

static void follow_map(struct run *run, uint32_t host) {
    struct plan_watch *watch = watch_of(run, host);
    uint64_t digest = plan_digest(run->nodes[host].node);
    if (digest == watch->digest)
        return;
    watch->digest = digest;
    watch->since = watch->last_step;
    for (uint32_t i = 0; i < node_count(run); i++)
        watch->others[i].healthy_until = watch->others[i].waits_until = (struct instant){0};
    publish(run, host);
}

/* --- a proposal of the cluster's own ---------------------------------------------------------- */

static bool takes_from_member(const struct cluster_map *present, const struct map_member *after) {
    uint16_t place = cluster_map_find(present, after->id);
    if (place == MAP_MEMBER_NONE)
        return false;
    const struct map_member *before = &cluster_map_contents(present)->members[place];
    return before->weight != after->weight ||
           (map_member_leaves(after) && after->standing != before->standing);
}

static bool has_only_joins(const struct map_contents *map) {
    bool has = map->staged_count > 0;
    for (uint32_t i = 0; i < map->staged_count; i++)
        has &= map->staged[i].kind == MAP_ADD;
    return has;
}

static bool is_at_rest(const struct map_contents *map) {
    bool is = map->next_keyspace_count == 0;
    for (uint32_t i = 0; i < map->member_count; i++)
        is &= map->members[i].standing == STANDING_SERVING;
    for (uint32_t i = 0; i < map->partition_count; i++)
        is &= map->partitions[i].next.count == 0;
    return is;
}

/* Null when the plan, the map and the proposer's own state allow the commit. */
static const char *why_not_due(struct run *run, uint32_t host, const struct cluster_map *present) {
    const struct node *node = run->nodes[host].node;
    const struct plan_watch *watch = watch_of(run, host);
    struct duration after = node_configuration(node)->auto_commit_after;
    if (after.nanoseconds == 0)
        return "the setting is off";
    if (!has_only_joins(cluster_map_contents(present)))
        return "the plan has more than joins";
    if (!is_at_rest(cluster_map_contents(present)))
        return "an earlier change is under way";
    if (watch->digest != cluster_map_digest(present) ||
        instant_before(watch->last_step, instant_after(watch->since, after)))
        return "the plan has not been the same for long enough";
    return NULL;
}

static void check_commit(struct run *run, uint32_t host, const struct cluster_map *present,
                         const struct map_contents *next) {
    const struct plan_watch *watch = watch_of(run, host);
    const char *why = why_not_due(run, host, present);
    if (why != NULL)
        REFUTE(run, host, "%s commits a plan by itself, but %s", name_of(run, host), why);
    for (uint32_t i = 0; why == NULL && i < next->member_count; i++) {
        uint32_t other = run_node_of_id(run, next->members[i].id);
        bool is_new = cluster_map_find(present, next->members[i].id) == MAP_MEMBER_NONE;
        if (is_new && !instant_before(watch->last_step, watch->others[other].waits_until))
            REFUTE(run, host, "%s lets %s in by itself, but no member has just heard from it",
                   name_of(run, host), name_of(run, other));
        if (!is_new && !instant_before(watch->last_step, watch->others[other].healthy_until))
            REFUTE(run, host, "%s commits a plan by itself, but %s has not just been healthy",
                   name_of(run, host), name_of(run, other));
    }
}

static void check_proposal(struct run *run, uint32_t host, const struct mark_hit *hit) {
    struct buffer problem = {0};
    struct cluster_map *present = cluster_map_decode(hit->key, &problem);
    struct cluster_map *proposed = cluster_map_decode(hit->value, &problem);
    CHECK(present != NULL && proposed != NULL);
    const struct map_contents *next = cluster_map_contents(proposed);
    bool is_own = !roll_was_asked_for(run->roll, proposed);
    bool commits = next->staged_count < cluster_map_contents(present)->staged_count;
    for (uint32_t i = 0; is_own && i < next->member_count; i++) {
        commits |= cluster_map_find(present, next->members[i].id) == MAP_MEMBER_NONE;
        if (takes_from_member(present, &next->members[i]))
            REFUTE(run, host, "%s proposes by itself that %s leaves, or gets another weight",
                   name_of(run, host), name_of(run, run_node_of_id(run, next->members[i].id)));
    }
    if (is_own && commits) {
        run->own_commits++;
        check_commit(run, host, present, next);
    }
    cluster_map_destroy(present);
    cluster_map_destroy(proposed);
}

void run_check_auto_commit(struct run *run, const struct watched_step *step) {
    const struct mark_log *log = &run->mark_log;
    if (run->roll == NULL || run->history->truth.has_met_liar)
        return;
    follow_step(run, step->host, step->event, log);
    for (uint32_t i = 0; i < log->count; i++) {
        if (log->items[i].mark == MARK_PAXOS_PROPOSAL_MADE)
            check_proposal(run, step->host, &log->items[i]);
    }
    follow_map(run, step->host);
}

/* --- the end of a run ------------------------------------------------------------------------- */

static bool owes_commit(struct run *run, const struct node *member) {
    const struct map_contents *map = cluster_map_contents(map_of(member));
    bool owes = has_only_joins(map);
    for (uint32_t i = 0; owes && i < map->staged_count; i++)
        owes = injector_joiner_waits(run->injector,
                                     run_node_of_id(run, hash64(map->staged[i].member.name)));
    for (uint32_t i = 0; owes && i < map->member_count; i++) {
        uint32_t node = run_node_of_id(run, map->members[i].id);
        owes = watch_of(run, node)->is_healthy &&
               run->nodes[node].config.auto_commit_after.nanoseconds <
                   run->scenario->converge_within.nanoseconds / 2;
    }
    return owes;
}

bool run_joiners_rest(struct run *run) {
    for (uint32_t node = 0; node < node_count(run); node++) {
        if (!injector_joiner_waits(run->injector, node))
            continue;
        const struct node *member = run_any_member(run);
        const struct cluster_map *map = map_of(member);
        bool will_plan = map == NULL || cluster_map_contents(map)->staged_count == 0;
        if ((map != NULL && !injector_joiner_fits(run->injector, node, map)) ||
            (!will_plan && !owes_commit(run, member)))
            injector_add_joiner_by_hand(run->injector, node);
        run_note_obstacle(run, "%s still waits to be let in", name_of(run, node));
        return false;
    }
    return true;
}
