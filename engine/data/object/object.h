/* object: what a replica keeps under a key: the siblings, and a version vector of all writes that
 * it knows.
 *
 *     +------------+----------------------------------+-----------------------+
 *     | version u8 | vector (causal.h)                | siblings: n, sibling* |
 *     +------------+----------------------------------+-----------------------+
 *     sibling = actor's place in the vector, counter, timestamp u64, flags u8
 *               [, timestamp - reach  if flags & 0x40] [, deadline  if flags & 0x80]
 *               [, length, value      if not a tombstone] [, length, body  if flags & 0x20]
 *
 * Numbers without a width are varints. An object has only one encoding in each format. Format 1,
 * of release 0.1, is read and never written (docs/formats/objects.md).
 *
 * Invariants: the vector covers every sibling's dot; siblings are sorted by dot and distinct. A dot
 * that the vector covers and no sibling has was superseded. A sibling's timestamp never changes.
 * Releases 0.1 and 0.2 could raise it, so of two siblings with one dot the later timestamp counts.
 * Objects form a join semilattice under object_merge(): the same set of writes gives the same bytes
 * on every replica, in whatever order they came.
 *
 *     struct object object;
 *     object_clear(&object);
 *     object_write(&object, actor, &context, &write, &dot);  // by a client that had seen `context`
 *     object_merge(&object, &received, &arena);
 *     object_encode(&object, &buffer);
 */
#ifndef DUNLIN_DATA_OBJECT_H
#define DUNLIN_DATA_OBJECT_H

#include "engine/base/arena.h"
#include "engine/data/object/causal.h"
#include "engine/data/replicas.h"

enum { OBJECT_VERSION = 3, OBJECT_VERSION_OF_0_1 = 1 };

enum {
    OBJECT_SIBLINGS_MAX = 512,    /* what all replicas can have taken, each on its own */
    OBJECT_VALUES_MAX = 60 << 20, /* bytes of all values together */
    /* A write that would leave more siblings than one replica's part of that is refused. So is one
     * that would leave more bytes, beside others. With more than eight replicas parts are less. */
    OBJECT_SIBLINGS_WRITE_MAX = OBJECT_SIBLINGS_MAX / REPLICAS_NARROW_MAX,
    OBJECT_VALUES_WRITE_MAX = OBJECT_VALUES_MAX / REPLICAS_NARROW_MAX,
};

enum {
    SIBLING_TOMBSTONE = 1,
    SIBLING_BLIND = 2,
    /* A newer blind write, or a sibling's reach, hides this sibling from readers. It stays until a
     * write supersedes it, because another replica may hold it with a later timestamp from release
     * 0.2. Were each to drop what it hides, their merge would be empty. */
    SIBLING_OVERTAKEN = 4,
    /* The sibling has expired, and keeps only a hash of its value (object_shed.h). */
    SIBLING_SHED = 8,
    SIBLING_COLLECTION = 16, /* The value is a hash, a set or a sorted set (collection.h). */
};

/* These numbers are stored. */
enum value_type { VALUE_STRING, VALUE_HASH, VALUE_SET, VALUE_ZSET, VALUE_TYPES };
enum { VALUE_HAS_INDEX = 0x80 }; /* beside the type, in a collection's first byte */

static inline bool value_type_is_collection(enum value_type type) {
    return type > VALUE_STRING && type < VALUE_TYPES;
}

/* A blind write hides every older sibling. A write that supersedes it by its context must go on
 * hiding them, because a replica that has met neither write may still hold them. So it keeps the
 * timestamp of the blind write, as its reach.
 *
 *     SET k a (at 5)    DEL k (at 7)    DDEL k CONTEXT (at 9, reach 7)
 *     The last one, merged with a replica that has only "a", still hides it. */
struct sibling {
    struct dot dot;
    struct timestamp at;
    struct timestamp reach;           /* earlier than `at`; 0: none. If blind: revision.h */
    uint8_t flags;                    /* SIBLING_... */
    uint64_t expires_at_milliseconds; /* as it was written; 0: never. See sibling_deadline() */
    struct bytes value;               /* borrowed; empty for a tombstone */
    struct bytes body;                /* borrowed; empty until it is updated (body.h) */
};

/* Whether the sibling has no deadline, and was never updated. */
static inline bool sibling_is_plain(const struct sibling *sibling) {
    return (sibling->expires_at_milliseconds | sibling->body.size) == 0;
}

/* The sibling must not be shed. */
static inline enum value_type sibling_type(const struct sibling *sibling) {
    return (sibling->flags & SIBLING_COLLECTION) == 0
               ? VALUE_STRING
               : (enum value_type)(sibling->value.data[0] & ~VALUE_HAS_INDEX);
}

/* What is left of its flags when its value is dropped. */
static inline uint8_t sibling_flags_as_tombstone(const struct sibling *sibling) {
    return (uint8_t)((sibling->flags & ~(SIBLING_SHED | SIBLING_COLLECTION)) | SIBLING_TOMBSTONE);
}

/* A delete that is hidden, or what is left of a value that a delete hides. */
static inline bool sibling_is_hidden_tombstone(const struct sibling *sibling) {
    return (sibling->flags & SIBLING_TOMBSTONE) != 0 && (sibling->flags & SIBLING_OVERTAKEN) != 0;
}

/* Values are borrowed from what the object was decoded from or written with. */
struct object {
    struct version_vector vector;
    uint32_t sibling_count;
    struct sibling siblings[OBJECT_SIBLINGS_MAX];
};

enum object_status {
    OBJECT_OK,
    OBJECT_FULL /* of a write: too many siblings. Of a merge: too many actors */
};

struct object_write {
    uint64_t counter;   /* the least counter that the dot may have */
    struct bytes value; /* ignored for a tombstone */
    struct timestamp at;
    uint64_t deadline; /* wall time in milliseconds; 0: none. Ignored for a tombstone */
    bool tombstone;
    bool blind;       /* the writer gave no context: the write supersedes what is older */
    uint8_t replicas; /* of the key; may be 0 for up to eight */
};

void object_clear(struct object *object);
/* The object knows of no write. */
bool object_is_empty(const struct object *object);
/* The new write gets a dot of `actor` that is greater than all known ones, supersedes the siblings
 * that `context` covers (when write->blind: those that are older than it), and stands beside the
 * others. On OBJECT_FULL the object is unchanged. */
MUST_USE enum object_status object_write(struct object *object, uint64_t actor,
                                         const struct version_vector *context,
                                         const struct object_write *write, struct dot *dot);
/* object := the join of both. A sibling survives when both have it, or when the side without it
 * does not know its dot. Siblings beyond OBJECT_SIBLINGS_MAX or OBJECT_VALUES_MAX are superseded,
 * the oldest first: a merge may not refuse them, because replicas must agree. On OBJECT_FULL the
 * object is unchanged. Copies of one generation join their bodies, which may take `arena`. */
MUST_USE enum object_status object_merge(struct object *object, const struct object *other,
                                         struct arena *arena);
/* True only if the object is one blind value or tombstone, which a merge with `other` leaves as it
 * is. That is how a SET or a DEL finds most replicas. */
bool object_replaces(const struct object *object, const struct object *other);
/* The sibling with this dot. Null when it has been superseded, or was never here. */
const struct sibling *object_sibling(const struct object *object, struct dot dot);
/* Every replica calls this after a write or a merge. It marks siblings as overtaken that are older
 * than the newest blind one (by timestamp, value and dot), or within the reach of another, as if
 * the blind writer had seen them. A value that a tombstone hides becomes a hidden tombstone with
 * the same dot and timestamp, which frees its bytes. Hidden tombstones stay hidden; otherwise the
 * newest sibling of all never is. */
void object_settle(struct object *object);
/* Of two objects with one digest, the one with more tombstones has freed more deleted values. */
uint32_t object_tombstone_count(const struct object *object);
/* By timestamp, value, deadline and dot: the order in which last write wins. */
bool sibling_is_older(const struct sibling *left, const struct sibling *right);
/* A blind sibling's reach is its own timestamp. */
struct timestamp sibling_reach(const struct sibling *sibling);
/* Prepares an object for a reader: removes overtaken siblings, and their dots from the vector,
 * because the reader's next write must not supersede what the reader was not shown. The vector is
 * then what the reader has seen, with its reach and its latest timestamp. */
void object_leave_out_overtaken(struct object *object);
/* The greatest timestamp of any sibling; 0 when there is none. */
struct timestamp object_latest(const struct object *object);
/* The same of its values. Increments and new deadlines do not make a value newer. */
struct timestamp object_newest_value(const struct object *object);
/* object_latest() if the write needs a later timestamp than that to have its full effect, else 0.
 * A blind write must be later than every sibling but its own copies, which two owners may have
 * minted. A write with a context must only be later than what would hide it. */
struct timestamp object_newer_than(const struct object *object, const struct object_write *write);

/* Shortens the vector. All replicas must know every write up to `known`. When no sibling is later
 * than that, no replica holds what the siblings superseded, so the vector need not say so. It keeps
 * only the siblings' actors and `actor`. */
void object_fold(struct object *object, uint64_t actor, struct timestamp known);

/* Leaves out the oldest actors until `left` are left, but none that has a sibling, here or in
 * `beside` (may be null), and none of `lasting`. A replica that has slept all the while may then
 * bring back a sibling of theirs that was superseded. */
void object_leave_out_oldest(struct object *object, const struct object *beside,
                             const struct version_vector *lasting, uint32_t left);

/* Whether a sibling may go: it is a tombstone, or a newer blind write hides it, and all replicas
 * know every write up to its time, because that is not after the horizon. */
bool object_is_forgettable(const struct sibling *sibling, struct timestamp horizon);

/* Whether `other` holds what the object's writes have replaced, although its replica knows every
 * write up to `known` and none of these is later. Then every replica had lost them, and an old disk
 * has brought them back. */
bool object_was_lost(const struct object *object, const struct object *other,
                     struct timestamp known);
/* Before a merge with `other`, and unless the object was lost: removes siblings at or before
 * `known` that `other` has not heard of. They were superseded there, and the tombstone that did so
 * is forgotten. The vector still covers them, so merging tells other replicas. */
void object_drop_superseded(struct object *object, const struct object *other,
                            struct timestamp known);
/* Whether that would drop a value that has not expired. */
bool object_would_drop_live(const struct object *object, const struct object *other,
                            struct timestamp known, struct wall_time now);

void object_encode(const struct object *object, struct buffer *to);
/* Values borrow from `from`. Checks every invariant: false on bytes that object_encode() of no
 * release can have made. */
MUST_USE bool object_decode(struct bytes from, struct object *object);
/* The format that these bytes claim; 0 when there are none. */
static inline uint8_t object_format(struct bytes encoded) {
    return encoded.size == 0 ? 0 : encoded.data[0];
}
static inline bool object_format_is_known(uint8_t format) {
    return format == OBJECT_VERSION || format == OBJECT_VERSION_OF_0_1;
}

/* A digest of key, vector, and the siblings' dots, timestamps and bodies: two objects have the same
 * when these are equal. It is 0 only for an object without siblings, which is never kept. A Merkle
 * leaf is the XOR of digests, and digest reads compare them. */
uint64_t object_digest(const struct object *object, struct bytes key);
/* Computes the digest from full_key_hash() of the key. */
uint64_t object_digest_hashed(const struct object *object, uint64_t key_hash);

/* The winner, for clients that want one value: the newest sibling that is no tombstone. Null when
 * there is none. So a value that no client has deleted is shown, whatever was deleted beside it. */
const struct sibling *object_winner(const struct object *object);
/* Siblings that are neither tombstones nor overtaken. Like object_winner(), it knows no clock and
 * no sums: readers use generation.h. */
uint32_t object_live_count(const struct object *object);

/* The timestamp of the write, or of its last update. */
struct timestamp sibling_last_change(const struct sibling *sibling);
struct timestamp object_last_change(const struct object *object);
/* The timestamp of the write with this dot, or of the update with this actor and timestamp. False
 * when the object has neither. */
MUST_USE bool object_time_of(const struct object *object, struct dot dot, struct timestamp *at);
/* Returns the number of shares in the object's largest body. */
size_t object_share_count(const struct object *object);

/* --- shared by the files of this module */

/* Each of these encoded flags says that its field follows. */
enum { SIBLING_UPDATED = 0x20, SIBLING_REACHES = 0x40, SIBLING_EXPIRES = 0x80 };
/* object_decode() tries the first, which declines all but the result of a SET. */
MUST_USE bool object_decode_plain(struct bytes from, struct object *object);
MUST_USE bool object_decode_any(struct bytes from, struct object *object);
/* Whether the object has no sibling, or one that is older and was never updated. */
bool object_is_older_than(const struct object *object, struct timestamp at);
/* Whether both are one SET, which two owners may have minted: one generation with two dots. */
bool siblings_are_twins(const struct sibling *left, const struct sibling *right);
const struct sibling *object_twin(const struct object *object, const struct sibling *sibling);
/* Joins each of the object's bodies into those of `siblings` that are the same generation. */
void object_give_bodies(const struct object *object, struct sibling *siblings, uint32_t count,
                        struct arena *arena);
uint64_t object_digest_bodies(const struct object *object, uint64_t digest);

#endif
