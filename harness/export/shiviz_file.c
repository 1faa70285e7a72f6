#include "harness/export/shiviz_file.h"

#include "engine/base/text.h"
#include "harness/run/run_report.h"
#include "harness/scenario/name_set.h"

#include <stdlib.h>

/* A message on its way, with what its sender knew. */
struct letter {
    const struct fact *fact;
    uint32_t *clock;
};

struct clock_writer {
    const struct recording *recording;
    const struct story_options *options;
    FILE *to;
    uint32_t hosts;
    uint32_t *clocks;       /* [host][of host] */
    struct letter *letters; /* a heap: the next to arrive is first */
    uint32_t letter_count, letter_capacity;
    char (*names)[2 * SCENARIO_NAME_MAX];
    struct buffer line;
};

static uint32_t *clock_of(struct clock_writer *writer, uint32_t host) {
    return &writer->clocks[(size_t)host * writer->hosts];
}

/* --- letters ---------------------------------------------------------------------------------- */

static bool arrives_before(const struct letter *left, const struct letter *right) {
    const struct fact *a = left->fact, *b = right->fact;
    if (a->until != b->until)
        return a->until < b->until;
    return a->until_order != b->until_order ? a->until_order < b->until_order : a->order < b->order;
}

static void swap_letters(struct clock_writer *writer, uint32_t left, uint32_t right) {
    struct letter kept = writer->letters[left];
    writer->letters[left] = writer->letters[right];
    writer->letters[right] = kept;
}

static void post(struct clock_writer *writer, const struct fact *fact) {
    if (writer->letter_count == writer->letter_capacity) {
        writer->letter_capacity = writer->letter_capacity * 2 + 64;
        writer->letters =
            realloc(writer->letters, writer->letter_capacity * sizeof *writer->letters);
        CHECK(writer->letters != NULL);
    }
    struct letter letter = {fact, malloc(writer->hosts * sizeof *letter.clock)};
    CHECK(letter.clock != NULL);
    memcpy(letter.clock, clock_of(writer, fact->host), writer->hosts * sizeof *letter.clock);
    uint32_t at = writer->letter_count++;
    writer->letters[at] = letter;
    for (; at > 0 && arrives_before(&writer->letters[at], &writer->letters[(at - 1) / 2]);
         at = (at - 1) / 2)
        swap_letters(writer, at, (at - 1) / 2);
}

static struct letter take_first(struct clock_writer *writer) {
    struct letter first = writer->letters[0];
    writer->letters[0] = writer->letters[--writer->letter_count];
    for (uint32_t at = 0, next; (next = 2 * at + 1) < writer->letter_count; at = next) {
        if (next + 1 < writer->letter_count &&
            arrives_before(&writer->letters[next + 1], &writer->letters[next]))
            next++;
        if (!arrives_before(&writer->letters[next], &writer->letters[at]))
            break;
        swap_letters(writer, at, next);
    }
    return first;
}

/* --- lines ------------------------------------------------------------------------------------ */

static void append_clock(struct clock_writer *writer, uint32_t host) {
    const uint32_t *clock = clock_of(writer, host);
    const char *between = "{\"";
    for (uint32_t i = 0; i < writer->hosts; i++) {
        if (clock[i] == 0)
            continue;
        text_append(&writer->line, between);
        text_append(&writer->line, writer->names[i]);
        text_append(&writer->line, "\":");
        text_append_u64(&writer->line, clock[i]);
        between = ",\"";
    }
    text_append(&writer->line, "} ");
}

/* The event counts: its host's clock goes on. */
static void begin_line(struct clock_writer *writer, uint64_t at, uint32_t host) {
    clock_of(writer, host)[host]++;
    buffer_clear(&writer->line);
    append_format(&writer->line, "%.9f %s ", (double)at / 1e9, writer->names[host]);
    append_clock(writer, host);
}

static void end_line(struct clock_writer *writer) {
    text_append(&writer->line, "\n");
    fwrite(writer->line.data, 1, writer->line.size, writer->to);
}

static bool is_message(const struct fact *fact) {
    return fact->kind == FACT_MESSAGE || fact->kind == FACT_TALK;
}

static bool is_listed(const struct clock_writer *writer, const struct fact *fact) {
    const struct story_options *options = writer->options;
    if (fact->kind == FACT_NOTE && fact->level > NOTE_INFO)
        return false;
    return story_chooses(options, fact) &&
           (fact->kind != FACT_MESSAGE || fact->key != KEY_NONE || options->messages);
}

static void write_end_of_message(struct clock_writer *writer, const struct fact *fact, bool sends) {
    const struct recording *recording = writer->recording;
    begin_line(writer, sends ? fact->at : fact->until, sends ? fact->host : fact->other);
    append_format(&writer->line, sends ? "sends %s: %s" : "hears from %s: %s",
                  writer->names[sends ? fact->other : fact->host], fact->text);
    if (fact->key != KEY_NONE) {
        text_append(&writer->line, fact->text[0] == 0 ? "" : " ");
        history_key_text(recording->history, fact->key, &writer->line);
    }
    for (uint32_t i = 0; i < fact->id_count; i++)
        append_format(&writer->line, " #%u", recording->ids[fact->ids_from + i]);
    end_line(writer);
}

static void write_event(struct clock_writer *writer, const struct fact *fact, const char *what) {
    begin_line(writer, fact->at, fact->host);
    text_append(&writer->line, what);
    text_append(&writer->line, what[0] != 0 && fact->text[0] != 0 ? ": " : "");
    append_one_line(&writer->line, bytes_of_text(fact->text));
    end_line(writer);
}

/* --- the whole -------------------------------------------------------------------------------- */

static void deliver_first(struct clock_writer *writer) {
    struct letter letter = take_first(writer);
    uint32_t *clock = clock_of(writer, letter.fact->other);
    for (uint32_t i = 0; i < writer->hosts; i++)
        clock[i] = clock[i] > letter.clock[i] ? clock[i] : letter.clock[i];
    if (is_listed(writer, letter.fact))
        write_end_of_message(writer, letter.fact, false);
    free(letter.clock);
}

static void deliver_until(struct clock_writer *writer, const struct fact *fact) {
    while (writer->letter_count > 0) {
        const struct fact *next = writer->letters[0].fact;
        if (next->until > fact->at || (next->until == fact->at && next->until_order > fact->order))
            return;
        deliver_first(writer);
    }
}

static void write_fact(struct clock_writer *writer, const struct fact *fact) {
    if (is_message(fact)) {
        if (is_listed(writer, fact))
            write_end_of_message(writer, fact, true);
        if (fact->until != NOT_YET)
            post(writer, fact);
        return;
    }
    bool is_event = fact->kind == FACT_UP || fact->kind == FACT_DOWN || fact->kind == FACT_NOTE;
    if (is_event && is_listed(writer, fact))
        write_event(writer, fact,
                    fact->kind == FACT_UP     ? "starts"
                    : fact->kind == FACT_DOWN ? "has ended"
                                              : "");
}

void shiviz_file_write(const struct recording *recording, const struct story_options *options,
                       FILE *to) {
    struct clock_writer writer = {.recording = recording, .options = options, .to = to};
    writer.hosts =
        recording->scenario->cluster.node_count + scenario_client_count(recording->scenario);
    writer.clocks = calloc((size_t)writer.hosts * writer.hosts, sizeof *writer.clocks);
    writer.names = calloc(writer.hosts, sizeof *writer.names);
    CHECK(writer.clocks != NULL && writer.names != NULL);
    for (uint32_t i = 0; i < writer.hosts; i++)
        scenario_host_name(recording->scenario, i, writer.names[i]);
    /* The second line would name what separates several runs. */
    fputs("(?<time>\\S+) (?<host>\\S+) (?<clock>\\{.*?\\}) (?<event>.*)\n\n", to);
    for (uint32_t i = 0; i < recording->count; i++) {
        deliver_until(&writer, &recording->facts[i]);
        write_fact(&writer, &recording->facts[i]);
    }
    while (writer.letter_count > 0)
        deliver_first(&writer);
    free(writer.clocks);
    free(writer.letters);
    free(writer.names);
    buffer_deinit(&writer.line);
}
