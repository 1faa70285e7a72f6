#include "harness/explain/recorder_internal.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/data/entry_key.h"
#include "harness/explain/load_series.h"
#include "harness/explain/narrator.h"
#include "harness/explain/program_story.h"
#include "harness/run/cluster/survey.h"
#include "harness/run/run_report.h"
#include "harness/run/watch/run_claims.h"
#include "harness/scenario/name_set.h"

#include <stdlib.h>

/* --- what nodes hold -------------------------------------------------------------------------- */

static void add_program_copy(struct recorder *recorder, struct fact like, struct bytes name) {
    struct buffer clock = {0};
    key_clocks_append(&recorder->clocks, hash64(name), &recorder->object.vector, &clock);
    program_story_add_copy(&recorder->recording, like, &recorder->object, buffer_bytes(&clock));
    buffer_deinit(&clock);
}

static void note_entry(void *context, struct instant at, uint32_t host, struct bytes name,
                       struct bytes value) {
    struct recorder *recorder = context;
    struct entry_key entry;
    uint16_t partition;
    if (key_places_read_partition(name, &partition)) {
        key_places_drop(&recorder->places, &recorder->recording, at, host, partition);
        tree_watch_drop(&recorder->trees, host, partition);
        if (recorder->observer != NULL)
            observer_on_drop(recorder->observer, at, host, partition);
        return;
    }
    if (!entry_key_decode(name, &entry) || (entry.space != ENTRY_DATA && entry.space != ENTRY_HINT))
        return;
    uint32_t key = recorder_key_of_name(recorder, entry.key);
    bool is_hint = entry.space == ENTRY_HINT;
    bool exists = value.size > 0 && object_decode(value, &recorder->object);
    if (exists)
        recorder_note_clocks(recorder, entry.key, host);
    if (recorder->observer != NULL)
        observer_on_entry(recorder->observer, at, host, &entry, value.size,
                          exists ? &recorder->object : NULL);
    if (!is_hint) {
        tree_watch_note(&recorder->trees, host, key, &entry,
                        exists ? object_digest(&recorder->object, entry.key) : 0);
    }
    struct fact fact = {.at = at.nanoseconds,
                        .until = NOT_YET,
                        .kind = is_hint ? FACT_HINT : FACT_HOLDS,
                        .host = host,
                        .other = is_hint ? run_node_of_id(recorder->run, entry.target) : HOST_NONE,
                        .key = key,
                        .program_key = program_story_key(&recorder->recording, entry.key),
                        .is_stored = value.size > 0};
    if (fact.program_key != 0 && exists)
        add_program_copy(recorder, fact, entry.key);
    if (key == KEY_NONE)
        return;
    recorder_read_object(recorder, key, host, value);
    if (!is_hint)
        key_places_note(&recorder->places, host, key, entry.partition);
    recording_add_about(&recorder->recording, &fact, recorder->ids.ids, recorder->ids.count);
}

static void note_entries(struct recorder *recorder, struct instant at, uint32_t host,
                         struct bytes told) {
    struct reader reader = reader_of(told);
    while (reader.left > 0 && !reader.failed) {
        struct bytes name = reader_bytes(&reader), value = reader_bytes(&reader);
        note_entry(recorder, at, host, name, value);
    }
}

/* --- the world -------------------------------------------------------------------------------- */

static struct fact *add_text(struct recorder *recorder, struct instant at, enum fact_kind kind,
                             uint32_t host, struct bytes text) {
    struct fact fact = {.at = at.nanoseconds,
                        .until = NOT_YET,
                        .kind = kind,
                        .host = host,
                        .other = HOST_NONE,
                        .key = KEY_NONE,
                        .text = recording_text(&recorder->recording, text)};
    uint32_t place = recording_add(&recorder->recording, &fact);
    return &recorder->recording.facts[place];
}

static void on_disk_work(void *context, struct instant at, uint32_t host, enum note_level level,
                         struct bytes sentence) {
    add_text(context, at, FACT_NOTE, host, sentence)->level = level;
}

/* What the last step has made of its node. */
static void look_at_node(struct recorder *recorder) {
    uint32_t host = recorder->step_host;
    bool is_node = recorder->step != NULL && host < recorder->run->scenario->cluster.node_count;
    const struct node *node = is_node ? recorder->run->nodes[host].node : NULL;
    if (node == NULL || node_phase(node) != NODE_SERVING)
        return;
    struct fact like = {.at = recorder->step_at.nanoseconds,
                        .until = NOT_YET,
                        .kind = FACT_NOTE,
                        .host = host,
                        .other = HOST_NONE,
                        .key = KEY_NONE,
                        .level = NOTE_DETAIL};
    standing_watch_look(&recorder->standings, node, like, &recorder->recording);
    like.level = NOTE_WARNING;
    tree_watch_look(&recorder->trees, node, like, &recorder->recording);
}

static void on_stored_key(void *context, uint32_t host, const struct entry_key *entry,
                          uint64_t digest) {
    tree_watch_note(&((struct recorder *)context)->trees, host, KEY_NONE, entry, digest);
}

static void on_event(void *context, struct instant at, uint32_t host, const struct event *event) {
    struct recorder *recorder = context;
    if (recorder->narrator.context != NULL)
        recorder->narrator.event(recorder->narrator.context, at, host, event);
    look_at_node(recorder);
    if (recorder->observer != NULL) {
        observer_on_event(recorder->observer, at, host, event);
        load_series_sample(recorder->load, at);
    }
    wire_on_event(recorder->wire, at, host, event);
    disk_watch_event(&recorder->disks, at, host, event);
    recorder->step = event_kind_name(event->kind);
    recorder->step_host = host;
    recorder->step_at = at;
    if (host >= recorder->run->scenario->cluster.node_count || event->kind != EVENT_START)
        return;
    add_text(recorder, at, FACT_UP, host, (struct bytes){0});
    key_places_forget(&recorder->places, host);
    tree_watch_start(&recorder->trees, host);
    survey_disk(recorder->run, host, recorder, note_entry);
}

static void on_effect(void *context, struct instant at, uint32_t host,
                      const struct effect *effect) {
    struct recorder *recorder = context;
    if (recorder->narrator.context != NULL)
        recorder->narrator.effect(recorder->narrator.context, at, host, effect);
    wire_on_effect(recorder->wire, at, host, effect);
    disk_watch_effect(&recorder->disks, at, host, effect);
    if (recorder->observer != NULL && effect->kind == EFFECT_HALT)
        observer_on_fault(recorder->observer, at);
    if (effect->kind == EFFECT_NOTE && effect->level == NOTE_ENTRY)
        note_entries(recorder, at, host, effect->bytes);
    else if (effect->kind == EFFECT_NOTE)
        add_text(recorder, at, FACT_NOTE, host, effect->bytes)->level = effect->level;
    else if (effect->kind == EFFECT_HALT)
        add_text(recorder, at, FACT_DOWN, host, effect->bytes);
}

static void on_accident(void *context, struct instant at, uint32_t host,
                        const struct disk_accident *accident) {
    struct recorder *recorder = context;
    if (recorder->narrator.context != NULL)
        recorder->narrator.accident(recorder->narrator.context, at, host, accident);
}

static bool is_way_back(const struct action *action, const struct action *there) {
    return action->kind == ACT_BLOCK && there->kind == ACT_BLOCK && action->at == there->at &&
           action->fault == there->fault &&
           memcmp(&action->from, &there->to, sizeof action->from) == 0 &&
           memcmp(&action->to, &there->from, sizeof action->to) == 0;
}

/* Both directions of a partition are one fact. */
static void add_action(struct recorder *recorder, struct instant at, const struct action *action) {
    struct buffer text = {0};
    if (is_way_back(action, &recorder->last_action)) {
        struct fact *there = &recorder->recording.facts[recorder->last_action_place];
        append_format(&text, "%s, and vice versa", there->text);
        there->text = recording_text(&recorder->recording, buffer_bytes(&text));
    } else {
        action_describe(action, recorder->run->scenario, &text);
        recorder->last_action_place = recorder->recording.count;
        add_text(recorder, at, FACT_FAULT, HOST_NONE, buffer_bytes(&text))->fault = action->fault;
    }
    recorder->last_action = *action;
    buffer_deinit(&text);
}

static void on_action(void *context, struct instant at, const struct action *action) {
    struct recorder *recorder = context;
    if (recorder->observer != NULL)
        observer_on_fault(recorder->observer, at);
    if (recorder->narrator.context != NULL)
        narrator_on_action(recorder->narrator.context, at, action);
    add_action(recorder, at, action);
    while (recorder->faults.count <= action->fault)
        *LIST_ADD(&recorder->faults) = 0;
    uint32_t *began = &recorder->faults.items[action->fault];
    if (action->begins && !action->ends)
        *began = recorder->recording.count;
    else if (action->ends && *began > 0)
        recorder->recording.facts[*began - 1].until = at.nanoseconds;
    for (uint32_t i = 0; i < recorder->run->scenario->cluster.node_count; i++) {
        if ((action->kind == ACT_KILL || action->kind == ACT_POWER) &&
            host_set_has(&action->from, i) && world_host_is_up(recorder->run->world, i))
            add_text(recorder, at, FACT_DOWN, i, (struct bytes){0});
    }
}

static void on_mark(void *context, struct instant at, uint32_t host, const struct mark_hit *hit) {
    struct recorder *recorder = context;
    claim_watch_hit(&recorder->claims, at, host, hit);
    if (recorder->observer != NULL)
        observer_on_mark(recorder->observer, host, hit);
}

/* --- beginning and end ------------------------------------------------------------------------ */

static void learn_keys(struct recorder *recorder) {
    struct buffer name = {0};
    for (uint32_t key = 0; key < recorder->run->history->key_count; key++) {
        buffer_clear(&name);
        history_full_key(recorder->run->history, key, &name);
        id_map_put(&recorder->keys, hash64(buffer_bytes(&name)), (void *)((uintptr_t)key + 1));
    }
    buffer_deinit(&name);
}

struct recorder *recorder_attach(struct run *run) {
    struct recorder *recorder = calloc(1, sizeof *recorder);
    CHECK(recorder != NULL);
    recorder->run = run;
    recorder->disks = (struct disk_watch){.tell = on_disk_work, .context = recorder};
    recorder->recording.history = run->history;
    recorder->recording.scenario = run->scenario;
    recorder->recording.seed = run->seed;
    recorder->recording.programs = run_program_log(run);
    key_places_init(&recorder->places, run->scenario->cluster.node_count, run->history->key_count);
    struct wire_listener listener = recorder_listener(recorder);
    recorder->wire = wire_create(run->world, run->scenario->cluster.node_count,
                                 scenario_client_count(run->scenario), &listener);
    learn_keys(recorder);
    struct world_observer observer = {
        .context = recorder, .event = on_event, .effect = on_effect, .accident = on_accident};
    run->stored_watch.context = recorder;
    run->stored_watch.take = on_stored_key;
    world_observe(run->world, &observer);
    run_watch_actions(run, recorder, on_action);
    recorder->claims =
        (struct claim_watch){.recording = &recorder->recording, .claims = run_claims(run)};
    run_watch_marks(run, recorder, on_mark);
    return recorder;
}

void recorder_narrate(struct recorder *recorder, struct narrator *narrator) {
    recorder->narrator = narrator_observer(narrator, recorder->run);
}

void recorder_observe(struct recorder *recorder, uint32_t key, struct instant at) {
    struct observer_names names = recorder_names(recorder);
    struct state_focus focus = {.moments = {at.nanoseconds},
                                .key = key,
                                .partition = recording_partition(&recorder->recording, key) - 1};
    recorder->observer = observer_create(recorder->run, &names, &focus);
    recorder->recording.state = observer_log(recorder->observer);
    recorder->recording.load = recorder->load = load_series_create(recorder->run);
}

/* A key has its place on the ring even if no request for it has reached a replica. */
static void finish_observing(struct recorder *recorder) {
    const struct history *history = recorder->run->history;
    struct buffer name = {0};
    if (!recorder->is_within_step)
        observer_look(recorder->observer, INSTANT_NEVER);
    for (uint32_t i = 0; i < history->log->count; i++) {
        buffer_clear(&name);
        history_full_key(history, history->log->operations[i].key, &name);
        (void)observer_place_key(recorder->observer, buffer_bytes(&name));
    }
    buffer_deinit(&name);
}

/* As their clients saw them: a node may hear long after that one has given up. */
static void add_operations(struct recorder *recorder) {
    const struct operation_log *log = recorder->run->history->log;
    uint32_t nodes = recorder->run->scenario->cluster.node_count;
    for (uint32_t i = 0; i < log->count; i++) {
        const struct logged_operation *operation = &log->operations[i];
        if (recorder->run->history->writes[operation->write].is_stored)
            continue;
        bool writes = operation->write != 0;
        if (!writes && operation->end == OPERATION_UNDER_WAY)
            continue;
        struct fact fact = {.at = operation->begun,
                            .until = operation->ended,
                            .kind = writes ? FACT_WRITE : FACT_READ,
                            .host = nodes + operation->client,
                            .other = operation->node,
                            .key = operation->key,
                            .connection = operation->connection,
                            .text = writes || operation->why == NULL ? operation->reply
                                                                     : operation->why,
                            .has_failed = !writes && operation->end == OPERATION_FAILED};
        recording_add_about(&recorder->recording, &fact,
                            writes ? &operation->write : log->ids + operation->ids_from,
                            writes ? 1 : operation->id_count);
    }
}

void recorder_tell_step(struct recorder *recorder) {
    struct buffer text = {0};
    recorder->is_within_step = true;
    if (recorder->step == NULL ||
        recorder->step_host >= recorder->run->scenario->cluster.node_count)
        return;
    append_format(&text, "%s, and ends in the middle of it", recorder->step);
    add_text(recorder, world_now(recorder->run->world), FACT_NOTE, recorder->step_host,
             buffer_bytes(&text))
        ->level = NOTE_ERROR;
    buffer_deinit(&text);
}

/* What had not ended when the run did. */
static void end_faults(struct recorder *recorder, struct instant ended) {
    for (uint32_t i = 0; i < recorder->faults.count; i++) {
        uint32_t began = recorder->faults.items[i];
        if (began > 0 && recorder->recording.facts[began - 1].until == NOT_YET)
            recorder->recording.facts[began - 1].until = ended.nanoseconds;
    }
}

void recorder_finish(struct recorder *recorder, const struct run_result *result,
                     struct recording *recording) {
    world_observe(recorder->run->world, NULL);
    run_watch_marks(recorder->run, NULL, NULL);
    if (recorder->observer != NULL)
        finish_observing(recorder);
    end_faults(recorder, result->ended);
    add_operations(recorder);
    program_story_add_events(&recorder->recording);
    claim_watch_finish(&recorder->claims, result->violation.at.nanoseconds);
    recording_sort(&recorder->recording);
    *recording = recorder->recording;
    recording->result = *result;
    recorder->recording = (struct recording){0};
}

void recorder_destroy(struct recorder *recorder) {
    if (recorder->observer != NULL)
        observer_destroy(recorder->observer);
    memory_release(recorder->load);
    key_clocks_deinit(&recorder->clocks);
    wire_destroy(recorder->wire);
    claim_watch_deinit(&recorder->claims);
    disk_watch_deinit(&recorder->disks);
    tree_watch_deinit(&recorder->trees);
    standing_watch_deinit(&recorder->standings);
    LIST_DEINIT(&recorder->faults);
    key_places_deinit(&recorder->places);
    id_map_deinit(&recorder->keys);
    id_map_deinit(&recorder->deletes);
    recording_deinit(&recorder->recording);
    free(recorder);
}
