/* One client's commands get the replies that Redis 7.0 gives, through whichever node they come. */
#include "tests/node/support/whole/small_lines.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { NODES = 4 };

#define NOT_INTEGER "-ERR value is not an integer or out of range"
#define OVERFLOW "-ERR increment or decrement would overflow"
#define SYNTAX "-ERR syntax error"

struct exchange {
    const char *line, *reply;
};

/* Each line goes to the next node, unless a transaction is open. */
static void play(const struct exchange *exchanges) {
    struct small_cluster *cluster = small_cluster_running(NODES, 3, 2, 2, true);
    bool is_queueing = false;
    for (uint32_t node = 0; exchanges->line != NULL; exchanges++) {
        small_lines_send(cluster, node, exchanges->line);
        if (!small_lines_hear(cluster, node, exchanges->reply))
            fail_msg("%s", exchanges->line);
        is_queueing = begins_with(exchanges->line, "MULTI") ||
                      (is_queueing && !begins_with(exchanges->line, "EXEC"));
        node = is_queueing ? node : (node + 1) % NODES;
    }
    for (uint32_t node = 0; node < NODES; node++)
        (void)small_cluster_audit(cluster, node);
    small_cluster_destroy(cluster);
}

static void counters_are_strings_that_hold_a_number(void **state) {
    (void)state;
    static const struct exchange EXCHANGES[] = {
        {"INCR c", ":1"},
        {"INCRBY c 41", ":42"},
        {"DECRBY c 50", ":-8"},
        {"DECR c", ":-9"},
        {"GET c", "-9"},
        {"STRLEN c", ":2"},
        {"MGET c d", "[-9, (nil)]"},
        {"DEL c", ":1"},
        {"INCRBY c 0", ":0"},
        {"EXISTS c", ":1"},
        {"SET c 10 EX 100", "+OK"},
        {"INCR c", ":11"},
        {"TTL c", ":100"},
        {"SET c 9223372036854775807", "+OK"},
        {"INCR c", OVERFLOW},
        {"DECRBY c -9223372036854775808", "-ERR decrement would overflow"},
        {"INCRBY c -9223372036854775808", ":-1"},
        {"DECRBY c 9223372036854775807", ":-9223372036854775808"},
        {"DECR c", OVERFLOW},
        {"INCRBY c +1", NOT_INTEGER},
        {"SET c 007", "+OK"},
        {"INCR c", NOT_INTEGER},
        {"SET c 111111111111111111111111111111", "+OK"},
        {"INCR c", NOT_INTEGER},
        {0},
    };
    play(EXCHANGES);
}

static void deadlines_change_only_as_their_options_allow(void **state) {
    (void)state;
    static const struct exchange EXCHANGES[] = {
        {"EXPIRE k 100", ":0"},
        {"TTL k", ":-2"},
        {"SET k v", "+OK"},
        {"PERSIST k", ":0"},
        {"EXPIRE k 100 XX", ":0"},
        {"EXPIRE k 100 GT", ":0"},
        {"EXPIRETIME k", ":-1"},
        {"EXPIRE k 100 LT", ":1"},
        {"EXPIRE k 200 NX", ":0"},
        {"EXPIRE k 200 LT", ":0"},
        {"PEXPIRE k 200000 xx gt", ":1"},
        {"TTL k", ":200"},
        {"EXPIREAT k 5000000000", ":1"},
        {"PEXPIRETIME k", ":5000000000000"},
        {"PEXPIREAT k 9223372036854775807", ":1"},
        {"PEXPIRETIME k", ":9223372036854775807"},
        {"PERSIST k", ":1"},
        {"PTTL k", ":-1"},
        {"EXPIRE k 1 NX XX", "-ERR NX and XX, GT or LT options at the same time are not *"},
        {"EXPIRE k 1 GT LT", "-ERR GT and LT options at the same time are not compatible"},
        {"EXPIRE k x soon", "-ERR Unsupported option soon"},
        {"EXPIRE k 1.5", NOT_INTEGER},
        {"EXPIRE k 9223372036854776", "-ERR invalid expire time in 'expire' command"},
        {"PEXPIRE k 9223372036854775807", "-ERR invalid expire time in 'pexpire' command"},
        {"EXPIRE k -1 GT", ":0"},
        {"EXPIRE k -1 NX", ":1"},
        {"EXISTS k", ":0"},
        {"SETEX k 100 v", "+OK"},
        {"EXPIREAT k 0", ":1"},
        {"EXPIRE k 0", ":0"},
        {0},
    };
    play(EXCHANGES);
}

static void set_and_its_kin_take_the_options_of_redis(void **state) {
    (void)state;
    static const struct exchange EXCHANGES[] = {
        {"SET k a XX", "(nil)"},
        {"SET k a NX EX 100", "+OK"},
        {"SET k b NX", "(nil)"},
        {"SET k b NX GET", "a"},
        {"SETNX k b", ":0"},
        {"SET k b KEEPTTL GET", "a"},
        {"TTL k", ":100"},
        {"GETSET k a-value-that-is-longer-than-a-number", "b"},
        {"TTL k", ":-1"},
        {"GETEX k PX 50000", "a-value-that-is-longer-than-a-number"},
        {"TTL k", ":50"},
        {"GETEX k PERSIST", "a-value-*"},
        {"TTL k", ":-1"},
        {"GETEX k EX 0", "-ERR invalid expire time in 'getex' command"},
        {"GETEX k EX 1 PERSIST", SYNTAX},
        {"GETDEL k", "a-value-*"},
        {"GETDEL k", "(nil)"},
        {"GETEX k EX 0", "(nil)"},
        {"SETNX k c", ":1"},
        {"GETEX k PXAT 1", "c"},
        {"TYPE k", "+none"},
        {"SET k v EX 1 EX 70", "+OK"},
        {"TTL k", ":70"},
        {"SET k v EXAT 1", "+OK"},
        {"GET k", "(nil)"},
        {"SET k v NX XX", SYNTAX},
        {"SET k v EX 1 PX 1", SYNTAX},
        {"SET k v KEEPTTL EX 1", SYNTAX},
        {"SET k v EX", SYNTAX},
        {"SET k v EX x", NOT_INTEGER},
        {"SET k v EX 0", "-ERR invalid expire time in 'set' command"},
        {"PSETEX k -5 v", "-ERR invalid expire time in 'psetex' command"},
        {0},
    };
    play(EXCHANGES);
}

static void each_command_of_a_transaction_sees_those_before_it(void **state) {
    (void)state;
    static const struct exchange EXCHANGES[] = {
        {"MULTI", "+OK"},
        {"INCRBY c 5", "+QUEUED"},
        {"EXPIRE c 60 NX", "+QUEUED"},
        {"DECR c", "+QUEUED"},
        {"TTL c", "+QUEUED"},
        {"EXEC", "[:5, :1, :4, :60]"},
        {"MULTI", "+OK"},
        {"MSET a 1 b x", "+QUEUED"},
        {"EXPIRE a 30", "+QUEUED"},
        {"INCR b", "+QUEUED"},
        {"SET b y sometime", "+QUEUED"},
        {"MGET a b c d", "+QUEUED"},
        {"PING", "+QUEUED"},
        {"DEL b c d b", "+QUEUED"},
        {"INCR c", "+QUEUED"},
        {"MSET a 1 b", "+QUEUED"},
        {"EXEC", "[+OK, :1, " NOT_INTEGER ", " SYNTAX ", [1, x, 4, (nil)], +PONG, :2, :1, -ERR *"},
        {"MULTI", "+OK"},
        {"TTL a", "+QUEUED"},
        {"EXISTS a a b", "+QUEUED"},
        {"GET c", "+QUEUED"},
        {"TTL c", "+QUEUED"},
        {"EXEC", "[:30, :2, 1, :-1]"},
        {"MULTI", "+OK"},
        {"EXEC", "[]"},
        {0},
    };
    play(EXCHANGES);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(counters_are_strings_that_hold_a_number),
        cmocka_unit_test(deadlines_change_only_as_their_options_allow),
        cmocka_unit_test(set_and_its_kin_take_the_options_of_redis),
        cmocka_unit_test(each_command_of_a_transaction_sees_those_before_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
