/* subject: what a story follows: the writes, key and node of the violation (violation.h), and the
 * writes that explain them.
 */
#ifndef DUNLIN_HARNESS_SUBJECT_H
#define DUNLIN_HARNESS_SUBJECT_H

#include "harness/explain/recording.h"
#include "harness/judge/record/figure_witnesses.h"

enum { SUBJECT_IDS_MAX = 8 };

struct subject {
    uint32_t key;       /* KEY_NONE: the verdict is about no key */
    uint32_t partition; /* that the violation names, or else the key's; as facts have it */
    uint32_t node;      /* that the violation names; else HOST_NONE */
    uint64_t since;     /* when the first of the writes was begun; 0: none is named */
    uint64_t until;     /* the violation, or the case that stands for a broken bound */
    const struct witness *counted; /* that case; null: there is none */
    const struct witness *harm;    /* the same, or the stale read of the verdict; null: none */
    uint32_t clock_winner;         /* to which the harm's write loses by a clock; 0: none */
    uint32_t id_count;
    uint32_t ids[SUBJECT_IDS_MAX];
};

struct subject subject_of(const struct recording *recording);
/* Whatever the verdict is. The subject borrows the witness. */
struct subject subject_of_witness(const struct recording *recording, const struct witness *witness);
/* Nothing happens when it has so many already. */
void subject_add(struct subject *subject, const struct history *history, uint32_t id);
/* Adds the writes with which the writers had got their contexts: each one's last of the key, if the
 * subject's first write had begun by then. */
void subject_add_contexts(struct subject *subject, const struct history *history);
/* Adds the writes that first took the place of this one on some node. */
void subject_add_successors(struct subject *subject, const struct recording *recording,
                            uint32_t id);
/* 0 unless the verdict is that last-write-wins has discarded one. */
uint32_t subject_discarded_write(const struct subject *subject, const struct recording *recording);
/* Whether the fact is the read that stands for a broken bound. */
bool subject_counts_read(const struct subject *subject, const struct fact *fact);
bool subject_has(const struct subject *subject, uint32_t id);
/* Whether the fact names one of the subject's writes. */
bool subject_meets(const struct subject *subject, const struct recording *recording,
                   const struct fact *fact);
/* Whether the fact is about a key of another partition. */
bool subject_excludes(const struct subject *subject, const struct recording *recording,
                      const struct fact *fact);

#endif
