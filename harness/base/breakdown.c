#include "harness/base/breakdown.h"

#include <stddef.h>

static breakdown_listener *listening;
static void *its_context;

void breakdown_listen(breakdown_listener *listener, void *context) {
    listening = listener;
    its_context = context;
}

void breakdown_tell(bool engine_checked) {
    breakdown_listener *listener = listening;
    listening = NULL;
    if (listener != NULL)
        listener(its_context, engine_checked);
}
