#include "harness/shrink/guess.h"

#include "engine/base/hash.h"
#include "harness/shrink/written_run.h"

#include <stdio.h>
#include <stdlib.h>

enum { FOCUSED_MAX = 48 };

/* A thin guess has 2 operations or more, and up to so many doublings of that. */
enum { THIN_DOUBLINGS = 8, FACTOR_MAX = 1024 };

static const char *key_at(const struct source *source, uint32_t place) {
    return shrink_key_of(source->operations->children[place])->text;
}

/* The client reader1 is of the group reader. */
static bool is_of_group(const struct tree *operation, const char *group) {
    const char *client = tree_text(operation, "client");
    return strcspn(client, "0123456789") == strlen(group) &&
           strncmp(client, group, strlen(group)) == 0;
}

/* Suspects are the operations that failed, and those whose key or group the verdict names. */
void source_init(struct source *source, const struct tree *tree,
                 const struct written_operations *log, const struct violation *violation) {
    *source = (struct source){.frame = tree_copy(tree)};
    source->operations = tree_new(TREE_LIST, "operations", NULL);
    struct tree *in_frame = tree_find(source->frame, "operations");
    if (in_frame == NULL)
        return;
    struct tree empty = *source->operations;
    *source->operations = *in_frame;
    *in_frame = empty;
    for (uint32_t i = 0; i < log->failed_count; i++) {
        if (log->failed[i] < source->operations->count)
            *LIST_ADD(&source->suspects) = log->failed[i];
    }
    for (uint32_t i = 0; i < source->operations->count; i++) {
        if (strcmp(violation->key_name, key_at(source, i)) == 0 ||
            is_of_group(source->operations->children[i], violation->limit.clients))
            *LIST_ADD(&source->suspects) = i;
    }
}

void source_deinit(struct source *source) {
    tree_free(source->frame);
    tree_free(source->operations);
    LIST_DEINIT(&source->suspects);
    *source = (struct source){0};
}

static void add_operation(const struct source *source, struct tree *guess, uint32_t place) {
    tree_append(tree_find(guess, "operations"), tree_copy(source->operations->children[place]));
}

/* A suspect, one of the last operations, or any. */
static uint32_t draw_focus(const struct source *source, const struct variation *variation) {
    uint32_t count = source->operations->count, kind = variation_draw(variation, 4);
    if (kind < 2 && source->suspects.count > 0)
        return source->suspects.items[variation_draw(variation, source->suspects.count)];
    uint32_t last = kind == 3 ? count : 1 + (count >> variation_draw(variation, 10)) / 2;
    return count - 1 - variation_draw(variation, last);
}

/* --- for a race: a few operations that belong together ---------------------------------------- */

static int compare_places(const void *left, const void *right) {
    uint32_t a = *(const uint32_t *)left, b = *(const uint32_t *)right;
    return (a > b) - (a < b);
}

/* In every other guess none; else 1, 2, 4 and so on. */
static uint32_t draw_some(const struct variation *variation, uint32_t doublings) {
    return variation_draw(variation, 2) == 0 ? 0 : 1u << variation_draw(variation, doublings);
}

/* The focus, earlier operations on its key and on others, and its neighbours in time.
 * Returns how many; some may be there twice. */
static uint32_t draw_places(const struct source *source, const struct variation *variation,
                            uint32_t places[FOCUSED_MAX]) {
    uint32_t focus = draw_focus(source, variation), count = 0;
    uint32_t of_key = 1u << variation_draw(variation, 5);
    uint32_t one_in = 1u << 2 * variation_draw(variation, 2);
    places[count++] = focus;
    for (uint32_t i = focus; i-- > 0 && count < of_key;) {
        if (strcmp(key_at(source, i), key_at(source, focus)) == 0 &&
            variation_draw(variation, one_in) == 0)
            places[count++] = i;
    }
    uint32_t earliest = places[count - 1], before = draw_some(variation, 5);
    for (uint32_t i = 1; i <= before && i <= focus; i++)
        places[count++] = focus - i;
    for (uint32_t i = 1; i <= before / 2 && focus + i < source->operations->count; i++)
        places[count++] = focus + i;
    /* Others between the first and the focus push the first out of a memtable or a cache. */
    uint32_t first = variation_draw(variation, 2) * earliest;
    for (uint32_t others = draw_some(variation, 4); others > 0; others--)
        places[count++] = first + variation_draw(variation, focus - first + 1);
    qsort(places, count, sizeof *places, compare_places);
    return count;
}

void guess_focused(const struct source *source, const struct variation *variation) {
    uint32_t places[FOCUSED_MAX], count = draw_places(source, variation, places);
    for (uint32_t i = 0; i < count; i++) {
        if (i == 0 || places[i] != places[i - 1])
            add_operation(source, variation->tree, places[i]);
    }
    if (variation_draw(variation, 2) == 0)
        variation_pull_levers(variation, 4u << variation_draw(variation, 7));
}

/* --- for a load ------------------------------------------------------------------------------- */

/* Puts each operation into one of so many shares: in turn, by a name, or by its time. */
struct division {
    enum { BY_TURN, BY_KEY, BY_CLIENT, BY_NODE, BY_TIME, BY_COUNT } by;
    uint32_t shares;
    uint64_t salt;
};

static uint32_t share_of(const struct source *source, const struct division *division,
                         uint32_t place) {
    const struct tree *operation = source->operations->children[place];
    if (division->by == BY_TURN)
        return place % division->shares;
    if (division->by == BY_TIME)
        return (uint32_t)((uint64_t)place * division->shares / source->operations->count);
    const char *name = division->by == BY_KEY
                           ? key_at(source, place)
                           : tree_text(operation, division->by == BY_NODE ? "node" : "client");
    return (uint32_t)(hash64_seeded(bytes_of_text(name == NULL ? "" : name), division->salt) %
                      division->shares);
}

struct window {
    uint32_t first, end;
};

/* The whole run, or a half of it, a quarter and so on: up to the focus, around it, or anywhere. */
static struct window draw_window(const struct source *source, const struct variation *variation,
                                 uint32_t focus) {
    uint32_t count = source->operations->count, kind = variation_draw(variation, 4);
    if (kind == 0)
        return (struct window){0, count};
    uint32_t size = 1 + ((count - 1) >> variation_draw(variation, 7));
    size -= variation_draw(variation, 1 + size / 2);
    uint32_t end = kind == 1   ? focus + 1
                   : kind == 2 ? focus + 1 + variation_draw(variation, size + 1)
                               : 1 + variation_draw(variation, count + size);
    return (struct window){end > size ? end - size : 0, end < count ? end : count};
}

/* Of a window, the share of the focus. The more operations go, the further levers are pulled. */
void guess_thin(const struct source *source, const struct variation *variation) {
    uint32_t focus = draw_focus(source, variation);
    struct window window = draw_window(source, variation, focus);
    uint32_t factor = 2, kept = 2u << variation_draw(variation, THIN_DOUBLINGS);
    struct division division = {.by = variation_draw(variation, 3) == 0 ? BY_KEY : BY_TURN};
    division.shares = (window.end - window.first) / (kept + variation_draw(variation, kept)) + 1;
    division.shares += variation_draw(variation, 2);
    division.salt = variation_draw(variation, UINT32_MAX);
    uint32_t share = share_of(source, &division, focus);
    for (uint32_t i = window.first; i < window.end; i++) {
        if (share_of(source, &division, i) == share)
            add_operation(source, variation->tree, i);
    }
    while (factor < source->operations->count / kept && factor < FACTOR_MAX)
        factor *= 2;
    if (variation_draw(variation, 3) > 0)
        variation_pull_levers(variation, factor);
}

void guess_window(const struct source *source, const struct variation *variation) {
    struct window window = draw_window(source, variation, draw_focus(source, variation));
    struct division division = {.by = variation_draw(variation, BY_TIME), .shares = 2};
    division.shares -= window.end - window.first < source->operations->count;
    division.salt = variation_draw(variation, UINT32_MAX);
    for (uint32_t i = window.first; i < window.end; i++) {
        if (share_of(source, &division, i) == 0)
            add_operation(source, variation->tree, i);
    }
}

static void drop_share(const struct source *source, const struct variation *variation) {
    struct division division = {.by = variation_draw(variation, BY_COUNT)};
    division.shares = 2 + variation_draw(variation, 1u << variation_draw(variation, 4));
    division.salt = variation_draw(variation, UINT32_MAX);
    uint32_t gone = variation_draw(variation, division.shares);
    for (uint32_t i = 0; i < source->operations->count; i++) {
        if (share_of(source, &division, i) != gone)
            add_operation(source, variation->tree, i);
    }
}

/* Those that come soon after the last one that stays. A steady load stays steady. */
static void drop_crowded(const struct source *source, const struct variation *variation) {
    const struct tree *operations = source->operations;
    uint64_t first = tree_nanoseconds(operations->children[0], "at"), next = 0;
    uint64_t last = tree_nanoseconds(operations->children[operations->count - 1], "at");
    uint64_t least = (last > first ? last - first : 0) / operations->count / 4;
    least <<= variation_draw(variation, 6);
    least += least * variation_draw(variation, 8) / 8;
    for (uint32_t i = 0; i < operations->count; i++) {
        uint64_t at = tree_nanoseconds(operations->children[i], "at");
        if (at < next)
            continue;
        add_operation(source, variation->tree, i);
        next = at + least;
    }
}

/* Those on a key that their group has had before. A few others go by a clash of hashes. */
static void drop_repeated(const struct source *source, const struct variation *variation) {
    uint32_t places = 256 * source->operations->count;
    bool *seen = calloc(places, sizeof *seen);
    CHECK(seen != NULL);
    for (uint32_t i = 0; i < source->operations->count; i++) {
        const char *client = tree_text(source->operations->children[i], "client");
        uint64_t group = hash64(bytes_of(client, strcspn(client, "0123456789")));
        bool *was_seen = &seen[hash64_seeded(bytes_of_text(key_at(source, i)), group) % places];
        if (!*was_seen)
            add_operation(source, variation->tree, i);
        *was_seen = true;
    }
    free(seen);
}

/* All but the last one, two or three before each fault, and before the end. */
static void drop_between_faults(const struct source *source, const struct variation *variation) {
    const struct tree *operations = source->operations,
                      *faults = tree_find(source->frame, "faults");
    uint32_t kept = 1 + variation_draw(variation, 3), fault = 0;
    for (uint32_t i = 0; i < operations->count; i++) {
        uint64_t at = tree_nanoseconds(operations->children[i], "at");
        while (faults != NULL && fault < faults->count &&
               tree_nanoseconds(faults->children[fault], "at") <= at)
            fault++;
        if (i + kept >= operations->count ||
            (faults != NULL && fault < faults->count &&
             tree_nanoseconds(operations->children[i + kept], "at") >=
                 tree_nanoseconds(faults->children[fault], "at")))
            add_operation(source, variation->tree, i);
    }
}

void guess_most(const struct source *source, const struct variation *variation) {
    static void (*const DROPS[])(const struct source *, const struct variation *) = {
        drop_share,   drop_share,   drop_share,    drop_share,         drop_share,
        drop_crowded, drop_crowded, drop_repeated, drop_between_faults};
    DROPS[variation_draw(variation, sizeof DROPS / sizeof DROPS[0])](source, variation);
}

void guess_all(const struct source *source, const struct variation *variation) {
    for (uint32_t i = 0; i < source->operations->count; i++)
        add_operation(source, variation->tree, i);
}
