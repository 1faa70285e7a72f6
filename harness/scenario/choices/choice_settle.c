/* Settles single choices: which alternative, which value. The same place gives the same answer each
 * time, so a name in a range can be looked up before the plain file has got there. */
#include "harness/scenario/choices/choice_internal.h"
#include "harness/scenario/choices/choice_range.h"

#include "engine/base/decimal.h"
#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "harness/scenario/choices/scenario_shares.h"
#include "server/yaml/config_events.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

bool choice_refuse(struct config_problem *problem, const yaml_node_t *node, const char *format,
                   ...) {
    if (problem->found)
        return false;
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(problem->why, sizeof problem->why, format, arguments);
    va_end(arguments);
    problem->found = true;
    problem->key[0] = 0;
    problem->line = node->start_mark.line + 1;
    return false;
}

enum choice_word choice_word_of(yaml_document_t *document, const yaml_node_t *node) {
    static const char *const WORDS[] = {
        [WORD_ONE_OF] = "one_of",
        [WORD_SOME_OF] = "some_of",
        [WORD_BETWEEN] = "between",
        [WORD_REPEAT] = "repeat",
    };
    for (int word = WORD_ONE_OF; word <= WORD_REPEAT; word++) {
        if (config_find_field(document, node, WORDS[word]) != NULL)
            return (enum choice_word)word;
    }
    return WORD_NONE;
}

struct place choice_inside(struct place from, yaml_node_t *node, const char *key) {
    return (struct place){node, hash_mix(from.path, hash64(bytes_of_text(key)))};
}

struct place choice_entry(struct place from, yaml_node_t *node, uint64_t index) {
    return (struct place){node, hash_mix(from.path, index)};
}

void choice_stream(const struct drawing *drawing, struct place place, struct prng *prng) {
    uint64_t key = hash_mix(place.path, drawing->draw->attempt);
    prng_init(prng, hash_mix(key, drawing->draw->seed), key);
}

/* --- one_of ----------------------------------------------------------------------------------- */

uint32_t *choice_weights(yaml_document_t *document, const yaml_node_t *written, uint32_t count,
                         struct config_problem *problem) {
    const char **texts = calloc(count, sizeof *texts);
    uint32_t *weights = calloc(count, sizeof *weights), wrong;
    CHECK(texts != NULL && weights != NULL);
    for (uint32_t i = 0; i < count; i++) {
        const yaml_node_t *node =
            written == NULL
                ? NULL
                : yaml_document_get_node(document, written->data.sequence.items.start[i]);
        texts[i] = node == NULL                     ? "1"
                   : node->type == YAML_SCALAR_NODE ? (const char *)node->data.scalar.value
                                                    : "";
    }
    const char *why = shares_parse_weights(texts, count, weights, &wrong);
    uint64_t sum = 0;
    for (uint32_t i = 0; why == NULL && i < count; i++) {
        sum += weights[i];
        why = weights[i] == 0    ? "is not above 0: leave the alternative out"
              : sum > UINT32_MAX ? "makes their sum too large"
                                 : NULL;
        wrong = i;
    }
    if (why != NULL)
        choice_refuse(problem, written, "weights: '%.80s' %s", texts[wrong], why);
    free(texts);
    return weights;
}

static uint32_t choose(const struct drawing *drawing, struct place place, const yaml_node_t *list) {
    uint32_t count = (uint32_t)(list->data.sequence.items.top - list->data.sequence.items.start);
    uint32_t *weights = choice_weights(
        drawing->from, choice_field(drawing->from, place.node, "weights"), count, drawing->problem);
    struct prng prng;
    choice_stream(drawing, place, &prng);
    uint32_t sum = 0, index = 0;
    for (uint32_t i = 0; i < count; i++)
        sum += weights[i];
    uint32_t drawn = prng_below(&prng, sum);
    while (drawn >= weights[index])
        drawn -= weights[index++];
    free(weights);
    if (drawing->draw->proofs == NULL)
        return index;
    uint32_t wanted = choice_proofs_prefer(drawing->draw->proofs, list, &prng);
    return wanted < count ? wanted : index;
}

/* "~", "null" and nothing at all: the key or the entry is left out. */
static bool is_nothing(const yaml_node_t *node) {
    if (node->type != YAML_SCALAR_NODE || node->data.scalar.style != YAML_PLAIN_SCALAR_STYLE)
        return false;
    const char *text = (const char *)node->data.scalar.value;
    return text[0] == 0 || config_is_null(text, YAML_PLAIN_SCALAR_STYLE);
}

struct place choice_settle(const struct drawing *drawing, struct place place) {
    while (choice_word_of(drawing->from, place.node) == WORD_ONE_OF) {
        const yaml_node_t *list =
            choice_node(drawing, config_find_field(drawing->from, place.node, "one_of")->value);
        uint32_t index = choose(drawing, place, list);
        yaml_node_t *taken = choice_node(drawing, list->data.sequence.items.start[index]);
        if (drawing->draw->proofs != NULL)
            choice_proofs_take(drawing->draw->proofs, taken);
        place = choice_entry(place, taken, index);
        if (is_nothing(taken))
            place.node = NULL;
        if (place.node == NULL)
            break;
    }
    return place;
}

/* --- names in ranges -------------------------------------------------------------------------- */

enum lookup { LOOKUP_UNKNOWN, LOOKUP_FOUND, LOOKUP_REFUSED };

static enum lookup look_up(struct drawing *drawing, const struct scope *scope, struct bytes name,
                           struct buffer *to);

/* The value at a place that a name led to; `rest` is what the name goes on with, behind a point. */
static enum lookup look_at(struct drawing *drawing, const struct scope *scope, struct place place,
                           struct bytes rest, struct buffer *to) {
    place = choice_settle(drawing, place);
    if (place.node == NULL)
        return LOOKUP_UNKNOWN;
    enum choice_word word = choice_word_of(drawing->from, place.node);
    if (word == WORD_BETWEEN && rest.size == 0) {
        const yaml_node_t *range =
            choice_node(drawing, config_find_field(drawing->from, place.node, "between")->value);
        return choice_draw_range(drawing, scope, place, (const char *)range->data.scalar.value, to)
                   ? LOOKUP_FOUND
                   : LOOKUP_REFUSED;
    }
    if (place.node->type == YAML_SCALAR_NODE && rest.size == 0) {
        text_append(to, (const char *)place.node->data.scalar.value);
        return LOOKUP_FOUND;
    }
    if (place.node->type != YAML_MAPPING_NODE || word != WORD_NONE || rest.size == 0)
        return LOOKUP_UNKNOWN;
    struct scope inner = {scope, place};
    return look_up(drawing, &inner, rest, to);
}

/* Looks in one mapping, and in what is merged into it. */
static enum lookup look_up(struct drawing *drawing, const struct scope *scope, struct bytes name,
                           struct buffer *to) {
    char key[128];
    size_t size = 0;
    while (size < name.size && size + 1 < sizeof key && name.data[size] != '.')
        size++;
    memcpy(key, name.data, size);
    key[size] = 0;
    struct bytes rest =
        size < name.size ? bytes_slice(name, size + 1, name.size - size - 1) : bytes_of(NULL, 0);
    const struct place mapping = scope->mapping;
    const yaml_node_pair_t *pair = config_find_field(drawing->from, mapping.node, key);
    if (pair != NULL)
        return look_at(drawing, scope,
                       choice_inside(mapping, choice_node(drawing, pair->value), key), rest, to);
    pair = config_find_field(drawing->from, mapping.node, "<<");
    if (pair == NULL)
        return LOOKUP_UNKNOWN;
    struct place merged =
        choice_settle(drawing, choice_inside(mapping, choice_node(drawing, pair->value), "<<"));
    if (merged.node == NULL || merged.node->type != YAML_MAPPING_NODE)
        return LOOKUP_UNKNOWN;
    struct scope inner = {scope, merged};
    return look_up(drawing, &inner, name, to);
}

/* One end of a range: a value, or the name of a key beside it or around it. */
static bool draw_end(struct drawing *drawing, const struct scope *scope, struct place place,
                     struct bytes text, struct buffer *to) {
    text = decimal_trim(text);
    uint8_t first = text.size > 0 ? text.data[0] : 0;
    if (!(first >= 'a' && first <= 'z')) {
        buffer_append(to, text);
        return true;
    }
    if (drawing->lookups++ >= CHOICE_LOOKUPS_MAX)
        return choice_refuse(drawing->problem, place.node, "'%.*s' leads back to itself",
                             (int)text.size, (const char *)text.data);
    enum lookup found = LOOKUP_UNKNOWN;
    for (; scope != NULL && found == LOOKUP_UNKNOWN; scope = scope->outer)
        found = look_up(drawing, scope, text, to);
    if (found == LOOKUP_UNKNOWN)
        choice_refuse(drawing->problem, place.node, "no key '%.*s' beside or around it has a value",
                      (int)text.size, (const char *)text.data);
    return found == LOOKUP_FOUND;
}

bool choice_draw_range(struct drawing *drawing, const struct scope *scope, struct place place,
                       const char *text, struct buffer *to) {
    struct buffer low = {0}, high = {0};
    const char *dots = strstr(text, "..");
    struct choice_range range;
    struct bytes first = dots == NULL ? bytes_of_text(text) : bytes_of(text, (size_t)(dots - text));
    bool good =
        draw_end(drawing, scope, place, first, &low) &&
        draw_end(drawing, scope, place, dots == NULL ? first : bytes_of_text(dots + 2), &high);
    if (good && !choice_range_parse(&range, buffer_bytes(&low), buffer_bytes(&high)))
        good = choice_refuse(drawing->problem, place.node,
                             "'%.80s' is no range: write for instance 1..5, 200ms..2s, 1..n", text);
    if (good && range.low > range.high)
        good = choice_refuse(drawing->problem, place.node, "'%.80s' ends before it begins", text);
    if (good) {
        struct prng prng;
        choice_stream(drawing, place, &prng);
        choice_range_draw(&range, &prng, to);
    }
    buffer_deinit(&low);
    buffer_deinit(&high);
    return good;
}
