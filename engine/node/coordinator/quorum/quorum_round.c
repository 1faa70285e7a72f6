#include "engine/node/coordinator/quorum/quorum_round.h"

static void forget_slots(struct quorum_round *round) {
    round->next_fallback = round->quorum.n;
    round->slot_count = 0;
    memset(round->slots_in, 0, sizeof round->slots_in);
}

void quorum_round_reset(struct quorum_round *round, enum round_kind kind) {
    round->kind = kind;
    round->own_sync = OWN_SYNC_NONE;
    round->revision = 0;
    forget_slots(round);
}

static void check_slot(const struct quorum_round *round, uint32_t index) {
    const struct quorum *quorum = &round->quorum;
    const struct round_slot *slot = &round->slots[index];
    if (index < quorum->n)
        CHECK(slot->stands_for == index && slot->member == quorum->list[index]);
    else
        CHECK(slot->stands_for < quorum->n && slot->state != SLOT_UNASKED);
    for (uint32_t i = 0; i < index; i++)
        CHECK(round->slots[i].member != slot->member);
    if (round->kind == ROUND_READ)
        CHECK(slot->read.revision <= round->revision &&
              slot->read.repair_revision <= round->revision);
    if (round->kind == ROUND_WRITE)
        CHECK(slot->write.relay == index || slot->write.relay < quorum->n);
}

static void check_states(const struct quorum_round *round) {
    uint32_t slots_in[SLOT_STATES] = {0};
    for (uint32_t i = 0; i < round->slot_count; i++)
        slots_in[round->slots[i].state] |= 1U << i;
    CHECK(memcmp(slots_in, round->slots_in, sizeof slots_in) == 0);
}

void quorum_round_check(const struct quorum_round *round) {
    quorum_check(&round->quorum);
    CHECK(round->slot_count <= ROUND_SLOTS_MAX);
    check_states(round);
    CHECK(round->kind == ROUND_WRITE || round->own_sync == OWN_SYNC_NONE);
    /* A forwarded write goes on waiting for those that were owners when it asked them. */
    if (round->kind == ROUND_FORWARD || round->slot_count == 0)
        return;
    bool has_stand_ins = round->slot_count > round->quorum.n;
    CHECK(round->kind != ROUND_NONE && round->slot_count >= round->quorum.n);
    CHECK(!has_stand_ins || (round->kind != ROUND_QUERY && !round->quorum.wished.needs_majority));
    for (uint32_t i = 0; i < round->slot_count; i++)
        check_slot(round, i);
}

/* --- whom to ask ------------------------------------------------------------------------------ */

static struct round_slot *add_slot(struct quorum_round *round, uint32_t place, uint8_t stands_for,
                                   enum slot_state state) {
    CHECK(round->slot_count < ROUND_SLOTS_MAX);
    struct round_slot *slot = &round->slots[round->slot_count];
    *slot = (struct round_slot){
        .state = (uint8_t)state, .member = round->quorum.list[place], .stands_for = stands_for};
    if (round->kind == ROUND_WRITE)
        slot->write = (struct write_slot){.relay = round->slot_count};
    round->slots_in[state] |= 1U << round->slot_count++;
    return slot;
}

void quorum_round_open(struct quorum_round *round, uint32_t usable) {
    CHECK(round->kind != ROUND_NONE && round->kind != ROUND_FORWARD);
    enum slot_state first = round->kind == ROUND_READ ? SLOT_UNASKED : SLOT_ASKED;
    forget_slots(round);
    for (uint8_t i = 0; i < round->quorum.n; i++)
        (void)add_slot(round, i, i, quorum_has(usable, i) ? first : SLOT_FAILED);
}

/* By member, because the key may have got other owners since the round began. */
uint32_t quorum_round_untried(const struct quorum_round *round) {
    CHECK(round->kind == ROUND_FORWARD);
    uint32_t places = round->slot_count < ROUND_SLOTS_MAX ? quorum_owners(&round->quorum) : 0;
    for (uint32_t i = 0; i < round->slot_count; i++)
        places &= ~quorum_places_of(&round->quorum, round->slots[i].member);
    return places;
}

struct round_slot *quorum_round_add_owner(struct quorum_round *round, uint32_t places) {
    CHECK(places != 0 && (places & ~quorum_round_untried(round)) == 0);
    uint32_t place = 0;
    while (!quorum_has(places, place))
        place++;
    return add_slot(round, place, round->slot_count, SLOT_UNASKED);
}

static bool stands_in(const struct quorum_round *round, uint32_t member) {
    for (uint32_t i = round->quorum.n; i < round->slot_count; i++) {
        if (round->slots[i].member == member)
            return true;
    }
    return false;
}

struct round_slot *quorum_round_add_stand_in(struct quorum_round *round, uint8_t owner,
                                             uint32_t usable) {
    const struct quorum *quorum = &round->quorum;
    CHECK(owner < quorum->n && round->slot_count >= quorum->n);
    for (uint32_t place = round->next_fallback; place < quorum->list_size; place++) {
        /* One that is passed over for its data centre may still serve another owner. */
        if (quorum->centres.count == 0)
            round->next_fallback++;
        if (quorum_has(usable, place) && quorum_lets_stand_in(quorum, owner, place) &&
            !stands_in(round, quorum->list[place]))
            return add_slot(round, place, owner, SLOT_UNASKED);
    }
    return NULL;
}

bool quorum_round_wants_more(const struct quorum_round *round, uint32_t owner) {
    uint8_t centre = round->quorum.centres.of[owner], wanted = round->quorum.centres.r[centre];
    return wanted > 0 && quorum_count(quorum_round_slots(round, SLOT_ASKED) &
                                      quorum_owners_in(&round->quorum, centre)) < wanted;
}

bool quorum_round_takes_instead(const struct quorum_round *round, uint32_t owner, uint32_t other) {
    const struct centre_quorums *centres = &round->quorum.centres;
    uint32_t centre = centres->of[other];
    uint32_t left =
        quorum_round_slots(round, SLOT_ASKED) | quorum_round_slots(round, SLOT_ANSWERED);
    left &= quorum_owners_in(&round->quorum, centre) & ~(1U << other);
    return quorum_count(left) >= centres->r[centre] || centres->of[owner] == centre;
}

/* --- answers ---------------------------------------------------------------------------------- */

struct round_slot *quorum_round_asked_slot(struct quorum_round *round, uint32_t member) {
    for (uint32_t i = 0; i < round->slot_count; i++) {
        struct round_slot *slot = &round->slots[i];
        if (slot->member == member && slot->state == SLOT_ASKED)
            return slot;
    }
    return NULL;
}

void quorum_round_take(struct quorum_round *round, struct round_slot *slot, bool counts) {
    CHECK(slot->state == SLOT_ASKED);
    quorum_round_set(round, slot, counts ? SLOT_ANSWERED : SLOT_FAILED);
}

void quorum_round_keep_answers(struct quorum_round *round, const struct quorum_round *before) {
    CHECK(round->kind == ROUND_WRITE && before->kind == ROUND_WRITE);
    for (uint32_t i = 0; i < round->quorum.n; i++) {
        struct round_slot *slot = &round->slots[i];
        for (uint32_t j = 0; j < before->slot_count; j++) {
            const struct round_slot *former = &before->slots[j];
            if (former->member != slot->member || former->stands_for != j)
                continue;
            bool owes = former->state == SLOT_ASKED && former->refusals <= MAP_RETRIES_MAX;
            slot->write.was_asked_again = owes && slot->state == SLOT_ASKED;
            if (former->state != SLOT_ANSWERED)
                continue;
            quorum_round_set(round, slot, SLOT_ANSWERED);
            slot->write.is_durable = former->write.is_durable;
        }
    }
}

/* Those of the slots that do the work of one of these owners. */
static uint32_t standing_for(const struct quorum_round *round, uint32_t slots, uint32_t owners) {
    uint32_t theirs = owners;
    for (uint32_t i = round->quorum.n; i < round->slot_count; i++)
        theirs |= (uint32_t)quorum_has(owners, round->slots[i].stands_for) << i;
    return slots & theirs;
}

static uint32_t that_count(const struct quorum_round *round, uint32_t slots) {
    uint32_t left_out = round->quorum.left_out;
    return left_out == 0 ? slots : slots & ~standing_for(round, slots, left_out);
}

static uint32_t answered(const struct quorum_round *round) {
    return that_count(round, quorum_round_slots(round, SLOT_ANSWERED));
}

bool quorum_round_covers(const struct quorum_round *round, uint32_t owner) {
    return standing_for(round, quorum_round_slots(round, SLOT_ANSWERED), 1U << owner) != 0;
}

uint32_t quorum_round_helpless(const struct quorum_round *round, bool with_silent) {
    bool reads = round->kind == ROUND_READ;
    uint32_t silent = with_silent ? quorum_round_slots(round, SLOT_ASKED) : 0, helpless = 0;
    for (uint32_t i = 0; i < round->quorum.n; i++) {
        const struct round_slot *slot = &round->slots[i];
        bool has_failed = slot->state == SLOT_FAILED && !slot->has_stand_in &&
                          !(reads && slot->read.has_no_hints);
        if (has_failed || standing_for(round, silent, 1U << i) != 0)
            helpless |= (uint32_t)!quorum_round_covers(round, i) << i;
    }
    return helpless & (reads ? quorum_to_read(&round->quorum) : ~(uint32_t)round->quorum.left_out);
}

/* A hint ends in its owner's copy, so an owner and all that stand in for it are one copy. */
static uint32_t one_for_each_owner(const struct quorum_round *round, uint32_t slots) {
    uint32_t covered = slots & quorum_owners(&round->quorum);
    for (uint32_t i = round->quorum.n; i < round->slot_count; i++) {
        if (quorum_has(covered, round->slots[i].stands_for))
            slots &= ~(1U << i);
        else if (quorum_has(slots, i))
            covered |= 1U << round->slots[i].stands_for;
    }
    return slots;
}

struct round_slot *quorum_round_reassign_stand_in(struct quorum_round *round, uint32_t owners,
                                                  uint32_t usable) {
    CHECK(round->kind == ROUND_WRITE);
    const struct quorum *quorum = &round->quorum;
    uint32_t slots = quorum_round_slots(round, SLOT_ANSWERED);
    uint32_t surplus = slots & ~one_for_each_owner(round, slots);
    for (uint32_t i = quorum->n; surplus >> i != 0; i++) {
        uint32_t place = quorum->n;
        while (place < quorum->list_size && quorum->list[place] != round->slots[i].member)
            place++;
        if (!quorum_has(surplus, i) || !quorum_has(usable, place))
            continue;
        for (uint8_t owner = 0; owner < quorum->n; owner++) {
            if (quorum_has(owners & ~(uint32_t)quorum->left_out, owner) &&
                !quorum_round_covers(round, owner) && quorum_lets_stand_in(quorum, owner, place)) {
                round->slots[i].stands_for = owner;
                return &round->slots[i];
            }
        }
    }
    return NULL;
}

bool quorum_round_rests_on_stand_in(const struct quorum_round *round) {
    return (answered(round) & ~quorum_owners(&round->quorum)) != 0;
}

static bool has_shown_all(const struct quorum_round *round, const struct round_slot *slot) {
    return slot->read.revision == round->revision && !slot->read.is_unlogged;
}

bool quorum_round_is_stale(const struct quorum_round *round, const struct round_slot *slot) {
    return !has_shown_all(round, slot) && slot->read.repair_revision != round->revision;
}

static bool holds_merged(const struct quorum_round *round, const struct round_slot *slot) {
    const struct read_slot *read = &slot->read;
    bool is_repaired = read->repairs_under_way == 0 && read->repair_revision == round->revision;
    if (slot->state == SLOT_ANSWERED)
        return has_shown_all(round, slot) || is_repaired;
    return read->is_filling && is_repaired;
}

/* --- whether they are enough ------------------------------------------------------------------ */

static uint32_t count_owners(const struct quorum_round *round, uint32_t slots) {
    return quorum_count(slots & quorum_owners(&round->quorum));
}

static uint32_t count_in(const struct quorum_round *round, uint32_t slots, uint32_t centre) {
    return quorum_count(standing_for(round, slots, quorum_owners_in(&round->quorum, centre)));
}

static bool meet_centres(const struct quorum_round *round, uint32_t slots, const uint8_t *wanted) {
    for (uint32_t centre = 0; centre < round->quorum.centres.count; centre++) {
        if (count_in(round, slots, centre) < wanted[centre])
            return false;
    }
    return true;
}

static bool meet_side(const struct quorum_round *round, uint32_t slots, uint32_t side,
                      uint8_t wanted) {
    uint32_t owners = round->quorum.sides[side].owners;
    return owners != 0 && quorum_count(standing_for(round, slots, owners)) >= wanted;
}

static bool meet_r(const struct quorum_round *round, uint32_t slots) {
    const struct quorum *quorum = &round->quorum;
    if (quorum->witnesses != 0)
        slots = changeover_is_witnessed(quorum->witnesses, slots) ? slots & quorum->readers : 0;
    return quorum_count(slots) >= quorum->r && count_owners(round, slots) >= quorum->pr &&
           meet_centres(round, slots, quorum->centres.r);
}

static bool meet_w(const struct quorum_round *round, uint32_t slots) {
    const struct quorum *quorum = &round->quorum;
    bool are_enough =
        quorum_count(slots) >= quorum->w || (meet_side(round, slots, 0, quorum->sides[0].w) &&
                                             meet_side(round, slots, 1, quorum->sides[1].w));
    return are_enough && meet_centres(round, slots, quorum->centres.w);
}

bool quorum_round_read_is_met(const struct quorum_round *round, bool stand_ins_count) {
    CHECK(round->kind == ROUND_READ);
    uint32_t slots = answered(round);
    return meet_r(round, stand_ins_count ? slots : slots & quorum_owners(&round->quorum));
}

bool quorum_round_repair_is_met(const struct quorum_round *round) {
    CHECK(round->kind == ROUND_READ && round->revision > 0);
    const struct quorum *quorum = &round->quorum;
    uint32_t holders = 0;
    for (uint32_t i = 0; i < round->slot_count; i++)
        holders |= (uint32_t)holds_merged(round, &round->slots[i]) << i;
    if (!quorum->centres.reads_own)
        return meet_w(round, that_count(round, holders));
    /* The next local read must meet them in this data centre. */
    uint32_t own = quorum->centres.own;
    return count_in(round, holders, own) + quorum->r > quorum_count(quorum_owners_in(quorum, own));
}

/* R replicas meet every write quorum, and so do W. While a partition moves only R are sure to
 * include one that refuses an outdated map (docs/internals/map.md). Distant answers do not replace
 * the local majority of a read that asks beyond it. */
bool quorum_round_query_is_met(const struct quorum_round *round) {
    CHECK(round->kind == ROUND_QUERY);
    const struct quorum *quorum = &round->quorum;
    uint32_t slots = answered(round);
    bool moves = quorum->sides[0].owners != 0 || quorum->witnesses != 0;
    bool has_own =
        !quorum_reads_beyond_own(quorum) || meet_centres(round, slots, quorum->centres.r);
    return meet_r(round, slots) || (!moves && quorum_count(slots) >= quorum->w && has_own);
}

/* In a move, the one number is enough whoever has answered. Fewer do if each side has its own. */
static bool meet_dw(const struct quorum_round *round, uint32_t synced, bool has_own) {
    const struct quorum *quorum = &round->quorum;
    uint32_t with_own = synced | (has_own ? quorum->own : 0);
    if (quorum->centres.must_sync &&
        !meet_centres(round, one_for_each_owner(round, with_own), quorum->centres.w))
        return false;
    if (quorum_count(synced) + has_own >= quorum->dw)
        return true;
    synced = one_for_each_owner(round, with_own);
    return meet_side(round, synced, 0, quorum->sides[0].dw) &&
           meet_side(round, synced, 1, quorum->sides[1].dw);
}

/* Whether the write is met if these slots have it on their disks too, and perhaps this node. */
static bool would_meet_write(const struct quorum_round *round, uint32_t more, bool has_own) {
    CHECK(round->kind == ROUND_WRITE);
    const struct quorum *quorum = &round->quorum;
    uint32_t slots = one_for_each_owner(round, answered(round)), synced = more;
    if (!meet_w(round, slots | more) ||
        (quorum->pw > 0 && !quorum_meets_pw(quorum, (slots | more) & quorum_owners(quorum))))
        return false;
    if (quorum->dw == 0)
        return true;
    for (uint32_t i = 0; i < round->slot_count; i++)
        synced |= (uint32_t)(quorum_has(slots, i) && round->slots[i].write.is_durable) << i;
    return meet_dw(round, synced, has_own);
}

__attribute__((flatten)) bool quorum_round_write_is_met(const struct quorum_round *round) {
    return answered(round) != 0 && would_meet_write(round, 0, round->own_sync == OWN_SYNC_DONE);
}

__attribute__((flatten)) bool quorum_round_write_can_be_met(const struct quorum_round *round) {
    uint32_t asked = that_count(round, quorum_round_slots(round, SLOT_ASKED));
    return would_meet_write(round, asked, round->own_sync != OWN_SYNC_NONE);
}
