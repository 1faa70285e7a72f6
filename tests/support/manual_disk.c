#include "tests/support/manual_disk.h"

/* Its time stands still. All disks share its memory, so that a copy of one costs no bytes. */
static struct timeline timeline;

void manual_disk_init(struct manual_disk *disk, uint64_t seed) {
    *disk = (struct manual_disk){0};
    simulated_disk_init(&disk->simulated, &timeline, 0, &(struct disk_settings){0});
    simulated_disk_draw_from(&disk->simulated, seed);
    prng_init(&disk->prng, seed, 77);
}

static void lend(struct manual_disk *disk, struct chunk *chunk) {
    if (disk->lent != NULL)
        chunk_release(&timeline.chunks, disk->lent);
    disk->lent = chunk;
}

void manual_disk_deinit(struct manual_disk *disk) {
    lend(disk, NULL);
    buffer_deinit(&disk->contents);
    simulated_disk_deinit(&disk->simulated);
}

void manual_disk_take(struct manual_disk *disk, const struct effects *effects) {
    for (size_t i = 0; i < effects->count; i++) {
        if (effects->items[i].kind >= EFFECT_WRITE && effects->items[i].kind <= EFFECT_LIST)
            (void)simulated_disk_begin(&disk->simulated, &effects->items[i]);
    }
}

/* Of the waiting operations of these kinds, counted from the oldest. Null when there are fewer. */
static struct disk_operation *operation_at(const struct manual_disk *disk, uint32_t kinds,
                                           uint32_t index) {
    struct disk_operation *operation = disk->simulated.first;
    while (operation != NULL && ((kinds >> operation->kind & 1) == 0 || index-- > 0))
        operation = operation->next;
    return operation;
}

static uint32_t count_operations(const struct manual_disk *disk, uint32_t kinds) {
    uint32_t count = 0;
    for (const struct disk_operation *at = disk->simulated.first; at != NULL; at = at->next)
        count += kinds >> at->kind & 1;
    return count;
}

size_t manual_disk_waiting(const struct manual_disk *disk, enum effect_kind kind) {
    return count_operations(disk, 1U << kind);
}

bool manual_disk_is_busy(const struct manual_disk *disk) {
    return operation_at(disk, ~disk->held, 0) != NULL;
}

/* Only writes to one file keep their order. */
static struct disk_operation *choose(struct manual_disk *disk) {
    uint32_t kinds = ~(disk->held | disk->late);
    if (operation_at(disk, kinds, 0) == NULL)
        kinds = ~disk->held;
    uint32_t index = disk->in_order ? 0 : prng_below(&disk->prng, count_operations(disk, kinds));
    struct disk_operation *chosen = operation_at(disk, kinds, index);
    CHECK(chosen != NULL);
    struct disk_operation *first = disk->simulated.first;
    while (first != chosen && (first->kind != EFFECT_WRITE || first->entry != chosen->entry))
        first = first->next;
    return chosen->kind == EFFECT_WRITE ? first : chosen;
}

static bool fails(struct manual_disk *disk, enum effect_kind kind) {
    bool reads = kind == EFFECT_READ || kind == EFFECT_LIST;
    if (!(reads ? disk->fail_reads : disk->fail_writes) || kind == EFFECT_REMOVE)
        return false;
    disk->eligible++;
    return disk->fail_at != 0 && disk->eligible >= disk->fail_at &&
           disk->eligible - disk->fail_at <= disk->fail_more;
}

struct disk_done manual_disk_complete(struct manual_disk *disk, struct disk_operation *operation) {
    struct disk_done done = {.ticket = operation->ticket, .status = disk->fail_status};
    disk->performed++;
    if (fails(disk, operation->kind)) {
        simulated_disk_fail(operation);
        return done;
    }
    bool lists = operation->kind == EFFECT_LIST;
    struct delivery delivery = simulated_disk_complete(operation);
    lend(disk, delivery.chunk);
    done.status = delivery.status;
    done.file_count = delivery.file_count;
    if (lists)
        done.files = (const void *)delivery.chunk->data;
    else if (delivery.chunk != NULL)
        done.bytes = bytes_of(delivery.chunk->data, delivery.size);
    return done;
}

bool manual_disk_perform(struct manual_disk *disk, struct disk_done *done) {
    if (!manual_disk_is_busy(disk))
        return false;
    *done = manual_disk_complete(disk, choose(disk));
    return true;
}

void manual_disk_crash_by(struct manual_disk *disk, struct crash_plan plan) {
    simulated_disk_abandon(&disk->simulated);
    simulated_disk_lose_cache(&disk->simulated, &plan);
}

static const struct crash_plan ALL_KEPT = {
    .sectors = {.pattern = KEEP_ALL}, .names = {.pattern = KEEP_ALL}, .lengths = true};

void manual_disk_crash(struct manual_disk *disk, enum crash_outcome outcome) {
    if (outcome == CRASH_KILLS) {
        simulated_disk_abandon(&disk->simulated);
    } else if (outcome == CRASH_TEARS) {
        simulated_disk_draw_from(&disk->simulated, prng_u64(&disk->prng));
        simulated_disk_power_lost(&disk->simulated);
    } else {
        manual_disk_crash_by(disk, outcome == CRASH_KEEPS ? ALL_KEPT : (struct crash_plan){0});
    }
}

/* Which files a crash leaves, and so which sectors, depends on the names that it keeps. */
struct crash_unsynced manual_disk_unsynced(const struct manual_disk *disk) {
    struct crash_plan new_names = ALL_KEPT, old_names = ALL_KEPT;
    old_names.names.pattern = KEEP_NONE;
    struct manual_disk scratch;
    manual_disk_init(&scratch, 1);
    manual_disk_clone(&scratch, disk);
    simulated_disk_lose_cache(&scratch.simulated, &new_names);
    manual_disk_clone(&scratch, disk);
    simulated_disk_lose_cache(&scratch.simulated, &old_names);
    manual_disk_deinit(&scratch);
    struct crash_unsynced most = new_names.asked;
    most.sectors = most.sectors > old_names.asked.sectors ? most.sectors : old_names.asked.sectors;
    most.lengths = most.lengths > old_names.asked.lengths ? most.lengths : old_names.asked.lengths;
    return most;
}

void manual_disk_wipe(struct manual_disk *disk) {
    simulated_disk_abandon(&disk->simulated);
    simulated_disk_wipe(&disk->simulated);
}

void manual_disk_clone(struct manual_disk *disk, const struct manual_disk *from) {
    simulated_disk_abandon(&disk->simulated);
    simulated_disk_clone(&disk->simulated, &from->simulated);
}

void manual_disk_restore(struct manual_disk *disk, const struct manual_disk *from,
                         uint32_t checkpoint) {
    simulated_disk_abandon(&disk->simulated);
    simulated_disk_load(&disk->simulated, &from->simulated, checkpoint);
}

void manual_disk_copy(struct manual_disk *disk, const struct manual_disk *from) {
    manual_disk_restore(disk, from, 0);
}
