/* directories: on which data directories each member has run, as far as this node has heard.
 *
 * By itself, an empty directory looks like a new cluster, and a disk that returns looks intact.
 * So each directory writes a record about itself, and the members keep and exchange all records:
 *
 *     member   directory     generation   partitions in which it may vote
 *     n1       original      0            all
 *     n1       temporary     2            7 and 9, which it has refilled
 *
 * A directory lists a partition in its record before it votes there. A node that is told a record
 * about itself which its own disk lacks has run on another directory, and is incomplete
 * (incomplete.h).
 *
 * Only the directory itself changes its record, and the greater generation wins. Records of
 * different directories stand side by side, so there are no ties, and no clock takes part.
 *
 *     while (directories_next(&told, &record))
 *         if (directories_merge(&known, &record) && record.member == known.self) ...
 */
#ifndef DUNLIN_NODE_DIRECTORIES_H
#define DUNLIN_NODE_DIRECTORIES_H

#include "engine/base/bitmap.h"
#include "engine/base/list.h"

/* Beyond this, a member's record with the least generation is forgotten. */
enum { DIRECTORIES_PER_MEMBER = 8 };

struct directory {
    uint64_t member, id;
    uint64_t generation;    /* 0: the directory has heard of no other one. */
    struct buffer unlisted; /* a bitmap of partitions */
    /* `compared` and `is_missed` belong to the node that keeps the record, and are not merged. */
    struct buffer
        compared;   /* Partitions that the keeper has compared with it since its own loss. */
    bool is_missed; /* The keeper has run on this directory, and may lack its writes. */
};

/* A record as it is sent or stored. It borrows from those bytes. */
struct directory_record {
    uint64_t member, id, generation;
    struct bytes unlisted, compared;
    bool is_missed;
};

struct directories {
    LIST_OF(struct directory) records; /* by ascending member and id */
    uint64_t self, own;                /* this node's member id, and its present directory */
};

void directories_deinit(struct directories *known);
void directories_check(const struct directories *known);
/* The node runs on this directory from now on. */
void directories_take_own(struct directories *known, uint64_t self, uint64_t id);
/* Null when there is no such record. Pointers to records last until the next merge. */
struct directory *directories_find(const struct directories *known, uint64_t member, uint64_t id);
struct directory *directories_own(const struct directories *known);
/* The first of the member's `count` records. */
struct directory *directories_of(const struct directories *known, uint64_t member, uint32_t *count);
/* True when the record has told something new. */
bool directories_merge(struct directories *known, const struct directory_record *record);
/* Gives the own record a generation above all of this member's. */
void directories_renew(struct directories *known);
void directories_forget_at(struct directories *known, uint32_t index);

/* Appends the member's records, or with member 0 all of them (docs/formats/node_state.md). */
void directories_encode(const struct directories *known, uint64_t member, struct buffer *to);
/* False at the end, and at a malformed record, which fails the reader. */
MUST_USE bool directories_next(struct reader *from, struct directory_record *record);
/* Finds the same directory among encoded records. */
MUST_USE bool directories_look_up(struct bytes records, const struct directory *directory,
                                  struct directory_record *found);

#endif
