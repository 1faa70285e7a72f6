#include "harness/run/cluster/survey.h"

#include "engine/base/hash.h"
#include "engine/base/min_max.h"
#include "engine/node/core/key_class.h"
#include "engine/store/store.h"
#include "harness/run/run_internal.h"
#include "sim/world_lend.h"

enum { WAITER = 1, PATIENCE_SECONDS = 3600 };

struct surveyor {
    struct store_config config;
    struct store *store;
    struct buffer last; /* the entry that was found last */
    bool is_over;
    struct buffer *found;  /* names and values, a length before each */
    struct buffer *damage; /* the same of the bounds of damaged ranges */
};

static void *surveyor_create(void *context, uint32_t host) {
    (void)host;
    struct surveyor *surveyor = context;
    surveyor->store = store_create(&surveyor->config);
    return surveyor;
}

static void surveyor_destroy(void *instance) {
    struct surveyor *surveyor = instance;
    for (struct store_damage damage = {0};
         store_next_damage(surveyor->store, damage.id, &damage);) {
        buffer_put_bytes(surveyor->damage, damage.from);
        buffer_put_bytes(surveyor->damage, damage.to);
    }
    if (!surveyor->is_over) {
        buffer_put_bytes(surveyor->damage, buffer_bytes(&surveyor->last));
        buffer_put_bytes(surveyor->damage, (struct bytes){0});
    }
    store_destroy(surveyor->store);
    buffer_deinit(&surveyor->last);
}

/* Goes on with the next entry until the scan pauses, or there is none. */
static void find_entries(struct surveyor *surveyor, struct effects *effects) {
    struct store_entry entry;
    enum store_status status;
    while ((status = store_scan(surveyor->store, (struct bytes){0}, buffer_bytes(&surveyor->last),
                                surveyor->last.size > 0, WAITER, &entry, effects)) == STORE_OK) {
        buffer_put_bytes(surveyor->found, entry.key);
        buffer_put_bytes(surveyor->found, entry.value);
        buffer_clear(&surveyor->last);
        buffer_append(&surveyor->last, entry.key);
    }
    surveyor->is_over = status != STORE_NEED_BLOCK && status != STORE_BUSY;
}

static void surveyor_step(void *instance, const struct event *event, struct effects *effects) {
    struct surveyor *surveyor = instance;
    uint64_t waiter;
    if (event->kind == EVENT_START)
        store_start(surveyor->store, event->now, effects);
    if (event->kind == EVENT_DISK_DONE)
        (void)store_on_disk(surveyor->store, &event->disk, event->now, effects);
    while (store_next_ready(surveyor->store, &waiter))
        continue;
    enum store_phase phase = store_phase(surveyor->store);
    /* Among many removed entries a scan pauses, and is ready again without any event. */
    for (bool is_ready = phase == STORE_PHASE_SERVING; is_ready && !surveyor->is_over;
         is_ready = store_next_ready(surveyor->store, &waiter))
        find_entries(surveyor, effects);
    if (phase == STORE_PHASE_FAILED || surveyor->is_over)
        effects_halt(effects, (struct bytes){0});
    else
        store_pump(surveyor->store, event->now, effects);
}

static struct instant surveyor_deadline(const void *instance) {
    return store_deadline(((const struct surveyor *)instance)->store);
}

/* On a disk that loses writes, the zeros at the end of a log may be where records should be. */
static enum lending lending_of(const struct run *run, uint32_t host) {
    return truth_disk_is_harmed(run->history, host) ? LEND_ALL : LEND_WRITTEN_LOGS;
}

static void recover(struct run *run, uint32_t host, bool is_checkpoint, struct buffer *found,
                    struct buffer *damage) {
    struct surveyor surveyor = {
        .config = run->nodes[host].config.store, .found = found, .damage = damage};
    surveyor.config.salvages = true;
    surveyor.config.log_allocates = false; /* nothing will be written to the next segment */
    /* A store with fewer tallies than wrote the tables refuses them. A fault may have given the
     * node fewer partitions since. */
    uint32_t partitions = max_u32(run->nodes[host].config.partition_count,
                                  run->scenario->cluster.node.partition_count);
    surveyor.config.tally_count = KEY_CLASSES * partitions * STORE_TALLIES_PER_PAGE;
    struct program program = {.context = &surveyor,
                              .create = surveyor_create,
                              .destroy = surveyor_destroy,
                              .step = surveyor_step,
                              .deadline = surveyor_deadline};
    struct world_defaults defaults;
    world_defaults_fill(&defaults);
    struct world *world = world_create(1, &defaults);
    uint32_t here = world_add_host(world, "surveyor", &program);
    if (is_checkpoint)
        world_lend_checkpoint(world, here, run->world, host);
    else
        world_lend_disk(world, here, run->world, host, lending_of(run, host));
    world_start_host(world, here);
    struct instant end = instant_after(world_now(world), duration_of_seconds(PATIENCE_SECONDS));
    while (world_host_is_up(world, here) && instant_before(world_now(world), end) &&
           world_step(world))
        continue;
    world_destroy(world);
}

static void tell(struct run *run, uint32_t host, const struct buffer *pairs, void *context,
                 survey_note *note) {
    struct node_host *node = &run->nodes[host];
    uint64_t stamp = hash_mix(world_disk_stamp(run->world, host), node->config.partition_count) | 1;
    if (stamp != node->surveyed_stamp) {
        buffer_clear(&node->surveyed);
        buffer_clear(&node->surveyed_damage);
        recover(run, host, false, &node->surveyed, &node->surveyed_damage);
        node->surveyed_stamp = stamp;
    }
    struct reader reader = reader_of(buffer_bytes(pairs));
    while (reader.left > 0) {
        struct bytes name = reader_bytes(&reader), value = reader_bytes(&reader);
        CHECK(!reader.failed);
        note(context, world_now(run->world), host, name, value);
    }
}

void survey_disk(struct run *run, uint32_t host, void *context, survey_note *note) {
    tell(run, host, &run->nodes[host].surveyed, context, note);
}

void survey_damage(struct run *run, uint32_t host, void *context, survey_note *note) {
    tell(run, host, &run->nodes[host].surveyed_damage, context, note);
}

void survey_checkpoint(struct run *run, uint32_t host, struct buffer *entries) {
    struct buffer damage = {0};
    recover(run, host, true, entries, &damage);
    buffer_deinit(&damage);
}

void survey_forget(struct run *run) {
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        buffer_deinit(&run->nodes[i].surveyed);
        buffer_deinit(&run->nodes[i].surveyed_damage);
    }
}
