/* placement: where a key lives.
 *
 *     key --its prefix--> keyspace: n
 *     key --slot--> partition --ring--> preference list of the keyspace: the first n are owners
 *
 *     struct placement place = placement_of(node, key);
 *     if (place.self_is_owner) ...
 *
 *     // of a whole partition, whatever its keys
 *     if (member_owns(node, partition, KEYS_ANY, member)) ...
 */
#ifndef DUNLIN_NODE_PLACEMENT_H
#define DUNLIN_NODE_PLACEMENT_H

#include "engine/node/core/key_class.h"
#include "engine/node/node.h"

struct keyspace {
    struct keyspace_config config; /* what reads go by, and clients are told */
    /* What writes keep, both at once. The same as `config` but for the time of a change. */
    struct keyspace_config before, after;
    uint8_t key_class; /* key_class.h */
};

/* Before or after the change under way, if there is one. */
static inline bool keyspace_is_ever_linearizable(const struct keyspace *keyspace) {
    return keyspace->before.linearizable || keyspace->after.linearizable;
}

/* Whether `linearizable` has its new value, and the move has yet to end (changeover.h). */
static inline bool keyspace_is_in_changeover(const struct keyspace *keyspace) {
    return keyspace->config.linearizable != keyspace->before.linearizable;
}

struct placement {
    const struct keyspace *keyspace;
    const uint16_t *list; /* member indexes */
    uint64_t hash;        /* full_key_hash() of the key */
    uint16_t partition;
    uint8_t list_size;
    uint8_t leaf;
    uint8_t n; /* owners, at the beginning of the list */
    /* How many there were and will be while the partition moves (moving.h); else n. */
    uint8_t before, after;
    uint8_t replicas; /* what a client sees of that: before, then after */
    bool self_is_owner;
    bool self_is_reader; /* a read may count what this node holds */
    uint32_t was, will;  /* those before and after: a bit for each place in the list */
};

/* In a changeover, former replicas answer reads too. */
static inline bool placement_is_heard(const struct placement *place) {
    return place->self_is_reader ||
           (place->self_is_owner && keyspace_is_in_changeover(place->keyspace));
}

const struct keyspace *keyspace_of(const struct node *node, struct bytes key);
const struct keyspace *keyspace_at(const struct node *node, struct key_scope scope);
uint16_t partition_of_key(const struct node *node, struct bytes key);
struct placement placement_of(const struct node *node, struct bytes key);
/* The same where the key's partition is known. */
struct placement placement_within(const struct node *node, uint16_t partition, struct bytes key);
/* The same for the keys of one keyspace in a partition; without hash and leaf. */
struct placement placement_in(const struct node *node, const struct keyspace *keyspace,
                              uint16_t partition);

/* A caller that has placed the key hands that down. If it has not, `known` is null. */
static inline struct placement placement_unless_known(const struct node *node, struct bytes key,
                                                      const struct placement *known) {
    return known != NULL ? *known : placement_of(node, key);
}

/* Members by index: the owners first, then those that may stand in for them. */
struct preference {
    const uint16_t *list;
    uint32_t size, owners;
};
/* Of those keys of the partition that are in this class. */
struct preference preference_of(const struct node *node, uint16_t partition, uint32_t key_class);
/* The member's place in that list; the list's size when it is not there. */
uint32_t owner_place(const struct node *node, uint16_t partition, uint32_t key_class,
                     uint32_t member);
bool member_owns(const struct node *node, uint16_t partition, uint32_t key_class, uint32_t member);
/* The tally that counts a key: a Merkle leaf per (class, partition, leaf). */
uint32_t tally_of(const struct node *node, const struct placement *place);

#endif
