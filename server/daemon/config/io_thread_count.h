/* io_thread_count: how many I/O threads a node starts.
 *
 *     io_threads: a number    so many
 *                 auto        as the variable DUNLIN_IO_THREADS says, else by its share of cores
 */
#ifndef DUNLIN_SERVER_IO_THREAD_COUNT_H
#define DUNLIN_SERVER_IO_THREAD_COUNT_H

#include "server/daemon/config/server_config.h"

/* The count that `auto` means for a process with these limits on cores and file descriptors. */
uint32_t io_thread_count_for(uint32_t cores, uint64_t descriptors);
/* False, with a sentence, when DUNLIN_IO_THREADS is invalid. */
MUST_USE bool io_thread_count_choose(const struct server_config *config, uint64_t descriptors,
                                     uint32_t *count, struct buffer *problem);

#endif
