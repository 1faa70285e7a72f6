/* settings_match: whether the members mean the same cluster as this node does.
 *
 *     greeting --> same layout (layout.h)?  yes: linked, and counted as one that agrees
 *                                           no:  not linked, each is told the other's layout, and
 *                                                counted as one that differs
 *
 * A node that places keys by other settings answers "absent" for what others hold, and keeps writes
 * where no other node looks for them. So members that differ do not use each other, and a side
 * serves clients only while it is the larger one: of five nodes with one that differs, four go on
 * and the one refuses, with a sentence that names the difference. Of two that differ neither knows
 * who is right, so neither serves. A member that was not heard in this life counts for no side; one
 * that was keeps its last word when it is gone.
 *
 * A node that knows no other member, and meets one of its cluster, has lost the map: it was alone
 * once, and others have joined since. If it cannot take that member's map, it refuses clients. It
 * may meet whom its own map has removed: that member was away, and is told.
 *
 *     settings_match_hears(node, member, same);
 *     settings_match_is_told(node, member, layout_bytes);      // names the difference
 *     const char *why = settings_match_refusal(node);          // null: serves
 */
#ifndef DUNLIN_NODE_SETTINGS_MATCH_H
#define DUNLIN_NODE_SETTINGS_MATCH_H

#include "engine/base/bytes.h"
#include "engine/base/list.h"
#include "engine/node/peers/first_placement.h"

struct node;

struct settings_match {
    uint8_t *words; /* by member: the last one heard */
    uint32_t agreeing, differing;
    uint32_t differs_with;     /* whom `problem` is about */
    bool is_detailed;          /* it says what differs */
    struct buffer problem;     /* a sentence and a zero byte; empty: all agree */
    struct buffer refusal;     /* the same for clients; empty: this node serves */
    LIST_OF(uint64_t) removed; /* ids of those who were members once, by the map */
    struct buffer map_told;    /* that map, as agreement_message has it */
    struct first_placement first_placement;
};

void settings_match_init(struct node *node);
void settings_match_deinit(struct settings_match *match);
void settings_match_add(struct node *node, uint32_t member);
/* What it said last counts no more. */
void settings_match_remove(struct node *node, uint32_t member);
void settings_match_hears(struct node *node, uint32_t member, bool same);
void settings_match_know_removed(struct node *node, const uint64_t *ids, uint32_t count,
                                 struct bytes map);
bool settings_match_was_removed(const struct node *node, uint64_t id);
/* Some member of this cluster, with the same settings, is none that this node knows. */
void settings_match_meets_unknown(struct node *node);
/* The layout of a member that differs, as it says. */
void settings_match_is_told(struct node *node, uint32_t member, struct bytes layout);
const char *settings_match_refusal(const struct node *node);
/* Without the zero byte. */
struct bytes settings_match_problem(const struct node *node);
void settings_match_check(const struct node *node);

#endif
