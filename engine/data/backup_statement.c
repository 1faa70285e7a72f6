#include "engine/data/backup_statement.h"

enum { PEER_IS_UNCOMPARED = 1, PEER_IS_UNSEEN = 2, PEER_IS_UNMET = 4 };

void backup_statement_encode(const struct backup_statement *statement, struct buffer *to) {
    buffer_put_u8(to, statement->least_w);
    buffer_put_u64(to, statement->loss_until.value);
    buffer_put_u64(to, statement->move_until.value);
    buffer_put_varint(to, statement->peers.count);
    for (uint32_t i = 0; i < statement->peers.count; i++) {
        const struct stated_peer *peer = &statement->peers.items[i];
        buffer_put_u64(to, peer->id);
        buffer_put_u8(to, (uint8_t)((peer->is_uncompared ? PEER_IS_UNCOMPARED : 0) |
                                    (peer->is_unseen ? PEER_IS_UNSEEN : 0) |
                                    (peer->is_unmet ? PEER_IS_UNMET : 0)));
    }
    buffer_put_varint(to, statement->partitions.count);
    for (uint32_t i = 0; i < statement->partitions.count; i++) {
        const struct stated_partition *stated = &statement->partitions.items[i];
        buffer_put_varint(to, stated->partition);
        buffer_put_u8(to, stated->is_in_sync);
        buffer_put_varint(to, stated->count);
        for (uint32_t j = 0; j < stated->count; j++)
            buffer_put_u64(to, statement->lists.items[stated->first + j]);
    }
}

static bool take_partition(struct reader *from, struct backup_statement *statement) {
    uint64_t partition = reader_varint(from);
    struct stated_partition stated = {.partition = (uint16_t)partition,
                                      .first = statement->lists.count};
    stated.is_in_sync = reader_u8(from) == 1;
    for (uint64_t left = reader_varint(from); left > 0 && !from->failed; left--, stated.count++)
        *LIST_ADD(&statement->lists) = reader_u64(from);
    *LIST_ADD(&statement->partitions) = stated;
    return partition <= UINT16_MAX;
}

bool backup_statement_decode(struct bytes from, struct backup_statement *statement) {
    struct reader reader = reader_of(from);
    *statement = (struct backup_statement){.least_w = reader_u8(&reader)};
    statement->loss_until.value = reader_u64(&reader);
    statement->move_until.value = reader_u64(&reader);
    for (uint64_t left = reader_varint(&reader); left > 0 && !reader.failed; left--) {
        uint64_t id = reader_u64(&reader);
        uint8_t flags = reader_u8(&reader);
        *LIST_ADD(&statement->peers) =
            (struct stated_peer){.id = id,
                                 .is_uncompared = (flags & PEER_IS_UNCOMPARED) != 0,
                                 .is_unseen = (flags & PEER_IS_UNSEEN) != 0,
                                 .is_unmet = (flags & PEER_IS_UNMET) != 0};
    }
    for (uint64_t left = reader_varint(&reader); left > 0 && !reader.failed; left--) {
        if (!take_partition(&reader, statement))
            return false;
    }
    return reader_finished(&reader);
}

void backup_statement_deinit(struct backup_statement *statement) {
    LIST_DEINIT(&statement->peers);
    LIST_DEINIT(&statement->partitions);
    LIST_DEINIT(&statement->lists);
}
