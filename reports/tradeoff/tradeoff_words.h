/* tradeoff_words: a row's name, figures and guarantees as plain text. The terminal and the page
 * both show these words.
 *
 *     tradeoff_append_full_name(tradeoff, row, &text);    // N=3 R=2 W=2, sloppy: false
 *     tradeoff_append_guarantees(tradeoff, row, &text);   // A read sees every ...
 */
#ifndef DUNLIN_REPORTS_TRADEOFF_WORDS_H
#define DUNLIN_REPORTS_TRADEOFF_WORDS_H

#include "reports/tradeoff/tradeoff.h"

/* As a node's file says it: "sloppy: false". */
extern const char *const MODE_TEXTS[MODES];

/* Has the form of tradeoff_append_name() and most functions below. */
typedef void row_writer(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                        struct buffer *to);

/* "R=2 W=2", and with N where settings differ in it. */
void tradeoff_append_name(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                          struct buffer *to);
void tradeoff_append_full_name(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                               struct buffer *to);
/* What holds whatever the measurements say, and what can go wrong. */
void tradeoff_append_guarantees(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                                struct buffer *to);
/* Why settings are ruled out: "linearizable: true refuses the clients' DSET"; or nothing. */
void tradeoff_append_refusals(const struct tradeoff *tradeoff, struct buffer *to);
/* Latency and staleness without faults, and then a sentence for each fault. */
void tradeoff_append_measured(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                              struct buffer *to);
void tradeoff_append_cost(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                          struct buffer *to);
/* Which setting beats this one, and in what; or that none does. */
void tradeoff_append_beaten(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                            struct buffer *to);
/* What the row reaches of a clause: "99.2 % (98.7 % to 99.5 %)". Nothing for a guarantee. */
void tradeoff_append_reached(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                             uint32_t clause, struct buffer *to);
/* "default", "carts (cart:*)" */
void tradeoff_append_keyspace_name(const struct keyspace_config *keyspace, struct buffer *to);

/* "0.70 ms"; "99.8 %", rounded down; or "unknown". */
void tradeoff_append_time(struct buffer *to, double nanoseconds);
void tradeoff_append_share(struct buffer *to, double share);
/* A time, or "at once". */
void tradeoff_append_staleness(struct buffer *to, double nanoseconds);

#endif
