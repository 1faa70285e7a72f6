#include "engine/node/coordinator/quorum.h"

#include "engine/node/coordinator/coordinator_internal.h"

/* --- numbers ---------------------------------------------------------------------------------- */

/* A default is cut to the replicas that there are; an explicit wish is not. */
static bool choose_quorum(uint8_t asked, uint8_t configured, uint8_t n, uint8_t *chosen) {
    if (asked == QUORUM_DEFAULT)
        *chosen = configured < n ? configured : n;
    else
        *chosen = asked == QUORUM_EVERY ? n : asked;
    return *chosen <= n;
}

/* Notes which of the first n count as no replicas. Returns how many these are. */
static uint8_t leave_out(const struct node *node, struct request *plan) {
    uint8_t count = 0;
    plan->left_out = 0;
    for (uint32_t i = 0; i < plan->n; i++) {
        if (!node->members[plan->list[i]].only_coordinates)
            continue;
        plan->left_out = (uint8_t)(plan->left_out | 1u << i);
        count++;
    }
    return count;
}

static uint8_t without(uint8_t replicas, uint8_t left_out) {
    return replicas > left_out ? (uint8_t)(replicas - left_out) : 0;
}

/* Of a write to a partition that moves: so many of all owners that enough are among those before
 * and among the next ones, whichever answer. */
static uint8_t greater_quorum(uint8_t all, uint8_t before, uint8_t of_before, uint8_t after,
                              uint8_t of_after) {
    uint8_t for_before = before == 0 ? 0 : (uint8_t)(before + all - of_before);
    uint8_t for_after = after == 0 ? 0 : (uint8_t)(after + all - of_after);
    return for_before > for_after ? for_before : for_after;
}

static bool choose_write_quorum(uint8_t asked, uint8_t before_move, uint8_t after_move,
                                const struct placement *place, uint8_t left_out, uint8_t *chosen) {
    uint8_t before = 0, after = 0;
    bool fits = choose_quorum(asked, before_move, without(place->before, left_out), &before) &&
                choose_quorum(asked, after_move, without(place->after, left_out), &after);
    *chosen = greater_quorum(place->n, before, place->before, after, place->after);
    return fits;
}

/* --- data centres ----------------------------------------------------------------------------- */

static bool is_near(const struct node *node, uint32_t member) {
    return bytes_equal(node->members[member].datacentre, node->members[node->self].datacentre);
}

/* Takes the list over: of the owners, those in this node's data centre first, else in their order.
 * Who was an owner, and who will be, moves with them. */
static void take_list(const struct node *node, struct placement *place, struct request *plan) {
    uint16_t was = 0, will = 0;
    uint32_t count = 0;
    memcpy(plan->list, place->list, place->list_size * sizeof *place->list);
    plan->list_size = (uint8_t)place->list_size;
    plan->n = place->n;
    for (int near = 1; near >= 0 && count < place->n; near--) {
        for (uint32_t i = 0; i < place->n; i++) {
            if (is_near(node, place->list[i]) != near)
                continue;
            was = (uint16_t)(was | (place->was >> i & 1) << count);
            will = (uint16_t)(will | (place->will >> i & 1) << count);
            plan->list[count++] = place->list[i];
        }
    }
    place->was = was;
    place->will = will;
}

/* Numbers the data centres in the order of the list. */
static void number_centres(const struct node *node, struct request *plan) {
    struct centre_quorums *centres = &plan->centres;
    for (uint32_t i = 0; i < plan->list_size; i++) {
        struct bytes name = node->members[plan->list[i]].datacentre;
        uint32_t first = 0;
        while (!bytes_equal(node->members[plan->list[first]].datacentre, name))
            first++;
        centres->of[i] = first < i ? centres->of[first] : centres->count++;
    }
}

/* How many of the owners in these places are replicas in the data centre. */
static uint8_t count_there(const struct request *plan, uint32_t places, uint32_t centre) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < plan->n; i++)
        count += (places >> i & 1) != 0 && (plan->left_out >> i & 1) == 0 &&
                 plan->centres.of[i] == centre;
    return (uint8_t)count;
}

/* Where `local` is: the data centre of this node, if one of these replicas is there, else that of
 * the first one. */
static uint8_t own_centre(const struct request *plan, uint32_t places) {
    uint32_t first = 0;
    while (first < plan->n && (places >> first & 1) == 0)
        first++;
    return plan->centres.of[first < plan->n ? first : 0];
}

/* So many of these replicas as the quorum wants in this data centre. */
static uint8_t most_there(const struct request *plan, enum quorum_place where, uint32_t places,
                          uint8_t centre) {
    uint8_t count = count_there(plan, places, centre);
    bool counts =
        where == QUORUM_EACH || (where == QUORUM_LOCAL && centre == own_centre(plan, places));
    return counts && count > 0 ? most_of(count) : 0;
}

static uint8_t sum_of(const uint8_t *quorums) {
    uint8_t sum = 0;
    for (uint32_t i = 0; i < RING_LIST_MAX; i++)
        sum = (uint8_t)(sum + quorums[i]);
    return sum;
}

static void choose_for_read(enum quorum_place where, struct request *plan) {
    struct centre_quorums *centres = &plan->centres;
    for (uint8_t i = 0; i < centres->count; i++)
        centres->r[i] = most_there(plan, where, plan->readers, i);
    centres->own = own_centre(plan, plan->readers);
    centres->reads_own = where == QUORUM_LOCAL;
    if (where != QUORUM_ANYWHERE)
        plan->r = sum_of(centres->r);
}

static void choose_for_write(const struct placement *place, enum quorum_place before,
                             enum quorum_place after, struct request *plan) {
    struct centre_quorums *centres = &plan->centres;
    for (uint8_t i = 0; i < centres->count; i++)
        centres->w[i] = greater_quorum(
            count_there(plan, UINT16_MAX, i), most_there(plan, before, place->was, i),
            count_there(plan, place->was, i), most_there(plan, after, place->will, i),
            count_there(plan, place->will, i));
    uint8_t sum = sum_of(centres->w);
    plan->w = plan->w > sum ? plan->w : sum;
}

/* --- all of it -------------------------------------------------------------------------------- */

/* The keyspace's w among so many replicas. A word leaves it to the data centres. */
static uint8_t number_of(const struct request *plan, const struct keyspace_config *config,
                         uint8_t replicas) {
    if (config->w_place != QUORUM_ANYWHERE)
        return 0;
    return plan->needs_majority && config->w < most_of(replicas) ? most_of(replicas) : config->w;
}

static void read_from_majority(const struct keyspace_config *config, uint8_t readers,
                               struct request *plan) {
    struct centre_quorums *centres = &plan->centres;
    uint8_t most = most_of(readers);
    if (centres->count > 0 && config->w_place == QUORUM_LOCAL)
        most = centres->r[centres->own] =
            most_there(plan, QUORUM_LOCAL, plan->readers, centres->own);
    else
        centres->reads_own = false;
    plan->r = plan->r > most ? plan->r : most;
}

/* Where they are the same owners, `w` says it all. */
static void choose_sides(const struct placement *place, const struct wished_quorums *wished,
                         uint8_t left_out, struct request *plan) {
    const struct keyspace_config *before = &place->keyspace->before,
                                 *after = &place->keyspace->after;
    plan->sides[0] = plan->sides[1] = (struct side_quorum){0};
    if (place->was == place->will)
        return;
    plan->sides[0].owners = place->was;
    plan->sides[1].owners = place->will;
    (void)choose_quorum(wished->w, number_of(plan, before, without(place->before, left_out)),
                        without(place->before, left_out), &plan->sides[0].w);
    (void)choose_quorum(wished->w, number_of(plan, after, without(place->after, left_out)),
                        without(place->after, left_out), &plan->sides[1].w);
}

bool quorum_plan(const struct node *node, const struct placement *planned,
                 const struct wished_quorums *wished, struct request *plan) {
    const struct keyspace_config *config = &planned->keyspace->config;
    const struct keyspace_config *before = &planned->keyspace->before,
                                 *after = &planned->keyspace->after;
    struct placement place = *planned;
    take_list(node, &place, plan);
    plan->readers = node->moving.phase == MOVING_JOINT ? place.will : place.was;
    uint8_t left_out = leave_out(node, plan);
    uint8_t readers = without(place.replicas, left_out);
    bool fits =
        choose_quorum(wished->r, config->r, readers, &plan->r) &&
        choose_quorum(wished->pr, config->pr, readers, &plan->pr) &&
        choose_write_quorum(wished->w, number_of(plan, before, without(place.before, left_out)),
                            number_of(plan, after, without(place.after, left_out)), &place,
                            left_out, &plan->w) &&
        choose_write_quorum(wished->dw, before->dw, after->dw, &place, left_out, &plan->dw) &&
        choose_write_quorum(wished->pw, before->pw, after->pw, &place, left_out, &plan->pw);
    choose_sides(&place, wished, left_out, plan);
    plan->centres = (struct centre_quorums){0};
    if (before->centres.count > 0 || after->centres.count > 0) {
        number_centres(node, plan);
        if (wished->r == QUORUM_DEFAULT)
            choose_for_read(config->r_place, plan);
        if (wished->w == QUORUM_DEFAULT)
            choose_for_write(&place, before->w_place, after->w_place, plan);
    }
    if (plan->needs_majority)
        read_from_majority(config, readers, plan);
    return fits;
}

/* --- which replicas --------------------------------------------------------------------------- */

bool quorums_meet(const struct request *request) {
    const struct centre_quorums *centres = &request->centres;
    const struct keyspace_config *config = &request->keyspace->config;
    if (request->r + request->w > request->n)
        return true;
    /* In a move `n` has both placements, and a `w` by data centres does not grow with it. */
    if (config->w_place != QUORUM_ANYWHERE && request->wished.w == QUORUM_DEFAULT &&
        request->r + config->w > config->n)
        return true;
    return centres->reads_own && centres->w[centres->own] > 0;
}

bool quorum_reads_beyond_own(const struct request *request) {
    return request->centres.reads_own && request->pr > request->r;
}

bool quorum_asks(const struct request *request, uint32_t place) {
    const struct centre_quorums *centres = &request->centres;
    return !centres->reads_own || centres->of[place] == centres->own ||
           quorum_reads_beyond_own(request);
}

bool quorum_wants_more(const struct request *request, uint32_t place) {
    const struct centre_quorums *centres = &request->centres;
    uint32_t asked = 0;
    for (uint32_t i = 0; i < request->n; i++)
        asked += centres->of[i] == centres->of[place] && request->slots[i].state == SLOT_ASKED;
    return asked < centres->r[centres->of[place]];
}

bool quorum_takes_instead(const struct request *request, uint32_t place, uint32_t other) {
    const struct centre_quorums *centres = &request->centres;
    uint32_t centre = centres->of[other], left = 0;
    for (uint32_t i = 0; i < request->n; i++)
        left += i != other && centres->of[i] == centre &&
                (request->slots[i].state == SLOT_ASKED || request->slots[i].state == SLOT_ANSWERED);
    return left >= centres->r[centre] || centres->of[place] == centre;
}

bool quorum_hands_to(const struct request *request, uint32_t place) {
    bool is_local = request->centres.count > 0 && request->wished.w == QUORUM_DEFAULT &&
                    (request->keyspace->before.w_place == QUORUM_LOCAL ||
                     request->keyspace->after.w_place == QUORUM_LOCAL);
    return !is_local || request->centres.of[place] == request->centres.of[0];
}

bool quorum_hands_to_no_reader(const struct request *request) {
    uint32_t places = 0;
    for (uint32_t place = 0; place < request->n; place++)
        places |= (uint32_t)quorum_hands_to(request, place) << place;
    return (places & request->readers) == 0;
}

bool quorum_lets_stand_in(const struct request *request, uint32_t owner, uint32_t place) {
    const struct centre_quorums *centres = &request->centres;
    return centres->count == 0 || centres->of[place] == centres->of[owner];
}

/* --- counting --------------------------------------------------------------------------------- */

enum slot_word { ANSWERED, ANSWERED_OR_ASKED, HOLDS };

static bool slot_says(const struct request *request, const struct request_slot *slot,
                      enum slot_word word) {
    if (!request_slot_counts(request, slot))
        return false;
    if (word == HOLDS)
        return read_repair_is_held(request, slot);
    return (slot->state == SLOT_ANSWERED && !slot->keeps_nothing) ||
           (slot->state == SLOT_ASKED && word == ANSWERED_OR_ASKED);
}

/* Whether so many say so in each data centre. A stand-in is where its owner is. */
static bool is_met_in_centres(const struct request *request, const uint8_t *wanted,
                              uint32_t slot_count, enum slot_word word) {
    uint8_t said[RING_LIST_MAX] = {0};
    if (sum_of(wanted) == 0)
        return true;
    for (uint32_t i = 0; i < slot_count; i++) {
        const struct request_slot *slot = &request->slots[i];
        uint8_t *centre = &said[request->centres.of[slot->stands_for]];
        *centre = (uint8_t)(*centre + slot_says(request, slot, word));
    }
    for (uint32_t i = 0; i < request->centres.count; i++) {
        if (said[i] < wanted[i])
            return false;
    }
    return true;
}

static bool is_met_on_side(const struct request *request, const struct side_quorum *side,
                           enum slot_word word) {
    uint32_t said = 0;
    for (uint32_t i = 0; i < request->slot_count; i++) {
        const struct request_slot *slot = &request->slots[i];
        said += (side->owners >> slot->stands_for & 1) != 0 && slot_says(request, slot, word);
    }
    return side->owners != 0 && said >= side->w;
}

/* `said`: how many replicas say so. */
static bool is_met_by_number(const struct request *request, uint32_t said, enum slot_word word) {
    return said >= request->w || (is_met_on_side(request, &request->sides[0], word) &&
                                  is_met_on_side(request, &request->sides[1], word));
}

bool quorum_of_read_is_met(const struct request *request, bool stand_ins_count) {
    uint32_t answers = stand_ins_count ? request->answers : request->primary_answers;
    uint32_t slot_count = stand_ins_count ? request->slot_count : request->n;
    return request->primary_answers >= request->pr && answers >= request->r &&
           is_met_in_centres(request, request->centres.r, slot_count, ANSWERED);
}

bool quorum_has_heard_own(const struct request *request) {
    return !quorum_reads_beyond_own(request) ||
           is_met_in_centres(request, request->centres.r, request->n, ANSWERED);
}

bool quorum_of_repair_is_met(const struct request *request) {
    const struct centre_quorums *centres = &request->centres;
    uint32_t holders = 0;
    for (uint32_t i = 0; i < request->slot_count; i++) {
        const struct request_slot *slot = &request->slots[i];
        if (!centres->reads_own || centres->of[slot->stands_for] == centres->own)
            holders += read_repair_is_held(request, slot);
    }
    /* The next local read must meet them in this data centre. */
    if (centres->reads_own)
        return holders + request->r > count_there(request, UINT16_MAX, centres->own);
    return is_met_by_number(request, holders, HOLDS) &&
           is_met_in_centres(request, centres->w, request->slot_count, HOLDS);
}

bool quorum_of_write_is_met(const struct request *request) {
    return is_met_by_number(request, request->answers, ANSWERED) &&
           request->durable_answers >= request->dw && request->primary_answers >= request->pw &&
           is_met_in_centres(request, request->centres.w, request->slot_count, ANSWERED);
}

bool quorum_of_write_can_be_met(const struct request *request) {
    uint32_t asked = 0;
    uint32_t primaries = 0;
    for (uint32_t i = 0; i < request->slot_count; i++) {
        const struct request_slot *slot = &request->slots[i];
        bool may_count = slot->state == SLOT_ASKED && request_slot_counts(request, slot);
        asked += may_count;
        primaries += may_count && i < request->n;
    }
    /* An own write that is written and not yet durable owes its durability. */
    uint32_t own_durability = request->own_sync == OWN_SYNC_AWAITED;
    return is_met_by_number(request, request->answers + asked, ANSWERED_OR_ASKED) &&
           request->durable_answers + asked + own_durability >= request->dw &&
           request->primary_answers + primaries >= request->pw &&
           is_met_in_centres(request, request->centres.w, request->slot_count, ANSWERED_OR_ASKED);
}

/* --- before a request begins ------------------------------------------------------------------ */

uint32_t quorum_count(uint32_t places) {
    uint32_t count = 0;
    for (; places != 0; places &= places - 1)
        count++;
    return count;
}

static bool is_near_enough(const struct node *node, const struct request *plan,
                           const uint8_t *wanted, uint32_t usable, struct bytes *missing) {
    for (uint32_t i = 0; i < plan->centres.count; i++) {
        struct bytes name = {0};
        uint32_t count = 0;
        for (uint32_t place = 0; place < plan->list_size; place++) {
            if (plan->centres.of[place] != i)
                continue;
            name = node->members[plan->list[place]].datacentre;
            count += usable >> place & 1;
        }
        if (count >= wanted[i])
            continue;
        if (missing != NULL)
            *missing = name;
        return false;
    }
    return true;
}

bool quorum_of_read_is_near(const struct node *node, const struct request *plan, uint32_t usable,
                            struct bytes *missing) {
    return is_near_enough(node, plan, plan->centres.r, usable, missing);
}

/* Any of the others may stand in for an owner. */
static bool has_enough_on_side(const struct request *plan, const struct side_quorum *side,
                               uint32_t usable) {
    uint32_t stand_ins = usable >> plan->n;
    return side->owners != 0 &&
           quorum_count(usable & side->owners) + quorum_count(stand_ins) >= side->w;
}

bool quorum_of_write_has_enough(const struct request *plan, uint32_t usable) {
    return quorum_count(usable) >= plan->w || (has_enough_on_side(plan, &plan->sides[0], usable) &&
                                               has_enough_on_side(plan, &plan->sides[1], usable));
}

bool quorum_of_write_is_near(const struct node *node, const struct request *plan, uint32_t usable,
                             struct bytes *missing) {
    return is_near_enough(node, plan, plan->centres.w, usable, missing);
}
