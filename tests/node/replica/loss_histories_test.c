/* Runs the rule for lost data (incomplete.h) through every history of one partition. Nodes stop and
 * start, take a write, compare, lose a disk, run without their disk, get it back, and go back to
 * a snapshot or a backup. All disks may be absent at once, and the operator accepts reports. The
 * last replica may hand its place to another node. Nodes that are up have met.
 *
 * No history may lose the write in silence, or report a loss without a cause, and the right disks
 * end a report. A failure prints its steps. With a number as its argument, the program tries so
 * many faults. */
#include "engine/base/bits.h"
#include "engine/base/hash.h"
#include "engine/base/id_map.h"
#include "engine/base/memory.h"
#include "engine/node/replica/loss/incomplete.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

enum { NODES = 4, DOWN_MAX = 2, FIRST_DIRECTORY = 1, ROUNDS_TO_SETTLE = 6, SWAPS_MAX = 2 };
enum { AFTER_COPY = 31 }; /* as a writer: the directory, after it was copied */
enum phase { BEFORE, FILLING, JOINT, AFTER };
/* ORDINARY is a conditional write on any key, and PLAIN a write that takes no ballot there. Below
 * cluster version 14, EVENTUAL keyspaces have no ballots at all. */
enum write { LINEARIZABLE, ORDINARY, PLAIN, EVENTUAL };
/* Beside lost and absent disks. After SWAPS, a directory that is taken away may return too. */
enum events { MOVES = 1, SNAPSHOTS = 2, BACKUPS = 4, ACCEPTS = 8, SWAPS = 16, ALL_ABSENT = 32 };

static struct shape {
    uint8_t nodes, n, w, faults;
    enum write write;
    uint32_t events;
} shape;
static uint8_t faults_asked;

#define EACH(i) for (uint32_t i = 0; (i) < shape.nodes; (i)++)

/* `rule` is a number in `rules`. Only the model knows `has_write` and `is_behind`. */
struct disk {
    uint32_t rule;
    uint8_t id, phase, must_compare, has_write, is_behind, is_confirmed;
    uint8_t copy;      /* SNAPSHOTS or BACKUPS, until it has noticed that it is one */
    uint8_t next_id;   /* of a copy */
    uint8_t remembers; /* the nodes of which it has a log position that their copy lacks */
    uint8_t unused[3];
};
struct member {
    struct disk disk, shelf;
    uint8_t is_up, compared, swaps;
    uint8_t writer;    /* its directory that took the write */
    uint8_t of_record; /* its directory that was whole last, while all nodes were up */
    uint8_t unused[3];
};
struct state {
    struct member of[NODES];
    uint8_t faults, phase, had_cause, is_accepted;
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
    struct incomplete_range range;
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

static uint32_t freeze(struct incomplete_ranges *incomplete) {
    struct rule rule = {.intact = incomplete->intact == NULL ? 0 : *incomplete->intact,
                        .range = *incomplete->of};
    incomplete_check(incomplete);
    incomplete_encode(incomplete, &rule.record);
    statement_encode(incomplete, (struct own_damage){0}, 0, true, &rule.statement);
    for (uint32_t i = 0; i < incomplete->directories.records.count; i++) {
        const struct directory *record = &incomplete->directories.records.items[i];
        rule.known[record->member - 1] |= 1U << record->id;
    }
    uint64_t hash = hash64_seeded(bytes_of(&rule.range, sizeof rule.range),
                                  hash64_seeded(buffer_bytes(&rule.record), rule.intact));
    incomplete_deinit(incomplete);
    if (recall(hash) == 0) {
        *LIST_ADD(&rules) = rule;
        return remember(hash, rules.count - 1);
    }
    buffer_deinit(&rule.record);
    buffer_deinit(&rule.statement);
    return recall(hash);
}

static struct incomplete_ranges new_incomplete(void) {
    struct incomplete_ranges incomplete;
    incomplete_init(&incomplete, 1);
    incomplete_take_keyspaces(&incomplete, &(struct key_scope){0}, 1);
    return incomplete;
}

static struct incomplete_ranges thaw(uint32_t number, uint32_t node) {
    struct incomplete_ranges incomplete = new_incomplete();
    struct reader record = reader_of(buffer_bytes(&rules.items[number].record));
    incomplete_decode(&incomplete, node + 1, &record);
    assert_true(reader_finished(&record));
    incomplete.intact = memory_allocate(sizeof *incomplete.intact);
    *incomplete.intact = rules.items[number].intact;
    return incomplete;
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

static bool takes_ballot(void) {
    return shape.write <= ORDINARY;
}

/* With the last three, `peer` is the id of a new directory. */
enum event {
    HEARS,
    ENDS_SESSION,
    RESTARTS,
    GETS_MAP,
    REVIEWS,
    GETS_ACCEPTANCE,
    HEARS_OF_LIFE,
    IS_RESTORED,
    MISSES_ORIGINAL,
    ROLLS_BACK,
};
struct call {
    uint32_t event, node, peer, phase, is_compared;
    uint32_t rules[NODES]; /* 0: that node is down */
};

static struct partition_view view_of(const struct call *call,
                                     const struct incomplete_ranges *incomplete,
                                     struct statement told[NODES]) {
    uint32_t self = 1U << call->node, up = 0;
    struct partition_view view = {.is_compared = call->is_compared, .has_newest_map = true};
    view.keyspaces[0] = (struct keyspace_replicas){
        .sides = {{replicas_before(call->phase), shape.w},
                  {call->phase == JOINT ? replicas_after(JOINT) : 0, shape.w}},
        .is_replica = (replicas_in(call->phase) & self) != 0,
        .is_next = (replicas_in(call->phase) & ~replicas_before(call->phase) & self) != 0,
        .has_votes = shape.write != EVENTUAL,
        .is_linearizable = shape.write == LINEARIZABLE};
    EACH(i) {
        told[i] = (struct statement){.member = i + 1};
        up += call->rules[i] != 0;
        view.has_second_opinion = up > 2;
        view.has_newest_map &= call->rules[i] != 0;
        if (call->rules[i] != 0)
            assert_true(
                statement_decode(buffer_bytes(&rules.items[call->rules[i]].statement), &told[i]));
        statement_weigh(&told[i], &incomplete->directories);
        view.peers[i] = i == call->node ? NULL : &told[i];
    }
    return view;
}

/* Returns twice the next rule's number, plus one if the node must compare again. */
static uint32_t perform(const struct call *call) {
    struct incomplete_ranges incomplete = thaw(call->rules[call->node], call->node);
    struct statement told[NODES];
    struct partition_view view = view_of(call, &incomplete, told);
    bool compares = call->event >= IS_RESTORED ||
                    (call->event == HEARS &&
                     incomplete_hear(&incomplete, &told[call->peer], shape.write == LINEARIZABLE));
    if (call->event == GETS_ACCEPTANCE && incomplete.open > 0 &&
        !incomplete_review(&incomplete, &view))
        incomplete_accept(&incomplete, 0, 1);
    if (call->event == HEARS_OF_LIFE)
        incomplete_forget_sessions(&incomplete);
    if (call->event == IS_RESTORED)
        incomplete_begin_restored(&incomplete, call->peer);
    if (call->event == MISSES_ORIGINAL)
        incomplete_miss_original(&incomplete);
    if (call->event == ROLLS_BACK)
        incomplete_roll_back(&incomplete, call->peer);
    if (call->event == ENDS_SESSION)
        incomplete_note_session(&incomplete, &view, call->peer, &told[call->peer]);
    if (call->event == RESTARTS)
        *incomplete.intact = 0;
    if (call->event == GETS_MAP)
        incomplete_replicas_changed(&incomplete);
    view = view_of(call, &incomplete, told);
    view.is_compared &= !compares;
    if (incomplete.open > 0 || call->event == GETS_ACCEPTANCE)
        compares |= incomplete_review(&incomplete, &view);
    return 2 * freeze(&incomplete) + compares;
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
    const struct incomplete_range *range = &rule_of(state, node)->range;
    return !state->of[node].disk.must_compare && incomplete_keyspaces(range) == range->dormant;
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

/* As log_positions.h does, which has tests of its own. */
static void exchange_positions(struct state *state) {
    uint8_t remembered = 0;
    EACH(i) remembered |= state->of[i].is_up ? state->of[i].disk.remembers : 0;
    EACH(i) {
        struct disk *disk = &state->of[i].disk;
        if (!state->of[i].is_up)
            continue;
        if ((remembered & ~disk->remembers & ~(1U << i)) != 0)
            call_rule(state, HEARS_OF_LIFE, i, i);
        disk->remembers = (uint8_t)(remembered & ~(1U << i));
        if (disk->copy == 0 || (remembered >> i & 1) == 0)
            continue;
        call_rule(state, disk->copy == BACKUPS ? MISSES_ORIGINAL : ROLLS_BACK, i, disk->next_id);
        disk->id = disk->next_id;
        disk->copy = disk->next_id = 0;
    }
}

/* The node has stored the write, and all that are up hear of that. */
static void advance_log(struct state *state, uint32_t node) {
    EACH(i) {
        if (state->of[node].shelf.copy != 0 && state->of[i].is_up && i != node)
            state->of[i].disk.remembers |= (uint8_t)(1U << node);
    }
}

/* Empty directories take no notice of each other until one has met a confirmed member. */
static bool confirm(struct state *state) {
    bool is_confirmed = false;
    EACH(i) is_confirmed |= state->of[i].is_up && state->of[i].disk.is_confirmed;
    EACH(i) state->of[i].disk.is_confirmed |= state->of[i].is_up && is_confirmed;
    return is_confirmed;
}

static void meet(struct state *state) {
    struct state before;
    if (!confirm(state))
        return;
    do {
        before = *state;
        EACH(i) EACH(j) {
            if (state->of[i].is_up && state->of[j].is_up)
                call_rule(state, i == j ? REVIEWS : HEARS, i, j);
        }
        exchange_positions(state);
    } while (memcmp(&before, state, sizeof before) != 0);
    uint32_t behind = 0;
    EACH(i) {
        if (bits_count(nodes_up(state)) == shape.nodes && is_whole(state, i)) {
            state->of[i].disk.is_behind = state->of[i].disk.copy == SNAPSHOTS;
            state->of[i].of_record = (shape.events & SWAPS) != 0 ? state->of[i].disk.id : 0;
        }
        behind |= (uint32_t)state->of[i].disk.is_behind << i;
    }
    state->had_cause =
        behind != 0 &&
        (state->had_cause || bits_count(behind & replicas_before(state->phase)) >= shape.w);
}

static bool compare(struct state *state, uint32_t node, uint32_t peer) {
    struct member *member = &state->of[node];
    uint32_t others = replicas_in(state->phase) & ~(1U << node);
    if (!member->is_up || !member->disk.must_compare || !member->disk.is_confirmed ||
        ((others & nodes_up(state) & ~(uint32_t)member->compared) >> peer & 1) == 0)
        return false;
    if (member->disk.has_write != state->of[peer].disk.has_write)
        advance_log(state, member->disk.has_write ? peer : node);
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
    struct incomplete_ranges incomplete = new_incomplete();
    directories_take_own(&incomplete.directories, node + 1, id);
    incomplete.was_confirmed = id == FIRST_DIRECTORY;
    state->of[node].disk =
        (struct disk){.rule = freeze(&incomplete),
                      .id = id,
                      .phase = state->phase,
                      .is_behind = true,
                      .is_confirmed = id == FIRST_DIRECTORY || (shape.events & ALL_ABSENT) == 0};
}

static bool move_on(struct state *state) {
    if ((shape.events & MOVES) == 0 || state->phase == AFTER ||
        bits_count(nodes_up(state)) < shape.nodes)
        return false;
    EACH(i) {
        bool leaves = (replicas_after(FILLING) >> i & 1) == 0;
        if ((leaves && state->phase != BEFORE && rule_of(state, i)->range.hopeless != 0) ||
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
    EACH(i) is &= (nodes >> i & 1) == 0 || state->of[i].disk.is_confirmed;
    EACH(i) is &= !takes_ballot() || ((nodes & was) >> i & 1) == 0 || is_whole(state, i);
    return is;
}

static uint32_t holders(const struct state *state) {
    uint32_t nodes = 0;
    EACH(i) nodes |= (uint32_t)state->of[i].disk.has_write << i;
    return nodes;
}

/* Whether these nodes know all directories that took the write, and that copies lack it. If no
 * disk is left that does, the loss lies outside the fault model. */
static bool know_writers(const struct state *state, uint32_t nodes) {
    bool know = true;
    EACH(i) {
        uint32_t known = 1;
        EACH(j) {
            if ((nodes >> j & 1) != 0)
                known |= rule_of(state, j)->known[i] | (state->of[j].disk.remembers >> i & 1U)
                                                           << AFTER_COPY;
        }
        know &= (known >> state->of[i].writer & 1) != 0;
    }
    return know;
}

static const char *judge_settled(struct state state) {
    bool reports = false, is_stuck = false, is_known = know_writers(&state, ~0U);
    bool has_right_volumes = shape.write == LINEARIZABLE;
    EACH(i) has_right_volumes &= state.of[i].disk.id == state.of[i].of_record;
    EACH(i) start(&state, i);
    if (!confirm(&state))
        return NULL;
    meet(&state);
    for (uint32_t round = 0; round < ROUNDS_TO_SETTLE; round++) {
        EACH(i) EACH(j) {
            if (compare(&state, i, j))
                meet(&state);
        }
    }
    EACH(i) {
        reports |= rule_of(&state, i)->range.reported != 0;
        is_stuck |= !is_whole(&state, i);
    }
    if (reports && has_right_volumes)
        return "a report that outlasts the return of the right volumes";
    if (reports)
        return state.had_cause ? NULL : "a report without a cause";
    if (is_stuck)
        return "a hole that neither closes nor is reported";
    bool is_lost = (holders(&state) & replicas_in(state.phase)) == 0;
    return is_lost && is_known && !state.is_accepted ? "a silent loss" : NULL;
}

/* --- the search ------------------------------------------------------------------------------- */

/* With fewer faults than nodes, some disk always knows every first directory. */
static void forget_details(struct state *state) {
    EACH(i) {
        if (state->of[i].writer == FIRST_DIRECTORY && shape.faults < shape.nodes &&
            (shape.events & ALL_ABSENT) == 0)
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

static void take_from_shelf(struct state *state, uint32_t node) {
    struct member *member = &state->of[node];
    member->disk = member->shelf;
    member->disk.is_behind = true;
    member->shelf = (struct disk){0};
    if (member->disk.copy != BACKUPS)
        return;
    member->is_up = true;
    call_rule(state, IS_RESTORED, node, member->disk.next_id);
    member->is_up = member->disk.remembers = 0;
    member->disk.id = member->disk.next_id;
}

/* Every position counts against a backup, but only a later one against a snapshot. */
static void try_copy(const struct state *now, uint32_t at, uint32_t node, uint8_t kind) {
    struct state next = *now;
    struct member *member = &next.of[node];
    if ((shape.events & kind) == 0 || now->faults == 0 || member->shelf.id != 0 ||
        member->disk.id != FIRST_DIRECTORY || member->disk.copy != 0)
        return;
    call_rule(&next, RESTARTS, node, node);
    member->shelf = member->disk;
    member->disk = now->of[node].disk;
    member->compared = now->of[node].compared;
    member->shelf.copy = kind;
    member->shelf.next_id = (uint8_t)(FIRST_DIRECTORY + next.faults--);
    EACH(i) {
        struct disk *disk = &next.of[i].disk;
        if (kind == BACKUPS && i != node && (rule_of(now, i)->known[node] >> FIRST_DIRECTORY & 1))
            disk->remembers |= (uint8_t)(1U << node);
    }
    reach(next, at, 1U << node, kind == BACKUPS ? "is backed up" : "has a snapshot taken");
}

/* Only the write that the node lacks is given up. The next one counts again. */
static void try_acceptance(const struct state *now, uint32_t at, uint32_t node) {
    struct state next = *now;
    if ((shape.events & ACCEPTS) == 0 || !now->of[node].is_up || now->of[node].disk.must_compare ||
        rule_of(now, node)->range.reported == 0)
        return;
    next.is_accepted |= !now->of[node].disk.has_write;
    call_rule(&next, GETS_ACCEPTANCE, node, node);
    reach(next, at, 1U << node, "has its loss accepted");
}

static void try_disks(const struct state *now, uint32_t at, uint32_t node) {
    struct state next = *now;
    struct member *member = &next.of[node];
    bool may_swap = (shape.events & SWAPS) == 0 ||
                    (now->faults == 0 && !now->of[node].disk.is_behind) || member->swaps > 0;
    if (member->shelf.id != 0 && may_swap) {
        take_from_shelf(&next, node);
        if ((shape.events & SWAPS) != 0 && ++member->swaps < SWAPS_MAX)
            member->shelf = now->of[node].disk;
        reach(next, at, 1U << node, "gets its other disk back");
    }
    if (now->faults == 0)
        return;
    next = *now;
    give_empty_disk(&next, node, (uint8_t)(FIRST_DIRECTORY + next.faults--));
    compare_anew(&next, node);
    /* A lost disk is an absent one that never returns. */
    if (member->shelf.id != 0)
        reach(next, at, 1U << node, "loses its disk");
    member->shelf = now->of[node].disk;
    reach(next, at, 1U << node, "is without its volume");
}

static const char *try_writes(const struct state *now, uint32_t at) {
    for (uint32_t nodes = 1; nodes < 1U << shape.nodes; nodes++) {
        struct state next = *now;
        uint32_t behind = 0, snapshots = 0;
        if (!is_quorum(now, nodes))
            continue;
        EACH(i) behind |= (uint32_t)now->of[i].disk.is_behind << i;
        EACH(i) snapshots |= (uint32_t)(now->of[i].disk.copy == SNAPSHOTS) << i;
        /* A snapshot, or a quorum of outdated disks, cannot know before another node tells it. */
        if (takes_ballot() && !now->is_accepted && (holders(now) & nodes) == 0) {
            if (((nodes & replicas_before(now->phase) & ~behind) != 0 && snapshots == 0) ||
                know_writers(now, nodes_up(now)))
                return "a quorum votes without the write";
            continue;
        }
        EACH(i) {
            next.of[i].disk.has_write = nodes >> i & 1;
            uint8_t writer = next.of[i].shelf.copy != 0 ? AFTER_COPY : next.of[i].disk.id;
            next.of[i].writer = next.of[i].disk.has_write ? writer : 0;
            next.of[i].shelf.has_write = false;
            if (next.of[i].disk.has_write)
                advance_log(&next, i);
        }
        next.is_accepted = false;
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
        try_acceptance(&now, at, i);
        if (now.of[i].is_up) {
            try_copy(&now, at, i, SNAPSHOTS);
            try_copy(&now, at, i, BACKUPS);
        }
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

static struct state first_state(void) {
    struct state first = {.faults = shape.faults};
    EACH(i) {
        give_empty_disk(&first, i, FIRST_DIRECTORY);
        first.of[i].is_up = true;
        first.of[i].disk.has_write = first.of[i].writer = i < shape.n;
    }
    meet(&first);
    EACH(i) {
        if ((shape.events & ALL_ABSENT) == 0)
            break;
        first.of[i].shelf = first.of[i].disk;
        give_empty_disk(&first, i, (uint8_t)(FIRST_DIRECTORY + shape.faults + 1));
        compare_anew(&first, i);
    }
    return first;
}

static void try_all_histories(struct shape chosen) {
    const char *problem = NULL;
    uint32_t at = 0, reports = 0;
    shape = chosen;
    shape.faults = faults_asked != 0 ? faults_asked : chosen.faults;
    *LIST_ADD(&rules) = (struct rule){0};
    struct state first = first_state();
    for (reach(first, 0, 0, ""); at < visits.count && (problem = expand(at)) == NULL; at++)
        reports += rule_of(&visits.items[at].state, 0)->range.reported;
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
    assert_int_equal(reports > 0, first.faults >= shape.w || (shape.events & ALL_ABSENT) != 0);
}

#define HISTORIES(X)                                                                               \
    X(a_linearizable_key_on_three_replicas, 3, 3, 2, 2, LINEARIZABLE, ACCEPTS)                     \
    X(a_lock_on_an_ordinary_key, 3, 3, 2, 2, ORDINARY, ACCEPTS)                                    \
    X(a_plain_write_on_three_replicas, 3, 3, 2, 2, PLAIN, ACCEPTS)                                 \
    X(an_eventual_key_on_three_replicas, 3, 3, 2, 2, EVENTUAL, 0)                                  \
    X(a_plain_write_that_all_three_acknowledge, 3, 3, 3, 2, PLAIN, 0)                              \
    X(a_plain_write_on_two_replicas, 3, 2, 2, 2, PLAIN, 0)                                         \
    X(a_linearizable_key_with_snapshots, 3, 3, 2, 2, LINEARIZABLE, SNAPSHOTS)                      \
    X(a_linearizable_key_with_backups, 3, 3, 2, 2, LINEARIZABLE, BACKUPS)                          \
    X(an_ordinary_lock_with_snapshots, 3, 3, 2, 2, ORDINARY, SNAPSHOTS)                            \
    X(an_ordinary_lock_with_backups, 3, 3, 2, 2, ORDINARY, BACKUPS)                                \
    X(a_plain_write_with_snapshots, 3, 3, 2, 2, PLAIN, SNAPSHOTS)                                  \
    X(a_plain_write_with_backups, 3, 3, 2, 2, PLAIN, BACKUPS)                                      \
    X(a_linearizable_key_on_swapped_volumes, 3, 3, 2, 2, LINEARIZABLE, SWAPS)                      \
    X(a_linearizable_key_without_any_volume, 3, 3, 2, 0, LINEARIZABLE, ALL_ABSENT | ACCEPTS)       \
    X(an_ordinary_lock_without_any_volume, 3, 3, 2, 0, ORDINARY, ALL_ABSENT | ACCEPTS)             \
    X(a_linearizable_key_on_one_replica_that_moves, 3, 1, 1, 2, LINEARIZABLE, MOVES)               \
    X(a_plain_write_on_one_replica_that_moves, 3, 1, 1, 2, PLAIN, MOVES)                           \
    X(a_plain_write_on_two_replicas_that_moves, 3, 2, 2, 1, PLAIN, MOVES)                          \
    X(a_linearizable_key_on_three_replicas_that_moves, 4, 3, 2, 1, LINEARIZABLE, MOVES)            \
    X(an_ordinary_lock_on_three_replicas_that_moves, 4, 3, 2, 1, ORDINARY, MOVES)                  \
    X(a_plain_write_on_three_replicas_that_moves, 4, 3, 2, 1, PLAIN, MOVES)

#define AS_TEST(name, ...)                                                                         \
    static void name(void **state) {                                                               \
        (void)state;                                                                               \
        try_all_histories((struct shape){__VA_ARGS__});                                            \
    }
HISTORIES(AS_TEST)

/* TIER push */
int main(int count, char **words) {
#define AS_ENTRY(name, ...) cmocka_unit_test(name),
    const struct CMUnitTest tests[] = {HISTORIES(AS_ENTRY)};
    faults_asked = count > 1 ? (uint8_t)strtoul(words[1], NULL, 10) : 0;
    if (count > 2)
        cmocka_set_test_filter(words[2]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
