/* exchange_terms: what an anti-entropy session may store, and what it proves when it completes.
 *
 *     purpose         stores   proves
 *     COMPARES_ALL    yes      this node has all that the peer had, so the GC watermark may rise
 *     COMPARES_SOME   yes      the same of some trees
 *     CATCHES_UP      yes      the same of the trees that this node lacks, or needs for a move
 *     ONLY_GIVES      no       the peer was offered all that this node has of those trees
 *
 * Invariant: between two beginnings, a session's purpose only gets weaker. A session that stores
 * nothing proves nothing about this node's data. This module knows no node, store or message.
 *
 *     exchange_terms_begin(&terms, is_behind);
 *     exchange_terms_leave_out_trees(&terms);
 *     if (exchange_terms_stores(&terms)) ...
 */
#ifndef DUNLIN_NODE_EXCHANGE_TERMS_H
#define DUNLIN_NODE_EXCHANGE_TERMS_H

#include "engine/base/units.h"

enum exchange_purpose {
    EXCHANGE_COMPARES_SOME,
    EXCHANGE_COMPARES_ALL,
    EXCHANGE_CATCHES_UP,
    EXCHANGE_ONLY_GIVES,
};

/* What is known about space outlasts a session. */
struct exchange_terms {
    enum exchange_purpose purpose;
    bool peer_is_full; /* The peer had no space for the last entries that it was sent. */
    bool was_full;     /* nor had this node, for the last one that it got */
    bool has_fetched;  /* in this session */
    uint8_t refusals;  /* Sessions in a row in which the peer has refused entries. */
};

void exchange_terms_begin(struct exchange_terms *terms, bool is_behind);
/* The session will not compare every tree that the two nodes share. */
void exchange_terms_leave_out_trees(struct exchange_terms *terms);
/* A full node owes this session only for a move, which must not need space on it. */
void exchange_terms_give_only(struct exchange_terms *terms);

/* Whether this node or a move waits for the session. */
bool exchange_terms_is_urgent(const struct exchange_terms *terms);
bool exchange_terms_stores(const struct exchange_terms *terms);
bool exchange_terms_covers_all(const struct exchange_terms *terms);

/* Whether the session goes on although the peer has refused entries for lack of space. */
bool exchange_terms_outlasts_refusal(const struct exchange_terms *terms);
/* Whether the session sends, or fetches, one entry at a time to find out if there is space
 * again. */
bool exchange_terms_probes_peer(const struct exchange_terms *terms);
bool exchange_terms_probes_self(const struct exchange_terms *terms);
void exchange_terms_note_refusal(struct exchange_terms *terms);
/* The time that a peer gets on top of any pause, if it keeps refusing entries. */
struct duration exchange_terms_backoff(const struct exchange_terms *terms);
/* The pause before a failed urgent session is tried again. */
struct duration exchange_terms_retry(const struct exchange_terms *terms);

#endif
