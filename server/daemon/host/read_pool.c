#include "server/daemon/host/read_pool.h"

#include "server/files/uncached_read.h"
#include "server/last_words.h"
#include "server/log/notes.h"

#include <pthread.h>

enum { STACK_BYTES = 256 << 10 };

static void push(struct pool_reads *reads, struct pool_read *read) {
    *(reads->count++ == 0 ? &reads->first : &reads->last->next) = read;
    reads->last = read;
}

static struct pool_read *pop(struct pool_reads *reads) {
    CHECK(reads->count > 0);
    struct pool_read *read = reads->first;
    reads->first = read->next;
    reads->count--;
    return read;
}

/* Waits for a read. Null when the pool stops and none is left. */
static struct pool_read *take_read(struct read_pool *pool) {
    uv_mutex_lock(&pool->lock);
    while (pool->waiting.count == 0 && !pool->stops)
        uv_cond_wait(&pool->has_work, &pool->lock);
    struct pool_read *read = pool->waiting.count == 0 ? NULL : pop(&pool->waiting);
    pool->running += read != NULL;
    uv_mutex_unlock(&pool->lock);
    return read;
}

static void run_thread(void *context) {
    struct read_pool *pool = context;
    (void)pthread_setname_np(pthread_self(), "dunlin-read");
    for (struct pool_read *read; (read = take_read(pool)) != NULL;) {
        read->status = (read->is_uncached ? uncached_read : store_file_read)(
            read->descriptor, read->offset, read->size, &read->bytes);
        uv_mutex_lock(&pool->lock);
        pool->running--;
        push(&pool->ended, read);
        uv_mutex_unlock(&pool->lock);
        CHECK(uv_async_send(&pool->wake) == 0);
    }
}

static void report_ended(uv_async_t *wake) {
    struct read_pool *pool = wake->data;
    uv_mutex_lock(&pool->lock);
    struct pool_reads ended = pool->ended;
    pool->ended = (struct pool_reads){0};
    uv_mutex_unlock(&pool->lock);
    while (ended.count > 0)
        pool->on_done(pop(&ended));
}

static void add_thread(struct read_pool *pool) {
    uv_thread_options_t options = {.flags = UV_THREAD_HAS_STACK_SIZE, .stack_size = STACK_BYTES};
    uv_thread_t thread;
    if (uv_thread_create_ex(&thread, &options, run_thread, pool) == 0) {
        *LIST_ADD(&pool->threads) = thread;
        return;
    }
    if (pool->threads.count == 0)
        last_words_without_thread("the disk's work");
    note_report(NOTE_WARNING, "the system allows only %u of %u threads for reads (read_threads)",
                pool->threads.count, pool->threads_max);
    pool->threads_max = pool->threads.count;
}

void read_pool_init(struct read_pool *pool, uv_loop_t *loop, uint32_t threads_max,
                    read_pool_done *on_done) {
    CHECK(threads_max > 0);
    *pool = (struct read_pool){.on_done = on_done, .threads_max = threads_max};
    CHECK(uv_mutex_init(&pool->lock) == 0 && uv_cond_init(&pool->has_work) == 0);
    CHECK(uv_async_init(loop, &pool->wake, report_ended) == 0);
    pool->wake.data = pool;
    /* A node that serves must not depend on the system for its first reader. */
    add_thread(pool);
}

void read_pool_deinit(struct read_pool *pool) {
    uv_mutex_lock(&pool->lock);
    pool->stops = true;
    uv_mutex_unlock(&pool->lock);
    uv_cond_broadcast(&pool->has_work);
    for (uint32_t i = 0; i < pool->threads.count; i++)
        CHECK(uv_thread_join(&pool->threads.items[i]) == 0);
    CHECK(pool->waiting.count == 0 && pool->running == 0);
    report_ended(&pool->wake);
    uv_close((uv_handle_t *)&pool->wake, NULL);
    uv_cond_destroy(&pool->has_work);
    uv_mutex_destroy(&pool->lock);
    LIST_DEINIT(&pool->threads);
}

void read_pool_start(struct read_pool *pool, struct pool_read *read) {
    /* A thread that allocated would get a heap of its own from the C library. */
    (void)buffer_reserve(&read->bytes, read->size + (read->is_uncached ? UNCACHED_READ_SPARE : 0));
    uv_mutex_lock(&pool->lock);
    CHECK(!pool->stops);
    push(&pool->waiting, read);
    bool lacks_thread = pool->waiting.count + pool->running > pool->threads.count;
    uv_mutex_unlock(&pool->lock);
    uv_cond_signal(&pool->has_work);
    if (lacks_thread && pool->threads.count < pool->threads_max)
        add_thread(pool);
}
