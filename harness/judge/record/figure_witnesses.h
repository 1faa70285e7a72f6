/* figure_witnesses: for a metric, one of the operations that it has counted. The story of a broken
 * bound tells of that operation.
 *
 *     figure_witness_offer(history, (struct witness){FIGURE_LOCKS_HELD_TWICE, client, ...});
 *     const struct witness *witness = figure_witness_find(history, figure, "readers");
 */
#ifndef DUNLIN_HARNESS_FIGURE_WITNESSES_H
#define DUNLIN_HARNESS_FIGURE_WITNESSES_H

#include "harness/judge/record/key_promises.h"

struct witness {
    enum figure figure;
    uint32_t client;
    uint32_t write; /* The write that was counted, or the one that `finding` names; 0: none. */
    uint32_t rival; /* The write that it conflicts with; 0: none. */
    uint64_t at;    /* When it was counted; 0: at the end of the run. */
    uint64_t rank;  /* Of several, the first with the highest rank is kept. */
    /* For a read, its key and what it did, such as "missed". Null if a write was counted. */
    const char *finding;
    uint32_t key;
    const char *loss;    /* What has destroyed the write, or copies of it. It may be null. */
    enum quorum_gap gap; /* What else lets that read miss it. */
};

/* This is a list (list.h). */
struct witnesses {
    struct witness *items;
    uint32_t count, capacity;
};

struct figure_witnesses *figure_witnesses_create(void);
void figure_witnesses_destroy(struct figure_witnesses *witnesses);

static inline struct witness witness_of_read(const struct read_record *read, enum figure figure,
                                             const char *finding, uint32_t write,
                                             struct instant now) {
    return (struct witness){.figure = figure,
                            .client = read->client,
                            .write = write,
                            .at = now.nanoseconds,
                            .finding = finding,
                            .key = read->key};
}

void figure_witness_offer(struct history *history, struct witness witness);
/* Both also change the metric: they add 1 to it, or raise it to the value. */
void figure_witness_count(struct history *history, struct witness witness);
void figure_witness_raise(struct history *history, struct witness witness, uint64_t value);
/* Finds a witness of this group of clients, or of any if the name is empty. Null: there is none. */
const struct witness *figure_witness_find(const struct history *history, enum figure figure,
                                          const char *group);
/* Every stale read, lost write and lost delete, if the history keeps a log. */
const struct witnesses *figure_witness_harms(const struct history *history);

/* The metric has counted the connection's latest operation. The history must keep a log. */
void figure_witness_note_operation(struct history *history, enum figure figure,
                                   uint32_t connection);
/* The first of those in this group of clients. Null: there is none. */
const struct logged_operation *figure_witness_operation(const struct history *history,
                                                        enum figure figure, uint32_t group);

#endif
