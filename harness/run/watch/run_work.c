/* A node's step takes the time of the work in it, and the oracle `step_time` bounds that.
 *
 * The work is what passes the node's door, and what its store has counted. So no module above the
 * store can do much without being seen, and none reports on itself. */
#include "engine/store/store_threads.h"
#include "harness/run/watch/watchers.h"

#include "engine/base/min_max.h"
#include "engine/store/log/log_writer.h"
#include "engine/store/store_rooms.h"
#include "sim/world_load.h"
#include "sim/world_traffic.h"

enum { CALLS_MAX = 256 };

struct work_done {
    uint64_t entries, bytes, logged;
};

struct work_watch {
    struct work_done done;            /* by the node's store, since the node started */
    uint64_t events_left, call_count; /* in this turn of the daemon's event loop */
    uint64_t calls[CALLS_MAX];        /* twice the link, and one more for a send */
};

WATCHER_STATE(run_begin_work, work, run->scenario->cluster.node_count)

static uint64_t bytes_at_door(const struct event *event, const struct effects *effects) {
    uint64_t bytes = event->bytes.size + event->disk.bytes.size;
    for (size_t i = 0; i < effects->count; i++)
        bytes += effects->items[i].kind == EFFECT_NOTE ? 0 : effects->items[i].bytes.size;
    return bytes;
}

static uint64_t bytes_of_peer(const struct run *run, uint32_t host, struct link_id link,
                              struct bytes bytes) {
    bool is_peer = world_host_beyond(run->world, host, link) < run->scenario->cluster.node_count;
    return is_peer ? bytes.size : 0;
}

/* They count in the step that appends them. The write of a whole backlog copies nothing. */
static uint64_t bytes_logged(const struct store *store) {
    return store->log->bytes_written + log_writer_backlog(store->log);
}

/* Bytes of the log and of peers are also encoded, checksummed and copied. */
static uint64_t cost_of_copies(const struct run *run, uint32_t host, uint64_t logged,
                               const struct event *event, const struct effects *effects) {
    const struct work_cost *cost = &run->scenario->cluster.nodes[host].work_cost;
    uint64_t shared = 0;
    if (event->kind == EVENT_LINK_BYTES)
        shared = bytes_of_peer(run, host, event->link, event->bytes);
    for (size_t i = 0; i < effects->count; i++) {
        const struct effect *effect = &effects->items[i];
        if (effect->kind == EFFECT_SEND)
            shared += bytes_of_peer(run, host, effect->link, effect->bytes);
    }
    return (logged * cost->stored_kibibyte.nanoseconds + shared * cost->peer_kibibyte.nanoseconds) /
           1024;
}

static bool is_new_call(struct work_watch *watch, struct link_id link, bool sends) {
    uint64_t call = 2 * link.value + sends;
    for (uint32_t i = 0; i < watch->call_count; i++) {
        if (watch->calls[i] == call)
            return false;
    }
    if (watch->call_count == CALLS_MAX)
        watch->call_count = 0;
    watch->calls[watch->call_count++] = call;
    return true;
}

/* In one turn of its loop, a daemon takes all that was waiting, with one read and one send for each
 * socket. So a busy node spends less on each message to a peer. */
static uint64_t count_socket_calls(struct work_watch *watch, uint64_t waiting,
                                   const struct event *event, const struct effects *effects) {
    if (watch->events_left == 0) {
        watch->call_count = 0;
        watch->events_left = waiting;
    } else {
        watch->events_left = watch->events_left - 1 < waiting ? watch->events_left - 1 : waiting;
    }
    uint64_t calls = event->kind == EVENT_LINK_BYTES && is_new_call(watch, event->link, false);
    for (size_t i = 0; i < effects->count; i++)
        calls += effects->items[i].kind == EFFECT_SEND &&
                 is_new_call(watch, effects->items[i].link, true);
    return calls;
}

static void judge(struct run *run, uint32_t host, struct work_done work, struct duration time) {
    uint64_t *longest = &run->history->figures[FIGURE_STEP_MICROSECONDS_MAX];
    uint64_t bound = run->scenario->expect.longest_step.nanoseconds;
    if (time.nanoseconds / 1000 > *longest)
        *longest = time.nanoseconds / 1000;
    if (bound != 0 && time.nanoseconds > bound)
        history_fail(
            run->history, VIOLATION(ORACLE_STEP_TIME, world_now(run->world), .node = named(host)),
            "a step of %s works for %.3f ms, on %llu entries and %llu bytes, and none may "
            "take more than %.3f ms",
            run->scenario->cluster.nodes[host].name, (double)time.nanoseconds / 1e6,
            (unsigned long long)work.entries, (unsigned long long)work.bytes, (double)bound / 1e6);
}

void run_skip_work(struct run *run, uint32_t host) {
    const struct store *store = node_store(run->nodes[host].node);
    run->work[host].done = (struct work_done){
        store_entries_touched(store), store_bytes_worked_in_steps(store), bytes_logged(store)};
}

void run_charge_step(struct run *run, const struct watched_step *step) {
    uint32_t host = step->host;
    const struct work_cost *cost = &run->scenario->cluster.nodes[host].work_cost;
    struct work_watch *watch = &run->work[host];
    if (work_is_free(cost))
        return;
    struct work_done before =
        step->event->kind == EVENT_START ? (struct work_done){0} : watch->done;
    run_skip_work(run, host);
    if (instant_before(world_now(run->world), run->scenario->world.free_until))
        return;
    struct work_done work = {.entries = watch->done.entries - before.entries,
                             .bytes = watch->done.bytes - before.bytes +
                                      bytes_at_door(step->event, step->effects)};
    struct duration time = {work.entries * cost->entry.nanoseconds +
                            work.bytes * cost->kibibyte.nanoseconds / 1024};
    /* A log that fails drops its backlog. */
    work.logged = max_u64(watch->done.logged, before.logged) - before.logged;
    time.nanoseconds += cost_of_copies(run, host, work.logged, step->event, step->effects);
    if (cost->socket.nanoseconds != 0)
        time.nanoseconds += cost->socket.nanoseconds *
                            count_socket_calls(watch, world_events_waiting(run->world, host),
                                               step->event, step->effects);
    world_spend(run->world, host, time);
    /* Nobody waits for a node that recovers. */
    if (node_phase(run->nodes[host].node) == NODE_SERVING)
        judge(run, host, work, time);
}
