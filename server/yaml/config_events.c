#include "server/yaml/config_events.h"

#include "engine/base/list.h"

#include <stdlib.h>
#include <yaml.h>

/* Aliases of aliases multiply: a few lines could stand for gigabytes. */
enum { ANCHORS_MAX = 1024, KEPT_MEBIBYTES_MAX = 16 };

struct kept_event {
    struct config_event event;
    size_t text_at;
};

struct anchor {
    char *name;
    uint32_t depth;
    uint32_t from, to; /* among the kept events; `to` is 0 until its value has ended */
};

struct config_events {
    struct bytes text;
    struct config_problem *problem;
    yaml_parser_t parser;
    yaml_event_t parsed;
    bool has_root, has_ended;
    uint32_t depth;

    LIST_OF(struct anchor) anchors;
    uint32_t open_anchors;
    LIST_OF(struct kept_event) kept;
    struct buffer kept_texts;
    uint32_t replay_at, replay_end;
    size_t spent; /* bytes that were kept or replayed */
};

static const struct config_event END = {.kind = CONFIG_END, .text = ""};

/* --- what libyaml refuses --------------------------------------------------------------------- */

static uint64_t line_at(struct bytes text, size_t offset) {
    uint64_t line = 1;
    for (size_t i = 0; i < offset && i < text.size; i++)
        line += text.data[i] == '\n';
    return line;
}

static bool line_has(struct bytes text, uint64_t line, const char *wanted) {
    for (size_t i = 0; i < text.size && line > 0; i++) {
        line -= text.data[i] == '\n';
        if (line == 1 &&
            bytes_start_with(bytes_slice(text, i, text.size - i), bytes_of_text(wanted)))
            return true;
    }
    return false;
}

static const char *advice_for(const char *sentence) {
    static const char *const ADVICE[][2] = {
        {"cannot start any token", "put the value in quotes"},
        {"values are not allowed", "check the indentation, and quote a value that has ': ' in it"},
        {"escape", "write a backslash twice, or use single quotes"},
        {"end of stream", "close the quote"},
        {"expected ','", "close the bracket, and quote a value that has brackets in it"},
        {"expected ':'", "write key: value, with a space after the colon"},
    };
    for (size_t i = 0; i < sizeof ADVICE / sizeof ADVICE[0]; i++) {
        if (strstr(sentence, ADVICE[i][0]) != NULL)
            return ADVICE[i][1];
    }
    return "check the indentation, and quote a value that begins with a symbol";
}

static void refuse_syntax(struct config_events *events) {
    const yaml_parser_t *parser = &events->parser;
    const char *sentence = parser->problem != NULL ? parser->problem : "out of memory";
    uint64_t line = parser->problem_mark.line + 1;
    bool may_be_tab = strstr(sentence, "tab") != NULL || strstr(sentence, "any token") != NULL;
    if (parser->error == YAML_READER_ERROR)
        config_refuse_at(events->problem, line_at(events->text, parser->problem_offset), "",
                         "%s: save the file as text in UTF-8", sentence);
    else if (may_be_tab && line_has(events->text, line, "\t"))
        config_refuse_at(events->problem, line, "", "YAML allows no tab here: write spaces");
    else if (line_has(events->text, line, "```"))
        config_refuse_at(events->problem, line, "", "``` is Markdown: remove this line");
    else if (line_has(events->text, line, CONFIG_NO_BREAK_SPACE) ||
             line_has(events->text, parser->context_mark.line + 1, CONFIG_NO_BREAK_SPACE))
        config_refuse_at(events->problem, line, "", "%s: " CONFIG_PLAIN_SPACE, sentence);
    else if (parser->context != NULL && parser->context_mark.line + 1 != line)
        config_refuse_at(events->problem, line, "", "%s %s that begins on line %zu: %s", sentence,
                         parser->context, parser->context_mark.line + 1, advice_for(sentence));
    else
        config_refuse_at(events->problem, line, "", "%s: %s", sentence, advice_for(sentence));
}

/* --- anchors and aliases ---------------------------------------------------------------------- */

static void spend(struct config_events *events, struct config_event event) {
    events->spent += sizeof(struct kept_event) + strlen(event.text);
    if (events->spent > (size_t)KEPT_MEBIBYTES_MAX << 20)
        config_refuse_at(events->problem, events->parsed.start_mark.line + 1, "",
                         "anchors and aliases stand for more than %dMiB: use fewer",
                         KEPT_MEBIBYTES_MAX);
}

static void begin_anchor(struct config_events *events, const yaml_char_t *name, uint64_t line) {
    if (name == NULL)
        return;
    if (events->anchors.count == ANCHORS_MAX)
        config_refuse_at(events->problem, line, "", "there are more than %d anchors", ANCHORS_MAX);
    struct anchor *anchor = LIST_ADD(&events->anchors);
    *anchor = (struct anchor){strdup((const char *)name), events->depth, events->kept.count, 0};
    CHECK(anchor->name != NULL);
    events->open_anchors++;
}

/* The depth is that after the event. */
static void keep(struct config_events *events, struct config_event event, size_t text_at) {
    *LIST_ADD(&events->kept) = (struct kept_event){event, text_at};
    for (uint32_t i = events->anchors.count; i-- > 0;) {
        struct anchor *anchor = &events->anchors.items[i];
        if (anchor->to != 0)
            continue;
        if (anchor->depth == events->depth) {
            anchor->to = events->kept.count;
            events->open_anchors--;
        }
        return;
    }
}

static void begin_alias(struct config_events *events, const char *name, uint64_t line) {
    for (uint32_t i = events->anchors.count; i-- > 0;) {
        const struct anchor *anchor = &events->anchors.items[i];
        if (anchor->to != 0 && strcmp(anchor->name, name) == 0) {
            events->replay_at = anchor->from;
            events->replay_end = anchor->to;
            return;
        }
    }
    config_refuse_at(events->problem, line, "",
                     "this alias has no anchor before it: quote a value that begins with *");
}

/* --- events ----------------------------------------------------------------------------------- */

bool config_is_null(const char *text, int style) {
    return style == YAML_PLAIN_SCALAR_STYLE &&
           (strcmp(text, "~") == 0 || strcmp(text, "null") == 0 || strcmp(text, "Null") == 0 ||
            strcmp(text, "NULL") == 0);
}

static void check_tag(struct config_events *events, const yaml_char_t *tag, uint64_t line) {
    static const char *const HARMLESS[] = {YAML_STR_TAG,  YAML_INT_TAG, YAML_FLOAT_TAG,
                                           YAML_BOOL_TAG, YAML_SEQ_TAG, YAML_MAP_TAG};
    for (size_t i = 0; i < sizeof HARMLESS / sizeof HARMLESS[0]; i++) {
        if (tag == NULL || strcmp((const char *)tag, HARMLESS[i]) == 0)
            return;
    }
    config_refuse_at(events->problem, line, "",
                     "tags are not understood: quote a value that begins with !");
}

/* The next event of libyaml that is part of a value. Empty documents have none. */
static bool parse(struct config_events *events) {
    yaml_event_t *parsed = &events->parsed;
    while (!events->has_ended && !events->problem->found) {
        yaml_event_delete(parsed);
        if (yaml_parser_parse(&events->parser, parsed) == 0) {
            refuse_syntax(events);
            return false;
        }
        events->has_ended = parsed->type == YAML_STREAM_END_EVENT;
        bool is_value = parsed->type == YAML_MAPPING_START_EVENT ||
                        parsed->type == YAML_SEQUENCE_START_EVENT ||
                        parsed->type == YAML_ALIAS_EVENT ||
                        (parsed->type == YAML_SCALAR_EVENT && parsed->data.scalar.length > 0);
        if (is_value || events->depth > 0)
            return true;
    }
    return false;
}

static struct config_event translate(struct config_events *events) {
    const yaml_event_t *parsed = &events->parsed;
    struct config_event event = {.text = "", .line = parsed->start_mark.line + 1};
    const yaml_char_t *anchor = NULL, *tag = NULL;
    if (parsed->type == YAML_SCALAR_EVENT) {
        event.kind = CONFIG_SCALAR;
        event.text = (const char *)parsed->data.scalar.value;
        event.style = (int)parsed->data.scalar.style;
        anchor = parsed->data.scalar.anchor;
        tag = parsed->data.scalar.tag;
        if (tag != NULL && config_is_null(event.text, event.style)) /* !!str null */
            event.style = YAML_DOUBLE_QUOTED_SCALAR_STYLE;
        if (strlen(event.text) != parsed->data.scalar.length)
            config_refuse_at(events->problem, event.line, "", "a text cannot hold a zero byte");
    } else if (parsed->type == YAML_SEQUENCE_START_EVENT) {
        event.kind = CONFIG_LIST;
        event.style = (int)parsed->data.sequence_start.style;
        anchor = parsed->data.sequence_start.anchor;
        tag = parsed->data.sequence_start.tag;
    } else if (parsed->type == YAML_MAPPING_START_EVENT) {
        event.kind = CONFIG_MAPPING;
        event.style = (int)parsed->data.mapping_start.style;
        anchor = parsed->data.mapping_start.anchor;
        tag = parsed->data.mapping_start.tag;
    }
    check_tag(events, tag, event.line);
    begin_anchor(events, anchor, event.line);
    return event;
}

/* From an alias or from the file. The text is among the kept ones when an anchor needs it. */
static struct kept_event fetch(struct config_events *events) {
    if (events->replay_at == events->replay_end) {
        if (!parse(events))
            return (struct kept_event){END, 0};
        if (events->parsed.type != YAML_ALIAS_EVENT) {
            struct kept_event fresh = {translate(events), events->kept_texts.size};
            if (events->open_anchors > 0) {
                spend(events, fresh.event);
                buffer_append(&events->kept_texts,
                              bytes_of(fresh.event.text, strlen(fresh.event.text) + 1));
            }
            return fresh;
        }
        begin_alias(events, (const char *)events->parsed.data.alias.anchor,
                    events->parsed.start_mark.line + 1);
        if (events->problem->found)
            return (struct kept_event){END, 0};
    }
    struct kept_event again = events->kept.items[events->replay_at++];
    again.event.text = (const char *)events->kept_texts.data + again.text_at;
    spend(events, again.event);
    return again;
}

struct config_event config_events_next(struct config_events *events) {
    if (events->problem->found)
        return END;
    struct kept_event next = fetch(events);
    if (events->has_ended)
        config_refuse_at(events->problem, 1, "", "the file is empty");
    if (events->problem->found)
        return END;
    events->has_root = true;
    if (next.event.kind == CONFIG_END)
        events->depth--;
    else if (next.event.kind != CONFIG_SCALAR && ++events->depth > CONFIG_DEPTH_MAX)
        config_refuse_at(events->problem, next.event.line, "",
                         "lists and mappings are nested more than %d deep", CONFIG_DEPTH_MAX);
    if (events->open_anchors > 0)
        keep(events, next.event, next.text_at);
    return events->problem->found ? END : next.event;
}

void config_events_skip(struct config_events *events, struct config_event first) {
    uint32_t depth = events->depth;
    bool has_parts = first.kind == CONFIG_LIST || first.kind == CONFIG_MAPPING;
    while (has_parts && events->depth >= depth && !events->problem->found)
        (void)config_events_next(events);
}

struct config_events *config_events_open(struct bytes text, struct config_problem *problem) {
    struct config_events *events = calloc(1, sizeof *events);
    CHECK(events != NULL);
    events->text = text;
    events->problem = problem;
    if (yaml_parser_initialize(&events->parser) == 0)
        CHECK_UNREACHABLE("there is memory for a parser");
    /* The parser wants an address also for no bytes. */
    yaml_parser_set_input_string(&events->parser, text.size > 0 ? text.data : (const uint8_t *)"",
                                 text.size);
    return events;
}

void config_events_close(struct config_events *events) {
    if (events->has_root && events->depth == 0 && parse(events))
        config_refuse_at(events->problem, events->parsed.start_mark.line + 1, "",
                         "a second YAML document begins here: remove the --- before it, or make "
                         "two files");
    for (uint32_t i = 0; i < events->anchors.count; i++)
        free(events->anchors.items[i].name);
    LIST_DEINIT(&events->anchors);
    LIST_DEINIT(&events->kept);
    buffer_deinit(&events->kept_texts);
    yaml_event_delete(&events->parsed);
    yaml_parser_delete(&events->parser);
    free(events);
}
