#include "engine/placement/placement_adjust.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"
#include "engine/placement/fair_shares.h"

#include <string.h>

/* Of so many possible moves a member makes the best. And when very many members changed, they look
 * at each list no more than so many times; the rest is left to placement_balance.h. */
enum { CHOICES = 16, LOOKS_PER_LIST = 256 };

struct lists {
    const struct placement_goal *goal;
    uint16_t *lists;
    uint32_t *loads;     /* by position and member: how many copies it holds up to there */
    uint32_t lists_left; /* to look at */
};

static uint16_t *list_of(const struct lists *all, uint32_t partition) {
    return all->lists + (size_t)partition * all->goal->copies;
}

static uint32_t *load_of(const struct lists *all, uint32_t position, uint32_t member) {
    return &all->loads[(size_t)position * all->goal->member_count + member];
}

/* How many copies more the member may have up to this position; negative when it has too many. */
static int32_t room_of(const struct lists *all, uint32_t position, uint32_t member) {
    return (int32_t)goal_most(all->goal, position, member) -
           (int32_t)*load_of(all, position, member);
}

/* How many it can do without. */
static int32_t spare_of(const struct lists *all, uint32_t position, uint32_t member) {
    return 1 - room_of(all, position, member);
}

static bool has_room(const struct lists *all, uint32_t from, uint32_t to, uint32_t member,
                     int32_t room) {
    for (uint32_t position = from; position < to; position++) {
        if (room_of(all, position, member) < room)
            return false;
    }
    return true;
}

static void count(struct lists *all, uint32_t from, uint32_t to, uint32_t member, uint32_t change) {
    for (uint32_t position = from; position < to; position++)
        *load_of(all, position, member) += change;
}

static uint32_t position_in(const struct lists *all, const uint16_t *list, uint16_t member) {
    uint32_t position = 0;
    while (position < all->goal->copies && list[position] != member)
        position++;
    return position;
}

/* --- filling gaps ----------------------------------------------------------------------------- */

/* How much the member lacks of its shares, in parts of a copy, by its weight. */
static int64_t lack_of(const struct lists *all, uint32_t from, uint32_t member) {
    const struct placement_goal *goal = all->goal;
    int64_t lack = 0;
    for (uint32_t position = from; position < goal->copies; position++) {
        uint64_t share = goal->shares[(size_t)position * goal->member_count + member];
        lack += (int64_t)share - (int64_t)(*load_of(all, position, member) * FAIR_SHARE_ONE);
    }
    return lack / goal->members[member].weight;
}

/* The member with room at this and all later positions that lacks most; NOBODY when none has. */
static uint16_t find_newcomer(const struct lists *all, uint32_t partition, uint32_t position,
                              int32_t room) {
    uint16_t *list = list_of(all, partition);
    uint16_t best = NOBODY;
    int64_t most = 0;
    for (uint32_t i = 0; i < all->goal->member_count; i++) {
        uint16_t member = (uint16_t)i;
        if (!has_room(all, position, all->goal->copies, member, room))
            continue;
        int64_t lack = lack_of(all, position, member);
        if (best != NOBODY && lack <= most)
            continue;
        list[position] = member;
        if (places_all_differ(&all->goal->places, list, all->goal->copies)) {
            best = member;
            most = lack;
        }
    }
    list[position] = NOBODY;
    return best;
}

/* Finds an owner further back in the list that may move up into the gap; 0 when there is none. */
static uint32_t find_successor(const struct lists *all, uint32_t partition, uint32_t position,
                               int32_t room) {
    uint16_t *list = list_of(all, partition);
    for (uint32_t later = position + 1; later < all->goal->copies; later++) {
        uint16_t member = list[later];
        if (member == NOBODY || !has_room(all, position, later, member, room))
            continue;
        list[position] = member;
        list[later] = NOBODY;
        bool spread = places_all_differ(&all->goal->places, list, all->goal->copies);
        list[position] = NOBODY;
        list[later] = member;
        if (spread)
            return later;
    }
    return 0;
}

/* An owner further back moves up and leaves a gap there, or a newcomer comes. */
static bool fill_gap(struct lists *all, uint32_t partition, uint32_t position, int32_t room) {
    uint16_t *list = list_of(all, partition);
    uint32_t later = find_successor(all, partition, position, room);
    if (later > 0) {
        list[position] = list[later];
        list[later] = NOBODY;
        count(all, position, later, list[position], 1);
        return true;
    }
    uint16_t newcomer = find_newcomer(all, partition, position, room);
    if (newcomer != NOBODY) {
        list[position] = newcomer;
        count(all, position, all->goal->copies, newcomer, 1);
    }
    return newcomer != NOBODY;
}

/* The first positions come first, because the fewest members suit them. */
static void fill_gaps(struct lists *all) {
    for (uint32_t position = 0; position < all->goal->copies; position++) {
        for (uint32_t partition = 0; partition < all->goal->partition_count; partition++) {
            if (list_of(all, partition)[position] == NOBODY)
                (void)(fill_gap(all, partition, position, 2) ||
                       fill_gap(all, partition, position, 1));
        }
    }
}

/* --- moving up -------------------------------------------------------------------------------- */

/* A member takes a position. Whoever had it moves back and takes the next position, or lets its
 * owner stay and moves on; so at each position somebody is on the way, and the last one drops out.
 * Owners are named by their former positions. */
struct move {
    uint32_t partition;
    uint16_t member;
    uint32_t from; /* the position it takes */
    uint32_t to;   /* the one it had; the number of copies for a newcomer */
    int32_t gain;  /* how many copies too many the others have that it relieves; 0: impossible */
    uint8_t last;  /* who drops out, or takes the position that the member had */
    /* By position and who is on the way there: the best gain so far, and who was before it. */
    int32_t gains[PLACEMENT_COPIES_MAX][PLACEMENT_COPIES_MAX];
    uint8_t before[PLACEMENT_COPIES_MAX][PLACEMENT_COPIES_MAX];
};

/* Whether `taker` may have the position when `leaver` is on the way before it. */
static bool may_take(const struct lists *all, const struct move *move, uint32_t position,
                     uint32_t leaver, uint32_t taker) {
    uint16_t list[PLACEMENT_COPIES_MAX];
    const uint16_t *former = list_of(all, move->partition);
    memcpy(list, former, position * sizeof *list);
    list[leaver] = move->member;
    return places_differ(&all->goal->places, list, position, former[taker]);
}

/* Notes that `leaver` can be on the way at the position, after `before`. */
static void consider(const struct lists *all, struct move *move, uint32_t position, uint32_t leaver,
                     uint32_t before, int32_t spare) {
    int32_t relief = spare_of(all, position, list_of(all, move->partition)[leaver]);
    int32_t gain = (position == move->from ? 0 : move->gains[position - 1][before]) + relief;
    if (relief >= spare && gain > move->gains[position][leaver]) {
        move->gains[position][leaver] = gain;
        move->before[position][leaver] = (uint8_t)before;
    }
}

/* Finds the best way for the member to move up to the position. */
static void find_way(const struct lists *all, struct move *move, int32_t spare) {
    const uint16_t *list = list_of(all, move->partition);
    memset(move->gains, 0, move->to * sizeof move->gains[0]);
    consider(all, move, move->from, move->from, move->from, spare);
    for (uint32_t position = move->from + 1; position < move->to; position++) {
        if (list[position] == NOBODY)
            return;
        for (uint32_t leaver = move->from; leaver < position; leaver++) {
            if (move->gains[position - 1][leaver] == 0)
                continue;
            if (may_take(all, move, position, leaver, position))
                consider(all, move, position, leaver, leaver, spare);
            if (may_take(all, move, position, leaver, leaver))
                consider(all, move, position, position, leaver, spare);
        }
    }
    for (uint32_t leaver = move->from; leaver < move->to; leaver++) {
        int32_t gain = move->gains[move->to - 1][leaver];
        if (gain > move->gain &&
            (move->to == all->goal->copies || may_take(all, move, move->to, leaver, leaver))) {
            move->gain = gain;
            move->last = (uint8_t)leaver;
        }
    }
}

/* Writes the new list from its end. */
static void perform(struct lists *all, const struct move *move) {
    uint16_t *list = list_of(all, move->partition);
    uint16_t former[PLACEMENT_COPIES_MAX];
    memcpy(former, list, all->goal->copies * sizeof *former);
    uint32_t leaver = move->last;
    if (move->to < all->goal->copies)
        list[move->to] = former[leaver];
    for (uint32_t position = move->to - 1; position > move->from; position--) {
        uint32_t before = move->before[position][leaver];
        count(all, position, position + 1, former[leaver], UINT32_MAX);
        list[position] = leaver == position ? former[before] : former[position];
        leaver = before;
    }
    count(all, move->from, move->from + 1, former[leaver], UINT32_MAX);
    count(all, move->from, move->to, move->member, 1);
    list[move->from] = move->member;
}

/* Looks for a way of this member to the position, in one list. */
static void find_move(const struct lists *all, struct move *move, uint32_t partition,
                      bool is_newcomer, int32_t spare) {
    const uint16_t *list = list_of(all, partition);
    uint32_t position = move->from;
    move->partition = partition;
    move->gain = 0;
    if (list[position] == NOBODY || spare_of(all, position, list[position]) < spare)
        return;
    move->to = position_in(all, list, move->member);
    if ((move->to == all->goal->copies) == is_newcomer && move->to > position &&
        has_room(all, position, move->to, move->member, 1) &&
        places_differ(&all->goal->places, list, position, move->member))
        find_way(all, move, spare);
}

/* Moves the member up in one list after another, until it has its share up to this position. Of
 * some possible moves it makes the best. */
static void lift(struct lists *all, uint32_t position, uint16_t member, bool is_newcomer,
                 int32_t spare) {
    uint32_t partition_count = all->goal->partition_count;
    uint32_t partition =
        (uint32_t)hash_mix(all->goal->members[member].id, position) % partition_count;
    while (room_of(all, position, member) > 1) {
        struct move move = {.member = member, .from = position};
        struct move best = move;
        uint32_t choices = 0;
        for (uint32_t i = 0; i < partition_count && choices < CHOICES; i++) {
            if (all->lists_left == 0)
                return;
            all->lists_left--;
            find_move(all, &move, partition, is_newcomer, spare);
            choices += move.gain > 0;
            if (move.gain > best.gain)
                best = move;
            partition = partition + 1 == partition_count ? 0 : partition + 1;
        }
        if (choices == 0)
            return;
        perform(all, &best);
    }
}

/* A member takes from those that have too many first, then from those that can spare one. */
static void lift_all(struct lists *all) {
    for (uint32_t i = 0; i < all->goal->member_count; i++) {
        for (uint32_t position = 0; position < all->goal->copies; position++) {
            for (int32_t spare = 2; spare > 0; spare--) {
                lift(all, position, (uint16_t)i, false, spare);
                lift(all, position, (uint16_t)i, true, spare);
            }
        }
    }
}

/* Counts what each member has, and returns how many positions have no owner. */
static size_t count_lists(struct lists *all) {
    const struct placement_goal *goal = all->goal;
    size_t gaps = 0;
    for (uint32_t partition = 0; partition < goal->partition_count; partition++) {
        const uint16_t *list = list_of(all, partition);
        for (uint32_t position = 0; position < goal->copies; position++) {
            if (list[position] == NOBODY)
                gaps++;
            else
                count(all, position, goal->copies, list[position], 1);
        }
    }
    return gaps;
}

void placement_adjust(const struct placement_goal *goal, uint16_t *lists) {
    struct lists all_lists = {
        .goal = goal,
        .lists = lists,
        .lists_left = LOOKS_PER_LIST * goal->partition_count,
    };
    all_lists.loads =
        memory_allocate_zeroed((size_t)goal->copies * goal->member_count, sizeof *all_lists.loads);
    /* Where most owners are gone, there is little to keep, and placement.c is faster. */
    if (count_lists(&all_lists) <= (size_t)goal->partition_count * goal->copies / 2) {
        fill_gaps(&all_lists);
        lift_all(&all_lists);
    }
    memory_release(all_lists.loads);
}
