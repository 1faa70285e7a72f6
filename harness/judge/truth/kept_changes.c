#include "harness/judge/truth/kept_changes.h"

#include <stdlib.h>

/* A removal that shows the value has taken only that one, or one that was written meanwhile. */
enum removal { REMOVAL_SILENT, REMOVAL_SHOWING, REMOVALS };

struct entry {
    struct write_record *write;
    uint64_t stood_until;             /* its value was gone by then */
    uint64_t replaces_by;             /* the earliest such time that this or a later write sets */
    uint64_t removed_until[REMOVALS]; /* the latest end of this or an earlier removal */
};

/* The writes of one key that were not refused. */
struct entries {
    struct entry *items;
    uint32_t count, capacity;
};

bool write_is_change(const struct history *history, const struct write_record *write) {
    /* Compare-and-set creates a cart by SET NX. */
    if (write->action == ACTION_SETNX)
        return history->scenario->groups[history->client_group[write->client]].application ==
               APPLICATION_CART;
    return write->action == ACTION_SET || write->action == ACTION_PUT ||
           write->action == ACTION_CAS || write->action == ACTION_WATCH;
}

static uint64_t earlier_of(uint64_t left, uint64_t right) {
    return left < right ? left : right;
}

static int by_stamp(const void *left, const void *right) {
    const struct write_record *one = ((const struct entry *)left)->write;
    const struct write_record *other = ((const struct entry *)right)->write;
    if (one->stamp != other->stamp)
        return one->stamp < other->stamp ? -1 : 1;
    return (one > other) - (one < other);
}

static int by_beginning(const void *left, const void *right) {
    const struct write_record *one = ((const struct entry *)left)->write;
    const struct write_record *other = ((const struct entry *)right)->write;
    return (one > other) - (one < other);
}

/* By when the write had replaced all older values. Outside consensus, any that was stored does. */
static uint64_t replaces_by(const struct history *history, const struct write_record *write) {
    if (!write->blind || write->lost_at != 0)
        return UINT64_MAX;
    if (write->stamp != 0 && !key_is_rewritten(&history->keys[write->key]))
        return write->ended;
    return earlier_of(write->completed, write->visible);
}

/* Only timestamps tell which of two concurrent writes has won. Real nodes do not tell them. */
static void end_by_stamps(const struct history *history, struct entries *entries) {
    uint64_t until = UINT64_MAX;
    qsort(entries->items, entries->count, sizeof *entries->items, by_stamp);
    for (uint32_t i = entries->count; i-- > 0 && entries->items[i].write->stamp != 0;) {
        struct entry *entry = &entries->items[i];
        entry->stood_until = earlier_of(entry->stood_until, until);
        until = earlier_of(until, replaces_by(history, entry->write));
    }
}

static void sum_up_in_order(const struct history *history, struct entries *entries) {
    uint64_t until = UINT64_MAX, removed_until[REMOVALS] = {0};
    qsort(entries->items, entries->count, sizeof *entries->items, by_beginning);
    for (uint32_t i = entries->count; i-- > 0;) {
        until = earlier_of(until, replaces_by(history, entries->items[i].write));
        entries->items[i].replaces_by = until;
    }
    for (uint32_t i = 0; i < entries->count; i++) {
        const struct write_record *write = entries->items[i].write;
        bool shows = action_is(write->action, ACTION_SHOWS) && write->outcome == WRITE_ACKNOWLEDGED;
        uint64_t *latest = &removed_until[shows ? REMOVAL_SHOWING : REMOVAL_SILENT];
        if (write->blind && !write_is_change(history, write) && write->ended > *latest)
            *latest = write->ended;
        memcpy(entries->items[i].removed_until, removed_until, sizeof removed_until);
    }
}

static uint32_t count_begun_by(const struct entries *entries, uint64_t at) {
    uint32_t low = 0;
    for (uint32_t high = entries->count; low < high;) {
        uint32_t middle = low + (high - low) / 2;
        if (entries->items[middle].write->begun <= at)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static bool has_removal(const struct entries *entries, enum removal kind, struct span span) {
    uint32_t count = count_begun_by(entries, span.until);
    return count > 0 && entries->items[count - 1].removed_until[kind] > span.from;
}

static bool has_ended_on_purpose(const struct history *history, const struct entries *entries,
                                 const struct entry *entry) {
    const struct write_record *write = entry->write;
    uint32_t later =
        count_begun_by(entries, history_reach(history, (uint32_t)(write - history->writes)));
    struct span stood = {write->begun, entry->stood_until};
    if (later < entries->count)
        stood.until = earlier_of(stood.until, entries->items[later].replaces_by);
    return (write->has_expired && write->hidden.from <= stood.until) ||
           has_removal(entries, REMOVAL_SILENT, stood) ||
           has_removal(entries, REMOVAL_SHOWING,
                       (struct span){stood.from, earlier_of(stood.until, write->completed)});
}

/* Ids grow with time, so one pass from the newest is enough. */
static void mark_ancestors(struct history *history, const struct entries *entries) {
    for (uint32_t i = entries->count; i-- > 0;) {
        struct write_record *write = entries->items[i].write;
        bool is_change = write_is_change(history, write);
        if (is_change && write->mark != history->mark &&
            !has_ended_on_purpose(history, entries, &entries->items[i]))
            continue;
        write->mark = history->mark;
        if (write->blind && (is_change || action_is(write->action, ACTION_SHOWS)))
            history->writes[write->builds_on].mark = history->mark;
        for (uint32_t j = 0; j < write->seen_count; j++)
            history->writes[history->seen[write->seen_from + j]].mark = history->mark;
    }
}

/* A value that no replica has ever stored was not there for a later delete to remove. Real nodes do
 * not tell what they store. */
static uint64_t gone_by(const struct history *history, const struct write_record *write) {
    if (write->lost_at != 0)
        return write->lost_at;
    return write->stamp == 0 && !history->truth.is_real ? write->ended : UINT64_MAX;
}

void kept_changes_mark(struct history *history, uint32_t key, const struct id_set *live) {
    struct entries entries = {0};
    history->mark++;
    for (uint32_t i = 0; i < live->count; i++)
        history->writes[live->ids[i]].mark = history->mark;
    for (uint32_t id = history->keys[key].last_write; id != 0; id = history->writes[id].previous) {
        struct write_record *write = &history->writes[id];
        if (write->outcome != WRITE_NOT_WRITTEN)
            *LIST_ADD(&entries) =
                (struct entry){.write = write, .stood_until = gone_by(history, write)};
    }
    if (entries.count == 0)
        return;
    end_by_stamps(history, &entries);
    sum_up_in_order(history, &entries);
    mark_ancestors(history, &entries);
    LIST_DEINIT(&entries);
}
