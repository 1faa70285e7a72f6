#include "harness/judge/record/figure_witnesses.h"

#include "engine/base/list.h"

struct figure_witnesses {
    struct witnesses best; /* one for each metric and group of clients */
    struct witnesses harms;
    uint32_t operations[FIGURE_COUNT][SCENARIO_GROUPS_MAX]; /* a place in the log, plus one */
};

struct figure_witnesses *figure_witnesses_create(void) {
    return memory_allocate_zeroed(1, sizeof(struct figure_witnesses));
}

void figure_witnesses_destroy(struct figure_witnesses *witnesses) {
    LIST_DEINIT(&witnesses->best);
    LIST_DEINIT(&witnesses->harms);
    memory_release(witnesses);
}

static bool is_harm(enum figure figure) {
    return figure == FIGURE_STALE_READS || figure == FIGURE_WRITES_LOST ||
           figure == FIGURE_DELETES_LOST_EXCUSED;
}

void figure_witness_offer(struct history *history, struct witness witness) {
    struct witnesses *witnesses = &history->figure_witnesses->best;
    if (history->log != NULL && is_harm(witness.figure))
        *LIST_ADD(&history->figure_witnesses->harms) = witness;
    for (uint32_t i = 0; i < witnesses->count; i++) {
        struct witness *kept = &witnesses->items[i];
        if (kept->figure != witness.figure ||
            history->client_group[kept->client] != history->client_group[witness.client])
            continue;
        if (witness.rank > kept->rank)
            *kept = witness;
        return;
    }
    *LIST_ADD(witnesses) = witness;
}

void figure_witness_count(struct history *history, struct witness witness) {
    history_count(history, witness.client, witness.figure, 1);
    figure_witness_offer(history, witness);
}

void figure_witness_raise(struct history *history, struct witness witness, uint64_t value) {
    history_raise(history, witness.client, witness.figure, value);
    witness.rank = value;
    figure_witness_offer(history, witness);
}

const struct witness *figure_witness_find(const struct history *history, enum figure figure,
                                          const char *group) {
    const struct witness *best = NULL;
    for (uint32_t i = 0; i < history->figure_witnesses->best.count; i++) {
        const struct witness *one = &history->figure_witnesses->best.items[i];
        const char *name = history->scenario->groups[history->client_group[one->client]].name;
        if (one->figure == figure && (group[0] == 0 || strcmp(name, group) == 0) &&
            (best == NULL || one->rank > best->rank))
            best = one;
    }
    return best;
}

const struct witnesses *figure_witness_harms(const struct history *history) {
    return &history->figure_witnesses->harms;
}

void figure_witness_note_operation(struct history *history, enum figure figure,
                                   uint32_t connection) {
    uint32_t group = history->client_group[connection];
    uint32_t *first = &history->figure_witnesses->operations[figure][group];
    uint32_t latest = history->log->latest[connection];
    /* A program's commands are not in the log. */
    if (*first == 0 && latest < history->log->count &&
        history->log->operations[latest].connection == connection)
        *first = latest + 1;
}

const struct logged_operation *figure_witness_operation(const struct history *history,
                                                        enum figure figure, uint32_t group) {
    uint32_t first = history->figure_witnesses->operations[figure][group];
    return first == 0 ? NULL : &history->log->operations[first - 1];
}
