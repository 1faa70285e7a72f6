/* key_history: what a run's accesses (program_probe.h) show about a key. `at` is one of them.
 *
 *     if (key_gets_lifetime_apart(&baseline, at)) ...        // INCR k, and then EXPIRE k
 */
#ifndef DUNLIN_HARNESS_KEY_HISTORY_H
#define DUNLIN_HARNESS_KEY_HISTORY_H

#include "harness/programs/program_probe.h"

bool access_shares_test(const struct key_accesses *run, const struct key_access *at,
                        const struct key_access *other);
/* Whether two runs without an earlier fault have this access in common, whatever its test. */
bool access_is_same(const struct key_access *at, const struct key_access *other);
bool access_has_effect(const struct key_access *at);
bool access_is_script(const struct key_access *at);
bool access_is_transaction(const struct key_access *at);
/* Whether the command's name says that each repetition adds or takes more: INCR, RPUSH, LPOP. */
bool access_accumulates(const struct key_access *at);
/* Whether the command increments a key with a name such as next_id or token:report. */
bool access_is_named_as_id(const struct key_access *at);
/* If the reply carries data, returns this key or a later one of the command that loses an
 * element. */
const struct key_access *access_find_taken(const struct key_accesses *run,
                                           const struct key_access *at);
const struct key_access *access_first_key(const struct key_accesses *run,
                                          const struct key_access *at);
/* Returns the first access of the test's next equal command, if that comes on another connection.
 * The database may differ. Null if there is none. */
const struct key_access *access_find_resend(const struct key_accesses *run,
                                            const struct key_access *at);
/* Returns the access of the same command to its next key, or null. */
const struct key_access *access_next_key(const struct key_accesses *run,
                                         const struct key_access *at);
/* Adds each key whose value the command changes, from `at` on. */
void access_collect_changed_keys(const struct key_accesses *run, const struct key_access *at,
                                 struct id_map *keys);
/* What is left of the key's lifetime after `at`, in nanoseconds, or 0 if it has none. */
uint64_t access_time_left(const struct key_access *at);
/* Whether `at` creates the key without a lifetime. */
bool access_creates_for_ever(const struct key_access *at);
/* What is left of a lifetime that `at` has set, in nanoseconds; 0: `at` has set none. */
uint64_t access_lifetime(const struct key_access *at);

/* Both skip commands that got an error, and return null if there is none. */
const struct key_access *key_next_access(const struct key_accesses *run,
                                         const struct key_access *at);
const struct key_access *key_next_write(const struct key_accesses *run,
                                        const struct key_access *at);
/* How often commands of this name change the key's value, from `at` to the end of its test. */
uint32_t key_count_updates(const struct key_accesses *run, const struct key_access *at);
/* Whether the same command comes again, and changes the value further. */
bool key_is_updated_again(const struct key_accesses *run, const struct key_access *at);
/* Whether `at` creates the key, and its next command only adds the lifetime. */
bool key_gets_lifetime_apart(const struct key_accesses *run, const struct key_access *at);
/* Whether the key has no lifetime after `at`, and gets none while it exists. */
bool key_stays_for_ever(const struct key_accesses *run, const struct key_access *at);
/* Whether the key's next write follows at once, and counts on the lifetime known to `at`. */
bool key_update_keeps_lifetime(const struct key_accesses *run, const struct key_access *at);
/* Whether `at` looks like taking a lock with a lease. */
bool key_is_lease(const struct key_accesses *run, const struct key_access *at);
/* An unconditional write of another key, after `at` and before the next command on its key. */
const struct key_access *key_guarded_write(const struct key_accesses *run,
                                           const struct key_access *at);
/* Whether the lock that `at` takes is held only to fill keys that a read has just missed. */
bool key_guards_cache(const struct key_accesses *run, const struct key_access *at);

#endif
