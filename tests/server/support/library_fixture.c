#include "tests/server/support/library_fixture.h"

#include "server/library/blocking_store.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

int library_fixture_set_up(void **state) {
    struct fixture *fixture = calloc(1, sizeof *fixture);
    struct store_config config = library_config(64 * 1024);
    config.table_bytes = 32 * 1024;
    config.log_segment_bytes = 128 * 1024;
    library_store_make(&fixture->place, config);
    library_store_open(&fixture->place);
    *state = fixture;
    return 0;
}

int library_fixture_tear_down(void **state) {
    struct fixture *fixture = *state;
    library_store_remove(&fixture->place);
    free(fixture);
    return 0;
}

struct bytes library_fixture_value_of(uint32_t number, uint32_t version,
                                      char text[VALUE_SIZE + 1]) {
    snprintf(text, VALUE_SIZE + 1, "%0*u/%u", VALUE_SIZE - 12, (unsigned)number, (unsigned)version);
    return bytes_of_text(text);
}

void library_fixture_check_keys(struct fixture *fixture) {
    char key[LIBRARY_KEY_SIZE], expected[VALUE_SIZE + 1];
    for (uint32_t number = 0; number < KEYS; number++) {
        struct bytes value;
        enum store_status status =
            blocking_store_get(fixture->place.store, library_key(number, key), &value);
        if (fixture->version[number] == 0) {
            assert_int_equal(status, STORE_ABSENT);
            continue;
        }
        assert_int_equal(status, STORE_OK);
        assert_true(bytes_equal(
            value, library_fixture_value_of(number, fixture->version[number], expected)));
    }
}
