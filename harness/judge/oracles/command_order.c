#include "harness/judge/oracles/command_model.h"

#include "engine/base/hash.h"
#include "engine/base/id_map.h"
#include "harness/judge/oracles/register_order.h"

#include <stdlib.h>

enum { UNDER_WAY_MAX = 64, SITUATIONS_MAX = 1 << 17 };

enum moment_kind { MOMENT_BEGINS, MOMENT_ENDS, MOMENT_LAPSES };

struct moment {
    uint64_t place;
    uint32_t command;
    enum moment_kind kind;
};

/* A set of situations. Of two that differ only in the writes in doubt that they have used up, it
 * takes the second only if that has used fewer of some kind. */
struct situation_set {
    struct situations all;
    LIST_OF(uint32_t) similar; /* for each: the one before with the same hash, plus one */
    struct id_map last;        /* from a hash to an index plus one, as a pointer */
};

struct search {
    const struct ordered_command *under_way[UNDER_WAY_MAX];
    uint64_t taken; /* a bit for each of these */
    struct doubts doubts;
    struct situations possible;
};

/* --- sets ------------------------------------------------------------------------------------- */

static uint64_t hash_of(const struct key_situation *situation) {
    uint64_t hash = hash_mix(situation->value.write, (uint64_t)situation->value.sum);
    hash = hash_mix(hash, (uint64_t)situation->dating << 1 | situation->value.exists);
    return hash_mix(hash_mix(hash, situation->expiry.from), situation->done);
}

static bool is_as_good(const struct key_situation *left, const struct key_situation *right) {
    for (uint32_t kind = 0; kind < DOUBTS; kind++) {
        if (left->used[kind] > right->used[kind])
            return false;
    }
    return shown_equals(&left->value, &right->value) && left->dating == right->dating &&
           left->expiry.from == right->expiry.from && left->expiry.by == right->expiry.by &&
           left->done == right->done && (right->watchers & ~left->watchers) == 0;
}

static void set_add(struct situation_set *set, const struct key_situation *situation) {
    uint64_t hash = hash_of(situation);
    uint32_t last = (uint32_t)(uintptr_t)id_map_get(&set->last, hash);
    CHECK(last <= set->similar.count);
    for (uint32_t at = last; at != 0; at = set->similar.items[at - 1]) {
        if (is_as_good(&set->all.items[at - 1], situation))
            return;
    }
    *LIST_ADD(&set->all) = *situation;
    *LIST_ADD(&set->similar) = last;
    id_map_put(&set->last, hash, (void *)(uintptr_t)set->all.count); // NOLINT(*-int-to-ptr)
}

/* Whether none that came later is as good. */
static bool set_needs(const struct situation_set *set, uint32_t index) {
    const struct key_situation *situation = &set->all.items[index];
    uint32_t at = (uint32_t)(uintptr_t)id_map_get(&set->last, hash_of(situation));
    while (at != index + 1 && !is_as_good(&set->all.items[at - 1], situation))
        at = set->similar.items[at - 1];
    return at == index + 1;
}

static void set_deinit(struct situation_set *set) {
    LIST_DEINIT(&set->all);
    LIST_DEINIT(&set->similar);
    id_map_deinit(&set->last);
}

/* --- the search ------------------------------------------------------------------------------- */

static uint32_t first_of(uint64_t bits) {
    return (uint32_t)__builtin_ctzll(bits);
}

/* A read that fits loses nothing by taking its turn at once. */
static void add_with_reads(const struct search *search, struct situation_set *set,
                           struct key_situation situation) {
    for (uint64_t left = search->taken & ~situation.done; left != 0; left &= left - 1) {
        if (model_only_reads(&situation, search->under_way[first_of(left)]))
            situation.done |= left & (0 - left);
    }
    set_add(set, &situation);
}

static void add_successors(const struct search *search, struct situation_set *set,
                           struct key_situation situation) {
    struct situations results = {0};
    for (uint64_t left = search->taken & ~situation.done; left != 0; left &= left - 1) {
        results.count = 0;
        model_run(&search->doubts, &situation, search->under_way[first_of(left)], &results);
        for (uint32_t i = 0; i < results.count; i++) {
            results.items[i].done |= left & (0 - left);
            add_with_reads(search, set, results.items[i]);
        }
    }
    LIST_DEINIT(&results);
}

/* The command in this slot has had its turn by now, and any of the others may have come before. */
static enum order_verdict end_command(struct search *search, uint32_t slot) {
    uint64_t bit = (uint64_t)1 << slot;
    struct situation_set set = {0};
    for (uint32_t i = 0; i < search->possible.count; i++)
        add_with_reads(search, &set, search->possible.items[i]);
    for (uint32_t i = 0; i < set.all.count && set.all.count < SITUATIONS_MAX; i++) {
        if ((set.all.items[i].done & bit) == 0)
            add_successors(search, &set, set.all.items[i]);
    }
    bool is_undecided = set.all.count >= SITUATIONS_MAX;
    search->possible.count = 0;
    for (uint32_t i = 0; !is_undecided && i < set.all.count; i++) {
        if ((set.all.items[i].done & bit) == 0 || !set_needs(&set, i))
            continue;
        struct key_situation *kept = LIST_ADD(&search->possible);
        *kept = set.all.items[i];
        kept->done &= ~bit;
    }
    search->taken &= ~bit;
    set_deinit(&set);
    return is_undecided ? ORDER_UNDECIDED : search->possible.count > 0 ? ORDER_FOUND : ORDER_NONE;
}

static enum order_verdict take_moment(struct search *search, const struct ordered_command *command,
                                      enum moment_kind kind) {
    if (command->until == ORDER_IN_DOUBT) {
        if (kind == MOMENT_LAPSES)
            doubts_lapse(&search->doubts, command, &search->possible);
        else
            doubts_add(&search->doubts, command);
        return ORDER_FOUND;
    }
    if (kind == MOMENT_ENDS) {
        uint32_t slot = 0;
        while (search->under_way[slot] != command)
            slot++;
        return end_command(search, slot);
    }
    if (search->taken == UINT64_MAX)
        return ORDER_UNDECIDED;
    uint32_t slot = first_of(~search->taken);
    search->under_way[slot] = command;
    search->taken |= (uint64_t)1 << slot;
    return ORDER_FOUND;
}

/* --- before it -------------------------------------------------------------------------------- */

/* A write in doubt whose value was found ends with the first command that has found it. */
static void end_seen_writes(struct ordered_command *commands, uint32_t count) {
    struct id_map in_doubt = {0};
    for (struct ordered_command *command = commands; command < commands + count; command++) {
        if (command->until == ORDER_IN_DOUBT && command->left.write != 0)
            id_map_put(&in_doubt, command->left.write, command);
    }
    /* Backwards, because such a write may have found another one. */
    for (uint32_t i = count; i-- > 0;) {
        const struct ordered_command *seer = &commands[i];
        struct ordered_command *write = id_map_get(&in_doubt, seer->found.write);
        bool has_seen = seer->need == NEEDS_VALUE || seer->need == NEEDS_SUMMAND;
        if (write != NULL && has_seen && seer->until < write->until && seer->until > write->from) {
            write->until = seer->until;
            write->ended = seer->ended;
        }
    }
    id_map_deinit(&in_doubt);
}

static int compare_moments(const void *left, const void *right) {
    const struct moment *one = left, *other = right;
    if (one->place != other->place)
        return one->place < other->place ? -1 : 1;
    if ((one->kind == MOMENT_LAPSES) != (other->kind == MOMENT_LAPSES))
        return one->kind == MOMENT_LAPSES ? 1 : -1;
    return (one->command > other->command) - (one->command < other->command);
}

enum order_verdict command_order_find(struct ordered_command *commands, uint32_t count,
                                      struct order_conflict *conflict) {
    if (register_takes(commands, count))
        return register_has_order(commands, count, conflict) ? ORDER_FOUND : ORDER_NONE;
    end_seen_writes(commands, count);
    LIST_OF(struct moment) moments = {0};
    for (uint32_t i = 0; i < count; i++) {
        *LIST_ADD(&moments) = (struct moment){commands[i].from, i, MOMENT_BEGINS};
        if (commands[i].until != ORDER_IN_DOUBT)
            *LIST_ADD(&moments) = (struct moment){commands[i].until, i, MOMENT_ENDS};
        else if (commands[i].lapses_at != 0)
            *LIST_ADD(&moments) = (struct moment){commands[i].lapses_at, i, MOMENT_LAPSES};
    }
    if (moments.count > 0)
        qsort(moments.items, moments.count, sizeof *moments.items, compare_moments);
    struct search search = {0};
    *LIST_ADD(&search.possible) = (struct key_situation){0};
    enum order_verdict verdict = ORDER_FOUND;
    for (uint32_t i = 0; i < moments.count && verdict == ORDER_FOUND; i++) {
        *conflict = (struct order_conflict){.culprit = moments.items[i].command};
        verdict = take_moment(&search, &commands[conflict->culprit], moments.items[i].kind);
    }
    LIST_DEINIT(&moments);
    LIST_DEINIT(&search.possible);
    doubts_deinit(&search.doubts);
    return verdict;
}
