/* command: what a request means. A row of the table of commands (commands.h) says which
 * words of a request are keys and who may send it; a call is such a row with its words.
 *
 *     struct call call = {.command = command_find(words[0]), .words = words, .count = count};
 *     uint32_t keys = command_key_count(&call);
 */
#ifndef DUNLIN_NODE_COMMAND_H
#define DUNLIN_NODE_COMMAND_H

#include "engine/redis/command_names.h"
#include "engine/redis/step_command.h"

struct session;
struct call;
struct operation_result;
struct reply_slot;
struct transaction;

/* Who may run a command. The lists have names of subcommands with spaces between them. */
struct command_class {
    uint8_t rights;       /* enum user_right: the user needs all of these */
    bool needs_every_key; /* The command reveals keys that it does not name. */
    const char *for_all;  /* subcommands that need no right */
    /* The subcommands that tools repeat. "": the command without a subcommand. */
    const char *polled;
};

struct command {
    const char *name; /* upper case */
    uint16_t place;   /* in the table; the refused ones follow those that are offered */

    /* Writes the reply at once. */
    void (*answer)(struct session *session, const struct call *call, struct buffer *out);
    /* Or submits one operation or several; then, when all have ended well, writes the reply. A
     * command has the first function, or the other two, or none when it is refused. */
    void (*ask)(struct session *session, const struct call *call);
    void (*put)(struct session *session, const struct call *call,
                const struct operation_result *result, struct buffer *out);
    step_parser *parse; /* of a step on one key, else null */
    step_shower *show;

    uint16_t flags;
    struct command_class class;
    int8_t arity;        /* words, the name included; -n: at least n */
    uint8_t first_key;   /* word; 0: no keys */
    int8_t last_key;     /* -1: the last word; 0: the word before the first says how many */
    uint8_t key_step;    /* from one key to the next, and from one value to the next */
    uint8_t first_value; /* word; 0: no values */
    const char *group;
    const char *since;   /* the version of Redis, or of Dunlin for its own commands */
    const char *summary; /* of a refused command: why it is not offered */
};

/* One command. While the command runs, the call has its words, which are borrowed. When one of its
 * operations has ended, the call has no words. */
struct call {
    const struct command *command;
    const struct bytes *words;
    uint32_t count;
    bool has_marked_keys; /* false: its full keys are their names (full_key.h) */
    struct reply_slot *slot;
    uint64_t sequence;
    uint32_t ended;                        /* Which of the command's operations has ended. */
    const struct transaction *transaction; /* of an EXEC that has not begun */
};

static inline struct words call_words(const struct call *call) {
    return (struct words){call->words, call->count};
}
static inline bool command_is_offered(const struct command *command) {
    return command->answer != NULL || command->ask != NULL;
}
/* SCAN, KEYS, DBSIZE and FLUSHDB name no key, and may touch all. */
static inline bool command_walks_keys(const struct command *command) {
    return (command->flags & (COMMAND_READS | COMMAND_WRITES)) != 0 && command->first_key == 0;
}
/* True when word `index` of `count` is a key. Never of a script. */
bool command_word_is_key(const struct command *command, uint32_t index, uint32_t count);
/* A key can be read and deleted although `limit`, that of the node, has been lowered since. */
uint64_t command_key_bytes_max(const struct command *command, uint64_t limit);
uint32_t command_count_several_keys(const struct call *call);
/* Keys are the words first_key, first_key + key_step ... */
static inline uint32_t command_key_count(const struct call *call) {
    const struct command *command = call->command;
    if (command->first_key == 0 || call->count <= command->first_key)
        return 0;
    return (int)command->last_key == (int)command->first_key ? 1 : command_count_several_keys(call);
}
/* The word as the client has sent it: of a key, its name. */
struct bytes command_sent_word(const struct call *call, uint32_t index);
/* How many of the call's first words may be shown to others. The rest may hold a password. */
uint32_t command_public_words(const struct call *call);

#endif
