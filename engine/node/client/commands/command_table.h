/* command_table: finds what a client asks for.
 *
 *     words --command_find()--> row of commands.h --command_run()--> a reply at once, or operations
 *                                                                         |
 *     reply <--command_complete()--------------- session_complete() <-----+
 *
 * What cannot be offered honestly has a row too: it says why, which helps more than "unknown
 * command".
 *
 *     const struct command *command = command_find(bytes_of_text("get"));
 *     CHECK(command_is_offered(command));
 */
#ifndef DUNLIN_NODE_COMMAND_TABLE_H
#define DUNLIN_NODE_COMMAND_TABLE_H

#include "engine/base/bytes.h"
#include "engine/base/units.h"

struct session;
struct call;
struct operation_result;
struct step_result;
struct update_step;

enum {
    COMMAND_READS = 1,           /* asks the coordinator, changes nothing */
    COMMAND_WRITES = 2,          /* may change its keys */
    COMMAND_WAITS = 4,           /* runs only when every earlier command of its session is done */
    COMMAND_BEFORE_AUTH = 8,     /* needs no password */
    COMMAND_SECRET = 16,         /* its arguments may hold a password */
    COMMAND_NEVER_QUEUED = 32,   /* runs at once between MULTI and EXEC too */
    COMMAND_CALLED_UNKNOWN = 64, /* see refused_commands.h */
};

/* Who may run a command. The lists have names of subcommands with spaces between them. */
struct command_class {
    uint8_t rights;       /* enum user_right: the user needs all of these */
    bool needs_every_key; /* it gives away keys that it does not name */
    const char *for_all;  /* subcommands that need no right */
    const char *polled;   /* those that tools repeat; "": the command without a subcommand */
};

struct command {
    const char *name; /* upper case */

    /* Writes the reply at once. */
    void (*answer)(struct session *session, const struct call *call, struct buffer *out);
    /* Or submits one operation or several; then, when all have ended well, writes the reply. A
     * command has the first function, or the other two, or none when it is refused. */
    void (*ask)(struct session *session, const struct call *call);
    void (*put)(struct session *session, const struct call *call,
                const struct operation_result *result, struct buffer *out);
    /* Of a step on one key, else null. The first returns false after it has appended an error. */
    bool (*parse)(const struct call *call, struct wall_time now, struct update_step *step,
                  struct buffer *problem);
    void (*show)(const struct session *session, const struct step_result *result,
                 struct buffer *out);

    uint8_t flags;
    struct command_class class;
    int8_t arity;        /* words, the name included; -n: at least n */
    uint8_t first_key;   /* word; 0: no keys */
    int8_t last_key;     /* -1: the last word */
    uint8_t key_step;    /* from one key to the next, and from one value to the next */
    uint8_t first_value; /* word; 0: no values */
    const char *group;
    const char *since;   /* the version of Redis, or of Dunlin for its own commands */
    const char *summary; /* of a refused command: why it is not offered */
};

static inline bool command_is_offered(const struct command *command) {
    return command->answer != NULL || command->ask != NULL;
}
/* SCAN, KEYS, DBSIZE and FLUSHDB name no key, and may touch all. */
static inline bool command_walks_keys(const struct command *command) {
    return (command->flags & (COMMAND_READS | COMMAND_WRITES)) != 0 && command->first_key == 0;
}
/* Null when there is no such command. Ignores case. */
const struct command *command_find(struct bytes name);
/* Commands that are offered, in the order of their names: 0 .. command_count() - 1. */
uint32_t command_count(void);
const struct command *command_at(uint32_t index);
/* Commands that are known but refused. */
uint32_t command_refused_count(void);
const struct command *command_refused_at(uint32_t index);
/* A number for each command: the offered ones, the refused ones, and last that of null. */
uint32_t command_place(const struct command *command);

/* True when word `index` of `count` is a key. */
bool command_word_is_key(const struct command *command, uint32_t index, uint32_t count);
/* Keys are the words first_key, first_key + key_step ... */
uint32_t command_key_count(const struct command *command, uint32_t count);

#endif
