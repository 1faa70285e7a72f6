/* reply_queue: the commands of one session that are under way, in the order in which they came.
 *
 *      head                               tail
 *        v                                 v
 *     [RUNNING][DONE "$1.."][RUNNING][DONE "+OK"]          replies leave at the head only
 *
 * A ring of slots, each with the reply of its command once it is known. Slots and their buffers are
 * used over and over: a session in steady state allocates nothing. Sequence numbers count the
 * commands of the session and name the slots.
 *
 * Two commands conflict when they touch the same key and one of them writes. Keys are compared by
 * their hashes: a collision makes a command wait without need, nothing worse. A command with more
 * than REPLY_KEYS_MAX keys is taken to touch every key.
 *
 *     struct reply_queue queue = {0};
 *     reply_queue_init(&queue, 128);
 *     if (!reply_queue_find_conflict(&queue, &footprint, &sequence)) {
 *         struct reply_slot *slot = reply_queue_open(&queue, &footprint, &sequence);
 *         ...
 *         slot->is_done = true;
 *     }
 *     while ((slot = reply_queue_head(&queue)) != NULL && slot->is_done)
 *         reply_queue_pop(&queue);
 *     reply_queue_deinit(&queue);
 */
#ifndef DUNLIN_NODE_REPLY_QUEUE_H
#define DUNLIN_NODE_REPLY_QUEUE_H

#include "engine/data/object/update.h"
#include "engine/node/client/protocol/command.h"
#include "engine/node/client/session/write_chain.h"
#include "engine/node/core/budget.h"

enum {
    REPLY_KEYS_MAX = 16,
    REPLY_SLOTS_MIN = 8,
    REPLY_SLOTS_KEPT = 64, /* more are given back when the client has nothing to ask for a second */
    REPLY_SLOTS_MAX = 1 << 16,
    REPLY_BUFFER_KEPT = 1 << 10, /* a slot's buffer that grew beyond this is freed after use */
};

/* Which keys a command touches. */
struct footprint {
    bool writes;
    bool every_key;
    uint32_t count;
    uint64_t hashes[REPLY_KEYS_MAX];
};

static inline bool footprint_has_one_key(const struct footprint *footprint) {
    return footprint->count == 1 && !footprint->every_key;
}

struct gather;
struct transaction;

/* Of the node's memory, until the reply is known. */
struct reply_claim {
    enum budget_room_kind kind;
    uint64_t bytes; /* 0: none */
};

struct reply_slot {
    bool is_done;
    bool is_silent;        /* the client wants no reply to this one */
    bool is_scripts_error; /* the reply at hand is an error whose text a script has chosen */
    struct busy_cause turned_away; /* its operations are refused */
    const struct command *command;
    const struct command *rejected; /* without a `command`: what was asked for, if that is known */
    struct instant parsed_at;
    struct buffer excerpt; /* of the command's words: slowlog.h */
    struct footprint footprint;
    struct reply_claim claim;
    struct chain_link chain;
    bool reads_large; /* a large answer is under way */
    struct buffer reply;
    struct buffer key;     /* of a causal command; of a scan its pattern; of IFEQ what it expects */
    uint64_t detail;       /* what else the command must remember until it completes */
    struct gather *gather; /* of a command with many operations; kept for the next one */
    struct transaction *transaction; /* of an EXEC, until its reply is known */
    /* Of a step on one key: the step without its value, and when it was made. */
    struct parsed_step parsed;
    struct wall_time now;
};

/* Begins as the zero value, then reply_queue_init(). */
struct reply_queue {
    struct reply_slot *slots;
    uint32_t capacity; /* a power of two, or 0 */
    uint32_t slots_max;
    uint64_t head; /* sequence numbers */
    uint64_t tail;
    uint32_t writes_running;
    /* A counting filter of the keys of running commands, by their hashes. It spares most commands
     * the search for a conflict. */
    uint32_t *keys_running;
    uint32_t wide_running; /* commands that touch every key */
};

void reply_queue_init(struct reply_queue *queue, uint32_t slots_max);
void reply_queue_deinit(struct reply_queue *queue);
/* Gives back what an earlier crowd of commands needed. Nothing is under way. */
void reply_queue_rest(struct reply_queue *queue);
/* Bytes that the queue may keep between commands beyond a few slots. */
uint64_t reply_queue_slack(const struct reply_queue *queue);

static inline uint32_t reply_queue_count(const struct reply_queue *queue) {
    return (uint32_t)(queue->tail - queue->head);
}
static inline bool reply_queue_is_full(const struct reply_queue *queue) {
    return reply_queue_count(queue) >= queue->slots_max;
}
static inline struct reply_slot *reply_queue_slot(const struct reply_queue *queue,
                                                  uint64_t sequence) {
    CHECK(sequence - queue->head < queue->tail - queue->head);
    return &queue->slots[sequence & (queue->capacity - 1)];
}
/* Null when nothing is under way. */
static inline struct reply_slot *reply_queue_head(const struct reply_queue *queue) {
    return queue->head == queue->tail ? NULL : reply_queue_slot(queue, queue->head);
}
/* The command with this number has been answered, or at least knows its answer. */
static inline bool reply_queue_is_done(const struct reply_queue *queue, uint64_t sequence) {
    return sequence < queue->head || reply_queue_slot(queue, sequence)->is_done;
}

/* The newest command under way that a command with this footprint has to wait for. */
bool reply_queue_find_conflict(const struct reply_queue *queue, const struct footprint *footprint,
                               uint64_t *sequence);
/* For a footprint of one key: the newest command under way on that key. False unless that one has
 * no other key, and ends after all the earlier ones. */
bool reply_queue_find_last(const struct reply_queue *queue, const struct footprint *footprint,
                           uint64_t *sequence);
/* Slots may move: pointers to others are stale afterwards. The queue is not full. */
struct reply_slot *reply_queue_open(struct reply_queue *queue, const struct command *command,
                                    const struct footprint *footprint, uint64_t *sequence);
void reply_queue_done(struct reply_queue *queue, struct reply_slot *slot);
/* The head is done and its reply has been taken. */
void reply_queue_pop(struct reply_queue *queue);

#endif
