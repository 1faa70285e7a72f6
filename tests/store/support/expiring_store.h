/* expiring_store: a store_host whose entries expire, and two clocks that the test moves.
 *
 *     expiring_put(7, EXPIRING_NOON + EXPIRING_MINUTE);      // key 7, gone a minute past noon
 *     expiring_flush();                                      // into tables
 *     expiring_set_wall(EXPIRING_NOON + EXPIRING_MINUTE);
 *     expiring_check();                                      // all gets and walks are right
 *     expiring_idle_until(wall);                             // like a host that sleeps
 */
#ifndef DUNLIN_TESTS_EXPIRING_STORE_H
#define DUNLIN_TESTS_EXPIRING_STORE_H

#include "tests/store/support/store_host.h"

enum { EXPIRING_KEYS = 300, EXPIRING_NOON = 1000000, EXPIRING_MINUTE = 60000 };

extern struct store_host expiring;

/* Performs one operation of the disk, or else moves the monotonic clock on. Then pumps. */
void expiring_step(void);
/* Works until only entries that will expire are left to wait for. */
void expiring_settle(void);
/* Tells the store a time of day; the latest counts. */
void expiring_set_wall(uint64_t wall);
/* Kills the store and starts it again, with this time of day. */
void expiring_start(uint64_t wall);
/* A cmocka set-up and tear-down. */
int expiring_set_up(void **state);
int expiring_tear_down(void **state);
/* expires 0: never. */
void expiring_put(uint32_t key, uint64_t expires);
void expiring_remove(uint32_t key);
void expiring_put_all(uint64_t expires);
/* Flushes everything into tables, and lets the store come to rest. */
void expiring_flush(void);
/* Flushes what is in memory into a run of its own at level 0, without any compaction. */
void expiring_flush_alone(void);
void expiring_check_entry(const struct store_entry *entry, uint32_t key, uint32_t sequence);
/* Every key, and walks both ways, against what is held. */
void expiring_check(void);
/* The same, in a snapshot (null: none) against what was held then. */
void expiring_check_all(struct store_snapshot *snapshot, const uint32_t *held, uint64_t wall);
uint64_t expiring_table_bytes(void);
uint64_t expiring_written_bytes(void);
/* Moves both clocks on together, like an idle host that sleeps until the deadline. */
void expiring_idle_until(uint64_t wall);

#endif
