#include "engine/data/object/object_summary.h"

#include "engine/data/entry_key.h"
#include "engine/data/object/object_shed.h"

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
