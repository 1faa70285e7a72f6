/* script_source: what can be told of a script without running it.
 *
 *     #!lua flags=no-writes          an optional first line, as in Redis 7
 *     return redis.call('GET', KEYS[1])
 *
 *     struct script_source script;
 *     if (script_source_read(text, &script, problem) && script.only_reads) ...
 */
#ifndef DUNLIN_REDIS_SCRIPT_SOURCE_H
#define DUNLIN_REDIS_SCRIPT_SOURCE_H

#include "engine/redis/script_host.h"

enum { SCRIPT_BYTES_MAX = 64 << 10, SCRIPT_DIGEST_DIGITS = 40, SCRIPT_MEMORY_MIN = 8 << 20 };
enum { SCRIPT_JUMPS_MAX = 2000 };

/* EVAL script numkeys key... argument... */
enum { SCRIPT_WORD = 1, SCRIPT_COUNT_WORD = 2, SCRIPT_FIRST_KEY_WORD = 3 };

struct script_source {
    struct bytes body; /* borrowed. Its lines have the numbers that they have in the text */
    bool has_header, only_reads;
    bool is_too_large; /* of one that cannot be read */
    uint64_t steps_to_compile;
};

/* A script's SHA-1, in lower-case hexadecimal digits. */
struct script_digest {
    uint8_t digits[SCRIPT_DIGEST_DIGITS];
};

struct script_digest script_digest_of(struct bytes text);
static inline struct bytes script_digest_bytes(const struct script_digest *digest) {
    return bytes_of(digest->digits, sizeof digest->digits);
}

/* Both are false after they have appended an error reply. */
MUST_USE bool script_source_read(struct bytes text, struct script_source *script,
                                 struct buffer *problem);
MUST_USE bool script_source_compiles(const struct script_source *script, struct buffer *problem);

/* Of EVAL and its kin. Null, or the error; then the count is 0. */
const char *script_count_keys(struct words words, uint32_t *count);
/* The reply to a run of `text` that has not returned. */
void script_put_failure(enum script_end end, const struct script_run *run, struct bytes text,
                        struct buffer *out);

#endif
