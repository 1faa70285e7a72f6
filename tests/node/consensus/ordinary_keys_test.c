/* Every order of events for three commands on an ordinary key with three replicas. The acceptor,
 * the objects and their merges are the engine's, and this file stands in for the drivers.
 *
 *     N  SET NX        A  SET XX, which adds its letter to the value        G  GETDEL
 *     S  SET           D  DEL, as in client_delete.c
 *
 * Each command runs on any replica, and picks any of a few timestamps, so clocks differ and may
 * tie. Any step may come at any time, or never. Any replica may merge what another one holds. */
#include "engine/base/id_map.h"
#include "engine/data/object/generation.h"
#include "engine/data/object/revision.h"
#include "engine/node/consensus/acceptor.h"
#include "tests/node/support/seen_states.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

enum { REPLICAS = 3, COMMANDS = 3, CLOCKS = 3, OBJECTS_MAX = UINT16_MAX };

/* The world, and parts of the rule that a test leaves out. */
enum {
    STARTS_LIVE = 1,
    RESTARTS = 2,
    FORGETS_PROMISES = 4,
    VOTES_FOR_ALL = 8,
    FAILURE_STORES_ANEW = 16,
    DELETE_IS_REPEATED = 32,
    DELETE_IGNORES_PROMISES = 64,
    LAST_BALLOT_SPARES_ABSENT = 128,
};

enum phase { NEW, PUT_SENT, NEEDS_BALLOT, PREPARING, HAS_READ, SENT, DONE, STOPPED };

/* Objects are numbers in `objects`, and 0 is the empty one. */
struct command {
    uint16_t owner, phase, ballot, object;
    uint16_t has_written; /* A failed comparison has not. */
    uint16_t detail;      /* of a DEL, its timestamp; of a GETDEL, the birth of its value */
};

struct world {
    uint16_t held[REPLICAS], promised[REPLICAS], blanket[REPLICAS], restarts;
    struct command commands[COMMANDS];
};

static struct {
    const char *kinds, *violation;
    uint32_t flags;
    struct seen_states seen;
    struct buffer objects[OBJECTS_MAX];
    uint32_t object_count;
    struct id_map by_bytes, merges;
} search;

static const struct hashed_key KEY = {{(const uint8_t *)"k", 1}, 1};
static const struct wall_time NOW = {0};

static bool has(uint32_t flag) {
    return (search.flags & flag) != 0;
}

/* --- objects ---------------------------------------------------------------------------------- */

static void load(uint16_t number, struct object *object) {
    object_clear(object);
    assert_true(number == 0 || object_decode(buffer_bytes(&search.objects[number]), object));
}

static uint16_t keep(struct object *object) {
    struct buffer encoded = {0};
    object_settle(object);
    object_encode(object, &encoded);
    uint64_t hash = hash64(buffer_bytes(&encoded));
    struct buffer *known = id_map_get(&search.by_bytes, hash);
    if (known != NULL) {
        buffer_deinit(&encoded);
    } else {
        search.object_count++;
        CHECK(search.object_count < OBJECTS_MAX);
        *(known = &search.objects[search.object_count]) = encoded;
        id_map_put(&search.by_bytes, hash, known);
    }
    return (uint16_t)(known - search.objects);
}

static uint16_t merge(uint16_t left, uint16_t right) {
    if (left == 0 || right == 0 || left == right)
        return left | right;
    uint64_t pair = (uint64_t)left << 16 | right;
    if (id_map_get(&search.merges, pair) == NULL) {
        struct object object, other;
        load(left, &object);
        load(right, &other);
        assert_int_equal(object_merge(&object, &other, &(struct arena){0}), OBJECT_OK);
        id_map_put(&search.merges, pair, &search.objects[keep(&object)]);
    }
    return (uint16_t)((struct buffer *)id_map_get(&search.merges, pair) - search.objects);
}

struct shown {
    char value[COMMANDS + 2]; /* empty: the key is absent */
    uint16_t latest, birth;
};

static struct shown show(uint16_t number) {
    struct object object;
    struct key_view view;
    load(number, &object);
    object_view(&object, NOW, &view);
    struct shown shown = {.latest = (uint16_t)object_latest(&object).value,
                          .birth = (uint16_t)revision_birth(&object, NOW).value};
    if (view.value_count > 0)
        memcpy(shown.value, view.value.data, view.value.size);
    return shown;
}

static uint16_t mint(uint16_t number, uint64_t actor, const char *value, uint16_t at,
                     uint16_t birth) {
    struct object object;
    struct dot dot;
    struct object_write write = {
        .value = bytes_of_text(value), .at = {at}, .tombstone = value[0] == 0, .blind = true};
    load(number, &object);
    assert_int_equal(object_write(&object, actor, NULL, &write, &dot), OBJECT_OK);
    revision_keep(&object, dot, (struct timestamp){birth});
    return keep(&object);
}

/* --- acceptors -------------------------------------------------------------------------------- */

static struct acceptor acceptor_of(const struct world *world, uint32_t replica) {
    struct timestamp ceiling = {UINT64_MAX / 2};
    struct acceptor acceptor = {{.ceiling = ceiling}, ceiling, ceiling};
    struct promise promise = {.ballot = {world->promised[replica]}, .is_ordinary = true};
    if (promise.ballot.value != 0)
        promises_give(&acceptor.promises, KEY, &promise);
    acceptor.promises.blanket = (struct timestamp){world->blanket[replica]};
    return acceptor;
}

static bool promises(struct world *world, uint32_t replica, uint16_t ballot, uint16_t bound) {
    struct acceptor acceptor = acceptor_of(world, replica);
    struct prepare prepare = {
        .key = KEY, .promise = {.ballot = {ballot}, .is_ordinary = true}, .accepted = {bound}};
    bool is_promised = acceptor_prepare(&acceptor, &prepare).outcome == PREPARE_PROMISED;
    acceptor_deinit(&acceptor);
    world->promised[replica] = is_promised ? ballot : world->promised[replica];
    return is_promised;
}

static bool votes(struct world *world, uint32_t replica, uint16_t ballot) {
    struct acceptor acceptor = acceptor_of(world, replica);
    bool is_vote = acceptor_accept_ordinary(&acceptor, KEY, (struct timestamp){ballot});
    if (promises_of(&acceptor.promises, KEY).value < world->promised[replica])
        world->promised[replica] = 0;
    acceptor_deinit(&acceptor);
    return is_vote || has(VOTES_FOR_ALL);
}

static bool outbids(const struct world *world, uint32_t replica, uint16_t at) {
    return !has(DELETE_IGNORES_PROMISES) &&
           (world->promised[replica] >= at || world->blanket[replica] >= at);
}

/* --- what must hold --------------------------------------------------------------------------- */

static bool has_kind(const char *kinds) {
    return strpbrk(search.kinds, kinds) != NULL;
}

static const char *judge_command(const struct world *world, uint32_t index, const char *value) {
    const struct command *command = &world->commands[index];
    char kind = search.kinds[index];
    bool stays = strchr(value, 'a' + (int)index) != NULL;
    if (command->phase != DONE || !command->has_written)
        return NULL;
    if (kind == 'D' && !has_kind("NS") && value[0] != 0)
        return "a deleted key is back";
    if (kind == 'D' && strchr(value, '0') != NULL)
        return "a deleted value is back";
    if (kind == 'A' && !has_kind("GSD") && !stays)
        return "an acknowledged change is lost";
    if (kind == 'N' && !has_kind("GS") && !stays)
        return "a lock is taken from its holder";
    for (uint32_t i = 0; kind == 'G' && i < index; i++) {
        const struct command *other = &world->commands[i];
        if (search.kinds[i] == 'G' && other->phase == DONE && other->has_written &&
            other->detail == command->detail && !has_kind("S"))
            return "a value is taken twice";
    }
    return NULL;
}

/* Judges what the replicas would converge on. */
static const char *judge(const struct world *world) {
    uint16_t all = merge(merge(world->held[0], world->held[1]), world->held[2]);
    if (all != merge(world->held[1], merge(world->held[2], world->held[0])))
        return "the replicas do not converge";
    struct shown shown = show(all);
    uint32_t grants = 0, chances = !has(STARTS_LIVE);
    for (uint32_t i = 0; search.kinds[i] != 0; i++) {
        const struct command *command = &world->commands[i];
        grants += search.kinds[i] == 'N' && command->phase == DONE && command->has_written;
        chances += strchr("GD", search.kinds[i]) != NULL && command->has_written;
        const char *violation = judge_command(world, i, shown.value);
        if (violation != NULL)
            return violation;
    }
    return grants > chances ? "a lock is granted twice" : NULL;
}

/* --- steps ------------------------------------------------------------------------------------ */

static void visit(const struct world *world);

/* Returns whether the command writes, and then the value is the new one. */
static bool apply(struct command *command, uint32_t index, struct shown *shown) {
    char kind = search.kinds[index];
    bool exists = shown->value[0] != 0, writes = kind == 'N' ? !exists : exists;
    if (kind == 'D')
        writes = shown->birth <= command->detail && (exists || !has(LAST_BALLOT_SPARES_ABSENT));
    if (kind == 'G')
        command->detail = shown->birth;
    if (writes && (kind == 'G' || kind == 'D'))
        shown->value[0] = 0;
    else if (writes)
        shown->value[strlen(shown->value)] = (char)('a' + index);
    if (writes && kind != 'A')
        shown->birth = command->ballot;
    return writes;
}

static void store(struct world world, uint32_t index) {
    struct command *command = &world.commands[index];
    uint16_t *held = &world.held[command->owner];
    *held = merge(*held, command->object);
    struct shown shown = show(*held);
    bool writes = apply(command, index, &shown), mints = writes || has(FAILURE_STORES_ANEW);
    if (!votes(&world, command->owner, command->ballot) ||
        (mints && command->ballot <= shown.latest))
        return;
    if (mints)
        *held = mint(*held, 2 + index, shown.value, command->ballot, shown.birth);
    command->has_written |= writes;
    command->object = *held;
    command->phase = SENT;
    visit(&world);
}

/* A DEL's own ballot comes late, so it is the least that its replica would promise, or the next. */
static void bid(const struct world *from, uint32_t index) {
    uint32_t owner = from->commands[index].owner;
    uint16_t latest = show(from->held[owner]).latest, least = 2, most = 1 + CLOCKS;
    if (search.kinds[index] == 'D') {
        least = 1 + (latest > from->promised[owner] ? latest : from->promised[owner]);
        most = 2 + 2 * CLOCKS;
    }
    for (uint16_t ballot = least; ballot <= most; ballot++) {
        struct world world = *from;
        if (!promises(&world, owner, ballot, latest))
            continue;
        world.commands[index].ballot = ballot;
        world.commands[index].phase = PREPARING;
        visit(&world);
    }
}

static void put(struct world world, uint32_t index, uint16_t at) {
    struct command *command = &world.commands[index];
    char value[] = {(char)(search.kinds[index] == 'S' ? 'a' + index : 0), 0};
    uint16_t *held = &world.held[command->owner];
    command->object = *held = mint(*held, 2 + index, value, at, at);
    command->ballot = command->has_written;
    command->has_written = true;
    command->detail = at;
    command->phase = PUT_SENT;
    visit(&world);
}

static void begin_put(const struct world *from, uint32_t index, uint32_t other) {
    uint16_t asked = show(merge(from->held[from->commands[index].owner], from->held[other])).latest;
    bool asks = search.kinds[index] == 'D' && !has(DELETE_IS_REPEATED);
    for (uint16_t at = 2; at <= (uint16_t)(1 + CLOCKS); at++)
        put(*from, index, asks && at <= asked ? asked + 1 : at);
}

/* `ballot` says whether the put has been repeated already. */
static void acknowledge_put(struct world world, uint32_t index, uint32_t other) {
    struct command *command = &world.commands[index];
    bool asks = search.kinds[index] == 'D' && !has(DELETE_IS_REPEATED);
    world.held[other] = merge(world.held[other], command->object);
    uint16_t latest = show(world.held[other]).latest;
    if (!asks && latest > command->detail && command->ballot == 0) {
        put(world, index, latest + 1);
        return;
    }
    bool is_outbid =
        outbids(&world, command->owner, command->detail) || outbids(&world, other, command->detail);
    command->phase = asks && is_outbid ? NEEDS_BALLOT : DONE;
    visit(&world);
}

static void step_with(struct world world, uint32_t index, uint32_t other) {
    struct command *command = &world.commands[index];
    if (command->phase == NEW && strchr("SD", search.kinds[index]) != NULL) {
        begin_put(&world, index, other);
    } else if (command->phase == PUT_SENT) {
        acknowledge_put(world, index, other);
    } else if (command->phase == PREPARING && promises(&world, other, command->ballot, 0)) {
        command->object = world.held[other];
        command->phase = HAS_READ;
        visit(&world);
    } else if (command->phase == SENT) {
        world.held[other] = merge(world.held[other], command->object);
        command->phase = votes(&world, other, command->ballot) ? DONE : SENT;
        visit(&world);
    }
}

static void restart(struct world world, uint32_t replica) {
    world.restarts++;
    world.blanket[replica] = has(FORGETS_PROMISES) ? 0 : world.promised[replica] + 1;
    world.promised[replica] = 0;
    for (struct command *command = world.commands; command < world.commands + COMMANDS; command++) {
        if (command->owner == replica && command->phase != NEW && command->phase != DONE)
            command->phase = STOPPED;
    }
    visit(&world);
}

static void step_command(const struct world *world, uint32_t index) {
    const struct command *command = &world->commands[index];
    if (command->phase == NEEDS_BALLOT ||
        (command->phase == NEW && strchr("SD", search.kinds[index]) == NULL))
        bid(world, index);
    if (command->phase == HAS_READ)
        store(*world, index);
    for (uint32_t other = 0; other < REPLICAS; other++) {
        if (other != command->owner)
            step_with(*world, index, other);
    }
}

/* What a finished command has sent is in its owner's object, which repair spreads. */
static void visit(const struct world *from) {
    struct world world = *from;
    for (struct command *command = world.commands; command < world.commands + COMMANDS; command++) {
        if (command->phase >= DONE || command->phase == NEEDS_BALLOT)
            command->ballot = 0;
        if (command->phase >= DONE || command->phase == NEEDS_BALLOT || command->phase == PREPARING)
            command->object = 0;
    }
    if (search.violation != NULL || !seen_states_add(&search.seen, &world, sizeof world) ||
        (search.violation = judge(&world)) != NULL)
        return;
    for (uint32_t i = 0; search.kinds[i] != 0; i++)
        step_command(&world, i);
    for (uint32_t to = 0; to < REPLICAS; to++) {
        for (uint32_t source = 0; source < REPLICAS; source++) {
            struct world next = world;
            next.held[to] = merge(next.held[to], next.held[source]);
            if (next.held[to] != world.held[to])
                visit(&next);
        }
        if (has(RESTARTS) && world.restarts == 0)
            restart(world, to);
    }
}

/* Returns the first violation, or "none". Up to symmetry, these are all choices of owners. */
static const char *explore(const char *kinds, uint32_t flags) {
    static const uint16_t OWNERS[][COMMANDS] = {{0, 1, 2}, {0, 1, 1}, {0, 1, 0}, {0, 0, 1}, {0}};
    search.kinds = kinds;
    search.flags = flags;
    search.violation = NULL;
    uint16_t first = has(STARTS_LIVE) ? mint(0, 1, "0", 1, 1) : 0;
    for (size_t i = 0; i < sizeof OWNERS / sizeof *OWNERS; i++) {
        struct world world = {.held = {first, first, first}};
        for (uint32_t j = 0; kinds[j] != 0; j++)
            world.commands[j].owner = OWNERS[i][j];
        visit(&world);
    }
    printf("commands %s, flags %u: %zu states\n", kinds, flags, search.seen.count);
    const char *violation = search.violation;
    for (uint32_t i = 1; i <= search.object_count; i++)
        buffer_deinit(&search.objects[i]);
    memory_release(search.seen.hashes);
    id_map_deinit(&search.by_bytes);
    id_map_deinit(&search.merges);
    memset(&search, 0, sizeof search);
    return violation != NULL ? violation : "none";
}

static void one_client_wins_a_lock(void **state) {
    (void)state;
    assert_string_equal(explore("NNN", 0), "none");
    assert_string_equal(explore("NGN", 0), "none");
    assert_string_equal(explore("NNS", 0), "none");
    assert_string_not_equal(explore("NN", VOTES_FOR_ALL), "none");
}

static void a_restart_forgets_no_promise(void **state) {
    (void)state;
    assert_string_equal(explore("NNG", RESTARTS), "none");
    assert_string_not_equal(explore("NN", RESTARTS | FORGETS_PROMISES), "none");
}

static void each_change_sees_the_one_before(void **state) {
    (void)state;
    assert_string_equal(explore("AAA", STARTS_LIVE), "none");
    assert_string_equal(explore("GGA", STARTS_LIVE), "none");
}

static void a_failed_comparison_undoes_no_delete(void **state) {
    (void)state;
    uint32_t flags = STARTS_LIVE | DELETE_IGNORES_PROMISES;
    assert_string_equal(explore("DN", flags), "none");
    assert_string_equal(explore("DN", flags | FAILURE_STORES_ANEW), "a deleted value is back");
}

static void a_delete_spares_the_lock_of_the_next_holder(void **state) {
    (void)state;
    assert_string_equal(explore("DNN", STARTS_LIVE), "none");
    assert_string_not_equal(explore("DNN", STARTS_LIVE | DELETE_IS_REPEATED), "none");
}

static void a_logout_stays_a_logout(void **state) {
    (void)state;
    assert_string_equal(explore("DAA", STARTS_LIVE), "none");
    assert_string_equal(explore("DA", STARTS_LIVE | RESTARTS), "none");
    assert_string_equal(explore("DA", STARTS_LIVE | DELETE_IGNORES_PROMISES),
                        "a deleted key is back");
    assert_string_equal(explore("DA", STARTS_LIVE | LAST_BALLOT_SPARES_ABSENT),
                        "a deleted key is back");
}

/* TIER push */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_client_wins_a_lock),
        cmocka_unit_test(a_restart_forgets_no_promise),
        cmocka_unit_test(each_change_sees_the_one_before),
        cmocka_unit_test(a_failed_comparison_undoes_no_delete),
        cmocka_unit_test(a_delete_spares_the_lock_of_the_next_holder),
        cmocka_unit_test(a_logout_stays_a_logout),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
