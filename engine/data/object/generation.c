#include "engine/data/object/generation.h"

#include <stdckdint.h>

#include "engine/data/object/body.h"

/* --- integers --------------------------------------------------------------------------------- */

bool counter_parse(struct bytes text, int64_t *number) {
    size_t first = text.size > 0 && text.data[0] == '-';
    if (text.size == first || text.size - first >= COUNTER_DIGITS_MAX ||
        (text.data[first] == '0' && text.size > 1))
        return false;
    uint64_t magnitude = 0;
    for (size_t i = first; i < text.size; i++) {
        if (text.data[i] < '0' || text.data[i] > '9')
            return false;
        magnitude = magnitude * 10 + (uint64_t)(text.data[i] - '0');
    }
    if (magnitude > (uint64_t)INT64_MAX + first)
        return false;
    *number = (int64_t)(first ? 0 - magnitude : magnitude);
    return true;
}

static struct bytes format_counter(uint64_t sum, uint8_t digits[COUNTER_DIGITS_MAX]) {
    bool is_negative = sum > INT64_MAX;
    uint64_t magnitude = is_negative ? 0 - sum : sum;
    size_t first = COUNTER_DIGITS_MAX;
    do {
        digits[--first] = (uint8_t)('0' + magnitude % 10);
        magnitude /= 10;
    } while (magnitude > 0);
    if (is_negative)
        digits[--first] = '-';
    return bytes_of(digits + first, COUNTER_DIGITS_MAX - first);
}

/* --- what is shown ---------------------------------------------------------------------------- */

uint64_t sibling_deadline(const struct sibling *sibling) {
    if (sibling->body.size == 0)
        return sibling->expires_at_milliseconds;
    struct body body = body_of(sibling->body);
    return body.deadline_at.value != 0 ? body.deadline : sibling->expires_at_milliseconds;
}

bool sibling_has_expired(const struct sibling *sibling, struct wall_time now) {
    uint64_t deadline = sibling_deadline(sibling);
    return deadline != DEADLINE_NONE && now.milliseconds > deadline;
}

bool sibling_lives(const struct sibling *sibling, struct wall_time now) {
    return (sibling->flags & (SIBLING_TOMBSTONE | SIBLING_OVERTAKEN | SIBLING_SHED)) == 0 &&
           !sibling_has_expired(sibling, now);
}

static bool is_counter(const struct sibling *sibling) {
    return sibling->body.size > 0 && body_of(sibling->body).type == BODY_COUNTER;
}

static uint64_t sum_of(const struct sibling *sibling) {
    struct body body = body_of(sibling->body);
    return body_sum(&body);
}

/* A string that is no integer is shown as it is. */
static struct bytes value_plus(const struct sibling *sibling, uint64_t added,
                               uint8_t digits[COUNTER_DIGITS_MAX]) {
    int64_t base = 0;
    if (!is_counter(sibling) && (added == 0 || !counter_parse(sibling->value, &base)))
        return sibling->value;
    return format_counter((uint64_t)base + added, digits);
}

struct bytes sibling_value(const struct sibling *sibling, uint8_t digits[COUNTER_DIGITS_MAX]) {
    return value_plus(sibling, sum_of(sibling), digits);
}

static uint64_t later_deadline(uint64_t left, uint64_t right) {
    if (left == DEADLINE_NONE || right == DEADLINE_NONE)
        return DEADLINE_NONE;
    return left > right ? left : right;
}

/* The live generations of an object, taken together. */
struct survey {
    const struct sibling *winner; /* the newest string, or else the newest counter */
    uint32_t strings;
    uint64_t added;           /* the sums of the winner and of all counters */
    uint64_t winner_deadline; /* the latest of the same */
    uint64_t deadline;        /* the latest of all */
};

static bool outranks(const struct sibling *sibling, const struct sibling *other) {
    if (is_counter(sibling) != is_counter(other))
        return is_counter(other);
    return sibling_is_older(other, sibling);
}

static struct survey survey_of(const struct object *object, struct wall_time now) {
    struct survey survey = {.winner_deadline = 1, .deadline = 1};
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        if (sibling_lives(sibling, now) && (!survey.winner || outranks(sibling, survey.winner)))
            survey.winner = sibling;
    }
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        if (!sibling_lives(sibling, now))
            continue;
        uint64_t deadline = sibling_deadline(sibling);
        survey.deadline = later_deadline(survey.deadline, deadline);
        survey.strings += !is_counter(sibling);
        if (sibling == survey.winner || is_counter(sibling)) {
            survey.added += sum_of(sibling);
            survey.winner_deadline = later_deadline(survey.winner_deadline, deadline);
        }
    }
    return survey;
}

void object_view(const struct object *object, struct wall_time now, struct key_view *view) {
    struct survey survey = survey_of(object, now);
    *view = (struct key_view){0};
    if (survey.winner == NULL)
        return;
    view->value_count = survey.strings > 0 ? survey.strings : 1;
    view->value = value_plus(survey.winner, survey.added, view->digits);
    view->type = sibling_type(survey.winner);
    view->deadline = survey.deadline;
}

bool object_exists(const struct object *object, struct wall_time now) {
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        if (sibling_lives(&object->siblings[i], now))
            return true;
    }
    return false;
}

static void present_siblings(struct object *object, struct wall_time now, struct arena *arena) {
    struct survey survey = survey_of(object, now);
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        struct sibling *sibling = &object->siblings[i];
        bool is_winner = sibling == survey.winner;
        if (is_winner || (sibling_lives(sibling, now) && !is_counter(sibling))) {
            uint64_t added = is_winner ? survey.added : sum_of(sibling);
            if (added != 0 || is_counter(sibling))
                sibling->value =
                    value_plus(sibling, added, arena_allocate(arena, COUNTER_DIGITS_MAX));
            sibling->expires_at_milliseconds =
                is_winner ? survey.winner_deadline : sibling_deadline(sibling);
        } else {
            sibling->flags = sibling_flags_as_tombstone(sibling);
            sibling->value = (struct bytes){0};
            sibling->expires_at_milliseconds = DEADLINE_NONE;
        }
        sibling->body = (struct bytes){0};
    }
}

void object_present(struct object *object, struct wall_time now, struct arena *arena) {
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        if (!sibling_is_plain(&object->siblings[i])) {
            present_siblings(object, now, arena);
            return;
        }
    }
}

/* --- updates ---------------------------------------------------------------------------------- */

/* The share that the next update goes into. Shares of version 7 are folded only behind a window,
 * so the first one beside them ends at once. */
static struct body_share open_share(const struct updater *updater, const struct body *body) {
    struct body_share share = body_share_of(body, updater->actor);
    bool needs_window = updater->window_milliseconds != 0 || body->has_windows;
    if (!needs_window || !timestamp_is_later(updater->at, share.until))
        return share;
    bool is_first = body->share_count > 0 && !body->has_windows;
    uint64_t length = is_first ? 0 : updater->window_milliseconds << TIMESTAMP_LOGICAL_BITS;
    uint64_t left = UINT64_MAX - updater->at.value;
    return (struct body_share){.actor = updater->actor,
                               .until = {updater->at.value + (length < left ? length : left)}};
}

/* Stores the body with this actor's share moved on, and with old shares folded. */
static void record(struct updater *updater, struct sibling *sibling, const struct body *body,
                   uint64_t delta) {
    struct body_share share = open_share(updater, body);
    share.at = updater->at;
    share.sum += delta;
    struct bytes updated = body_with_share(body, share, updater->arena);
    sibling->body = body_fold(updated, updater->known, updater->arena);
    updater->has_folded |= sibling->body.data != updated.data;
    for (uint32_t i = 0; i < updater->object->sibling_count; i++) {
        if (siblings_are_twins(&updater->object->siblings[i], sibling))
            updater->object->siblings[i].body = sibling->body;
    }
}

static enum update_status finish(struct updater *updater) {
    updater->last = (struct dot){.actor = updater->actor, .counter = updater->at.value};
    updater->at.value++;
    return UPDATE_DONE;
}

/* The new counter supersedes what a reader would have seen: tombstones and expired generations. It
 * inherits their reach, so it hides what they hid. It is not blind, so that it does not hide a
 * counter that another owner founds meanwhile. */
static enum update_status found_counter(struct updater *updater, int64_t delta) {
    struct object *object = updater->object;
    struct object seen;
    vector_copy(&seen.vector, &object->vector);
    seen.sibling_count = object->sibling_count;
    memcpy(seen.siblings, object->siblings, object->sibling_count * sizeof seen.siblings[0]);
    object_leave_out_overtaken(&seen);
    struct object_write write = {.counter = updater->counter, .at = updater->at};
    if (object_write(object, updater->actor, &seen.vector, &write, &updater->minted) != OBJECT_OK)
        return UPDATE_FULL;
    object_settle(object);
    size_t index = (size_t)(object_sibling(object, updater->minted) - object->siblings);
    record(updater, &object->siblings[index], &(struct body){.type = BODY_COUNTER},
           (uint64_t)delta);
    return finish(updater);
}

/* Only a broken clock or a lying peer leaves no later timestamp. */
static bool has_time_left(const struct updater *updater) {
    return updater->at.value != UINT64_MAX &&
           timestamp_is_later(updater->at, object_last_change(updater->object));
}

enum update_status updater_increment(struct updater *updater, int64_t delta, int64_t *sum) {
    struct object *object = updater->object;
    struct survey survey = survey_of(object, updater->now);
    if (!has_time_left(updater))
        return UPDATE_FULL;
    *sum = delta;
    if (survey.winner == NULL)
        return found_counter(updater, delta);
    uint8_t digits[COUNTER_DIGITS_MAX];
    int64_t shown;
    if (!counter_parse(value_plus(survey.winner, survey.added, digits), &shown))
        return UPDATE_NOT_INTEGER;
    if (ckd_add(sum, shown, delta))
        return UPDATE_OVERFLOW;
    struct body body = body_of(survey.winner->body);
    record(updater, &object->siblings[survey.winner - object->siblings], &body, (uint64_t)delta);
    return finish(updater);
}

enum update_status updater_set_deadline(struct updater *updater, uint64_t deadline) {
    struct object *object = updater->object;
    if (!object_exists(object, updater->now))
        return UPDATE_ABSENT;
    if (!has_time_left(updater))
        return UPDATE_FULL;
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        struct sibling *sibling = &object->siblings[i];
        struct body body = body_of(sibling->body);
        if (!sibling_lives(sibling, updater->now) || body.deadline_at.value == updater->at.value)
            continue;
        body.deadline_at = updater->at;
        body.deadline = deadline;
        record(updater, sibling, &body, 0);
    }
    return finish(updater);
}
