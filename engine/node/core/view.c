#include "engine/node/core/view.h"

#include "engine/node/core/core.h"
#include "engine/redis/key_runner.h"

const struct node_config *node_configuration(const struct node *node) {
    return &node->config;
}

bool node_knows_seals(const struct node *node) {
    return node->identity.is_valid;
}

const struct seals *node_seals(const struct node *node) {
    return &node->seals;
}

struct instant node_now(const struct node *node) {
    return node->now;
}

struct wall_time node_wall(const struct node *node) {
    return node->wall;
}

struct instant node_started_at(const struct node *node) {
    return node->started_at;
}

struct key_runner *node_runner(struct node *node) {
    if (node->runner == NULL) {
        node->runner = memory_allocate_zeroed(1, sizeof *node->runner);
        prng_init(&node->runner->prng, node->entropy, ~node->member_ids[node->self]);
    }
    node->runner->terms = (struct runner_terms){.runs_scripts = node->config.runs_scripts,
                                                .value_bytes_max = node->config.value_bytes_max,
                                                .script_steps_max = node->config.script_steps_max,
                                                .now = node->now,
                                                .wall = node->wall};
    return node->runner;
}

enum node_phase node_phase(const struct node *node) {
    return node->phase;
}

bool node_awaits_mark(const struct node *node) {
    return node->takes_clients && !node->identity.is_marked;
}

const struct ring *node_ring(const struct node *node) {
    return &node->ring;
}

uint64_t node_map_version(const struct node *node) {
    return node->map;
}

bool node_moves(const struct node *node) {
    return node->moving.phase != MOVING_NOT;
}

const struct store *node_store(const struct node *node) {
    return node->store;
}

const struct membership *node_membership(const struct node *node) {
    return node->membership;
}

const struct member_config *node_member(const struct node *node, uint32_t index) {
    CHECK(index < node->member_places);
    return &node->members[index];
}

uint32_t node_self(const struct node *node) {
    return node->self;
}
