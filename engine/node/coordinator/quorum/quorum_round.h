/* quorum_round: one question to the replicas of a key, and whether enough have answered it.
 * quorum.h says how many are enough.
 *
 *     slots     n1         n4        n2      | n5             n = 3, w = 2
 *               ANSWERED   FAILED    ASKED   | ASKED, stands in for n4
 *
 *     a round of   is met when
 *     a read       r have answered, pr of them owners
 *     its repair   w hold the merged object, because they answered with it or were sent it
 *     a query      r owners have told the key's greatest timestamp, or w
 *     a write      w have acknowledged, pw of them owners, and dw have it on disk
 *
 * A fallback counts where its owner is: in that data centre, and on that side of a move. Nothing
 * is counted but the slots, so no answer counts twice. For a write, an owner and those that stand
 * in for it count once together.
 *
 * This module knows no node, message or clock. Its user sends the questions:
 *
 *     quorum_round_reset(&round, ROUND_WRITE);
 *     quorum_round_open(&round, owners_up);                 // then send to each slot that is ASKED
 *     quorum_round_take(&round, quorum_round_asked_slot(&round, member), true);
 *     if (quorum_round_write_is_met(&round)) ...
 */
#ifndef DUNLIN_NODE_QUORUM_ROUND_H
#define DUNLIN_NODE_QUORUM_ROUND_H

#include "engine/node/core/quorum.h"

enum round_kind {
    ROUND_NONE,
    ROUND_READ,
    ROUND_QUERY,
    ROUND_WRITE,
    ROUND_FORWARD, /* the owners are asked in turn to coordinate a write; one answer is enough */
};

/* UNASKED: an owner that could be asked, and is spared. FAILED: nothing that counts has come or
 * will, as from a fallback that keeps nothing. */
enum slot_state { SLOT_UNASKED, SLOT_ASKED, SLOT_ANSWERED, SLOT_FAILED };
enum { SLOT_STATES = SLOT_FAILED + 1 };

/* Slots are packed, because every request has room for those of the longest list. */
struct read_slot {
    uint16_t revision;        /* which revision of the merged object it held; 0: less than any */
    uint16_t repair_revision; /* which was last sent to it */
    uint8_t repairs_under_way;
    bool any_size : 1;    /* The member was asked for a large object too. */
    bool differs : 1;     /* Its digest was not that of the merged object. */
    bool verifies : 1;    /* The member was asked to verify its leaf. */
    bool is_unlogged : 1; /* What the member holds would not outlive its process. */
    /* A next owner that cannot answer yet, while the partition moves. A repair that it is given
     * counts, as with writes. */
    bool is_filling : 1;
    /* The member has lost its data, so no fallback keeps that data for it. */
    bool has_no_hints : 1;
};

struct write_slot {
    uint8_t relay; /* the slot whose member brings it the write; else its own index */
    bool is_durable;
    /* After its owners changed: the first question may still be refused, the second one counts. */
    bool was_asked_again;
};

/* One member that the round deals with. Slots 0 to n - 1 are the owners, and those behind them
 * stand in for one of these. */
struct round_slot {
    uint16_t member;
    uint8_t state;      /* an enum slot_state; quorum_round_set() changes it */
    uint8_t stands_for; /* the slot whose work it does; its own index for an owner */
    uint8_t refusals;   /* because the member had another map */
    bool has_stand_in : 1;
    bool is_full : 1; /* The member's disk has no space, so nothing was done. */
    union {
        struct read_slot read;
        struct write_slot write;
    };
};

/* Of a write with DW. The node that has minted it acknowledges twice: written, then synced. */
enum own_sync { OWN_SYNC_NONE, OWN_SYNC_AWAITED, OWN_SYNC_DONE };

enum { ROUND_SLOTS_MAX = RING_LIST_MAX };

struct quorum_round {
    struct quorum quorum;
    enum round_kind kind;
    enum own_sync own_sync;
    uint16_t revision;     /* of a read: raised whenever the merged object grows */
    uint8_t next_fallback; /* the place in the list to look at next */
    uint8_t slot_count;
    uint32_t slots_in[SLOT_STATES]; /* by state: a bit for each slot */
    struct round_slot slots[ROUND_SLOTS_MAX];
};

/* Forgets which members were asked, and what they answered. The quorum stays. */
void quorum_round_reset(struct quorum_round *round, enum round_kind kind);
void quorum_round_check(const struct quorum_round *round);

/* --- whom to ask */

/* Gives each owner a slot. Those that are not `usable` have failed. The others count as asked,
 * except in a read, which chooses among them. */
void quorum_round_open(struct quorum_round *round, uint32_t usable);
/* Of ROUND_FORWARD, whose slots are in the order of asking: the owners that can still get one, and
 * a slot for the first of these `places`. */
uint32_t quorum_round_untried(const struct quorum_round *round);
struct round_slot *quorum_round_add_owner(struct quorum_round *round, uint32_t places);
/* A slot for the next of the `usable` fallbacks that may stand in for the owner; else null. */
struct round_slot *quorum_round_add_stand_in(struct quorum_round *round, uint8_t owner,
                                             uint32_t usable);
/* A fallback that has answered a write may count for nothing, because its owner has the write too.
 * Gives such a slot, if its fallback is `usable`, to one of the `owners` for which nobody has
 * answered. The caller must ask it again. Null when there is none. */
struct round_slot *quorum_round_reassign_stand_in(struct quorum_round *round, uint32_t owners,
                                                  uint32_t usable);
/* The owners that a further fallback could answer for: they have failed and have no fallback, or,
 * `with_silent`, they or their fallbacks still owe the answer. */
uint32_t quorum_round_helpless(const struct quorum_round *round, bool with_silent);
/* Whether the owner's data centre has yet to be asked for as many answers as a read wants there. */
bool quorum_round_wants_more(const struct quorum_round *round, uint32_t owner);
/* Whether an answer of the one owner makes up for that of the other. */
bool quorum_round_takes_instead(const struct quorum_round *round, uint32_t owner, uint32_t other);

/* --- answers */

/* The slot in which this member was asked and has not answered; null when there is none. */
struct round_slot *quorum_round_asked_slot(struct quorum_round *round, uint32_t member);
/* The member has answered, or will not. */
void quorum_round_take(struct quorum_round *round, struct round_slot *slot, bool counts);
static inline void quorum_round_set(struct quorum_round *round, struct round_slot *slot,
                                    enum slot_state state) {
    uint32_t bit = 1U << (slot - round->slots);
    round->slots_in[slot->state] &= ~bit;
    round->slots_in[state] |= bit;
    slot->state = (uint8_t)state;
}
/* A write was opened again for other owners. Those that have it already count among these, too. */
void quorum_round_keep_answers(struct quorum_round *round, const struct quorum_round *before);

/* A bit for each slot in this state. */
static inline uint32_t quorum_round_slots(const struct quorum_round *round, enum slot_state state) {
    return round->slots_in[state];
}
static inline uint32_t quorum_round_awaited(const struct quorum_round *round) {
    return quorum_count(quorum_round_slots(round, SLOT_ASKED));
}
static inline bool quorum_round_is_owner(const struct quorum_round *round,
                                         const struct round_slot *slot) {
    return slot < round->slots + round->quorum.n;
}
/* Whether the owner or a fallback for it has answered. */
bool quorum_round_covers(const struct quorum_round *round, uint32_t owner);
bool quorum_round_rests_on_stand_in(const struct quorum_round *round);
/* Whether an owner has answered a read with less than the merged object, and was not sent that. */
bool quorum_round_is_stale(const struct quorum_round *round, const struct round_slot *slot);

/* --- whether they are enough */

/* Only an owner can say that a key is not there. A fallback counts for a value that it keeps, where
 * `stand_ins_count`. */
bool quorum_round_read_is_met(const struct quorum_round *round, bool stand_ins_count);
bool quorum_round_repair_is_met(const struct quorum_round *round);
bool quorum_round_query_is_met(const struct quorum_round *round);
bool quorum_round_write_is_met(const struct quorum_round *round);
/* Whether the members that still owe an answer could complete the write's quorum. */
bool quorum_round_write_can_be_met(const struct quorum_round *round);

/* One retry normally finds both nodes with the same map; allow eight. After more refusals a slot
 * stays asked although its member owes no answer, until a newer map comes. */
enum { MAP_RETRIES_MAX = 8 };

#endif
