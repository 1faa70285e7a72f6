/* Requests and their replies, for every command that works on one key's state. The rows of a test
 * run in order on one key, 1,000 seconds after 1970. A space in a reply may stand for CRLF. */
#include "engine/redis/command_names.h"
#include "engine/redis/key_runner.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { WORDS_MAX = 10 };
enum { ALLOWED = CALL_MAY_READ | CALL_MAY_WRITE | CALL_HAS_COLLECTIONS };

static struct key_runner runner;
static struct key_state key;
static bool has_row[COMMAND_PLACES + 1];

static int tear_down(void **state) {
    (void)state;
    key_runner_deinit(&runner);
    runner = (struct key_runner){0};
    key = (struct key_state){0};
    return 0;
}

static void encode(const char *request, struct buffer *update) {
    struct bytes words[WORDS_MAX] = {0};
    uint32_t count = 0;
    for (; *request != 0; request += strspn(request, " ")) {
        CHECK(count < WORDS_MAX);
        words[count] = bytes_of(request, strcspn(request, " "));
        request += words[count++].size;
    }
    has_row[command_place(words[0])] = true;
    struct buffer call = {0};
    key_runner_encode_call(ALLOWED, 1, (struct words){words, count}, &call);
    struct update_step step = {
        .verb = STEP_CALL, .flags = STEP_MAY_WRITE, .value = buffer_bytes(&call)};
    update_encode_time((struct wall_time){1000000}, update);
    update_encode_step(&step, update);
    buffer_deinit(&call);
}

static void row(const char *request, const char *expected) {
    struct buffer update = {0}, answers = {0}, text = {0};
    encode(request, &update);
    runner.terms = (struct runner_terms){
        .runs_scripts = true, .value_bytes_max = 1000, .script_steps_max = 100000};
    prng_init(&runner.prng, 1, 1);
    struct update_run run = {.state = key};
    struct runner_order order = {.update = buffer_bytes(&update), .room = UINT64_MAX};
    assert_int_equal(key_runner_run(&runner, &order, &run, &answers), 0);
    key = run.state;
    struct reader reader = key_runner_answers(buffer_bytes(&answers));
    struct bytes reply = key_runner_read_answer(reader_bytes(&reader), &(struct call_notes){0});
    for (size_t i = 0; i + 2 < reply.size; i++) {
        if (reply.data[i] != '\r')
            buffer_put_u8(&text, reply.data[i] == '\n' ? ' ' : reply.data[i]);
    }
    if (!bytes_equal(buffer_bytes(&text), bytes_of_text(expected)))
        fail_msg("%s gives %.*s, not %s", request, (int)text.size, text.data, expected);
    assert_false(expected[0] == '-' && update_run_has_changed(&run));
    buffer_deinit(&update);
    buffer_deinit(&answers);
    buffer_deinit(&text);
}

static void strings_are_set_read_and_deleted(void **state) {
    (void)state;
    row("GET k", "$-1");
    row("TYPE k", "+none");
    row("SET k a XX", "$-1");
    row("SET k a NX", "+OK");
    row("SET k b NX GET", "$1 a");
    row("SET k b NX XX", "-ERR syntax error");
    row("SETNX k b", ":0");
    row("MSETNX k b", ":0");
    row("GETSET k b", "$1 a");
    row("MSET k c k dd", "+OK");
    row("MGET k k", "*2 $2 dd $2 dd");
    row("STRLEN k", ":2");
    row("TYPE k", "+string");
    row("EXISTS k k", ":2");
    row("TOUCH k", ":1");
    row("GETDEL k", "$2 dd");
    row("DEL k", ":0");
    row("SETNX k a", ":1");
    row("DEL k", ":1");
    row("MSETNX k a", ":1");
    row("UNLINK k", ":1");
    row("EXISTS k", ":0");
}

static void comparisons_need_the_whole_value(void **state) {
    (void)state;
    row("SET k b IFEQ a", "$-1");
    row("SET k ab", "+OK");
    row("SET k b IFEQ a", "$-1");
    row("SET k b IFEQ ab", "+OK");
    row("DELIFEQ k ab", ":0");
    row("DELIFEQ k b", ":1");
    row("GET k", "$-1");
}

static void numbers_are_added_within_their_range(void **state) {
    (void)state;
    row("INCR k", ":1");
    row("INCRBY k 10", ":11");
    row("DECR k", ":10");
    row("DECRBY k 12", ":-2");
    row("INCRBY k x", "-ERR value is not an integer or out of range");
    row("DECRBY k 9223372036854775807", "-ERR increment or decrement would overflow");
    row("INCRBYFLOAT k 0.25", "$5 -1.75");
    row("INCRBYFLOAT k x", "-ERR value is not a valid float");
    row("INCRBYFLOAT k inf", "-ERR increment would produce NaN or Infinity");
    row("INCR k", "-ERR value is not an integer or out of range");
    row("GET k", "$5 -1.75");
}

static void parts_of_a_string_are_read_and_written(void **state) {
    (void)state;
    row("APPEND k abc", ":3");
    row("APPEND k def", ":6");
    row("SETRANGE k 4 XYZ", ":7");
    row("SETRANGE k -1 x", "-ERR offset is out of range");
    row("GETRANGE k 2 -2", "$4 cdXY");
    row("GETRANGE k 9 12", "$0 ");
    row("SUBSTR k 0 1", "$2 ab");
    row("GETBIT k 7", ":1");
    row("GETBIT k 999", ":0");
    row("SETBIT k 6 1", ":0");
    row("SETBIT k 6 2", "-ERR bit is not an integer or out of range");
    row("GET k", "$7 cbcdXYZ");
    row("BITCOUNT k", ":25");
    row("BITCOUNT k 0 0", ":4");
    row("BITCOUNT k 1 6 BIT", ":3");
    row("BITCOUNT k 0", "-ERR syntax error");
    row("APPEND k cbcdXYZcbcdXYZ", ":21");
    row("BITCOUNT k", ":75");
    row("BITCOUNT k 2 165 BIT", ":73");
}

static void deadlines_count_from_the_time_of_the_update(void **state) {
    (void)state;
    row("TTL k", ":-2");
    row("EXPIRE k 5", ":0");
    row("SETEX k 5 a", "+OK");
    row("PTTL k", ":5000");
    row("PSETEX k 2600 a", "+OK");
    row("TTL k", ":3");
    row("SET k b KEEPTTL", "+OK");
    row("PEXPIRETIME k", ":1002600");
    row("EXPIRE k 2 GT", ":0");
    row("EXPIRE k 2 LT", ":1");
    row("EXPIRETIME k", ":1002");
    row("PEXPIRE k 70 NX", ":0");
    row("PEXPIRE k 70 XX", ":1");
    row("APPEND k c", ":2");
    row("PTTL k", ":70");
    row("PERSIST k", ":1");
    row("PERSIST k", ":0");
    row("TTL k", ":-1");
    row("GETEX k EX 9", "$2 bc");
    row("TTL k", ":9");
    row("EXPIREAT k 1020", ":1");
    row("TTL k", ":20");
    row("SET k a EX 0", "-ERR invalid expire time in 'set' command");
    row("EXPIRE k 1 SOON", "-ERR Unsupported option SOON");
    row("PEXPIREAT k 1000000", ":1");
    row("GET k", "$-1");
}

static void a_hash_lives_from_its_first_field_to_its_last(void **state) {
    (void)state;
    row("HGET k a", "$-1");
    row("HGETALL k", "*0");
    row("HSET k a 1 b 22", ":2");
    row("HSET k a 3", ":0");
    row("HSET k a 1 b", "-ERR wrong number of arguments for 'hset' command");
    row("HMSET k c x", "+OK");
    row("HSETNX k c y", ":0");
    row("HSETNX k d y", ":1");
    row("HDEL k d e", ":1");
    row("TYPE k", "+hash");
    row("HGET k a", "$1 3");
    row("HMGET k b e", "*2 $2 22 $-1");
    row("HEXISTS k a", ":1");
    row("HEXISTS k e", ":0");
    row("HLEN k", ":3");
    row("HSTRLEN k b", ":2");
    row("HKEYS k", "*3 $1 a $1 b $1 c");
    row("HVALS k", "*3 $1 3 $2 22 $1 x");
    row("HSCAN k 0 MATCH [ac]", "*2 $1 0 *4 $1 a $1 3 $1 c $1 x");
    row("HSCAN k 0 NOVALUES MATCH [ac]", "*2 $1 0 *2 $1 a $1 c");
    row("HSCAN k x", "-ERR invalid cursor");
    row("HINCRBY k a -5", ":-2");
    row("HINCRBY k c 1", "-ERR hash value is not an integer");
    row("HINCRBYFLOAT k a 0.5", "$4 -1.5");
    row("HINCRBYFLOAT k c 1", "-ERR hash value is not a float");
    row("GET k", "-" COMMAND_WRONG_TYPE);
    row("SADD k a", "-" COMMAND_WRONG_TYPE);
    row("HDEL k a b", ":2");
    row("HGETALL k", "*2 $1 c $1 x");
    row("HRANDFIELD k", "$1 c");
    row("HRANDFIELD k -2 WITHVALUES", "*4 $1 c $1 x $1 c $1 x");
    row("HDEL k c", ":1");
    row("EXISTS k", ":0");
}

static void a_set_lives_from_its_first_member_to_its_last(void **state) {
    (void)state;
    row("SPOP k", "$-1");
    row("SADD k 1 2 3 2", ":3");
    row("SADD k 1", ":0");
    row("TYPE k", "+set");
    row("SCARD k", ":3");
    row("SISMEMBER k 2", ":1");
    row("SMISMEMBER k 4 3", "*2 :0 :1");
    row("SMEMBERS k", "*3 $1 1 $1 2 $1 3");
    row("SSCAN k 0 MATCH 2 COUNT 9", "*2 $1 0 *1 $1 2");
    row("HGET k 1", "-" COMMAND_WRONG_TYPE);
    row("APPEND k a", "-" COMMAND_WRONG_TYPE);
    row("SREM k 1 3 4", ":2");
    row("SRANDMEMBER k", "$1 2");
    row("SRANDMEMBER k 2", "*1 $1 2");
    row("SRANDMEMBER k -2", "*2 $1 2 $1 2");
    row("SPOP k -1", "-ERR value is out of range, must be positive");
    row("SPOP k", "$1 2");
    row("EXISTS k", ":0");
}

static void a_sorted_set_is_ordered_by_score_and_then_by_name(void **state) {
    (void)state;
    row("ZPOPMIN k", "*0");
    row("ZADD k XX 1 a", ":0");
    row("ZADD k 1.5 b -inf d 1.5 a 1798614654123457 c", ":4");
    row("TYPE k", "+zset");
    row("ZADD k 1 e nan f", "-ERR value is not a valid float");
    row("ZINCRBY k inf d", "-ERR resulting score is not a number (NaN)");
    row("ZCARD k", ":4");
    row("ZRANGE k 0 -1", "*4 $1 d $1 a $1 b $1 c");
    row("ZREVRANGE k 0 0 WITHSCORES", "*2 $1 c $16 1798614654123457");
    row("ZCOUNT k (1.5 +inf", ":1");
    row("ZRANGEBYSCORE k (-inf 1.5 LIMIT 1 5", "*1 $1 b");
    row("ZREVRANGEBYSCORE k 1.5 -inf LIMIT 1 1", "*1 $1 a");
    row("ZRANK k a WITHSCORE", "*2 :1 $3 1.5");
    row("ZRANK k e WITHSCORE", "*-1");
    row("ZREVRANK k a", ":2");
    row("ZADD k GT CH 2 a 1 b", ":1");
    row("ZMSCORE k a e d", "*3 $1 2 $-1 $4 -inf");
    row("ZSCAN k 0 MATCH b", "*2 $1 0 *2 $1 b $3 1.5");
    row("SADD k a", "-" COMMAND_WRONG_TYPE);
    row("ZMPOP 2 k other MIN", "-REFUSED nothing was done: ZMPOP takes only one key, because "
                               "nothing is atomic across keys");
    row("ZMPOP 1 k MIN", "*2 $1 k *1 *2 $1 d $4 -inf");
    row("ZADD k 0 a -0 b 0 c", ":0");
    row("ZLEXCOUNT k (a +", ":2");
    row("ZRANGEBYLEX k - [b", "*2 $1 a $1 b");
    row("ZREVRANGEBYLEX k (c -", "*2 $1 b $1 a");
    row("ZREMRANGEBYLEX k [b (c", ":1");
    row("ZREMRANGEBYSCORE k -inf (0", ":0");
    row("ZREMRANGEBYRANK k -1 9", ":1");
    row("ZRANDMEMBER k 2 WITHSCORES", "*2 $1 a $1 0");
    row("ZREM k b c", ":0");
    row("ZPOPMAX k 5", "*2 $1 a $1 0");
    row("EXISTS k", ":0");
}

static void scores_are_rounded_as_doubles_on_every_processor(void **state) {
    (void)state;
    row("ZINCRBY k 0.1 a", "$19 0.10000000000000001");
    row("ZINCRBY k 0.2 a", "$19 0.30000000000000004");
    row("ZINCRBY k 9007199254740993 b", "$16 9007199254740992");
    row("ZINCRBY k 1.0000000000000002 b", "$16 9007199254740994");
    row("ZADD k -1.7976931348623157e308 c 3e-324 d", ":2");
    row("ZSCORE k c", "$24 -1.7976931348623157e+308");
    row("ZSCORE k d", "$23 4.9406564584124654e-324");
    row("ZINCRBY k -1e308 c", "$4 -inf");
    row("ZADD k 1e309 e", "-ERR value is not a valid float");
    row("ZCOUNT k (1e-400 1e309", ":3");
}

static void scripts_get_their_key_and_arguments(void **state) {
    (void)state;
    row("EVAL return(redis.call('SET',KEYS[1],ARGV[1])) 1 k a", "+OK");
    row("EVAL_RO return{redis.call('GET',KEYS[1]),7} 1 k", "*2 $1 a :7");
    row("EVAL_RO return(redis.pcall('DEL',KEYS[1])) 1 k",
        "-ERR Write commands are not allowed from read-only scripts.");
    row("EVAL return(1) 2 k", "-ERR Number of keys can't be greater than number of args");
    row("EVALSHA 0 1 k", "-NOSCRIPT No matching script. Please use EVAL.");
    row("EVALSHA_RO 0 1 k", "-NOSCRIPT No matching script. Please use EVAL.");
    row("ECHO a", "$1 a");
    row("PING", "+PONG");
    row("TIME", "*2 $4 1000 $1 0");
    row("EVAL return{redis.call('TIME')[2],redis.call('TIME')[2]} 0", "*2 $1 1 $1 1");
    row("EVAL return(redis.call('TIME')) 0", "*2 $4 1000 $1 2");
}

#define NAME_OF(NAME, ...) #NAME,

static void the_tests_above_have_a_row_for_every_command(void **state) {
    (void)state;
    static const char *const NAMES[] = {
        COMMANDS(COMMAND_IGNORED, COMMAND_IGNORED, NAME_OF, NAME_OF, NAME_OF)};
    for (size_t i = 0; i < sizeof NAMES / sizeof NAMES[0]; i++) {
        if (!has_row[command_place(bytes_of_text(NAMES[i]))])
            fail_msg("%s has no row", NAMES[i]);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(strings_are_set_read_and_deleted, tear_down),
        cmocka_unit_test_teardown(comparisons_need_the_whole_value, tear_down),
        cmocka_unit_test_teardown(numbers_are_added_within_their_range, tear_down),
        cmocka_unit_test_teardown(parts_of_a_string_are_read_and_written, tear_down),
        cmocka_unit_test_teardown(deadlines_count_from_the_time_of_the_update, tear_down),
        cmocka_unit_test_teardown(a_hash_lives_from_its_first_field_to_its_last, tear_down),
        cmocka_unit_test_teardown(a_set_lives_from_its_first_member_to_its_last, tear_down),
        cmocka_unit_test_teardown(a_sorted_set_is_ordered_by_score_and_then_by_name, tear_down),
        cmocka_unit_test_teardown(scores_are_rounded_as_doubles_on_every_processor, tear_down),
        cmocka_unit_test_teardown(scripts_get_their_key_and_arguments, tear_down),
        cmocka_unit_test_teardown(the_tests_above_have_a_row_for_every_command, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
