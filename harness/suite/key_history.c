#include "harness/suite/key_history.h"

#include "harness/scenario/name_set.h"

enum { MILLION = 1000000, AT_ONCE_NANOSECONDS = 50 * MILLION };

static const struct key_access *end_of(const struct key_accesses *run) {
    return run->items + run->count;
}

static bool changes_value(const struct key_access *at) {
    return access_has_effect(at) && at->before.value != at->after.value;
}

bool access_has_effect(const struct key_access *at) {
    return at->writes && at->is_known && !at->is_error &&
           (at->before.value != at->after.value || at->before.deadline != at->after.deadline);
}

bool access_is_script(const struct key_access *at) {
    return name_set_has_term(at->name, "script");
}

bool access_is_transaction(const struct key_access *at) {
    return name_set_has_term(at->name, "MULTI");
}

bool access_creates_for_ever(const struct key_access *at) {
    return changes_value(at) && at->before.value == 0 && at->after.deadline == 0;
}

uint64_t access_lifetime(const struct key_access *at) {
    uint64_t deadline = at->after.deadline;
    if (!access_has_effect(at) || deadline == 0 || deadline == at->before.deadline)
        return 0;
    return deadline > INT64_MAX / MILLION ? INT64_MAX : deadline * MILLION - at->answered_at;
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
    for (const struct key_access *next = at; next != NULL; next = key_next_write(run, next))
        count += changes_value(next) && strcmp(next->name, at->name) == 0;
    return count;
}

bool key_is_updated_again(const struct key_accesses *run, const struct key_access *at) {
    const struct key_access *next = at;
    while ((next = key_next_write(run, next)) != NULL && next->before.value != 0) {
        if (next->digest == at->digest && next->sent_at >= at->answered_at)
            return changes_value(at) && changes_value(next) && next->after.value != at->after.value;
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
