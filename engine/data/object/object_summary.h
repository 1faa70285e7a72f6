/* object_summary: an object whose values are cut off after their first byte.
 *
 * It has the object's digest, deadlines and type. The store keeps it beside the key of a large
 * value, so that SCAN, KEYS and DBSIZE need not read that value.
 *
 *     store_summarize_values(store, object_summarize);
 */
#ifndef DUNLIN_DATA_OBJECT_SUMMARY_H
#define DUNLIN_DATA_OBJECT_SUMMARY_H

#include "engine/base/bytes.h"

/* Appends nothing unless the store's entry is the object of a client's key. */
void object_summarize(struct bytes entry, struct bytes encoded, struct buffer *to);

/* An outline is the object of one large value, of which only enough is kept to show that it is no
 * number. It answers the reads that need no value, and must never be stored or merged. Returns how
 * many bytes were left out; 0 for any other object, and then nothing is appended. */
uint32_t object_outline(struct bytes encoded, struct buffer *to);

#endif
