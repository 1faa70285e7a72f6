/* layout: everything that decides where a key lives, in a form that can be kept with the data and
 * told to others.
 *
 *     key --slot--> partition --ring--> preference list --places of its keyspace--> owners
 *
 *     version u8 (1; 2 when balanced), partitions varint, vnodes varint
 *     members     count varint, then each by id: name, weight varint, host, rack, datacentre
 *     keyspaces   count varint, then each: scope, name, n varint; with an n for each data centre,
 *                 0 instead, and these (engine/data/centres.h)
 *
 * Texts have their length before them. Two nodes mean the same cluster exactly when their layouts
 * have one digest. What does not move a key is left out of it: addresses, quorums, the order in a
 * file, the names of keyspaces, and a keyspace whose n is what its keys would have without it.
 *
 *     struct layout layout;
 *     layout_of_config(&node->config, &layout);              // borrows from it
 *     if (layout_digest(&layout) != told) ...
 *     if (layout_decode(bytes, &other)) {
 *         // "n2 has partitions: 512, this node 1024"
 *         layout_tell_difference(&other, "n2", &layout, "this node", &line);
 *         layout_deinit(&other);
 *     }
 */
#ifndef DUNLIN_NODE_LAYOUT_H
#define DUNLIN_NODE_LAYOUT_H

#include "engine/node/node.h"

struct layout_keyspace {
    struct key_scope scope;
    struct bytes name;
    uint8_t n;
    struct centres centres;
    uint16_t places; /* engine/placement/key_places.h */
};

struct layout {
    uint32_t partitions, vnodes;
    bool is_balanced; /* partitions are dealt out evenly, beginning from the ring */
    uint32_t member_count, keyspace_count;
    const struct member_config *members; /* by id; addresses are not looked at */
    struct layout_keyspace keyspaces[NODE_KEYSPACES_MAX];
    struct member_config *decoded; /* owned by a layout that was decoded, else null */
};

/* The members must be sorted by id. It is not balanced: peers/first_placement.h decides that. */
void layout_of_config(const struct node_config *config, struct layout *layout);
void layout_encode(const struct layout *layout, struct buffer *to);
/* Texts are borrowed from the bytes. False when no node could have this layout. */
MUST_USE bool layout_decode(struct bytes from, struct layout *layout);
void layout_deinit(struct layout *layout);

uint64_t layout_digest(const struct layout *layout);
/* How many owners a partition has for all keyspaces together, if there are hosts enough. */
uint8_t layout_owner_count(const struct layout *layout);
/* The places in a partition's list of the keyspace that has these keys. */
uint16_t layout_places_at(const struct layout *layout, struct key_scope keys);
/* True when both give every key the same number of replicas. */
bool layout_counts_alike(const struct layout *left, const struct layout *right);
void layout_build_ring(const struct layout *layout, struct ring *ring);
/* The ring of the layout if it is balanced, from its ring if it is not. */
void layout_balance_ring(const struct layout *layout, const struct ring *tokens,
                         struct ring *balanced);
/* Appends the first difference as a sentence without an end. Nothing when there is none. */
void layout_tell_difference(const struct layout *left, struct bytes left_name,
                            const struct layout *right, struct bytes right_name, struct buffer *to);

#endif
