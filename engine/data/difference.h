/* difference: tells in which entries two sets differ, from sums whose number follows what differs
 * and not how large the sets are.
 *
 * An entry has an id and a digest. Each side adds up its entries, and one side sends its sums:
 *
 *     sum = (XOR of digests, XOR of id * digest)                  over GF(2^48): 12 bytes
 *
 *     own sum    = a + b + c                  the XOR of the two = c + c'
 *     their sum  = a + b + c'                 what both have has gone; id of c = product / digest
 *
 * So an entry that is here, there, or on both sides with different digests, is one difference. A
 * sum that is left with one difference names it, and the difference is taken out of all other sums
 * that have it. This may leave one in those:
 *
 *     +---------+---------+-     -+---------+---------+---------+-
 *     | group 0 | group 1 |  ...  | shared  | shared  | shared  | ...   as many as it takes
 *     +---------+---------+-     -+---------+---------+---------+-
 *
 * Entries come in groups, and the first sums have one group each: where few entries of a group
 * differ, these are enough. Of the shared sums the first has all entries, and the one at place p
 * has each with a chance of 1 / (1 + p / 2). Whatever differs, about 1.4 sums for each difference
 * tell it. The sender need not know how many it takes.
 *
 *     struct difference own = {0};
 *     difference_begin(&own, 2, 100);                        // groups, shared sums at most
 *     difference_add(&own, difference_id(1, 17), digest);    // each entry
 *     difference_compare(&own, &reader, 2 + 10)              // the peer's sums, as they come
 *     if (difference_find(&own, &found) == 0) ...            // else: more sums
 *
 * Source: L. Yang, Y. Gilad, M. Alizadeh, "Practical Rateless Set Reconciliation", SIGCOMM 2024.
 * There a sum holds the XOR of entries and a count, so that a changed entry is two differences.
 */
#ifndef DUNLIN_DATA_DIFFERENCE_H
#define DUNLIN_DATA_DIFFERENCE_H

#include "engine/base/bytes.h"

enum {
    DIFFERENCE_MEMBER_BITS = 23, /* of an id; those above name the group */
    DIFFERENCE_GROUPS_MAX = 1 << 9,
    DIFFERENCE_SUM_SIZE = 12, /* on the wire */
    DIFFERENCE_ROW = 256,     /* entries that difference_add_row() takes */
};

struct difference_sum {
    uint64_t digest, product; /* 48 bits each */
};

struct difference {
    struct difference_sum *sums; /* one for each group, then the shared ones */
    uint32_t groups, count;
    uint32_t compared; /* from so many of them the peer's were taken */
    /* By group: entries that the shared sums lack so far. Null: none. */
    uint64_t (*rows)[DIFFERENCE_ROW];
};

/* What differs. An id that several entries of a side have names all of them. */
struct difference_entry {
    uint32_t id;
    uint64_t digest; /* 48 bits: own XOR theirs, where a missing entry counts as 0 */
};
struct difference_entries {
    struct difference_entry *items; /* by ascending id */
    uint32_t count, capacity;
};

static inline uint32_t difference_id(uint32_t group, uint64_t hash) {
    return group << DIFFERENCE_MEMBER_BITS |
           (uint32_t)(hash & ((1u << DIFFERENCE_MEMBER_BITS) - 1));
}
static inline uint32_t difference_group(uint32_t id) {
    return id >> DIFFERENCE_MEMBER_BITS;
}
/* Of an object's or a leaf's digest: what sums are made of. */
static inline uint64_t difference_digest(uint64_t digest) {
    return digest & (((uint64_t)1 << 48) - 1);
}

/* All sums are 0. */
void difference_begin(struct difference *difference, uint32_t groups, uint32_t shared);
/* The id's group is one of those that there are. Only the low 48 bits of the digest count. */
void difference_add(struct difference *difference, uint32_t id, uint64_t digest);
/* Adds digests[i] under difference_id(group, i), for each i. This is quick, because the shared sums
 * get these entries only when one of them is put or compared. Often none is. */
void difference_add_row(struct difference *difference, uint32_t group,
                        const uint64_t digests[DIFFERENCE_ROW]);
void difference_put(struct difference *difference, uint32_t first, uint32_t count,
                    struct buffer *to);
/* Reads the next `count` sums of the peer. False when there are fewer, or more than own ones. */
MUST_USE bool difference_compare(struct difference *difference, struct reader *from,
                                 uint32_t count);
/* Returns how many of the sums that were compared still have something that differs and was not
 * found. Unless it is 0, more of them are needed, or the peer has told nonsense. A 0 is wrong with
 * a chance of about 2^-25 for a group with several differences, when no shared sum was compared.
 * The work is bounded, whatever the peer has told. */
MUST_USE uint32_t difference_find(const struct difference *difference,
                                  struct difference_entries *found);
/* Null when the entries with this id do not differ. */
struct difference_entry *difference_entry_at(const struct difference_entries *entries, uint32_t id);
void difference_deinit(struct difference *difference);

#endif
