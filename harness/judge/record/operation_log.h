/* operation_log: every operation of a run as its client saw it, in the order of their moments: for
 * stories, exports and the oracle that asks whether there is an order.
 *
 *     client 0   |-- SET #12 --|     |-- GET: #12 --|
 *     client 1        |------- SET #13, in doubt ----------|
 *     moments    0    1        0     2              2      1        (numbers of operations)
 *
 * A client has one operation at a time, but the two parts of a batch count as two. They begin
 * together, and the second ends first. Without a log, null, nothing is written down.
 *
 *     operation_log_begin(log, &(struct logged_operation){.client = 0, .key = 3, .begun = now});
 *     operation_log_end(log, 0, OPERATION_DONE, &ids, now);
 */
#ifndef DUNLIN_HARNESS_OPERATION_LOG_H
#define DUNLIN_HARNESS_OPERATION_LOG_H

#include "engine/base/arena.h"
#include "harness/judge/record/id_set.h"
#include "harness/judge/record/shown.h"
#include "harness/scenario/scenario.h"

enum operation_end {
    OPERATION_UNDER_WAY,
    OPERATION_DONE,
    OPERATION_FAILED,   /* it changed nothing and gave nothing */
    OPERATION_IN_DOUBT, /* a write that may have been carried out, or may be later */
};

struct logged_operation {
    uint64_t begun, ended; /* nanoseconds; UINT64_MAX: it has not */
    uint32_t client, key, node;
    uint32_t connection; /* its client, or a further one of that client's pool (history.h) */
    uint32_t write;              /* its id; 0: this is a read */
    uint32_t ids_from, id_count; /* into the log's ids: the writes whose values a read gave */
    uint32_t from, until;        /* its moments; UINT32_MAX: it has not ended */
    const char *why;             /* what its client was told instead of an answer; or null */
    const char *reply;           /* expected_reply.h, where the ids do not say all; or null */
    /* Of a read: how old the newest acknowledged write of the key was when it began. UINT64_MAX:
     * there was none. */
    uint64_t since_write;
    /* What its reply has told. Of a DEL only whether the key was there; of a ttl, `sum` is that. */
    struct shown shown;
    uint8_t end;
    uint8_t ttl_form; /* enum ttl_form, where it asks for the ttl */
    bool one_winner; /* GET: other siblings do not show */
    bool asks_ttl;   /* PTTL: no value shows */
    bool watches;    /* it follows a WATCH of its key */
    bool is_second;  /* part of a batch */
    bool is_stale;   /* it missed an acknowledged write */
    bool ends_attempt; /* its client sends no further command for this attempt */
    uint8_t request;   /* with that: enum request_type */
    bool is_retried; /* it failed, and its client's next operation is the same request again */
};

/* The zero value is an empty log. */
struct operation_log {
    struct logged_operation *operations;
    uint32_t count, capacity;
    uint32_t *moments; /* an operation stands there when it begins, and when it ends */
    uint32_t moment_count, moment_capacity;
    uint32_t *ids;
    uint32_t id_count, id_capacity;
    uint32_t latest[SCENARIO_CONNECTIONS_MAX]; /* of each connection */
    struct arena texts;
};

void operation_log_begin(struct operation_log *log, const struct logged_operation *operation);
/* `ids` null: it gave none. */
void operation_log_end(struct operation_log *log, uint32_t client, enum operation_end end,
                       const struct id_set *ids, struct instant now);
/* What is known of the client's latest read once it has ended. */
void operation_log_judge(struct operation_log *log, uint32_t client, uint64_t since_write,
                         bool is_stale);
void operation_log_end_attempt(struct operation_log *log, uint32_t client, enum request_type type);
void operation_log_note_retry(struct operation_log *log, uint32_t client);
/* Why the client's latest operation was not done. */
void operation_log_explain(struct operation_log *log, uint32_t client, struct bytes why);
void operation_log_note_reply(struct operation_log *log, uint32_t client, const char *reply);
void operation_log_deinit(struct operation_log *log);

/* The operations of a log, key by key. */
struct operations_by_key {
    uint32_t *operations;
    uint32_t *ends; /* [key]: where the key's operations end, and those of the next begin */
};

struct operations_by_key operation_log_sort(const struct operation_log *log, uint32_t key_count);
void operations_by_key_deinit(struct operations_by_key *by_key);

#endif
