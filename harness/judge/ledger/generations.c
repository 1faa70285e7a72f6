#include "harness/judge/ledger/generations.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "harness/judge/ledger/folds.h"
#include "harness/judge/ledger/updates.h"
#include "server/text/quoting.h"

#include <inttypes.h>

/* NOLINTBEGIN(bugprone-sizeof-expression): the items of some lists are pointers. */

void generations_init(struct generations *generations, uint32_t key_count) {
    *generations = (struct generations){
        .keys = memory_allocate_zeroed(key_count + 1, sizeof *generations->keys)};
}

void generations_deinit(struct generations *generations, uint32_t key_count) {
    for (struct key_generations *key = generations->keys; key < generations->keys + key_count;
         key++) {
        for (uint32_t i = 0; i < key->all.count; i++) {
            struct generation *generation = key->all.items[i];
            for (uint32_t j = 0; j < generation->holdings.count; j++)
                LIST_DEINIT(&generation->holdings.items[j].tips);
            LIST_DEINIT(&generation->holdings);
            LIST_DEINIT(&generation->tips);
            folds_deinit(generation);
        }
        LIST_DEINIT(&key->all);
        LIST_DEINIT(&key->effects);
        LIST_DEINIT(&key->deadlines);
    }
    memory_release(generations->keys);
    id_map_deinit(&generations->by_write);
    id_map_deinit(&generations->steps);
    deadlines_deinit(&generations->pending);
    LIST_DEINIT(&generations->stirred);
    arena_deinit(&generations->memory);
}

/* --- words ------------------------------------------------------------------------------------ */

void generation_append(const struct history *history, const struct generation *generation,
                       struct buffer *to) {
    if (generation->write != 0)
        append_format(to, "#%u of ", generation->write);
    else
        append_format(to, "the counter that was founded at %.6f s under ",
                      (double)generation->born / 1e9);
    history_key_text(history, generation->key, to);
}

void deadline_append(const struct history *history, uint64_t deadline, struct buffer *to) {
    int64_t since = (int64_t)(deadline - history->scenario->world.epoch.milliseconds);
    if (deadline == 0)
        text_append(to, "no deadline");
    else
        append_format(to, "deadline %.3f", (double)since / 1e3);
}

/* --- deadlines -------------------------------------------------------------------------------- */

void generations_stir(struct generations *generations, uint32_t key) {
    if (!generations->keys[key].is_stirred)
        *LIST_ADD(&generations->stirred) = key;
    generations->keys[key].is_stirred = true;
}

void generations_note_clock(struct history *history, uint64_t milliseconds, struct instant now) {
    struct generations *generations = &history->updates->generations;
    const struct deadline *due;
    while ((due = deadlines_pop(&generations->pending, (struct instant){milliseconds})) != NULL) {
        struct generation *generation = ((const struct pending_deadline *)due)->generation;
        generation->has_expired = true;
        generations->keys[generation->key].expired_at = now.nanoseconds;
        generations_stir(generations, generation->key);
        if (generation->write != 0)
            history_note_expired(history, generation->write, now.nanoseconds);
    }
}

static void note_deadline(struct generations *generations, struct generation *generation,
                          uint64_t deadline) {
    if (deadline == 0 || deadline > generation->latest_deadline)
        generation->latest_deadline = deadline == 0 ? UINT64_MAX : deadline;
    if (deadline == 0)
        return;
    generation->has_had_deadline = true;
    *LIST_ADD(&generations->keys[generation->key].deadlines) = deadline;
    struct pending_deadline *pending = arena_allocate(&generations->memory, sizeof *pending);
    *pending = (struct pending_deadline){.generation = generation};
    deadlines_set(&generations->pending, &pending->entry, (struct instant){deadline});
}

bool dating_is_later(struct dating left, struct dating right) {
    if (left.at.value != right.at.value)
        return timestamp_is_later(left.at, right.at);
    return left.at.value != 0 && left.deadline - 1 > right.deadline - 1;
}

/* --- one stored object ------------------------------------------------------------------------ */

struct reading {
    struct history *history;
    struct generations *generations;
    const struct stored *stored; /* null: the object is that of a backup */
    struct instant now;
    struct effect_record effect;
};

/* "n2 stores #7 of k3 with WHAT" */
static void refute(const struct reading *reading, enum oracle oracle,
                   const struct generation *generation, struct buffer *what) {
    struct buffer name = {0};
    struct named node = reading->stored == NULL ? (struct named){0} : named(reading->stored->node);
    generation_append(reading->history, generation, &name);
    history_fail(reading->history,
                 VIOLATION(oracle, reading->now, .key = named(generation->key), .node = node,
                           .writes = {generation->write}),
                 "%s stores %.*s with %.*s",
                 reading->stored == NULL
                     ? "a backup"
                     : reading->history->scenario->cluster.nodes[reading->stored->node].name,
                 (int)name.size, (const char *)name.data, (int)what->size,
                 (const char *)what->data);
    buffer_deinit(&name);
    buffer_deinit(what);
}

static bool has_had(const struct key_generations *key, uint64_t deadline) {
    uint32_t left = key->deadlines.count;
    while (left > 0 && key->deadlines.items[left - 1] != deadline)
        left--;
    return left > 0;
}

/* The commands that share a ballot store only their net effect. `id` begins a chain of writes. */
static bool may_come_from_round(const struct reading *reading, uint32_t id, uint64_t deadline) {
    const struct history *history = reading->history;
    for (; id != 0; id = history->writes[id].previous) {
        const struct write_record *write = &history->writes[id];
        if (write->is_update && write->ttl != 0 &&
            (write->outcome == WRITE_UNDER_WAY || write->outcome == WRITE_IN_DOUBT) &&
            updates_deadline_fits(history, write, deadline, reading->now.nanoseconds))
            return true;
    }
    return false;
}

static bool may_be_kept(const struct reading *reading, uint32_t key, uint64_t deadline) {
    return has_had(&reading->generations->keys[key], deadline) ||
           may_come_from_round(reading, reading->history->keys[key].last_write, deadline);
}

/* Before the deadline is noted. Which one KEEPTTL must keep is for the model to say. A round of
 * consensus stores a value anew, with the deadline that it has by then. */
static void check_written_deadline(const struct reading *reading,
                                   const struct generation *generation) {
    const struct write_record *write = &reading->history->writes[generation->write];
    uint64_t deadline = generation->written_deadline;
    bool keeps = write->action == ACTION_KEEPTTL;
    if (key_is_rewritten(&reading->history->keys[generation->key]) ||
        updates_deadline_fits(reading->history, write, deadline, reading->now.nanoseconds) ||
        (keeps && may_be_kept(reading, generation->key, deadline)))
        return;
    struct buffer what = {0};
    deadline_append(reading->history, deadline, &what);
    append_format(&what, ", and its client asked at %.6f s ", (double)write->begun / 1e9);
    if (keeps)
        text_append(&what, "to keep the key's deadline, which never was that one");
    else
        append_format(&what, "for a ttl of %" PRIu64 " ms", write->ttl);
    refute(reading, ORACLE_DEADLINES, generation, &what);
}

/* A SET that two owners have minted is one generation. Its repeat is another. */
static struct generation *generation_of(const struct reading *reading,
                                        const struct sibling *sibling, uint32_t write) {
    struct generations *generations = reading->generations;
    struct generation *repeat = write == 0 ? NULL : id_map_get(&generations->by_write, write);
    for (struct generation *known = repeat; known != NULL; known = known->repeat) {
        if (known->at.value == sibling->at.value)
            return known;
    }
    struct generation *generation = arena_allocate(&generations->memory, sizeof *generation);
    *generation = (struct generation){.key = reading->stored->key,
                                      .write = write,
                                      .repeat = repeat,
                                      .at = sibling->at,
                                      .born = reading->now.nanoseconds,
                                      .written_deadline = sibling->expires_at_milliseconds};
    generation->number = (uint32_t)generations->keys[generation->key].all.count;
    *LIST_ADD(&generations->keys[generation->key].all) = generation;
    if (write != 0) {
        id_map_put(&generations->by_write, write, generation);
        check_written_deadline(reading, generation);
    }
    /* A counter may get its deadline in the step that founds it. */
    if (body_of(sibling->body).deadline_at.value == 0)
        note_deadline(generations, generation, generation->written_deadline);
    return generation;
}

const struct step **step_list_find(const struct step_list *tips, uint64_t actor,
                                   struct timestamp until) {
    for (uint32_t i = tips->count; i-- > 0;) {
        if (tips->items[i]->actor == actor && tips->items[i]->until.value == until.value)
            return &tips->items[i];
    }
    return NULL;
}

static uint64_t name_of_step(const struct generation *generation, struct body_share share) {
    return hash_mix(hash_mix(hash_mix(share.actor, share.at.value), share.until.value),
                    hash_mix(generation->key, generation->number));
}

static struct step *add_step(struct reading *reading, struct generation *generation,
                             struct body_share share) {
    const struct step **last = step_list_find(&generation->tips, share.actor, share.until);
    struct step *step = arena_allocate(&reading->generations->memory, sizeof *step);
    *step = (struct step){.generation = generation,
                          .beside = reading->effect.steps,
                          .actor = share.actor,
                          .at = share.at,
                          .until = share.until,
                          .sum = share.sum,
                          .dating = last == NULL ? (struct dating){0} : (*last)->dating};
    reading->effect.steps = step;
    reading->effect.amount += (int64_t)(share.sum - (last == NULL ? 0 : (*last)->sum));
    reading->effect.meets_text |=
        action_is(reading->history->writes[generation->write].action, ACTION_TEXT);
    *(last == NULL ? LIST_ADD(&generation->tips) : last) = step;
    id_map_put(&reading->generations->steps, name_of_step(generation, share), step);
    return step;
}

static bool has_new_step(const struct reading *reading, const struct generation *generation,
                         const struct body *body) {
    for (size_t i = 0; i < body->share_count; i++) {
        uint64_t name = name_of_step(generation, body_share(body, i));
        if (id_map_get(&reading->generations->steps, name) == NULL)
            return true;
    }
    return false;
}

/* Only an update folds, and only what its owner held before. */
static void read_base(struct reading *reading, struct generation *generation,
                      const struct body *body, struct holding *holding) {
    if (fold_is_base(holding->fold, body->base))
        return;
    if (reading->stored != NULL && has_new_step(reading, generation, body))
        folds_add(generation, holding, body->base.until, &reading->generations->memory);
    holding->fold = folds_find(generation, body);
    if (fold_is_base(holding->fold, body->base))
        return;
    struct buffer what = {0};
    append_format(&what, "a base of %" PRId64 ", which is not the sum of the shares that it covers",
                  (int64_t)body->base.sum);
    refute(reading, ORACLE_UPDATES, generation, &what);
}

/* Fills the holding's tips, and dates it by them. Returns the new step, if there is one. */
static struct step *read_shares(struct reading *reading, struct generation *generation,
                                const struct body *body, struct holding *holding) {
    struct step *added = NULL;
    holding->tips.count = 0;
    holding->dating = (struct dating){.deadline = generation->written_deadline};
    if (holding->fold != NULL && dating_is_later(holding->fold->dating, holding->dating))
        holding->dating = holding->fold->dating;
    for (size_t i = 0; i < body->share_count; i++) {
        struct body_share share = body_share(body, i);
        struct step *step =
            id_map_get(&reading->generations->steps, name_of_step(generation, share));
        if (step == NULL && reading->stored == NULL) {
            struct buffer what = {0};
            text_append(&what, "an update that no replica has stored");
            refute(reading, ORACLE_UPDATES, generation, &what);
            continue;
        }
        if (step == NULL)
            step = added = add_step(reading, generation, share);
        if (step->sum != share.sum) {
            struct buffer what = {0};
            append_format(&what, "%" PRId64 " as the sum of increments that add up to %" PRId64,
                          (int64_t)share.sum, (int64_t)step->sum);
            refute(reading, ORACLE_UPDATES, generation, &what);
        }
        if (fold_covers(holding->fold, step)) {
            struct buffer what = {0};
            text_append(&what, "a share beside a base that covers it");
            refute(reading, ORACLE_UPDATES, generation, &what);
        }
        *LIST_ADD(&holding->tips) = step;
        if (dating_is_later(step->dating, holding->dating))
            holding->dating = step->dating;
    }
    return added;
}

static void read_body(struct reading *reading, struct generation *generation,
                      const struct sibling *sibling, struct holding *holding) {
    struct body body = body_of(sibling->body);
    read_base(reading, generation, &body, holding);
    struct step *added = read_shares(reading, generation, &body, holding);
    struct dating stored = {
        .deadline = body.deadline_at.value != 0 ? body.deadline : sibling->expires_at_milliseconds,
        .at = body.deadline_at};
    if (dating_is_later(stored, holding->dating))
        fold_take_dating(&reading->generations->keys[generation->key], generation, stored.at,
                         holding);
    if (added != NULL && dating_is_later(stored, holding->dating)) {
        stored.setter_clock = reading->history->updates->clocks.highest[reading->stored->node];
        added->dating = holding->dating = stored;
        reading->effect.sets_deadline = true;
        reading->effect.deadline = stored.deadline;
        note_deadline(reading->generations, generation, stored.deadline);
    }
    if (stored.deadline == holding->dating.deadline && stored.at.value == holding->dating.at.value)
        return;
    struct buffer what = {0};
    deadline_append(reading->history, stored.deadline, &what);
    text_append(&what, ", and the latest of the updates that it has there gave it ");
    deadline_append(reading->history, holding->dating.deadline, &what);
    refute(reading, ORACLE_DEADLINES, generation, &what);
}

static struct holding *find_holding(const struct generation *generation, uint32_t node,
                                    uint32_t target) {
    for (uint32_t i = 0; i < generation->holdings.count; i++) {
        struct holding *holding = &generation->holdings.items[i];
        if (holding->node == node && holding->target == target)
            return holding;
    }
    return NULL;
}

static void read_sibling(struct reading *reading, const struct sibling *sibling,
                         struct version *version, bool is_shown) {
    const struct stored *stored = reading->stored;
    if (version->generation == NULL)
        version->generation = generation_of(reading, sibling, version->write);
    struct holding *holding = find_holding(version->generation, stored->node, stored->target);
    if (holding == NULL) {
        holding = LIST_ADD(&version->generation->holdings);
        *holding = (struct holding){.node = stored->node, .target = stored->target};
    }
    holding->is_shown = is_shown;
    if (is_shown)
        read_body(reading, version->generation, sibling, holding);
    if (holding->tips.count > reading->history->figures[FIGURE_SHARES_MAX])
        reading->history->figures[FIGURE_SHARES_MAX] = holding->tips.count;
}

void generations_store(struct history *history, struct ledger *ledger, const struct stored *stored,
                       const struct object *object, struct instant now) {
    struct updates *updates = history->updates;
    struct reading reading = {.history = history,
                              .generations = &updates->generations,
                              .stored = stored,
                              .now = now,
                              .effect = {.at = now.nanoseconds, .node = stored->node}};
    /* Hidden siblings first, because one of them may be the twin of one that shows. */
    for (int shows = 0; shows < 2; shows++) {
        for (uint32_t i = 0; i < object->sibling_count; i++) {
            const struct sibling *sibling = &object->siblings[i];
            bool is_shown = (sibling->flags & SIBLING_OVERTAKEN) == 0;
            struct version *version = ledger_version(ledger, stored->key, sibling->dot);
            /* A value that a delete hides stays as a hidden tombstone with the same dot. */
            bool is_value =
                (sibling->flags & SIBLING_TOMBSTONE) == 0 || version->generation != NULL;
            if (is_value && is_shown == shows)
                read_sibling(&reading, sibling, version, is_shown);
        }
    }
    if (reading.effect.steps != NULL) {
        *LIST_ADD(&updates->generations.keys[stored->key].effects) = reading.effect;
        history->figures[FIGURE_UPDATES_APPLIED]++;
    }
    generations_note_clock(history, wall_clocks_last(&updates->clocks, stored->node), now);
}

/* --- backups ---------------------------------------------------------------------------------- */

void generations_read_backup(struct history *history, uint32_t key, const struct object *object,
                             struct backed_up *backup, struct instant now) {
    struct updates *updates = history->updates;
    struct reading reading = {.history = history, .generations = &updates->generations, .now = now};
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        const struct version *version = ledger_version(history->ledger, key, sibling->dot);
        if ((sibling->flags & SIBLING_TOMBSTONE) != 0 || version == NULL ||
            version->generation == NULL)
            continue;
        struct backed_up_generation *held = LIST_ADD(backup);
        *held = (struct backed_up_generation){.generation = version->generation};
        read_body(&reading, version->generation, sibling, &held->holding);
    }
}

void backed_up_deinit(struct backed_up *backup) {
    for (uint32_t i = 0; i < backup->count; i++)
        LIST_DEINIT(&backup->items[i].holding.tips);
    LIST_DEINIT(backup);
}

const struct holding *backed_up_holding(const struct backed_up *backup,
                                        const struct generation *generation) {
    for (uint32_t i = 0; i < backup->count; i++) {
        if (backup->items[i].generation == generation)
            return &backup->items[i].holding;
    }
    return NULL;
}

/* --- questions -------------------------------------------------------------------------------- */

const struct holding *generation_held_by(const struct generation *generation,
                                         const struct copy *copy) {
    for (uint32_t i = 0; copy != NULL && i < copy->siblings.count; i++) {
        if (copy->siblings.items[i].version->generation != generation)
            continue;
        const struct holding *holding = find_holding(generation, copy->node, copy->target);
        return holding != NULL && holding->is_shown ? holding : NULL;
    }
    return NULL;
}

uint32_t generations_shed_write(const struct history *history, uint32_t key, struct dot dot) {
    const struct version *version =
        history->updates == NULL ? NULL : ledger_version(history->ledger, key, dot);
    return version == NULL || version->deletes ? 0 : version->write;
}

bool holding_includes(const struct holding *holding, const struct step *step) {
    const struct step **tip = step_list_find(&holding->tips, step->actor, step->until);
    for (const struct fold *fold = holding->fold; tip == NULL && fold != NULL; fold = fold->before)
        tip = step_list_find(&fold->tips, step->actor, step->until);
    return tip != NULL && !timestamp_is_later(step->at, (*tip)->at);
}

/* NOLINTEND(bugprone-sizeof-expression) */
