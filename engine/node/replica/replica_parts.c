#include "engine/node/replica/replica_parts.h"

#include "engine/node/replica/replica_state.h"

const struct trust *replica_trust(const struct node *node) {
    return &node->replica->trust;
}

const struct incomplete_ranges *replica_incomplete(const struct node *node) {
    return &node->replica->loss.incomplete;
}

const struct loss_state *replica_loss(const struct node *node) {
    return &node->replica->loss;
}

const struct hints *replica_hints(const struct node *node) {
    return &node->replica->hints;
}

const struct leftovers *replica_leftovers(const struct node *node) {
    return &node->replica->leftovers;
}

const struct recount *replica_recount(const struct node *node) {
    return &node->replica->recount;
}

const struct scrub *replica_scrub(const struct node *node) {
    return &node->replica->scrub;
}

const struct set_aside *replica_set_aside(const struct node *node) {
    return &node->replica->set_aside;
}

const struct records *replica_records(const struct node *node) {
    return &node->replica->records;
}

struct trust *replica_trust_to_change(struct node *node) {
    return &node->replica->trust;
}

uint64_t replica_last_sequence(const struct node *node) {
    return node->replica->last_sequence;
}

uint64_t replica_unreadable_objects(const struct node *node) {
    return node->replica->unreadable;
}

struct disk_forecast *replica_disk_forecast(struct node *node) {
    return &node->replica->disk_forecast;
}

struct scrub *replica_scrub_to_change(struct node *node) {
    return &node->replica->scrub;
}

struct recount *replica_recount_to_change(struct node *node) {
    return &node->replica->recount;
}
