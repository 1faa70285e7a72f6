/* directory_fixture: a store_directory in a new folder, for the time of one test.
 *
 *     ON_DIRECTORY(claim)       // in the list of tests; *state is the struct fixture
 */
#ifndef DUNLIN_TESTS_DIRECTORY_FIXTURE_H
#define DUNLIN_TESTS_DIRECTORY_FIXTURE_H

#include "server/files/store_directory.h"

enum { PATH_MAX_HERE = 128 };

static const struct file_id LOG = {.kind = FILE_LOG, .number = 1};
static const struct file_id NEXT = {.kind = FILE_LOG, .number = 2};

struct fixture {
    char path[PATH_MAX_HERE];
    struct store_directory directory;
};

void directory_fixture_open(struct fixture *fixture);
int directory_fixture_set_up(void **state);
int directory_fixture_tear_down(void **state);

#define ON_DIRECTORY(claim)                                                                        \
    cmocka_unit_test_setup_teardown(claim, directory_fixture_set_up, directory_fixture_tear_down)

#endif
