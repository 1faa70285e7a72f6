#include "engine/data/backup_merge.h"

void backup_knowledge_encode(const struct timestamp *known, uint32_t trees, struct buffer *to) {
    for (uint32_t first = 0, next = 0; first < trees; first = next) {
        while (next < trees && known[next].value == known[first].value)
            next++;
        buffer_put_varint(to, next - first);
        buffer_put_u64(to, known[first].value);
    }
}

bool backup_knowledge_decode(struct bytes from, struct timestamp *known, uint32_t trees) {
    struct reader reader = reader_of(from);
    for (uint32_t tree = 0; tree < trees;) {
        uint64_t count = reader_varint(&reader);
        struct timestamp value = {reader_u64(&reader)};
        if (reader.failed || count == 0 || count > trees - tree)
            return false;
        for (; count > 0; count--)
            known[tree++] = value;
    }
    return reader_finished(&reader);
}

void backup_merge_deinit(struct backup_merge *merge) {
    arena_deinit(&merge->bodies);
}

void backup_merge_begin(struct backup_merge *merge) {
    arena_clear(&merge->bodies);
    object_clear(&merge->object);
    merge->known = (struct timestamp){0};
}

bool backup_merge_add(struct backup_merge *merge, struct bytes copy, struct timestamp known) {
    object_clear(&merge->received);
    if (copy.size > 0 && !object_decode(copy, &merge->received))
        return false;
    object_drop_superseded(&merge->received, &merge->object, merge->known);
    object_drop_superseded(&merge->object, &merge->received, known);
    if (timestamp_is_later(known, merge->known))
        merge->known = known;
    return copy.size == 0 ||
           object_merge(&merge->object, &merge->received, &merge->bodies) == OBJECT_OK;
}

void backup_merge_end(struct backup_merge *merge) {
    object_settle(&merge->object);
    object_leave_out_overtaken(&merge->object);
}
