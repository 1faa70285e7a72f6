/* A node keeps the last copy of writes in hints for n2, which does not own their keys. They become
 * hints for the owner, n1 (heirs.h). Both are puppets. */
#include "engine/base/hash.h"
#include "engine/data/object/object.h"
#include "engine/node/replica/replica.h"
#include "tests/node/support/whole/puppet.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

enum { KEYS = 200, ACTOR = 7, OWNER = 1, STRANGER = 2 };

struct member {
    struct puppet puppet;
    bool takes_writes;
    uint64_t counters[KEYS]; /* of the newest write that it took */
};

static void with_small_memtable(struct node_config *config) {
    config->handoff_interval = duration_of_milliseconds(20);
    config->store.memtable_bytes = 1024;
    config->store.block_bytes = 256;
}

static void with_small_cache(struct node_config *config) {
    with_small_memtable(config);
    config->store.cache_bytes = 1024;
}

static bool take_write(struct puppet *puppet, const struct peer_message *asked,
                       struct peer_message *answer) {
    static struct object object;
    struct member *member = puppet->context;
    if (asked->kind == PEER_WRITE && !member->takes_writes) {
        answer->status = PEER_BUSY;
    } else if (asked->kind == PEER_WRITE) {
        assert_true(object_decode(asked->payload, &object));
        member->counters[asked->key.data[0] - 1] = vector_counter(&object.vector, ACTOR);
    }
    return true;
}

static bool is_of_the_owner(struct small_cluster *cluster, uint32_t key) {
    return small_cluster_owner(cluster, (char[]){(char)(key + 1), 0}, 0) == OWNER;
}

static void leave_hints(struct puppet *puppet, const char *target, uint64_t counter) {
    static struct object object;
    struct link_id link = puppet_dial(puppet, 0);
    struct object_write write = {.counter = counter, .at = {counter}, .blind = true};
    struct peer_message message = {.kind = PEER_WRITE,
                                   .request = 1,
                                   .flags = PEER_FLAG_HINT,
                                   .member = hash64(bytes_of_text(target))};
    struct buffer payload = {0};
    object_clear(&object);
    assert_int_equal(object_write(&object, ACTOR, NULL, &write, &message.dot), OBJECT_OK);
    object_encode(&object, &payload);
    message.payload = buffer_bytes(&payload);
    for (uint32_t key = 0; key < KEYS; key++) {
        uint8_t letter = (uint8_t)(key + 1);
        message.key = bytes_of(&letter, 1);
        if (is_of_the_owner(puppet->cluster, key))
            puppet_says(puppet, 0, link, &message);
    }
    small_cluster_run(puppet->cluster, duration_of_seconds(1));
    buffer_deinit(&payload);
}

struct trial {
    struct small_cluster *cluster;
    bool has_small_cache; /* new hints wait for blocks, and not only for room in the store */
    bool meets_older_hints;
    uint32_t steps, last_step; /* after which the node is killed; 0: it is not */
};

static void count_step(void *context, struct node *node) {
    struct trial *trial = context;
    if (node->figures.hints_delivered > 0 &&
        hints_are_kept(node, member_of_id(node, hash64(bytes_of_text("n2")))) &&
        ++trial->steps == trial->last_step)
        small_cluster_freeze(trial->cluster, 0, true);
}

/* False when the node was not killed. */
static bool change_hands(struct trial trial) {
    struct member members[3] = {0};
    struct small_cluster *cluster = trial.cluster =
        small_cluster_create(&(struct small_cluster_options){
            .nodes = 3,
            .n = 1,
            .r = 1,
            .w = 1,
            .configure = trial.has_small_cache ? with_small_cache : with_small_memtable});
    for (uint32_t i = OWNER; i <= STRANGER; i++) {
        members[i].puppet = (struct puppet){.twist = take_write, .context = &members[i]};
        puppet_play(&members[i].puppet, cluster, i);
    }
    small_cluster_start(cluster, 0);
    small_cluster_run(cluster, duration_of_seconds(1));
    if (trial.meets_older_hints)
        leave_hints(&members[OWNER].puppet, "n1", 1);
    leave_hints(&members[OWNER].puppet, "n2", 2);
    small_cluster_node(cluster, 0)->config.hint_bytes_max = 0;
    small_cluster_watch(cluster, count_step, &trial);
    members[STRANGER].takes_writes = true;
    small_cluster_run(cluster, duration_of_milliseconds(500));
    bool is_killed = trial.last_step != 0 && trial.steps == trial.last_step;
    if (is_killed) {
        small_cluster_crash(cluster, 0, KEEP_WRITTEN);
        small_cluster_freeze(cluster, 0, false);
        small_cluster_start(cluster, 0);
    }
    members[OWNER].takes_writes = true;
    small_cluster_run(cluster, duration_of_seconds(2));
    assert_int_equal(small_cluster_audit(cluster, 0).hints, 0);
    for (uint32_t key = 0; key < KEYS; key++)
        assert_int_equal(members[OWNER].counters[key], is_of_the_owner(cluster, key) ? 2 : 0);
    for (uint32_t i = OWNER; i <= STRANGER; i++)
        puppet_end(&members[i].puppet);
    small_cluster_destroy(cluster);
    return is_killed;
}

static void hints_change_hands_although_there_is_no_room_for_new_ones(void **state) {
    (void)state;
    (void)change_hands((struct trial){0});
    (void)change_hands((struct trial){.has_small_cache = true});
}

static void an_older_hint_for_the_heir_does_not_pass_for_the_one_that_changes_hands(void **state) {
    (void)state;
    for (uint32_t has_small_cache = 0; has_small_cache < 2; has_small_cache++) {
        struct trial trial = {
            .has_small_cache = has_small_cache, .meets_older_hints = true, .last_step = 1};
        while (change_hands(trial))
            trial.last_step += 1 + trial.last_step / 16;
        assert_true(trial.last_step > 10);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(hints_change_hands_although_there_is_no_room_for_new_ones),
        cmocka_unit_test(an_older_hint_for_the_heir_does_not_pass_for_the_one_that_changes_hands),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
