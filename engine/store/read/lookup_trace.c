#include "engine/store/read/lookup_trace.h"

#include "engine/base/list.h"
#include "engine/store/read/read_state.h"

void store_lend_lookup_trace(struct store *store, struct lookup_trace *trace) {
    store->read->trace = trace;
}

void lookup_trace_add(struct lookup_trace *trace, const struct lookup_step *step) {
    struct lookup_step *added = LIST_ADD(trace);
    *added = *step;
    if (step->key.size > 0)
        added->key = arena_copy(&trace->keys, step->key);
}
