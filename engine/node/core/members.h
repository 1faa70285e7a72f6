/* members: who belongs to the cluster now. They come and go while the node runs.
 *
 *     index               0    1    2    3    4
 *     at the start       n3   n1   n2                in the order of their ids
 *     n4 comes           n3   n1   n2   n4
 *     n1 goes            n3   --   n2   n4           its place stays vacant
 *     n1 comes back      n3   --   n2   n4   n1
 *
 * Every room keeps what it knows of a member under the member's index, and so do requests, and the
 * numbers of messages that are under way. So an index never names another member while this process
 * lives. There are more than sixty thousand of them.
 *
 *     for (uint32_t member = 0; members_next(node, &member); member++)
 *         greet(node->members[member].name);
 *
 * Here is only the list. node_members.h adds and removes members, in all rooms.
 */
#ifndef DUNLIN_NODE_MEMBERS_H
#define DUNLIN_NODE_MEMBERS_H

#include "engine/cluster/map/member_address.h"
#include "engine/node/node.h"

enum { MEMBER_NONE = 0xffff }; /* more than members there can be */

/* Takes over the configured members, and sorts them by id. */
void members_init(struct node *node, const struct node_config *config);
void members_deinit(struct node *node);
/* The new member's index: one more than the last one given. */
uint32_t members_add(struct node *node, const struct member_config *config);
void members_remove(struct node *node, uint32_t member);
void members_check(const struct node *node);

/* Whether the index is that of a member, and not a vacant place. */
bool is_member(const struct node *node, uint32_t index);
/* Goes on to the first member from this index on; false when there is none. */
bool members_next(const struct node *node, uint32_t *member);
/* The map lets it go: what it holds is copied to others, unless it is lost for good. */
enum member_parting { MEMBER_STAYS, MEMBER_LEAVES, MEMBER_IS_LOST };
void member_set_parting(struct node *node, uint32_t member, enum member_parting parting);
enum member_parting member_parting(const struct node *node, uint32_t member);
/* Other than at the start; its name stays. */
void member_change(struct node *node, uint32_t member, const struct member_config *config);
void member_announces(struct node *node, uint32_t member, struct bytes client_address);
/* This node counts, too. */
uint32_t members_count(const struct node *node);
/* The member that has so many others before it in the order of ids. */
uint32_t members_at(const struct node *node, uint32_t place);
/* The member with this id; MEMBER_NONE when there is none. */
uint32_t member_of_id(const struct node *node, uint64_t id);

/* What clients are told; empty: not known. Settings without a client address, and the maps made
 * from them, have the peer address in its place. */
static inline struct bytes member_client_address(const struct member_config *member) {
    bool is_usable = member->client_address.size > 0 &&
                     !member_address_is_wildcard(member->client_address) &&
                     !bytes_equal(member->client_address, member->address);
    return is_usable ? member->client_address : member->announced;
}

#endif
