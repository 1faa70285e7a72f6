#include "harness/judge/ledger/updates.h"

#include "engine/data/stored_formats.h"
#include "harness/judge/truth/truth_consensus.h"

struct updates *updates_create(const struct history *history) {
    struct updates *updates = memory_allocate_zeroed(1, sizeof *updates);
    generations_init(&updates->generations, history->key_count);
    updates->models = memory_allocate_zeroed(history->key_count + 1, sizeof *updates->models);
    updates->series = memory_allocate_zeroed(history->key_count + 1, sizeof *updates->series);
    updates->owner_readings =
        memory_allocate_zeroed(history->key_count + 1, sizeof *updates->owner_readings);
    return updates;
}

void updates_destroy(struct history *history) {
    struct updates *updates = history->updates;
    if (updates == NULL)
        return;
    for (uint32_t key = 0; key < history->key_count; key++) {
        memory_release(updates->series[key].recent);
        LIST_DEINIT(&updates->owner_readings[key]);
    }
    memory_release(updates->owner_readings);
    generations_deinit(&updates->generations, history->key_count);
    wall_clocks_deinit(&updates->clocks);
    LIST_DEINIT(&updates->dated);
    memory_release(updates->models);
    memory_release(updates->series);
    memory_release(updates);
}

void updates_note_owner(struct history *history, uint32_t key, uint32_t node, uint64_t now) {
    struct updates *updates = history->updates;
    truth_consensus_note_round(history, key, now);
    if (updates != NULL)
        *LIST_ADD(&updates->owner_readings[key]) =
            (struct wall_reading){now, now, wall_clocks_last(&updates->clocks, node)};
}

static bool is_timed_by_owner(const struct history *history, const struct write_record *write,
                              uint64_t until) {
    bool is_linearizable = false;
    struct span span;
    for (uint32_t i = 0; truth_consensus_span(history, write->key, i, &span); i++)
        is_linearizable |= span.from <= write->begun && until <= span.until;
    return is_linearizable;
}

struct wall_range updates_deadline_of(const struct history *history,
                                      const struct write_record *write, uint64_t until) {
    if (write->ttl == 0 || write->deadline != 0)
        return (struct wall_range){write->deadline, write->deadline};
    struct wall_range shown = {UINT64_MAX, 0};
    const struct owner_readings *owners = &history->updates->owner_readings[write->key];
    wall_range_widen(&shown, owners->items, owners->count, write->begun, until);
    /* Without a reading, no owner has stored anything, so no stored deadline is excused. */
    if (shown.least > shown.most || !is_timed_by_owner(history, write, until)) {
        shown = wall_clocks_range(&history->updates->clocks, write->node, write->begun, until);
        wall_range_widen(&shown, owners->items, owners->count, write->begun, until);
    }
    if (shown.least > shown.most)
        return shown;
    return (struct wall_range){shown.least + write->ttl, shown.most + write->ttl};
}

bool updates_deadline_fits(const struct history *history, const struct write_record *write,
                           uint64_t deadline, uint64_t until) {
    struct wall_range range = updates_deadline_of(history, write, until);
    return range.least <= deadline && deadline <= range.most;
}

static uint64_t time_told(const struct ttl_spelling *spelling, uint64_t deadline, uint64_t clock) {
    uint64_t since = spelling->is_absolute ? 0 : clock,
             left = deadline > since ? deadline - since : 0;
    return (left + spelling->milliseconds / 2) / spelling->milliseconds;
}

struct wall_range updates_told_of(const struct history *history, const struct read_record *read,
                                  struct wall_range deadline, struct instant now) {
    const struct ttl_spelling *spelling = ttl_spelling_of(read->ttl_form);
    struct wall_range clock =
        wall_clocks_range(&history->updates->clocks, read->node, read->begun, now.nanoseconds);
    return (struct wall_range){time_told(spelling, deadline.least, clock.most),
                               time_told(spelling, deadline.most, clock.least)};
}

void history_note_expired(struct history *history, uint32_t id, uint64_t now) {
    struct write_record *write = &history->writes[id];
    uint32_t *link = &history->keys[write->key].last_delete;
    while (*link > id)
        link = &history->writes[*link].previous_delete;
    write->has_expired = true;
    if (*link == id)
        return;
    write->hidden.from = now;
    write->previous_delete = *link;
    *link = id;
}
