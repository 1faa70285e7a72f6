#include "server/text/version_text.h"

#include "engine/base/text.h"
#include "engine/data/object/body.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <stdlib.h>

struct named_dot {
    const char *name;
    struct dot dot;
};

static int compare_names(const void *left, const void *right) {
    const struct named_dot *a = left, *b = right;
    return strverscmp(a->name, b->name);
}

static void append_gaps(struct buffer *to, const struct version_vector *clock, uint64_t actor) {
    const char *before = " without ";
    for (uint32_t i = 0; i < clock->gap_count; i++) {
        const struct dots *gap = &clock->gaps[i];
        if (gap->actor != actor)
            continue;
        append_format(to, "%s%" PRIu64, before, gap->first);
        if (gap->last > gap->first)
            append_format(to, "..%" PRIu64, gap->last);
        before = " ";
    }
}

void append_clock(struct buffer *to, const struct version_vector *clock, const char *const *names) {
    struct named_dot sorted[VECTOR_ENTRIES_MAX];
    for (uint32_t i = 0; i < clock->count; i++)
        sorted[i] = (struct named_dot){names[i], clock->dots[i]};
    qsort(sorted, clock->count, sizeof *sorted, compare_names);
    text_append(to, "[");
    for (uint32_t i = 0; i < clock->count; i++) {
        append_format(to, "%s%s: %" PRIu64, i > 0 ? ", " : "", sorted[i].name,
                      sorted[i].dot.counter);
        append_gaps(to, clock, sorted[i].dot.actor);
    }
    text_append(to, "]");
}

void append_sibling(struct buffer *to, const struct sibling *sibling, size_t bytes_max) {
    struct body body = body_of(sibling->body);
    if (sibling->flags & (SIBLING_TOMBSTONE | SIBLING_SHED)) {
        text_append(to, sibling->flags & SIBLING_TOMBSTONE ? "a delete" : "an expired value");
    } else if (sibling_type(sibling) != VALUE_STRING) {
        static const char *const NAMES[VALUE_TYPES] = {NULL, "a hash", "a set", "a sorted set"};
        text_append(to, NAMES[sibling_type(sibling)]);
    } else if (body.share_count > 0 || body_sum(&body) != 0) {
        int64_t start = 0;
        (void)text_parse_i64(sibling->value, &start);
        text_append_i64(to, (int64_t)((uint64_t)start + body_sum(&body)));
    } else {
        text_append(to, "\"");
        text_append_quoted(to, sibling->value, bytes_max);
        text_append(to, "\"");
    }
}
