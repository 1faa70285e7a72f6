/* settings_drift: in which settings other nodes differ from this one, for operators.
 *
 * Members that differ in users or limits work together, but answer clients differently. So
 * each sends its list (core/setting_list.h) on the links that it has dialled, and again after a
 * reload. A node that waits to join has no links, and shows its list to a member as a client.
 * Only settings that both lists have are compared, so programs may differ. Nothing is decided by
 * it; settings_match.h has the settings that must be equal.
 *
 *     settings_drift_explain(node, &lines);
 *         -> "members differ in databases: 16 on n1, n2, n3; 4 on n4"
 */
#ifndef DUNLIN_NODE_SETTINGS_DRIFT_H
#define DUNLIN_NODE_SETTINGS_DRIFT_H

#include "engine/base/event.h"

struct node;

enum { DRIFT_JOINERS_MAX = 16, DRIFT_JOINER_SECONDS = 5 };

/* The settings that one member has told. */
struct member_settings {
    struct buffer list;
    struct link_id heard_on; /* the list counts while that link is open */
    struct link_id told_on;  /* where this node's present list was sent */
};

/* A node that waits to join. It is forgotten unless it shows its list again. */
struct joiner_settings {
    struct buffer name, lines;
    struct instant until;
};

struct settings_drift {
    struct buffer own;
    size_t configured_size; /* The host gave this much of `own`, and the node adds the rest. */
    struct joiner_settings joiners[DRIFT_JOINERS_MAX];
};

/* At the start and at each reload. An empty list is not sent. */
void settings_drift_configure(struct node *node, struct bytes own);
/* A default that depends on the cluster has changed. */
void settings_drift_renew(struct node *node);
void settings_drift_deinit(struct settings_drift *drift);
/* Now and then: sends the list to the members that lack it. */
void settings_drift_tell(struct node *node);
/* PEER_SETTINGS. False when the list is malformed. */
MUST_USE bool settings_drift_hear(struct node *node, uint32_t member, struct link_id link,
                                  struct bytes list);
/* Appends a line for each setting in which the joining node differs. The list must be valid. */
void settings_drift_meet_joiner(struct node *node, struct bytes name, struct bytes list,
                                struct buffer *lines);

/* Walks the names of the settings in which a member differs. `position` begins at 0. */
MUST_USE bool settings_drift_next(const struct node *node, uint32_t member, size_t *position,
                                  struct bytes *name);
/* "databases,users": those in which any member differs. */
void settings_drift_append_names(const struct node *node, struct buffer *to);
/* A line for each of them, and those of the nodes that wait to join. What precedes a line's first
 * ": " says what it is about, in the same words on every node. */
void settings_drift_explain(const struct node *node, struct buffer *lines);

#endif
