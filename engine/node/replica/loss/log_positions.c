#include "engine/node/replica/loss/log_positions.h"

#include "engine/base/min_max.h"

/* Nearly every write carries a position, so it has a fixed size. */
enum { INCARNATION_AT = 4, WRITTEN_AT = 12, UNSYNCED_AT = 20, POSITION_SIZE = 24 };

void log_position_encode(const struct log_position *position, struct buffer *to) {
    CHECK(position->synced <= position->written);
    uint64_t written = min_u64(position->written, position->synced + UINT32_MAX);
    uint32_t unsynced = (uint32_t)(written - position->synced);
    uint8_t *at = buffer_reserve(to, POSITION_SIZE);
    memcpy(at, &position->directory, sizeof position->directory);
    memcpy(at + INCARNATION_AT, &position->incarnation, sizeof position->incarnation);
    memcpy(at + WRITTEN_AT, &written, sizeof written);
    memcpy(at + UNSYNCED_AT, &unsynced, sizeof unsynced);
    to->size += POSITION_SIZE;
}

struct log_position log_position_decode(struct reader *from) {
    const uint8_t *at = reader_take(from, POSITION_SIZE).data;
    if (from->failed)
        return (struct log_position){0};
    uint64_t written = load_u64(at + WRITTEN_AT), unsynced = load_u32(at + UNSYNCED_AT);
    from->failed = unsynced > written;
    return (struct log_position){load_u32(at), load_u64(at + INCARNATION_AT), written - unsynced,
                                 written};
}

/* --- of another member ------------------------------------------------------------------------ */

/* A life that has written nothing can lose nothing, so restarts alone push no position out. */
static bool is_worth_less(const struct log_position *left, const struct log_position *right) {
    if ((left->written == 0) != (right->written == 0))
        return left->written == 0;
    return left->incarnation < right->incarnation;
}

/* PEER_POSITIONS_MAX when all that are kept are worth more. */
static uint32_t make_room(struct peer_positions *kept, const struct log_position *told,
                          bool is_own_word) {
    if (kept->count < PEER_POSITIONS_MAX)
        return kept->count++;
    uint32_t least = is_own_word ? 0 : 1;
    for (uint32_t i = least + 1; i < kept->count; i++)
        least = is_worth_less(&kept->of[i], &kept->of[least]) ? i : least;
    return is_own_word || is_worth_less(&kept->of[least], told) ? least : PEER_POSITIONS_MAX;
}

/* Incarnation 0 says only that the directory exists, and any of its lives says that too. */
static bool stands_for(const struct log_position *kept, const struct log_position *told) {
    return kept->directory == told->directory && (kept->incarnation == told->incarnation ||
                                                  kept->incarnation == 0 || told->incarnation == 0);
}

__attribute__((noinline)) static bool merge(struct peer_positions *kept,
                                            const struct log_position *told, bool is_own_word) {
    uint32_t at = 0;
    while (at < kept->count && !stands_for(&kept->of[at], told))
        at++;
    struct log_position merged = *told;
    bool is_news = true;
    if (at < kept->count && told->incarnation == 0)
        return false;
    if (at < kept->count) {
        is_news = told->synced > kept->of[at].synced || told->written > kept->of[at].written;
        merged.synced = max_u64(told->synced, kept->of[at].synced);
        merged.written = max_u64(told->written, kept->of[at].written);
    } else if ((at = make_room(kept, told, is_own_word)) == PEER_POSITIONS_MAX) {
        return false;
    }
    if (is_own_word && at > 0) {
        kept->of[at] = kept->of[0];
        at = 0;
    }
    kept->of[at] = merged;
    return is_news;
}

/* Most often the present life has just advanced. */
bool peer_positions_merge(struct peer_positions *kept, const struct log_position *told,
                          bool is_own_word) {
    struct log_position *first = &kept->of[0];
    if (!log_position_is_of_life(first, told) || told->synced < first->synced ||
        told->written <= first->written || kept->count == 0)
        return merge(kept, told, is_own_word);
    *first = *told;
    return true;
}

/* --- of this node ----------------------------------------------------------------------------- */

void own_lives_begin(struct own_lives *lives, uint64_t incarnation, uint64_t start) {
    if (lives->count == OWN_LIVES_MAX)
        memmove(lives->of, lives->of + 1, --lives->count * sizeof *lives->of);
    lives->of[lives->count++] = (struct own_life){.incarnation = incarnation, .start = start};
}

uint32_t own_lives_find(const struct own_lives *lives, uint64_t incarnation) {
    uint32_t at = 0;
    while (at < lives->count && lives->of[at].incarnation != incarnation)
        at++;
    return at;
}

/* A life tells no position before the disk knows it. So an unknown one is forgotten or lost. */
enum log_verdict own_lives_check(struct own_lives *lives, const struct log_position *told,
                                 uint64_t written) {
    CHECK(lives->count > 0);
    uint32_t at = own_lives_find(lives, told->incarnation);
    if (at == lives->count) {
        bool is_forgotten =
            told->incarnation < lives->of[0].incarnation && told->synced <= lives->of[0].start;
        return is_forgotten || told->written == 0 ? LOG_IS_WHOLE : LOG_IS_ROLLED_BACK;
    }
    uint64_t end = at + 1 < lives->count ? lives->of[at + 1].start : written;
    if (told->synced > end)
        return LOG_IS_ROLLED_BACK;
    if (told->written <= max_u64(end, lives->of[at].doubted))
        return LOG_IS_WHOLE;
    lives->of[at].doubted = told->written;
    return LOG_LACKS_UNSYNCED;
}

enum service own_lives_service_after(const struct own_lives *lives, uint64_t incarnation) {
    enum service most = SERVED_NOT;
    for (uint32_t i = 0; i + 1 < lives->count; i++) {
        if (lives->of[i].incarnation > incarnation && lives->of[i].service > most)
            most = lives->of[i].service;
    }
    return most;
}

enum { HAS_SERVICES = 128 }; /* in the byte of the count */

void own_lives_encode(const struct own_lives *lives, struct buffer *to) {
    bool has_services = false;
    for (uint32_t i = 0; i < lives->count; i++)
        has_services |= lives->of[i].service != SERVED_NOT;
    buffer_put_u8(to, (uint8_t)(lives->count | (has_services ? HAS_SERVICES : 0)));
    for (uint32_t i = 0; i < lives->count; i++) {
        buffer_put_varint(to, lives->of[i].incarnation);
        buffer_put_varint(to, lives->of[i].start);
        buffer_put_varint(to, lives->of[i].doubted);
        if (has_services)
            buffer_put_u8(to, (uint8_t)lives->of[i].service);
    }
}

void own_lives_decode(struct own_lives *lives, struct reader *from) {
    uint32_t first = reader_u8(from), count = first & ~(uint32_t)HAS_SERVICES;
    from->failed |= count > OWN_LIVES_MAX;
    for (uint32_t i = 0; i < count && !from->failed; i++) {
        lives->of[i].incarnation = reader_varint(from);
        lives->of[i].start = reader_varint(from);
        lives->of[i].doubted = reader_varint(from);
        uint8_t service = (first & HAS_SERVICES) != 0 ? reader_u8(from) : SERVED_NOT;
        from->failed |= service >= SERVICES;
        lives->of[i].service = (enum service)service;
    }
    lives->count = from->failed ? 0 : count;
}
