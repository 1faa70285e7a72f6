/* When an operation begins, and how long it takes.
 *
 *     read --> waits until fewer than `queue_depth` are served --+
 *     sync ------------------------------------------------------+--> `iops` --> latency
 *     write, to the page cache ------------------------------------------------> latency
 *
 * A read draws its latency when its turn comes, so a queue drains quickly once a fault is over. */
#include "sim/disk/simulated_disk_internal.h"

static const struct distribution *latency_of(const struct simulated_disk *disk,
                                             enum effect_kind kind) {
    switch (kind) {
    case EFFECT_WRITE:
    case EFFECT_ALLOCATE:
    case EFFECT_RENAME:
    case EFFECT_LINK:
    case EFFECT_REMOVE:
        return &disk->settings.write_latency;
    case EFFECT_SYNC:
    case EFFECT_SYNC_DIRECTORY:
        return &disk->settings.sync_latency;
    case EFFECT_READ:
    case EFFECT_LIST:
        return &disk->settings.read_latency;
    case EFFECT_CONNECT:
    case EFFECT_SEND:
    case EFFECT_CLOSE:
    case EFFECT_NOTE:
    case EFFECT_HALT:
    case EFFECT_JOB:
        break;
    }
    CHECK_UNREACHABLE("this is not asked of a disk");
}

static struct instant completion_time(struct simulated_disk *disk, enum effect_kind kind,
                                      struct instant at) {
    uint64_t latency =
        distribution_sample(latency_of(disk, kind), moment_stream_at(&disk->latency_stream, at));
    uint64_t limit = (uint64_t)1 << 60;
    if (latency < TIMELINE_DELAY_MIN.nanoseconds)
        latency = TIMELINE_DELAY_MIN.nanoseconds;
    bool is_slow = !instant_before(at, disk->slow_from) && instant_before(at, disk->slow_until);
    if (is_slow)
        latency = latency < limit / disk->settings.slow_factor
                      ? latency * disk->settings.slow_factor
                      : limit;
    return instant_after(at, (struct duration){latency < limit ? latency : limit});
}

struct instant disk_add_work(struct simulated_disk *disk, enum disk_meter meter, struct instant at,
                             struct duration takes) {
    struct instant begins = instant_later(at, disk->meters[meter].until);
    (void)meter_add(&disk->meters[meter], at, takes);
    timeline_watch(disk->timeline, disk->host, RESOURCE_DISK, &disk->meters[meter]);
    return begins;
}

static struct instant await_iops(struct simulated_disk *disk, enum effect_kind kind,
                                 struct instant at) {
    if (disk->settings.iops == 0 || (kind != EFFECT_READ && kind != EFFECT_SYNC) ||
        instant_before(at, disk->timeline->free_until))
        return at;
    return disk_add_work(disk, METER_IOPS, at, (struct duration){1000000000 / disk->settings.iops});
}

static void serve(struct simulated_disk *disk, struct disk_operation *operation,
                  struct instant at) {
    uint32_t depth = disk->settings.queue_depth;
    struct instant begins = await_iops(disk, operation->kind, at);
    struct instant done = instant_later(completion_time(disk, operation->kind, begins),
                                        disk_transfer(disk, operation, at));
    if (operation->kind == EFFECT_WRITE) {
        done = instant_later(done, operation->entry->busy_until);
        operation->entry->busy_until = done;
    }
    operation->done = done;
    meter_cover(&disk->under_way, at, done);
    if (operation->kind != EFFECT_READ)
        meter_cover(&disk->meters[METER_WRITES], at, done);
    else if (depth != 0)
        (void)disk_add_work(disk, METER_READS, at,
                            (struct duration){duration_between(at, done).nanoseconds / depth + 1});
    event_queue_push(&disk->timeline->queue, done, HAPPENING_DISK, operation,
                     operation->generation);
}

void disk_leave_queue(struct simulated_disk *disk, struct disk_operation *operation) {
    CHECK(operation->turn != READ_SERVED || disk->reads_served > 0);
    disk->reads_served -= operation->turn == READ_SERVED;
    operation->turn = READ_UNCOUNTED;
    while (disk->queued != NULL && disk->queued->turn != READ_QUEUED)
        disk->queued = disk->queued->next;
}

void disk_serve_queue(struct simulated_disk *disk) {
    struct instant now = disk->timeline->now;
    uint32_t depth =
        instant_before(now, disk->timeline->free_until) ? 0 : disk->settings.queue_depth;
    while (disk->queued != NULL && (depth == 0 || disk->reads_served < depth)) {
        struct disk_operation *read = disk->queued;
        disk_leave_queue(disk, read);
        read->turn = READ_SERVED;
        disk->reads_served++;
        disk->timeline->disk_reads++;
        serve(disk, read, instant_later(now, read->asked));
    }
}

void simulated_disk_submit(struct simulated_disk *disk, const struct effect *effect,
                           struct instant at) {
    disk_pass_time(disk, at);
    struct disk_operation *operation = simulated_disk_begin(disk, effect);
    if (effect->kind != EFFECT_READ) {
        serve(disk, operation, at);
        return;
    }
    operation->asked = at;
    operation->turn = READ_QUEUED;
    if (disk->queued == NULL)
        disk->queued = operation;
    disk_serve_queue(disk);
}
