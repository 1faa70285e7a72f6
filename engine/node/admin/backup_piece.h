/* backup_piece: how much of a chunk a backup reads from the disk at once.
 *
 * Writes wait behind each read, and a slow disk needs seconds for a whole chunk. So the size of a
 * piece follows the time that the last one took:
 *
 *     less than is allowed          it doubles, up to a whole chunk
 *     more than twice as much       it falls to what would have taken the allowed time
 *
 * A piece is allowed a 64th of request_timeout more than the smallest piece takes. A smaller piece
 * would not shorten the disk's latency, and would only make the backup slow.
 *
 *     backup_piece_begin(&piece, now);
 *     ... read backup_piece_bytes(&piece) ...
 *     backup_piece_end(&piece, request_timeout, now);
 */
#ifndef DUNLIN_NODE_BACKUP_PIECE_H
#define DUNLIN_NODE_BACKUP_PIECE_H

#include "engine/base/units.h"

enum { BACKUP_PIECE_BYTES_MIN = 16 << 10 };

/* The zero value has the smallest size. */
struct backup_piece {
    uint32_t doublings;      /* of the smallest size */
    struct duration latency; /* the shortest time since the last smallest piece */
    struct instant began;
    bool is_timed;
};

static inline uint64_t backup_piece_bytes(const struct backup_piece *piece) {
    return (uint64_t)BACKUP_PIECE_BYTES_MIN << piece->doublings;
}

/* For a read of the whole size. The short rest of a file says little about the disk. */
void backup_piece_begin(struct backup_piece *piece, struct instant now);
/* Does nothing unless a piece has begun. */
void backup_piece_end(struct backup_piece *piece, struct duration request_timeout,
                      struct instant now);

#endif
