#include "engine/base/list.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

struct named_list {
    const char **items;
    uint32_t count, capacity;
};

static void what_is_added_stays_in_order(void **state) {
    (void)state;
    LIST_OF(uint64_t) squares = {0};
    for (uint64_t i = 0; i < 1000; i++)
        *LIST_ADD(&squares) = i * i;
    assert_int_equal(squares.count, 1000);
    for (uint64_t i = 0; i < 1000; i++)
        assert_int_equal(squares.items[i], i * i);
    LIST_DEINIT(&squares);
    assert_null(squares.items);
    assert_int_equal(squares.count + squares.capacity, 0);
}

static void an_emptied_list_keeps_its_memory(void **state) {
    (void)state;
    LIST_OF(uint8_t) list = {0};
    for (int i = 0; i < 100; i++)
        *LIST_ADD(&list) = 1;
    const uint8_t *items = list.items;
    uint32_t capacity = list.capacity;
    list.count = 0;
    for (int i = 0; i < 100; i++)
        *LIST_ADD(&list) = 2;
    assert_ptr_equal(list.items, items);
    assert_int_equal(list.capacity, capacity);
    LIST_DEINIT(&list);
}

static void a_named_structure_is_a_list(void **state) {
    (void)state;
    struct named_list names = {0};
    *LIST_ADD(&names) = "dunlin";
    assert_string_equal(names.items[0], "dunlin");
    LIST_DEINIT(&names);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_is_added_stays_in_order),
        cmocka_unit_test(an_emptied_list_keeps_its_memory),
        cmocka_unit_test(a_named_structure_is_a_list),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
