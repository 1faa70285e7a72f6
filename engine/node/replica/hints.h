/* hints: what this node keeps for members that could not take it themselves, counted.
 *
 *     stored or found at the start --> hints_count()         delivered --> hints_uncount()
 *
 * The hints lie in the store as entries of their own. Here is how many there are for each member,
 * so that they stay within hint_bytes_max, and so that repair/handoff.h knows for whom there are
 * some. Hints for members that have been removed are counted under this node's own index.
 */
#ifndef DUNLIN_NODE_HINTS_H
#define DUNLIN_NODE_HINTS_H

#include "engine/base/bytes.h"
#include "engine/base/list.h"
#include "engine/data/object/object.h"

struct node;

/* Of the hints for a member that stays: what has become of those with writes from before the last
 * change of owners. A move waits for these, because the next owners did not acknowledge them. */
enum hints_backlog { BACKLOG_WAITS, BACKLOG_IS_SENT, BACKLOG_IS_DELIVERED };

struct hints_of_member {
    uint64_t count, bytes;
    struct timestamp oldest; /* the oldest write in them, or something older */
    uint64_t first;          /* the same by arrival: a value of hints.taken; 0: an earlier life's */
    enum hints_backlog backlog;
    bool is_passed_on;   /* all that was kept before partitions got their present owners */
    bool is_refused;     /* the member had no space or memory for the last one that it was sent */
    bool is_fresh;       /* some came since hints_next_fresh() named the member */
    bool has_grown;      /* some came since the last pass began */
    bool may_be_more;    /* than are counted: hints_were_damaged() */
    bool is_one_guessed; /* for that reason, in `count` */
};

struct hints {
    struct hints_of_member *members;
    uint64_t count, bytes;     /* of all */
    uint64_t taken;            /* from other nodes and from requests, since the start */
    uint64_t removed_sequence; /* of the store, for the last that was delivered */
    LIST_OF(uint32_t) fresh;   /* members, in the order of their first hint */
    uint32_t fresh_told;       /* of these, by hints_next_fresh() */
    struct instant owners_changed_at;
    /* Other members have copies of the hints from before this time (hint_transfer.h). */
    struct instant transferred_until;
    bool are_all_transferred;
    bool has_transferred_as_leaver; /* a node that stays transfers only some */
};

/* Bytes of one hint in the store, as the bound counts them. */
static inline uint64_t hint_size(struct bytes entry, struct bytes value) {
    return entry.size + value.size;
}

void hints_init(struct node *node);
void hints_deinit(struct hints *hints);
void hints_add(struct node *node, uint32_t member);
bool hints_have_room(const struct node *node, uint64_t size);
/* Before hints_count(): a hint for the member was stored. `is_new`: it was not found at the start,
 * nor kept for another member until now. */
void hints_note_age(struct node *node, uint32_t member, const struct object *object, bool is_new);
/* One more for the member, or one that has grown from `old_size`. */
void hints_count(struct node *node, uint32_t member, uint64_t old_size, uint64_t size);
/* One less. */
void hints_uncount(struct node *node, uint32_t member, uint64_t size);
/* Damage can bring removed hints back, which nobody has counted. So from now on a member's count
 * ends only with hints_uncount_all(). */
void hints_were_damaged(struct node *node);
/* A scan that has waited for the disk does not see what was stored meanwhile. */
bool hints_came_during_pass(const struct node *node, uint32_t member);
/* The store has none any more for the member: returns how many were counted. */
uint64_t hints_uncount_all(struct node *node, uint32_t member);
/* The member has been removed: its hints are left to repair/hints/orphan_hints.h. */
void hints_orphan(struct node *node, uint32_t member);
/* One came in for the member: hints_next_fresh() names it, once for all that came since. */
void hints_came(struct node *node, uint32_t member);
MUST_USE bool hints_next_fresh(struct node *node, uint32_t *member);
bool hints_are_new_or_orphaned(const struct node *node);
bool hints_are_kept(const struct node *node, uint32_t member);
uint64_t hints_kept_for(const struct node *node, uint32_t member);
/* The member leaves, and its heirs have all that was kept for it when they became its heirs. */
void hints_are_passed_on(struct node *node, uint32_t member);
/* Whether its heirs may lack some of that. */
bool hints_are_old(const struct node *node, uint32_t member);
/* The member stays, and some of its hints may have writes from before the last change of owners. */
bool hints_have_backlog(const struct node *node, uint32_t member);
/* A hint for the member may have such a write. It needs a pass that begins from now on. */
void hints_add_to_backlog(struct node *node, uint32_t member);
void hints_pass_begins(struct node *node, uint32_t member);
/* That pass has delivered every hint that it met. */
void hints_pass_is_complete(struct node *node, uint32_t member);
void hints_note_answer(struct node *node, uint32_t member, bool is_refused);
bool hints_are_refused(const struct node *node, uint32_t member);
/* Others may be the heirs now, and all hints are the backlog. */
void hints_owners_changed(struct node *node);
/* A transfer that began at this time is complete. `is_all`: no hint was stored meanwhile. */
void hints_note_transfer(struct node *node, struct instant begun, bool is_all);
void hints_check(const struct node *node);

#endif
