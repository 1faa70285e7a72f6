/* hint_pass: one walk over the hints that a node keeps for one member.
 *
 *     hints for n3, in key order:   a  b  c  d  e  f  g ...
 *                                   done  +-slots-+  ^ cursor
 *
 *     IDLE --begin--> READING --no hint is left, or one is refused--> ENDING --drained--> IDLE
 *                      ^   |
 *               resume |   +--the link or the store is busy--> PAUSING
 *                      |                                          | drained
 *                  SUSPENDED <------------------------------------+    or, at once: a lost link
 *
 * A suspended pass keeps its place, so nothing that recurs can keep it from ending. A slot waits as
 * long as its link lives: on a slow link the answer comes late, and a second copy would only queue
 * behind the first. pace.h says how many bytes are under way.
 *
 * This module knows no node, store or message. Its user reads and sends the hints:
 *
 *     hint_pass_begin(&pass, HINTS_TO_REPLICA, prefix, map);
 *     while (hint_pass_has_room(&pass, HINT_WINDOW) && ...)
 *         slot = hint_pass_take(&pass, entry, value, now);
 *     slot = hint_pass_answered(&pass, number, place, now);      // then hint_fate.h
 *     hint_pass_release(&pass, slot, true);
 *     if (hint_pass_is_drained(&pass) && hint_pass_finish(&pass)) ...     // all were delivered
 */
#ifndef DUNLIN_NODE_HINT_PASS_H
#define DUNLIN_NODE_HINT_PASS_H

#include "engine/base/bytes.h"
#include "engine/node/peers/pace.h"

enum {
    HINT_WINDOW_BUSY = 4,             /* one to each slow sync would be fewer than new ones come */
    HINT_WINDOW = 32,                 /* hints under way at first, and to a member nearby */
    HINT_WINDOW_MAX = 2048,           /* a long round trip needs more to keep the link busy */
    HINT_PASS_NUMBER_MASK = 0xffffff, /* what a request has room for */
};

/* The hints for a member that leaves the cluster go to its heirs instead (heirs.h). */
enum hint_route { HINTS_TO_REPLICA, HINTS_TO_HEIRS };

enum hint_pass_phase {
    HINT_PASS_IDLE,
    HINT_PASS_READING,
    HINT_PASS_ENDING,
    HINT_PASS_PAUSING,
    HINT_PASS_SUSPENDED,
};
enum { HINT_PASS_PHASES = HINT_PASS_SUSPENDED + 1 };

/* SETTLING: it awaits no answer, only its fate. */
enum hint_slot_state { HINT_SLOT_FREE, HINT_SLOT_SENT, HINT_SLOT_SETTLING };

/* Where the next hint is, seen from the cursor. FIRST: the cursor is the prefix of all. */
enum hint_cursor { HINT_CURSOR_FIRST, HINT_CURSOR_AT, HINT_CURSOR_AFTER };

/* Of a hint that its member passes on (hint_relay.h): a bit for each owner of its key. */
struct hint_companions {
    uint32_t all, awaited, have_it;
    uint64_t placement_changes; /* the node's, when the hint was sent */
    struct instant late_at;     /* once the member itself has answered */
};

struct hint_slot {
    enum hint_slot_state state;
    struct buffer entry; /* the hint's key in the store */
    uint64_t hash;       /* of the value that was read */
    uint64_t size;       /* Bytes that the hint's removal gives back. */
    struct instant sent_at;
    /* For the user: */
    bool member_has_it, heirs_are_needed;
    struct hint_companions companions;
    uint8_t owners_done; /* Number of the key's owners that have the hint, or are no heirs. */
    /* The hint's value, while it waits to be given to an heir. It is freed with the slot. */
    struct buffer value;
};

/* The zero value is idle. */
struct hint_pass {
    enum hint_pass_phase phase;
    enum hint_route route;
    uint32_t number; /* changes whenever the slots are dropped, so late answers find none */
    uint64_t map;    /* the version of the cluster map when it began */
    struct buffer cursor;
    enum hint_cursor next;
    bool has_progress; /* some hint was delivered or skipped */
    bool leaves_any;   /* some hint before the cursor was not delivered */
    bool was_resumed;
    uint32_t in_flight;
    uint64_t bytes_in_flight;
    struct pace pace; /* outlasts a pass, but not its link */
    uint32_t window;  /* grows while answers come as soon as ever, so it builds no queue */
    uint32_t slot_count;
    struct hint_slot *slots; /* hint_pass_take() may move them */
};

void hint_pass_deinit(struct hint_pass *pass);
void hint_pass_check(const struct hint_pass *pass);
bool hint_pass_may_become(enum hint_pass_phase from, enum hint_pass_phase to);

static inline bool hint_pass_is_running(const struct hint_pass *pass) {
    return pass->phase != HINT_PASS_IDLE && pass->phase != HINT_PASS_SUSPENDED;
}

/* --- reading */

/* `prefix` is that of the member's hints in the store. */
void hint_pass_begin(struct hint_pass *pass, enum hint_route route, struct bytes prefix,
                     uint64_t map);
void hint_pass_resume(struct hint_pass *pass);
/* Whether the pass takes another hint now, if at most `limit` may be under way. */
bool hint_pass_has_room(const struct hint_pass *pass, uint32_t limit);
/* The next hint. It is SENT on its way to a replica, and SETTLING on its way to heirs. */
struct hint_slot *hint_pass_take(struct hint_pass *pass, struct bytes entry, struct bytes value,
                                 struct instant now);
/* The next hint needs no delivery. */
void hint_pass_skip(struct hint_pass *pass, struct bytes entry);
/* The hints before this entry need no delivery. */
void hint_pass_skip_to(struct hint_pass *pass, struct bytes entry);
/* Each stops the reading: no hint is left; the rest is for another pass; it is for later. */
void hint_pass_reach_end(struct hint_pass *pass);
void hint_pass_give_up(struct hint_pass *pass);
void hint_pass_pause(struct hint_pass *pass);

/* --- slots. `number` and `place` may come from a peer */

static inline uint32_t hint_pass_place(const struct hint_pass *pass, const struct hint_slot *slot) {
    return (uint32_t)(slot - pass->slots);
}
static inline bool hint_pass_is_current(const struct hint_pass *pass, uint32_t number) {
    return hint_pass_is_running(pass) && number == pass->number;
}
/* The slot that awaited this answer, which is SETTLING now; null when there is none. */
struct hint_slot *hint_pass_answered(struct hint_pass *pass, uint32_t number, uint32_t place,
                                     struct instant now);
/* Null unless that slot is SETTLING. */
struct hint_slot *hint_pass_settling(struct hint_pass *pass, uint32_t number, uint32_t place);
void hint_pass_release(struct hint_pass *pass, struct hint_slot *slot, bool is_delivered);
/* The hint that was just taken is not sent, and is left to another pass. */
void hint_pass_withhold(struct hint_pass *pass, struct hint_slot *slot);
/* No hint before this entry is in a slot or unread. */
struct bytes hint_pass_position(const struct hint_pass *pass);

/* --- ending. Where it has made no progress, a pass is idle rather than suspended */

/* Whether the pass reads no more hints, and all its slots are free. */
bool hint_pass_is_drained(const struct hint_pass *pass);
/* Of a drained pass. True when it has delivered every hint that was there when it began. */
MUST_USE bool hint_pass_finish(struct hint_pass *pass);
/* The link is gone, in any phase. The hints in the slots are read again when it resumes. */
void hint_pass_lose_link(struct hint_pass *pass);
/* In any phase. The next pass begins at the first hint. */
void hint_pass_abandon(struct hint_pass *pass);

#endif
