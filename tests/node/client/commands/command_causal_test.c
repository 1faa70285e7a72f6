#include "tests/node/support/fake/transcript.h"

#include "engine/base/text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

static const struct fake_options USUAL = {0};

/* The first bulk string of a reply: a context. Valid until the next call. */
static const char *context_in(const char *reply) {
    static char context[256];
    const char *at = reply;
    while (*at != '$')
        at++;
    unsigned size = 0;
    for (at++; *at != '\r'; at++)
        size = size * 10 + (unsigned)(*at - '0');
    assert_true(size < sizeof context);
    memcpy(context, at + 2, size);
    context[size] = 0;
    return context;
}

/* Sends `format` with the context in the place of its %s. */
static const char *reply_with(struct transcript *client, const char *format, const char *context) {
    static char request[512];
    char copy[256];
    (void)snprintf(copy, sizeof copy, "%s", context);
    (void)snprintf(request, sizeof request, format, copy);
    return transcript_reply(client, request);
}

static void nothing_seen_is_the_empty_context(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    transcript_says(&client, "DGET k\r\n", "*1\r\n$0\r\n\r\n");
    transcript_says(&client, "DLOCAL k\r\n", "*0\r\n");
    transcript_says_begin(&client, "DLOCAL k OBJECT\r\n", "*12\r\n$6\r\nobject\r\n$0\r\n");
    transcript_says_begin(&client, "DLOCAL k other\r\n", "-ERR wrong number of arguments");
    transcript_close(&client);
}

static void concurrent_writes_become_siblings_and_a_context_merges_them(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    (void)transcript_reply(&client, "DSET k \"\" apples\r\n");
    (void)transcript_reply(&client, "DSET k \"\" pears\r\n");
    const char *both = transcript_reply(&client, "DGET k\r\n");
    assert_true(bytes_start_with(bytes_of_text(both), bytes_of_text("*3\r\n$")));
    assert_non_null(strstr(both, "$6\r\napples\r\n$5\r\npears\r\n"));
    const char *context = context_in(both);
    const char *merged = reply_with(&client, "DSET k %s basket\r\n", context);
    assert_true(merged[0] == '$');
    const char *one = transcript_reply(&client, "DGET k\r\n");
    assert_true(bytes_start_with(bytes_of_text(one), bytes_of_text("*2\r\n$")));
    assert_non_null(strstr(one, "$6\r\nbasket\r\n"));
    transcript_close(&client);
}

static void a_delete_takes_away_only_what_its_context_covers(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    char old[256];
    (void)snprintf(old, sizeof old, "%s",
                   context_in(transcript_reply(&client, "DSET k \"\" seen\r\n")));
    (void)transcript_reply(&client, "DSET k \"\" unseen\r\n");
    (void)reply_with(&client, "DDEL k %s\r\n", old);
    const char *left = transcript_reply(&client, "DGET k\r\n");
    assert_null(strstr(left, "$4\r\nseen\r\n"));
    assert_non_null(strstr(left, "$6\r\nunseen\r\n"));
    transcript_close(&client);
}

static void what_is_local_shows_tombstones_too(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    (void)transcript_reply(&client, "SET k v\r\n");
    transcript_says_begin(&client, "DLOCAL k\r\n",
                          "*1\r\n*5\r\n$16\r\n0000000000000ac7\r\n:1\r\n:111411200");
    const char *context = context_in(transcript_reply(&client, "DGET k\r\n"));
    (void)reply_with(&client, "DDEL k %s\r\n", context);
    const char *local = transcript_reply(&client, "DLOCAL k\r\n");
    assert_non_null(strstr(local, ":2\r\n"));
    assert_non_null(strstr(local, "$9\r\ntombstone\r\n$0\r\n\r\n"));
    const char *gone = transcript_reply(&client, "DGET k\r\n");
    assert_true(bytes_start_with(bytes_of_text(gone), bytes_of_text("*1\r\n$")));
    assert_true(strlen(context_in(gone)) > 0);
    transcript_close(&client);
}

static void a_context_that_fails_its_check_writes_nothing(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    char context[256];
    (void)snprintf(context, sizeof context, "%s",
                   context_in(transcript_reply(&client, "DSET k \"\" v\r\n")));
    uint64_t before = fake_core_operation_count(client.core);
    static const char *const WRONG[] = {"DSET other %s v\r\n", "DSET k %sA v\r\n",
                                        "DSET k x%s v\r\n",    "DDEL other %s\r\n",
                                        "DDEL k %s!\r\n",      "DSET k %.1s v\r\n"};
    for (size_t i = 0; i < sizeof WRONG / sizeof WRONG[0]; i++) {
        const char *reply = reply_with(&client, WRONG[i], context);
        assert_true(bytes_start_with(bytes_of_text(reply), bytes_of_text("-BADCONTEXT ")));
    }
    assert_int_equal(fake_core_operation_count(client.core), before);
    transcript_close(&client);
}

static void quorums_may_be_asked_for(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    (void)transcript_reply(&client, "DGET k R 3 PR 1\r\n");
    assert_int_equal(fake_core_last_operation(client.core).r, 3);
    assert_int_equal(fake_core_last_operation(client.core).pr, 1);
    (void)transcript_reply(&client, "DSET k \"\" v w 1 dw 0 pw 2\r\n");
    assert_int_equal(fake_core_last_operation(client.core).w, 1);
    assert_int_equal(fake_core_last_operation(client.core).dw, 0);
    assert_int_equal(fake_core_last_operation(client.core).pw, 2);
    (void)transcript_reply(&client, "DDEL k \"\" W 3\r\n");
    assert_int_equal(fake_core_last_operation(client.core).kind, OPERATION_DELETE);
    assert_int_equal(fake_core_last_operation(client.core).w, 3);
    assert_int_equal(fake_core_last_operation(client.core).pw, QUORUM_DEFAULT);
    transcript_close(&client);
}

static void quorums_that_make_no_sense_are_refused(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    static const char *const WRONG[] = {
        "DGET k R\r\n",          "DGET k R 0\r\n",           "DGET k R 4\r\n",
        "DGET k W 1\r\n",        "DGET k R 1 R 1\r\n",       "DGET k R -1\r\n",
        "DSET k \"\" v R 1\r\n", "DSET k \"\" v W 1 PW\r\n", "DSET k \"\" v DW 4\r\n",
        "DDEL k \"\" W 255\r\n", "DDEL k \"\" X 1\r\n",      "DGET lone:k R 2\r\n",
    };
    for (size_t i = 0; i < sizeof WRONG / sizeof WRONG[0]; i++)
        transcript_says_begin(&client, WRONG[i], "-ERR the option '");
    assert_int_equal(fake_core_operation_count(client.core), 0);
    transcript_close(&client);
}

/* The reply to a command with the word in the place of each @. */
static const char *reply_about(struct transcript *client, const char *command, const char *word) {
    struct buffer text = {0};
    for (const char *at = command; *at != 0; at++)
        buffer_append(&text, *at == '@' ? bytes_of_text(word) : bytes_of(at, 1));
    buffer_append(&text, bytes_of("\r\n", 3));
    const char *reply = transcript_reply(client, (const char *)text.data);
    buffer_deinit(&text);
    return reply;
}

/* Only its place makes a word an option. */
static void every_word_can_be_a_key_and_a_value(void **state) {
    (void)state;
    static const char *const WORDS[] = {"SIBLINGS", "siblings", "W",     "DW",      "PW",   "R",
                                        "PR",       "1",        "NX",    "EX",      "HELD", "EXEC",
                                        "MULTI",    "POST",     "Host:", "HTTP/1.1"};
    /* A write, how its reply begins, and whether the key has the word afterwards. */
    static const struct {
        const char *command, *reply;
        bool sets;
    } WRITES[] = {
        {"SET @ @", "+OK", true},
        {"MSET @ @", "+OK", true},
        {"DSET @ \"\" @", "$", true},
        {"DSET @ \"\" @ W 1", "$", true},
        {"DSET @ \"\" @ SIBLINGS", "*2", true},
        {"DSET @ \"\" @ W 1 SIBLINGS", "*2", true},
        {"DDEL @ \"\"", "$", false},
        {"DDEL @ \"\" SIBLINGS", "*2", false},
        {"DDEL @ \"\" W 1 SIBLINGS", "*2", false},
        {"DEL @", ":0", false},
    };
    for (size_t i = 0; i < sizeof WORDS / sizeof WORDS[0]; i++) {
        char value[32];
        (void)snprintf(value, sizeof value, "$%zu\r\n%s\r\n", strlen(WORDS[i]), WORDS[i]);
        for (size_t j = 0; j < sizeof WRITES / sizeof WRITES[0]; j++) {
            struct transcript client = transcript_open(&USUAL);
            const char *reply = reply_about(&client, WRITES[j].command, WORDS[i]);
            if (strncmp(reply, WRITES[j].reply, strlen(WRITES[j].reply)) != 0)
                fail_msg("%s with %s is answered by %s", WRITES[j].command, WORDS[i], reply);
            assert_string_equal(reply_about(&client, "GET @", WORDS[i]),
                                WRITES[j].sets ? value : "$-1\r\n");
            assert_int_equal(strstr(reply_about(&client, "DGET @", WORDS[i]), value) != NULL,
                             WRITES[j].sets);
            transcript_close(&client);
        }
    }
}

/* Any two writes, each of which may end in doubt: then only one node may have it. */
static void wait_tells_the_fewest_copies_of_the_writes_before_it(void **state) {
    (void)state;
    static const struct {
        const char *command;
        uint32_t copies;
    } WRITES[] = {
        {"SET k v\r\n", 2},
        {"SET lone:k v\r\n", 1},
        {"MSET a v b v\r\n", 2},
        {"DEL k lone:k\r\n", 1},
        {"DSET k \"\" v W 3\r\n", 3},
        {"DDEL k \"\" W 1\r\n", 1},
        {"DSET k \"\" v SIBLINGS\r\n", 2},
    };
    enum { KINDS = 2 * sizeof WRITES / sizeof WRITES[0] };
    for (uint32_t i = 0; i < KINDS * KINDS; i++) {
        struct transcript client = transcript_open(&(struct fake_options){.member_count = 3});
        uint32_t kinds[] = {i / KINDS, i % KINDS}, fewest = 3;
        for (uint32_t j = 0; j < 2; j++) {
            bool fails = kinds[j] % 2 == 1;
            uint32_t copies = fails ? 1 : WRITES[kinds[j] / 2].copies;
            fake_core_fail(client.core, 0, fails ? OPERATION_IN_DOUBT : OPERATION_OK, "");
            (void)transcript_reply(&client, WRITES[kinds[j] / 2].command);
            fewest = copies < fewest ? copies : fewest;
        }
        assert_int_equal(transcript_reply(&client, "WAIT 2 0\r\n")[1], '0' + fewest - 1);
        transcript_close(&client);
    }
    struct transcript alone = transcript_open(&USUAL);
    transcript_says(&alone, "SET k v\r\nWAIT 1 0\r\n", "+OK\r\n:0\r\n");
    transcript_close(&alone);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(nothing_seen_is_the_empty_context),
        cmocka_unit_test(concurrent_writes_become_siblings_and_a_context_merges_them),
        cmocka_unit_test(a_delete_takes_away_only_what_its_context_covers),
        cmocka_unit_test(what_is_local_shows_tombstones_too),
        cmocka_unit_test(a_context_that_fails_its_check_writes_nothing),
        cmocka_unit_test(quorums_may_be_asked_for),
        cmocka_unit_test(quorums_that_make_no_sense_are_refused),
        cmocka_unit_test(every_word_can_be_a_key_and_a_value),
        cmocka_unit_test(wait_tells_the_fewest_copies_of_the_writes_before_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
