#include "harness/suite/key_history.h"

#include "harness/scenario/name_set.h"

#include <fnmatch.h>

enum { MILLION = 1000000, AT_ONCE_NANOSECONDS = 50 * MILLION, MISS_DISTANCE_MAX = 4 };

static const struct key_access *end_of(const struct key_accesses *run) {
    return run->items + run->count;
}

static bool changes_value(const struct key_access *at) {
    return access_has_effect(at) && (at->before.value != at->after.value || at->is_handed_over);
}

bool access_shares_test(const struct key_accesses *run, const struct key_access *at,
                        const struct key_access *other) {
    return run->ignores_tests || at->test == other->test;
}

bool access_is_same(const struct key_access *at, const struct key_access *other) {
    return at->id.shape == other->id.shape && at->id.occurrence == other->id.occurrence;
}

bool access_has_effect(const struct key_access *at) {
    return at->writes && at->is_known && !at->is_error &&
           (at->before.value != at->after.value || at->before.deadline != at->after.deadline ||
            at->is_handed_over);
}

bool access_is_script(const struct key_access *at) {
    return name_set_has_term(at->name, "script");
}

bool access_is_transaction(const struct key_access *at) {
    return name_set_has_term(at->name, "MULTI");
}

bool access_accumulates(const struct key_access *at) {
    return fnmatch("*@(INCR|DECR|PUSH|POP|APPEND|XADD|LINSERT|LMOVE)*", at->name, FNM_EXTMATCH) ==
           0;
}

bool access_is_named_as_id(const struct key_access *at) {
    static const char LAST_WORD[] = "?(*[!a-z]|*next|*last)@(id|ids|uid|seq|sequence|serial)";
    static const char ANY_WORD[] = "?(*[!a-z])@(fence|fencing|token)?([!a-z]*)";
    return name_set_has_term("INCR INCRBY", at->name) &&
           (fnmatch(LAST_WORD, at->pattern, FNM_EXTMATCH | FNM_CASEFOLD) == 0 ||
            fnmatch(ANY_WORD, at->pattern, FNM_EXTMATCH | FNM_CASEFOLD) == 0);
}

const struct key_access *access_next_key(const struct key_accesses *run,
                                         const struct key_access *at) {
    return at + 1 < end_of(run) && at[1].event == at->event ? at + 1 : NULL;
}

const struct key_access *access_first_key(const struct key_accesses *run,
                                          const struct key_access *at) {
    while (at > run->items && at[-1].event == at->event)
        at--;
    return at;
}

void access_collect_changed_keys(const struct key_accesses *run, const struct key_access *at,
                                 struct id_map *keys) {
    for (; at != NULL; at = access_next_key(run, at)) {
        if (changes_value(at))
            id_map_put(keys, at->key, keys);
    }
}

const struct key_access *access_find_taken(const struct key_accesses *run,
                                           const struct key_access *at) {
    for (; at != NULL; at = access_next_key(run, at)) {
        if (at->returns_data && changes_value(at) &&
            (at->after.size < at->before.size || at->is_handed_over ||
             name_set_has_term(at->name, "XREADGROUP")))
            return at;
    }
    return NULL;
}

/* A key that was flushed in between shows that another test has begun. */
const struct key_access *access_find_resend(const struct key_accesses *run,
                                            const struct key_access *at) {
    at = access_first_key(run, at);
    for (const struct key_access *next = at + 1;
         next < end_of(run) && access_shares_test(run, at, next); next++) {
        if (next->digest != at->digest || next->sent_at < at->answered_at ||
            next->event == at->event || strcmp(next->name, at->name) != 0)
            continue;
        bool is_flushed =
            next == &run->items[at->next] && at->after.value != 0 && next->before.value == 0;
        return next->connection != at->connection && !is_flushed ? next : NULL;
    }
    return NULL;
}

bool access_creates_for_ever(const struct key_access *at) {
    return changes_value(at) && at->before.value == 0 && at->after.value != 0 &&
           at->after.deadline == 0;
}

uint64_t access_time_left(const struct key_access *at) {
    uint64_t deadline = at->after.deadline;
    if (!at->is_known || at->is_error || deadline == 0)
        return 0;
    return deadline > INT64_MAX / MILLION ? INT64_MAX : deadline * MILLION - at->answered_at;
}

uint64_t access_lifetime(const struct key_access *at) {
    return access_has_effect(at) && at->after.deadline != at->before.deadline ? access_time_left(at)
                                                                              : 0;
}

const struct key_access *key_next_access(const struct key_accesses *run,
                                         const struct key_access *at) {
    while (at->next != 0) {
        at = &run->items[at->next];
        if (!at->is_error)
            return at;
    }
    return NULL;
}

const struct key_access *key_next_write(const struct key_accesses *run,
                                        const struct key_access *at) {
    do
        at = key_next_access(run, at);
    while (at != NULL && !at->writes);
    return at;
}

uint32_t key_count_updates(const struct key_accesses *run, const struct key_access *at) {
    uint32_t count = 0;
    for (const struct key_access *next = at; next != NULL && access_shares_test(run, at, next);
         next = key_next_write(run, next))
        count += changes_value(next) && strcmp(next->name, at->name) == 0;
    return count;
}

/* A key that has gone begins again, unless the command itself or a consumer has emptied it. */
bool key_is_updated_again(const struct key_accesses *run, const struct key_access *at) {
    const struct key_access *next = at;
    bool is_consumed = at->is_handed_over;
    while ((next = key_next_write(run, next)) != NULL && access_shares_test(run, at, next) &&
           (next->before.value != 0 || is_consumed ||
            (at->after.value == 0 && next->digest == at->digest))) {
        if (next->digest == at->digest && next->sent_at >= at->answered_at)
            return changes_value(at) && changes_value(next) &&
                   (next->after.value != at->after.value || is_consumed);
        is_consumed |=
            strstr(at->name, "PUSH") != NULL && access_accumulates(next) && next->after.value == 0;
        is_consumed |= access_is_script(at) && at->after.size > at->before.size &&
                       access_find_taken(run, next) == next;
    }
    return false;
}

static bool follows_at_once(const struct key_access *at, const struct key_access *next) {
    return next != NULL && next->sent_at < at->answered_at + AT_ONCE_NANOSECONDS;
}

bool key_gets_lifetime_apart(const struct key_accesses *run, const struct key_access *at) {
    const struct key_access *next = access_creates_for_ever(at) ? key_next_access(run, at) : NULL;
    while (next != NULL && changes_value(next) && next->before.value != 0 &&
           next->after.deadline == 0)
        next = key_next_access(run, next);
    return follows_at_once(at, next) && access_lifetime(next) != 0 &&
           name_set_has_term("EXPIRE PEXPIRE EXPIREAT PEXPIREAT", next->name);
}

bool key_stays_for_ever(const struct key_accesses *run, const struct key_access *at) {
    if (at == NULL || at->after.value == 0 || at->after.deadline != 0)
        return false;
    while ((at = key_next_write(run, at)) != NULL) {
        if (at->is_known && at->before.value == 0)
            break;
        if (!at->is_known || at->after.deadline != 0)
            return false;
    }
    return true;
}

bool key_update_keeps_lifetime(const struct key_accesses *run, const struct key_access *at) {
    const struct key_access *next = key_next_write(run, at);
    return follows_at_once(at, next) && next->sent_at >= at->answered_at && changes_value(next) &&
           next->after.deadline == at->after.deadline && strcmp(next->name, at->name) != 0;
}

bool key_is_lease(const struct key_accesses *run, const struct key_access *at) {
    if (at->before.value != 0 || access_lifetime(at) == 0)
        return false;
    if (!access_is_script(at))
        return strcmp(at->name, "SET NX") == 0;
    const struct key_access *next = key_next_write(run, at);
    return next == NULL ? at->holds_token
                        : (access_is_script(next) && changes_value(next) && next->after.value == 0);
}

const struct key_access *key_guarded_write(const struct key_accesses *run,
                                           const struct key_access *at) {
    for (const struct key_access *next = at + 1; next < end_of(run) && next->key != at->key;
         next++) {
        if (changes_value(next) && next->sent_at >= at->answered_at &&
            name_set_has_term("SET SETEX PSETEX MSET HSET HMSET", next->name))
            return next;
    }
    return NULL;
}

/* A cache is read before its lock is taken. One that is read only under the lock differs from other
 * data by its lifetime. */
static bool fills_cache(const struct key_accesses *run, const struct key_access *lock,
                        const struct key_access *write) {
    const struct key_access *at =
        lock - run->items > MISS_DISTANCE_MAX ? lock - MISS_DISTANCE_MAX : run->items;
    for (; at < write; at++) {
        if (at->key == write->key && !at->writes && at->before.value == 0 &&
            (at < lock || write->after.deadline != 0))
            return !access_accumulates(write);
    }
    return false;
}

bool key_guards_cache(const struct key_accesses *run, const struct key_access *at) {
    bool has_filled = false;
    for (const struct key_access *next = at + 1;
         next < end_of(run) && access_shares_test(run, at, next); next++) {
        if (!changes_value(next))
            continue;
        if (next->key == at->key)
            break;
        if (!fills_cache(run, at, next))
            return false;
        has_filled = true;
    }
    return has_filled;
}
