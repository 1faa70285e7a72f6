#include "harness/scenario/choices/choice_internal.h"

#include "engine/base/text.h"
#include "server/yaml/config_document.h"

#include <stdlib.h>

enum { STEPS_MAX = 100000, REPEAT_MAX = 1000 };

struct scenario_choices *scenario_choices_read(struct bytes text, struct config_problem *problem) {
    struct scenario_choices *choices = calloc(1, sizeof *choices);
    struct config_problem found = {0};
    CHECK(choices != NULL);
    bool is_read = config_document_load(text, &choices->document, &found);
    /* The reader of plain files finds their problems itself, and takes larger ones. */
    if (choice_is_open(&choices->document)) {
        if (is_read && choice_examine(&choices->document, &found))
            return choices;
        *problem = found;
    }
    scenario_choices_destroy(choices);
    return NULL;
}

void scenario_choices_destroy(struct scenario_choices *choices) {
    if (choices == NULL)
        return;
    yaml_document_delete(&choices->document);
    free(choices);
}

/* --- writing the plain file ------------------------------------------------------------------- */

/* The document that grows; nodes are numbers, 0 is none. */
struct plain {
    struct drawing drawing;
    yaml_document_t document;
};

static int write_node(struct plain *plain, const struct scope *scope, struct place place);

static void count_step(struct plain *plain, const yaml_node_t *source) {
    if (++plain->drawing.steps > STEPS_MAX)
        choice_refuse(plain->drawing.problem, source,
                      "what is drawn here is too large: more than %d keys, values and entries; "
                      "repeat less",
                      STEPS_MAX);
}

/* The new node gets the line of the node that it was made from, so that problems can name it. */
static int made(struct plain *plain, int id, const yaml_node_t *source) {
    CHECK(id != 0);
    plain->document.nodes.start[id - 1].start_mark = source->start_mark;
    count_step(plain, source);
    return id;
}

static int write_text(struct plain *plain, const yaml_node_t *source, const char *text,
                      yaml_scalar_style_t style) {
    return made(plain,
                yaml_document_add_scalar(&plain->document, NULL, (const yaml_char_t *)text,
                                         (int)strlen(text), style),
                source);
}

static int write_between(struct plain *plain, const struct scope *scope, struct place place) {
    const yaml_node_t *range = choice_field(plain->drawing.from, place.node, "between");
    struct buffer text = {0};
    int id = 0;
    if (choice_draw_range(&plain->drawing, scope, place, (const char *)range->data.scalar.value,
                          &text)) {
        buffer_put_u8(&text, 0);
        id = write_text(plain, place.node, (const char *)text.data, YAML_ANY_SCALAR_STYLE);
    }
    buffer_deinit(&text);
    return id;
}

/* --- lists ------------------------------------------------------------------------------------ */

static void write_entry(struct plain *plain, const struct scope *scope, int list,
                        struct place place);

static void write_repeat(struct plain *plain, const struct scope *scope, int list,
                         struct place place) {
    const yaml_node_t *range = choice_field(plain->drawing.from, place.node, "repeat");
    yaml_node_t *of = choice_node(&plain->drawing,
                                  config_find_field(plain->drawing.from, place.node, "of")->value);
    struct buffer text = {0};
    uint64_t times = 0;
    if (choice_draw_range(&plain->drawing, scope, place, (const char *)range->data.scalar.value,
                          &text) &&
        (!text_parse_u64(buffer_bytes(&text), &times) || times > REPEAT_MAX))
        choice_refuse(plain->drawing.problem, range, "repeat: a number from 0 to %d", REPEAT_MAX);
    for (uint64_t i = 0; i < times && !plain->drawing.problem->found; i++)
        write_entry(plain, scope, list, choice_entry(place, of, i));
    buffer_deinit(&text);
}

/* Each with an even chance, in their order, and at least one. */
static void write_some(struct plain *plain, const struct scope *scope, int list,
                       struct place place) {
    const yaml_node_t *from = choice_field(plain->drawing.from, place.node, "some_of");
    const yaml_node_item_t *items = from->data.sequence.items.start;
    uint32_t count = (uint32_t)(from->data.sequence.items.top - items);
    struct prng prng;
    choice_stream(&plain->drawing, place, &prng);
    uint32_t sure = prng_below(&prng, count);
    for (uint32_t i = 0; i < count; i++) {
        if (prng_chance(&prng, 1, 2) || i == sure)
            write_entry(plain, scope, list,
                        choice_entry(place, choice_node(&plain->drawing, items[i]), i));
    }
}

static void write_entry(struct plain *plain, const struct scope *scope, int list,
                        struct place place) {
    count_step(plain, place.node);
    place = choice_settle(&plain->drawing, place);
    if (place.node == NULL || plain->drawing.problem->found)
        return;
    enum choice_word word = choice_word_of(plain->drawing.from, place.node);
    if (word == WORD_REPEAT) {
        write_repeat(plain, scope, list, place);
    } else if (word == WORD_SOME_OF) {
        write_some(plain, scope, list, place);
    } else {
        int entry = write_node(plain, scope, place);
        if (entry != 0 && yaml_document_append_sequence_item(&plain->document, list, entry) == 0)
            CHECK_UNREACHABLE("there is memory for an entry");
    }
}

static int write_list(struct plain *plain, const struct scope *scope, struct place place) {
    bool written = place.node->type == YAML_SEQUENCE_NODE;
    int list = made(plain,
                    yaml_document_add_sequence(&plain->document, NULL,
                                               written ? place.node->data.sequence.style
                                                       : YAML_ANY_SEQUENCE_STYLE),
                    place.node);
    if (!written) {
        write_entry(plain, scope, list, place);
        return list;
    }
    const yaml_node_item_t *items = place.node->data.sequence.items.start;
    for (int i = 0; &items[i] < place.node->data.sequence.items.top; i++)
        write_entry(plain, scope, list,
                    choice_entry(place, choice_node(&plain->drawing, items[i]), (uint64_t)i));
    return list;
}

/* --- mappings --------------------------------------------------------------------------------- */

static void write_field(struct plain *plain, const struct scope *scope, int mapping,
                        const yaml_node_pair_t *pair) {
    const yaml_node_t *name = choice_node(&plain->drawing, pair->key);
    const char *key = name->type == YAML_SCALAR_NODE ? (const char *)name->data.scalar.value : "";
    const yaml_node_t *target = yaml_document_get_node(&plain->document, mapping);
    if (config_find_field(&plain->document, target, key) != NULL)
        return;
    int value =
        write_node(plain, scope,
                   choice_inside(scope->mapping, choice_node(&plain->drawing, pair->value), key));
    if (value == 0)
        return;
    int copy = write_text(plain, name, key, YAML_ANY_SCALAR_STYLE);
    /* A problem with a drawn value names the line of its alternative. */
    if (choice_word_of(plain->drawing.from, choice_node(&plain->drawing, pair->value)) != WORD_NONE)
        plain->document.nodes.start[copy - 1].start_mark =
            plain->document.nodes.start[value - 1].start_mark;
    if (yaml_document_append_mapping_pair(&plain->document, mapping, copy, value) == 0)
        CHECK_UNREACHABLE("there is memory for a pair");
}

/* The fields of a mapping, then those of what is merged into it: what stands there itself wins. */
static void write_fields(struct plain *plain, const struct scope *outer, int mapping,
                         struct place place) {
    struct scope scope = {outer, place};
    const yaml_node_pair_t *pair = place.node->data.mapping.pairs.start;
    const yaml_node_pair_t *merge = config_find_field(plain->drawing.from, place.node, "<<");
    for (; pair < place.node->data.mapping.pairs.top; pair++) {
        if (pair != merge)
            write_field(plain, &scope, mapping, pair);
    }
    if (merge == NULL)
        return;
    struct place merged = choice_settle(
        &plain->drawing, choice_inside(place, choice_node(&plain->drawing, merge->value), "<<"));
    if (merged.node == NULL)
        return;
    if (merged.node->type != YAML_MAPPING_NODE ||
        choice_word_of(plain->drawing.from, merged.node) != WORD_NONE)
        choice_refuse(plain->drawing.problem, merged.node, "<<: needs a mapping to take keys from");
    else
        write_fields(plain, &scope, mapping, merged);
}

static int write_mapping(struct plain *plain, const struct scope *scope, struct place place) {
    int mapping = made(
        plain, yaml_document_add_mapping(&plain->document, NULL, place.node->data.mapping.style),
        place.node);
    write_fields(plain, scope, mapping, place);
    return mapping;
}

/* 0: left out, or a problem was found. */
static int write_node(struct plain *plain, const struct scope *scope, struct place place) {
    place = choice_settle(&plain->drawing, place);
    if (place.node == NULL || plain->drawing.problem->found)
        return 0;
    enum choice_word word = choice_word_of(plain->drawing.from, place.node);
    if (word == WORD_BETWEEN)
        return write_between(plain, scope, place);
    if (word != WORD_NONE || place.node->type == YAML_SEQUENCE_NODE)
        return write_list(plain, scope, place);
    if (place.node->type == YAML_MAPPING_NODE)
        return write_mapping(plain, scope, place);
    return write_text(plain, place.node, (const char *)place.node->data.scalar.value,
                      place.node->data.scalar.style);
}

/* Makes plain->document; false when the draw failed. Either way the caller deletes it. */
static bool make_document(struct plain *plain, const struct scenario_choices *choices,
                          const struct choice_draw *draw, struct config_problem *problem) {
    yaml_document_t from = choices->document;
    *plain = (struct plain){.drawing = {.from = &from, .draw = draw, .problem = problem}};
    if (yaml_document_initialize(&plain->document, NULL, NULL, NULL, 1, 1) == 0)
        CHECK_UNREACHABLE("there is memory for a document");
    struct place root = {yaml_document_get_root_node(&from), 0};
    write_node(plain, NULL, root);
    plain->drawing.from = NULL;
    if (draw->steps != NULL)
        *draw->steps = plain->drawing.steps;
    return !problem->found;
}

static int append_text(void *context, unsigned char *text, size_t size) {
    buffer_append(context, bytes_of(text, size));
    return 1;
}

bool scenario_choices_draw(const struct scenario_choices *choices, const struct choice_draw *draw,
                           struct buffer *text, struct config_problem *problem) {
    struct plain plain;
    yaml_emitter_t emitter;
    if (!make_document(&plain, choices, draw, problem)) {
        yaml_document_delete(&plain.document);
        return false;
    }
    if (yaml_emitter_initialize(&emitter) == 0)
        CHECK_UNREACHABLE("there is memory for an emitter");
    yaml_emitter_set_output(&emitter, append_text, text);
    yaml_emitter_set_unicode(&emitter, 1);
    yaml_emitter_set_width(&emitter, -1);
    bool written = yaml_emitter_open(&emitter) != 0 &&
                   yaml_emitter_dump(&emitter, &plain.document) != 0 &&
                   yaml_emitter_close(&emitter) != 0;
    yaml_emitter_delete(&emitter);
    CHECK(written);
    return true;
}

uint64_t scenario_choices_line_of(const struct scenario_choices *choices,
                                  const struct choice_draw *draw, const char *key) {
    struct plain plain;
    struct config_problem unused = {0};
    make_document(&plain, choices, draw, &unused);
    uint64_t line = config_line_in(&plain.document, key);
    yaml_document_delete(&plain.document);
    return line;
}
