/* Runs each key's commands on command_model.h, and judges a reply where the cluster promises that
 * of one Redis server:
 *
 *     the keyspace    every read meets every acknowledged write
 *     the key         since its last SET or DEL no fallback has taken part and no copy was lost; no
 *                     write in doubt can come later, and none ran beside this operation
 *     the clocks      all agree on whether the key has expired
 *
 * Increments commute, so the model follows them also where they overlap. After any other overlap
 * it knows nothing of the key until the next SET or DEL. But of DELs that overlap only each other,
 * exactly one must find the value, also while nodes pause briefly. Under other faults, at least one
 * must. */
#include "harness/judge/oracles/oracle_updates.h"

#include "engine/base/text.h"
#include "harness/judge/oracles/command_model.h"
#include "harness/judge/oracles/oracle_commands.h"
#include "harness/judge/record/key_promises.h"
#include "harness/judge/truth/uptime.h"
#include "server/text/quoting.h"

#include <inttypes.h>

enum { TTL_ABSENT = -2, TTL_NONE = -1 };

/* Whether what has happened to the key since its last SET or DEL is known to every quorum. */
static bool is_promised(const struct history *history, uint32_t key,
                        const struct keyspace_config *keyspace, struct instant now) {
    const struct key_record *record = &history->keys[key];
    uint32_t base = history->updates->models[key].base;
    struct span span = {history->writes[base].begun, now.nanoseconds};
    bool has_met_fallback = record->hinted_at > span.from || record->fallback_asked_at > span.from;
    bool is_below_floor = record->below_floor_at != 0 && record->below_floor_at >= span.from;
    /* The ledger ties no copies to the increments of such a key. */
    if (key_is_rewritten(record) && truth_last_loss(history) > span.from)
        return false;
    return keyspace->r + keyspace->w > keyspace->n && keyspace->r_place != QUORUM_LOCAL &&
           !(keyspace->sloppy && has_met_fallback) && !history->truth.has_met_liar &&
           !truth_key_has_lost(history, key, span) && !is_below_floor &&
           (base == 0 || !truth_may_miss(history, base, keyspace->n - keyspace->r, span));
}

/* Whether the clock of each node was past the deadline in all its steps since then. */
static bool has_passed_everywhere(const struct history *history, uint64_t deadline, uint64_t since,
                                  struct instant now) {
    for (uint32_t node = 0; node < history->scenario->cluster.node_count; node++) {
        if (wall_clocks_range(&history->updates->clocks, node, since, now.nanoseconds).least <=
            deadline)
            return false;
    }
    return true;
}

/* What an operation that began then must have met. False when the model cannot say. */
static bool foresee(const struct history *history, uint32_t key, uint64_t begun, struct instant now,
                    struct key_model *met) {
    struct keyspace_config keyspace = promises_least_keyspace(history, key);
    *met = history->updates->models[key];
    /* The oracle `linearizability` has all replies about a linearizable key. */
    if (history->keys[key].has_ballots && !history_demands(history, ORACLE_REDIS_MODEL))
        return false;
    if (met->is_unknown || met->is_given_up || met->first_stray != 0 ||
        !(history_demands(history, ORACLE_REDIS_MODEL) ||
          is_promised(history, key, &keyspace, now)))
        return false;
    if (met->deadline.most == 0 || history->updates->clocks.highest_of_all < met->deadline.least)
        return true;
    uint64_t deadline = met->deadline.most;
    met->value = (struct shown){0};
    met->deadline = (struct wall_range){0};
    return has_passed_everywhere(history, deadline, begun, now);
}

/* --- verdicts --------------------------------------------------------------------------------- */

static void append_shown(const struct shown *shown, struct buffer *to) {
    if (!shown->exists)
        text_append(to, "nothing");
    else if (shown->write == 0 && !shown->is_number)
        text_append(to, "a text");
    else if (shown->write == 0)
        append_format(to, "%" PRId64, shown->sum);
    else if (shown->is_number)
        append_format(to, "#%u%+" PRId64, shown->write, shown->sum);
    else
        append_format(to, "#%u", shown->write);
}

/* `text` has the command, and gets the rest of the sentence. */
static void refute(struct history *history, struct buffer *text, uint32_t key, struct bytes got,
                   const struct key_model *met, struct instant now) {
    text_append(text, " of ");
    history_key_text(history, key, text);
    append_format(text, " gives %.*s, but Redis would have held ", (int)got.size,
                  (const char *)got.data);
    append_shown(&met->value, text);
    if (met->value.exists) {
        text_append(text, " with ");
        deadline_append(history, met->deadline.least, text);
    }
    history_fail(history,
                 VIOLATION(ORACLE_REDIS_MODEL, now, .key = named(key), .writes = {met->value.write},
                           .rule = "a reply differs from that of Redis"),
                 "%.*s", (int)text->size, (const char *)text->data);
    buffer_deinit(text);
}

/* --- reads ------------------------------------------------------------------------------------ */

static bool foresee_read(struct history *history, const struct read_record *read,
                         struct instant now, struct key_model *met) {
    bool is_judged = history->updates != NULL &&
                     foresee(history, read->key, read->begun, now, met) && met->under_way == 0 &&
                     met->last_end <= read->begun;
    history->figures[FIGURE_REPLIES_FOR_MODEL] += history->updates != NULL;
    history->figures[FIGURE_REPLIES_MODELLED] += is_judged;
    return is_judged;
}

void oracle_model_read(struct history *history, const struct read_record *read,
                       const struct shown *shown, struct instant now) {
    struct key_model met;
    if (!foresee_read(history, read, now, &met) || shown_equals(shown, &met.value))
        return;
    struct buffer text = {0}, got = {0};
    text_append(&text, "a GET");
    append_shown(shown, &got);
    refute(history, &text, read->key, buffer_bytes(&got), &met, now);
    buffer_deinit(&got);
}

void oracle_model_ttl(struct history *history, const struct read_record *read, int64_t ttl,
                      struct instant now) {
    struct key_model met;
    if (!foresee_read(history, read, now, &met))
        return;
    int64_t least = met.value.exists ? TTL_NONE : TTL_ABSENT, most = least;
    if (met.deadline.most != 0) {
        struct wall_range told = updates_told_of(history, read, met.deadline, now);
        least = (int64_t)told.least;
        most = (int64_t)told.most;
    }
    if (least <= ttl && ttl <= most)
        return;
    struct buffer text = {0}, got = {0};
    append_format(&text, "a %s", ttl_spelling_of(read->ttl_form)->ask);
    text_append_i64(&got, ttl);
    refute(history, &text, read->key, buffer_bytes(&got), &met, now);
    buffer_deinit(&got);
}

/* --- writes ----------------------------------------------------------------------------------- */

/* EXEC may always run, because no WATCH is followed here. */
static struct key_situation situation_of(const struct key_model *model) {
    return (struct key_situation){.value = model->value,
                                  .dating = model->deadline.most != 0 ? DATING_KNOWN : DATING_NONE,
                                  .watchers = UINT64_MAX};
}

/* The model leaves it to the reply which of two deadlines is the later one. That is needed only
 * where they are too close to tell. */
static bool compares_wrongly(const struct history *history, const struct write_record *write,
                             struct wall_range present) {
    if (present.most == 0 || (write->expire_if != EXPIRE_GT && write->expire_if != EXPIRE_LT))
        return false;
    struct wall_range asked = updates_deadline_of(history, write, write->ended);
    struct wall_range later = write->expire_if == EXPIRE_GT ? asked : present;
    struct wall_range earlier = write->expire_if == EXPIRE_GT ? present : asked;
    return write->is_declined || write->leaves_deadline ? later.least > earlier.most
                                                        : later.most <= earlier.least;
}

/* The count of a DEL is for check_race(). */
static bool is_answer_of_redis(const struct history *history, uint32_t id,
                               const struct write_answer *answer, const struct key_model *met) {
    const struct write_record *write = &history->writes[id];
    struct key_situation situation = situation_of(met);
    struct ordered_command command = {0};
    oracle_describe_write(write, id, answer->tells || answer->is_declined ? &answer->shown : NULL,
                          &command);
    return model_fits(&situation, &command) && !compares_wrongly(history, write, met->deadline);
}

static void check_answer(struct history *history, uint32_t id, const struct write_answer *answer,
                         const struct key_model *met, struct instant now) {
    const struct write_record *write = &history->writes[id];
    history->figures[FIGURE_REPLIES_MODELLED]++;
    if (is_answer_of_redis(history, id, answer, met))
        return;
    struct buffer text = {0}, got = {0};
    append_format(&text, "%s #%u", action_command(write->action), id);
    if (write->amount != 0)
        append_format(&text, " (%+" PRId64 ")", write->amount);
    if (write->expire_if != EXPIRE_ALWAYS)
        append_format(&text, " with %s", expire_if_option(write->expire_if));
    if (answer->tells)
        append_shown(&answer->shown, &got);
    else
        text_append(&got, answer->is_declined ? "no" : "ok");
    if (write->action == ACTION_MULTI)
        text_append(&got, answer->leaves_deadline ? " and no" : " and ok");
    refute(history, &text, write->key, buffer_bytes(&got), met, now);
    buffer_deinit(&got);
}

/* Overlapping increments may end in any order, so their amounts count, and not their replies. */
static void apply(const struct history *history, uint32_t id, struct key_model *model) {
    const struct write_record *write = &history->writes[id];
    struct key_situation situation = situation_of(model);
    struct ordered_command command = {0};
    oracle_describe_write(write, id, NULL, &command);
    if (!write->met_text)
        model_apply(&situation, &command);
    model->value = situation.value;
    if (command.deadline_effect != KEEPS_DEADLINE)
        model->deadline = updates_deadline_of(history, write, write->ended);
}

/* Whether a SET or DEL has a later timestamp than all that came before it. */
static bool comes_last(const struct history *history, const struct write_record *write,
                       const struct key_model *model, struct instant now) {
    struct keyspace_config keyspace = promises_least_keyspace(history, write->key);
    return model->last_end == 0 || history_demands(history, ORACLE_REDIS_MODEL) ||
           (2 * keyspace.w > keyspace.n && !model->has_gap &&
            is_promised(history, write->key, &keyspace, now)) ||
           write->begun - model->last_end >
               truth_clock_skew(history, (struct span){0, now.nanoseconds});
}

/* A write in doubt may be stored late, and a causal one may ask for fewer copies than a SET meets.
 * Neither matters once a SET or DEL has come after it. */
static bool follows_strays(const struct history *history, uint32_t id, uint32_t first_stray) {
    uint32_t other = history->keys[history->writes[id].key].last_write;
    for (; first_stray != 0 && other >= first_stray; other = history->writes[other].previous) {
        if (other != id && history->writes[other].outcome != WRITE_NOT_WRITTEN &&
            !history_came_before(history, other, id))
            return false;
    }
    return true;
}

static void take_plain_write(const struct history *history, uint32_t id, bool is_alone,
                             struct key_model *model, struct instant now) {
    struct keyspace_config keyspace = promises_least_keyspace(history, history->writes[id].key);
    bool is_last = is_alone && comes_last(history, &history->writes[id], model, now);
    model->has_gap = !is_last && (model->has_gap ||
                                  !is_promised(history, history->writes[id].key, &keyspace, now));
    model->is_unknown = !is_last;
    model->base = id;
    if (follows_strays(history, id, model->first_stray))
        model->first_stray = 0;
}

void oracle_model_begin(struct history *history, uint32_t id) {
    const struct write_record *write = &history->writes[id];
    struct key_model *model = &history->updates->models[write->key], met;
    if (model->under_way++ > 0)
        return;
    model->race = (struct delete_race){0};
    if (write->action != ACTION_REMOVE ||
        !foresee(history, write->key, write->begun, (struct instant){write->begun}, &met))
        return;
    /* A DEL asks a majority, whatever `r` is. */
    struct keyspace_config keyspace = promises_least_keyspace(history, write->key);
    model->race = (struct delete_race){.is_judged = 2 * keyspace.w > keyspace.n,
                                       .had_value = model->value.exists,
                                       .deadline = model->deadline.least};
}

static void check_race(struct history *history, uint32_t id, struct key_model *model,
                       struct instant now) {
    const struct write_record *write = &history->writes[id];
    struct delete_race *race = &model->race;
    race->is_judged &= write->action == ACTION_REMOVE && write->outcome == WRITE_ACKNOWLEDGED &&
                       !write->is_uncounted && !write->is_of_flush &&
                       truth_ballots_since(&history->truth) <= write->begun;
    race->was_disturbed |= !write->was_undisturbed;
    race->was_more_than_paused |= !write->was_undisturbed &&
                                  !uptime_was_only_paused(history->truth.uptime, write->begun, now);
    race->found += write->has_found;
    if (!race->is_judged || model->under_way > 1 || race->found == race->had_value ||
        (race->deadline != 0 && history->updates->clocks.highest_of_all >= race->deadline))
        return;
    struct key_model met;
    if (race->found > 0
            ? race->was_more_than_paused
            : race->was_disturbed && !foresee(history, write->key, write->begun, now, &met))
        return;
    struct buffer key = {0};
    history_key_text(history, write->key, &key);
    history_fail(history,
                 VIOLATION(ORACLE_REDIS_MODEL, now, .key = named(write->key), .writes = {id},
                           .rule = "deletes miscount a key"),
                 "DEL #%u and those beside it count %u, but %.*s held %s", id, race->found,
                 (int)key.size, (const char *)key.data, race->had_value ? "one value" : "nothing");
    buffer_deinit(&key);
}

void oracle_model_write(struct history *history, uint32_t id, const struct write_answer *answer,
                        struct instant now) {
    const struct write_record *write = &history->writes[id];
    struct key_model *model = &history->updates->models[write->key], met;
    bool is_alone = model->under_way == 1 && model->last_end <= write->begun;
    bool is_causal = !write->blind && !write->is_update;
    bool is_stray = !write->is_update && (write->outcome == WRITE_IN_DOUBT ||
                                          (is_causal && write->outcome == WRITE_ACKNOWLEDGED));
    model->is_given_up |= write->is_update && write->outcome == WRITE_IN_DOUBT;
    if (is_stray && (model->first_stray == 0 || id < model->first_stray))
        model->first_stray = id;
    check_race(history, id, model, now);
    bool is_known = foresee(history, write->key, write->begun, now, &met);
    bool is_done = write->outcome == WRITE_ACKNOWLEDGED;
    history->figures[FIGURE_REPLIES_FOR_MODEL] +=
        write->is_update && (is_done || write->is_declined);
    if (is_known && is_alone && write->is_update && (is_done || write->is_declined))
        check_answer(history, id, answer, &met, now);
    if (!is_done)
        return;
    bool commutes = (write->action == ACTION_INCR || write->action == ACTION_DECR) &&
                    met.deadline.most == model->deadline.most;
    if (write->is_update) {
        model->is_unknown = !is_known || !(is_alone || commutes);
        model->value = met.value;
        model->deadline = met.deadline;
    } else if (is_causal) {
        model->is_unknown = true;
    } else {
        take_plain_write(history, id, is_alone, model, now);
    }
    apply(history, id, model);
}
