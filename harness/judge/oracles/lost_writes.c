#include "harness/judge/oracles/lost_writes.h"

#include "harness/judge/oracles/oracle.h"
#include "harness/judge/record/figure_witnesses.h"

/* The ledger ties no copies to an increment of a linearizable key; it only sees the sum go. */
static bool was_taken_by_faults(const struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    return history_is_excused(history, id) || (write->lost_at != 0 && write->amount != 0 &&
                                               key_is_rewritten(&history->keys[write->key]));
}

const char *lost_writes_cause(const struct history *history, uint32_t id) {
    if (history->writes[id].is_below_floor)
        return "an old disk gave it too early a timestamp";
    if (!was_taken_by_faults(history, id))
        return "no fault explains that";
    return history_was_lost_unsynced(history, id) ? "the power failed before it was synced"
                                                  : "faults destroyed the disks that held it";
}

/* The last lost write is the witness, because no other lost write has replaced it. */
void lost_writes_count_as(struct history *history, enum figure figure, uint32_t id) {
    history->figures[figure]++;
    figure_witness_offer(history, (struct witness){.figure = figure,
                                                   .client = history->writes[id].client,
                                                   .write = id,
                                                   .rank = id,
                                                   .loss = lost_writes_cause(history, id)});
}

void lost_writes_count(struct history *history, uint32_t id) {
    struct write_record *write = &history->writes[id];
    bool is_excused = was_taken_by_faults(history, id);
    if (write->is_lost)
        return;
    write->is_lost = true;
    (void)history_excuses(history, excuse_for_loss(history, id), is_excused);
    lost_writes_count_as(history, write->deletes ? FIGURE_DELETES_LOST_EXCUSED : FIGURE_WRITES_LOST,
                         id);
    if (write->deletes || !is_excused)
        return;
    lost_writes_count_as(history, FIGURE_WRITES_LOST_EXCUSED, id);
    if (history_was_lost_unsynced(history, id))
        lost_writes_count_as(history, FIGURE_WRITES_LOST_UNSYNCED, id);
}

enum oracle lost_writes_oracle(const struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    enum oracle own = write->deletes ? ORACLE_RESURRECTED_DELETES : ORACLE_LOST_WRITES;
    if (!action_is(write->action, ACTION_MINTS) && history_demands(history, ORACLE_UPDATES))
        return ORACLE_UPDATES;
    return oracle_of_losses(history, own);
}

void lost_writes_note_missed(struct history *history, uint32_t id, struct instant now) {
    struct write_record *write = &history->writes[id];
    if (history->truth.is_real && write->lost_at == 0 && history_is_excused(history, id))
        write->lost_at = now.nanoseconds;
}

/* Whether a delete, or a successor that has expired, had removed the value before its loss. */
static bool was_removed(struct history *history, uint32_t id) {
    uint64_t lost_at = history->writes[id].lost_at;
    for (uint32_t other = history->keys[history->writes[id].key].last_delete; other != 0;
         other = history->writes[other].previous_delete) {
        const struct write_record *write = &history->writes[other];
        bool is_in_force = write->deletes
                               ? write->begun < lost_at && truth_may_have_deleted(history, other)
                               : write->hidden.from < lost_at && write->lost_at == 0;
        if (is_in_force && other != id && history_may_cover(history, other, id))
            return true;
    }
    return false;
}

static void count_if_lost(struct history *history, uint32_t id, struct instant now) {
    const struct write_record *write = &history->writes[id];
    if (write->lost_at == 0 || write->is_lost || write->outcome != WRITE_ACKNOWLEDGED ||
        !was_taken_by_faults(history, id) ||
        (action_is(write->action, ACTION_VALUE) && was_removed(history, id)))
        return;
    struct buffer key = {0};
    lost_writes_count(history, id);
    history_key_text(history, write->key, &key);
    history_fail(history, VIOLATION(lost_writes_oracle(history, id), now, .writes = {id}),
                 "%s #%u of %.*s was acknowledged at %.6f s, and was gone at %.6f s: faults "
                 "destroyed its copies",
                 action_command(write->action), id, (int)key.size, (const char *)key.data,
                 (double)write->completed / 1e9, (double)write->lost_at / 1e9);
    buffer_deinit(&key);
}

void lost_writes_count_covered(struct history *history, uint32_t key, const struct id_set *live,
                               struct instant now) {
    for (uint32_t id = history->keys[key].last_write; id != 0; id = history->writes[id].previous) {
        if (!id_set_has(live, id))
            count_if_lost(history, id, now);
    }
    for (uint32_t id = history->keys[key].last_update; id != 0; id = history->writes[id].previous)
        count_if_lost(history, id, now);
}
