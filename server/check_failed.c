/* What a failed CHECK does in the daemon: it says where, and ends the process at once. The log
 * stays as it is on disk. */
#include "engine/base/check.h"
#include "server/last_words.h"

#include <stdlib.h>

void host_check_failed(const char *expression, const char *file, int line) {
    last_words("internal error: check failed: %s (%s:%d)", expression, file, line);
    abort();
}
