#include "engine/data/object/object_summary.h"

#include "engine/data/entry_key.h"
#include "engine/data/object/generation.h"
#include "engine/data/object/object_shed.h"

/* Replicas whose outlines differ are asked again, which a shorter value is not worth. */
enum { OUTLINED_BYTES_MIN = 1024, KEPT_BYTES = COUNTER_DIGITS_MAX + 1 };

void object_summarize(struct bytes entry, struct bytes encoded, struct buffer *to) {
    struct object object;
    if (entry.data[0] != ENTRY_DATA || !object_decode(encoded, &object))
        return;
    for (uint32_t i = 0; i < object.sibling_count; i++) {
        struct sibling *sibling = &object.siblings[i];
        if (sibling->value.size > 1 && !sibling_is_shed(sibling))
            sibling->value.size = 1; /* it tells the type of a collection */
    }
    object_encode(&object, to);
}

uint32_t object_outline(struct bytes encoded, struct buffer *to) {
    struct object object;
    if (encoded.size < OUTLINED_BYTES_MIN || !object_decode(encoded, &object))
        return 0;
    struct bytes *large = NULL;
    for (uint32_t i = 0; i < object.sibling_count; i++) {
        struct bytes *value = &object.siblings[i].value;
        if (value->size < KEPT_BYTES)
            continue;
        if (large != NULL || value->size < OUTLINED_BYTES_MIN)
            return 0;
        large = value;
    }
    if (large == NULL)
        return 0;
    uint32_t omitted = (uint32_t)large->size - KEPT_BYTES;
    large->size = KEPT_BYTES;
    object_encode(&object, to);
    return omitted;
}
