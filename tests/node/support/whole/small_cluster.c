#include "tests/node/support/whole/small_cluster_parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
/* cmocka wants these before it. */
#include <cmocka.h>

/* A check takes as long as a few steps, and most contradictions last. */
enum { STEPS_MAX = 4000000, CHECK_EVERY = 17 };

static void configure(struct small_cluster *cluster, uint32_t index) {
    struct node_config *config = &cluster->nodes[index].config;
    node_config_default(config);
    config->cluster = bytes_of_text("test");
    config->name = bytes_of_text(cluster->names[index]);
    config->members = cluster->members;
    config->member_count = cluster->options.nodes;
    config->keyspaces = &cluster->keyspace;
    config->keyspace_count = 1;
    config->partition_count = 16;
    config->vnodes = 16;
    /* Notes are built even when the test does not read them, because they must not change what a
     * node does. */
    config->note_level = NOTE_DETAIL;
    config->store.sync = cluster->options.sync;
    /* Segments are allocated whole, and these disks lie in memory. */
    config->store.log_segment_bytes = 64 * 1024;
    config->anti_entropy_interval = (struct duration){0};
    config->handoff_interval = (struct duration){0};
    if (cluster->options.configure != NULL)
        cluster->options.configure(config);
    struct buffer problem = {0};
    if (!node_config_is_valid(config, &problem))
        fail_msg("%.*s", (int)problem.size, (const char *)problem.data);
    buffer_deinit(&problem);
}

struct keyspace_config small_cluster_unsynced_keyspace(void) {
    struct keyspace_config keyspace = keyspace_config_default();
    keyspace_take_stored_dw(&keyspace, 0);
    keyspace.omits_dw = keyspace.omits_sloppy = false;
    return keyspace;
}

struct small_cluster *small_cluster_create(const struct small_cluster_options *options) {
    struct small_cluster *cluster = calloc(1, sizeof *cluster);
    assert_non_null(cluster);
    cluster->options = *options;
    cluster->last = &cluster->first;
    cluster->narrates = getenv("NARRATE") != NULL;
    cluster->now.nanoseconds = 1000000000;
    cluster->keyspace = small_cluster_unsynced_keyspace();
    cluster->keyspace.n = options->n;
    cluster->keyspace.r = options->r;
    cluster->keyspace.w = options->w;
    cluster->keyspace.sloppy = options->sloppy;
    cluster->keyspace.strict = options->strict;
    for (uint32_t i = 0; i < options->nodes; i++) {
        (void)snprintf(cluster->names[i], sizeof cluster->names[i], "n%u", i % 10);
        (void)snprintf(cluster->addresses[i], sizeof cluster->addresses[i], "n%u:7001", i % 10);
        (void)snprintf(cluster->client_addresses[i], sizeof cluster->addresses[i], "n%u:7000",
                       i % 10);
        cluster->members[i] = (struct member_config){
            .name = bytes_of_text(cluster->names[i]),
            .address = bytes_of_text(cluster->addresses[i]),
            .client_address = bytes_of_text(cluster->client_addresses[i]),
            .weight = 1,
        };
    }
    for (uint32_t i = 0; i < options->nodes; i++) {
        configure(cluster, i);
        manual_disk_init(&cluster->nodes[i].disk, i);
    }
    return cluster;
}

static void halt(struct small_cluster *cluster, uint32_t index, struct bytes why) {
    struct small_node *small = &cluster->nodes[index];
    (void)snprintf(small->halt_reason, sizeof small->halt_reason, "%.*s", (int)why.size,
                   (const char *)why.data);
}

static void perform(struct small_cluster *cluster, uint32_t index, const struct effect *effect) {
    uint32_t end;
    struct connection *connection;
    switch (effect->kind) {
    case EFFECT_CONNECT:
        small_links_connect(cluster, index, effect);
        break;
    case EFFECT_SEND:
        small_links_send(cluster, index, effect);
        break;
    case EFFECT_CLOSE:
        connection = small_links_find(cluster, index, effect->link, &end);
        if (connection != NULL)
            small_links_close(cluster, connection, (int)end);
        break;
    case EFFECT_WRITE:
    case EFFECT_ALLOCATE:
    case EFFECT_READ:
    case EFFECT_SYNC:
    case EFFECT_SYNC_DIRECTORY:
    case EFFECT_RENAME:
    case EFFECT_LINK:
    case EFFECT_REMOVE:
    case EFFECT_LIST:
        small_disk_perform(cluster, index, effect);
        break;
    case EFFECT_NOTE:
        if (cluster->log != NULL && effect->level <= NOTE_INFO) {
            buffer_append(cluster->log, effect->bytes);
            buffer_put_u8(cluster->log, '\n');
        }
        if (cluster->narrates)
            printf("[%8llu us] n%u > %.*s\n", (unsigned long long)(cluster->now.nanoseconds / 1000),
                   index, (int)effect->bytes.size, (const char *)effect->bytes.data);
        break;
    case EFFECT_JOB:
        CHECK_UNREACHABLE("these nodes run their jobs themselves");
    case EFFECT_HALT:
        halt(cluster, index, effect->bytes);
        break;
    }
}

static void end_life(struct small_cluster *cluster, uint32_t index) {
    struct small_node *small = &cluster->nodes[index];
    node_destroy(small->node);
    small->node = NULL;
    small->client.value = 0;
    small_links_close_all(cluster, index);
    manual_disk_crash(&small->disk, CRASH_KILLS);
}

static void step(struct small_cluster *cluster, uint32_t index, struct event *event) {
    struct small_node *small = &cluster->nodes[index];
    struct effects effects = {0};
    event->now = cluster->now;
    event->wall.milliseconds =
        1700000000000 + cluster->now.nanoseconds / 1000000 + (uint64_t)small->clock_offset;
    event->memory_is_short = small->memory_is_short;
    node_step(small->node, event, &effects);
    if (++small->steps % CHECK_EVERY == 0)
        node_check(small->node);
    for (size_t i = 0; i < effects.count; i++)
        perform(cluster, index, &effects.items[i]);
    if (cluster->look != NULL)
        cluster->look(cluster->look_context, small->node);
    bool halted = node_phase(small->node) == NODE_HALTED;
    if (halted)
        end_life(cluster, index);
    effects_deinit(&effects);
}

static bool deliver_one(struct small_cluster *cluster) {
    struct queued_event *queued = small_queue_take(cluster);
    if (queued == NULL)
        return false;
    struct small_node *small = &cluster->nodes[queued->node];
    queued->event.bytes = buffer_bytes(&queued->bytes);
    queued->event.remote = buffer_bytes(&queued->remote);
    queued->event.disk.bytes = buffer_bytes(&queued->bytes);
    if (small->node != NULL && small->life == queued->life) {
        if (queued->sync != NULL)
            queued->event.disk = manual_disk_complete(&small->disk, queued->sync);
        step(cluster, queued->node, &queued->event);
    }
    small_queue_free(queued);
    return true;
}

static struct instant next_deadline(struct small_cluster *cluster, uint32_t *node) {
    struct instant earliest = INSTANT_NEVER;
    for (uint32_t i = 0; i < cluster->options.nodes; i++) {
        if (cluster->nodes[i].node == NULL || cluster->nodes[i].is_frozen)
            continue;
        struct instant due = node_deadline(cluster->nodes[i].node);
        if (instant_before(due, earliest)) {
            earliest = due;
            *node = i;
        }
    }
    return earliest;
}

/* One event, or the next timeout up to `until`; false when nothing is left to do before it. */
bool small_cluster_advance(struct small_cluster *cluster, struct instant until) {
    if (deliver_one(cluster))
        return true;
    uint32_t node = 0;
    struct instant due = next_deadline(cluster, &node);
    if (instant_before(until, due))
        return false;
    if (instant_before(cluster->now, due))
        cluster->now = due;
    struct event timeout = {.kind = EVENT_TIMEOUT};
    step(cluster, node, &timeout);
    return true;
}

void small_cluster_run(struct small_cluster *cluster, struct duration duration) {
    struct instant until = instant_after(cluster->now, duration);
    for (uint32_t steps = 0; small_cluster_advance(cluster, until); steps++)
        assert_true(steps < STEPS_MAX);
    cluster->now = until;
}

void small_cluster_scatter_clocks(struct small_cluster *cluster) {
    for (uint32_t node = 0; node < cluster->options.nodes; node++)
        small_cluster_set_clock(cluster, node, 11000 * (int64_t)node);
    small_cluster_run(cluster, duration_of_seconds(5));
}

void small_cluster_set_clock(struct small_cluster *cluster, uint32_t node, int64_t offset) {
    cluster->nodes[node].clock_offset = offset;
}

void small_cluster_run_events(struct small_cluster *cluster, uint32_t count) {
    for (uint32_t i = 0; i < count && deliver_one(cluster); i++) {
    }
}

void small_cluster_start(struct small_cluster *cluster, uint32_t index) {
    struct small_node *small = &cluster->nodes[index];
    assert_null(small->node);
    small->life++;
    small->halt_reason[0] = 0;
    small->node = node_create(&small->config);
    struct event start = {.kind = EVENT_START};
    cluster->entropy++;
    for (size_t at = 0; at < sizeof start.entropy; at += sizeof cluster->entropy)
        memcpy(start.entropy + at, &cluster->entropy, sizeof cluster->entropy);
    step(cluster, index, &start);
}

void small_cluster_start_all(struct small_cluster *cluster) {
    for (uint32_t i = 0; i < cluster->options.nodes; i++)
        small_cluster_start(cluster, i);
    for (uint32_t i = 0; i < 1000 && !small_cluster_is_ready(cluster); i++)
        small_cluster_run(cluster, duration_of_milliseconds(10));
    assert_true(small_cluster_is_ready(cluster));
}

void small_cluster_reload(struct small_cluster *cluster, uint32_t index,
                          void (*change)(struct node_config *config)) {
    small_cluster_configure(cluster, index, change);
    struct event reload = {.kind = EVENT_RELOAD, .config = &cluster->nodes[index].config};
    step(cluster, index, &reload);
}

void small_cluster_log_to(struct small_cluster *cluster, struct buffer *log) {
    cluster->log = log;
}

void small_cluster_come_from(struct small_cluster *cluster, const char *remote) {
    cluster->remote = remote;
}

void small_cluster_begin_stop(struct small_cluster *cluster, uint32_t index) {
    struct event stop = {.kind = EVENT_STOP};
    step(cluster, index, &stop);
}

void small_cluster_stop(struct small_cluster *cluster, uint32_t index) {
    small_cluster_begin_stop(cluster, index);
    for (uint32_t i = 0; i < 1000 && cluster->nodes[index].node != NULL; i++)
        small_cluster_run(cluster, duration_of_milliseconds(10));
    assert_null(cluster->nodes[index].node);
}

void small_cluster_crash(struct small_cluster *cluster, uint32_t index, enum crash_mode mode) {
    struct small_node *small = &cluster->nodes[index];
    assert_non_null(small->node);
    end_life(cluster, index);
    if (mode == LOSE_DISK)
        manual_disk_wipe(&small->disk);
    else if (mode != KEEP_WRITTEN)
        manual_disk_crash(&small->disk, CRASH_LOSES);
}

void small_cluster_play(struct small_cluster *cluster, uint32_t member,
                        const struct small_role *role) {
    assert_null(cluster->nodes[member].node);
    cluster->nodes[member].role = *role;
}

void small_cluster_configure(struct small_cluster *cluster, uint32_t index,
                             void (*change)(struct node_config *config)) {
    change(&cluster->nodes[index].config);
}

void small_cluster_put_entry(struct small_cluster *cluster, uint32_t index, struct bytes key,
                             struct bytes value) {
    struct store *store = (struct store *)(uintptr_t)node_store(cluster->nodes[index].node);
    struct store_batch batch = {.count = 1, .entries = {{.key = key, .value = value}}};
    uint64_t sequence;
    assert_int_equal(store_write(store, &batch, cluster->now, &sequence), STORE_OK);
}

void small_cluster_destroy(struct small_cluster *cluster) {
    for (uint32_t i = 0; i < cluster->options.nodes; i++) {
        struct small_node *small = &cluster->nodes[i];
        if (small->node != NULL) {
            /* A node repairs a wrong tree, which would hide the bug that spoiled it. */
            assert_int_equal(small_cluster_figures(cluster, i).tree_mismatches, 0);
            node_destroy(small->node);
        }
        buffer_deinit(&small->client_output);
        manual_disk_deinit(&small->disk);
    }
    while (cluster->first != NULL) {
        struct queued_event *queued = cluster->first;
        cluster->first = queued->next;
        small_queue_free(queued);
    }
    free(cluster);
}

struct small_cluster *small_cluster_running(uint32_t nodes, uint8_t n, uint8_t r, uint8_t w,
                                            bool sloppy) {
    struct small_cluster_options options = {
        .nodes = nodes, .n = n, .r = r, .w = w, .sloppy = sloppy};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    return cluster;
}
