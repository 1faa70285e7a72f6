/* healing: gets back from the other owners what this node's disk has lost, while the node serves.
 *
 *     the store names a damage: keys from .. to may have lost their value
 *         new actor       a lost key may have a dot of the present actor, and none is given twice
 *         not held        the partitions concerned: absent may mean lost, so no read counts here
 *         recount         their trees still sum up what is lost: the leaves are counted anew
 *         exchange        with every other owner, after the recount: ordinary writes come back
 *         held again      and once that is durable, the store is told that the damage is healed
 *
 * Where a partition has no other owner nothing can heal: it stays held, reads of keys that may be
 * lost fail with an error of their own, and everything else is served. Once the others have given
 * back what they have, the node says so, loudly and once for each damage. It gives up nothing by
 * itself (replica/loss/only_copy.h). Operators may, with `dunlin cluster accept-loss`. Replicas
 * that have lost the same keys wait for that too (replica/loss/incomplete.h).
 *
 *     while ((find = healing_look(node)) != HEALING_FINDS_NOTHING) ...     // when woken
 */
#ifndef DUNLIN_NODE_HEALING_H
#define DUNLIN_NODE_HEALING_H

#include "engine/node/core/scheduler.h"
#include "engine/store/store.h"

struct node;

enum healing_find {
    HEALING_FINDS_NOTHING,
    HEALING_FINDS_DAMAGE,
    HEALING_FINDS_DOTS, /* that this node gave may be lost: it must draw a new actor now */
};

struct healing {
    uint64_t changes;      /* of the store's damages, when they were last looked at */
    uint64_t last_taken;   /* id of the damage */
    uint64_t actor_covers; /* damages up to this id were known when the actor was drawn */
    uint64_t before_map;   /* and up to this one, when the map was read at the start */
    bool awaits_members;   /* one of these may have taken the map, and no member has told it */
    bool has_news;         /* something was found since the last look that found nothing */
    struct task task;
    uint64_t beyond_last; /* the last damage that was logged as beyond healing, by its id */
    /* damages for which everything is here, as a hash over them, and the log's last write then */
    uint64_t complete, complete_sequence;
};

void healing_init(struct node *node);
/* Takes note of the next thing that the store says it has lost: until nothing is found, before
 * anything is read. */
MUST_USE enum healing_find healing_look(struct node *node);
/* Whether that may find something, or waits for a member. */
bool healing_is_looking(const struct node *node);
/* At the start: the actor that was just drawn covers what is lost already. */
void healing_note_new_actor(struct node *node);
/* At the start, when the record of the cluster map has been read. */
void healing_note_map_read(struct node *node);
/* A recount's next slice, and a look at what may be healed by now. */
void healing_continue(struct node *node);
void healing_wake(struct node *node);
/* The sums are filed by the number of replicas, and that has changed: the node must serve from now
 * on. */
void healing_recount_all(struct node *node);
/* The same at a start, without the partitions that the last process has finished. */
void healing_resume_recount(struct node *node);
/* Goes on with what is to be counted anew. */
void healing_kick(struct node *node);
/* Whether the others can give back all that is not given up. They lack keys with one owner. */
bool healing_can_heal(const struct node *node, const struct store_damage *damage);
/* How many damages concern keys that no other replica has. */
uint64_t healing_count_beyond(const struct node *node);

#endif
