#include "harness/judge/record/figure_witnesses.h"

#include "engine/base/list.h"

/* This is a list (list.h), with one witness for each metric and group of clients. */
struct figure_witnesses {
    struct witness *items;
    uint32_t count, capacity;
};

struct figure_witnesses *figure_witnesses_create(void) {
    return memory_allocate_zeroed(1, sizeof(struct figure_witnesses));
}

void figure_witnesses_destroy(struct figure_witnesses *witnesses) {
    LIST_DEINIT(witnesses);
    memory_release(witnesses);
}

void figure_witness_offer(struct history *history, struct witness witness) {
    struct figure_witnesses *witnesses = history->figure_witnesses;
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
    for (uint32_t i = 0; i < history->figure_witnesses->count; i++) {
        const struct witness *one = &history->figure_witnesses->items[i];
        const char *name = history->scenario->groups[history->client_group[one->client]].name;
        if (one->figure == figure && (group[0] == 0 || strcmp(name, group) == 0) &&
            (best == NULL || one->rank > best->rank))
            best = one;
    }
    return best;
}
