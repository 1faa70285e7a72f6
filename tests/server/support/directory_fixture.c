#include "tests/server/support/directory_fixture.h"

#include "tests/server/support/faulty_files.h"

#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

void directory_fixture_open(struct fixture *fixture) {
    struct buffer problem = {0};
    if (!store_directory_open(&fixture->directory, fixture->path, &problem))
        fail_msg("%.*s", (int)problem.size, (const char *)problem.data);
    buffer_deinit(&problem);
}

int directory_fixture_set_up(void **state) {
    struct fixture *fixture = calloc(1, sizeof *fixture);
    char base[] = "/tmp/dunlin-directory-XXXXXX";
    assert_non_null(mkdtemp(base));
    snprintf(fixture->path, sizeof fixture->path, "%s/of/a/store", base);
    directory_fixture_open(fixture);
    *state = fixture;
    return 0;
}

int directory_fixture_tear_down(void **state) {
    struct fixture *fixture = *state;
    faulty_files_clear();
    store_directory_close(&fixture->directory);
    char command[PATH_MAX_HERE + 16];
    snprintf(command, sizeof command, "rm -rf %.28s", fixture->path);
    assert_int_equal(system(command), 0);
    free(fixture);
    return 0;
}
