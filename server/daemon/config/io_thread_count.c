#include "server/daemon/config/io_thread_count.h"

#include "server/daemon/config/daemon_rows.h"
#include "server/memory/machine_memory.h"
#include "server/text/quoting.h"

#include <stdlib.h>

enum {
    /* With fewer, the threads would take turns with the engine, and only add their wake-ups. */
    CORES_MIN = 3,
    /* Even under TLS, more would wait for the engine. */
    AUTO_MAX = 4,
    DESCRIPTORS_MIN = 1024, /* with fewer, clients need them more */
};

static const char VARIABLE[] = "DUNLIN_IO_THREADS";

/* The other half is for the engine, the disk's threads and the kernel. */
uint32_t io_thread_count_for(uint32_t cores, uint64_t descriptors) {
    if (cores < CORES_MIN || descriptors < DESCRIPTORS_MIN)
        return 0;
    return cores / 2 < AUTO_MAX ? cores / 2 : AUTO_MAX;
}

bool io_thread_count_choose(const struct server_config *config, uint64_t descriptors,
                            uint32_t *count, struct buffer *problem) {
    struct server_config chosen = {.io_threads = config->io_threads};
    struct setting_problem refused = {0};
    const char *text = getenv(VARIABLE);
    if (chosen.io_threads == DAEMON_AUTO && text != NULL && text[0] != 0 &&
        !daemon_row_read(&DAEMON_ROWS[DAEMON_ROW_io_threads], text, &chosen, &refused)) {
        append_format(problem, "%s: ", VARIABLE);
        buffer_append(problem, buffer_bytes(&refused.why));
        buffer_deinit(&refused.why);
        return false;
    }
    uint32_t cores = (uint32_t)server_config_share(config, machine_cores());
    *count = chosen.io_threads != DAEMON_AUTO ? chosen.io_threads
                                              : io_thread_count_for(cores, descriptors);
    return true;
}
