/* members: the members of a ring, in the order of their ids, as ring and placement want them.
 *
 *     struct cluster cluster = {0};
 *     members_add(&cluster, (struct ring_member){.id = 7, .weight = 1});
 */
#ifndef DUNLIN_TESTS_DATA_MEMBERS_H
#define DUNLIN_TESTS_DATA_MEMBERS_H

#include "engine/data/ring.h"

enum { MEMBERS_MAX = 400 };

struct cluster {
    uint32_t count;
    struct ring_member members[MEMBERS_MAX];
};

void members_add(struct cluster *cluster, struct ring_member member);

#endif
