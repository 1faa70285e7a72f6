/* key_call: a command that runs whole on one key's state, and writes its reply (a CALLS row of
 * commands.h). Its function returns null, or an error, in which case it has changed nothing.
 *
 *     const char *command_append(struct key_call *call) {
 *         if (!key_call_finds(call, VALUE_STRING))
 *             return COMMAND_WRONG_TYPE;
 *         ...
 *         return key_call_store(call, VALUE_STRING, &longer);
 *     }
 */
#ifndef DUNLIN_REDIS_KEY_CALL_H
#define DUNLIN_REDIS_KEY_CALL_H

#include "engine/redis/commands.h"
#include "engine/redis/key_runner.h"

#define CALL_VALUE_TOO_LARGE "REFUSED nothing was done: the value would be larger than limits.value"
#define CALL_REPLY_TOO_LARGE "ERR the reply would be larger than twice limits.value"
#define CALL_TAKES_TOO_LONG                                                                        \
    "REFUSED nothing was written: the commands on one key would take too long: send smaller "      \
    "transactions, simpler patterns, or more fields in each command"
#define CALL_NOT_FRACTION "ERR value is not a valid float"
#define CALL_NOT_POSITIVE "ERR value is out of range, must be positive"
#define CALL_NOT_FINITE "ERR increment would produce NaN or Infinity"
#define CALL_CONSENSUS_CURE                                                                        \
    "`--linearizable` of `dunlin init` or `local-cluster` sets it for every key, and `dunlin "     \
    "cluster keyspace` in a running cluster, once that change has ended"
#define CALL_NEEDS_CONSENSUS                                                                       \
    "hashes, sets and sorted sets need the cluster's version 14, or a linearizable keyspace: "     \
    "run `dunlin cluster upgrade`"

enum { CALL_STEPS_OF_DIGIT = 10 }; /* of a fraction, which can have thousands */
enum { CALL_STEPS_OF_FIELD = 3, CALL_FIELDS_MOVED_PER_STEP = 16, CALL_COPIED_BYTES_PER_STEP = 64 };

/* How the runner's fields relate to the value of a draft that has a collection. */
enum fields_phase {
    FIELDS_CLOSED,
    FIELDS_OPEN,    /* They are those of the value. */
    FIELDS_CHANGED, /* They replace the value, which key_call_flush() has yet to encode. */
};

/* Changes that can still be dropped, by freeing `made`. */
struct key_draft {
    struct update_run run;
    struct buffer made; /* the last value that a call has made */
    enum fields_phase fields;
    uint64_t encoded_bytes_max; /* An encoding of the open fields is no larger. */
};

struct key_call {
    struct words words;
    enum resp_version protocol;
    uint32_t allowed; /* CALL_MAY_READ ... */
    bool only_reads;
    struct wall_time now;
    uint64_t shown_time; /* microseconds; 0 until its script has asked for TIME */
    struct key_runner *runner;
    struct key_draft *draft;
    struct buffer *out; /* empty at first */
};

typedef const char *call_function(struct key_call *call);

#define DECLARE_CALL(NAME, RUN, ...) call_function RUN;
COMMANDS(COMMAND_IGNORED, COMMAND_IGNORED, COMMAND_IGNORED, COMMAND_IGNORED, DECLARE_CALL)

/* `run` and `made` are what the draft was begun from. */
void key_draft_commit(struct key_draft *draft, struct update_run *run, struct buffer *made);

/* Of a string. Empty if the key is absent. Valid until the call changes it. */
static inline struct bytes key_call_value(const struct key_call *call) {
    return key_state_value(&call->draft->run.state);
}
/* The bytes that any command is charged for. A collection is charged by the fields visited. */
static inline size_t key_call_string_bytes(const struct key_call *call) {
    return call->draft->run.state.type == VALUE_STRING ? key_call_value(call).size : 0;
}
/* Whether the key is absent or has this type. */
static inline bool key_call_finds(const struct key_call *call, enum value_type type) {
    return !call->draft->run.state.exists || call->draft->run.state.type == type;
}
/* A loop that can make a reply of any size ends with this. The reply then becomes an error. */
static inline bool key_call_reply_is_too_large(const struct key_call *call) {
    return call->out->size > key_runner_reply_bytes_max(call->runner);
}

/* Replaces the value, and keeps the deadline. Takes the buffer over in any case. */
MUST_USE const char *key_call_store(struct key_call *call, enum value_type type,
                                    struct buffer *value);

/* The key's fields, until the call ends. Null if it has another type. */
struct field_list *key_call_open(struct key_call *call, enum value_type type);
/* The same for a call that may change them, and then closes them. They may borrow the call's words,
 * and what key_call_keep() returns. Only an error that refuses the update may follow a change. */
struct collection *key_call_edit(struct key_call *call, enum value_type type);
struct bytes key_call_keep(struct key_call *call, struct bytes bytes);
/* Makes the changed fields the key's value. Without any, the key is deleted. */
MUST_USE const char *key_call_close(struct key_call *call);
/* Encodes changed fields. It comes before a draft is copied or committed. */
void key_call_flush(struct key_call *call);

#endif
