#include "harness/explore/draft.h"

#include "engine/base/quantity.h"
#include "harness/explore/corpus_files.h"
#include "harness/scenario/scenario_forms.h"
#include "server/text/quoting.h"

#include <stdio.h>
#include <stdlib.h>

#define MICROSECOND ((uint64_t)1000)

/* --- draws ------------------------------------------------------------------------------------ */

uint32_t draft_below(const struct draft *draft, uint32_t bound) {
    return prng_below(draft->prng, bound);
}

bool draft_one_in(const struct draft *draft, uint32_t count) {
    return draft_below(draft, count) == 0;
}

uint64_t draft_span(const struct draft *draft, uint64_t least, uint64_t most) {
    uint32_t doublings = 1;
    while (least << doublings < most)
        doublings++;
    uint64_t low = least << draft_below(draft, doublings), unit = 1;
    uint64_t span = prng_between(draft->prng, low, 2 * low < most || most < low ? 2 * low : most);
    while (span / unit >= 100) /* two digits are enough, and easier to read */
        unit *= 10;
    return span / unit * unit;
}

struct bytes draft_alternative(const struct draft *draft, struct bytes alternatives) {
    uint32_t count = 1;
    for (size_t i = 0; i < alternatives.size; i++)
        count += alternatives.data[i] == '|';
    size_t begin = 0;
    for (uint32_t skipped = draft_below(draft, count); skipped > 0; begin++)
        skipped -= alternatives.data[begin] == '|';
    size_t end = begin;
    while (end < alternatives.size && alternatives.data[end] != '|')
        end++;
    return bytes_slice(alternatives, begin, end - begin);
}

static void draw_range(const struct draft *draft, struct tree *parent, const char *path) {
    const struct tree *value = tree_find(parent, path);
    const char *dots = value->text == NULL ? NULL : strstr(value->text, "..");
    struct duration least, most;
    if (dots != NULL &&
        quantity_parse_duration(bytes_of(value->text, (size_t)(dots - value->text)), &least) &&
        quantity_parse_duration(bytes_of_text(dots + 2), &most)) {
        tree_set_nanoseconds(parent, path, draft_span(draft, least.nanoseconds, most.nanoseconds));
        return;
    }
    for (uint32_t i = 0; value->kind == TREE_MAPPING && i < value->count; i++)
        draw_range(draft, tree_find(parent, path), value->children[i]->key);
}

void draft_put(struct tree *tree, const char *path, struct tree *value) {
    tree_set(tree, path, "");
    struct tree *place = tree_find(tree, path), former = *place;
    *place = *value;
    place->key = former.key;
    former.key = value->key;
    *value = former;
    tree_free(value);
}

/* A mapping or a list. tree_read() takes only a mapping, so it is read as the value of a key. */
static struct tree *read_collection(const char *text) {
    char wrapped[300];
    (void)snprintf(wrapped, sizeof wrapped, "{value: %s}", text);
    struct tree *holder = tree_read(bytes_of_text(wrapped));
    struct tree *collection = tree_copy(tree_find(holder, "value"));
    tree_free(holder);
    return collection;
}

void draft_set(const struct draft *draft, struct tree *tree, const char *path,
               const char *alternatives) {
    struct bytes chosen = draft_alternative(draft, bytes_of_text(alternatives));
    char text[256];
    CHECK(chosen.size > 0 && chosen.size < sizeof text);
    (void)snprintf(text, sizeof text, "%.*s", (int)chosen.size, (const char *)chosen.data);
    if (text[0] == '{' || text[0] == '[')
        draft_put(tree, path, read_collection(text));
    else
        tree_set(tree, path, text[0] == '~' ? NULL : text);
    if (text[0] != '~')
        draw_range(draft, tree, path);
}

struct tree *draft_list(struct tree *tree, const char *path) {
    if (tree_find(tree, path) == NULL)
        draft_put(tree, path, tree_new(TREE_LIST, NULL, NULL));
    return tree_find(tree, path);
}

struct tree *draft_pick(const struct draft *draft, const struct tree *tree, const char *path) {
    const struct tree *list = tree_find(tree, path);
    return list == NULL || list->count == 0 ? NULL
                                            : list->children[draft_below(draft, list->count)];
}

struct tree *draft_add_entry(const struct draft *draft, const char *path,
                             const char *alternatives) {
    struct tree *holder = tree_new(TREE_MAPPING, NULL, NULL), *entry = NULL;
    draft_set(draft, holder, "entry", alternatives);
    if (holder->count > 0) {
        entry = tree_new(TREE_MAPPING, NULL, NULL);
        for (uint32_t i = 0; i < holder->children[0]->count; i++)
            tree_append(entry, tree_copy(holder->children[0]->children[i]));
        tree_append(draft_list(draft->tree, path), entry);
    }
    tree_free(holder);
    return entry;
}

const struct tree *draft_pick_group(const struct draft *draft) {
    const struct tree *groups = tree_find(draft->tree, "clients"), *picked = NULL;
    for (uint32_t i = 0, count = 0; groups != NULL && i < groups->count; i++) {
        const char *keys = tree_text(groups->children[i], "distribution");
        if ((keys == NULL || strcmp(keys, "fresh") != 0) && draft_one_in(draft, ++count))
            picked = groups->children[i];
    }
    return picked;
}

uint32_t draft_node(const struct draft *draft) {
    return draft_below(draft, shrink_node_count(draft->tree));
}

/* --- times ------------------------------------------------------------------------------------ */

uint64_t draft_timing(const struct draft *draft, const char *key) {
    const struct tree *cluster = tree_find(draft->tree, "cluster");
    struct duration usual = {0};
    if (cluster != NULL && tree_text(cluster, key) != NULL)
        return tree_nanoseconds(cluster, key);
    const struct setting_row *row = scenario_forms_find_setting("cluster", key);
    bool is_known = row != NULL && quantity_parse_duration(bytes_of_text(row->value), &usual);
    CHECK(is_known);
    return usual.nanoseconds;
}

static uint64_t around(const struct draft *draft, uint64_t time) {
    return draft_span(draft, time / 2 + MILLISECOND, 2 * time + 2 * MILLISECOND);
}

uint64_t draft_long_gap(const struct draft *draft) {
    uint64_t exchange = draft_timing(draft, "anti_entropy_interval");
    return around(draft, 3 * draft_timing(draft, "request_timeout") +
                             8 * draft_timing(draft, "gossip_interval") +
                             3 * (exchange < 5 * SECOND ? exchange : 5 * SECOND));
}

static uint64_t draw_gap(const struct draft *draft) {
    switch (draft_below(draft, 8)) {
    case 0:
        return draft_span(draft, 10 * MICROSECOND, MILLISECOND);
    case 1:
    case 2:
        return draft_span(draft, 500 * MICROSECOND, 8 * MILLISECOND);
    case 3:
    case 4:
        return draft_span(draft, 8 * MILLISECOND, 128 * MILLISECOND);
    case 5:
        return around(draft, draft_timing(draft, "request_timeout"));
    case 6:
        return around(draft, draft_timing(draft, "suspect_after"));
    default:
        return draft_span(draft, 100 * MILLISECOND, 1600 * MILLISECOND);
    }
}

uint64_t draft_gap(const struct draft *draft) {
    uint64_t gap = draw_gap(draft), most = draft->gap_max;
    return most == 0 || gap <= most ? gap : draft_span(draft, most / 8, most);
}

uint64_t draft_last_moment(const struct draft *draft) {
    uint64_t last = 0;
    for (uint32_t i = entry_count(draft->tree); i-- > 0;) {
        uint64_t end = entry_last_moment(entry_at(draft->tree, i));
        last = end > last ? end : last;
    }
    return last;
}

uint64_t draft_moment(const struct draft *draft) {
    uint32_t lot = draft_below(draft, 16);
    const struct tree *near = draft_pick(draft, draft->tree, lot < 10 ? "faults" : "operations");
    if (lot == 0)
        return draft_span(draft, 100 * MICROSECOND, 50 * MILLISECOND);
    if (lot == 1 && draft->gap_max == 0 && draft_one_in(draft, 2))
        return draft_last_moment(draft) + draft_long_gap(draft);
    if (lot < 5 && draft->sighting_count > 0)
        return draft->sightings[draft_below(draft, draft->sighting_count)].at +
               draft_span(draft, MICROSECOND, 4 * MILLISECOND);
    if (lot == 5 || near == NULL)
        return prng_below_u64(draft->prng, draft_last_moment(draft) / MILLISECOND + 100) *
               MILLISECOND;
    uint64_t at = draft_one_in(draft, 2) ? entry_last_moment(near) : tree_nanoseconds(near, "at");
    uint64_t gap = draft_gap(draft);
    return draft_one_in(draft, 3) && gap < at ? at - gap : at + gap;
}

uint64_t draft_moment_within(const struct draft *draft, uint64_t end) {
    uint64_t at = draft_moment(draft);
    return at <= end ? at : prng_below_u64(draft->prng, end / MILLISECOND + 1) * MILLISECOND;
}

/* --- beginning and end ------------------------------------------------------------------------ */

struct draft draft_begin(struct prng *prng, struct tree *tree) {
    struct draft draft = {.prng = prng,
                          .tree = tree != NULL ? tree : tree_new(TREE_MAPPING, NULL, NULL)};
    draft.focus = draft_node(&draft);
    draft_choose_themes(&draft);
    draft.has_updates = tree != NULL ? draft_has_updates(tree) : draft_wants(&draft, THEME_UPDATES);
    return draft;
}

bool draft_finish(struct draft *draft, struct buffer *text) {
    enum { SECONDS_MAX = 600 };
    struct tree *tree = draft->tree;
    timeline_mend(tree);
    /* Clients for whom no operation is written out would draw their own. */
    if (tree_count(tree, "operations") == 0 ||
        tree_count(tree, "operations") > DRAFT_OPERATIONS_MAX ||
        tree_count(tree, "faults") > DRAFT_FAULTS_MAX ||
        tree_nanoseconds(tree, "duration") > SECONDS_MAX * SECOND)
        return false;
    draft_write(draft, text);
    return true;
}

void draft_write(struct draft *draft, struct buffer *text) {
    struct buffer body = {0};
    draft_set_expectations(draft);
    tree_set(draft->tree, "name", NULL);
    tree_write(draft->tree, &body);
    corpus_text_make(buffer_bytes(&body), text);
    buffer_deinit(&body);
}
