/* A pipeline means what its commands mean one by one, whichever of them the node finishes first.
 *
 *     one by one    SET a 1 -> +OK    DBSIZE -> :1
 *     at once       SET a 1, DBSIZE   -> +OK :1
 *
 * Sequences are drawn at random from every command that there is: a new one needs a line in WORDS.
 */
#include "engine/base/prng.h"
#include "engine/base/text.h"
#include "engine/node/client/commands/command_table.h"
#include "tests/node/support/fake/transcript.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { SEQUENCES = 20000, SEQUENCE_MAX = 6 };

/* Keys a and b meet often. DLOCAL shows times, which do depend on the order: so it asks for another
 * key. */
static const char *const WORDS[] = {
    "ACL WHOAMI",
    "AUTH x",
    "BGSAVE",
    "CLIENT ID",
    "CLIENT REPLY SKIP",
    "CLIENT SETNAME me",
    "CLIENT GETNAME",
    "CLUSTER KEYSLOT a",
    "COMMAND COUNT",
    "DMAP",
    "CONFIG GET maxmemory",
    "DADDRESS nobody a:1 b:1",
    "DLOSS ASIDE 0",
    "DSETTINGS COMPARE n4 malformed",
    "DBSIZE",
    "DCHECKPOINT LIST",
    "DDEL a \"\"",
    "DBACKUP RENEW",
    "DEL a b",
    "DGET a",
    "DLOCAL c",
    "DPROBE PEERS",
    "DSET a \"\" 1",
    "DSET b \"\" 1 W 3",
    "ECHO x",
    "EXISTS a b a",
    "FLUSHALL",
    "FLUSHDB",
    "GET a",
    "GET b",
    "HELLO 3",
    "INFO keyspace",
    "KEYS a",
    "LASTSAVE",
    "MGET b a",
    "MSET a 12 b 34",
    "PING",
    "PTTL a",
    "QUIT",
    "READONLY",
    "READWRITE",
    "ROLE",
    "SENTINEL MASTER a",
    "SUBSCRIBE a",
    "PSUBSCRIBE a",
    "UNSUBSCRIBE a",
    "PUNSUBSCRIBE a",
    "RESET",
    "SAVE",
    "SCAN 0 MATCH a",
    "SCAN 0 HELD",
    "SELECT 0",
    "SELECT 1",
    "WATCH a",
    "SET a 5",
    "SET b 678",
    "SLOWLOG LEN",
    "STRLEN a",
    "TIME",
    "TTL b",
    "TYPE a",
    "UNLINK b",
    "UNWATCH",
    "WAIT 1 0",
    "MULTI",
    "EXEC",
    "INCR a",
    "DISCARD",
    "DECR a",
    "DECRBY b 2",
    "INCRBY b 3",
    "EXPIRE a 10",
    "EXPIREAT a 0",
    "EXPIRETIME a",
    "GETDEL b",
    "GETEX b EX 5",
    "GETSET a 9",
    "PERSIST a",
    "PEXPIRE b 100 NX",
    "PEXPIREAT b 5000000000000",
    "PEXPIRETIME b",
    "PSETEX a 100 1",
    "SETEX b 10 2",
    "SETNX a 3",
    "SET a 6 IFEQ 5",
    "DELIFEQ a 5",
    "APPEND a 1",
    "BITCOUNT a",
    "GETBIT a 2",
    "GETRANGE a 0 1",
    "INCRBYFLOAT b 0.5",
    "MSETNX a 4",
    "SETBIT a 7 1",
    "SETRANGE b 1 7",
    "SUBSTR b 0 0",
    "TOUCH a b",
    "EVAL \"return redis.call('INCR', KEYS[1])\" 1 a",
    "EVAL \"return 1\" 0",
    "EVAL_RO \"return redis.call('GET', KEYS[1])\" 1 a",
    "EVALSHA e0e1f9fabfc9d4800c877a703b823ac0578ff8db 1 b",
    "EVALSHA_RO e0e1f9fabfc9d4800c877a703b823ac0578ff8db 0",
    "SCRIPT HELP",
    "LPUSH a 1",
};

/* The stand-in for a node has no linearizable keyspace. These run as APPEND and GETRANGE do. */
static bool needs_consensus(const struct command *command) {
    return (command->flags & COMMAND_COLLECTION) != 0;
}

enum { WORD_COUNT = sizeof WORDS / sizeof WORDS[0] };

static void draw(struct prng *prng, const char *sequence[SEQUENCE_MAX]) {
    for (uint32_t i = 0; i < SEQUENCE_MAX; i++)
        sequence[i] = WORDS[prng_below(prng, WORD_COUNT)];
}

/* The stand-in for a node lists keys in the order in which they came. */
static struct transcript open_with_keys(void) {
    struct transcript client =
        transcript_open(&(struct fake_options){.member_count = 3, .runs_scripts = true});
    transcript_says(&client, "SET a 0\r\nSET b 0\r\n", "+OK\r\n+OK\r\n");
    return client;
}

static void hear(struct transcript *client, struct buffer *heard) {
    buffer_append(heard, fake_core_output(client->core, 1));
}

static void say_one_by_one(const char *const sequence[SEQUENCE_MAX], struct buffer *heard) {
    struct transcript client = open_with_keys();
    for (uint32_t i = 0; i < SEQUENCE_MAX && !fake_core_is_closed(client.core, 1); i++) {
        transcript_sends(&client, sequence[i]);
        transcript_sends(&client, "\r\n");
        hear(&client, heard);
    }
    transcript_close(&client);
}

static void say_at_once(const char *const sequence[SEQUENCE_MAX], struct prng *prng,
                        struct buffer *heard) {
    struct transcript client = open_with_keys();
    struct buffer text = {0};
    for (uint32_t i = 0; i < SEQUENCE_MAX; i++) {
        text_append(&text, sequence[i]);
        text_append(&text, "\r\n");
    }
    buffer_put_u8(&text, 0);
    fake_core_hold(client.core, true);
    transcript_sends(&client, (const char *)text.data);
    /* Ends: each round finishes an operation, and a sequence has few. */
    while (fake_core_waiting(client.core) > 0)
        fake_core_finish(client.core, prng_below(prng, fake_core_waiting(client.core)));
    hear(&client, heard);
    buffer_deinit(&text);
    transcript_close(&client);
}

/* A context counts the key's stored versions, and writes that share a round store only one. */
static void hide_contexts(struct buffer *replies) {
    static const char BEGINNING[] = "\r\nBQ";
    for (size_t at = 0; at + sizeof BEGINNING < replies->size; at++) {
        if (memcmp(replies->data + at, BEGINNING, sizeof BEGINNING - 1) != 0)
            continue;
        for (at += sizeof BEGINNING - 1; replies->data[at] != '\r'; at++)
            replies->data[at] = '?';
    }
}

static void a_pipeline_is_answered_as_its_commands_one_by_one(void **state) {
    (void)state;
    struct prng prng;
    prng_init(&prng, 1, 0);
    for (uint32_t i = 0; i < SEQUENCES; i++) {
        const char *sequence[SEQUENCE_MAX];
        struct buffer expected = {0}, heard = {0};
        draw(&prng, sequence);
        say_one_by_one(sequence, &expected);
        say_at_once(sequence, &prng, &heard);
        hide_contexts(&expected);
        hide_contexts(&heard);
        if (!bytes_equal(buffer_bytes(&expected), buffer_bytes(&heard))) {
            for (uint32_t j = 0; j < SEQUENCE_MAX; j++)
                print_error("%s\n", sequence[j]);
            print_error("one by one: %.*s\nat once: %.*s\n", (int)expected.size,
                        (const char *)expected.data, (int)heard.size, (const char *)heard.data);
            fail();
        }
        buffer_deinit(&expected);
        buffer_deinit(&heard);
    }
}

static void every_command_is_tried(void **state) {
    (void)state;
    for (uint32_t i = 0; i < command_count(); i++) {
        const char *name = command_at(i)->name;
        bool is_tried = needs_consensus(command_at(i));
        for (uint32_t j = 0; j < WORD_COUNT; j++) {
            size_t size = strcspn(WORDS[j], " ");
            is_tried |= size == strlen(name) && memcmp(WORDS[j], name, size) == 0;
        }
        if (!is_tried)
            print_error("%s is not tried\n", name);
        assert_true(is_tried);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_pipeline_is_answered_as_its_commands_one_by_one),
        cmocka_unit_test(every_command_is_tried),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
