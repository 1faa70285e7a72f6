#include "engine/data/object/object.h"

#include "engine/base/hash.h"
#include "engine/data/object/dot_order.h"
#include "engine/data/object/full_key.h"
#include "engine/data/object/generation.h"
#include "engine/data/object/object_shed.h"

/* Ranks siblings with one timestamp. Hidden ones come first, so that a tie which an earlier release
 * decided by dot stays decided. */
static int tie_rank(const struct sibling *sibling) {
    if ((sibling->flags & SIBLING_OVERTAKEN) != 0)
        return 0;
    if ((sibling->flags & SIBLING_BLIND) == 0)
        return 3;
    return (sibling->flags & SIBLING_TOMBSTONE) != 0 ? 1 : 2;
}

/* A hash says nothing of the order of values, so what is shed comes first. */
static int compare_contents(const struct sibling *left, const struct sibling *right) {
    if (sibling_is_shed(left) != sibling_is_shed(right))
        return sibling_is_shed(left) ? -1 : 1;
    int order = bytes_compare(left->value, right->value);
    uint64_t ours = left->expires_at_milliseconds, theirs = right->expires_at_milliseconds;
    return order != 0 ? order : (ours > theirs) - (ours < theirs);
}

/* The total order in which blind writes supersede and winners win. A blind write that two owners
 * have minted has two dots. Values are compared first, so that no rival sorts between them. */
static bool is_older(const struct sibling *left, const struct sibling *right) {
    if (left->at.value != right->at.value)
        return left->at.value < right->at.value;
    int order = tie_rank(left) - tie_rank(right);
    if (order == 0 && (left->flags & (SIBLING_BLIND | SIBLING_OVERTAKEN)) == SIBLING_BLIND)
        order = compare_contents(left, right);
    return (order != 0 ? order : dot_compare(left->dot, right->dot)) < 0;
}

bool sibling_is_older(const struct sibling *left, const struct sibling *right) {
    return is_older(left, right);
}

void object_clear(struct object *object) {
    vector_clear(&object->vector);
    object->sibling_count = 0;
}

bool object_is_empty(const struct object *object) {
    return object->vector.count == 0;
}

static struct sibling sibling_of(const struct object_write *write, struct dot dot) {
    return (struct sibling){.dot = dot,
                            .at = write->at,
                            .flags = (uint8_t)((write->tombstone ? SIBLING_TOMBSTONE : 0) |
                                               (write->blind ? SIBLING_BLIND : 0)),
                            .expires_at_milliseconds = write->tombstone ? 0 : write->deadline,
                            .value = write->tombstone ? (struct bytes){0} : write->value};
}

static bool is_copy(const struct sibling *sibling, const struct object_write *write) {
    struct sibling written = sibling_of(write, sibling->dot);
    return sibling->at.value == write->at.value &&
           ((sibling->flags & SIBLING_BLIND) != 0) == write->blind &&
           ((sibling->flags & SIBLING_TOMBSTONE) != 0) == write->tombstone &&
           (write->tombstone || (siblings_share_value(sibling, &written) &&
                                 sibling->expires_at_milliseconds == write->deadline));
}

/* A copy that is minted late leaves the first one beside it, so that replicas can tell it from a
 * new write. */
static bool write_supersedes(const struct object_write *write, struct dot dot,
                             const struct version_vector *context, const struct sibling *sibling) {
    struct sibling written = sibling_of(write, dot);
    return write->blind ? is_older(sibling, &written) && !is_copy(sibling, write)
                        : context != NULL && vector_covers(context, sibling->dot);
}

/* Adds the write's own dot to the vector. False, and nothing changes, when there is no room. */
static bool mint_dot(struct version_vector *vector, uint64_t actor, uint64_t counter_least,
                     struct dot *dot) {
    uint64_t counter = vector_counter(vector, actor);
    if (counter == UINT64_MAX)
        return false;
    counter = counter + 1 > counter_least ? counter + 1 : counter_least;
    *dot = (struct dot){.actor = actor, .counter = counter};
    return vector_raise(vector, *dot);
}

static void insert_sibling(struct object *object, const struct sibling *sibling) {
    CHECK(object->sibling_count < OBJECT_SIBLINGS_MAX);
    uint32_t position = object->sibling_count++;
    while (position > 0 && dot_compare(object->siblings[position - 1].dot, sibling->dot) > 0) {
        object->siblings[position] = object->siblings[position - 1];
        position--;
    }
    object->siblings[position] = *sibling;
}

struct timestamp sibling_reach(const struct sibling *sibling) {
    return (sibling->flags & SIBLING_BLIND) != 0 ? sibling->at : sibling->reach;
}

/* It ends before the write itself: so of two writes each never reaches the other. */
static struct timestamp limit_reach(struct timestamp reach, const struct object_write *write) {
    if (write->blind || write->at.value == 0)
        return (struct timestamp){0};
    return timestamp_earlier(reach, (struct timestamp){write->at.value - 1});
}

/* Whether a write may leave this many beside it. */
static bool leaves_few(const struct object *object, const struct object_write *write,
                       struct dot dot, const struct version_vector *context, bool with_overtaken) {
    uint32_t kept = 0;
    size_t bytes = write->tombstone ? 0 : write->value.size;
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        bool counts = with_overtaken || (sibling->flags & SIBLING_OVERTAKEN) == 0;
        if (!counts || write_supersedes(write, dot, context, sibling))
            continue;
        kept++;
        bytes += sibling->value.size;
    }
    uint32_t parts = replicas_sized_for(write->replicas);
    return (kept + 1) * parts <= OBJECT_SIBLINGS_MAX &&
           (kept == 0 || bytes * parts <= OBJECT_VALUES_MAX);
}

static enum object_status write_beside(struct object *object, uint64_t actor,
                                       const struct version_vector *context,
                                       const struct object_write *write, struct dot *dot) {
    struct version_vector next;
    struct dot minted;
    vector_copy(&next, &object->vector);
    if ((context != NULL && !vector_join(&next, context)) ||
        !mint_dot(&next, actor, write->counter, &minted))
        return OBJECT_FULL;
    if (!leaves_few(object, write, minted, context, false))
        return OBJECT_FULL;
    bool keeps_overtaken = leaves_few(object, write, minted, context, true);
    struct timestamp reach = context == NULL ? (struct timestamp){0} : context->reach;
    struct sibling written = sibling_of(write, minted);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        if (sibling->body.size > 0 && siblings_are_twins(sibling, &written))
            written.body = sibling->body;
        bool may_stay = keeps_overtaken || (sibling->flags & SIBLING_OVERTAKEN) == 0;
        if (may_stay && !write_supersedes(write, minted, context, sibling))
            object->siblings[kept++] = *sibling;
        else
            reach = timestamp_later(reach, sibling_reach(sibling));
    }
    object->sibling_count = kept;
    vector_copy(&object->vector, &next);
    written.reach = limit_reach(reach, write);
    insert_sibling(object, &written);
    *dot = minted;
    return OBJECT_OK;
}

enum object_status object_write(struct object *object, uint64_t actor,
                                const struct version_vector *context,
                                const struct object_write *write, struct dot *dot) {
    if (!write->blind || context != NULL || !object_is_older_than(object, write->at))
        return write_beside(object, actor, context, write, dot);
    if (!mint_dot(&object->vector, actor, write->counter, dot))
        return OBJECT_FULL;
    object->siblings[0] = sibling_of(write, *dot);
    object->sibling_count = 1;
    return OBJECT_OK;
}

enum { MERGED_MAX = 2 * OBJECT_SIBLINGS_MAX };

/* Of two siblings with one dot: the later one, or else the deleted one, or else the hidden one. */
static const struct sibling *copy_that_counts(const struct sibling *left,
                                              const struct sibling *right) {
    if (left->at.value != right->at.value)
        return timestamp_is_later(left->at, right->at) ? left : right;
    return (right->flags & SIBLING_OVERTAKEN) == 0 || sibling_is_hidden_tombstone(left) ? left
                                                                                        : right;
}

/* Collects what survives of both sides, in order; returns how many. */
static uint32_t merge_siblings(const struct object *left, const struct object *right,
                               struct sibling merged[MERGED_MAX]) {
    struct coverage known_left = {.vector = &left->vector};
    struct coverage known_right = {.vector = &right->vector};
    uint32_t i = 0;
    uint32_t j = 0;
    uint32_t count = 0;
    while (i < left->sibling_count || j < right->sibling_count) {
        int order = i == left->sibling_count ? 1
                    : j == right->sibling_count
                        ? -1
                        : dot_compare(left->siblings[i].dot, right->siblings[j].dot);
        const struct sibling *sibling = order <= 0 ? &left->siblings[i] : &right->siblings[j];
        if (order == 0)
            sibling = copy_that_counts(sibling, &right->siblings[j]);
        bool superseded = order < 0   ? covers_next(&known_right, sibling->dot)
                          : order > 0 ? covers_next(&known_left, sibling->dot)
                                      : false;
        i += order <= 0;
        j += order >= 0;
        if (!superseded)
            merged[count++] = *sibling;
    }
    return count;
}

/* Supersedes the oldest siblings until the rest may stay. What is left depends only on what there
 * was, so replicas that merge in different orders come to the same. */
static uint32_t drop_surplus(struct sibling merged[MERGED_MAX], uint32_t count) {
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < count; i++)
        bytes += merged[i].value.size;
    while (count > OBJECT_SIBLINGS_MAX || (count > 1 && bytes > OBJECT_VALUES_MAX)) {
        uint32_t oldest = 0;
        for (uint32_t i = 1; i < count; i++) {
            if (is_older(&merged[i], &merged[oldest]))
                oldest = i;
        }
        bytes -= merged[oldest].value.size;
        count--;
        memmove(merged + oldest, merged + oldest + 1, (count - oldest) * sizeof merged[0]);
    }
    return count;
}

static bool has_bodies(const struct object *object) {
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        if (object->siblings[i].body.size > 0)
            return true;
    }
    return false;
}

enum object_status object_merge(struct object *object, const struct object *other,
                                struct arena *arena) {
    struct sibling merged[MERGED_MAX];
    uint32_t count = drop_surplus(merged, merge_siblings(object, other, merged));
    if (!vector_join(&object->vector, &other->vector))
        return OBJECT_FULL;
    object_give_values(object, merged, count);
    object_give_values(other, merged, count);
    /* Superseded siblings give theirs too: one twin may have superseded the other. */
    if (has_bodies(object))
        object_give_bodies(object, merged, count, arena);
    if (has_bodies(other))
        object_give_bodies(other, merged, count, arena);
    memcpy(object->siblings, merged, count * sizeof merged[0]);
    object->sibling_count = count;
    return OBJECT_OK;
}

const struct sibling *object_sibling(const struct object *object, struct dot dot) {
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        if (dot_compare(object->siblings[i].dot, dot) == 0)
            return &object->siblings[i];
    }
    return NULL;
}

struct timestamp object_latest(const struct object *object) {
    struct timestamp latest = {0};
    for (uint32_t i = 0; i < object->sibling_count; i++)
        latest = timestamp_later(latest, object->siblings[i].at);
    return latest;
}

struct timestamp object_newer_than(const struct object *object, const struct object_write *write) {
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        struct timestamp to_pass = write->blind ? sibling->at : sibling_reach(sibling);
        if (!timestamp_is_later(write->at, to_pass) && !is_copy(sibling, write))
            return object_latest(object);
    }
    return (struct timestamp){0};
}

/* Those of actors that have been left out. */
static void leave_out_gaps(struct version_vector *vector) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < vector->gap_count; i++) {
        if (vector_counter(vector, vector->gaps[i].actor) > 0)
            vector->gaps[kept++] = vector->gaps[i];
    }
    vector->gap_count = kept;
}

void object_fold(struct object *object, uint64_t actor, struct timestamp known) {
    struct version_vector *vector = &object->vector;
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        if (timestamp_is_later(object->siblings[i].at, known))
            return;
    }
    uint32_t kept = 0;
    uint32_t at = 0;
    for (uint32_t i = 0; i < vector->count; i++) {
        while (at < object->sibling_count && object->siblings[at].dot.actor < vector->dots[i].actor)
            at++;
        bool has_sibling =
            at < object->sibling_count && object->siblings[at].dot.actor == vector->dots[i].actor;
        if (has_sibling || vector->dots[i].actor == actor)
            vector->dots[kept++] = vector->dots[i];
    }
    vector->count = kept;
    leave_out_gaps(vector);
}

static bool has_sibling_of(const struct object *object, uint64_t actor) {
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        if (object->siblings[i].dot.actor == actor)
            return true;
    }
    return false;
}

void object_leave_out_oldest(struct object *object, const struct object *beside,
                             const struct version_vector *lasting, uint32_t left) {
    struct version_vector *vector = &object->vector;
    uint32_t surplus = vector->count > left ? vector->count - left : 0;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < vector->count; i++) {
        uint64_t actor = vector->dots[i].actor;
        bool stays = surplus == 0 || vector_counter(lasting, actor) > 0 ||
                     has_sibling_of(object, actor) ||
                     (beside != NULL && has_sibling_of(beside, actor));
        if (stays)
            vector->dots[kept++] = vector->dots[i];
        else
            surplus--;
    }
    vector->count = kept;
    leave_out_gaps(vector);
}

bool object_is_forgettable(const struct sibling *sibling, struct timestamp horizon) {
    return (sibling->flags & (SIBLING_TOMBSTONE | SIBLING_OVERTAKEN)) != 0 &&
           !timestamp_is_later(sibling->at, horizon);
}

bool object_was_lost(const struct object *object, const struct object *other,
                     struct timestamp known) {
    if (timestamp_is_later(object_latest(object), known))
        return false;
    for (uint32_t i = 0; i < other->sibling_count; i++) {
        struct dot dot = other->siblings[i].dot;
        if (vector_covers(&object->vector, dot) && object_sibling(object, dot) == NULL)
            return true;
    }
    return false;
}

static bool is_overruled(const struct sibling *sibling, const struct object *other,
                         struct timestamp known) {
    return sibling->at.value <= known.value && !vector_covers(&other->vector, sibling->dot) &&
           (sibling->body.size == 0 || object_twin(other, sibling) == NULL);
}

bool object_would_drop_live(const struct object *object, const struct object *other,
                            struct timestamp known, struct wall_time now) {
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        if (is_overruled(sibling, other, known) && sibling_lives(sibling, now))
            return !object_was_lost(object, other, known);
    }
    return false;
}

void object_drop_superseded(struct object *object, const struct object *other,
                            struct timestamp known) {
    if (object_was_lost(object, other, known))
        return;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        if (!is_overruled(sibling, other, known))
            object->siblings[kept++] = *sibling;
    }
    object->sibling_count = kept;
}

uint64_t object_digest(const struct object *object, struct bytes key) {
    return object_digest_hashed(object, full_key_hash(key));
}

uint64_t object_digest_hashed(const struct object *object, uint64_t key_hash) {
    if (object->sibling_count == 0)
        return 0;
    /* Each part is hashed with the digest of those before it, so neither order nor length can be
     * confused. */
    const struct version_vector *vector = &object->vector;
    uint64_t digest =
        hash64_seeded(bytes_of(vector->dots, vector->count * sizeof(struct dot)), key_hash);
    if (vector->gap_count > 0)
        digest =
            hash64_seeded(bytes_of(vector->gaps, vector->gap_count * sizeof(struct dots)), digest);
    struct stamp {
        struct dot dot;
        struct timestamp at;
        uint64_t overtaken;
    } stamps[OBJECT_SIBLINGS_MAX];
    for (uint32_t i = 0; i < object->sibling_count; i++)
        stamps[i] = (struct stamp){.dot = object->siblings[i].dot,
                                   .at = object->siblings[i].at,
                                   .overtaken = object->siblings[i].flags & SIBLING_OVERTAKEN};
    digest = hash64_seeded(bytes_of(stamps, object->sibling_count * sizeof stamps[0]), digest);
    if (has_bodies(object))
        digest = object_digest_bodies(object, digest);
    return digest == 0 ? 1 : digest;
}

static bool is_shown(const struct sibling *sibling) {
    return (sibling->flags & (SIBLING_TOMBSTONE | SIBLING_OVERTAKEN)) == 0;
}

const struct sibling *object_winner(const struct object *object) {
    const struct sibling *greatest = NULL;
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        bool is_live = is_shown(sibling);
        if (is_live && (greatest == NULL || is_older(greatest, sibling)))
            greatest = sibling;
    }
    return greatest;
}

uint32_t object_live_count(const struct object *object) {
    uint32_t live = 0;
    for (uint32_t i = 0; i < object->sibling_count; i++)
        live += is_shown(&object->siblings[i]);
    return live;
}

struct timestamp object_newest_value(const struct object *object) {
    struct timestamp newest = {0};
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        if (is_shown(&object->siblings[i]))
            newest = timestamp_later(newest, object->siblings[i].at);
    }
    return newest;
}
