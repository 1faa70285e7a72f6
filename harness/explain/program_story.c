#include "harness/explain/program_story.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/data/object/object.h"
#include "harness/explain/missed_request.h"
#include "harness/explain/story_lines.h"
#include "harness/programs/programs.h"
#include "server/text/quoting.h"
#include "server/text/version_text.h"

enum {
    STORY_LINES_MAX = 30,
    OUTPUT_LINES_MAX = 25,
    BYTES_TOLD = 40,
    KEY_BYTES_TOLD = 200,
    SIBLINGS_TOLD = 4
};

/* --- facts ------------------------------------------------------------------------------------ */

uint32_t program_story_key(struct recording *recording, struct bytes name) {
    if (recording->programs == NULL || name.size == 0 ||
        history_find_key(recording->history, name).is_named)
        return 0;
    uint32_t *number = id_map_get(&recording->program_key_numbers, hash64(name));
    if (number != NULL)
        return *number;
    struct buffer text = {0};
    full_key_describe(full_key_split(name), KEY_BYTES_TOLD, &text);
    *LIST_ADD(&recording->program_keys) = recording_text(recording, buffer_bytes(&text));
    buffer_deinit(&text);
    number = arena_allocate(&recording->texts, sizeof *number);
    *number = recording->program_keys.count;
    id_map_put(&recording->program_key_numbers, hash64(name), number);
    return *number;
}

void program_story_add_copy(struct recording *recording, struct fact like,
                            const struct object *object, struct bytes clock) {
    struct buffer text = {0};
    uint32_t told = 0;
    append_format(&text, "%s %s:", like.other == HOST_NONE ? "holds" : "keeps a hint of",
                  recording->program_keys.items[like.program_key - 1]);
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        if ((object->siblings[i].flags & SIBLING_OVERTAKEN) != 0 || ++told > SIBLINGS_TOLD)
            continue;
        text_append(&text, told > 1 ? " and " : " ");
        append_sibling(&text, &object->siblings[i], BYTES_TOLD);
    }
    if (told > SIBLINGS_TOLD)
        append_format(&text, " and %u more", told - SIBLINGS_TOLD);
    if (told > 1)
        append_format(&text, "; clock: %.*s", (int)clock.size, (const char *)clock.data);
    like.kind = FACT_NOTE;
    like.is_stored = false; /* the text says more */
    like.level = NOTE_INFO;
    like.text = recording_text(recording, buffer_bytes(&text));
    if (told > 0)
        recording_add(recording, &like);
    buffer_deinit(&text);
}

static bool is_command(const struct program_event *event) {
    return event->kind == PROGRAM_READ || event->kind == PROGRAM_WRITE;
}

void program_story_add_events(struct recording *recording) {
    struct buffer text = {0};
    for (uint32_t i = 0; recording->programs != NULL && i < recording->programs->events.count;
         i++) {
        const struct program_event *event = &recording->programs->events.items[i];
        struct fact fact = {.at = event->at,
                            .until = event->until,
                            .kind = FACT_NOTE,
                            .level = NOTE_INFO,
                            .host = recording->scenario->cluster.node_count + event->client,
                            .other = is_command(event) ? event->node : HOST_NONE,
                            .key = KEY_NONE,
                            .program_key = program_story_key(recording, event->key),
                            .program = event};
        buffer_clear(&text);
        append_format(&text, "%s%s", event->kind == PROGRAM_OUTPUT ? "prints: " : "", event->text);
        if (is_command(event) && event->until == NOT_YET)
            text_append(&text, ": no reply so far");
        else if (is_command(event))
            append_format(&text, "  (%.1f ms)", (double)(event->until - event->at) / 1e6);
        fact.text = recording_text(recording, buffer_bytes(&text));
        buffer_clear(&text);
        if (event->repeats != 0) {
            append_format(&text, "sent again, though the write of %.6f s is in doubt",
                          (double)event->repeats / 1e9);
            text_append(&text, event->is_harmless ? "; both had the same reply" : "");
            fact.turn = recording_text(recording, buffer_bytes(&text));
        }
        recording_add(recording, &fact);
    }
    buffer_deinit(&text);
}

/* --- the story of a failure ------------------------------------------------------------------- */

struct program_teller {
    const struct recording *recording;
    const struct request_record *missed; /* of an objective; null: none */
    uint32_t client, key;
    bool tells_copies;
    bool *is_used;    /* by that client, of each key */
    uint64_t doubted; /* when the write was sent that was repeated last */
    bool has_suspect;
    struct story_lines lines;
};

/* A suite goes on after a test has failed, so the cause can be any command that went wrong. */
static bool is_suspect(const struct program_teller *teller, const struct fact *fact) {
    const struct program_event *event = fact->program;
    return event != NULL && teller->missed == NULL && event->client == teller->client &&
           (event->kind == PROGRAM_WRITE || fact->program_key != 0) && !event->is_harmless &&
           (event->has_failed || event->repeats != 0);
}

/* The story follows the key of the command that missed its objective, or else of the last one. */
static void find_subject(struct program_teller *teller) {
    const struct recording *recording = teller->recording;
    for (uint32_t i = 0; i < recording->count; i++) {
        const struct fact *fact = &recording->facts[i];
        if (fact->program == NULL || (teller->missed != NULL && fact->at > teller->missed->begun))
            continue;
        teller->has_suspect |= is_suspect(teller, fact);
        teller->doubted = fact->program->repeats != 0 ? fact->program->repeats : teller->doubted;
        if (fact->program->client != teller->client || fact->program_key == 0)
            continue;
        teller->key = fact->program_key;
        teller->is_used[fact->program_key] = true;
        /* A linearizable key behaves as one copy, and a resent write says more than copies. */
        teller->tells_copies =
            teller->doubted == 0 &&
            !scenario_keyspace_of(&recording->scenario->cluster, fact->program->key)->linearizable;
    }
}

static bool is_told(const struct program_teller *teller, const struct fact *fact) {
    const struct program_event *event = fact->program;
    if (event == NULL)
        return fact->kind == FACT_FAULT || (fact->kind == FACT_NOTE && teller->tells_copies &&
                                            fact->program_key == teller->key);
    bool is_handshake = event->kind == PROGRAM_READ && fact->program_key == 0 &&
                        !event->has_failed && event->until != NOT_YET;
    if (event->kind == PROGRAM_OUTPUT || (is_handshake && teller->key != 0))
        return false;
    return event->client == teller->client || event->repeats != 0 || fact->at == teller->doubted ||
           teller->is_used[fact->program_key];
}

/* Whether it says what one of its program's last commands has said, as reconnects and polls do. */
static bool is_repetition(const struct program_event *event, const char *last[4]) {
    bool is_known = false;
    for (int i = 0; i < 4; i++)
        is_known |= last[i] != NULL && strcmp(last[i], event->text) == 0;
    bool is_news = !event->has_failed && (last[0] == NULL || strcmp(last[0], event->text) != 0);
    memmove((void *)(last + 1), (void *)last, 3 * sizeof *last);
    last[0] = event->text;
    return is_known && !is_news;
}

static void tell(struct program_teller *teller, const struct fact *fact, bool is_repeated) {
    struct buffer *texts = &teller->lines.texts;
    char name[2 * SCENARIO_NAME_MAX] = "harness";
    bool is_missed = fact->program != NULL && teller->missed != NULL &&
                     fact->at == teller->missed->begun && fact->until == teller->missed->ended;
    bool turns =
        is_missed || (fact->program != NULL && teller->doubted != 0 &&
                      (fact->at == teller->doubted || fact->program->repeats == teller->doubted));
    turns = (turns && !(teller->has_suspect && fact->program->is_harmless)) ||
            (is_suspect(teller, fact) && !is_repeated);
    if (fact->host != HOST_NONE)
        scenario_host_name(teller->recording->scenario, fact->host, name);
    story_lines_begin(&teller->lines, fact->at);
    append_format(texts, "[%12.6f] %s > %s", (double)fact->at / 1e9, name, fact->text);
    if (is_missed || fact->turn != NULL)
        append_format(texts, "     <== %s", is_missed ? "it misses the objective" : fact->turn);
    text_append(texts, "\n");
    enum line_weight weight =
        fact->kind == FACT_FAULT && fact->until != NOT_YET &&
                fact->until >= teller->recording->result.violation.at.nanoseconds
            ? LINE_NAMES
            : LINE_BESIDE;
    story_lines_end(&teller->lines, turns ? LINE_TURNS : is_repeated ? LINE_REPEATED : weight);
}

static void append_output(const struct recording *recording, uint32_t first, struct named client,
                          struct buffer *to) {
    char name[2 * SCENARIO_NAME_MAX];
    for (uint32_t i = first; i < recording->programs->events.count; i++) {
        const struct program_event *event = &recording->programs->events.items[i];
        if (event->kind != PROGRAM_OUTPUT || (client.is_named && event->client != client.id))
            continue;
        scenario_host_name(recording->scenario,
                           recording->scenario->cluster.node_count + event->client, name);
        append_format(to, "%s | %s\n", name, event->text);
    }
}

void program_story_append_output(const struct recording *recording, struct buffer *to) {
    append_output(recording, 0, (struct named){0}, to);
}

static void append_last_output(const struct recording *recording, uint32_t client,
                               struct buffer *to) {
    uint32_t first = recording->programs->events.count;
    for (uint32_t lines = 0; first > 0 && lines < OUTPUT_LINES_MAX; first--) {
        const struct program_event *event = &recording->programs->events.items[first - 1];
        lines += event->kind == PROGRAM_OUTPUT && event->client == client;
    }
    append_output(recording, first, named(client), to);
}

/* The program that has failed, missed an objective, or sent a write again against a bound. */
static struct named client_concerned(const struct recording *recording,
                                     const struct request_record *missed) {
    const struct program_log *log = recording->programs;
    if (missed != NULL &&
        scenario_group_of(recording->scenario, missed->client)->program.words != NULL)
        return named(missed->client);
    if (log->failed.is_named ||
        strcmp(recording->result.violation.limit.figure, figure_name(FIGURE_WRITES_RESENT)) != 0)
        return log->failed;
    for (uint32_t i = log->events.count; i > 0; i--) {
        if (log->events.items[i - 1].repeats != 0)
            return named(log->events.items[i - 1].client);
    }
    return log->failed;
}

bool program_story_append_failure(const struct recording *recording, struct buffer *to) {
    const struct request_record *missed = missed_request_of(recording).request;
    struct named client =
        recording->programs != NULL ? client_concerned(recording, missed) : (struct named){0};
    if (!client.is_named)
        return false;
    struct program_teller teller = {.recording = recording, .missed = missed, .client = client.id};
    const char *last[SCENARIO_CLIENTS_MAX][4] = {0};
    uint64_t until = missed != NULL ? missed->ended : recording->result.violation.at.nanoseconds;
    teller.is_used = memory_allocate_zeroed(recording->program_keys.count + 1, sizeof(bool));
    find_subject(&teller);
    for (uint32_t i = 0; i < recording->count && recording->facts[i].at <= until; i++) {
        const struct fact *fact = &recording->facts[i];
        if (is_told(&teller, fact))
            tell(&teller, fact,
                 fact->program != NULL &&
                     is_repetition(fact->program, last[fact->program->client]));
    }
    story_lines_append(&teller.lines, STORY_LINES_MAX, to);
    story_lines_deinit(&teller.lines);
    memory_release(teller.is_used);
    append_last_output(recording, client.id, to);
    return true;
}
