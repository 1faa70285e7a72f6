#include "tests/cluster/support/map_flock.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { ANSWER_WITHIN = 100, GIVE_UP_AFTER = 2000, SAVE_MAX = 10, GOSSIP_INTERVAL = 20 };

static const char *const NAMES[FLOCK_NODES] = {"n0", "n1", "n2", "n3", "n4",  "n5",
                                               "n6", "n7", "n8", "n9", "n10", "n11"};

static struct instant instant_of(const struct flock *flock) {
    return (struct instant){flock->now * 1000000};
}

struct map_member flock_member(uint32_t node) {
    struct bytes name = bytes_of_text(NAMES[node]);
    return (struct map_member){
        .id = hash64(name), .name = name, .address = name, .host = name, .weight = 1};
}

static uint32_t node_of(uint64_t id) {
    uint32_t node = 0;
    while (node < FLOCK_NODES && flock_member(node).id != id)
        node++;
    return node;
}

const struct cluster_map *flock_map(const struct flock *flock, uint32_t node) {
    const struct agreement *agreement = flock->nodes[node].agreement;
    return agreement == NULL ? NULL : agreement_map(agreement);
}

uint16_t flock_place(const struct cluster_map *map, uint32_t node) {
    return cluster_map_find(map, flock_member(node).id);
}

/* --- what must always hold -------------------------------------------------------------------- */

/* A forced map takes the turn of the next one: they must not both be chosen. */
static uint64_t turn_of(const struct cluster_map *map) {
    uint64_t version = cluster_map_contents(map)->version;
    return version / MAP_FORCED_LEAP + version % MAP_FORCED_LEAP;
}

static bool is_lost(const struct flock *flock, uint32_t node) {
    return (flock->lost >> node & 1) != 0;
}

static void check_chosen(struct flock *flock, uint64_t version, uint64_t digest) {
    CLAIM(flock, version < FLOCK_VERSIONS);
    CLAIM(flock, flock->chosen[version] == 0 || flock->chosen[version] == digest);
    flock->chosen[version] = digest;
    for (uint32_t i = 0; i < flock->refusals.count; i++)
        CLAIM(flock, flock->refusals.items[i].version != version ||
                         flock->refusals.items[i].digest != digest);
}

static void check_map(struct flock *flock, struct flock_node *node) {
    const struct cluster_map *map = agreement_map(node->agreement);
    const struct map_contents *contents = map == NULL ? NULL : cluster_map_contents(map);
    if (map == NULL || contents->version == node->version)
        return;
    CLAIM(flock, contents->version > node->version);
    node->version = contents->version;
    check_chosen(flock, turn_of(map), cluster_map_digest(map));
    for (uint64_t i = 0; i < MAP_LINEAGE_MAX && i + 1 < turn_of(map); i++)
        check_chosen(flock, turn_of(map) - 1 - i, contents->lineage[i]);
    if (flock->newest != NULL && contents->version <= cluster_map_contents(flock->newest)->version)
        return;
    cluster_map_destroy(flock->newest);
    struct buffer problem = {0};
    flock->newest = cluster_map_decode(cluster_map_bytes(map), &problem);
    buffer_deinit(&problem);
}

static void check_outcome(struct flock *flock, struct flock_node *node,
                          enum agreement_outcome outcome) {
    uint64_t chosen = flock->chosen[node->proposed_version];
    CLAIM(flock, node->outcome == FLOCK_PENDING);
    node->outcome = (int)outcome;
    if (is_lost(flock, (uint32_t)(node - flock->nodes)))
        return;
    if (outcome == AGREEMENT_CHOSEN)
        CLAIM(flock, chosen == node->proposed);
    if (outcome == AGREEMENT_LOST)
        CLAIM(flock, chosen != node->proposed);
    if (outcome == AGREEMENT_UNAVAILABLE && node->proposed_alone)
        *LIST_ADD(&flock->refusals) =
            (struct flock_refusal){node->proposed_version, node->proposed};
}

/* --- messages and saves ----------------------------------------------------------------------- */

static void add_event(struct flock *flock, struct flock_event event, struct bytes bytes) {
    event.order = flock->orders++;
    buffer_append(&event.bytes, bytes);
    *LIST_ADD(&flock->events) = event;
}

static void send(struct flock *flock, uint32_t from, uint64_t target,
                 const struct peer_message *message) {
    uint32_t to = node_of(target);
    CLAIM(flock, to < FLOCK_NODES && to != from);
    uint32_t copies = prng_chance(&flock->prng, flock->loss_percent, 100) ? 0 : 1;
    copies += prng_chance(&flock->prng, flock->twice_percent, 100);
    for (uint32_t i = 0; i < copies; i++) {
        struct flock_event event = {.at = flock->now +
                                          prng_between(&flock->prng, 1, flock->delay_max),
                                    .from = from,
                                    .to = to,
                                    .message = *message};
        add_event(flock, event, message->payload);
    }
}

/* Does what a node asks for after a call. */
static void serve(struct flock *flock, uint32_t index) {
    struct flock_node *node = &flock->nodes[index];
    if (!is_lost(flock, index))
        check_map(flock, node);
    if (agreement_is_unsaved(node->agreement)) {
        struct buffer bytes = {0};
        uint64_t number = agreement_save(node->agreement, &bytes);
        uint64_t ends = flock->now + prng_between(&flock->prng, 0, SAVE_MAX);
        node->last_save_ends = ends > node->last_save_ends ? ends : node->last_save_ends;
        struct flock_event event = {
            .at = node->last_save_ends, .to = index, .run = node->run, .save_number = number};
        add_event(flock, event, buffer_bytes(&bytes));
        buffer_deinit(&bytes);
    }
    uint64_t target;
    struct peer_message message;
    while (agreement_next_message(node->agreement, &target, &message))
        send(flock, index, target, &message);
    enum agreement_outcome outcome;
    while (agreement_next_outcome(node->agreement, &outcome))
        check_outcome(flock, node, outcome);
}

static bool is_parted(const struct flock *flock, uint32_t left, uint32_t right) {
    return ((flock->side >> left ^ flock->side >> right) & 1) != 0;
}

static void keep(struct flock_node *node, struct bytes bytes) {
    buffer_clear(&node->disk);
    buffer_append(&node->disk, bytes);
}

static void happen(struct flock *flock, struct flock_event *event) {
    struct flock_node *node = &flock->nodes[event->to];
    struct bytes bytes = buffer_bytes(&event->bytes);
    if (event->save_number != 0 && event->run == node->run) {
        keep(node, bytes);
        agreement_saved(node->agreement, event->save_number, instant_of(flock));
        serve(flock, event->to);
    } else if (event->save_number == 0 && node->agreement != NULL &&
               !is_parted(flock, event->from, event->to)) {
        event->message.payload = bytes;
        bool good = agreement_receive(node->agreement, flock_member(event->from).id,
                                      &event->message, instant_of(flock));
        CLAIM(flock, good || is_lost(flock, event->to));
        serve(flock, event->to);
    }
    buffer_deinit(&event->bytes);
}

/* --- time ------------------------------------------------------------------------------------- */

static bool take_event(struct flock *flock, struct flock_event *event) {
    uint32_t first = UINT32_MAX;
    for (uint32_t i = 0; i < flock->events.count; i++) {
        const struct flock_event *items = flock->events.items;
        if (items[i].at <= flock->now &&
            (first == UINT32_MAX || items[i].at < items[first].at ||
             (items[i].at == items[first].at && items[i].order < items[first].order)))
            first = i;
    }
    if (first == UINT32_MAX)
        return false;
    *event = flock->events.items[first];
    flock->events.items[first] = flock->events.items[--flock->events.count];
    return true;
}

/* One node tells another which map it knows. */
static void gossip(struct flock *flock) {
    uint32_t from = prng_below(&flock->prng, FLOCK_NODES);
    uint32_t to = prng_below(&flock->prng, FLOCK_NODES);
    const struct cluster_map *map = flock_map(flock, from);
    if (from == to || map == NULL || flock->nodes[to].agreement == NULL ||
        is_parted(flock, from, to))
        return;
    agreement_hear(flock->nodes[to].agreement, flock_member(from).id,
                   cluster_map_contents(map)->version, cluster_map_digest(map), instant_of(flock));
    serve(flock, to);
}

void flock_run(struct flock *flock, uint64_t milliseconds) {
    for (uint64_t end = flock->now + milliseconds; flock->now < end; flock->now++) {
        struct flock_event event;
        while (take_event(flock, &event))
            happen(flock, &event);
        for (uint32_t i = 0; i < FLOCK_NODES; i++) {
            struct agreement *agreement = flock->nodes[i].agreement;
            if (agreement == NULL ||
                !instant_reached(instant_of(flock), agreement_deadline(agreement)))
                continue;
            agreement_tick(agreement, instant_of(flock));
            serve(flock, i);
        }
        if (flock->now % GOSSIP_INTERVAL == 0)
            gossip(flock);
    }
}

/* --- nodes ------------------------------------------------------------------------------------ */

static struct agreement *create(const struct flock *flock, uint32_t node) {
    return agreement_create(&(struct agreement_options){
        .self = flock_member(node).id,
        .answer_within = duration_of_milliseconds(ANSWER_WITHIN),
        .give_up_after = duration_of_milliseconds(GIVE_UP_AFTER),
        .seed = flock->seed + flock->nodes[node].run,
    });
}

static struct cluster_map *found(uint32_t founders) {
    struct map_member members[FLOCK_NODES];
    for (uint32_t i = 0; i < founders; i++)
        members[i] = flock_member(i);
    struct keyspace_config keyspace = {.name = bytes_of_text("all"), .n = 3, .r = 2, .w = 2};
    struct map_contents founding = {.protocol = 1,
                                    .members = members,
                                    .member_count = founders,
                                    .keyspaces = &keyspace,
                                    .keyspace_count = 1,
                                    .partition_count = 4};
    struct buffer problem = {0};
    struct cluster_map *map = cluster_map_found(&founding, &problem);
    buffer_deinit(&problem);
    return map;
}

struct flock *flock_create(uint64_t seed, uint32_t founders) {
    struct flock *flock = memory_allocate_zeroed(1, sizeof *flock);
    flock->seed = seed;
    flock->founders = founders;
    flock->delay_max = 20;
    prng_init(&flock->prng, seed, 0);
    struct cluster_map *map = found(founders);
    for (uint32_t i = 0; i < FLOCK_NODES; i++) {
        struct flock_node *node = &flock->nodes[i];
        node->agreement = create(flock, i);
        node->lives = i < founders ? 0 : 1;
        agreement_begin(node->agreement, node->lives, i < founders ? map : NULL);
        buffer_clear(&node->disk);
        /* A founder keeps the founding map before it does anything else. */
        uint64_t number = agreement_save(node->agreement, &node->disk);
        agreement_saved(node->agreement, number, instant_of(flock));
        serve(flock, i);
    }
    cluster_map_destroy(map);
    return flock;
}

void flock_destroy(struct flock *flock) {
    for (uint32_t i = 0; i < FLOCK_NODES; i++) {
        agreement_destroy(flock->nodes[i].agreement);
        buffer_deinit(&flock->nodes[i].disk);
    }
    for (uint32_t i = 0; i < flock->events.count; i++)
        buffer_deinit(&flock->events.items[i].bytes);
    LIST_DEINIT(&flock->events);
    LIST_DEINIT(&flock->refusals);
    cluster_map_destroy(flock->newest);
    memory_release(flock);
}

void flock_crash(struct flock *flock, uint32_t index) {
    struct flock_node *node = &flock->nodes[index];
    if (node->agreement == NULL)
        return;
    /* Saves reach the disk in their order; the crash comes somewhere among them. */
    uint64_t reached = 0;
    for (uint32_t i = 0; i < flock->events.count; i++) {
        const struct flock_event *event = &flock->events.items[i];
        bool is_own = event->save_number > reached && event->to == index && event->run == node->run;
        if (is_own && prng_chance(&flock->prng, 1, 2)) {
            keep(node, buffer_bytes(&event->bytes));
            reached = event->save_number;
        }
    }
    agreement_destroy(node->agreement);
    node->agreement = NULL;
    node->run++;
}

void flock_start(struct flock *flock, uint32_t index) {
    struct flock_node *node = &flock->nodes[index];
    if (node->agreement != NULL)
        return;
    node->agreement = create(flock, index);
    node->version = 0;
    node->last_save_ends = 0;
    node->outcome = AGREEMENT_IN_DOUBT;
    /* Of a founder the files still name the others, so it makes the first map anew. */
    struct cluster_map *map = index < flock->founders ? found(flock->founders) : NULL;
    if (!agreement_restore(node->agreement, buffer_bytes(&node->disk)))
        agreement_begin(node->agreement, ++node->lives, map);
    cluster_map_destroy(map);
    serve(flock, index);
}

void flock_wipe(struct flock *flock, uint32_t index) {
    flock_crash(flock, index);
    buffer_clear(&flock->nodes[index].disk);
    flock_start(flock, index);
}

void flock_lose(struct flock *flock, uint32_t dead, uint32_t wiped) {
    flock->lost = dead;
    for (uint32_t i = 0; i < FLOCK_NODES; i++) {
        if (is_lost(flock, i))
            flock_crash(flock, i);
        else if ((wiped >> i & 1) != 0)
            flock_wipe(flock, i);
        else
            flock_start(flock, i);
    }
    memset(flock->chosen, 0, sizeof flock->chosen);
    cluster_map_destroy(flock->newest);
    flock->newest = NULL;
    for (uint32_t i = 0; i < FLOCK_NODES; i++) {
        flock->nodes[i].version = 0;
        if (!is_lost(flock, i))
            check_map(flock, &flock->nodes[i]);
    }
}

bool flock_propose(struct flock *flock, uint32_t index, struct cluster_map *map) {
    struct flock_node *node = &flock->nodes[index];
    bool taken = map != NULL && node->agreement != NULL && node->outcome != FLOCK_PENDING;
    if (taken) {
        node->proposed = cluster_map_digest(map);
        node->proposed_version = turn_of(map);
        node->proposed_alone = node->proposed == flock->new_name;
        node->outcome = FLOCK_PENDING;
        taken = agreement_propose(node->agreement, map, instant_of(flock));
        if (!taken)
            node->outcome = AGREEMENT_LOST;
        serve(flock, index);
    }
    cluster_map_destroy(map);
    return taken;
}
