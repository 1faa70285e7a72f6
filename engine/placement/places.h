/* places: where members stand, as small numbers, and how far the copies of a partition spread.
 *
 *     data centre  >  rack  >  host  >  member
 *
 * A list of copies takes one member of every data centre first, then one of every rack that it has
 * not reached yet, then one of every other host. So what a position in the list may not share with
 * the positions before it depends on the position alone:
 *
 *     3 data centres, 5 racks, 9 hosts        position   0  1  2  3  4  5  6  7  8
 *                                             kind       D  D  D  R  R  H  H  H  H
 *
 * Racks of the same name in two data centres are two racks. A host stands in one rack: where its
 * members differ, the first of them decides.
 *
 *     struct places places;
 *     places_init(&places, members, member_count);
 *     bool fits = places_differ(&places, list, position, member);
 *     places_deinit(&places);
 */
#ifndef DUNLIN_DATA_PLACES_H
#define DUNLIN_DATA_PLACES_H

#include "engine/data/ring.h"

/* A gap in a list of members. */
enum { NOBODY = UINT16_MAX };

enum place_kind { PLACE_DATACENTRE, PLACE_RACK, PLACE_HOST, PLACE_KINDS };

struct places {
    uint32_t count[PLACE_KINDS]; /* how many there are */
    uint16_t (*of)[PLACE_KINDS]; /* by member */
};

void places_init(struct places *places, const struct ring_member *members, uint32_t member_count);
void places_deinit(struct places *places);

/* Position 0 is the first of a list. A list has no more positions than there are hosts. */
static inline enum place_kind places_kind(const struct places *places, uint32_t position) {
    CHECK(position < places->count[PLACE_HOST]);
    if (position < places->count[PLACE_DATACENTRE])
        return PLACE_DATACENTRE;
    return position < places->count[PLACE_RACK] ? PLACE_RACK : PLACE_HOST;
}

/* Whether the member stands apart from those before the position, as this position requires. */
static inline bool places_differ(const struct places *places, const uint16_t *list,
                                 uint32_t position, uint32_t member) {
    enum place_kind kind = places_kind(places, position);
    uint16_t place = places->of[member][kind];
    for (uint32_t i = 0; i < position; i++) {
        if (list[i] != NOBODY && places->of[list[i]][kind] == place)
            return false;
    }
    return true;
}

/* Whether that is so for each member of the list, gaps aside. */
static inline bool places_all_differ(const struct places *places, const uint16_t *list,
                                     uint32_t size) {
    for (uint32_t position = 1; position < size; position++) {
        if (list[position] != NOBODY && !places_differ(places, list, position, list[position]))
            return false;
    }
    return true;
}

#endif
