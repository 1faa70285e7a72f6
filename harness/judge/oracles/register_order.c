#include "harness/judge/oracles/register_order.h"

#include "engine/base/check.h"
#include "engine/base/min_max.h"

#include <stdlib.h>

struct register_operation {
    uint32_t from, until;
    uint32_t value; /* 0: absent, as at the beginning */
    bool writes;
};

/* All operations with one value, or a single one that deletes or gives nothing. */
struct span {
    uint32_t known; /* the first end: from here on the value has been there */
    uint32_t asked; /* the last beginning: the value is there, or comes */
    uint32_t value;
    uint32_t asked_before; /* the greatest `asked` of this value and those known before it */
    bool deletes;
};

struct judgement {
    struct span *values, *absences; /* in the order of `known`; absences: deletes and reads */
    uint32_t value_count, absence_count;
    uint32_t *holders; /* values that hold the register for longer than a moment */
    uint32_t holder_count;
    struct order_conflict *conflict;
};

static int compare_operations(const void *left, const void *right) {
    const struct register_operation *a = left, *b = right;
    if (a->value != b->value)
        return a->value < b->value ? -1 : 1;
    return (a->from > b->from) - (a->from < b->from);
}

static int compare_spans(const void *left, const void *right) {
    const struct span *a = left, *b = right;
    return (a->known > b->known) - (a->known < b->known);
}

static bool refuse(struct judgement *judgement, const struct order_conflict *conflict) {
    *judgement->conflict = *conflict;
    return false;
}

/* --- spans ------------------------------------------------------------------------------------ */

static const struct register_operation *find_write(const struct register_operation *operations,
                                                   uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        if (operations[i].writes)
            return &operations[i];
    }
    return NULL;
}

static void add_span(struct judgement *judgement, uint32_t value, uint32_t known, uint32_t asked) {
    /* A write in doubt that nobody read need not have happened. */
    if (known != ORDER_IN_DOUBT)
        judgement->values[judgement->value_count++] =
            (struct span){.known = known, .asked = asked, .value = value};
}

/* Takes the operations with one value together. False when a read ended before the write began. */
static bool add_value(struct judgement *judgement, const struct register_operation *operations,
                      uint32_t count) {
    const struct register_operation *write = find_write(operations, count);
    uint32_t known = ORDER_IN_DOUBT, asked = 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct register_operation *operation = &operations[i];
        if (write == NULL || operation->until < write->from)
            return refuse(judgement, &(struct order_conflict){.kind = CONFLICT_EARLY,
                                                              .value = operation->value,
                                                              .known = operation->until,
                                                              .asked = operation->from});
        known = min_u32(operation->until, known);
        asked = max_u32(operation->from, asked);
    }
    add_span(judgement, write->value, known, asked);
    return true;
}

static bool gather_spans(struct judgement *judgement, struct register_operation *operations,
                         uint32_t count) {
    qsort(operations, count, sizeof *operations, compare_operations);
    uint32_t next = 0;
    for (; next < count && operations[next].value == 0; next++) {
        const struct register_operation *operation = &operations[next];
        judgement->absences[judgement->absence_count++] = (struct span){
            .known = operation->until, .asked = operation->from, .deletes = operation->writes};
    }
    while (next < count) {
        uint32_t end = next + 1;
        while (end < count && operations[end].value == operations[next].value)
            end++;
        if (!add_value(judgement, &operations[next], end - next))
            return false;
        next = end;
    }
    qsort(judgement->values, judgement->value_count, sizeof *judgement->values, compare_spans);
    qsort(judgement->absences, judgement->absence_count, sizeof *judgement->absences,
          compare_spans);
    return true;
}

/* --- values against each other ---------------------------------------------------------------- */

/* The value that holds the register at this place, or had it last; null: none before. */
static const struct span *holder_at(const struct judgement *judgement, uint32_t place) {
    uint32_t low = 0, high = judgement->holder_count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (judgement->values[judgement->holders[middle]].known <= place)
            low = middle + 1;
        else
            high = middle;
    }
    return low == 0 ? NULL : &judgement->values[judgement->holders[low - 1]];
}

/* Whether another value holds the register for as long as the span could stand. */
static bool fits(struct judgement *judgement, const struct span *span) {
    const struct span *holder = holder_at(judgement, span->known);
    if (holder == NULL || holder->asked < span->known || span->asked < holder->known)
        return true;
    return refuse(judgement, &(struct order_conflict){.kind = CONFLICT_BETWEEN,
                                                      .value = holder->value,
                                                      .other = span->value,
                                                      .known = holder->known,
                                                      .asked = holder->asked});
}

static bool values_have_order(struct judgement *judgement) {
    uint32_t asked = 0;
    for (uint32_t i = 0; i < judgement->value_count; i++) {
        struct span *span = &judgement->values[i];
        if (!fits(judgement, span))
            return false;
        if (span->known < span->asked)
            judgement->holders[judgement->holder_count++] = i;
        asked = span->asked > asked ? span->asked : asked;
        span->asked_before = asked;
    }
    return true;
}

/* --- absence ---------------------------------------------------------------------------------- */

/* Where an absence can stand: after the place `first`, before the place `last`, and never while a
 * value holds the register. */
struct window {
    uint32_t first, last;
};

static struct window window_of(const struct judgement *judgement, const struct span *span) {
    struct window window = {span->asked, span->known};
    const struct span *holder = holder_at(judgement, window.first);
    if (holder != NULL && window.first < holder->asked)
        window.first = holder->asked;
    holder = holder_at(judgement, window.last);
    if (holder != NULL && window.last < holder->asked)
        window.last = holder->known;
    return window;
}

/* The last of the values that were there before this place; null: none was. */
static const struct span *value_before(const struct judgement *judgement, uint32_t place) {
    uint32_t low = 0, high = judgement->value_count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (judgement->values[middle].known <= place)
            low = middle + 1;
        else
            high = middle;
    }
    return low == 0 ? NULL : &judgement->values[low - 1];
}

struct wanted {
    uint32_t after, before; /* a delete must stand between these places */
    const struct span *value;
};

static int compare_wanted(const void *left, const void *right) {
    const struct wanted *a = left, *b = right;
    return (a->before > b->before) - (a->before < b->before);
}

static int compare_windows(const void *left, const void *right) {
    const struct window *a = left, *b = right;
    return (a->first > b->first) - (a->first < b->first);
}

/* Deletes that could stand at the present place. */
struct supply {
    struct window *deletes; /* in the order of `first`; those before `next` have begun */
    uint32_t count, next;
    struct window *open;
    uint32_t open_count;
    uint32_t latest; /* the last one stands right before this place; 0: none does yet */
};

/* Every delete that has to end before this place stands at its end: no later place is left, and an
 * earlier one would serve fewer reads. */
static void move_on(struct supply *supply, uint32_t place) {
    while (supply->next < supply->count && supply->deletes[supply->next].first < place)
        supply->open[supply->open_count++] = supply->deletes[supply->next++];
    uint32_t kept = 0;
    for (uint32_t i = 0; i < supply->open_count; i++) {
        if (supply->open[i].last > place)
            supply->open[kept++] = supply->open[i];
        else if (supply->open[i].last > supply->latest)
            supply->latest = supply->open[i].last;
    }
    supply->open_count = kept;
}

/* Lets the delete that has to end first stand here. False when there is none. */
static bool use_one(struct supply *supply, uint32_t place) {
    uint32_t chosen = 0;
    if (supply->open_count == 0)
        return false;
    for (uint32_t i = 1; i < supply->open_count; i++) {
        if (supply->open[i].last < supply->open[chosen].last)
            chosen = i;
    }
    supply->open[chosen] = supply->open[--supply->open_count];
    supply->latest = place;
    return true;
}

static bool deletes_suffice(struct judgement *judgement, struct supply *supply,
                            struct wanted *wanted, uint32_t count) {
    qsort(supply->deletes, supply->count, sizeof *supply->deletes, compare_windows);
    qsort(wanted, count, sizeof *wanted, compare_wanted);
    for (uint32_t i = 0; i < count; i++) {
        move_on(supply, wanted[i].before);
        if (supply->latest > wanted[i].after || use_one(supply, wanted[i].before))
            continue;
        return refuse(judgement, &(struct order_conflict){.kind = CONFLICT_ABSENT,
                                                          .value = wanted[i].value->value,
                                                          .known = wanted[i].value->known,
                                                          .asked = wanted[i].before});
    }
    return true;
}

static bool absences_have_order(struct judgement *judgement) {
    uint32_t count = judgement->absence_count, wanted_count = 0;
    struct supply supply = {.deletes = calloc(count + 1, sizeof *supply.deletes),
                            .open = calloc(count + 1, sizeof *supply.open)};
    struct wanted *wanted = calloc(count + 1, sizeof *wanted);
    CHECK(supply.deletes != NULL && supply.open != NULL && wanted != NULL);
    bool has_order = true;
    for (uint32_t i = 0; i < count && has_order; i++) {
        const struct span *span = &judgement->absences[i];
        has_order = fits(judgement, span);
        struct window window = window_of(judgement, span);
        const struct span *value = value_before(judgement, window.first);
        if (span->deletes)
            supply.deletes[supply.count++] = window;
        else if (value != NULL)
            wanted[wanted_count++] = (struct wanted){value->asked_before, window.last, value};
    }
    has_order = has_order && deletes_suffice(judgement, &supply, wanted, wanted_count);
    free(supply.deletes);
    free(supply.open);
    free(wanted);
    return has_order;
}

/* --- commands --------------------------------------------------------------------------------- */

static bool is_plain(const struct shown *value) {
    return !value->is_number && value->exists == (value->write != 0);
}

bool register_takes(const struct ordered_command *commands, uint32_t count) {
    for (const struct ordered_command *command = commands; command < commands + count; command++) {
        bool reads = command->effect == KEEPS_VALUE && command->need == NEEDS_VALUE &&
                     is_plain(&command->found) && command->until != ORDER_IN_DOUBT;
        bool writes = command->effect == LEAVES_VALUE && command->need == NEEDS_NOTHING &&
                      is_plain(&command->left) && command->lapses_at == 0;
        if (!(reads || writes) || command->deadline_need != ANY_DEADLINE ||
            command->deadline_effect == SETS_DEADLINE)
            return false;
    }
    return true;
}

bool register_has_order(const struct ordered_command *commands, uint32_t count,
                        struct order_conflict *conflict) {
    struct register_operation *operations = calloc(count + 1, sizeof *operations);
    struct judgement judgement = {.values = calloc(count + 1, sizeof *judgement.values),
                                  .absences = calloc(count + 1, sizeof *judgement.absences),
                                  .holders = calloc(count + 1, sizeof *judgement.holders),
                                  .conflict = conflict};
    CHECK(operations != NULL && judgement.values != NULL && judgement.absences != NULL &&
          judgement.holders != NULL);
    for (uint32_t i = 0; i < count; i++) {
        const struct ordered_command *command = &commands[i];
        bool writes = command->effect == LEAVES_VALUE;
        operations[i] = (struct register_operation){
            command->from, command->until, writes ? command->left.write : command->found.write,
            writes};
    }
    bool has_order = gather_spans(&judgement, operations, count) && values_have_order(&judgement) &&
                     absences_have_order(&judgement);
    for (uint32_t i = 0; !has_order && i < count; i++) {
        if (commands[i].from == conflict->asked || commands[i].until == conflict->asked)
            conflict->culprit = i;
    }
    free(operations);
    free(judgement.values);
    free(judgement.absences);
    free(judgement.holders);
    return has_order;
}
