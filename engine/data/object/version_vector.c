#include "engine/data/object/causal.h"

static int compare(struct dot left, struct dot right) {
    if (left.actor != right.actor)
        return left.actor < right.actor ? -1 : 1;
    return (left.counter > right.counter) - (left.counter < right.counter);
}

/* The first entry whose actor is not less than `actor`: where it is or belongs. */
static uint32_t position_of(const struct version_vector *vector, uint64_t actor) {
    uint32_t low = 0;
    uint32_t high = vector->count;
    while (low < high) {
        uint32_t middle = (low + high) / 2;
        if (vector->dots[middle].actor < actor)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

/* The first gap that does not end before the dot. */
static uint32_t gap_position_of(const struct version_vector *vector, struct dot dot) {
    uint32_t low = 0;
    uint32_t high = vector->gap_count;
    while (low < high) {
        uint32_t middle = (low + high) / 2;
        struct dot last = {.actor = vector->gaps[middle].actor,
                           .counter = vector->gaps[middle].last};
        if (compare(last, dot) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

void vector_copy(struct version_vector *to, const struct version_vector *from) {
    to->count = from->count;
    to->gap_count = from->gap_count;
    to->reach = from->reach;
    to->latest = from->latest;
    memcpy(to->dots, from->dots, from->count * sizeof from->dots[0]);
    memcpy(to->gaps, from->gaps, from->gap_count * sizeof from->gaps[0]);
}

uint64_t vector_counter(const struct version_vector *vector, uint64_t actor) {
    uint32_t position = position_of(vector, actor);
    bool known = position < vector->count && vector->dots[position].actor == actor;
    return known ? vector->dots[position].counter : 0;
}

bool vector_has_gap(const struct version_vector *vector, struct dot dot) {
    uint32_t position = gap_position_of(vector, dot);
    return position < vector->gap_count && vector->gaps[position].actor == dot.actor &&
           vector->gaps[position].first <= dot.counter;
}

/* --- single writes ---------------------------------------------------------------------------- */

/* Puts `count` gaps in the place of `removed` ones. False when there is no room. */
static bool replace_gaps(struct version_vector *vector, uint32_t at, uint32_t removed,
                         const struct dots *gaps, uint32_t count) {
    if (vector->gap_count - removed + count > VECTOR_GAPS_MAX)
        return false;
    memmove(vector->gaps + at + count, vector->gaps + at + removed,
            (vector->gap_count - at - removed) * sizeof vector->gaps[0]);
    if (count > 0)
        memcpy(vector->gaps + at, gaps, count * sizeof gaps[0]);
    vector->gap_count = vector->gap_count - removed + count;
    return true;
}

/* Closes the gaps between first and last, and leaves one below `first` where nothing is known. */
static bool close_gaps(struct version_vector *vector, struct dots added, uint64_t known) {
    struct dots rest[2];
    uint32_t count = 0;
    uint32_t at = gap_position_of(vector, (struct dot){added.actor, added.first});
    uint32_t end = at;
    while (end < vector->gap_count && vector->gaps[end].actor == added.actor &&
           vector->gaps[end].first <= added.last)
        end++;
    if (at < end && vector->gaps[at].first < added.first)
        rest[count++] = (struct dots){added.actor, vector->gaps[at].first, added.first - 1};
    if (at < end && vector->gaps[end - 1].last > added.last)
        rest[count++] = (struct dots){added.actor, added.last + 1, vector->gaps[end - 1].last};
    if (added.first - 1 > known)
        rest[count++] = (struct dots){added.actor, known + 1, added.first - 1};
    return replace_gaps(vector, at, end - at, rest, count);
}

bool vector_add(struct version_vector *vector, struct dots added) {
    CHECK(0 < added.first && added.first <= added.last);
    uint32_t position = position_of(vector, added.actor);
    struct dot *entry = &vector->dots[position];
    bool is_known = position < vector->count && entry->actor == added.actor;
    if ((!is_known && vector->count == VECTOR_ENTRIES_MAX) ||
        !close_gaps(vector, added, is_known ? entry->counter : 0))
        return false;
    if (!is_known) {
        memmove(entry + 1, entry, (vector->count - position) * sizeof *entry);
        *entry = (struct dot){.actor = added.actor};
        vector->count++;
    }
    if (entry->counter < added.last)
        entry->counter = added.last;
    return true;
}

bool vector_raise(struct version_vector *vector, struct dot dot) {
    uint64_t known = vector_counter(vector, dot.actor);
    uint64_t first = known < dot.counter ? known + 1 : dot.counter;
    return vector_add(vector, (struct dots){dot.actor, first, dot.counter});
}

/* The greatest dot of its actor goes, and with it the gap right below: a gap has something above
 * it. */
static void lower(struct version_vector *vector, uint32_t position) {
    struct dot *entry = &vector->dots[position];
    entry->counter--;
    if (entry->counter > 0 && vector_has_gap(vector, *entry)) {
        uint32_t at = gap_position_of(vector, *entry);
        entry->counter = vector->gaps[at].first - 1;
        (void)replace_gaps(vector, at, 1, NULL, 0);
    }
    if (entry->counter > 0)
        return;
    vector->count--;
    memmove(entry, entry + 1, (vector->count - position) * sizeof *entry);
}

bool vector_remove(struct version_vector *vector, struct dot dot) {
    CHECK(vector_covers(vector, dot));
    uint32_t position = position_of(vector, dot.actor);
    if (vector->dots[position].counter == dot.counter) {
        lower(vector, position);
        return true;
    }
    struct dots gap = {dot.actor, dot.counter, dot.counter};
    uint32_t at = gap_position_of(vector, dot);
    uint32_t end = at;
    if (end < vector->gap_count && vector->gaps[end].actor == dot.actor &&
        vector->gaps[end].first == dot.counter + 1)
        gap.last = vector->gaps[end++].last;
    if (at > 0 && vector->gaps[at - 1].actor == dot.actor &&
        vector->gaps[at - 1].last == dot.counter - 1)
        gap.first = vector->gaps[--at].first;
    return replace_gaps(vector, at, end - at, &gap, 1);
}

/* The first of two neighbours of one actor: of the actor that has the most. */
static uint32_t oldest_neighbours(const struct version_vector *vector) {
    uint32_t found = vector->gap_count;
    uint32_t most = 1;
    uint32_t begin = 0;
    for (uint32_t i = 0; i < vector->gap_count; i++) {
        if (vector->gaps[i].actor != vector->gaps[begin].actor)
            begin = i;
        if (i - begin + 1 > most) {
            most = i - begin + 1;
            found = begin;
        }
    }
    return found;
}

void vector_shorten(struct version_vector *vector, uint32_t gaps_max) {
    while (vector->gap_count > gaps_max) {
        uint32_t at = oldest_neighbours(vector);
        if (at == vector->gap_count)
            return;
        struct dots both = vector->gaps[at];
        both.last = vector->gaps[at + 1].last;
        (void)replace_gaps(vector, at, 2, &both, 1);
    }
}

/* --- joining ---------------------------------------------------------------------------------- */

/* How many actors the two know together. */
static uint32_t count_joined(const struct version_vector *left,
                             const struct version_vector *right) {
    uint32_t i = 0;
    uint32_t j = 0;
    uint32_t shared = 0;
    while (i < left->count && j < right->count) {
        uint64_t ours = left->dots[i].actor;
        uint64_t theirs = right->dots[j].actor;
        shared += ours == theirs;
        i += ours <= theirs;
        j += theirs <= ours;
    }
    return left->count + right->count - shared;
}

/* Goes through what a side lacks of one actor: its gaps, and after them all above its counter. */
struct lacking {
    const struct version_vector *vector;
    uint32_t gap;
    struct dots above;
};

static struct lacking lacking_of(const struct version_vector *vector, uint64_t actor) {
    uint64_t counter = vector_counter(vector, actor);
    return (struct lacking){.vector = vector,
                            .gap = gap_position_of(vector, (struct dot){actor, 0}),
                            .above = {actor, counter + (counter < UINT64_MAX), UINT64_MAX}};
}

static struct dots lacking_now(const struct lacking *lacking) {
    const struct version_vector *vector = lacking->vector;
    bool is_gap = lacking->gap < vector->gap_count &&
                  vector->gaps[lacking->gap].actor == lacking->above.actor;
    return is_gap ? vector->gaps[lacking->gap] : lacking->above;
}

/* Appends the gaps of one actor that neither side closes. False when there are too many. */
static bool join_gaps_of(struct lacking left, struct lacking right, struct dots *gaps,
                         uint32_t *count) {
    for (;;) {
        struct dots ours = lacking_now(&left);
        struct dots theirs = lacking_now(&right);
        struct dots both = {.actor = ours.actor,
                            .first = ours.first > theirs.first ? ours.first : theirs.first,
                            .last = ours.last < theirs.last ? ours.last : theirs.last};
        if (both.last == UINT64_MAX)
            return true;
        left.gap += ours.last == both.last;
        right.gap += theirs.last == both.last;
        if (both.first > both.last)
            continue;
        if (*count == VECTOR_GAPS_MAX)
            return false;
        gaps[(*count)++] = both;
    }
}

/* The gaps of the union. False when there are too many. */
static bool join_gaps(const struct version_vector *left, const struct version_vector *right,
                      struct dots gaps[VECTOR_GAPS_MAX], uint32_t *count) {
    uint32_t i = 0;
    uint32_t j = 0;
    *count = 0;
    while (i < left->gap_count || j < right->gap_count) {
        bool is_left = j == right->gap_count ||
                       (i < left->gap_count && left->gaps[i].actor <= right->gaps[j].actor);
        uint64_t actor = is_left ? left->gaps[i].actor : right->gaps[j].actor;
        if (!join_gaps_of(lacking_of(left, actor), lacking_of(right, actor), gaps, count))
            return false;
        while (i < left->gap_count && left->gaps[i].actor == actor)
            i++;
        while (j < right->gap_count && right->gaps[j].actor == actor)
            j++;
    }
    return true;
}

bool vector_join(struct version_vector *vector, const struct version_vector *other) {
    uint32_t joined = count_joined(vector, other);
    if (joined > VECTOR_ENTRIES_MAX)
        return false;
    if (vector->gap_count + other->gap_count > 0) {
        struct dots gaps[VECTOR_GAPS_MAX];
        uint32_t gap_count;
        if (!join_gaps(vector, other, gaps, &gap_count))
            return false;
        memcpy(vector->gaps, gaps, gap_count * sizeof gaps[0]);
        vector->gap_count = gap_count;
    }
    /* Filled from the back, so that no entry is overwritten before it was read. */
    uint32_t i = vector->count;
    uint32_t j = other->count;
    for (uint32_t to = joined; j > 0; to--) {
        struct dot theirs = other->dots[j - 1];
        if (i > 0 && vector->dots[i - 1].actor >= theirs.actor) {
            struct dot ours = vector->dots[--i];
            if (ours.actor == theirs.actor) {
                j--;
                if (ours.counter < theirs.counter)
                    ours.counter = theirs.counter;
            }
            vector->dots[to - 1] = ours;
        } else {
            vector->dots[to - 1] = theirs;
            j--;
        }
    }
    vector->count = joined;
    return true;
}

static bool covers_any(const struct version_vector *vector, struct dots dots) {
    uint64_t counter = vector_counter(vector, dots.actor);
    uint64_t last = dots.last < counter ? dots.last : counter;
    if (dots.first > last)
        return false;
    uint32_t position = gap_position_of(vector, (struct dot){dots.actor, dots.first});
    return position == vector->gap_count || vector->gaps[position].actor != dots.actor ||
           vector->gaps[position].first > dots.first || vector->gaps[position].last < last;
}

bool vector_descends(const struct version_vector *left, const struct version_vector *right) {
    uint32_t i = 0;
    for (uint32_t j = 0; j < right->count; j++) {
        while (i < left->count && left->dots[i].actor < right->dots[j].actor)
            i++;
        if (i == left->count || left->dots[i].actor != right->dots[j].actor ||
            left->dots[i].counter < right->dots[j].counter)
            return false;
    }
    for (uint32_t gap = 0; gap < left->gap_count; gap++) {
        if (covers_any(right, left->gaps[gap]))
            return false;
    }
    return true;
}
