/* Every quorum that a request can wish, through owners and other nodes, while up to two owners
 * fail, in keyspaces with and without data centres, at rest and while the key moves.
 *
 * The model counts owners. A request must fail when too few are left for what it was promised, and
 * must succeed when enough are left whichever have failed.
 */
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/node/coordinator/coordinator_internal.h"
#include "engine/node/shape/shape.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

/* Nodes with even numbers are in the east. Sets of nodes have a bit for each. */
enum { NODES = 8, EAST = 0x55, WEST = 0xaa };

/* For each option of a request: none, 1, 2 or 3. */
enum { CHOICES = 4, READ_WISHES = CHOICES * CHOICES, WRITE_WISHES = CHOICES * READ_WISHES };

static const struct setting {
    struct keyspace_texts before, after; /* nothing after: a move is that of an owner who leaves */
    enum moving_phase phase;
} SETTINGS[] = {
    {.before = {.n = "3", .r = "1", .pr = "2", .w = "1", .dw = "2"}},
    {.before = {.n = "{east: 2, west: 2}", .r = "each", .w = "each"}},
    {.before = {.n = "{east: 2, west: 2}", .r = "local", .w = "local"}},
    {.before = {.n = "3", .r = "2", .w = "2"}, .phase = MOVING_FILLING},
    {.before = {.n = "3", .r = "2", .w = "2"}, .phase = MOVING_JOINT},
    {{.n = "3", .r = "1", .w = "1"}, {.n = "2", .r = "1", .w = "2"}, MOVING_FILLING},
    {{.n = "3", .r = "1", .w = "1", .pw = "2"}, {.n = "2", .r = "1", .w = "1"}, MOVING_JOINT},
    {{.n = "2", .r = "1", .w = "1"},
     {.n = "3", .r = "1", .w = "1", .dw = "3", .pw = "2"},
     MOVING_FILLING},
};

enum failure {
    DOWN,
    SILENT,             /* their disks stand still, and nobody knows */
    SILENT_BEFORE_DOWN, /* the same, and they end while the writes wait for them */
    SILENT_BEFORE_MOVE, /* the same, and the move begins while the writes wait for them */
};

/* The owners before the move or after it, and what their keyspace promises. */
struct side {
    struct keyspace_config keyspace;
    uint32_t owners;
};

static struct trial {
    const struct setting *setting;
    bool sloppy;
    enum failure failure;
    struct small_cluster *cluster;
    struct side sides[2];
    uint32_t failed, asked;
} trial;

/* --- the model -------------------------------------------------------------------------------- */

enum outcome { MUST_FAIL, MAY_FAIL, MUST_SUCCEED };

static enum outcome worse(enum outcome left, enum outcome right) {
    return left < right ? left : right;
}

static enum outcome outcome_among(uint32_t owners, uint32_t all, uint32_t wanted,
                                  bool stand_ins_count) {
    if (wanted > quorum_count(owners))
        return MUST_FAIL;
    if (stand_ins_count || wanted == 0 ||
        quorum_count(all & trial.failed) + wanted <= quorum_count(owners))
        return MUST_SUCCEED;
    return quorum_count(owners & ~trial.failed) < wanted ? MUST_FAIL : MAY_FAIL;
}

/* Of R or W, where the request leaves them to the keyspace. */
static enum outcome outcome_in_centres(uint32_t owners, enum quorum_place where, uint32_t node,
                                       bool stand_ins_count) {
    uint32_t near = owners & (node % 2 == 0 ? EAST : WEST), far = owners & ~near;
    enum outcome outcome = outcome_among(near, near, quorum_count(near) / 2 + 1, stand_ins_count);
    if (where == QUORUM_EACH)
        return worse(outcome, outcome_among(far, far, quorum_count(far) / 2 + 1, stand_ins_count));
    /* A write is made by an owner, and no stand-in can do that. */
    return worse(outcome, outcome_among(near, near, 1, false));
}

static uint32_t wish_or(uint32_t wishes, uint32_t option, uint8_t usual) {
    uint32_t wish = wishes >> 2 * option & 3;
    return wish == 0 ? usual : wish;
}

static enum outcome outcome_of_write(const struct side *side, uint32_t node, uint32_t wishes) {
    const struct keyspace_config *keyspace = &side->keyspace;
    uint32_t owners = side->owners;
    uint8_t dw = keyspace->dw_is_w ? 0 : keyspace->dw; /* the word needs nobody beside W */
    enum outcome outcome =
        worse(outcome_among(owners, owners, wish_or(wishes, 1, dw), trial.sloppy),
              outcome_among(owners, owners, wish_or(wishes, 2, keyspace->pw), false));
    if (wish_or(wishes, 0, 0) == 0 && keyspace->w_place != QUORUM_ANYWHERE)
        return worse(outcome, outcome_in_centres(owners, keyspace->w_place, node, trial.sloppy));
    return worse(outcome,
                 outcome_among(owners, owners, wish_or(wishes, 0, keyspace->w), trial.sloppy));
}

/* Of a key that is not there, which only owners can say. PR counts them in all data centres. */
static enum outcome outcome_of_read(uint32_t node, uint32_t wishes) {
    const struct side *side = &trial.sides[trial.setting->phase == MOVING_JOINT];
    const struct keyspace_config *keyspace = &side->keyspace;
    bool is_placed = wish_or(wishes, 0, 0) == 0 && keyspace->r_place != QUORUM_ANYWHERE;
    uint32_t owners = side->owners;
    return worse(outcome_among(owners, owners, wish_or(wishes, 1, keyspace->pr), false),
                 is_placed ? outcome_in_centres(owners, keyspace->r_place, node, false)
                           : outcome_among(owners, owners, wish_or(wishes, 0, keyspace->r), false));
}

/* --- the cluster ------------------------------------------------------------------------------ */

static void configure(struct node_config *config) {
    static struct member_config members[NODES];
    memcpy(members, config->members, sizeof members);
    for (uint32_t i = 0; i < NODES; i++)
        members[i].datacentre = bytes_of_text(i % 2 == 0 ? "east" : "west");
    config->members = members;
    config->keyspaces = &trial.sides[0].keyspace;
    config->partition_count = 8;
    config->note_level = NOTE_ERROR;
}

/* A node that waits for a proposal makes no other, so the move stays in its phase. */
static void hold_phase(void *context, struct node *node) {
    (void)context;
    if (node->moving.phase == trial.setting->phase)
        node->shape->is_awaited = true;
}

/* Plans the change, or without one begins what is planned. */
static void propose(uint32_t index, const struct map_change *change) {
    struct buffer problem = {0};
    struct node *node = small_cluster_node(trial.cluster, index);
    const struct cluster_map *map = shape_map(node, &problem);
    struct cluster_map *next = change != NULL ? cluster_map_stage(map, change, &problem)
                                              : cluster_map_commit(map, &problem);
    if (next == NULL || !shape_propose(node, cluster_map_bytes(next), &problem))
        fail_msg("%.*s", (int)problem.size, (const char *)problem.data);
    cluster_map_destroy(next);
    buffer_deinit(&problem);
    /* It is sent at the node's next step, whatever that is for. */
    (void)small_cluster_open(trial.cluster, index, LINK_CLIENT);
    small_cluster_run(trial.cluster, duration_of_milliseconds(1));
    assert_int_equal(node_moves(node), change == NULL);
}

static void note_owners(uint32_t index) {
    const struct node *node = small_cluster_node(trial.cluster, index);
    struct placement place = placement_of(node, bytes_of_text("k"));
    trial.sides[0].owners = trial.sides[1].owners = 0;
    for (uint32_t i = 0; i < place.n; i++) {
        uint32_t number = (uint32_t)(node->members[place.list[i]].name.data[1] - '0');
        trial.sides[0].owners |= (uint32_t)(place.was >> i & 1) << number;
        trial.sides[1].owners |= (uint32_t)(place.will >> i & 1) << number;
    }
}

static void create(void) {
    const struct setting *setting = trial.setting;
    for (uint32_t i = 0; i < 2; i++) {
        struct setting_problem problem = {0};
        struct keyspace_config *keyspace = &trial.sides[i].keyspace;
        *keyspace = keyspace_config_default();
        assert_true(keyspace_config_read(
            keyspace, i == 1 && setting->after.n != NULL ? &setting->after : &setting->before,
            &problem));
        keyspace->sloppy = trial.sloppy;
    }
    struct small_cluster_options options = {
        .nodes = NODES, .n = 1, .sync = STORE_SYNC_NEVER, .configure = configure};
    trial.cluster = small_cluster_create(&options);
    small_cluster_start_all(trial.cluster);
    if (setting->phase != MOVING_NOT) {
        char leaver[] = {'n', (char)('0' + small_cluster_owner(trial.cluster, "k", 1)), 0};
        struct map_change change = {.kind = MAP_REMOVE, .name = bytes_of_text(leaver)};
        if (setting->after.n != NULL)
            change = (struct map_change){.kind = MAP_KEYSPACE, .keyspace = trial.sides[1].keyspace};
        small_cluster_watch(trial.cluster, hold_phase, NULL);
        propose(0, &change);
    }
    if (setting->phase != MOVING_NOT && trial.failure != SILENT_BEFORE_MOVE) {
        propose(0, NULL);
        while (small_cluster_node(trial.cluster, 0)->moving.phase != setting->phase)
            small_cluster_run(trial.cluster, duration_of_milliseconds(100));
    }
    note_owners(0);
}

/* `places` has a bit for each owner, in the order of their numbers. In each data centre, the last
 * owner that is left and the last other node are asked. False when there are not so many owners. */
static bool let_fail(uint32_t places) {
    uint32_t owners = trial.sides[0].owners | trial.sides[1].owners, asked[4] = {0};
    trial.failed = 0;
    for (uint32_t node = 0; node < NODES; node++) {
        uint32_t is_owner = owners >> node & 1, fails = places & is_owner;
        places >>= is_owner;
        trial.failed |= fails << node;
        if (!fails)
            asked[node % 2 * 2 + is_owner] = 1u << node;
        else if (trial.failure == DOWN)
            small_cluster_crash(trial.cluster, node, KEEP_WRITTEN);
        else
            small_cluster_hold_disk(trial.cluster, node, true);
    }
    trial.asked = asked[0] | asked[1] | asked[2] | asked[3];
    small_cluster_run(trial.cluster, duration_of_milliseconds(1));
    return places == 0;
}

/* --- requests --------------------------------------------------------------------------------- */

/* Each request has a key of its own, and all have the owners of "k". */
static const char *key_of(uint32_t node, uint32_t wishes) {
    static char key[32];
    (void)snprintf(key, sizeof key, "{k}%u.%u", node, wishes);
    return key;
}

static void send(uint32_t node, uint32_t wishes, bool writes) {
    static const char *const OPTIONS[2][3] = {{"R", "PR"}, {"W", "DW", "PW"}};
    struct bytes words[10] = {bytes_of_text(writes ? "DSET" : "DGET"),
                              bytes_of_text(key_of(node, wishes)), bytes_of_text(""),
                              bytes_of_text("v")};
    uint32_t count = writes ? 4 : 2;
    for (uint32_t option = 0; option < 3; option++) {
        if (wish_or(wishes, option, 0) == 0)
            continue;
        words[count++] = bytes_of_text(OPTIONS[writes][option]);
        words[count++] = bytes_of(&"0123"[wish_or(wishes, option, 0)], 1);
    }
    small_cluster_send_words(trial.cluster, node, words, count);
}

/* True when the reply says that nothing was written. */
static bool expect(uint32_t node, uint32_t wishes, enum outcome outcome) {
    const char *reply = small_cluster_reply(trial.cluster, node);
    bool has_failed = reply[0] == '-';
    if (reply[0] == '(' || outcome == (has_failed ? MUST_SUCCEED : MUST_FAIL))
        fail_msg("setting %d, sloppy %d, owners %02x then %02x, failure %d of %02x: n%u answers "
                 "quorums %u %u %u by %s",
                 (int)(trial.setting - SETTINGS), trial.sloppy, trial.sides[0].owners,
                 trial.sides[1].owners, trial.failure, trial.failed, node, wish_or(wishes, 0, 0),
                 wish_or(wishes, 1, 0), wish_or(wishes, 2, 0), reply);
    return has_failed && strncmp(reply, "-INDOUBT", strlen("-INDOUBT")) != 0;
}

static bool is_asked(uint32_t node) {
    return (trial.asked >> node & 1) != 0;
}

static void try_reads(void) {
    for (uint32_t i = 0; i < NODES * READ_WISHES; i++) {
        uint32_t node = i / READ_WISHES, wishes = i % READ_WISHES;
        if (!is_asked(node))
            continue;
        send(node, wishes, false);
        (void)expect(node, wishes, outcome_of_read(node, wishes));
    }
}

static void expect_nowhere(const char *key) {
    for (uint32_t node = 0; node < NODES; node++) {
        if (is_asked(node))
            assert_string_equal(small_cluster_ask(trial.cluster, node, "DLOCAL", key, NULL), "[]");
    }
}

/* All are under way together. One that began before the move may have ended before it, too. */
static void try_writes(void) {
    bool is_refused[NODES * WRITE_WISHES] = {false};
    uint32_t last = 0;
    for (uint32_t i = 0; i < NODES * WRITE_WISHES; i++) {
        if (is_asked(i / WRITE_WISHES))
            send(last = i / WRITE_WISHES, i % WRITE_WISHES, true);
    }
    small_cluster_run(trial.cluster, duration_of_milliseconds(1));
    if (trial.failure == SILENT_BEFORE_MOVE)
        propose(last, NULL);
    for (uint32_t node = 0; node < NODES; node++) {
        if (is_asked(node))
            node_check(small_cluster_node(trial.cluster, node));
        if (trial.failure == SILENT_BEFORE_DOWN && (trial.failed >> node & 1) != 0)
            small_cluster_crash(trial.cluster, node, KEEP_WRITTEN);
    }
    for (uint32_t i = 0; i < NODES * WRITE_WISHES; i++) {
        uint32_t node = i / WRITE_WISHES, wishes = i % WRITE_WISHES;
        if (!is_asked(node))
            continue;
        enum outcome outcome = outcome_of_write(&trial.sides[0], node, wishes);
        if (trial.failure != SILENT_BEFORE_MOVE)
            outcome = worse(outcome, outcome_of_write(&trial.sides[1], node, wishes));
        is_refused[i] =
            expect(node, wishes, trial.failure == DOWN ? outcome : worse(outcome, MAY_FAIL));
    }
    for (uint32_t i = 0; i < NODES * WRITE_WISHES; i++) {
        if (is_refused[i])
            expect_nowhere(key_of(i / WRITE_WISHES, i % WRITE_WISHES));
    }
}

static void sweep(enum failure failure) {
    for (size_t i = 0; i < 2 * (sizeof SETTINGS / sizeof SETTINGS[0]); i++) {
        trial =
            (struct trial){.setting = &SETTINGS[i / 2], .sloppy = i % 2 == 1, .failure = failure};
        bool goes_on = failure != SILENT_BEFORE_MOVE || trial.setting->phase == MOVING_FILLING;
        for (uint32_t places = failure != DOWN; goes_on; places++) {
            if (quorum_count(places) > (failure == DOWN ? 2 : 1))
                continue;
            create();
            goes_on = let_fail(places);
            if (goes_on && failure == DOWN)
                try_reads();
            if (goes_on)
                try_writes();
            small_cluster_destroy(trial.cluster);
        }
    }
}

static void a_request_succeeds_if_and_only_if_enough_owners_are_up(void **state) {
    (void)state;
    sweep(DOWN);
}

static void a_silent_owner_counts_for_no_quorum(void **state) {
    (void)state;
    sweep(SILENT);
}

static void a_write_whose_owner_ends_meanwhile_is_not_called_unwritten(void **state) {
    (void)state;
    sweep(SILENT_BEFORE_DOWN);
}

static void a_write_keeps_its_quorums_when_a_move_begins_meanwhile(void **state) {
    (void)state;
    sweep(SILENT_BEFORE_MOVE);
}

/* The first round is on the disk of the owner that mints. The second one is on one other disk, and
 * then on its own: that makes two. */
static void the_own_sync_of_a_first_round_does_not_count_in_the_second(void **state) {
    (void)state;
    static const struct setting ALL_DISKS = {{.n = "3", .r = "1", .w = "1", .dw = "3"},
                                             {.n = "3", .r = "2", .w = "1", .dw = "3"},
                                             MOVING_FILLING};
    trial = (struct trial){.setting = &ALL_DISKS, .failure = SILENT_BEFORE_MOVE};
    create();
    struct small_cluster *cluster = trial.cluster;
    uint32_t mints = small_cluster_owner(cluster, "k", 0),
             second = small_cluster_owner(cluster, "k", 1),
             third = small_cluster_owner(cluster, "k", 2);
    /* The other two get a write with a later timestamp, and the first hears nothing of it. */
    for (uint32_t node = 0; node < NODES; node++)
        small_cluster_stall(cluster, node, mints, true);
    small_cluster_set_clock(cluster, second, 500);
    assert_true(small_cluster_ask(cluster, second, "DSET", "k", "", "old", "DW", "2", NULL)[0] !=
                '-');
    small_cluster_send(cluster, mints, "SET", "k", "new", NULL);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    small_cluster_hold_disk(cluster, third, true);
    small_cluster_hold_syncs(cluster, mints, true);
    for (uint32_t node = 0; node < NODES; node++)
        small_cluster_stall(cluster, node, mints, false);
    small_cluster_run(cluster, duration_of_milliseconds(1));
    assert_int_equal(request_at(small_cluster_node(cluster, mints), 0)->put.stage, STAGE_FINAL);
    propose(second, NULL);
    small_cluster_hold_syncs(cluster, mints, false);
    assert_int_equal(small_cluster_reply(cluster, mints)[0], '-');
    small_cluster_destroy(cluster);
}

/* TIER push */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_request_succeeds_if_and_only_if_enough_owners_are_up),
        cmocka_unit_test(a_silent_owner_counts_for_no_quorum),
        cmocka_unit_test(a_write_whose_owner_ends_meanwhile_is_not_called_unwritten),
        cmocka_unit_test(a_write_keeps_its_quorums_when_a_move_begins_meanwhile),
        cmocka_unit_test(the_own_sync_of_a_first_round_does_not_count_in_the_second),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
