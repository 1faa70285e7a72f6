#include "engine/node/client/commands/command_table.h"
#include "engine/node/core/user_config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static void every_command_is_found_by_its_name_in_any_case(void **state) {
    (void)state;
    for (uint32_t i = 0; i < command_count(); i++) {
        const struct command *command = command_at(i);
        assert_true(command_is_offered(command));
        char name[32];
        size_t size = strlen(command->name);
        for (size_t at = 0; at < size; at++)
            name[at] = (char)(at % 2 == 0 && command->name[at] != '_' ? command->name[at] | 0x20
                                                                      : command->name[at]);
        assert_ptr_equal(command_find(bytes_of(name, size)), command);
        assert_ptr_equal(command_find(bytes_of_text(command->name)), command);
        assert_null(command_find(bytes_of(command->name, size - 1 > 2 ? 2 : 1)));
    }
}

static void what_is_not_offered_says_why(void **state) {
    (void)state;
    for (uint32_t i = 0; i < command_refused_count(); i++) {
        const struct command *command = command_refused_at(i);
        assert_ptr_equal(command_find(bytes_of_text(command->name)), command);
        assert_false(command_is_offered(command));
        assert_true(strlen(command->summary) > 10);
    }
}

static void what_is_no_name_is_not_found(void **state) {
    (void)state;
    assert_null(command_find((struct bytes){0}));
    assert_null(command_find(bytes_of_text("GETT")));
    assert_null(command_find(bytes_of_text("AVERYLONGNAMEINDEED")));
    assert_null(command_find(bytes_of("GET\0", 4)));
    assert_null(command_find(bytes_of("PING\0x", 6)));
    assert_null(command_find(bytes_of_text("'%4")));
}

static void keys_stand_where_the_table_says(void **state) {
    (void)state;
    const struct command *mset = command_find(bytes_of_text("mset"));
    assert_int_equal(command_key_count(&(struct call){.command = mset, .count = 5}), 2);
    assert_true(command_word_is_key(mset, 1, 5));
    assert_false(command_word_is_key(mset, 2, 5));
    assert_true(command_word_is_key(mset, 3, 5));
    const struct command *get = command_find(bytes_of_text("get"));
    assert_int_equal(command_key_count(&(struct call){.command = get, .count = 2}), 1);
    assert_false(command_word_is_key(get, 0, 2));
    const struct command *ping = command_find(bytes_of_text("ping"));
    assert_int_equal(command_key_count(&(struct call){.command = ping, .count = 2}), 0);
}

/* Those that walk over all keys name none, and leave out those of others by themselves. */
static void what_reads_or_writes_needs_the_right_and_names_its_keys(void **state) {
    (void)state;
    for (uint32_t i = 0; i < command_count(); i++) {
        const struct command *command = command_at(i);
        uint32_t rights = ((command->flags & COMMAND_READS) != 0 ? RIGHT_READ : 0) |
                          ((command->flags & COMMAND_WRITES) != 0 ? RIGHT_WRITE : 0);
        /* Each command of a script is checked when it is called. */
        uint32_t needed = (command->flags & COMMAND_SCRIPT) != 0 ? RIGHT_SCRIPTING : rights;
        assert_int_equal(command->class.rights & needed, needed);
        assert_true(rights == 0 || command->class.for_all == NULL);
        bool walks = strcmp(command->name, "SCAN") == 0 || strcmp(command->name, "KEYS") == 0 ||
                     strcmp(command->name, "DBSIZE") == 0 ||
                     strncmp(command->name, "FLUSH", 5) == 0;
        assert_int_equal(command->first_key != 0, rights != 0 && !walks);
        assert_true(!walks || (command->flags & COMMAND_WAITS) != 0);
        /* Every other operation is about the node as a whole. */
        if (strcmp(command->name, "SCRIPT") == 0)
            assert_true((command->class.rights & RIGHT_SCRIPTING) != 0);
        else if (command->ask != NULL && rights == 0 && strcmp(command->name, "EXEC") != 0 &&
                 strcmp(command->name, "INFO") != 0)
            assert_true((command->class.rights & RIGHT_ADMIN) != 0);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_command_is_found_by_its_name_in_any_case),
        cmocka_unit_test(what_is_not_offered_says_why),
        cmocka_unit_test(what_is_no_name_is_not_found),
        cmocka_unit_test(keys_stand_where_the_table_says),
        cmocka_unit_test(what_reads_or_writes_needs_the_right_and_names_its_keys),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
