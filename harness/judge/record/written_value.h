/* written_value: what simulated clients write, so that any value that comes back names its writer.
 *
 *     | write id | checksum over id, key and size | filler that follows from the id |
 *       8 digits   8 digits, hexadecimal
 *
 * A value that is to be incremented is a number: its write's id times WRITTEN_NUMBER_UNIT. So it
 * still names its writer when increments have been added. A text begins with 0, a number never.
 *
 *     written_value_encode(id, key, 100, &buffer);
 *     if (!written_value_decode(bytes, key, &id)) -> no client wrote this to this key
 */
#ifndef DUNLIN_HARNESS_WRITTEN_VALUE_H
#define DUNLIN_HARNESS_WRITTEN_VALUE_H

#include "engine/base/bytes.h"

enum { WRITTEN_VALUE_MIN = 16 };
/* The id of a value that a run begins with is this plus its key: see history_write_of(). */
enum { WRITTEN_STORED_ID = 1 << 27 };
#define WRITTEN_NUMBER_UNIT INT64_C(1000000000000)

/* Appends `size` bytes, at least WRITTEN_VALUE_MIN. */
void written_value_encode(uint32_t id, uint32_t key, size_t size, struct buffer *to);
/* Like written_value_encode(), with a filler that does not compress. */
void written_value_encode_random(uint32_t id, uint32_t key, size_t size, struct buffer *to);
void written_number_encode(uint32_t id, struct buffer *to);
/* The write that a number began with; 0: it began with an increment. `sum` has been added since. */
uint32_t written_number_split(int64_t number, int64_t *sum);
/* What a client wrote, within a stored value. A hash or a set has one field, which holds that. */
struct bytes written_value_within(struct bytes value);
/* Decodes a text, or a number that began with a write. */
MUST_USE bool written_value_decode(struct bytes value, uint32_t key, uint32_t *id);
/* The id that a value claims, for a caller that does not know its key yet; 0: none. */
uint32_t written_value_claimed_id(struct bytes value);

#endif
