#include "engine/data/body.h"

enum { SHARE_SIZE = 24, HEAD_SIZE_MAX = 1 + 3 * VARINT_BYTES_MAX };
_Static_assert(sizeof(struct body_share) == SHARE_SIZE, "a share is stored as it lies in memory");

static bool decode(struct bytes encoded, struct body *body) {
    struct reader from = reader_of(encoded);
    uint8_t type = reader_u8(&from);
    body->type = type == BODY_COUNTER ? BODY_COUNTER : BODY_STRING;
    body->deadline_at.value = reader_varint(&from);
    body->deadline = body->deadline_at.value == 0 ? 0 : reader_varint(&from);
    uint64_t count = reader_varint(&from);
    if (from.failed || type != body->type || count == 0 || count > from.left / SHARE_SIZE)
        return false;
    body->share_count = (size_t)count;
    body->shares = reader_take(&from, body->share_count * SHARE_SIZE).data;
    return reader_finished(&from);
}

bool body_is_valid(struct bytes encoded) {
    struct body body;
    if (!decode(encoded, &body))
        return false;
    for (size_t i = 0; i < body.share_count; i++) {
        struct body_share share = body_share(&body, i);
        if (share.at.value == 0 || (i > 0 && body_share(&body, i - 1).actor >= share.actor))
            return false;
    }
    return !timestamp_is_later(body.deadline_at, body_latest(&body));
}

struct body body_of(struct bytes encoded) {
    struct body body = {0};
    bool is_sound = encoded.size == 0 || decode(encoded, &body);
    CHECK(is_sound);
    return body;
}

struct body_share body_share(const struct body *body, size_t index) {
    struct body_share share;
    CHECK(index < body->share_count);
    memcpy(&share, body->shares + index * SHARE_SIZE, SHARE_SIZE);
    return share;
}

struct body_share body_share_of(const struct body *body, uint64_t actor) {
    for (size_t i = 0; i < body->share_count; i++) {
        if (body_share(body, i).actor == actor)
            return body_share(body, i);
    }
    return (struct body_share){.actor = actor};
}

uint64_t body_sum(const struct body *body) {
    uint64_t sum = 0;
    for (size_t i = 0; i < body->share_count; i++)
        sum += body_share(body, i).sum;
    return sum;
}

struct timestamp body_latest(const struct body *body) {
    struct timestamp latest = {0};
    for (size_t i = 0; i < body->share_count; i++)
        latest = timestamp_later(latest, body_share(body, i).at);
    return latest;
}

/* An actor never uses a timestamp twice. Sums are compared so that any two shares have a join. */
static struct body_share later_share(struct body_share left, struct body_share right) {
    if (left.at.value != right.at.value)
        return left.at.value > right.at.value ? left : right;
    return left.sum > right.sum ? left : right;
}

/* Returns how many it has written. */
static size_t join_shares(const struct body *left, const struct body *right, uint8_t *to) {
    size_t count = 0;
    for (size_t i = 0, j = 0; i < left->share_count || j < right->share_count; count++) {
        bool has_left = i < left->share_count, has_right = j < right->share_count;
        struct body_share ours = has_left ? body_share(left, i) : body_share(right, j);
        struct body_share theirs = has_right ? body_share(right, j) : ours;
        struct body_share next = ours.actor < theirs.actor   ? ours
                                 : ours.actor > theirs.actor ? theirs
                                                             : later_share(ours, theirs);
        memcpy(to + count * SHARE_SIZE, &next, SHARE_SIZE);
        i += has_left && ours.actor == next.actor;
        j += has_right && theirs.actor == next.actor;
    }
    return count;
}

/* At the same timestamp the longer life wins. One less than "no deadline" is the greatest. */
static const struct body *with_later_deadline(const struct body *left, const struct body *right) {
    if (left->deadline_at.value != right->deadline_at.value)
        return left->deadline_at.value > right->deadline_at.value ? left : right;
    return left->deadline - 1 > right->deadline - 1 ? left : right;
}

static struct bytes encode_join(const struct body *left, const struct body *right,
                                struct arena *arena) {
    size_t size_max = HEAD_SIZE_MAX + (left->share_count + right->share_count) * SHARE_SIZE;
    uint8_t *shares = (uint8_t *)arena_allocate(arena, size_max) + HEAD_SIZE_MAX;
    size_t count = join_shares(left, right, shares);
    const struct body *later = with_later_deadline(left, right);
    uint8_t head[HEAD_SIZE_MAX] = {(uint8_t)(left->type > right->type ? left->type : right->type)};
    uint8_t *end = varint_put(head + 1, later->deadline_at.value);
    if (later->deadline_at.value != 0)
        end = varint_put(end, later->deadline);
    size_t head_size = (size_t)(varint_put(end, count) - head);
    memcpy(shares - head_size, head, head_size);
    return bytes_of(shares - head_size, head_size + count * SHARE_SIZE);
}

struct bytes body_join(struct bytes left, struct bytes right, struct arena *arena) {
    if (right.size == 0 || bytes_equal(left, right))
        return left;
    if (left.size == 0)
        return right;
    struct body ours = body_of(left), theirs = body_of(right);
    return encode_join(&ours, &theirs, arena);
}

struct bytes body_with_share(const struct body *body, struct body_share share,
                             struct arena *arena) {
    CHECK(timestamp_is_later(share.at, body_share_of(body, share.actor).at));
    struct body update = {.share_count = 1, .shares = (const uint8_t *)&share};
    return encode_join(body, &update, arena);
}
