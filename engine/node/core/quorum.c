#include "engine/node/core/quorum.h"

const struct wished_quorums QUORUMS_OF_KEYSPACE = {
    QUORUM_DEFAULT, QUORUM_DEFAULT, QUORUM_DEFAULT, QUORUM_DEFAULT, QUORUM_DEFAULT, false, false};
const struct wished_quorums QUORUMS_OF_BALLOT = {
    QUORUM_DEFAULT, QUORUM_DEFAULT, QUORUM_DEFAULT, QUORUM_DEFAULT, QUORUM_DEFAULT, true, true};

/* --- numbers ---------------------------------------------------------------------------------- */

/* A default is cut to the replicas that there are; an explicit wish is not. */
static bool choose_quorum(uint8_t asked, uint8_t configured, uint8_t n, uint8_t *chosen) {
    if (asked == QUORUM_DEFAULT)
        *chosen = configured < n ? configured : n;
    else
        *chosen = asked == QUORUM_EVERY ? n : asked;
    return *chosen <= n;
}

static uint32_t find_left_out(const struct quorum_site *site, const struct quorum *plan) {
    uint32_t places = 0;
    for (uint32_t i = 0; i < plan->n; i++)
        places |= (uint32_t)site->members[plan->list[i]].only_coordinates << i;
    return places;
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

static bool is_near(const struct quorum_site *site, uint32_t member) {
    return bytes_equal(site->members[member].datacentre, site->members[site->self].datacentre);
}

static bool has_local_quorum(const struct keyspace_config *config) {
    return config->r_place == QUORUM_LOCAL || config->w_place == QUORUM_LOCAL;
}

bool quorum_needs_centre(const struct quorum_site *site, const struct placement *place) {
    bool needs =
        has_local_quorum(&place->keyspace->before) || has_local_quorum(&place->keyspace->after);
    for (uint32_t i = 0; needs && i < place->replicas; i++)
        needs = !is_near(site, place->list[i]);
    return needs;
}

enum nearness { IN_OWN_CENTRE, IN_CHOSEN_CENTRE, IN_OTHER_CENTRE };

static enum nearness nearness_of(const struct quorum_site *site, uint32_t member) {
    if (is_near(site, member))
        return IN_OWN_CENTRE;
    bool is_chosen = site->elsewhere != NULL &&
                     bytes_equal(site->members[member].datacentre, site->elsewhere->datacentre);
    return is_chosen ? IN_CHOSEN_CENTRE : IN_OTHER_CENTRE;
}

/* Takes the list over: the owners by their nearness, else in their order.
 * Who was an owner, and who will be, moves with them. */
static void take_list(const struct quorum_site *site, struct placement *place,
                      struct quorum *plan) {
    uint32_t was = 0, will = 0;
    uint32_t count = 0;
    memcpy(plan->list, place->list, place->list_size * sizeof *place->list);
    plan->list_size = place->list_size;
    plan->n = place->n;
    for (enum nearness near = IN_OWN_CENTRE; count < place->n; near++) {
        for (uint32_t i = 0; i < place->n; i++) {
            if (nearness_of(site, place->list[i]) != near)
                continue;
            was |= (place->was >> i & 1) << count;
            will |= (place->will >> i & 1) << count;
            plan->list[count++] = place->list[i];
        }
    }
    place->was = was;
    place->will = will;
}

/* Numbers the data centres in the order of the list. */
static void number_centres(const struct quorum_site *site, struct quorum *plan) {
    struct centre_quorums *centres = &plan->centres;
    for (uint32_t i = 0; i < plan->list_size; i++) {
        struct bytes name = site->members[plan->list[i]].datacentre;
        uint32_t first = 0;
        while (!bytes_equal(site->members[plan->list[first]].datacentre, name))
            first++;
        centres->of[i] = first < i ? centres->of[first] : centres->count++;
    }
}

uint32_t quorum_owners_in(const struct quorum *quorum, uint32_t centre) {
    uint32_t places = 0;
    for (uint32_t i = 0; i < quorum->n; i++)
        places |= (uint32_t)(quorum->centres.of[i] == centre) << i;
    return places & ~(uint32_t)quorum->left_out;
}

static uint8_t count_there(const struct quorum *plan, uint32_t places, uint32_t centre) {
    return (uint8_t)quorum_count(places & quorum_owners_in(plan, centre));
}

/* Where `local` is: the data centre of the first of these replicas, as take_list() orders them. */
static uint8_t own_centre(const struct quorum *plan, uint32_t places) {
    uint32_t first = 0;
    while (first < plan->n && (places >> first & 1) == 0)
        first++;
    return plan->centres.of[first < plan->n ? first : 0];
}

/* So many of these replicas as the quorum wants in this data centre. */
static uint8_t most_there(const struct quorum *plan, enum quorum_place where, uint32_t places,
                          uint8_t centre) {
    uint8_t count = count_there(plan, places, centre);
    bool counts =
        where == QUORUM_EACH || (where == QUORUM_LOCAL && centre == own_centre(plan, places));
    return counts && count > 0 ? most_of(count) : 0;
}

static uint8_t sum_of(const uint8_t *quorums, uint32_t count) {
    uint8_t sum = 0;
    for (uint32_t i = 0; i < count; i++)
        sum = (uint8_t)(sum + quorums[i]);
    return sum;
}

static void choose_for_read(enum quorum_place where, struct quorum *plan) {
    struct centre_quorums *centres = &plan->centres;
    for (uint8_t i = 0; i < centres->count; i++)
        centres->r[i] = most_there(plan, where, plan->readers, i);
    centres->own = own_centre(plan, plan->readers);
    centres->reads_own = where == QUORUM_LOCAL;
    if (where != QUORUM_ANYWHERE)
        plan->r = sum_of(centres->r, centres->count);
}

static uint8_t write_quorum_there(const struct quorum *plan, enum quorum_place before, uint32_t was,
                                  enum quorum_place after, uint32_t will, uint8_t centre) {
    return greater_quorum(count_there(plan, UINT32_MAX, centre),
                          most_there(plan, before, was, centre), count_there(plan, was, centre),
                          most_there(plan, after, will, centre), count_there(plan, will, centre));
}

/* A ballot has one owner for all data centres, so nothing is local to it. */
static enum quorum_place place_of_write(const struct quorum *plan,
                                        const struct keyspace_config *config) {
    bool is_local = config->w_place == QUORUM_LOCAL;
    return is_local && plan->wished.takes_ballot ? QUORUM_ANYWHERE : config->w_place;
}

static void choose_for_write(const struct placement *place, struct quorum *plan) {
    struct centre_quorums *centres = &plan->centres;
    enum quorum_place before = place_of_write(plan, &place->keyspace->before);
    enum quorum_place after = place_of_write(plan, &place->keyspace->after);
    for (uint8_t i = 0; i < centres->count; i++)
        centres->w[i] = write_quorum_there(plan, before, place->was, after, place->will, i);
    uint8_t sum = sum_of(centres->w, centres->count);
    plan->w = plan->w > sum ? plan->w : sum;
}

void quorum_add_centre(struct quorum *quorum, uint8_t centre, bool writes) {
    bool moves = quorum->sides[0].owners != 0;
    uint32_t was = moves ? quorum->sides[0].owners : quorum_owners(quorum);
    uint32_t will = moves ? quorum->sides[1].owners : was;
    quorum->centres.r[centre] = most_there(quorum, QUORUM_EACH, quorum->readers, centre);
    if (writes)
        quorum->centres.w[centre] =
            write_quorum_there(quorum, QUORUM_EACH, was, QUORUM_EACH, will, centre);
}

/* --- all of it -------------------------------------------------------------------------------- */

/* The keyspace's w among so many replicas. A word leaves it to the data centres. */
static uint8_t number_of(const struct quorum *plan, const struct keyspace_config *config,
                         uint8_t replicas) {
    if (config->w_place != QUORUM_ANYWHERE)
        return plan->wished.takes_ballot ? most_of(replicas) : 0;
    return plan->wished.needs_majority && config->w < most_of(replicas) ? most_of(replicas)
                                                                        : config->w;
}

/* The keyspace's dw. The word `w` leaves it to sync_all_counted(). */
static uint8_t dw_of(const struct keyspace_config *config) {
    return config->dw_is_w ? 0 : config->dw;
}

static void raise_to(uint8_t *quorum, uint8_t least) {
    *quorum = *quorum > least ? *quorum : least;
}

/* For `dw: w`: only synced copies count for W, whoever has chosen it. */
static void sync_all_counted(const struct quorum_site *site, struct quorum *plan) {
    raise_to(&plan->dw, plan->w);
    raise_to(&plan->sides[0].dw, plan->sides[0].w);
    raise_to(&plan->sides[1].dw, plan->sides[1].w);
    if (plan->centres.count == 0)
        return;
    plan->centres.must_sync = true;
    plan->own = quorum_places_of(plan, site->self);
}

static void read_from_majority(const struct keyspace_config *config, uint8_t readers,
                               struct quorum *plan) {
    struct centre_quorums *centres = &plan->centres;
    uint8_t most = most_of(readers);
    if (centres->count > 0 && place_of_write(plan, config) == QUORUM_LOCAL)
        most = centres->r[centres->own] =
            most_there(plan, QUORUM_LOCAL, plan->readers, centres->own);
    else
        centres->reads_own = false;
    plan->r = plan->r > most ? plan->r : most;
}

static struct side_quorum side_of(const struct quorum *plan, const struct keyspace_config *config,
                                  uint32_t owners, uint8_t replicas) {
    struct side_quorum side = {.owners = owners};
    (void)choose_quorum(plan->wished.w, number_of(plan, config, replicas), replicas, &side.w);
    (void)choose_quorum(plan->wished.dw, dw_of(config), replicas, &side.dw);
    (void)choose_quorum(plan->wished.pw, config->pw, replicas, &side.pw);
    return side;
}

/* Where they are the same owners, the numbers say it all. */
static void choose_sides(const struct quorum_site *site, const struct placement *place,
                         uint8_t left_out, struct quorum *plan) {
    const struct keyspace *keyspace = place->keyspace;
    if (place->was == place->will)
        return;
    plan->own = quorum_places_of(plan, site->self);
    plan->sides[0] = side_of(plan, &keyspace->before, place->was, without(place->before, left_out));
    plan->sides[1] = side_of(plan, &keyspace->after, place->will, without(place->after, left_out));
}

static bool choose_numbers(const struct placement *place, uint8_t left_out, struct quorum *plan) {
    const struct wished_quorums *wished = &plan->wished;
    const struct keyspace *keyspace = place->keyspace;
    const struct keyspace_config *before = &keyspace->before, *after = &keyspace->after;
    uint8_t readers = without(place->replicas, left_out);
    bool fits = choose_quorum(wished->r, keyspace->config.r, readers, &plan->r);
    fits &= choose_quorum(wished->pr, keyspace->config.pr, readers, &plan->pr);
    fits &= choose_write_quorum(
        wished->w, number_of(plan, before, without(place->before, left_out)),
        number_of(plan, after, without(place->after, left_out)), place, left_out, &plan->w);
    fits &=
        choose_write_quorum(wished->dw, dw_of(before), dw_of(after), place, left_out, &plan->dw);
    fits &= choose_write_quorum(wished->pw, before->pw, after->pw, place, left_out, &plan->pw);
    return fits;
}

bool quorum_plan(struct quorum *quorum, const struct quorum_site *site,
                 const struct placement *place, const struct wished_quorums *wished) {
    CHECK(place->n <= place->list_size && place->list_size <= RING_LIST_MAX);
    const struct keyspace *keyspace = place->keyspace;
    struct placement sorted = *place;
    *quorum = (struct quorum){.keyspace = keyspace,
                              .partition = place->partition,
                              .wished = *wished,
                              .self_is_owner = place->self_is_owner,
                              .self_is_reader = place->self_is_reader};
    take_list(site, &sorted, quorum);
    quorum->readers = site->is_joint ? sorted.will : sorted.was;
    quorum->left_out = find_left_out(site, quorum);
    uint8_t left_out = (uint8_t)quorum_count(quorum->left_out);
    bool fits = choose_numbers(&sorted, left_out, quorum);
    choose_sides(site, &sorted, left_out, quorum);
    if (keyspace->before.centres.count > 0 || keyspace->after.centres.count > 0) {
        number_centres(site, quorum);
        if (wished->r == QUORUM_DEFAULT && !wished->takes_ballot)
            choose_for_read(keyspace->config.r_place, quorum);
        if (wished->w == QUORUM_DEFAULT)
            choose_for_write(&sorted, quorum);
    }
    if (wished->dw == QUORUM_DEFAULT && (keyspace->before.dw_is_w || keyspace->after.dw_is_w))
        sync_all_counted(site, quorum);
    if (wished->needs_majority)
        read_from_majority(&keyspace->config, without(place->replicas, left_out), quorum);
    return fits;
}

void quorum_add_witnesses(struct quorum *quorum, uint32_t given_up) {
    CHECK(quorum->keyspace->before.linearizable != quorum->keyspace->after.linearizable);
    quorum->witnesses = changeover_witnesses(quorum_owners(quorum), given_up | quorum->left_out);
    quorum->centres.reads_own = false;
}

void quorum_shrink(struct quorum *quorum) {
    quorum->w = quorum->n;
    quorum->dw = quorum->dw > 0 ? quorum->n : 0;
    quorum->pw = quorum->pw > 0 ? quorum->n : 0;
}

void quorum_check(const struct quorum *quorum) {
    uint32_t sides = quorum->sides[0].owners | quorum->sides[1].owners;
    CHECK(quorum->n <= quorum->list_size && quorum->list_size <= RING_LIST_MAX);
    CHECK(((quorum->readers | quorum->witnesses | quorum->left_out) & ~quorum_owners(quorum)) == 0);
    CHECK(sides == 0 || sides == quorum_owners(quorum));
    CHECK(quorum->self_is_owner || !quorum->self_is_reader);
    CHECK(quorum->centres.count > 0 || !quorum->centres.reads_own);
}

static bool sides_equal(struct side_quorum left, struct side_quorum right) {
    return left.owners == right.owners && left.w == right.w && left.dw == right.dw &&
           left.pw == right.pw;
}

bool quorum_equal(const struct quorum *left, const struct quorum *right) {
    return left->keyspace == right->keyspace && left->partition == right->partition &&
           left->list_size == right->list_size &&
           memcmp(left->list, right->list, left->list_size * sizeof *left->list) == 0 &&
           left->n == right->n && left->r == right->r && left->w == right->w &&
           left->dw == right->dw && left->pr == right->pr && left->pw == right->pw &&
           memcmp(&left->wished, &right->wished, sizeof left->wished) == 0 &&
           left->self_is_owner == right->self_is_owner &&
           left->self_is_reader == right->self_is_reader && left->readers == right->readers &&
           left->witnesses == right->witnesses && left->left_out == right->left_out &&
           sides_equal(left->sides[0], right->sides[0]) &&
           sides_equal(left->sides[1], right->sides[1]) &&
           memcmp(&left->centres, &right->centres, sizeof left->centres) == 0;
}

/* --- which replicas --------------------------------------------------------------------------- */

uint32_t quorum_places_of(const struct quorum *quorum, uint32_t member) {
    uint32_t places = 0;
    for (uint32_t i = 0; i < quorum->n; i++)
        places |= (uint32_t)(quorum->list[i] == member) << i;
    return places;
}

uint32_t quorum_to_read(const struct quorum *quorum) {
    if (quorum->centres.reads_own && !quorum_reads_beyond_own(quorum))
        return quorum_owners_in(quorum, quorum->centres.own);
    return quorum_owners(quorum) & ~(uint32_t)quorum->left_out;
}

uint32_t quorum_to_forward(const struct quorum *quorum) {
    bool is_local = quorum->centres.count > 0 && quorum->wished.w == QUORUM_DEFAULT &&
                    !quorum->wished.takes_ballot &&
                    (quorum->keyspace->before.w_place == QUORUM_LOCAL ||
                     quorum->keyspace->after.w_place == QUORUM_LOCAL);
    uint32_t places = 0;
    for (uint32_t i = 0; i < quorum->n; i++)
        places |= (uint32_t)(!is_local || quorum->centres.of[i] == quorum->centres.of[0]) << i;
    return places;
}

bool quorum_lets_stand_in(const struct quorum *quorum, uint32_t owner, uint32_t fallback) {
    CHECK(owner < quorum->n && fallback >= quorum->n);
    return quorum->centres.of[fallback] == quorum->centres.of[owner];
}

/* --- what the numbers promise ----------------------------------------------------------------- */

bool quorum_reads_meet_writes(const struct quorum *quorum) {
    const struct centre_quorums *centres = &quorum->centres;
    const struct keyspace_config *config = &quorum->keyspace->config;
    if (quorum->r + quorum->w > quorum->n || quorum->witnesses != 0)
        return true;
    /* In a move `n` has both placements, and a `w` by data centres does not grow with it. */
    if (config->w_place != QUORUM_ANYWHERE && quorum->wished.w == QUORUM_DEFAULT &&
        quorum->r + config->w > config->n)
        return true;
    return centres->reads_own && centres->w[centres->own] > 0;
}

bool quorum_repairs_first(const struct quorum *quorum) {
    return quorum->keyspace->config.strict && quorum_reads_meet_writes(quorum);
}

/* A client that asks for fewer copies than a majority wants its write taken without one. */
bool quorum_queries_first(const struct quorum *quorum) {
    const struct keyspace_config *keyspace = &quorum->keyspace->config;
    uint32_t w = quorum->wished.w < keyspace->w ? quorum->wished.w : keyspace->w;
    return keyspace->strict && !keyspace->sloppy &&
           (quorum->witnesses != 0 ||
            (keyspace->r + keyspace->w > keyspace->n && 2 * w > keyspace->n));
}

bool quorum_reads_beyond_own(const struct quorum *quorum) {
    return quorum->centres.reads_own && quorum->pr > quorum->r;
}

/* --- before a round begins -------------------------------------------------------------------- */

static bool has_enough_in_centres(const struct quorum *quorum, const uint8_t *wanted,
                                  uint32_t places, uint32_t *lacking) {
    for (uint32_t centre = 0; centre < quorum->centres.count; centre++) {
        uint32_t count = 0, member = 0;
        for (uint32_t place = 0; place < quorum->list_size; place++) {
            if (quorum->centres.of[place] != centre)
                continue;
            member = quorum->list[place];
            count += quorum_has(places, place);
        }
        if (count >= wanted[centre])
            continue;
        if (lacking != NULL)
            *lacking = member;
        return false;
    }
    return true;
}

bool quorum_can_read(const struct quorum *quorum, uint32_t owners, uint32_t fallbacks,
                     uint32_t *lacking) {
    owners &= ~(uint32_t)quorum->left_out;
    return has_enough_in_centres(quorum, quorum->centres.r, owners | fallbacks, lacking) &&
           quorum_count(owners) >= quorum->pr && quorum_count(owners | fallbacks) >= quorum->r &&
           changeover_is_witnessed(quorum->witnesses, owners);
}

/* Any fallback may stand in for an owner of either side. */
static bool has_enough_on_side(const struct quorum *quorum, uint32_t side, uint32_t places,
                               uint8_t wanted) {
    uint32_t owners = quorum->sides[side].owners;
    return owners != 0 && quorum_count(places & (owners | ~quorum_owners(quorum))) >= wanted;
}

bool quorum_can_reach_dw(const struct quorum *quorum, uint32_t places) {
    return quorum_count(places) >= quorum->dw ||
           (has_enough_on_side(quorum, 0, places, quorum->sides[0].dw) &&
            has_enough_on_side(quorum, 1, places, quorum->sides[1].dw));
}

bool quorum_meets_pw(const struct quorum *quorum, uint32_t owners) {
    return quorum_count(owners) >= quorum->pw ||
           (has_enough_on_side(quorum, 0, owners, quorum->sides[0].pw) &&
            has_enough_on_side(quorum, 1, owners, quorum->sides[1].pw));
}

bool quorum_can_reach_w(const struct quorum *quorum, uint32_t places, uint32_t *lacking) {
    return has_enough_in_centres(quorum, quorum->centres.w, places, lacking) &&
           (quorum_count(places) >= quorum->w ||
            (has_enough_on_side(quorum, 0, places, quorum->sides[0].w) &&
             has_enough_on_side(quorum, 1, places, quorum->sides[1].w)));
}

/* A fallback is of no use in a data centre that lacks no owner. */
static uint32_t stand_ins(const struct quorum *quorum, uint32_t owners, uint32_t fallbacks) {
    if (quorum->centres.count == 0)
        return fallbacks;
    uint32_t taken = 0;
    for (uint32_t owner = 0; owner < quorum->n; owner++) {
        bool is_covered = quorum_has(owners, owner);
        for (uint32_t place = quorum->n; !is_covered && place < quorum->list_size; place++) {
            is_covered =
                quorum_has(fallbacks & ~taken, place) && quorum_lets_stand_in(quorum, owner, place);
            taken |= (uint32_t)is_covered << place;
        }
    }
    return taken;
}

bool quorum_can_write(const struct quorum *quorum, uint32_t owners, uint32_t fallbacks,
                      uint32_t *lacking) {
    owners &= ~(uint32_t)quorum->left_out;
    uint32_t all = owners | stand_ins(quorum, owners, fallbacks);
    return quorum_can_reach_w(quorum, all, lacking) && quorum_meets_pw(quorum, owners) &&
           quorum_can_reach_dw(quorum, all);
}
