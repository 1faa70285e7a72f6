/* key_contents: compares the values that DGET and inspect_key.lua show. Only a list has an order.
 *
 *     "text"     ["set", member...]     ["hash", field, value...]     ["sample", size, element...]
 *
 *     if (contents_summarize(before).hash != contents_summarize(after).hash)
 *         contents_append_change(before, after, &text);            // has "2" in place of "1"
 *
 * Values are encoded replies. A key that does not exist has no bytes.
 */
#ifndef DUNLIN_HARNESS_KEY_CONTENTS_H
#define DUNLIN_HARNESS_KEY_CONTENTS_H

#include "engine/base/bytes.h"

struct contents_summary {
    uint64_t hash, size; /* Both are 0 for a missing key. A string has the size 1. */
};

struct contents_summary contents_summarize(struct bytes value);
void contents_append_change(struct bytes before, struct bytes after, struct buffer *to);

#endif
