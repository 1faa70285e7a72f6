#include "harness/judge/oracles/oracle.h"

#include "engine/base/list.h"
#include "harness/judge/oracles/applications.h"
#include "harness/judge/oracles/lost_writes.h"
#include "harness/judge/truth/truth_consensus.h"
#include "server/text/quoting.h"

/* Goes back from what is still there to everything that it may have superseded:
 *
 *     live values and deletes  -->  what their writers had seen  -->  what those had seen ...
 *     a blind write            -->  whatever was begun before it ended
 *     a context                -->  what was superseded before it was given, also by a write that
 *                                   disks have lost since, and what was hidden as expired then
 *
 * An acknowledged write that is not reached this way was lost. The last line in the order of time:
 *
 *     #1 is written, and #2 supersedes it
 *     a client who does not see #2 gets a context, which says that #1 is superseded
 *     the power fails before #2 is synced: #1 is there again
 *     the client writes #3 with its context: #1 is gone, and rightly
 */
struct reached {
    struct history *history;
    LIST_OF(uint32_t) work;
    uint64_t blind_end;   /* when the last of the blind writes reached so far had ended */
    uint64_t blind_reach; /* the same by the nodes' clocks, which may be apart */
    uint64_t context_at;  /* the latest that came with a write reached so far */
};

static void reach(struct reached *reached, uint32_t id) {
    struct write_record *write = &reached->history->writes[id];
    if (write->mark == reached->history->mark)
        return;
    write->mark = reached->history->mark;
    *LIST_ADD(&reached->work) = id;
}

static uint64_t later(uint64_t left, uint64_t right) {
    return left > right ? left : right;
}

/* What the write had taken the place of until then. */
static void reach_superseded(struct reached *reached, uint32_t id, uint64_t until) {
    struct history *history = reached->history;
    const struct write_record *write = &history->writes[id];
    for (uint32_t i = 0; i < write->seen_count; i++)
        reach(reached, history->seen[write->seen_from + i]);
    const struct key_record *key = &history->keys[write->key];
    uint32_t value = key->revived_at != 0 && write->context_at != 0 ? key->last_delete : 0;
    for (; value != 0; value = history->writes[value].previous_delete) {
        if (history_hid_from(history, id, value))
            reach(reached, value);
    }
    if (!write_replaces_earlier(history, write))
        return;
    uint64_t blind_reach = history_reach(history, id),
             blind_end = write->adrift ? UINT64_MAX : history_dated_by(history, write);
    reached->blind_reach = later(reached->blind_reach, blind_reach < until ? blind_reach : until);
    reached->blind_end = later(reached->blind_end, blind_end < until ? blind_end : until);
}

/* Whether a blind write that was reached may have come after this one. Clocks that are apart may
 * put it there, but not where the nodes that took both writes have told each other. */
static bool may_be_overtaken(const struct reached *reached, uint32_t id) {
    const struct history *history = reached->history;
    const struct write_record *write = &history->writes[id];
    if (write->begun <= reached->blind_end || write->begun > reached->blind_reach)
        return write->begun <= reached->blind_end;
    for (uint32_t other = history->keys[write->key].last_write; other != 0;
         other = history->writes[other].previous) {
        if (write_replaces_earlier(history, &history->writes[other]) &&
            history->writes[other].mark == history->mark &&
            !history_came_before(history, other, id))
            return true;
    }
    return false;
}

static void follow(struct reached *reached, uint32_t key) {
    struct history *history = reached->history;
    uint64_t blind_reach = 0, context_at = 0;
    for (;;) {
        while (reached->work.count > 0) {
            uint32_t id = reached->work.items[--reached->work.count];
            reached->context_at = later(reached->context_at, history->writes[id].context_at);
            reach_superseded(reached, id, UINT64_MAX);
        }
        if (reached->blind_reach == blind_reach && reached->context_at == context_at)
            return;
        blind_reach = reached->blind_reach;
        context_at = reached->context_at;
        for (uint32_t id = history->keys[key].last_write; id != 0;
             id = history->writes[id].previous) {
            const struct write_record *write = &history->writes[id];
            if (write->mark == history->mark)
                continue;
            if (write->outcome != WRITE_NOT_WRITTEN && may_be_overtaken(reached, id))
                reach(reached, id);
            else if (write->begun < context_at && history_may_be_lost(history, id))
                reach_superseded(reached, id, context_at);
        }
    }
}

static bool is_acknowledged(const struct write_record *write, uint64_t before) {
    return write->outcome == WRITE_ACKNOWLEDGED && write->completed < before;
}

static void report_lost(struct history *history, uint32_t id, const struct id_set *live,
                        const char *key, struct instant now) {
    const struct write_record *write = &history->writes[id];
    if (live->count > 0 && !history_saw(history, id, live->ids[0])) {
        history_fail(history, VIOLATION(ORACLE_LOST_CONCURRENCY, now, .writes = {id, live->ids[0]}),
                     "write #%u to %s (acknowledged at %.6f s) is gone, and #%u, whose writer had "
                     "not seen it, is there alone",
                     id, key, (double)write->completed / 1e9, live->ids[0]);
        /* Not every scenario tells the two apart. */
        history_fail(history, VIOLATION(ORACLE_LOST_WRITES, now, .writes = {id}),
                     "write #%u to %s was acknowledged and is gone", id, key);
        return;
    }
    const char *despite = truth_refutes_excuse(history, id);
    if (despite != NULL)
        history_fail(history, VIOLATION(ORACLE_LOST_WRITES, now, .writes = {id}),
                     "write #%u to %s was acknowledged at %.6f s and is gone, although %s", id, key,
                     (double)write->completed / 1e9, despite);
    history_fail(
        history, VIOLATION(ORACLE_LOST_WRITES, now, .writes = {id}),
        "write #%u to %s was acknowledged at %.6f s and is gone, and nothing superseded it", id,
        key, (double)write->completed / 1e9);
}

static void count_lost(struct history *history, uint32_t id, const char *key, struct instant now) {
    lost_writes_count(history, id);
    history_fail(history, VIOLATION(lost_writes_oracle(history, id), now, .writes = {id}),
                 "write #%u to %s was acknowledged at %.6f s and is gone: %s", id, key,
                 (double)history->writes[id].completed / 1e9, lost_writes_cause(history, id));
}

/* Marks all that these values and the key's deletes may have superseded. `absent` is not taken for
 * one of the values. A value that counts as expired no more may have done so in a backup. */
static void mark_superseded(struct history *history, uint32_t key, const struct id_set *live,
                            uint32_t absent, uint64_t before) {
    struct reached reached = {.history = history};
    history->mark++;
    for (uint32_t i = 0; i < live->count; i++) {
        if (live->ids[i] != absent)
            reach(&reached, live->ids[i]);
    }
    uint32_t id = history->keys[key].last_delete;
    for (; id != 0; id = history->writes[id].previous_delete) {
        const struct write_record *write = &history->writes[id];
        if (write->outcome != WRITE_NOT_WRITTEN &&
            (write->deletes ? truth_may_have_deleted(history, id)
                            : write->has_expired || history->keys[key].revived_at >= before))
            reach(&reached, id);
    }
    for (id = history->keys[key].last_write; id != 0; id = history->writes[id].previous) {
        if (history->writes[id].is_below_floor)
            reach_superseded(&reached, id, UINT64_MAX);
    }
    follow(&reached, key);
    LIST_DEINIT(&reached.work);
}

/* Would `lost_writes` have noticed if one of the acknowledged values that are there had gone? */
static void count_unguarded(struct history *history, uint32_t key, const struct id_set *live) {
    for (uint32_t i = 0; i < live->count; i++) {
        uint32_t id = live->ids[i];
        if (history->writes[id].outcome != WRITE_ACKNOWLEDGED)
            continue;
        mark_superseded(history, key, live, id, UINT64_MAX);
        history->figures[FIGURE_VALUES_AT_END]++;
        history->figures[FIGURE_VALUES_UNGUARDED] +=
            history->writes[id].mark == history->mark || history_is_excused(history, id);
    }
}

static void check_lost(struct history *history, uint32_t key, const struct id_set *live,
                       const char *name, uint64_t before, struct instant now) {
    mark_superseded(history, key, live, 0, before);
    /* They are listed first, because every further search overwrites the marks. */
    LIST_OF(uint32_t) lost = {0};
    for (uint32_t id = history->keys[key].last_write; id != 0; id = history->writes[id].previous) {
        const struct write_record *write = &history->writes[id];
        if (write->mark != history->mark && is_acknowledged(write, before) && !write->deletes)
            *LIST_ADD(&lost) = id;
    }
    for (uint32_t i = 0; i < lost.count; i++) {
        if (!history->verdict.failed && !history_was_excused_since(history, lost.items[i], before))
            report_lost(history, lost.items[i], live, name, now);
        /* What a backup lacks is not counted a second time. */
        if (before == UINT64_MAX)
            count_lost(history, lost.items[i], name, now);
        else if (!history->verdict.failed)
            history->excuses[excuse_for_loss(history, lost.items[i])]++;
    }
    LIST_DEINIT(&lost);
}

/* A lost delete shows by a value that it had removed. */
static void count_lost_deletes(struct history *history, uint32_t key, const struct id_set *live,
                               const char *name, struct instant now) {
    uint32_t id = history->keys[key].last_delete;
    for (; id != 0 && live->count > 0; id = history->writes[id].previous_delete) {
        const struct write_record *write = &history->writes[id];
        if (write->outcome != WRITE_ACKNOWLEDGED || !history_is_excused(history, id))
            continue;
        bool is_undone = false;
        for (uint32_t i = 0; i < live->count; i++)
            is_undone |= history_removes(history, id, live->ids[i]);
        if (!is_undone)
            continue;
        lost_writes_count_as(history, FIGURE_DELETES_LOST_EXCUSED, id);
        history->excuses[excuse_for_loss(history, id)]++;
        history->writes[id].is_lost |= write->deletes;
        history_fail(
            history,
            VIOLATION(oracle_of_losses(history, ORACLE_RESURRECTED_DELETES), now, .writes = {id}),
            "delete #%u of %s was acknowledged at %.6f s, and the value is back: faults "
            "destroyed the copies of the delete",
            id, name, (double)write->completed / 1e9);
    }
}

/* What an acknowledged delete had seen must not be there. */
static void check_resurrected(struct history *history, uint32_t key, const struct id_set *live,
                              const char *name, uint64_t before, struct instant now) {
    uint32_t id = history->keys[key].last_delete;
    for (; id != 0 && live->count > 0; id = history->writes[id].previous_delete) {
        const struct write_record *write = &history->writes[id];
        if (!is_acknowledged(write, before) || history_was_excused_since(history, id, before))
            continue;
        for (uint32_t i = 0; i < live->count; i++) {
            if (history_supersedes(history, id, live->ids[i]))
                history_fail(
                    history,
                    VIOLATION(ORACLE_RESURRECTED_DELETES, now, .writes = {live->ids[i], id}),
                    "#%u is back under %s although %s #%u, acknowledged at %.6f s, had seen it",
                    live->ids[i], name, write->deletes ? "delete" : "the expired value", id,
                    (double)write->completed / 1e9);
        }
    }
}

static bool must_win(struct history *history, uint32_t later, uint32_t earlier, uint64_t since) {
    history->excuses[EXCUSE_CLOCK_SKEW] +=
        !history->writes[earlier].adrift &&
        history->writes[earlier].ended < history->writes[later].begun &&
        !history_came_before(history, earlier, later);
    return (history_came_before(history, earlier, later) &&
            !history_was_excused_since(history, later, since)) ||
           (history_demands(history, ORACLE_WRITE_ORDER) &&
            history->writes[earlier].completed < history->writes[later].begun);
}

/* Values from before a plain write (SET, DEL) must not be there after it, whichever client wrote
 * them and however late the plain write was carried out. */
static void check_order(struct history *history, uint32_t key, const struct id_set *live,
                        const char *name, uint64_t before, struct instant now) {
    for (uint32_t i = 0; i < live->count; i++) {
        uint32_t id = history->keys[key].last_write;
        for (; id > live->ids[i]; id = history->writes[id].previous) {
            const struct write_record *write = &history->writes[id];
            if (!write->blind || !is_acknowledged(write, before) ||
                !must_win(history, id, live->ids[i], before))
                continue;
            history_fail(history, VIOLATION(ORACLE_WRITE_ORDER, now, .writes = {live->ids[i], id}),
                         "#%u is there under %s, although %s #%u came after it: begun at %.6f s, "
                         "when #%u had ended, and acknowledged at %.6f s",
                         live->ids[i], name, write->deletes ? "delete" : "write", id,
                         (double)write->begun / 1e9, live->ids[i], (double)write->completed / 1e9);
            return;
        }
    }
}

static void check_antichain(struct history *history, const struct id_set *live, const char *name,
                            struct instant now) {
    for (uint32_t i = 0; i < live->count; i++) {
        for (uint32_t j = 0; j < live->count; j++) {
            if (live->ids[i] > live->ids[j] &&
                history_supersedes(history, live->ids[i], live->ids[j]))
                history_fail(
                    history,
                    VIOLATION(ORACLE_FALSE_CONCURRENCY, now,
                              .writes = {live->ids[j], live->ids[i]}),
                    "%s ended with #%u and #%u as siblings, but #%u was written with #%u seen",
                    name, live->ids[j], live->ids[i], live->ids[i], live->ids[j]);
        }
    }
}

void oracle_check_end(struct history *history, uint32_t key, const struct key_end *end,
                      struct instant now) {
    struct buffer text = {0};
    history_key_text(history, key, &text);
    buffer_put_u8(&text, 0);
    const char *name = (const char *)text.data;
    if (end->everywhere.count > history->figures[FIGURE_SIBLINGS_AT_END_MAX])
        history->figures[FIGURE_SIBLINGS_AT_END_MAX] = end->everywhere.count;
    /* One owner suffices to say that a write is not lost, and one without a deleted value that the
     * delete is not. */
    if (history_admit(history, key, &end->somewhere, now)) {
        if (end->somewhere.count == 1 && end->everywhere.count == 1)
            history->keys[key].final_write = end->everywhere.ids[0];
        check_order(history, key, &end->everywhere, name, UINT64_MAX, now);
        check_antichain(history, &end->everywhere, name, now);
        check_resurrected(history, key, &end->everywhere, name, UINT64_MAX, now);
        check_lost(history, key, &end->somewhere, name, UINT64_MAX, now);
        count_lost_deletes(history, key, &end->everywhere, name, now);
        count_unguarded(history, key, &end->somewhere);
        lost_writes_count_covered(history, key, &end->somewhere, now);
        applications_end_key(history, key, &end->somewhere, now);
    }
    buffer_deinit(&text);
}

/* Not by history_admit(): a value in a backup has not been shown to any reader. */
void oracle_check_backup(struct history *history, uint32_t key, const struct id_set *live,
                         struct instant began, struct instant now) {
    struct buffer text = {0};
    history_key_text(history, key, &text);
    append_format(&text, " in the backup begun at %.6f s", (double)began.nanoseconds / 1e9);
    buffer_put_u8(&text, 0);
    const char *name = (const char *)text.data;
    check_order(history, key, live, name, began.nanoseconds, now);
    check_antichain(history, live, name, now);
    check_resurrected(history, key, live, name, began.nanoseconds, now);
    check_lost(history, key, live, name, began.nanoseconds, now);
    buffer_deinit(&text);
}
