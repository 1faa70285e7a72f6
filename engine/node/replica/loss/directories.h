/* directories: on which data directories each member has run, as far as this node has heard.
 *
 * By itself, an empty directory looks like a new cluster, and a volume that returns looks intact.
 * So each directory writes a note about itself, and the members keep and exchange all notes:
 *
 *     member   directory     generation   claims
 *     n1       the volume    0            all partitions
 *     n1       a stand-in    2            7 and 9, which it has refilled
 *
 * A directory *claims* a partition before it votes there. A node that is told a note about itself
 * which its own disk lacks has run on another directory, and has holes (holes.h).
 *
 * Only the directory itself changes its note, and the greater generation wins. Notes of different
 * directories stand side by side, so there are no ties, and no clock takes part.
 *
 *     while (directories_next(&told, &note))
 *         if (directories_merge(&known, &note) && note.member == known.self) ...
 */
#ifndef DUNLIN_NODE_DIRECTORIES_H
#define DUNLIN_NODE_DIRECTORIES_H

#include "engine/base/bitmap.h"
#include "engine/base/list.h"

/* Beyond this, a member's note with the least generation is forgotten. */
enum { DIRECTORIES_PER_MEMBER = 8 };

struct directory {
    uint64_t member, id;
    uint64_t generation;     /* 0: the directory has heard of no other one. */
    struct buffer unclaimed; /* a bitmap of partitions */
    /* `compared` and `is_missed` are what the keeper of the note says, and are not merged. */
    struct buffer
        compared;   /* Partitions that the keeper has compared with it since its own loss. */
    bool is_missed; /* The keeper has run on this directory, and may lack its writes. */
};

/* A note in a message or a record, from which it borrows. */
struct directory_note {
    uint64_t member, id, generation;
    struct bytes unclaimed, compared;
    bool is_missed;
};

struct directories {
    LIST_OF(struct directory) notes; /* by ascending member and id */
    uint64_t self, own;              /* this node's member id, and its present directory */
};

void directories_deinit(struct directories *known);
void directories_check(const struct directories *known);
/* The node runs on this directory from now on. */
void directories_take_own(struct directories *known, uint64_t self, uint64_t id);
/* Null when there is no such note. Pointers to notes last until the next merge. */
struct directory *directories_find(const struct directories *known, uint64_t member, uint64_t id);
struct directory *directories_own(const struct directories *known);
/* The first of the member's `count` notes. */
struct directory *directories_of(const struct directories *known, uint64_t member, uint32_t *count);
/* True when the note has told something new. */
bool directories_merge(struct directories *known, const struct directory_note *note);
/* Gives the own note a generation above all of this member's. */
void directories_renew(struct directories *known);
void directories_forget_at(struct directories *known, uint32_t index);

/* Appends the member's notes, or with member 0 all of them (docs/formats/node_state.md). */
void directories_encode(const struct directories *known, uint64_t member, struct buffer *to);
/* False at the end, and at a malformed note, which fails the reader. */
MUST_USE bool directories_next(struct reader *from, struct directory_note *note);
/* Finds the same directory among encoded notes. */
MUST_USE bool directories_look_up(struct bytes notes, const struct directory *directory,
                                  struct directory_note *found);

#endif
