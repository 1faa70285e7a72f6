#include "harness/explain/recorder.h"

#include "engine/base/hash.h"
#include "engine/base/id_map.h"
#include "engine/base/text.h"
#include "engine/data/entry_key.h"
#include "engine/data/object.h"
#include "harness/clients/reply_reader.h"
#include "harness/clients/written_value.h"
#include "harness/explain/disk_watch.h"
#include "harness/explain/key_places.h"
#include "harness/explain/standing_watch.h"
#include "harness/explain/tree_watch.h"
#include "harness/explain/wire.h"
#include "harness/run/narrator.h"
#include "harness/run/run_internal.h"
#include "harness/run/run_report.h"
#include "harness/run/survey.h"
#include "harness/scenario/name_set.h"

#include <stdlib.h>

struct recorder {
    struct run *run;
    struct recording recording;
    struct wire *wire;
    struct disk_watch disks;
    struct tree_watch trees;
    struct standing_watch standings;
    /* The step that a node has not ended yet: what it does, and 0 when there is none. */
    const char *step;
    uint32_t step_host;
    struct instant step_at;
    uint32_t *faults;      /* [instance]: the place of the fact that began it, and one */
    struct id_map keys;    /* hash of a name -> key + 1 */
    struct id_map deletes; /* hash of a tombstone's dot -> the write's id */
    struct key_places places;
    struct object object;
    struct id_set ids;
};

/* --- what an object holds --------------------------------------------------------------------- */

static uint32_t key_of_name(const struct recorder *recorder, struct bytes name) {
    uintptr_t found = (uintptr_t)id_map_get(&recorder->keys, hash64(name));
    return found == 0 ? KEY_NONE : (uint32_t)(found - 1);
}

/* A tombstone does not say which client's delete it is. When it is first seen, that delete is under
 * way or in doubt; where several are, it is the one that was given to this node. 0: not known. */
static uint32_t find_delete(const struct recorder *recorder, uint32_t key, uint32_t host) {
    const struct history *history = recorder->run->history;
    uint32_t found = 0, candidates = 0, found_here = 0;
    for (uint32_t id = history->keys[key].last_delete; id != 0;
         id = history->writes[id].previous_delete) {
        const struct write_record *write = &history->writes[id];
        if (write->outcome != WRITE_UNDER_WAY && write->outcome != WRITE_IN_DOUBT)
            continue;
        found = id;
        candidates++;
        if (write->node == host)
            found_here = id;
    }
    return candidates == 1 ? found : found_here;
}

static uint32_t id_of_tombstone(struct recorder *recorder, uint32_t key, uint32_t host,
                                struct dot dot) {
    uint64_t name = hash_mix(hash_mix(dot.actor, dot.counter), key);
    uintptr_t known = (uintptr_t)id_map_get(&recorder->deletes, name);
    if (known == 0) {
        known = find_delete(recorder, key, host) + 1;
        id_map_put(&recorder->deletes, name, (void *)known);
    }
    return (uint32_t)(known - 1);
}

/* Fills recorder->ids with the writes that show in an encoded object. */
static void read_object(struct recorder *recorder, uint32_t key, uint32_t host,
                        struct bytes encoded) {
    recorder->ids.count = 0;
    if (encoded.size == 0 || !object_decode(encoded, &recorder->object))
        return;
    for (uint32_t i = 0; i < recorder->object.sibling_count; i++) {
        const struct sibling *sibling = &recorder->object.siblings[i];
        uint32_t id = 0;
        if (sibling->flags & SIBLING_OVERTAKEN)
            continue;
        if (sibling->flags & SIBLING_TOMBSTONE)
            id = id_of_tombstone(recorder, key, host, sibling->dot);
        else if (!written_value_decode(sibling->value, key, &id))
            continue;
        (void)id_set_add(&recorder->ids, id);
    }
}

/* --- what nodes hold -------------------------------------------------------------------------- */

static void note_entry(void *context, struct instant at, uint32_t host, struct bytes name,
                       struct bytes value) {
    struct recorder *recorder = context;
    struct entry_key entry;
    uint16_t partition;
    if (key_places_read_partition(name, &partition)) {
        key_places_drop(&recorder->places, &recorder->recording, at, host, partition);
        tree_watch_drop(&recorder->trees, host, partition);
        return;
    }
    if (!entry_key_decode(name, &entry) || (entry.space != ENTRY_DATA && entry.space != ENTRY_HINT))
        return;
    uint32_t key = key_of_name(recorder, entry.key);
    bool is_hint = entry.space == ENTRY_HINT;
    if (!is_hint) {
        bool exists = value.size > 0 && object_decode(value, &recorder->object);
        tree_watch_note(&recorder->trees, host, key, &entry,
                        exists ? object_digest(&recorder->object, entry.key) : 0);
    }
    if (key == KEY_NONE)
        return;
    read_object(recorder, key, host, value);
    if (!is_hint)
        key_places_note(&recorder->places, host, key, entry.partition);
    struct fact fact = {.at = at.nanoseconds,
                        .until = NOT_YET,
                        .kind = is_hint ? FACT_HINT : FACT_HOLDS,
                        .host = host,
                        .other = is_hint ? run_node_of_id(recorder->run, entry.target) : HOST_NONE,
                        .key = key};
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

static void on_event(void *context, struct instant at, uint32_t host, const struct event *event) {
    struct recorder *recorder = context;
    look_at_node(recorder);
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
    wire_on_effect(recorder->wire, at, host, effect);
    disk_watch_effect(&recorder->disks, at, host, effect);
    if (effect->kind == EFFECT_NOTE && effect->level == NOTE_ENTRY)
        note_entries(recorder, at, host, effect->bytes);
    else if (effect->kind == EFFECT_NOTE)
        add_text(recorder, at, FACT_NOTE, host, effect->bytes)->level = effect->level;
    else if (effect->kind == EFFECT_HALT)
        add_text(recorder, at, FACT_DOWN, host, effect->bytes);
}

static void on_action(void *context, struct instant at, const struct action *action) {
    struct recorder *recorder = context;
    struct buffer text = {0};
    action_describe(action, recorder->run->scenario, &text);
    add_text(recorder, at, FACT_FAULT, HOST_NONE, buffer_bytes(&text));
    buffer_deinit(&text);
    uint32_t *began = &recorder->faults[action->fault];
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

/* Whether the message gives nothing but the reason why something was not done as asked. It appends
 * that reason. */
static bool read_refusal(const struct peer_message *message, const struct wire_topic *topic,
                         struct buffer *text) {
    bool is_late = message->kind == PEER_WRITE_REPLY && topic->is_asked_as_durable &&
                   (message->flags & PEER_FLAG_DURABLE) == 0;
    if (message->status != PEER_OK) {
        text_append(text, ": ");
        text_append(text, peer_status_name(message->status));
    } else if (is_late) {
        text_append(text, ": not durable yet");
    }
    return is_late || (message->status != PEER_OK && message->payload.size == 0);
}

/* Fills recorder->ids with the writes that a message carries, or those of the question that it
 * refuses. */
static void read_message(struct recorder *recorder, uint32_t key, uint32_t from,
                         const struct peer_message *message, uint32_t refused) {
    uint32_t id;
    recorder->ids.count = 0;
    if (key == KEY_NONE)
        return;
    if (refused != WIRE_NO_QUESTION) {
        const struct fact *question = &recorder->recording.facts[refused];
        for (uint32_t i = 0; i < question->id_count; i++)
            (void)id_set_add(&recorder->ids, recorder->recording.ids[question->ids_from + i]);
    } else if (message->kind != PEER_PUT) {
        read_object(recorder, key, from, message->payload);
    } else if (written_value_decode(message->payload, key, &id)) {
        (void)id_set_add(&recorder->ids, id);
    }
}

static uint32_t on_sent(void *context, struct instant at, uint32_t from, uint32_t to,
                        const struct peer_message *message, const struct wire_topic *topic) {
    struct recorder *recorder = context;
    struct buffer text = {0};
    text_append(&text, peer_message_name(message->kind));
    bool refuses = read_refusal(message, topic, &text);
    struct fact fact = {.at = at.nanoseconds,
                        .until = NOT_YET,
                        .kind = FACT_MESSAGE,
                        .host = from,
                        .other = to,
                        .key = key_of_name(recorder, topic->key),
                        .text = recording_text(&recorder->recording, buffer_bytes(&text)),
                        .has_failed = refuses};
    buffer_deinit(&text);
    read_message(recorder, fact.key, from, message, refuses ? topic->question : WIRE_NO_QUESTION);
    return recording_add_about(&recorder->recording, &fact, recorder->ids.ids, recorder->ids.count);
}

/* OK or the error, if it is one; the writes whose values it gives. */
static void read_answer(struct recorder *recorder, uint32_t key, struct bytes said,
                        struct buffer *text) {
    struct reply_reader reader = {.bytes = said};
    struct reply reply;
    while (reply_next(&reader, &reply) == REPLY_WHOLE) {
        uint32_t id;
        if (reply.kind == REPLY_STATUS || reply.kind == REPLY_ERROR)
            buffer_append(text, reply.text);
        else if (reply.kind == REPLY_BULK && written_value_decode(reply.text, key, &id))
            (void)id_set_add(&recorder->ids, id);
    }
    if (text->size == 0)
        text_append(text, "answer");
}

/* A client has one operation at a time, so whatever passes between it and a node is about that. */
static uint32_t on_talked(void *context, struct instant at, uint32_t from, uint32_t to,
                          struct bytes said) {
    struct recorder *recorder = context;
    const struct history *history = recorder->run->history;
    uint32_t nodes = recorder->run->scenario->cluster.node_count;
    bool asks = from >= nodes;
    const struct operation_log *log = history->log;
    const struct logged_operation *operation =
        &log->operations[log->latest[(asks ? from : to) - nodes]];
    struct buffer text = {0};
    recorder->ids.count = 0;
    if (!asks)
        read_answer(recorder, operation->key, said, &text);
    else if (operation->write != 0)
        (void)id_set_add(&recorder->ids, operation->write);
    if (asks)
        text_append(&text, history_command(history, operation));
    struct fact fact = {.at = at.nanoseconds,
                        .until = NOT_YET,
                        .kind = FACT_TALK,
                        .host = from,
                        .other = to,
                        .key = operation->key,
                        .text = recording_text(&recorder->recording, buffer_bytes(&text))};
    buffer_deinit(&text);
    return recording_add_about(&recorder->recording, &fact, recorder->ids.ids, recorder->ids.count);
}

static void on_arrived(void *context, struct instant at, uint32_t number) {
    struct recorder *recorder = context;
    recorder->recording.facts[number].until = at.nanoseconds;
    recorder->recording.facts[number].until_order = recorder->recording.count;
}

/* --- beginning and end ------------------------------------------------------------------------ */

static void learn_keys(struct recorder *recorder) {
    struct buffer name = {0};
    for (uint32_t key = 0; key < recorder->run->history->key_count; key++) {
        buffer_clear(&name);
        history_key_text(recorder->run->history, key, &name);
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
    recorder->faults = calloc(run->schedule.fault_count + 1, sizeof *recorder->faults);
    CHECK(recorder->faults != NULL);
    key_places_init(&recorder->places, run->scenario->cluster.node_count, run->history->key_count);
    struct wire_listener listener = {
        .context = recorder, .sent = on_sent, .talked = on_talked, .arrived = on_arrived};
    recorder->wire = wire_create(run->world, run->scenario->cluster.node_count,
                                 scenario_client_count(run->scenario), &listener);
    learn_keys(recorder);
    struct world_observer observer = {.context = recorder, .event = on_event, .effect = on_effect};
    world_observe(run->world, &observer);
    run_watch_actions(run, recorder, on_action);
    return recorder;
}

/* As their clients saw them: a node may hear long after that one has given up. */
static void add_operations(struct recorder *recorder) {
    const struct operation_log *log = recorder->run->history->log;
    uint32_t nodes = recorder->run->scenario->cluster.node_count;
    for (uint32_t i = 0; i < log->count; i++) {
        const struct logged_operation *operation = &log->operations[i];
        bool writes = operation->write != 0;
        if (!writes && operation->end == OPERATION_UNDER_WAY)
            continue;
        struct fact fact = {.at = operation->begun,
                            .until = operation->ended,
                            .kind = writes ? FACT_WRITE : FACT_READ,
                            .host = nodes + operation->client,
                            .other = operation->node,
                            .key = operation->key,
                            .text = writes ? NULL : operation->why,
                            .has_failed = !writes && operation->end == OPERATION_FAILED};
        recording_add_about(&recorder->recording, &fact,
                            writes ? &operation->write : log->ids + operation->ids_from,
                            writes ? 1 : operation->id_count);
    }
}

void recorder_tell_step(struct recorder *recorder) {
    struct buffer text = {0};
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
    for (uint32_t i = 0; i < recorder->run->schedule.fault_count; i++) {
        uint32_t began = recorder->faults[i];
        if (began > 0 && recorder->recording.facts[began - 1].until == NOT_YET)
            recorder->recording.facts[began - 1].until = ended.nanoseconds;
    }
}

void recorder_finish(struct recorder *recorder, const struct run_result *result,
                     struct recording *recording) {
    world_observe(recorder->run->world, NULL);
    end_faults(recorder, result->ended);
    add_operations(recorder);
    recording_sort(&recorder->recording);
    *recording = recorder->recording;
    recording->result = *result;
    recorder->recording = (struct recording){0};
}

void recorder_destroy(struct recorder *recorder) {
    wire_destroy(recorder->wire);
    disk_watch_deinit(&recorder->disks);
    tree_watch_deinit(&recorder->trees);
    standing_watch_deinit(&recorder->standings);
    free(recorder->faults);
    key_places_deinit(&recorder->places);
    id_map_deinit(&recorder->keys);
    id_map_deinit(&recorder->deletes);
    recording_deinit(&recorder->recording);
    free(recorder);
}
