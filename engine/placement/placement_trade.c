#include "engine/placement/placement_trade.h"

/* The search for trades ends after so many lists for each partition. */
enum { LOOKS_PER_LIST = 256 };

static int32_t room_of(const struct draft *draft, uint32_t member) {
    return (int32_t)goal_most(draft->goal, draft->position, member) - (int32_t)draft->loads[member];
}

/* A member should have as many slots as its room allows, or one less. */
static bool should_pass(const struct draft *draft, uint32_t giver, uint32_t taker) {
    int32_t room = room_of(draft, taker);
    return room_of(draft, giver) < 0 ? room > 0 : room_of(draft, giver) == 0 && room > 1;
}

/* Two lists trade their owners at the position, if both remain spread out and the first can then go
 * on with the taker. */
static bool trade_owners(const struct draft *draft, uint32_t position, uint16_t *first,
                         uint16_t *second, uint16_t taker) {
    const struct places *places = &draft->goal->places;
    uint16_t owner = first[position];
    first[position] = second[position];
    second[position] = owner;
    if (places_differ(places, first, draft->position, taker) &&
        places_all_differ(places, first, draft->position) &&
        places_all_differ(places, second, draft->position + 1))
        return true;
    second[position] = first[position];
    first[position] = owner;
    return false;
}

/* The position of the owner who stands in the same place as the taker; `end` when there is none. */
static uint32_t find_rival(const struct draft *draft, const uint16_t *list, uint32_t end,
                           uint16_t taker) {
    enum place_kind kind = places_kind(&draft->goal->places, draft->position);
    uint16_t(*place_of)[PLACE_KINDS] = draft->goal->places.of;
    uint32_t position = 0;
    while (position < end && place_of[list[position]][kind] != place_of[taker][kind])
        position++;
    return position;
}

/* Passes one slot of the giver to the taker. The taker's rival there goes to a list that has nobody
 * in their place. */
static bool pass(struct draft *draft, uint16_t giver, uint16_t taker, uint32_t *looks_left) {
    uint32_t end = draft->position;
    for (uint32_t other = 0; other<draft->goal->partition_count && * looks_left> 0; other++) {
        --*looks_left;
        uint16_t *others = draft_list(draft, other);
        if (find_rival(draft, others, end + 1, taker) <= end)
            continue;
        for (uint16_t partition = draft->first[giver]; partition != NO_PARTITION && *looks_left > 0;
             partition = draft->slots[partition].next) {
            uint16_t *list = draft_list(draft, partition);
            uint32_t position = find_rival(draft, list, end, taker);
            --*looks_left;
            if (position < end && trade_owners(draft, position, list, others, taker)) {
                draft_assign(draft, partition, taker);
                return true;
            }
        }
    }
    return false;
}

bool placement_trade(struct draft *draft) {
    uint32_t looks_left = LOOKS_PER_LIST * draft->goal->partition_count;
    bool helped = false;
    for (uint32_t giver = 0; giver < draft->goal->member_count; giver++) {
        for (uint32_t taker = 0; taker < draft->goal->member_count; taker++) {
            while (should_pass(draft, giver, taker) &&
                   pass(draft, (uint16_t)giver, (uint16_t)taker, &looks_left))
                helped = true;
        }
    }
    return helped;
}
