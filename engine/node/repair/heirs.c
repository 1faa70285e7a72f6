#include "engine/node/repair/heirs.h"

bool is_inherited(const struct node *node, uint32_t member) {
    return member_parting(node, member) != MEMBER_STAYS;
}

/* The member's place among the owners, as a bit; 0 when it is none. */
static uint32_t bit_of(const struct placement *place, uint32_t member) {
    for (uint32_t i = 0; i < place->n; i++) {
        if (place->list[i] == member)
            return 1u << i;
    }
    return 0;
}

bool heirs_are_needed(const struct node *node, uint32_t member, const struct placement *place,
                      uint64_t passed_map) {
    uint32_t own = bit_of(place, member);
    if (is_inherited(node, member) || (place->will & own) == 0)
        return true;
    return (place->was & own) == 0 && node->moving.phase == MOVING_FILLING &&
           passed_map < node->history[place->partition].since;
}

/* Only the other side of a move inherits, or two owners would pass a hint back and forth. An owner
 * that leaves inherits as long as a cancel may keep it. */
uint32_t heirs_of(const struct node *node, uint32_t member, const struct placement *place) {
    uint32_t own = bit_of(place, member), staying = 0;
    for (uint32_t i = 0; i < place->n; i++)
        staying |= (uint32_t)!is_inherited(node, place->list[i]) << i;
    if (is_inherited(node, member))
        return staying;
    uint32_t heirs = place->was & ~own;
    if ((place->will & own) == 0)
        heirs = own == 0 ? place->was | place->will : place->will;
    return node->moving.phase == MOVING_FILLING ? heirs : heirs & staying;
}

/* Only a member that was given up in the joint phase is among the next owners. Its heirs are those
 * of the move that follows. */
bool heirs_may_change(const struct node *node, uint32_t member, const struct placement *place) {
    uint32_t owners = place->will | (node->moving.phase == MOVING_JOINT ? 0u : place->was);
    return is_inherited(node, member) && (owners & bit_of(place, member)) != 0;
}
