/* address_book: where this node looks for each member. Only an operator changes that.
 *
 *     the map's address  <--  a correction: by DADDRESS, or by settings that differ from those of
 *            |                the last start. It needs no majority, and counts on this node alone
 *            v
 *     the address on record: it is dialled, and nobody else is taken for the member (dial_back.h)
 *
 * The map catches up: a node that is linked with a member at a corrected address proposes that
 * address, if it came by a command or if the member's own settings have it too. So a typing error
 * never enters the map, and nor does a proxy that only one node uses.
 *
 * A correction replaces the address that the map had when it was made. Once the map has another
 * one, either may be outdated: the node tries them in turn, and keeps the one that answers.
 */
#ifndef DUNLIN_NODE_ADDRESS_BOOK_H
#define DUNLIN_NODE_ADDRESS_BOOK_H

#include "engine/base/list.h"
#include "engine/cluster/map/cluster_map.h"
#include "engine/store/store.h"

struct node;
struct member_config;

struct addresses {
    struct bytes peers, clients;
};

enum correction { CORRECTION_NONE, CORRECTION_BY_SETTINGS, CORRECTION_BY_COMMAND };

struct address_entry {
    uint64_t member;             /* The member's id. */
    struct addresses configured; /* at the last start that named the member */
    enum correction correction;
    struct addresses corrected;
    struct addresses replaced; /* the map's; empty when the node had no map */
};

struct address_book {
    LIST_OF(struct address_entry) entries; /* the texts lie in the node's arena */
    bool is_unsaved;
};

/* At the start, after the map. `has_saved_map`: that map comes from this node's store, so that
 * settings which differ from it are newer. */
void address_book_load(struct node *node, struct bytes saved, bool has_saved_map);
/* Stages what has changed. */
void address_book_stage(struct node *node);
/* `config` is the member as a new map has it: puts a correction in, or drops the correction. */
void address_book_apply(struct node *node, uint64_t id, struct member_config *config);
/* An operator's command. An empty address stays as it is. */
void address_book_correct(struct node *node, uint32_t member, struct addresses wanted);
void address_book_dial_failed(struct node *node, uint32_t member);
void address_book_linked(struct node *node, uint32_t member);
/* The map with the addresses that this node can vouch for; null when the map has them all. */
struct cluster_map *address_book_next_map(const struct node *node, struct buffer *problem);

#endif
