/* tradeoff_advice: which setting to choose. A scenario with keyspaces gets advice on each of them,
 * and any other on three common uses.
 *
 *     A shopping cart
 *       Setting: N=3 R=2 W=2
 *       Need: ...
 *       Cost: 3 times the data on disk, 700 B of traffic per request.
 */
#ifndef DUNLIN_REPORTS_TRADEOFF_ADVICE_H
#define DUNLIN_REPORTS_TRADEOFF_ADVICE_H

#include "reports/tradeoff/tradeoff.h"

#define TRADEOFF_TOO_FEW "There are too few samples. Let it run longer, or lengthen the faults."

enum advice_form { ADVICE_HTML, ADVICE_LINES };
void tradeoff_append_advice(const struct tradeoff *tradeoff, enum advice_form form,
                            struct buffer *to);
/* With one N, R and W, a strict keyspace has other latencies than a plain one. */
enum keyspace_kind { KEYSPACE_PLAIN, KEYSPACE_STRICT, KEYSPACE_KINDS };
/* What the advice makes of the setting in this kind of keyspace, for the plot and the grids:
 * "cart + sessions", "in use", or nothing. These are never the user's words, so they need no
 * quoting. */
void tradeoff_append_mark(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                          enum keyspace_kind kind, struct buffer *to);

/* For two settings that cost the same: whether `row` is clearly quicker, or is the plainer choice
 * if their intervals overlap. */
bool tradeoff_prefers(const struct tradeoff_row *row, const struct tradeoff_row *other,
                      bool is_strict);

/* Advice on one use or keyspace, as plain text. The first part is the setting. */
enum { ADVICE_PARTS_MAX = 5 };
struct advice {
    struct buffer subject;
    const char *headings[ADVICE_PARTS_MAX];
    struct buffer texts[ADVICE_PARTS_MAX];
    uint32_t count;
};
/* Returns the new part's text. */
struct buffer *advice_add(struct advice *advice, const char *heading);

enum { USE_CART, USE_SESSIONS, USE_ORDERS, TRADEOFF_USES };
/* The cheapest setting that meets the use's need: the least disk space, then the least traffic,
 * then the least latency. Null when no measured setting gives the use's guarantee. */
const struct tradeoff_row *tradeoff_choose(const struct tradeoff *tradeoff, uint32_t use);
void tradeoff_advise_on_use(const struct tradeoff *tradeoff, uint32_t use, struct advice *advice);
void tradeoff_append_uses_of(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                             enum keyspace_kind kind, struct buffer *to);
/* The chosen settings as a node's file has them. */
void tradeoff_append_keyspaces(const struct tradeoff *tradeoff, struct buffer *to);

#endif
