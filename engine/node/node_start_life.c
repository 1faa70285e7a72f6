/* What a node notes of each of its lives, and when it has to begin another one. */
#include "engine/node/node_start.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/cluster/member_record.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/lifecycle.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"
#include "engine/node/stopping.h"

enum { COUNTERS_LEAPT = 1 << 20 /* more than a log can hold that was not synced */ };

/* What a node notes of each of its lives: the entry "incarnation". */
struct life {
    uint64_t actor, incarnation;
    struct bytes cluster, name;
    uint64_t boot;
    uint64_t counter_base;
    struct seals seals;
};

/* False when there is none. */
static bool decode_life(struct bytes saved, struct life *life) {
    *life = (struct life){0};
    struct reader reader = reader_of(saved);
    life->actor = reader_u64(&reader);
    life->incarnation = reader_u64(&reader);
    life->cluster = reader_bytes(&reader);
    life->name = reader_bytes(&reader);
    bool is_of_0_1 = reader_finished(&reader);
    if (!is_of_0_1) {
        life->boot = reader_u64(&reader);
        life->counter_base = reader_u64(&reader);
        life->seals = seals_decode(&reader);
    }
    /* A number that no peer would take for an incarnation is none to go on from. */
    return reader_finished(&reader) && life->actor != 0 && (is_of_0_1 || life->seals.count > 0) &&
           life->incarnation < MEMBER_INCARNATION_MAX;
}

/* Differs between nodes that were given the same entropy. */
static void draw_actor(struct node *node) {
    uint64_t random =
        hash_mix(hash_mix(node->entropy, node->member_ids[node->self]), node->identity.incarnation);
    node->identity.actor = actor_new((struct wall_time){node->identity.incarnation}, random);
    node->lifecycle->start.actor_is_new = true;
    node->identity.counter_base = 0;
}

bool node_start_owns_directory(struct node *node, struct bytes saved) {
    struct life life;
    if (!decode_life(saved, &life))
        return true;
    if (bytes_equal(life.name, node->config.name) &&
        bytes_equal(life.cluster, node->config.cluster))
        return true;
    struct buffer why = {0};
    text_append(&why, "the directory belongs to node ");
    buffer_append(&why, life.name);
    text_append(&why, " of cluster ");
    buffer_append(&why, life.cluster);
    text_append(&why, ", and this is ");
    buffer_append(&why, node->config.name);
    text_append(&why, " of ");
    buffer_append(&why, node->config.cluster);
    node_fail(node, buffer_bytes(&why));
    buffer_deinit(&why);
    return false;
}

/* A process that ended in whatever way on a machine that went on, and has left its voucher, has
 * lost nothing that another node has seen. Should the disk have lost the end of the log all the
 * same, the counters leap over what was given. */
static bool keeps_actor(struct node *node, const struct life *life) {
    bool sound = !healing_begins_with_loss(node) && !store_was_born(node->store) &&
                 !store_was_rolled_back(node->store);
    if (!sound || life->actor == 0)
        return false;
    node->identity.counter_base = life->counter_base;
    if (store_was_closed_cleanly(node->store))
        return true;
    node->identity.counter_base += COUNTERS_LEAPT;
    return node->replica->voucher.was_left && life->boot != 0 &&
           life->boot == node->lifecycle->start.boot;
}

/* An incarnation is greater than any earlier one, also when the clock was set back. */
void node_start_take_life(struct node *node, struct bytes saved) {
    struct life life = {0};
    if (!decode_life(saved, &life))
        life = (struct life){0};
    else if (life.seals.count > 0)
        node->seals = life.seals;
    else
        life.actor = 0; /* of release 0.1, which counted dots in another way */
    uint64_t next = life.incarnation + 1;
    node->identity.incarnation = next > node->wall.milliseconds ? next : node->wall.milliseconds;
    node->lifecycle->start.found = life.incarnation;
    if (keeps_actor(node, &life)) {
        node->identity.actor = life.actor;
        node->lifecycle->start.counter_recovered =
            life.counter_base + store_next_sequence(node->store) - 1;
        narrate(node, NOTE_INFO, "has lost nothing and keeps its actor");
    } else {
        draw_actor(node);
        narrate(node, NOTE_INFO, "draws a new actor for its dots");
    }
}

/* A copy may lack what was acknowledged since it was made, so it holds no partition. What it knows
 * stays true of its data, and keeps out the deleted values of older copies. Not so after a repair. */
static void add_removals(const struct node *node, struct store_batch *batch) {
    static const char *const KEYS[] = {"mheld", "mhorizon"}; /* encoded: 'm' and the name */
    for (uint32_t i = 0; i < (store_was_repaired(node->store) ? 2u : 1u); i++)
        batch->entries[batch->count++] =
            (struct store_entry){.key = bytes_of_text(KEYS[i]), .removed = true};
}

enum store_status node_start_save_life(struct node *node) {
    struct buffer life = {0};
    buffer_put_u64(&life, node->identity.actor);
    buffer_put_u64(&life, node->identity.incarnation);
    buffer_put_bytes(&life, node->config.cluster);
    buffer_put_bytes(&life, node->config.name);
    buffer_put_u64(&life, node->lifecycle->start.boot);
    buffer_put_u64(&life, node->identity.counter_base);
    seals_encode(&node->seals, &life);
    struct store_batch batch = {0};
    if (store_was_rolled_back(node->store))
        add_removals(node, &batch);
    enum store_status status = record_save_with(node, NODE_RECORD_INCARNATION, buffer_bytes(&life),
                                                &batch, &node->identity.sequence);
    buffer_deinit(&life);
    if (status == STORE_OK)
        store_want_durable(node->store, node->identity.sequence);
    return status;
}

/* --- while it serves -------------------------------------------------------------------------- */

static void begin_life(struct node *node, uint64_t incarnation) {
    node->identity.incarnation = incarnation;
    node->lifecycle->start.found = 0;
    membership_outlive(node->membership, incarnation);
    node->identity.is_unsaved = true;
}

void node_start_renew(struct node *node, enum note_level level, const char *why) {
    CHECK(node->lifecycle->start.phase == START_DONE);
    uint64_t rival = membership_rival_incarnation(node->membership);
    begin_life(node, (rival > node->identity.incarnation ? rival : node->identity.incarnation) + 1);
    draw_actor(node);
    narrate(node, level, why);
}

/* Reads count again once all other owners have been compared with. */
static void compare_anew(struct node *node) {
    held_forget(node);
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member))
            exchange_kick(node, member);
    }
}

/* No other process has an actor that this one drew. So two processes under one name cost one actor
 * each, however long they go on. */
void node_start_anew(struct node *node, uint64_t rival_incarnation) {
    CHECK(node->lifecycle->start.phase == START_DONE &&
          rival_incarnation >= node->identity.incarnation);
    begin_life(node, rival_incarnation + 1);
    if (node->lifecycle->start.actor_is_new) {
        narrate(
            node, NOTE_ERROR,
            "hears of another process under its own name: two nodes must not have the same one, "
            "stop one of them");
    } else {
        draw_actor(node);
        narrate(node, NOTE_WARNING,
                "hears of a later life of its own: the disk is an old copy or the name is used "
                "twice; draws a new actor");
    }
    compare_anew(node);
}

void node_start_check(struct node *node, uint64_t remembered, struct dot met) {
    struct node_start *start = &node->lifecycle->start;
    if (start->found == 0 || node->phase != NODE_SERVING)
        return;
    bool is_old_copy = remembered > start->found && remembered < node->identity.incarnation;
    bool has_lost_dots = !start->actor_is_new && met.actor == node->identity.actor &&
                         met.counter > start->counter_recovered &&
                         met.counter <= node->identity.counter_base;
    if (!start->actor_is_new && (is_old_copy || has_lost_dots)) {
        node_start_anew(node, node->identity.incarnation);
    } else if (is_old_copy) {
        start->found = 0;
        narrate(node, NOTE_WARNING, "hears of a later life of its own: the disk is an old copy");
        compare_anew(node);
    }
}

void node_start_save(struct node *node) {
    if (node->identity.is_unsaved && node_start_save_life(node) == STORE_OK)
        node->identity.is_unsaved = false;
}
