/* member_links: a connection to each member of a running cluster.
 *
 * A member is reached at the --address where it answers, or else at its client address in the map.
 * Whoever answers must have the member's name and the cluster's identity: the map of a restored
 * cluster may still name the machines of its original.
 *
 *     struct member_links links;
 *     AWAIT(has_map = member_links_open(tool, &links, &access));
 *     if (has_map)
 *         AWAIT(member_links_connect_any(tool, &links));
 *     member_links_close(&links);
 */
#ifndef DUNLIN_SERVER_MEMBER_LINKS_H
#define DUNLIN_SERVER_MEMBER_LINKS_H

#include "server/procedures/core/change_client.h"

/* A backup, restore, import or export has reached its end, but not with all keys or values. */
enum { EXIT_INCOMPLETE = 3 };
enum { MEMBER_ID_TEXT_SIZE = 48 };

struct member_link {
    char name[MAP_NAME_MAX + 1], address[MAP_TEXT_MAX + 1];
    bool is_absent; /* the member was added, but has never started */
    struct client node;
    struct node_info info;  /* when the member was connected; else without a reply */
    redisReply *redis_info; /* in its place, if an import has connected to a Redis server */
};

struct member_links {
    struct change_client client;
    char cluster_id[MEMBER_ID_TEXT_SIZE]; /* empty: the cluster has no id yet */
    struct member_link *items;            /* by place in client.map */
    uint32_t count;
};

/* Reads the map and connects to no member yet. False after a message. Close `links` either way. */
MUST_USE bool member_links_open(struct tool *tool, struct member_links *links,
                                const struct cluster_access *access);
/* Like member_links_open(), to get the present map. Any member of the last map may give it. */
MUST_USE bool member_links_reopen(struct tool *tool, struct member_links *links);
void member_links_close(struct member_links *links);
/* Connects unless the link is connected. On false, link->node.problem says why. */
bool member_links_connect(struct tool *tool, const struct member_links *links,
                          struct member_link *link);
/* Connects to all members that answer, at once. */
void member_links_connect_any(struct tool *tool, struct member_links *links);
/* The same, but false after a message for each member that has started and does not answer. */
MUST_USE bool member_links_connect_all(struct tool *tool, struct member_links *links);
/* About how many keys the cluster has: each is listed by one member. */
uint64_t member_links_count_keys(const struct member_links *links);
void member_link_close(struct member_link *link);

/* Prints link->node.problem with the member's name. Returns false. */
bool member_link_say_problem(const struct tool *tool, const struct member_link *link);

#endif
