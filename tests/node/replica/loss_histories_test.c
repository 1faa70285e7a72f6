/* Runs the rule for lost data (holes.h) through every history of one partition. Nodes stop and
 * start, take a write, compare, lose a disk, run without their volume, and get it back. The last
 * replica may hand its place to another node. Nodes that are up have met.
 *
 * No history may lose the write in silence, or report a loss without a cause. A failure prints its
 * steps. With a number as its argument, the program tries so many lost or absent disks. */
#include "engine/base/bits.h"
#include "engine/base/hash.h"
#include "engine/base/id_map.h"
#include "engine/base/memory.h"
#include "engine/node/replica/loss/holes.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

enum { NODES = 4, DOWN_MAX = 2, FIRST_DIRECTORY = 1, ROUNDS_TO_SETTLE = 6 };
enum phase { BEFORE, FILLING, JOINT, AFTER };

static struct shape {
    uint8_t nodes, n, w, faults;
    bool has_votes, moves;
} shape;
static uint8_t faults_asked;

#define EACH(i) for (uint32_t i = 0; (i) < shape.nodes; (i)++)

/* `rule` is a number in `rules`. Only the model knows `has_write` and `is_behind`. */
struct disk {
    uint32_t rule;
    uint8_t id, phase, must_compare, has_write, is_behind, unused[3];
};
struct member {
    struct disk disk, shelf;
    uint8_t is_up, compared, writer, unused; /* `writer`: its directory that took the write */
};
struct state {
    struct member of[NODES];
    uint8_t faults, phase, had_cause, unused;
};
struct visit {
    struct state state;
    uint32_t from, who;
    const char *step;
};

/* --- the rule's states, each kept once -------------------------------------------------------- */

struct rule {
    struct buffer record, statement;
    uint32_t intact, known[NODES]; /* a bit for each directory */
    struct hole hole;
};
static LIST_OF(struct rule) rules;
static LIST_OF(struct visit) visits;
static struct id_map numbers; /* of rules, visits and the results of calls, by their hashes */

static uint32_t recall(uint64_t hash) {
    return (uint32_t)(uintptr_t)id_map_get(&numbers, hash);
}

static uint32_t remember(uint64_t hash, uint32_t number) {
    id_map_put(&numbers, hash, (void *)(uintptr_t)number); /* NOLINT: it is never dereferenced */
    return number;
}

static uint32_t freeze(struct holes *holes) {
    struct rule rule = {.intact = holes->intact == NULL ? 0 : *holes->intact, .hole = *holes->of};
    holes_check(holes);
    holes_encode(holes, &rule.record);
    statement_encode(holes, (struct own_damage){0}, 0, true, &rule.statement);
    for (uint32_t i = 0; i < holes->directories.notes.count; i++) {
        const struct directory *note = &holes->directories.notes.items[i];
        rule.known[note->member - 1] |= 1U << note->id;
    }
    uint64_t hash = hash64_seeded(bytes_of(&rule.hole, sizeof rule.hole),
                                  hash64_seeded(buffer_bytes(&rule.record), rule.intact));
    holes_deinit(holes);
    if (recall(hash) == 0) {
        *LIST_ADD(&rules) = rule;
        return remember(hash, rules.count - 1);
    }
    buffer_deinit(&rule.record);
    buffer_deinit(&rule.statement);
    return recall(hash);
}

static struct holes new_holes(void) {
    struct holes holes;
    holes_init(&holes, 1);
    holes_take_keyspaces(&holes, &(struct key_scope){0}, 1);
    return holes;
}

static struct holes thaw(uint32_t number, uint32_t node) {
    struct holes holes = new_holes();
    struct reader record = reader_of(buffer_bytes(&rules.items[number].record));
    holes_decode(&holes, node + 1, &record);
    assert_true(reader_finished(&record));
    holes.intact = memory_allocate(sizeof *holes.intact);
    *holes.intact = rules.items[number].intact;
    return holes;
}

/* --- calls of the rule ------------------------------------------------------------------------ */

static uint32_t replicas_before(uint32_t phase) {
    uint32_t first = (1U << shape.n) - 1;
    return phase == AFTER ? first ^ 3U << (shape.n - 1) : first;
}

static uint32_t replicas_after(uint32_t phase) {
    return replicas_before(phase == BEFORE ? BEFORE : AFTER);
}

static uint32_t replicas_in(uint32_t phase) {
    return replicas_before(phase) | replicas_after(phase);
}

enum event { HEARS, ENDS_SESSION, RESTARTS, GETS_MAP, REVIEWS };
struct call {
    uint32_t event, node, peer, phase, is_compared;
    uint32_t rules[NODES]; /* 0: that node is down */
};

static struct partition_view view_of(const struct call *call, const struct holes *holes,
                                     struct statement told[NODES]) {
    uint32_t self = 1U << call->node, up = 0;
    struct partition_view view = {.is_compared = call->is_compared, .has_newest_map = true};
    view.keyspaces[0] = (struct keyspace_replicas){
        .sides = {{replicas_before(call->phase), shape.w},
                  {call->phase == JOINT ? replicas_after(JOINT) : 0, shape.w}},
        .is_replica = (replicas_in(call->phase) & self) != 0,
        .is_next = (replicas_in(call->phase) & ~replicas_before(call->phase) & self) != 0,
        .has_votes = shape.has_votes};
    EACH(i) {
        told[i] = (struct statement){.member = i + 1};
        up += call->rules[i] != 0;
        view.has_second_opinion = up > 2;
        view.has_newest_map &= call->rules[i] != 0;
        if (call->rules[i] != 0)
            assert_true(
                statement_decode(buffer_bytes(&rules.items[call->rules[i]].statement), &told[i]));
        statement_weigh(&told[i], &holes->directories);
        view.peers[i] = i == call->node ? NULL : &told[i];
    }
    return view;
}

/* Returns twice the next rule's number, plus one if the node must compare again. */
static uint32_t perform(const struct call *call) {
    struct holes holes = thaw(call->rules[call->node], call->node);
    struct statement told[NODES];
    struct partition_view view = view_of(call, &holes, told);
    bool compares = call->event == HEARS && holes_hear(&holes, &told[call->peer], shape.has_votes);
    if (call->event == ENDS_SESSION)
        holes_note_session(&holes, &view, call->peer, &told[call->peer]);
    if (call->event == RESTARTS)
        *holes.intact = 0;
    if (call->event == GETS_MAP)
        holes_replicas_changed(&holes);
    view = view_of(call, &holes, told);
    view.is_compared &= !compares;
    if (holes.open > 0)
        compares |= holes_review(&holes, &view);
    return 2 * freeze(&holes) + compares;
}

static void compare_anew(struct state *state, uint32_t node) {
    uint32_t replicas = replicas_in(state->phase);
    state->of[node].compared = 0;
    state->of[node].disk.must_compare = (replicas >> node & 1) != 0 && replicas != 1U << node;
}

static void call_rule(struct state *state, enum event event, uint32_t node, uint32_t peer) {
    struct disk *disk = &state->of[node].disk;
    struct call call = {event, node, peer, state->phase, !disk->must_compare, {0}};
    EACH(i) call.rules[i] = state->of[i].is_up ? state->of[i].disk.rule : 0;
    uint64_t hash = hash64(bytes_of(&call, sizeof call));
    uint32_t result = recall(hash);
    result = result != 0 ? result : remember(hash, perform(&call));
    disk->rule = result / 2;
    if (result % 2 != 0)
        compare_anew(state, node);
}

/* --- the cluster ------------------------------------------------------------------------------ */

static const struct rule *rule_of(const struct state *state, uint32_t node) {
    return &rules.items[state->of[node].disk.rule];
}

static bool is_whole(const struct state *state, uint32_t node) {
    const struct hole *hole = &rule_of(state, node)->hole;
    return !state->of[node].disk.must_compare && hole_keyspaces(hole) == hole->dormant;
}

static uint32_t nodes_up(const struct state *state) {
    uint32_t up = 0;
    EACH(i) up |= (uint32_t)state->of[i].is_up << i;
    return up;
}

/* A replica that has missed a phase of the move compares again, as do all when it begins. */
static void follow_map(struct state *state, uint32_t node, bool was_up) {
    struct disk *disk = &state->of[node].disk;
    if (disk->phase == state->phase)
        return;
    if (!was_up || state->phase == FILLING || disk->must_compare)
        compare_anew(state, node);
    disk->phase = state->phase;
    call_rule(state, GETS_MAP, node, node);
}

static void meet(struct state *state) {
    struct state before;
    do {
        before = *state;
        EACH(i) EACH(j) {
            if (state->of[i].is_up && state->of[j].is_up)
                call_rule(state, i == j ? REVIEWS : HEARS, i, j);
        }
    } while (memcmp(&before, state, sizeof before) != 0);
    uint32_t behind = 0;
    EACH(i) {
        if (bits_count(nodes_up(state)) == shape.nodes && is_whole(state, i))
            state->of[i].disk.is_behind = false;
        behind |= (uint32_t)state->of[i].disk.is_behind << i;
    }
    state->had_cause |= bits_count(behind & replicas_before(state->phase)) >= shape.w;
}

static bool compare(struct state *state, uint32_t node, uint32_t peer) {
    struct member *member = &state->of[node];
    uint32_t others = replicas_in(state->phase) & ~(1U << node);
    if (!member->is_up || !member->disk.must_compare ||
        ((others & nodes_up(state) & ~(uint32_t)member->compared) >> peer & 1) == 0)
        return false;
    member->disk.has_write |= state->of[peer].disk.has_write;
    state->of[peer].disk.has_write = member->disk.has_write;
    member->compared |= (uint8_t)(1U << peer);
    if (member->compared == others)
        member->disk.must_compare = member->compared = 0;
    call_rule(state, ENDS_SESSION, node, peer);
    return true;
}

static void stop(struct state *state, uint32_t node) {
    call_rule(state, RESTARTS, node, node);
    state->of[node].is_up = state->of[node].compared = 0;
}

static void start(struct state *state, uint32_t node) {
    state->of[node].is_up = true;
    follow_map(state, node, false);
}

static void give_empty_disk(struct state *state, uint32_t node, uint8_t id) {
    struct holes holes = new_holes();
    directories_take_own(&holes.directories, node + 1, id);
    holes.was_confirmed = id == FIRST_DIRECTORY;
    state->of[node].disk =
        (struct disk){.rule = freeze(&holes), .id = id, .phase = state->phase, .is_behind = true};
}

static bool move_on(struct state *state) {
    if (!shape.moves || state->phase == AFTER || bits_count(nodes_up(state)) < shape.nodes)
        return false;
    EACH(i) {
        bool leaves = (replicas_after(FILLING) >> i & 1) == 0;
        if ((leaves && state->phase != BEFORE && rule_of(state, i)->hole.hopeless != 0) ||
            ((!leaves || shape.n == 1) && state->phase == FILLING && !is_whole(state, i)))
            return false;
    }
    state->phase++;
    EACH(i) follow_map(state, i, true);
    return true;
}

/* --- what must hold --------------------------------------------------------------------------- */

/* A node serves once it has met another. A next replica votes before it is filled. */
static bool is_quorum(const struct state *state, uint32_t nodes) {
    uint32_t was = replicas_before(state->phase), up = nodes_up(state);
    bool is = (nodes & ~(up & replicas_in(state->phase))) == 0 && bits_count(up) > 1 &&
              bits_count(nodes & was) == shape.w &&
              bits_count(nodes & replicas_after(state->phase)) == shape.w;
    EACH(i) is &= !shape.has_votes || ((nodes & was) >> i & 1) == 0 || is_whole(state, i);
    return is;
}

static uint32_t holders(const struct state *state) {
    uint32_t nodes = 0;
    EACH(i) nodes |= (uint32_t)state->of[i].disk.has_write << i;
    return nodes;
}

/* Whether these nodes know all directories that took the write. If no disk is left that does, the
 * loss lies outside the fault model. */
static bool know_writers(const struct state *state, uint32_t nodes) {
    bool know = true;
    EACH(i) {
        uint32_t known = 1;
        EACH(j) known |= (nodes >> j & 1) != 0 ? rule_of(state, j)->known[i] : 0;
        know &= (known >> state->of[i].writer & 1) != 0;
    }
    return know;
}

static const char *judge_settled(struct state state) {
    bool reports = false, is_stuck = false, is_known = know_writers(&state, ~0U);
    EACH(i) start(&state, i);
    meet(&state);
    for (uint32_t round = 0; round < ROUNDS_TO_SETTLE; round++) {
        EACH(i) EACH(j) {
            if (compare(&state, i, j))
                meet(&state);
        }
    }
    EACH(i) {
        reports |= rule_of(&state, i)->hole.reported != 0;
        is_stuck |= !is_whole(&state, i);
    }
    if (reports)
        return state.had_cause ? NULL : "a report without a cause";
    if (is_stuck)
        return "a hole that neither closes nor is reported";
    return (holders(&state) & replicas_in(state.phase)) == 0 && is_known ? "a silent loss" : NULL;
}

/* --- the search ------------------------------------------------------------------------------- */

/* With fewer faults than nodes, some disk always knows every first directory. */
static void forget_details(struct state *state) {
    EACH(i) {
        if (state->of[i].writer == FIRST_DIRECTORY && shape.faults < shape.nodes)
            state->of[i].writer = 0;
    }
}

static void reach(struct state state, uint32_t from, uint32_t who, const char *step) {
    meet(&state);
    forget_details(&state);
    uint64_t hash = hash64(bytes_of(&state, sizeof state));
    if (recall(hash) != 0)
        return;
    (void)remember(hash, 1);
    *LIST_ADD(&visits) = (struct visit){state, from, who, step};
}

/* A replica that has lost nothing compares only for a move, and does so with all at once. */
static void try_sessions(const struct state *now, uint32_t at, uint32_t node) {
    struct state next = *now;
    EACH(peer) {
        if (compare(&next, node, peer) && now->of[node].disk.is_behind) {
            reach(next, at, 1U << node | 1U << (NODES + peer), "compares");
            next = *now;
        }
    }
    if (next.of[node].disk.must_compare < now->of[node].disk.must_compare)
        reach(next, at, 1U << node, "compares with all");
}

static void try_disks(const struct state *now, uint32_t at, uint32_t node) {
    struct state next = *now;
    struct member *member = &next.of[node];
    if (member->shelf.id != 0) {
        member->disk = member->shelf;
        member->disk.is_behind = true;
        member->shelf = (struct disk){0};
        reach(next, at, 1U << node, "gets its volume back");
    }
    if (now->faults == 0)
        return;
    next = *now;
    give_empty_disk(&next, node, (uint8_t)(FIRST_DIRECTORY + next.faults--));
    compare_anew(&next, node);
    /* A lost disk is a volume that never returns. */
    if (member->shelf.id != 0)
        reach(next, at, 1U << node, "loses its disk");
    member->shelf = now->of[node].disk;
    reach(next, at, 1U << node, "is without its volume");
}

static const char *try_writes(const struct state *now, uint32_t at) {
    for (uint32_t nodes = 1; nodes < 1U << shape.nodes; nodes++) {
        struct state next = *now;
        uint32_t behind = 0;
        if (!is_quorum(now, nodes))
            continue;
        EACH(i) behind |= (uint32_t)now->of[i].disk.is_behind << i;
        /* A quorum of outdated disks that has met nobody else cannot know. */
        if (shape.has_votes && (holders(now) & nodes) == 0) {
            if ((nodes & replicas_before(now->phase) & ~behind) != 0 ||
                know_writers(now, nodes_up(now)))
                return "a quorum votes without the write";
            continue;
        }
        EACH(i) {
            next.of[i].disk.has_write = nodes >> i & 1;
            next.of[i].writer = next.of[i].disk.has_write ? next.of[i].disk.id : 0;
            next.of[i].shelf.has_write = false;
        }
        reach(next, at, nodes, "take a write");
    }
    return NULL;
}

static const char *expand(uint32_t at) {
    const struct state now = visits.items[at].state;
    struct state next = now;
    if (move_on(&next))
        reach(next, at, 0, "the move goes on");
    EACH(i) {
        try_sessions(&now, at, i);
        next = now;
        (now.of[i].is_up ? stop : start)(&next, i);
        if (shape.nodes - bits_count(nodes_up(&next)) <= DOWN_MAX)
            reach(next, at, 1U << i, now.of[i].is_up ? "stops" : "starts");
        if (!now.of[i].is_up)
            try_disks(&now, at, i);
    }
    const char *problem = try_writes(&now, at);
    return problem != NULL || bits_count(nodes_up(&now)) < shape.nodes ? problem
                                                                       : judge_settled(now);
}

static void print_backwards(uint32_t at) {
    for (; at > 0; at = visits.items[at].from) {
        printf("after:");
        for (uint32_t i = 0; i < 2 * NODES; i++) {
            if ((visits.items[at].who >> i & 1) != 0)
                printf(i < NODES ? " n%u" : " (with n%u)", i % NODES + 1);
        }
        printf(" %s\n", visits.items[at].step);
    }
}

static void try_all_histories(struct shape chosen) {
    struct state first = {.faults = faults_asked != 0 ? faults_asked : chosen.faults};
    const char *problem = NULL;
    uint32_t at = 0, reports = 0;
    shape = chosen;
    shape.faults = first.faults;
    *LIST_ADD(&rules) = (struct rule){0};
    EACH(i) {
        give_empty_disk(&first, i, FIRST_DIRECTORY);
        first.of[i].is_up = true;
        first.of[i].disk.has_write = first.of[i].writer = i < shape.n;
    }
    for (reach(first, 0, 0, ""); at < visits.count && (problem = expand(at)) == NULL; at++)
        reports += rule_of(&visits.items[at].state, 0)->hole.reported;
    printf("%u states, %u with a report\n", visits.count, reports);
    if (problem != NULL)
        print_backwards(at);
    for (uint32_t i = 0; i < rules.count; i++) {
        buffer_deinit(&rules.items[i].record);
        buffer_deinit(&rules.items[i].statement);
    }
    LIST_DEINIT(&rules);
    LIST_DEINIT(&visits);
    id_map_deinit(&numbers);
    if (problem != NULL)
        fail_msg("%s", problem);
    assert_int_equal(reports > 0, first.faults >= shape.w);
}

#define HISTORIES(X)                                                                               \
    X(a_linearizable_key_on_three_replicas, 3, 3, 2, 2, true, false)                               \
    X(an_eventual_key_on_three_replicas, 3, 3, 2, 2, false, false)                                 \
    X(an_eventual_key_that_all_three_acknowledge, 3, 3, 3, 2, false, false)                        \
    X(an_eventual_key_on_two_replicas, 3, 2, 2, 2, false, false)                                   \
    X(a_linearizable_key_on_one_replica_that_moves, 3, 1, 1, 2, true, true)                        \
    X(an_eventual_key_on_one_replica_that_moves, 3, 1, 1, 2, false, true)                          \
    X(an_eventual_key_on_two_replicas_that_moves, 3, 2, 2, 1, false, true)                         \
    X(a_linearizable_key_on_three_replicas_that_moves, 4, 3, 2, 1, true, true)                     \
    X(an_eventual_key_on_three_replicas_that_moves, 4, 3, 2, 1, false, true)

#define AS_TEST(name, ...)                                                                         \
    static void name(void **state) {                                                               \
        (void)state;                                                                               \
        try_all_histories((struct shape){__VA_ARGS__});                                            \
    }
HISTORIES(AS_TEST)

int main(int count, char **words) {
#define AS_ENTRY(name, ...) cmocka_unit_test(name),
    const struct CMUnitTest tests[] = {HISTORIES(AS_ENTRY)};
    faults_asked = count > 1 ? (uint8_t)strtoul(words[1], NULL, 10) : 0;
    if (count > 2)
        cmocka_set_test_filter(words[2]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
