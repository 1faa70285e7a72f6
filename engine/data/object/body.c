#include "engine/data/object/body.h"

enum { TYPE_HAS_WINDOWS = 0x80 };
enum { HEAD_SIZE_MAX = 1 + 4 * VARINT_BYTES_MAX + sizeof(uint64_t) };
static_assert(sizeof(struct body_share) == 32, "a share is stored as it lies in memory");

static size_t share_size(bool has_windows) {
    return has_windows ? sizeof(struct body_share) : offsetof(struct body_share, until);
}

/* A base covers the share from this time on. It is the same for all copies of a share, which is
 * why none can count beside a base that has another. */
static struct timestamp share_end(struct body_share share) {
    return share.until.value != 0 ? share.until : actor_birth(share.actor);
}

static bool base_covers(struct body_base base, struct body_share share) {
    return base.until.value != 0 && !timestamp_is_later(share_end(share), base.until);
}

static int compare_shares(struct body_share left, struct body_share right) {
    if (left.actor != right.actor)
        return left.actor < right.actor ? -1 : 1;
    return (left.until.value > right.until.value) - (left.until.value < right.until.value);
}

/* --- reading ---------------------------------------------------------------------------------- */

static bool decode(struct bytes encoded, struct body *body) {
    struct reader from = reader_of(encoded);
    uint8_t first = reader_u8(&from), type = first & (uint8_t)~TYPE_HAS_WINDOWS;
    body->has_windows = first != type;
    body->type = type == BODY_COUNTER ? BODY_COUNTER : BODY_STRING;
    body->deadline_at.value = reader_varint(&from);
    body->deadline = body->deadline_at.value == 0 ? 0 : reader_varint(&from);
    body->base.until.value = body->has_windows ? reader_varint(&from) : 0;
    body->base.sum = body->base.until.value == 0 ? 0 : reader_u64(&from);
    uint64_t count = reader_varint(&from);
    size_t size = share_size(body->has_windows);
    if (from.failed || type != body->type || count == 0 || count > from.left / size)
        return false;
    body->share_count = (size_t)count;
    body->shares = reader_take(&from, body->share_count * size).data;
    return reader_finished(&from);
}

static bool share_is_valid(const struct body *body, size_t index) {
    struct body_share share = body_share(body, index);
    return share.at.value != 0 && !base_covers(body->base, share) &&
           (share.until.value == 0 || !timestamp_is_later(share.at, share.until)) &&
           (index == 0 || compare_shares(body_share(body, index - 1), share) < 0);
}

bool body_is_valid(struct bytes encoded) {
    struct body body;
    if (!decode(encoded, &body))
        return false;
    bool is_folded = body.base.until.value != 0, needs_windows = is_folded;
    struct timestamp latest = {0};
    for (size_t i = 0; i < body.share_count; i++) {
        if (!share_is_valid(&body, i))
            return false;
        needs_windows |= body_share(&body, i).until.value != 0;
        latest = timestamp_later(latest, body_share(&body, i).at);
    }
    return needs_windows == body.has_windows &&
           (is_folded || !timestamp_is_later(body.deadline_at, latest));
}

struct body body_of(struct bytes encoded) {
    struct body body = {0};
    bool is_sound = encoded.size == 0 || decode(encoded, &body);
    CHECK(is_sound);
    return body;
}

struct body_share body_share(const struct body *body, size_t index) {
    struct body_share share = {0};
    CHECK(index < body->share_count);
    if (body->has_windows)
        memcpy(&share, body->shares + index * share_size(true), share_size(true));
    else
        memcpy(&share, body->shares + index * share_size(false), share_size(false));
    return share;
}

struct body_share body_share_of(const struct body *body, uint64_t actor) {
    for (size_t i = body->share_count; i-- > 0;) {
        if (body_share(body, i).actor == actor)
            return body_share(body, i);
    }
    return (struct body_share){.actor = actor};
}

uint64_t body_sum(const struct body *body) {
    uint64_t sum = body->base.sum;
    for (size_t i = 0; i < body->share_count; i++)
        sum += body_share(body, i).sum;
    return sum;
}

struct timestamp body_latest(const struct body *body) {
    struct timestamp latest = timestamp_later(body->base.until, body->deadline_at);
    for (size_t i = 0; i < body->share_count; i++)
        latest = timestamp_later(latest, body_share(body, i).at);
    return latest;
}

/* --- joining ---------------------------------------------------------------------------------- */

/* An actor never uses a timestamp twice. Sums are compared so that any two shares have a join. */
static struct body_share later_share(struct body_share left, struct body_share right) {
    if (left.at.value != right.at.value)
        return left.at.value > right.at.value ? left : right;
    return left.sum > right.sum ? left : right;
}

/* Likewise: two bases of one time differ only if updates were lost. */
static struct body_base later_base(struct body_base left, struct body_base right) {
    if (left.until.value != right.until.value)
        return left.until.value > right.until.value ? left : right;
    return left.sum > right.sum ? left : right;
}

/* Writes the shares that the base of `joined` does not cover, and counts them there. */
static void join_shares(const struct body *left, const struct body *right, struct body *joined,
                        uint8_t *to) {
    size_t size = share_size(joined->has_windows);
    for (size_t i = 0, j = 0; i < left->share_count || j < right->share_count;) {
        bool has_left = i < left->share_count, has_right = j < right->share_count;
        struct body_share ours = has_left ? body_share(left, i) : body_share(right, j);
        struct body_share theirs = has_right ? body_share(right, j) : ours;
        int order = compare_shares(ours, theirs);
        struct body_share next = order < 0 ? ours : order > 0 ? theirs : later_share(ours, theirs);
        if (!base_covers(joined->base, next))
            memcpy(to + joined->share_count++ * size, &next, size);
        i += has_left && order <= 0;
        j += has_right && order >= 0;
    }
}

/* At the same timestamp the longer life wins. One less than "no deadline" is the greatest. */
static const struct body *with_later_deadline(const struct body *left, const struct body *right) {
    if (left->deadline_at.value != right->deadline_at.value)
        return left->deadline_at.value > right->deadline_at.value ? left : right;
    return left->deadline - 1 > right->deadline - 1 ? left : right;
}

/* Returns its size. */
static size_t encode_head(const struct body *body, uint8_t head[HEAD_SIZE_MAX]) {
    head[0] = (uint8_t)(body->type | (body->has_windows ? TYPE_HAS_WINDOWS : 0));
    uint8_t *end = varint_put(head + 1, body->deadline_at.value);
    if (body->deadline_at.value != 0)
        end = varint_put(end, body->deadline);
    if (body->has_windows)
        end = varint_put(end, body->base.until.value);
    if (body->base.until.value != 0) {
        memcpy(end, &body->base.sum, sizeof body->base.sum);
        end += sizeof body->base.sum;
    }
    return (size_t)(varint_put(end, body->share_count) - head);
}

static struct bytes encode_join(const struct body *left, const struct body *right,
                                struct arena *arena) {
    const struct body *later = with_later_deadline(left, right);
    struct body joined = {.type = left->type > right->type ? left->type : right->type,
                          .deadline_at = later->deadline_at,
                          .deadline = later->deadline,
                          .has_windows = left->has_windows || right->has_windows,
                          .base = later_base(left->base, right->base)};
    size_t size = share_size(joined.has_windows);
    size_t size_max = HEAD_SIZE_MAX + (left->share_count + right->share_count) * size;
    uint8_t *shares = (uint8_t *)arena_allocate(arena, size_max) + HEAD_SIZE_MAX;
    join_shares(left, right, &joined, shares);
    CHECK(joined.share_count > 0);
    uint8_t head[HEAD_SIZE_MAX];
    size_t head_size = encode_head(&joined, head);
    memcpy(shares - head_size, head, head_size);
    return bytes_of(shares - head_size, head_size + joined.share_count * size);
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
    CHECK(!base_covers(body->base, share));
    struct body update = {
        .has_windows = share.until.value != 0, .share_count = 1, .shares = (const uint8_t *)&share};
    return encode_join(body, &update, arena);
}

/* --- folding ---------------------------------------------------------------------------------- */

/* The timestamp of the oldest among the newest shares; 0 when there are too few. */
static struct timestamp oldest_kept(const struct body *body) {
    struct timestamp newest[BODY_SHARES_KEPT] = {0}; /* ascending */
    for (size_t i = 0; i < body->share_count; i++) {
        struct timestamp at = body_share(body, i).at;
        for (size_t j = 0; j < BODY_SHARES_KEPT && timestamp_is_later(at, newest[j]); j++) {
            if (j > 0)
                newest[j - 1] = newest[j];
            newest[j] = at;
        }
    }
    return newest[0];
}

/* A share without a window grows for as long as its node is at version 7. Members promise a time
 * only after they have heard of it, so whoever has promised that of a window has version 8. */
static bool knows_a_window(const struct body *body, struct timestamp known) {
    for (size_t i = 0; i < body->share_count; i++) {
        struct body_share share = body_share(body, i);
        if (share.until.value != 0 && !timestamp_is_later(share.at, known))
            return true;
    }
    return false;
}

struct bytes body_fold(struct bytes encoded, struct timestamp known, struct arena *arena) {
    struct body body = body_of(encoded);
    if (body.share_count <= BODY_SHARES_KEPT || !knows_a_window(&body, known))
        return encoded;
    struct timestamp limit = timestamp_earlier(known, oldest_kept(&body));
    struct body folded = {.has_windows = true, .base = body.base};
    for (size_t i = 0; i < body.share_count; i++) {
        struct body_share share = body_share(&body, i);
        if (!timestamp_is_later(limit, share_end(share)))
            continue;
        folded.base.until = timestamp_later(folded.base.until, share_end(share));
        folded.base.sum += share.sum;
    }
    return timestamp_is_later(folded.base.until, body.base.until)
               ? encode_join(&body, &folded, arena)
               : encoded;
}
