/* operation: what a client session asks of the coordinator, and what comes back.
 *
 *     session --node_submit(node, &operation)--> coordinator ... replicas
 *     session <--node->complete(node, link, tag, &result)--'
 *
 * node_submit() may complete the operation before it returns. Bytes in an operation are borrowed
 * for the call; bytes in a result are borrowed for the call of complete(). Every operation
 * submitted completes exactly once, unless its link closes first (then it may go on in the cluster,
 * but the client is not told).
 */
#ifndef DUNLIN_NODE_OPERATION_H
#define DUNLIN_NODE_OPERATION_H

#include "engine/data/object/update.h"
#include "engine/node/coordinator/quorum/reach.h"
#include "engine/node/core/budget.h"
#include "engine/node/core/quorum.h"
#include "engine/node/core/view.h"

enum operation_kind {
    OPERATION_GET,
    OPERATION_PUT,
    OPERATION_DELETE,
    OPERATION_UPDATE,           /* its steps are in `value`: update.h */
    OPERATION_LOCAL,            /* what this node's own replica holds, without asking another
                                 * node */
    OPERATION_SCAN,             /* keys that this node lists, from a cursor on */
    OPERATION_CHECKPOINT_BEGIN, /* of this node's store: completes when it has begun */
    OPERATION_CHECKPOINT,       /* completes when it has ended; the result's cursor is its number */
    OPERATION_CHECKPOINT_REMOVE, /* of the number in `cursor` */
    OPERATION_MAP,               /* the cluster's map: completes with its bytes as the only key */
    OPERATION_MAP_PROPOSE,       /* the next one, in `value` */
    OPERATION_PROBE_PEERS,       /* how long messages to other members take, there and back */
    OPERATION_PROBE_DISK,        /* the same of a write to the log, and of its sync */
    OPERATION_BACKUP_BEGIN,      /* node_backup.h */
    OPERATION_BACKUP_READ,       /* of the file named in `key`, at the offset in `cursor` */
    OPERATION_BACKUP_RENEW,
    OPERATION_LIST,          /* the cluster's keys from `cursor` and `key` on: key_page.h */
    OPERATION_BACKUP_SCRUB,  /* of the table named in `key` */
    OPERATION_SPREAD_SCRIPT, /* in `value`, to all members */
    OPERATION_FLUSH,         /* listing/key_flush.h */
    OPERATION_COUNT,         /* the cluster's keys in `partitions`: key_page.h */
    OPERATION_KINDS,
};

enum {
    /* what a read may answer without having asked for room; peers know it too */
    OPERATION_ROOM_SMALL = 16 << 10,
};

/* Who asks for a change of the cluster map, for the log. */
struct operation_asker {
    struct bytes user, client;
};

/* Of the update with which a DEL ends (client_delete.c). The zero value is of any other. */
struct delete_ending {
    bool may_be_too_old; /* A value that it leaves may have been acknowledged before it began. */

    bool is_set;
    bool is_contested; /* The DEL is in doubt unless the update succeeds. */
    bool has_deleted;  /* It has met a live value already. */
    bool may_miss_value; /* It has heard fewer replicas than a read needs. */
};

/* The reason of a DEL that is stored, and is in doubt only about its count. */
#define DELETE_UNCOUNTED "the key is deleted, but it is not known whether it existed"

struct partition_set;

/* What the reply to a read shows of the key. */
enum read_need { NEEDS_VALUE, NEEDS_LENGTH, NEEDS_STATE };

/* Why a command has waited in vain. */
struct busy_cause {
    enum { BUSY_NOT, BUSY_OVERLOADED, BUSY_SILENT, BUSY_MEMORY, BUSY_STOPPING } kind;
    uint16_t member;
    bool asks_others; /* The member coordinates, so it may only be waiting for other replicas. */
};

struct operation {
    enum operation_kind kind;
    struct link_id link; /* whose session */
    uint64_t tag;        /* the session's own number for it */
    struct bytes key;
    struct bytes value;
    uint64_t deadline;                    /* of a put: wall time in milliseconds; 0: none */
    const struct version_vector *context; /* of a causal put or delete; null: blind */
    struct timestamp cutoff; /* of a flush's listing or delete: it spares what is later. 0: none */
    const struct operation_asker *asker;  /* of a proposed map; may be null */
    struct instant heard;                 /* when the bytes that ask for it were read */
    uint8_t r, w, dw, pr, pw;             /* or QUORUM_DEFAULT */
    uint64_t room;                        /* of a read or update: bytes that the object may have */
    enum read_need need;                  /* of a get */
    uint32_t source; /* of a get with room: 1 + the member that told the object's size; 0: none */
    uint64_t cursor;                      /* of a scan; 0 begins. Of a checkpoint: its number */
    const struct partition_set *partitions; /* of a count */
    uint32_t count;                       /* of a scan: about how many keys */
    uint8_t hidden_types; /* of a scan: a bit for each enum value_type that is left out */
    uint32_t keyspaces;   /* of a listing: a bit for each that is wanted */
    uint32_t databases;   /* of a scan or a flush: a bit for each that is wanted */
    bool yields;          /* of a listing: it begins in a later step */
    bool may_miss_hints;  /* of a flush's listing: flush_cutoff_may_miss_hints() */
    bool vouches;         /* of a backup: it lacks some members */
    bool from_session; /* A client's command asks for exactly this, unlike for a flush's delete. */
    bool is_repeat; /* PEER_FLAG_REPEAT */
    bool ignores_count; /* of a delete: no reply shows whether the key existed */
    struct delete_ending ending; /* of an update */
    struct busy_cause turned_away;
};

enum operation_status {
    OPERATION_OK,
    /* nothing was written; asking again in the same way will not help: `reason` */
    OPERATION_REFUSED,
    OPERATION_UNAVAILABLE, /* nothing was written: too few replicas can be reached */
    OPERATION_IN_DOUBT,    /* some replica may have the write, too few said so in time */
    OPERATION_BUSY,        /* nothing was written: overloaded, ask again later */
    OPERATION_FULL,        /* nothing was written: no space is left on a disk */
    OPERATION_FAILED,      /* this node's store failed */
    OPERATION_LARGE,       /* nothing was done: the object has more bytes than there was room for */
    OPERATION_STATUSES,
};

/* What a probe has measured. */
struct operation_time {
    struct bytes name; /* whose, or of what */
    struct duration took;
    bool is_answered; /* else none came in time */
};

struct key_counts;
struct key_page;

struct operation_result {
    enum operation_status status;
    const char *reason; /* one sentence for people when status is not OPERATION_OK */
    const struct object
        *object; /* of get and local: merged siblings, never null when OK (may be empty) */
    uint32_t omitted; /* of a get that needs no value: `object` is an outline without these bytes */
    const struct version_vector
        *context; /* of a causal put or delete: covers it and what it superseded */
    /* Of an update. Also of a get, in place of `object`, if the key is linearizable. */
    const struct key_state *before;
    struct bytes answers;      /* of an update with calls, in place of `before`: key_runner.h */
    struct timestamp revision; /* of a linearizable key: revision.h */
    bool existed;              /* of put and delete: the key had a live value */
    bool has_company;          /* of put and delete: other values stand beside it */
    uint64_t cursor;           /* of a scan: where to go on; 0 at the end */
    const struct bytes *keys;  /* of a scan */
    uint32_t key_count;
    const struct key_page *page;        /* of a listing */
    const struct key_counts *counts;    /* of a count */
    const struct operation *again;      /* of OPERATION_LARGE: what to submit when there is room */
    uint64_t bytes;                     /* for so many bytes */
    const struct operation_time *times; /* of a probe */
    uint32_t time_count;
};

/* Of a DEL that is stored. It says 0 only where a read would have said that the key is absent. */
static inline struct operation_result operation_deleted(bool existed, bool may_miss_value) {
    if (!existed && may_miss_value)
        return (struct operation_result){.status = OPERATION_IN_DOUBT, .reason = DELETE_UNCOUNTED};
    return (struct operation_result){.status = OPERATION_OK, .existed = existed};
}

static inline bool operation_is_uncounted(const char *reason) {
    return reason != NULL && bytes_equal(bytes_of_text(reason), bytes_of_text(DELETE_UNCOUNTED));
}

void node_submit(struct node *node, const struct operation *operation);

/* Operations on these keys will follow, at most STORE_PREFETCH_MAX. It only saves them time. */
void node_prefetch_keys(struct node *node, uint8_t database, const struct bytes *names,
                        uint32_t count);

/* The update that does what a blind put or delete does. Its steps are appended to `steps`. */
static inline struct operation operation_as_update(const struct operation *write,
                                                   struct wall_time now, struct buffer *steps) {
    struct operation update = *write;
    update_encode_time(now, steps);
    if (write->cutoff.value != 0)
        update_encode_step(&(struct update_step){.verb = STEP_GUARD, .revision = write->cutoff},
                           steps);
    update_encode_step(
        &(struct update_step){.verb = write->kind == OPERATION_PUT ? STEP_SET : STEP_DELETE,
                              .value = write->value,
                              .deadline = write->deadline},
        steps);
    update.kind = OPERATION_UPDATE;
    update.value = buffer_bytes(steps);
    return update;
}

/* The step that does what a get does. */
static inline struct update_step operation_read_step(const struct operation *get) {
    return (struct update_step){.verb = STEP_READ,
                                .flags = get->need == NEEDS_STATE ? 0 : STEP_SHOWS_VALUE};
}

/* --- for those that carry operations out */

/* What the session is told of a failure. A DEL's tombstone stands, whatever becomes of its end. */
struct operation_result operation_failure(struct delete_ending ending, enum operation_status status,
                                          const char *reason);
void operation_fail(struct node *node, const struct operation *operation,
                    enum operation_status status, const char *reason);
/* Answers -BUSY, with the cause that the operation carries. */
void operation_turn_away(struct node *node, const struct operation *operation);
/* The text lasts until the end of the step. */
const char *operation_why_busy(struct node *node, struct busy_cause cause);
/* The session submits the operation again when it has room for so many bytes. */
void operation_postpone(struct node *node, const struct operation *again, uint64_t bytes);

/* Whether a request that began before that time still has no answer. */
bool node_has_request_before(struct node *node, struct instant time);

#endif
