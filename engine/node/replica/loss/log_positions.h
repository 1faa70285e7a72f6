/* log_positions: how far each member's log has come, so that a disk cannot go back unnoticed.
 *
 * A snapshot of a disk looks like a disk after a power loss. Only peers can tell them apart. So a
 * node tells its peers the sequence numbers of its last write, and they repeat these at its return:
 *
 *     the disk's lives    A from 0          B from 900             C, the present one, from 1400
 *     a peer remembers    A synced 900      B synced 2000          so B has lost 1401 to 2000
 *
 * A *life* is one process on one directory. Its position counts only what that process has written,
 * and leaves out the node's own records. So the positions of an idle cluster stand still.
 *
 *     if (peer_positions_merge(&of_member, &told)) ...               // save, and pass it on
 *     if (own_lives_check(&lives, &told, written) == LOG_IS_ROLLED_BACK) ...
 */
#ifndef DUNLIN_NODE_LOG_POSITIONS_H
#define DUNLIN_NODE_LOG_POSITIONS_H

#include "engine/base/bytes.h"

enum { PEER_POSITIONS_MAX = 4, OWN_LIVES_MAX = 16 };

struct log_position {
    uint32_t directory;       /* the low bits of its id (directories.h) */
    uint64_t incarnation;     /* with which the life began; 0: it is not known */
    uint64_t synced, written; /* 0: the life has synced or written nothing */
};

void log_position_encode(const struct log_position *position, struct buffer *to);
/* A malformed position fails the reader. */
struct log_position log_position_decode(struct reader *from);

/* --- of another member */

/* One position for each of the member's last lives. The zero value has none. */
struct peer_positions {
    uint32_t count;
    struct log_position of[PEER_POSITIONS_MAX];
};

/* True when the position has told something new. The member's own word is always kept, and comes
 * first: after its clock was set back, its present life may have the least incarnation. */
bool peer_positions_merge(struct peer_positions *kept, const struct log_position *told,
                          bool is_own_word);

static inline bool log_position_is_of_life(const struct log_position *position,
                                           const struct log_position *other) {
    return position->incarnation == other->incarnation && position->directory == other->directory;
}

/* --- of this node */

/* Whether a life has taken clients, and so may have acknowledged writes (divergence.h). */
enum service { SERVED_NOT, SERVED_ALONE, SERVED_WITH_OTHERS, SERVICES };

struct own_life {
    uint64_t incarnation;
    uint64_t start;   /* The life found the log at this sequence number. */
    uint64_t doubted; /* The node knows already that unsynced writes up to here are lost. */
    enum service service;
};

/* The last lives on this disk, oldest first. The zero value has none. */
struct own_lives {
    uint32_t count;
    struct own_life of[OWN_LIVES_MAX];
};

enum log_verdict {
    LOG_IS_WHOLE,
    LOG_LACKS_UNSYNCED, /* after a power loss, or on a snapshot from just before the last write */
    LOG_IS_ROLLED_BACK,
};

void own_lives_begin(struct own_lives *lives, uint64_t incarnation, uint64_t start);
/* The index of this life, or `count` if the disk does not have it. */
uint32_t own_lives_find(const struct own_lives *lives, uint64_t incarnation);
/* `told` is of this directory, and the log ends at `written` now. Each loss of unsynced writes is
 * returned only once. */
enum log_verdict own_lives_check(struct own_lives *lives, const struct log_position *told,
                                 uint64_t written);
/* The most that any life has done which began after this incarnation, except the present one. */
enum service own_lives_service_after(const struct own_lives *lives, uint64_t incarnation);
void own_lives_encode(const struct own_lives *lives, struct buffer *to);
void own_lives_decode(struct own_lives *lives, struct reader *from);

#endif
