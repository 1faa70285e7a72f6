/* read_pool: threads that only read files, so that many reads wait for the disk at once and no sync
 * waits behind them.
 *
 *     loop --read_pool_start--> waiting --a thread reads--> ended --the loop wakes--> on_done
 *
 * libuv has one pool for all work, and makes all its threads at once. Here a thread is made when a
 * read finds none idle, so a node whose data is in the page cache has hardly any.
 *
 *     read_pool_init(&pool, &loop, 64, on_done);
 *     read_pool_start(&pool, &read);
 *     read_pool_deinit(&pool);        // before the loop runs for the last time
 */
#ifndef DUNLIN_SERVER_READ_POOL_H
#define DUNLIN_SERVER_READ_POOL_H

#include "engine/base/list.h"
#include "server/files/store_directory.h"

#include <uv.h>

struct pool_read {
    int descriptor;
    uint64_t offset, size;
    bool is_uncached;
    struct buffer bytes;
    enum disk_status status;
    struct pool_read *next;
};

struct pool_reads {
    struct pool_read *first, *last;
    uint32_t count;
};

typedef void read_pool_done(struct pool_read *read);

struct read_pool {
    read_pool_done *on_done;
    uv_async_t wake;
    LIST_OF(uv_thread_t) threads;
    uint32_t threads_max;
    uv_mutex_t lock; /* guards the fields below */
    uv_cond_t has_work;
    struct pool_reads waiting, ended;
    uint32_t running;
    bool stops;
};

void read_pool_init(struct read_pool *pool, uv_loop_t *loop, uint32_t threads_max,
                    read_pool_done *on_done);
/* Waits for all reads, and reports them. */
void read_pool_deinit(struct read_pool *pool);
/* The pool owns the read until on_done() gets it, on the loop's thread. */
void read_pool_start(struct read_pool *pool, struct pool_read *read);

#endif
