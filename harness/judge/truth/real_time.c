#include "harness/judge/truth/real_time.h"

enum { ROUNDING_MILLISECONDS = 1000 }; /* of a time of day in seconds */

void real_time_begin_write(struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    struct key_record *key = &history->keys[write->key];
    key->deletes_under_way += write->deletes;
    if (write->ttl == 0)
        return;
    const struct client_group *group =
        &history->scenario->groups[history->client_group[write->client]];
    uint64_t from = write->begun + duration_of_milliseconds(write->ttl).nanoseconds;
    uint64_t by = from + group->timeout.nanoseconds +
                  duration_of_milliseconds(ROUNDING_MILLISECONDS).nanoseconds;
    key->expires_from =
        key->expires_from == 0 || from < key->expires_from ? from : key->expires_from;
    key->expires_by = by > key->expires_by ? by : key->expires_by;
}

void real_time_end_write(struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    struct key_record *key = &history->keys[write->key];
    bool is_in_doubt = write->outcome == WRITE_IN_DOUBT;
    key->deletes_under_way -= write->deletes;
    if (write->deletes && write->outcome != WRITE_NOT_WRITTEN && key->deleted_by != UINT64_MAX)
        key->deleted_by = is_in_doubt ? UINT64_MAX : write->ended;
    if (write->ttl != 0 && is_in_doubt)
        key->expires_by = UINT64_MAX;
    if (write->blind && write->outcome == WRITE_ACKNOWLEDGED && id > key->newest_plain)
        key->newest_plain = id;
}

uint64_t real_time_removed_by(const struct history *history, uint32_t key, struct instant now) {
    const struct key_record *record = &history->keys[key];
    uint64_t deleted_by = record->deletes_under_way > 0 ? UINT64_MAX : record->deleted_by;
    if (record->expires_from == 0)
        return deleted_by;
    uint64_t skew = truth_clock_skew(history, (struct span){0, now.nanoseconds});
    if (now.nanoseconds < record->expires_from && skew < record->expires_from - now.nanoseconds)
        return deleted_by;
    uint64_t expired_by =
        record->expires_by > UINT64_MAX - skew ? UINT64_MAX : record->expires_by + skew;
    return expired_by > deleted_by ? expired_by : deleted_by;
}

bool real_time_misses(const struct history *history, uint32_t id, const struct id_set *ids,
                      struct instant now) {
    const struct write_record *write = &history->writes[id];
    if (id == 0 || !write->blind)
        return false;
    if (ids->count == 0)
        return !write->deletes && real_time_removed_by(history, write->key, now) < write->begun;
    for (uint32_t i = 0; i < ids->count; i++) {
        if (history->writes[ids->ids[i]].completed >= write->begun)
            return false;
    }
    return true;
}
