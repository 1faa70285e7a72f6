#include "tests/data/support/members.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

void members_add(struct cluster *cluster, struct ring_member member) {
    assert_true(cluster->count < MEMBERS_MAX);
    uint32_t position = cluster->count++;
    while (position > 0 && cluster->members[position - 1].id > member.id) {
        cluster->members[position] = cluster->members[position - 1];
        position--;
    }
    cluster->members[position] = member;
}
