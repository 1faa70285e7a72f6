/* key_promises: which guarantees hold for one read and one write of a key.
 *
 * That depends on the key's keyspace, in each form that the cluster has been given so far; on the
 * quorums that the two requests named; and in a sloppy keyspace on whether a fallback took part in
 * either. What faults have destroyed is a question to truth.h.
 *
 *     if (promises_fresh_read(history, read, id) && !truth_may_miss(history, id, ...))
 *         history_fail(...);
 */
#ifndef DUNLIN_HARNESS_KEY_PROMISES_H
#define DUNLIN_HARNESS_KEY_PROMISES_H

#include "harness/judge/history.h"

/* Why the quorums of a read and a write need not share a node. */
enum quorum_gap {
    GAP_NONE,
    GAP_SMALL_QUORUMS, /* R + W <= N */
    GAP_NAMED_QUORUM,  /* a request has named a smaller one than its keyspace has */
    GAP_LOCAL_READ,
    GAP_FALLBACK,
};

/* An operator asks for other keyspaces, or a node gets other settings. */
void promises_note_settings(struct history *history, const struct scenario_cluster *cluster,
                            struct instant now);

/* Whether the read must see the write, if the write was acknowledged before. */
bool promises_fresh_read(const struct history *history, const struct read_record *read,
                         uint32_t id);
/* The reason if it need not. */
enum quorum_gap promises_why_read_may_miss(const struct history *history,
                                           const struct read_record *read, uint32_t id);
/* Whether the read asks for a smaller quorum than its keyspace has. */
bool promises_less(const struct history *history, const struct read_record *read);
/* Whether later reads must see the write, because this read has returned it. */
bool promises_lasting_read(const struct history *history, const struct read_record *read,
                           uint32_t id);
/* Whether a walk over all keys that began at `begun` must see the write. If so, `unasked` replicas
 * may be missing from a page. */
bool promises_listing(const struct history *history, uint32_t id, uint64_t begun,
                      uint32_t *unasked);
/* Whether the key's keyspace refuses conditional writes, and always has. */
bool promises_refusal(const struct history *history, uint32_t key);
/* Whether all data centres send the key's updates to one owner, and always have. */
bool promises_one_owner(const struct history *history, uint32_t key);
/* Until when the key's keyspace is linearizable; 0: it never is. */
uint64_t promises_order_until(const struct history *history, uint32_t key);
/* scenario_least_keyspace() of the key. */
struct keyspace_config promises_least_keyspace(const struct history *history, uint32_t key);
/* What a flush with this answer has done to the key, by `survives_flush`. */
enum write_outcome promises_flush(const struct history *history, uint32_t key,
                                  enum write_outcome answered);

#endif
