/* library_fixture: a folder for a library store, for the time of one test, and the values that its
 * keys must have. */
#ifndef DUNLIN_TESTS_LIBRARY_FIXTURE_H
#define DUNLIN_TESTS_LIBRARY_FIXTURE_H

#include "tests/server/support/library_store.h"

enum { KEYS = 4000, VALUE_SIZE = 100 };

struct fixture {
    struct library_store place;
    uint32_t version[KEYS]; /* of the value that the key holds; 0 for none */
};

/* So small that flushes and compactions are always under way. */
int library_fixture_set_up(void **state);
int library_fixture_tear_down(void **state);
struct bytes library_fixture_value_of(uint32_t number, uint32_t version, char text[VALUE_SIZE + 1]);
void library_fixture_check_keys(struct fixture *fixture);

#endif
