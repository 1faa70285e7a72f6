#include "engine/node/admin/backup_piece.h"

#include "engine/data/backup_protocol.h"

enum { TIMEOUT_PART = 64 };

void backup_piece_begin(struct backup_piece *piece, struct instant now) {
    piece->began = now;
    piece->is_timed = true;
}

void backup_piece_end(struct backup_piece *piece, struct duration request_timeout,
                      struct instant now) {
    if (!piece->is_timed)
        return;
    piece->is_timed = false;
    uint64_t took = duration_between(piece->began, now).nanoseconds;
    if (piece->doublings == 0 || took < piece->latency.nanoseconds)
        piece->latency.nanoseconds = took;
    uint64_t allowed = piece->latency.nanoseconds + request_timeout.nanoseconds / TIMEOUT_PART;
    if (took < allowed && backup_piece_bytes(piece) < BACKUP_CHUNK_BYTES)
        piece->doublings++;
    if (took <= 2 * allowed)
        return;
    for (; took > allowed && piece->doublings > 0; took /= 2)
        piece->doublings--;
}
