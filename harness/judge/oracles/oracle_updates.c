/* At the end of a run: the commands that clients sent against the effects that owners stored.
 *
 *     commands   INCR +5 ok    INCR +6 in doubt    MULTI +7, 900 ms ok    INCR +8 refused
 *                   |                                    |
 *     effects      +5                              +7, deadline 2.9 s
 *
 * Each effect needs a command of its own that asked for just that, and was not refused. So nothing
 * counts twice, and no transaction is done by halves. Each acknowledged command needs an effect of
 * its own that has lasted, unless disks have lost it or its generation has ended.
 *
 * A backup must have the effects of the commands that were acknowledged before it began. */
#include "harness/judge/oracles/oracle_updates.h"

#include "engine/base/text.h"
#include "harness/judge/oracles/lost_writes.h"
#include "harness/judge/oracles/matching.h"
#include "harness/judge/truth/truth_consensus.h"
#include "server/text/quoting.h"

#include <inttypes.h>

struct audit {
    struct history *history;
    const struct ledger *ledger;
    const struct backed_up *backup; /* null: the owners are judged */
    uint64_t before;                /* what was acknowledged before then must have lasted */
    uint32_t key;
    struct instant now;
    const struct key_generations *generations;
    LIST_OF(uint32_t) commands; /* that were not refused, by their beginning */
    struct matching causes;     /* effects seek commands */
    struct matching results;    /* commands seek effects that have lasted */
};

/* --- what has lasted -------------------------------------------------------------------------- */

static bool may_replace(const struct history *history, uint32_t id,
                        const struct generation *generation) {
    const struct write_record *write = &history->writes[id];
    if (write->outcome == WRITE_NOT_WRITTEN)
        return false;
    if (id == generation->write)
        return generation->repeat != NULL ||
               id_map_get(&history->updates->generations.by_write, id) != generation;
    if (!write->blind)
        return write->context_at >= generation->born;
    if (generation->write != 0)
        return !history_came_before(history, id, generation->write);
    struct span founded = {generation->born, generation->born};
    return write->adrift || write->ended >= generation->born ||
           generation->born - write->ended <=
               truth_clock_lead(history, write->ended, ANY_NODE, founded);
}

static bool may_have_ended(const struct history *history, const struct generation *generation) {
    uint32_t id = history->keys[generation->key].last_write;
    while (id != 0 && !may_replace(history, id, generation))
        id = history->writes[id].previous;
    return id != 0 || generation->has_expired || generation->is_below_floor;
}

static bool is_shown_by_all(const struct audit *audit, const struct generation *generation) {
    struct node_set owners = history_owners_of(audit->history, audit->key);
    for (uint32_t node = 0; node_set_next(owners, &node); node++) {
        const struct copy *copy = ledger_copy(audit->ledger, audit->key, node, AS_DATA);
        if (generation_held_by(generation, copy) == NULL || copy->is_doubtful)
            return false;
    }
    return !node_set_is_empty(owners);
}

/* One owner suffices, or a hint that is still to be delivered. */
static bool step_has_lasted(const struct audit *audit, const struct step *step) {
    const struct ledger_key *key = &audit->ledger->keys[audit->key];
    struct node_set owners = history_owners_of(audit->history, audit->key);
    for (uint32_t i = 0; i < key->copies.count; i++) {
        const struct copy *copy = &key->copies.items[i];
        const struct holding *holding = generation_held_by(step->generation, copy);
        if (holding != NULL && (copy->target != AS_DATA || node_set_has(owners, copy->node)) &&
            holding_includes(holding, step))
            return true;
    }
    return !is_shown_by_all(audit, step->generation) &&
           may_have_ended(audit->history, step->generation);
}

/* The checkpoints are of different moments. So one may still have an old copy of a generation that
 * the others have removed as expired. */
static bool step_is_backed_up(const struct audit *audit, const struct step *step) {
    const struct holding *holding = backed_up_holding(audit->backup, step->generation);
    if (step->generation->has_expired ||
        audit->history->keys[audit->key].revived_at >= audit->before)
        return true;
    return holding == NULL ? may_have_ended(audit->history, step->generation)
                           : holding_includes(holding, step);
}

static bool has_lasted(const struct audit *audit, const struct effect_record *effect) {
    for (const struct step *step = effect->steps; step != NULL; step = step->beside) {
        if (audit->backup != NULL ? !step_is_backed_up(audit, step) : !step_has_lasted(audit, step))
            return false;
    }
    return true;
}

/* --- which command can have had which effect -------------------------------------------------- */

static bool asks_for(const struct history *history, const struct write_record *command,
                     const struct effect_record *effect) {
    bool may_meet_text = command->action == ACTION_MULTI && effect->meets_text &&
                         command->outcome != WRITE_ACKNOWLEDGED;
    bool adds_the_same = effect->amount == (command->met_text ? 0 : command->amount) ||
                         (effect->amount == 0 && may_meet_text);
    bool dates = action_is(command->action, ACTION_DATES) && !command->leaves_deadline;
    bool may_leave_deadline = command->action == ACTION_MULTI &&
                              command->expire_if != EXPIRE_ALWAYS &&
                              command->outcome != WRITE_ACKNOWLEDGED;
    if (!effect->sets_deadline)
        return adds_the_same && (!dates || may_leave_deadline);
    return adds_the_same && dates &&
           updates_deadline_fits(history, command, effect->deadline, effect->at);
}

/* The reply to GETEX PERSIST does not say whether there was a deadline to remove. */
static bool must_have_effect(const struct audit *audit, const struct write_record *command) {
    return command->completed < audit->before && command->action != ACTION_GETPERSIST;
}

static void list_commands(struct audit *audit) {
    const struct history *history = audit->history;
    for (uint32_t id = history->keys[audit->key].last_update; id != 0;
         id = history->writes[id].previous) {
        if (history->writes[id].outcome != WRITE_NOT_WRITTEN)
            *LIST_ADD(&audit->commands) = id;
    }
    for (uint32_t i = 0, *ids = audit->commands.items; i < audit->commands.count / 2; i++) {
        uint32_t id = ids[i];
        ids[i] = ids[audit->commands.count - 1 - i];
        ids[audit->commands.count - 1 - i] = id;
    }
}

/* A command takes effect between its beginning and its acknowledgement, which may never come. */
static void pair_up(struct audit *audit) {
    const struct write_record *writes = audit->history->writes;
    const uint32_t *ids = audit->commands.items;
    LIST_OF(uint32_t) open = {0};
    for (uint32_t i = 0, next = 0; i < audit->generations->effects.count; i++) {
        const struct effect_record *effect = &audit->generations->effects.items[i];
        bool lasts = has_lasted(audit, effect);
        while (next < audit->commands.count && writes[ids[next]].begun <= effect->at)
            *LIST_ADD(&open) = next++;
        uint32_t kept = 0;
        for (uint32_t j = 0; j < open.count; j++) {
            uint32_t place = open.items[j];
            if (writes[ids[place]].completed < effect->at)
                continue;
            open.items[kept++] = place;
            if (!asks_for(audit->history, &writes[ids[place]], effect))
                continue;
            matching_allow(&audit->causes, i, place);
            if (lasts)
                matching_allow(&audit->results, place, i);
        }
        open.count = kept;
    }
    LIST_DEINIT(&open);
}

/* --- verdicts --------------------------------------------------------------------------------- */

static void fail(struct audit *audit, struct violation *violation, struct buffer *text) {
    violation->key = named(audit->key);
    if (audit->backup != NULL)
        append_format(text, " (in the backup begun at %.6f s)", (double)audit->before / 1e9);
    history_fail(audit->history, violation, "%.*s", (int)text->size, (const char *)text->data);
    buffer_deinit(text);
}

static void report_uncaused(struct audit *audit, uint32_t place) {
    const struct effect_record *effect = &audit->generations->effects.items[place];
    const struct seeker *seeker = &audit->causes.seekers[place];
    struct buffer text = {0};
    append_format(&text, "%s updated ", audit->history->scenario->cluster.nodes[effect->node].name);
    generation_append(audit->history, effect->steps->generation, &text);
    append_format(&text, " at %.6f s by %+" PRId64, (double)effect->at / 1e9, effect->amount);
    if (effect->sets_deadline) {
        text_append(&text, " and to ");
        deadline_append(audit->history, effect->deadline, &text);
    }
    if (seeker->fits.count > 0)
        append_format(&text, ", and #%u, which asked for that, has taken effect already",
                      audit->commands.items[seeker->fits.items[0] - 1]);
    else
        text_append(&text, ", and no command that was open then asked for just that");
    bool is_misdated = seeker->fits.count == 0 && effect->amount == 0;
    uint32_t asked = seeker->fits.count == 0 ? 0 : audit->commands.items[seeker->fits.items[0] - 1];
    fail(audit,
         VIOLATION(is_misdated ? ORACLE_DEADLINES : ORACLE_UPDATES, audit->now,
                   .rule = "an update has no command", .node = named(effect->node),
                   .writes = {effect->steps->generation->write, asked}),
         &text);
}

static void report_lost(struct audit *audit, uint32_t id) {
    struct history *history = audit->history;
    const struct write_record *write = &history->writes[id];
    bool is_excused = history_is_excused(history, id);
    /* What a backup lacks is not counted a second time. */
    if (audit->backup != NULL && is_excused)
        return;
    if (audit->backup == NULL)
        lost_writes_count(history, id);
    struct buffer text = {0};
    append_format(&text, "%s #%u of ", action_command(write->action), id);
    history_key_text(history, audit->key, &text);
    append_format(&text, " was acknowledged at %.6f s and is gone: %s",
                  (double)write->completed / 1e9,
                  is_excused ? "faults destroyed its copies" : "its generation has not ended");
    fail(audit,
         VIOLATION(is_excused ? lost_writes_oracle(history, id) : ORACLE_UPDATES, audit->now,
                   .rule = "an acknowledged update is gone", .writes = {id}),
         &text);
}

/* Faults took the write from the owners, and a hint that replaces the generation still waits. */
static bool is_left_in_hint(const struct audit *audit, const struct generation *generation,
                            uint32_t id) {
    if (audit->backup != NULL || !truth_has_left_replicas(audit->history, id))
        return false;
    const struct ledger_key *key = &audit->ledger->keys[audit->key];
    for (uint32_t i = 0; i < key->copies.count; i++) {
        const struct copy *copy = &key->copies.items[i];
        if (copy->target != AS_DATA && generation_held_by(generation, copy) == NULL)
            return true;
    }
    return false;
}

/* For generations that began with a write, oracle_end.c asks the same. */
static void check_replaced(struct audit *audit, const struct generation *generation) {
    const struct history *history = audit->history;
    if (generation->write != 0 ||
        (audit->backup != NULL ? backed_up_holding(audit->backup, generation) == NULL
                               : !is_shown_by_all(audit, generation)))
        return;
    for (uint32_t id = history->keys[audit->key].last_write; id != 0;
         id = history->writes[id].previous) {
        const struct write_record *write = &history->writes[id];
        if (!write->blind || write->completed >= audit->before ||
            write->begun <= generation->born +
                                truth_clock_lead(history, generation->born,
                                                 write->is_update ? ANY_NODE : write->node,
                                                 (struct span){write->begun, write->completed}) ||
            history_is_excused(history, id) || is_left_in_hint(audit, generation, id))
            continue;
        struct buffer text = {0};
        generation_append(history, generation, &text);
        append_format(&text, " is there, although %s #%u came after it",
                      action_command(write->action), id);
        fail(audit,
             VIOLATION(ORACLE_WRITE_ORDER, audit->now, .rule = "a counter outlives a later write",
                       .writes = {id}),
             &text);
    }
}

static void judge(struct audit *audit) {
    struct history *history = audit->history;
    audit->generations = &history->updates->generations.keys[audit->key];
    uint32_t effects = audit->generations->effects.count;
    list_commands(audit);
    matching_init(&audit->causes, effects, audit->commands.count);
    matching_init(&audit->results, audit->commands.count, effects);
    pair_up(audit);
    for (uint32_t i = 0; audit->backup == NULL && i < effects; i++) {
        if (!matching_serve(&audit->causes, i))
            report_uncaused(audit, i);
    }
    /* Those without an excuse choose first. */
    for (int excused = 0; excused < 2; excused++) {
        for (uint32_t i = 0; i < audit->commands.count; i++) {
            uint32_t id = audit->commands.items[i];
            if (must_have_effect(audit, &history->writes[id]) &&
                history_is_excused(history, id) == excused && !matching_serve(&audit->results, i))
                report_lost(audit, id);
        }
    }
    for (uint32_t i = 0; i < audit->generations->all.count; i++)
        check_replaced(audit, audit->generations->all.items[i]);
    matching_deinit(&audit->causes);
    matching_deinit(&audit->results);
    LIST_DEINIT(&audit->commands);
}

static void count_shares(struct history *history, const struct ledger *ledger, uint32_t key) {
    const struct key_generations *generations = &history->updates->generations.keys[key];
    uint64_t *most = &history->figures[FIGURE_SHARES_AT_END_MAX];
    for (uint32_t i = 0; i < generations->all.count; i++) {
        for (uint32_t node = 0; node < ledger->node_count; node++) {
            const struct holding *holding = generation_held_by(
                generations->all.items[i], ledger_copy(ledger, key, node, AS_DATA));
            if (holding != NULL && holding->tips.count > *most)
                *most = holding->tips.count;
        }
    }
}

/* A linearizable key has no shares, and `linearizability` judges its updates. */
static bool is_audited(const struct history *history, uint32_t key) {
    return history->updates != NULL && truth_follows_stores(&history->truth) &&
           !key_is_rewritten(&history->keys[key]);
}

void oracle_check_updates(struct history *history, const struct ledger *ledger, uint32_t key,
                          struct instant now) {
    if (!is_audited(history, key))
        return;
    count_shares(history, ledger, key);
    judge(&(struct audit){
        .history = history, .ledger = ledger, .before = UINT64_MAX, .key = key, .now = now});
}

void oracle_check_backed_up_updates(struct history *history, uint32_t key,
                                    const struct object *object, struct instant began,
                                    struct instant now) {
    if (!is_audited(history, key))
        return;
    struct backed_up backup = {0};
    generations_read_backup(history, key, object, &backup, now);
    judge(&(struct audit){.history = history,
                          .backup = &backup,
                          .before = began.nanoseconds,
                          .key = key,
                          .now = now});
    backed_up_deinit(&backup);
}

/* --- counters that are linearizable at some time ---------------------------------------------- */

/* The ledger ties no copies to their increments, so it cannot tell which of them a loss excuses. */
static bool has_only_lasting_updates(const struct history *history, uint32_t key) {
    return key_is_rewritten(&history->keys[key]) && truth_consensus_holds(history, key) &&
           truth_follows_stores(&history->truth) && history->keys[key].last_write == 0 &&
           truth_last_loss(history) == 0 && !truth_key_has_lost(history, key, WHOLE_RUN);
}

void oracle_check_final_sum(struct history *history, uint32_t key, int64_t sum,
                            struct instant now) {
    if (!has_only_lasting_updates(history, key))
        return;
    int64_t least = 0, most = 0;
    for (uint32_t id = history->keys[key].last_update; id != 0; id = history->writes[id].previous) {
        const struct write_record *write = &history->writes[id];
        if (write->outcome == WRITE_NOT_WRITTEN)
            continue;
        if (action_is(write->action, ACTION_DATES))
            return;
        bool is_sure = write->outcome == WRITE_ACKNOWLEDGED;
        least += is_sure || write->amount < 0 ? write->amount : 0;
        most += is_sure || write->amount > 0 ? write->amount : 0;
    }
    if (least <= sum && sum <= most)
        return;
    struct buffer text = {0};
    history_key_text(history, key, &text);
    append_format(&text, " ends at %" PRId64 ", but its increments add up to at %s %" PRId64, sum,
                  sum < least ? "least" : "most", sum < least ? least : most);
    fail(&(struct audit){.history = history, .key = key},
         VIOLATION(ORACLE_UPDATES, now, .rule = "a counter is not the sum of its increments"),
         &text);
}
