/* Tells the oracles of updates what happens, and checks each value that a read shows. */
#include "harness/judge/oracles/oracle_updates.h"

#include "engine/base/text.h"
#include "harness/judge/oracles/reachable_quorum.h"
#include "harness/judge/record/written_value.h"
#include "server/text/quoting.h"

#include <inttypes.h>

void updates_note_step(struct history *history, uint32_t node, struct wall_time wall,
                       struct instant now) {
    if (history->updates == NULL)
        return;
    wall_clocks_note(&history->updates->clocks, node, now.nanoseconds, wall.milliseconds);
    generations_note_clock(history, wall.milliseconds, now);
    lapses_note_time(history, now.nanoseconds);
    history_note_clock(history, node, wall, now);
}

void updates_begin_write(struct history *history, uint32_t id) {
    if (history->updates == NULL)
        return;
    oracle_model_begin(history, id);
    oracle_serial_begin(history, id);
}

void updates_end_write(struct history *history, uint32_t id, const struct write_answer *answer,
                       struct instant now) {
    if (history->updates == NULL)
        return;
    struct key_model *model = &history->updates->models[history->writes[id].key];
    struct write_record *write = &history->writes[id];
    write->was_undisturbed =
        write->action == ACTION_REMOVE && write->outcome == WRITE_ACKNOWLEDGED &&
        !write->is_of_flush && truth_ballots_since(&history->truth) <= write->begun &&
        replicas_were_undisturbed(history, write->key, node_set_of(write->node), write->begun);
    oracle_model_write(history, id, answer, now);
    oracle_serial_end(history, id, answer, now);
    model->under_way--;
    model->last_end = now.nanoseconds;
}

void history_append_terms(const struct history *history, uint32_t id, struct buffer *to) {
    const struct write_record *write = &history->writes[id];
    if (write->action < ACTION_FIRST_OF_TYPES && write->ttl == 0)
        return;
    text_append(to, action_command(write->action));
    if (write->amount != 0)
        append_format(to, " %" PRId64, write->amount < 0 ? -write->amount : write->amount);
    if (write->ttl != 0)
        append_format(to, " for %" PRIu64 " ms", write->ttl);
    if (write->deadline != 0) {
        text_append(to, ", sent as ");
        deadline_append(history, write->deadline, to);
    }
    if (write->expire_if != EXPIRE_ALWAYS)
        append_format(to, ", with %s", expire_if_option(write->expire_if));
}

/* --- deadlines -------------------------------------------------------------------------------- */

static bool tells(const struct history *history, const struct read_record *read,
                  struct wall_range deadline, int64_t told, struct instant now) {
    struct wall_range range = updates_told_of(history, read, deadline, now);
    return range.least <= (uint64_t)told && (uint64_t)told <= range.most;
}

/* A read that shares a round sees the commands before it, of which only the net effect is stored.
 * `id` begins a chain of writes. */
static bool may_tell_of_round(const struct history *history, const struct read_record *read,
                              uint32_t id, int64_t told, struct instant now) {
    for (; id != 0; id = history->writes[id].previous) {
        const struct write_record *write = &history->writes[id];
        bool has_ended = write->outcome == WRITE_ACKNOWLEDGED && write->completed < read->begun;
        if (write->ttl == 0 || write->outcome == WRITE_NOT_WRITTEN || has_ended)
            continue;
        struct wall_range deadline = updates_deadline_of(history, write, now.nanoseconds);
        if (deadline.least <= deadline.most && tells(history, read, deadline, told, now))
            return true;
    }
    return false;
}

void oracle_check_told(struct history *history, const struct read_record *read, int64_t told,
                       struct instant now) {
    if (history->updates == NULL || !truth_follows_stores(&history->truth) || told < 0)
        return;
    const struct key_generations *of_key = &history->updates->generations.keys[read->key];
    for (uint32_t i = of_key->deadlines.count; i-- > 0;) {
        uint64_t deadline = of_key->deadlines.items[i];
        if (tells(history, read, (struct wall_range){deadline, deadline}, told, now))
            return;
    }
    if (history->keys[read->key].has_ballots &&
        (may_tell_of_round(history, read, history->keys[read->key].last_write, told, now) ||
         may_tell_of_round(history, read, history->keys[read->key].last_update, told, now)))
        return;
    struct buffer key = {0};
    history_key_text(history, read->key, &key);
    history_fail(history, VIOLATION(ORACLE_DEADLINES, now, .key = named(read->key)),
                 "a %s of %.*s gives %" PRId64 ", which fits no deadline that the key has had",
                 ttl_spelling_of(read->ttl_form)->ask, (int)key.size, (const char *)key.data, told);
    buffer_deinit(&key);
}

/* --- values ----------------------------------------------------------------------------------- */

struct shown shown_of_number(const struct history *history, int64_t number) {
    struct shown shown = {.exists = true, .is_number = true};
    uint32_t id = written_number_split(number, &shown.sum), write = history_write_of(history, id);
    shown.write =
        write != 0 ? write : id; /* an unused key's value must not pass for a plain counter */
    return shown;
}

bool shown_of_value(const struct history *history, uint32_t key, struct bytes value,
                    struct shown *shown) {
    int64_t number;
    bool is_text = value.size > 1 && value.data[0] == '0';
    if (is_text || !history->keys[key].has_updates || !text_parse_i64(value, &number)) {
        *shown = (struct shown){.exists = true};
        return is_text && history_decode(history, value, key, &shown->write);
    }
    *shown = shown_of_number(history, number);
    return true;
}

bool is_plain_counter(const struct history *history, uint32_t key, struct bytes value) {
    struct shown shown;
    return key_is_rewritten(&history->keys[key]) && shown_of_value(history, key, value, &shown) &&
           shown.write == 0;
}

/* Of the generations that the value can have come from, the one with the latest deadline. */
static const struct generation *find_source(const struct generations *generations, uint32_t key,
                                            uint32_t write) {
    const struct key_generations *of_key = &generations->keys[key];
    const struct generation *found = NULL;
    const struct generation *next = write == 0 ? NULL : id_map_get(&generations->by_write, write);
    for (; next != NULL; next = next->repeat)
        found = found == NULL || next->latest_deadline > found->latest_deadline ? next : found;
    for (uint32_t i = 0; write == 0 && i < of_key->all.count; i++) {
        next = of_key->all.items[i];
        if (next->write == 0 && (found == NULL || next->latest_deadline > found->latest_deadline))
            found = next;
    }
    return found;
}

/* Which of its deadlines the node has read is not known, so the latest one counts. The owner of a
 * linearizable key goes by its own clock, which `linearizability` knows. */
void oracle_check_shown(struct history *history, const struct read_record *read,
                        const struct shown *shown, struct instant now) {
    const struct updates *updates = history->updates;
    if (updates == NULL || !truth_follows_stores(&history->truth) ||
        key_is_rewritten(&history->keys[read->key]))
        return;
    const struct generation *source = find_source(&updates->generations, read->key, shown->write);
    uint64_t clock =
        wall_clocks_range(&updates->clocks, read->node, read->begun, now.nanoseconds).least;
    if (source == NULL ? shown->write != 0 : clock <= source->latest_deadline)
        return;
    struct buffer text = {0};
    if (source == NULL) {
        history_key_text(history, read->key, &text);
        history_fail(history, VIOLATION(ORACLE_PHANTOM_VALUES, now, .key = named(read->key)),
                     "%.*s shows a counter that none founded", (int)text.size,
                     (const char *)text.data);
    } else {
        generation_append(history, source, &text);
        text_append(&text, ", which had ");
        deadline_append(history, source->latest_deadline, &text);
        history_fail(history,
                     VIOLATION(ORACLE_EXPIRY, now, .key = named(read->key),
                               .node = named(read->node), .writes = {source->write}),
                     "%s shows %.*s, when its clock is %.3f s past it",
                     history->scenario->cluster.nodes[read->node].name, (int)text.size,
                     (const char *)text.data, (double)(clock - source->latest_deadline) / 1e3);
    }
    buffer_deinit(&text);
}
