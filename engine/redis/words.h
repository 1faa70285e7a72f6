/* words: a command as a client or a script has spelled it, and the errors that many commands share.
 *
 *     if (words.count > 3 && !command_word_is(words.items[3], "NX"))
 *         return command_reject(problem, COMMAND_SYNTAX_ERROR);
 */
#ifndef DUNLIN_REDIS_WORDS_H
#define DUNLIN_REDIS_WORDS_H

#include "engine/base/text.h"
#include "engine/redis/resp.h"

#define COMMAND_NOT_INTEGER "ERR value is not an integer or out of range"
#define COMMAND_OVERFLOW "ERR increment or decrement would overflow"
#define COMMAND_SYNTAX_ERROR "ERR syntax error"
#define COMMAND_WRONG_TYPE "WRONGTYPE Operation against a key holding the wrong kind of value"

/* Borrowed. The first is the command's name. */
struct words {
    const struct bytes *items;
    uint32_t count;
};

static inline bool command_word_is(struct bytes word, const char *name) {
    return word.size > 0 && word.size == strlen(name) && text_equal_ignoring_case(word, name);
}

/* The arity counts the name too. -n: at least n. */
static inline bool command_arity_allows(int8_t arity, uint32_t count) {
    return arity >= 0 ? count == (uint32_t)arity : count >= (uint32_t)-arity;
}

/* Appends the error, and returns false. */
static inline bool command_reject(struct buffer *problem, const char *sentence) {
    resp_put_error(problem, sentence);
    return false;
}

void command_append_lower(struct buffer *to, struct bytes name);
/* "wrong number of arguments for 'get' command" */
void command_put_wrong_count(struct buffer *out, struct bytes name);
void command_put_siblings_error(struct buffer *out, uint32_t count);
/* "the value has more than 1048576 bytes" */
void command_put_too_large(struct buffer *out, const char *what, uint64_t bytes_max);

#endif
