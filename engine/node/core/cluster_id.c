#include "engine/node/core/cluster_id.h"

enum { FLAG_RESTORED = 1, FLAG_FOLLOWS_RESTORE = 2 };

bool cluster_id_is_settled(const struct cluster_id *id) {
    return id->value != 0 && !id->is_restored;
}

bool cluster_id_equal(const struct cluster_id *left, const struct cluster_id *right) {
    return left->value == right->value && left->proposed == right->proposed &&
           left->is_restored == right->is_restored &&
           left->follows_restore == right->follows_restore;
}

static bool has_agreed_to(const struct cluster_id *own, const struct cluster_id *other) {
    return own->proposed != 0 && own->proposed == other->value;
}

static bool may_adopt(const struct cluster_id *own, const struct cluster_id *other) {
    bool is_older = own->is_restored && other->follows_restore;
    return has_agreed_to(own, other) || (own->value == 0 && !is_older);
}

bool cluster_id_is_compatible(const struct cluster_id *left, const struct cluster_id *right) {
    return left->value == right->value || may_adopt(left, right) || may_adopt(right, left);
}

struct cluster_id cluster_id_after_meeting(const struct cluster_id *own,
                                           const struct cluster_id *other) {
    if (cluster_id_is_settled(own))
        return *own;
    bool joins = cluster_id_is_settled(other) ? own->value == other->value || may_adopt(own, other)
                                              : has_agreed_to(own, other);
    if (!joins)
        return *own;
    return (struct cluster_id){.value = other->value,
                               .is_restored = other->is_restored,
                               .follows_restore = other->follows_restore};
}

void cluster_id_encode(const struct cluster_id *id, struct buffer *to) {
    buffer_put_u64(to, id->value);
    buffer_put_u64(to, id->proposed);
    buffer_put_u8(to, (uint8_t)((id->is_restored ? FLAG_RESTORED : 0) |
                                (id->follows_restore ? FLAG_FOLLOWS_RESTORE : 0)));
}

struct cluster_id cluster_id_decode(struct reader *from) {
    struct cluster_id id = {.value = reader_u64(from)};
    id.proposed = reader_u64(from);
    uint8_t flags = reader_u8(from);
    id.is_restored = (flags & FLAG_RESTORED) != 0;
    id.follows_restore = (flags & FLAG_FOLLOWS_RESTORE) != 0;
    return id;
}

void cluster_id_record_encode(const struct cluster_id_record *record, struct buffer *to) {
    cluster_id_encode(&record->id, to);
    buffer_put_u32(to, record->member_count);
}

struct cluster_id_record cluster_id_record_decode(struct bytes body) {
    struct reader from = reader_of(body);
    struct cluster_id_record record = {.id = cluster_id_decode(&from)};
    record.member_count = reader_u32(&from);
    return reader_finished(&from) ? record : (struct cluster_id_record){0};
}
