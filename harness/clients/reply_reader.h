/* reply_reader: RESP2 replies as a client sees them, and the commands that it sends.
 *
 *     +OK\r\n   -ERR why\r\n   :7\r\n   $5\r\nhello\r\n   $-1\r\n   *2\r\n...
 *
 *     size_t size;
 *     if (reply_is_complete(bytes, &size) == REPLY_WHOLE) {
 *         struct reply_reader reader = {.bytes = bytes};
 *         struct reply reply;
 *         while (reply_next(&reader, &reply) == REPLY_WHOLE) ...  // an array, then its elements
 *     }
 */
#ifndef DUNLIN_HARNESS_REPLY_READER_H
#define DUNLIN_HARNESS_REPLY_READER_H

#include "engine/base/bytes.h"

enum reply_kind { REPLY_STATUS, REPLY_ERROR, REPLY_INTEGER, REPLY_BULK, REPLY_NULL, REPLY_ARRAY };
enum reply_state { REPLY_WHOLE, REPLY_CUT, REPLY_MALFORMED };

enum { REPLY_ELEMENTS_MAX = 1 << 20, REPLY_BULK_MAX = 64 << 20 };

struct reply {
    enum reply_kind kind;
    struct bytes text; /* of a status, an error or a bulk; borrowed */
    int64_t integer;   /* of an integer; of an array how many elements follow */
};

struct reply_reader {
    struct bytes bytes;
    size_t at;
};

/* One value, or the head of an array, a set, a map or a push. */
struct reply_part {
    uint8_t kind;
    bool is_null, is_head, is_bulk;
    int64_t count; /* as a head or a bulk announces it */
    uint64_t elements;
    struct bytes text, encoded;
};

/* Splits RESP2 and RESP3. The functions below accept only well-formed RESP2. */
enum reply_state reply_take_part(struct reader *reader, struct reply_part *part);

enum reply_state reply_next(struct reply_reader *reader, struct reply *reply);
/* For a value of DGET or DLOCAL. Of a hash or a set that has one field, as simulated clients keep
 * them, it gives that field's value or that member. */
enum reply_state reply_next_value(struct reply_reader *reader, struct reply *reply);
/* Whether `bytes` begin with a whole reply, elements included, and how long it is. */
enum reply_state reply_is_complete(struct bytes bytes, size_t *size);

/* Appends a command of `count` words. */
void reply_put_command(struct buffer *to, const struct bytes *words, uint32_t count);
void reply_put_select(struct buffer *to, uint8_t database);

#endif
