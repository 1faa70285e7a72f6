#include "server/daemon/wire/io_threads.h"

#include "server/daemon/wire/mailbox.h"
#include "server/daemon/wire/wires.h"
#include "server/text/quoting.h"
#include "server/yaml/daemon_settings.h"

struct io_thread {
    struct io_threads *all;
    pthread_t thread;
    struct mailbox orders;
    uint64_t polled_from; /* under all->lock: when its last poll that is reported in full began */

    /* The thread's own. */
    uv_loop_t loop;
    uv_prepare_t prepare;
    struct wires wires;
    struct buffer reports;
};

struct io_threads {
    uint32_t count; /* 0: there are only `own` */
    uint32_t next_lane;
    struct io_thread *items[IO_THREADS_MAX];
    struct buffer orders[IO_THREADS_MAX]; /* gathered in this turn */
    struct wires own;

    bool has_mailbox;
    struct mailbox reports;
    pthread_mutex_t lock;
    pthread_cond_t has_polled;
};

/* --- in an I/O thread ------------------------------------------------------------------------- */

static void take_order(void *context, const struct wire_message *order) {
    struct io_thread *thread = context;
    wires_take_order(&thread->wires, order);
    if (order->order == WIRE_CLOSE_ALL) { /* the loop ends with its last handle */
        uv_close((uv_handle_t *)&thread->prepare, NULL);
        uv_close((uv_handle_t *)&thread->orders.poll, NULL);
    }
}

static void gather_report(void *context, const struct wire_message *report) {
    mailbox_gather(&((struct io_thread *)context)->reports, report);
}

/* Reports go first, so that the engine works while this thread writes. */
static void on_prepare(uv_prepare_t *prepare) {
    struct io_thread *thread = prepare->data;
    struct io_threads *all = thread->all;
    mailbox_post(&all->reports, &thread->reports);
    wires_flush(&thread->wires);
    mailbox_post(&all->reports, &thread->reports);
    pthread_mutex_lock(&all->lock);
    thread->polled_from = thread->wires.poll_began;
    pthread_mutex_unlock(&all->lock);
    pthread_cond_signal(&all->has_polled);
    wires_begin_poll(&thread->wires);
}

static void *run(void *argument) {
    struct io_thread *thread = argument;
    (void)pthread_setname_np(pthread_self(), "dunlin-io");
    uv_run(&thread->loop, UV_RUN_DEFAULT);
    return NULL;
}

/* --- starting and stopping -------------------------------------------------------------------- */

static void destroy_thread(struct io_thread *thread) {
    CHECK(uv_loop_close(&thread->loop) == 0);
    wires_deinit(&thread->wires);
    mailbox_deinit(&thread->orders);
    buffer_deinit(&thread->reports);
    memory_release(thread);
}

static int open_loop(struct io_thread *thread, struct duration keepalive) {
    int error = uv_loop_init(&thread->loop);
    if (error != 0)
        return error;
    error =
        mailbox_init(&thread->orders, &thread->loop, (struct wire_receiver){take_order, thread});
    if (error != 0) {
        uv_loop_close(&thread->loop);
        return error;
    }
    wires_init(&thread->wires, &thread->loop, keepalive,
               (struct wire_receiver){gather_report, thread});
    uv_prepare_init(&thread->loop, &thread->prepare);
    thread->prepare.data = thread;
    uv_prepare_start(&thread->prepare, on_prepare);
    return 0;
}

/* Returns 0 or one of libuv's errors. */
static int add_thread(struct io_threads *threads, struct duration keepalive) {
    struct io_thread *thread = memory_allocate_zeroed(1, sizeof *thread);
    thread->all = threads;
    int error = open_loop(thread, keepalive);
    if (error != 0) {
        memory_release(thread);
        return error;
    }
    error = pthread_create(&thread->thread, NULL, run, thread);
    if (error == 0) {
        threads->items[threads->count++] = thread;
        return 0;
    }
    take_order(thread, &(struct wire_message){.order = WIRE_CLOSE_ALL});
    uv_run(&thread->loop, UV_RUN_DEFAULT);
    destroy_thread(thread);
    return uv_translate_sys_error(error);
}

struct io_threads *io_threads_create(uv_loop_t *loop, struct duration keepalive,
                                     struct wire_receiver receiver) {
    struct io_threads *threads = memory_allocate_zeroed(1, sizeof *threads);
    wires_init(&threads->own, loop, keepalive, receiver);
    CHECK(pthread_mutex_init(&threads->lock, NULL) == 0);
    CHECK(pthread_cond_init(&threads->has_polled, NULL) == 0);
    return threads;
}

bool io_threads_start(struct io_threads *threads, uint32_t count, struct buffer *problem) {
    const struct wires *own = &threads->own;
    CHECK(count <= IO_THREADS_MAX && !threads->has_mailbox && own->by_id.count == 0);
    if (count == 0)
        return true;
    int error = mailbox_init(&threads->reports, own->loop, own->receiver);
    threads->has_mailbox = error == 0;
    while (error == 0 && threads->count < count)
        error = add_thread(threads, own->keepalive);
    if (error != 0)
        append_format(problem, "cannot start %u I/O threads: %s; set `io_threads` lower", count,
                      uv_strerror(error));
    return error == 0;
}

void io_threads_stop(struct io_threads *threads) {
    const struct wire_message last = {.order = WIRE_CLOSE_ALL};
    for (uint32_t lane = 0; lane < threads->count; lane++)
        io_threads_order(threads, lane, &last);
    io_threads_flush(threads);
    for (uint32_t lane = 0; lane < threads->count; lane++)
        CHECK(pthread_join(threads->items[lane]->thread, NULL) == 0);
    wires_take_order(&threads->own, &last);
    if (threads->has_mailbox)
        uv_close((uv_handle_t *)&threads->reports.poll, NULL);
}

void io_threads_destroy(struct io_threads *threads) {
    for (uint32_t lane = 0; lane < threads->count; lane++) {
        destroy_thread(threads->items[lane]);
        buffer_deinit(&threads->orders[lane]);
    }
    if (threads->has_mailbox)
        mailbox_deinit(&threads->reports);
    wires_deinit(&threads->own);
    pthread_mutex_destroy(&threads->lock);
    pthread_cond_destroy(&threads->has_polled);
    memory_release(threads);
}

/* --- orders ----------------------------------------------------------------------------------- */

static uint32_t lane_count(const struct io_threads *threads) {
    return threads->count > 0 ? threads->count : 1;
}

uint32_t io_threads_next_lane(struct io_threads *threads) {
    return threads->next_lane++ % lane_count(threads);
}

void io_threads_order(struct io_threads *threads, uint32_t lane, const struct wire_message *order) {
    if (threads->count == 0)
        wires_take_order(&threads->own, order);
    else
        mailbox_gather(&threads->orders[lane], order);
}

void io_threads_use_tls(struct io_threads *threads, const struct tls_config *config) {
    for (uint32_t lane = 0; lane < lane_count(threads); lane++) {
        struct tls_config copy = *config;
        if (config->context != NULL)
            copy.context = tls_context_share(config->context);
        const struct wire_message order = {.order = WIRE_USE_TLS,
                                           .bytes = bytes_of(&copy, sizeof copy)};
        io_threads_order(threads, lane, &order);
    }
}

void io_threads_flush(struct io_threads *threads) {
    if (threads->own.dirty.count > 0)
        wires_flush(&threads->own);
    for (uint32_t lane = 0; lane < threads->count; lane++)
        mailbox_post(&threads->items[lane]->orders, &threads->orders[lane]);
}

void io_threads_begin_poll(struct io_threads *threads) {
    wires_begin_poll(&threads->own);
}

/* Rings each thread that lags: its poll may have begun too early, and would then sleep on. */
static bool ring_those_behind(struct io_threads *threads, uint64_t since) {
    bool some_lag = false;
    for (uint32_t lane = 0; lane < threads->count; lane++) {
        if (threads->items[lane]->polled_from >= since)
            continue;
        mailbox_ring(&threads->items[lane]->orders);
        some_lag = true;
    }
    return some_lag;
}

void io_threads_catch_up(struct io_threads *threads, struct duration lag_max) {
    if (threads->count == 0)
        return;
    io_threads_flush(threads);
    uint64_t now = uv_hrtime(), since = now > lag_max.nanoseconds ? now - lag_max.nanoseconds : 0;
    pthread_mutex_lock(&threads->lock);
    while (ring_those_behind(threads, since))
        pthread_cond_wait(&threads->has_polled, &threads->lock);
    pthread_mutex_unlock(&threads->lock);
    mailbox_take(&threads->reports);
}
