/* Calls as pure functions of a key's state: their limits, and what a script cannot do. What they
 * reply is compared with Redis in types_like_redis_test.py. */
#include "engine/redis/key_runner.h"

#include "engine/redis/script_source.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

enum {
    VALUE_MAX = 1 << 20,
    STEPS_MAX = 2000000,
    ALL = CALL_MAY_READ | CALL_MAY_WRITE | CALL_HAS_COLLECTIONS
};

static struct key_runner runner;
static struct update_run run;
static struct buffer update, answers, reply;
static bool is_old_cluster;
static uint8_t allowed = ALL;
static uint64_t value_max = VALUE_MAX;

static int tear_down(void **state) {
    (void)state;
    key_runner_deinit(&runner);
    buffer_deinit(&update);
    buffer_deinit(&answers);
    buffer_deinit(&reply);
    runner = (struct key_runner){0};
    run = (struct update_run){0};
    is_old_cluster = false;
    allowed = ALL;
    value_max = VALUE_MAX;
    return 0;
}

static void begin_update(void) {
    buffer_clear(&update);
    update_encode_time((struct wall_time){1000}, &update);
}

static void add_call(const char *const *texts) {
    struct bytes words[8];
    uint32_t count = 0;
    for (; texts[count] != NULL; count++)
        words[count] = bytes_of_text(texts[count]);
    struct buffer call = {0};
    key_runner_encode_call(allowed, 1, (struct words){words, count}, &call);
    update_encode_step(&(struct update_step){.verb = STEP_CALL,
                                             .flags = STEP_MAY_WRITE,
                                             .value = buffer_bytes(&call)},
                       &update);
    buffer_deinit(&call);
}

static uint64_t run_update(uint64_t room) {
    runner.terms = (struct runner_terms){.runs_scripts = true,
                                         .may_index = !is_old_cluster,
                                         .value_bytes_max = value_max,
                                         .script_steps_max = STEPS_MAX,
                                         .now = runner.terms.now};
    if (runner.prng.increment == 0)
        prng_init(&runner.prng, 1, 1);
    buffer_clear(&answers);
    run = (struct update_run){.state = run.state};
    return key_runner_run(&runner, &(struct runner_order){buffer_bytes(&update), .room = room},
                          &run, &answers);
}

/* At the same instant as the one before. */
static const char *ask_at_once(const char *const *texts) {
    begin_update();
    add_call(texts);
    assert_int_equal(run_update(UINT64_MAX), 0);
    struct reader reader = key_runner_answers(buffer_bytes(&answers));
    buffer_clear(&reply);
    buffer_append(&reply, key_runner_read_answer(reader_bytes(&reader), &(struct call_notes){0}));
    buffer_put_u8(&reply, 0);
    return (const char *)reply.data;
}

static const char *ask_later(const char *const *texts) {
    runner.terms.now = instant_after(runner.terms.now, duration_of_seconds(1));
    return ask_at_once(texts);
}

#define WORDS(...) ((const char *const[]){__VA_ARGS__, NULL})
#define ASK(...) ask_later(WORDS(__VA_ARGS__))
#define EVAL_AT_ONCE(script) ask_at_once(WORDS("EVAL", script, "1", "k"))

static const char *eval(const char *script) {
    return ASK("EVAL", script, "1", "k");
}

static void assert_has(const char *text, const char *part) {
    if (strstr(text, part) == NULL)
        fail_msg("%.300s lacks %s", text, part);
}

static void assert_fails_after_write(const char *script, const char *error) {
    char whole[512];
    (void)snprintf(whole, sizeof whole, "redis.call('SET', KEYS[1], 'lost') %s", script);
    if (eval(whole)[0] != '-' || strstr((const char *)reply.data, error) == NULL)
        fail_msg("%s gives %.300s", script, (const char *)reply.data);
    assert_false(update_run_has_changed(&run) || run.state.exists);
}

static void a_script_that_would_not_end_is_stopped_and_writes_nothing(void **state) {
    (void)state;
    static const char *const SCRIPTS[] = {
        "while true do end",
        "while true do pcall(function() while true do end end) end",
        "while true do xpcall(function() while true do end end, function() end) end",
        "local function f() return f() end f()",
        "local function f() pcall(f) pcall(f) end f()",
        "while true do redis.pcall('INCR', KEYS[1]) end",
        "local s = 'x' while true do s = s .. s end",
        "local t = {} while true do t[#t + 1] = {} end",
        "return string.rep('x', 2^31 - 1)",
        "return string.rep('', 2^31 - 1)",
        "table.insert({}, -2^31 + 9, 1)",
        "local s = ('0123456789'):rep(1e5) while true do local t = s .. s end",
        "local s = 'x' for i = 1, 20 do s = s .. s end while s <= s do end",
        "local s = ('1'):rep(1e5) while true do s:upper() tonumber(s) end",
        "local s = ('a'):rep(1e5) while true do s:find(s:sub(5e4) .. 'b', 1, true) end",
        "local t, s = {}, ('\\0'):rep(1000) for i = 1, 8000 do t[i] = s end table.sort(t)",
        "local t = {} for i = 1, 1e4 do t[i] = '' end while true do table.concat(t) end",
        "local t = {} for i = 1, 1e4 do t[i] = i end while true do table.sort(t) end",
        "local t = {} for i = 1, 90 do t = {t, t} end return t",
    };
    for (size_t i = 0; i < sizeof SCRIPTS / sizeof SCRIPTS[0]; i++)
        assert_fails_after_write(SCRIPTS[i], "the script was stopped and wrote nothing");
    assert_string_equal(eval("return 7"), ":7\r\n");
}

static void a_script_that_fails_writes_nothing(void **state) {
    (void)state;
    assert_fails_after_write("error({})", "-ERR unknown error script: ");
    assert_fails_after_write("local function f() return 1 + f() end f()", "stack overflow");
    assert_fails_after_write(
        "local t = setmetatable({}, {__index = function(t, k) return t[k] .. '' end}) return t.a",
        "stack overflow");
    assert_fails_after_write("return unpack({}, -2^31, 2^31 - 1)", "too many results to unpack");
    assert_fails_after_write("return ('a'):find('a*')", "patterns are not offered");
    assert_fails_after_write("redis.call('GET', 'other')", "only the one key that it declares");
    assert_fails_after_write("redis.call('DEL', KEYS[1], 'other')", "only the one key");
    assert_fails_after_write("redis.call('MSET', KEYS[1], 1, 'other', 1)", "only the one key");
    assert_fails_after_write("redis.call('LPUSH', KEYS[1], 1)", "LPUSH is not offered: ");
    assert_fails_after_write("redis.call('KEYS', '*')", "not allowed from script");
    assert_fails_after_write("redis.call('SET', KEYS[1], ('x'):rep(1024):rep(1025))", "-REFUSED");
    assert_fails_after_write("local s = ('x'):rep(1024):rep(1024) return {s, s, s}",
                             "twice limits.value");
    assert_has(ASK("EVAL", "return redis.call('GET', 'k')", "0"), "only the one key");
    assert_has(eval("local t = {} t[1] = t return t"), "-ERR reached lua stack limit");
}

static void a_script_reaches_nothing_outside_and_leaves_nothing_behind(void **state) {
    (void)state;
    static const char SPOIL[] = "local was = rawget(_G, 'left') or math.left or false "
                                "rawset(_G, 'left', 1) math.left = 1 redis.call = nil return was";
    assert_string_equal(
        eval("local names = {} for name in pairs(_G) do names[#names + 1] = name end "
             "table.sort(names) return {ok = table.concat(names, ' ')}"),
        "+ARGV KEYS _G _VERSION assert error getmetatable ipairs math next pairs pcall "
        "rawequal rawget rawset redis select server setmetatable string table tonumber "
        "tostring type unpack xpcall\r\n");
    assert_string_equal(eval("return getmetatable('').__index == string and not ('').dump and "
                             "not string.gfind"),
                        ":1\r\n");
    assert_has(eval("\033Lua"), "-ERR Error compiling script");
    assert_string_equal(eval(SPOIL), "$-1\r\n");
    assert_string_equal(eval(SPOIL), "$-1\r\n");
    assert_string_equal(eval("return redis.call('EXISTS', KEYS[1])"), ":0\r\n");
}

static uint64_t run_directly(const char *source, uint64_t memory, struct buffer *out) {
    struct script_run script = {.source = bytes_of_text(source),
                                .protocol = RESP_2,
                                .steps_max = STEPS_MAX,
                                .memory_bytes_max = memory,
                                .reply_bytes_max = VALUE_MAX,
                                .out = out};
    buffer_clear(out);
    assert_int_equal(host_script_run(&script), SCRIPT_RETURNED);
    return script.steps;
}

/* A larger heap lies elsewhere, as another process's would. */
static void a_script_runs_alike_whether_compiled_before_and_wherever_its_heap_lies(void **state) {
    (void)state;
    static const char SCRIPT[] =
        "local t, r = {}, {} for i = 1, 99 do t[{}] = i end "
        "for k, i in pairs(t) do r[#r + 1] = tostring(k) .. i end return r";
    uint64_t steps = run_directly(SCRIPT, SCRIPT_MEMORY_MIN, &answers);
    for (uint64_t memory = SCRIPT_MEMORY_MIN; memory < 1 << 30; memory *= 3) {
        assert_int_equal(run_directly(SCRIPT, memory, &reply), steps);
        assert_true(bytes_equal(buffer_bytes(&reply), buffer_bytes(&answers)));
    }
}

static void runaway_scripts_get_a_share_of_the_time_and_others_go_on(void **state) {
    (void)state;
    static const char LONG[] = "for i = 1, 1e5 do end return 1";
    for (int i = 0; i < 100; i++)
        assert_has(EVAL_AT_ONCE("while true do end"), i < 2 ? "limits.script_steps" : "-BUSY");
    assert_string_equal(EVAL_AT_ONCE(LONG), ":1\r\n");
    for (int i = 0; i < 100; i++)
        (void)EVAL_AT_ONCE(LONG);
    assert_has(EVAL_AT_ONCE(LONG), "-BUSY");
    assert_string_equal(EVAL_AT_ONCE("return redis.call('INCR', KEYS[1])"), ":1\r\n");
    assert_true(run.adds && !run.replaces);
    assert_string_equal(eval(LONG), ":1\r\n");
}

static void a_collection_has_at_most_4096_fields_and_a_script_can_walk_them(void **state) {
    (void)state;
    assert_string_equal(
        eval("for i = 0, 1 do local t = {} for j = 1, 4096 do t[j] = i * 4096 + j end "
             "redis.call('HSET', KEYS[1], unpack(t)) end return redis.call('HLEN', KEYS[1])"),
        ":4096\r\n");
    assert_has(ASK("HSET", "k", "1", "changed", "new", "v"), "at most 4096 fields");
    assert_has(ASK("HINCRBY", "k", "new", "1"), "at most 4096 fields");
    assert_string_equal(eval("local sum, all = 0, redis.call('HGETALL', KEYS[1]) "
                             "for i = 2, #all, 2 do sum = sum + tonumber(all[i]) end return sum"),
                        ":16781312\r\n");
    assert_string_equal(ASK("HSET", "k", "1", "changed"), ":0\r\n");
    assert_has(ASK("HRANDFIELD", "k", "-9223372036854775807"), "twice limits.value");
}

static void a_sorted_set_has_the_limit_of_a_hash_and_pays_for_its_lookups(void **state) {
    (void)state;
    assert_string_equal(
        eval("for i = 0, 1 do local t = {} for j = 1, 4096 do t[j] = i * 4096 + j end "
             "redis.call('ZADD', KEYS[1], unpack(t)) end return redis.call('ZCARD', KEYS[1])"),
        ":4096\r\n");
    assert_has(ASK("ZADD", "k", "9", "2", "9", "new"), "at most 4096 fields");
    assert_string_equal(ASK("ZINCRBY", "k", "1", "2"), "$1\r\n2\r\n");
    const char *script = "local t = {'XX', 'CH'} for j = 3, 7000 do t[j] = '8192' end "
                         "for i = 1, 40 do redis.call(ARGV[1], KEYS[1], unpack(t)) end";
    static const char *const NAMES[] = {"ZMSCORE", "ZREM", "ZADD"};
    for (size_t i = 0; i < sizeof NAMES / sizeof NAMES[0]; i++) {
        runner.pace = (struct script_pace){0};
        assert_has(ASK("EVAL", script, "1", "k", NAMES[i]), "would take too long");
        assert_in_range(runner.steps, REQUEST_STEPS_MAX, REQUEST_STEPS_MAX + STEPS_MAX);
    }
}

static void no_call_makes_a_value_beyond_the_limit(void **state) {
    (void)state;
    assert_has(ASK("SETRANGE", "k", "9223372036854775807", "x"), "-REFUSED");
    assert_has(ASK("SETBIT", "k", "8388608", "1"), "-REFUSED");
    assert_false(run.state.exists);
    assert_string_equal(ASK("SETRANGE", "k", "1048575", "x"), ":1048576\r\n");
    assert_has(ASK("APPEND", "k", "x"), "-REFUSED");
    assert_has(eval("local v = redis.call('GETDEL', KEYS[1]) redis.call('SADD', KEYS[1], v)"),
               "-REFUSED");
    assert_int_equal(key_state_value(&run.state).size, VALUE_MAX);
}

static void every_member_is_popped_once_and_any_can_be_the_first(void **state) {
    (void)state;
    uint32_t firsts[3] = {0};
    for (int round = 0; round < 300; round++) {
        uint32_t popped = 0;
        assert_string_equal(ASK("SADD", "k", "0", "1", "2"), ":3\r\n");
        for (int i = 0; i < 3; i++) {
            int member = ASK("SPOP", "k")[strlen("$1\r\n")] - '0';
            popped |= 1U << member;
            firsts[member] += i == 0;
        }
        assert_true(popped == 7 && !run.state.exists);
    }
    for (int i = 0; i < 3; i++)
        assert_in_range(firsts[i], 70, 130);
}

static void answers_without_room_change_nothing_and_too_many_are_left_out(void **state) {
    (void)state;
    begin_update();
    add_call(WORDS("SETRANGE", "k", "999999", "x"));
    for (int i = 0; i < 3; i++)
        add_call(WORDS("GETRANGE", "k", "0", "-1"));
    add_call(WORDS("APPEND", "k", "y"));
    uint64_t needed = run_update(1000);
    assert_false(update_run_has_changed(&run) || run.state.exists || answers.size > 0);
    assert_int_equal(run_update(needed), 0);
    struct reader reader = key_runner_answers(buffer_bytes(&answers));
    static const size_t SIZES[] = {10, 1000012, 1000012, 0, 10};
    for (size_t i = 0; i < 5; i++)
        assert_int_equal(reader_bytes(&reader).size, SIZES[i]);
}

/* They come from another node. */
static void any_bytes_as_a_call_or_as_a_collection_get_an_answer(void **state) {
    (void)state;
    static const char CALL[] = "\7\1\4HSET\1k\1f\1v", HASH[] = "\1\1b\1v\1a\177v";
    for (size_t size = 0; size < sizeof CALL; size++) {
        run.state = (struct key_state){.exists = true, .type = VALUE_HASH};
        key_state_set_value(&run.state, bytes_of(HASH, size % sizeof HASH));
        begin_update();
        update_encode_step(&(struct update_step){.verb = STEP_CALL,
                                                 .flags = STEP_MAY_WRITE,
                                                 .value = bytes_of(CALL, size)},
                           &update);
        assert_int_equal(run_update(UINT64_MAX), 0);
        assert_int_equal(answers.data[2], size + 1 == sizeof CALL ? ':' : '-');
    }
    assert_has(ASK("KEYS", "k"), "does not know this command");
}

static void a_limit_ends_a_script_past_any_pcall(void **state) {
    (void)state;
    assert_fails_after_write("pcall(redis.pcall, 'SETRANGE', KEYS[1], 2^21, 'x') return 1",
                             "-REFUSED");
    assert_fails_after_write("redis.call('DEL', KEYS[1]) redis.call('SADD', KEYS[1], 'a') "
                             "while true do redis.pcall('SRANDMEMBER', KEYS[1], -1e6) end",
                             "twice limits.value");
}

static void a_refused_call_refuses_its_whole_transaction(void **state) {
    (void)state;
    begin_update();
    add_call(WORDS("APPEND", "k", "a"));
    add_call(WORDS("SETRANGE", "k", "9999999", "x"));
    assert_int_equal(run_update(UINT64_MAX), 0);
    assert_true(
        bytes_start_with(key_runner_refusal(buffer_bytes(&answers)), bytes_of_text("-REFUSED")));
    assert_false(update_run_has_changed(&run));
}

static void patterns_pay_for_the_bytes_that_they_try(void **state) {
    (void)state;
    char pattern[200] = {0};
    memset(pattern, '0', sizeof pattern - 1);
    pattern[0] = '*';
    assert_string_equal(eval("return server.call('SADD', KEYS[1], ('0'):rep(1000):rep(500) .. 1)"),
                        ":1\r\n");
    assert_has(ASK("SSCAN", "k", "0", "MATCH", "*.png"), "*0\r\n");
    assert_has(ASK("SSCAN", "k", "0", "MATCH", pattern), "would take too long");
    assert_in_range(runner.steps, REQUEST_STEPS_MAX, REQUEST_STEPS_MAX + 100000);
}

static void random_numbers_keep_their_range_and_a_seed_holds_for_one_run(void **state) {
    (void)state;
    assert_string_equal(
        eval("local seen = {} for i = 1, 200 do seen[math.random(3)] = 1 "
             "seen[math.random(-1, 0) + 5] = 1 seen[math.floor(math.random() * 2) + 6] = 1 end "
             "return seen[0] or #seen"),
        ":7\r\n");
    assert_has(eval("return math.random(0)"), "interval is empty");
    assert_has(eval("return math.random(1/0)"), "too large");
    for (int i = 0; i < 2; i++) {
        assert_string_equal(eval("math.randomseed(7) local first = math.random() "
                                 "math.randomseed(7) return first == math.random()"),
                            ":1\r\n");
        assert_string_equal(eval("return redis.call('SADD', KEYS[1], math.random())"), ":1\r\n");
    }
}

static void find_pays_only_up_to_its_match_and_answers_as_lua_does(void **state) {
    (void)state;
    assert_string_equal(
        eval("local s, at, n = ('word,'):rep(1000), 0, -1 "
             "repeat at, n = s:find(',', at + 1, true), n + 1 until not at return n"),
        ":1000\r\n");
    assert_string_equal(
        eval("local all = {} "
             "for _, at in ipairs{-9, -2, 0, 3, 5, 9} do "
             "all[#all + 1] = table.concat({('abab'):find('ab', at)}, '-') .. '/' .. "
             "table.concat({('abab'):find('', at)}, '-') end "
             "return {ok = table.concat(all, ' ')}"),
        "+1-2/1-0 3-4/3-2 1-2/1-0 3-4/3-2 /5-4 /5-4\r\n");
}

static void the_compiler_gets_no_endless_chain_of_jumps(void **state) {
    (void)state;
    struct buffer script = {0};
    text_append(&script, "return 1");
    for (int count = 1; count <= SCRIPT_JUMPS_MAX + 1; count++) {
        text_append(&script, " or a");
        *buffer_reserve(&script, 1) = 0;
        if (count >= SCRIPT_JUMPS_MAX)
            assert_has(eval((const char *)script.data),
                       count == SCRIPT_JUMPS_MAX ? ":1" : "at most 2000");
    }
    buffer_deinit(&script);
}

/* Several known escapes from Lua 5.1 begin with an object that was freed too early. */
static void the_collector_never_runs(void **state) {
    (void)state;
    assert_string_equal(eval("local weak = setmetatable({{}}, {__mode = 'v'}) "
                             "for i = 1, 5e4 do local garbage = {} end return #weak"),
                        ":1\r\n");
}

/* --- large collections ------------------------------------------------------------------------ */

static void add_numbered(const char *command, uint64_t number, const char *last) {
    char name[24];
    (void)snprintf(name, sizeof name, "%u", (unsigned)number);
    add_call(WORDS(command, "k", name, last));
}

static void fill_hash(uint32_t fields) {
    begin_update();
    for (uint32_t i = 0; i < fields; i++)
        add_numbered("HSET", i, "v");
    assert_int_equal(run_update(UINT64_MAX), 0);
    assert_int_equal(key_runner_refusal(buffer_bytes(&answers)).size, 0);
}

/* The meter counts each field that is decoded, visited or encoded. */
static void a_read_decodes_one_block_and_a_transaction_encodes_once(void **state) {
    (void)state;
    fill_hash(COLLECTION_FIELDS_MAX);
    assert_in_range(runner.steps / COLLECTION_FIELDS_MAX, 1, 700);
    assert_string_equal(ASK("HGET", "k", "4095"), "$1\r\nv\r\n");
    assert_in_range(runner.steps, 1, 200);
    assert_string_equal(ASK("HLEN", "k"), ":4096\r\n");
    assert_in_range(runner.steps, 1, 100);
}

/* A walk over the names would add about 900 steps to each command, and converting the scores
 * of each binary search about 300. */
static void a_transaction_finds_the_members_of_a_sorted_set_without_a_walk(void **state) {
    (void)state;
    for (uint32_t pass = 0; pass < 2; pass++) {
        begin_update();
        for (uint32_t i = 0; i < COLLECTION_FIELDS_MAX; i++) {
            char name[24];
            (void)snprintf(name, sizeof name, "member:%05u", i);
            add_numbered(pass == 0 ? "ZADD" : "ZINCRBY", 1, name);
        }
        assert_int_equal(run_update(UINT64_MAX), 0);
        assert_int_equal(key_runner_refusal(buffer_bytes(&answers)).size, 0);
        assert_in_range(runner.steps / COLLECTION_FIELDS_MAX, 1, pass == 0 ? 1100 : 2000);
    }
    assert_string_equal(ASK("ZCOUNT", "k", "2", "2"), ":4096\r\n");
}

static void an_index_waits_for_the_version_and_never_exceeds_the_limit(void **state) {
    (void)state;
    is_old_cluster = true;
    fill_hash(200);
    assert_int_equal(key_state_value(&run.state).data[0], VALUE_HASH);
    size_t plain_bytes = key_state_value(&run.state).size;
    is_old_cluster = false;
    value_max = plain_bytes;
    assert_string_equal(ASK("HSET", "k", "7", "w"), ":0\r\n");
    assert_int_equal(key_state_value(&run.state).size, plain_bytes);
    assert_has(ASK("HSET", "k", "7", "ww"), "larger than limits.value");
    value_max = VALUE_MAX;
    assert_string_equal(ASK("HSET", "k", "7", "ww"), ":0\r\n");
    assert_int_equal(key_state_value(&run.state).data[0], VALUE_HASH | VALUE_HAS_INDEX);
}

static void a_damaged_index_gets_an_answer(void **state) {
    (void)state;
    struct buffer damaged = {0};
    fill_hash(100);
    struct buffer whole = {0};
    buffer_append(&whole, key_state_value(&run.state));
    for (size_t at = 1; at < (size_t)2 * 64; at++) {
        buffer_clear(&damaged);
        buffer_append(&damaged,
                      bytes_slice(buffer_bytes(&whole), 0, at < 64 ? whole.size : at - 63));
        CHECK(damaged.size > 0);
        damaged.data[at % 64 % damaged.size] ^= at < 64 ? 0xff : 0;
        key_state_set_value(&run.state, buffer_bytes(&damaged));
        assert_int_equal(ASK("HGET", "k", "50")[0], '$');
        assert_int_equal(ASK("HGETALL", "k")[0], '*');
        assert_int_equal(ASK("HSET", "k", "50", "w")[0], ':');
    }
    buffer_deinit(&damaged);
    buffer_deinit(&whole);
}

static void add_drawn_command(struct prng *prng, enum value_type type) {
    enum { KINDS = 8, NAMES = 150 };
    static const char *const COMMANDS_OF[VALUE_TYPES][KINDS][2] = {
        [VALUE_HASH] = {{"HSET", "1"},
                        {"HSET", "22"},
                        {"HSETNX", "3"},
                        {"HINCRBY", "5"},
                        {"HDEL"},
                        {"HGET"},
                        {"HSTRLEN"},
                        {"HSCAN"}},
        [VALUE_SET] = {{"SADD"},
                       {"SADD", "x"},
                       {"SADD"},
                       {"SADD"},
                       {"SREM"},
                       {"SISMEMBER"},
                       {"SMISMEMBER", "7"},
                       {"SSCAN"}},
        [VALUE_ZSET] = {{"ZINCRBY", "a"},
                        {"ZRANGE", "200"},
                        {"ZCOUNT", "+inf"},
                        {"ZRANK"},
                        {"ZREM"},
                        {"ZSCORE"},
                        {"ZREMRANGEBYSCORE", "20"},
                        {"ZSCAN"}}};
    static const char *const RARE[][6] = {
        {"DEL", "k"},
        {"SET", "k", "text"},
        {"HSCAN", "k", "0", "MATCH", "1*"},
        {"EVAL", "redis.call('HSET', KEYS[1], 'x', 'kept') return 1", "1", "k"},
        {"EVAL", "redis.call('HSET', KEYS[1], 'y', 'dropped') error('no')", "1", "k"}};
    char name[24];
    uint64_t number = prng_below(prng, NAMES), rare = prng_below(prng, 1500);
    (void)snprintf(name, sizeof name, "%u", (unsigned)prng_below(prng, NAMES));
    const char *const *command = COMMANDS_OF[type][prng_below(prng, KINDS)];
    if (rare < 30)
        add_call(RARE[rare < 2 ? rare : 2 + rare % 3]);
    else if (type == VALUE_ZSET && rare % 2 == 0)
        add_numbered("ZADD", number, name);
    else
        add_numbered(command[0], number, command[1]);
}

static void append_answers(struct buffer *to) {
    assert_int_equal(run_update(UINT64_MAX), 0);
    buffer_append(to, bytes_slice(buffer_bytes(&answers), 1, answers.size - 1));
}

/* One by one and without an index, each command decodes and encodes the whole value. */
static void commands_answer_alike_alone_and_together_and_with_an_index(void **state) {
    (void)state;
    for (uint64_t seed = 0; seed < 30; seed++) {
        enum value_type type = (enum value_type)(VALUE_HASH + seed % 3);
        struct buffer all[3] = {{0}};
        for (uint32_t way = 0; way < 3; way++) {
            struct prng prng;
            prng_init(&prng, seed, 1);
            is_old_cluster = way == 0;
            run = (struct update_run){0};
            for (uint32_t i = 0; i < 600;) {
                begin_update();
                runner.terms.now = instant_after(runner.terms.now, duration_of_seconds(1));
                for (uint32_t end = i + (way == 2 ? 100 : 1); i < end; i++)
                    add_drawn_command(&prng, type);
                append_answers(&all[way]);
            }
            assert_true(bytes_equal(buffer_bytes(&all[0]), buffer_bytes(&all[way])));
        }
        for (uint32_t way = 0; way < 3; way++)
            buffer_deinit(&all[way]);
    }
}

static void a_transaction_does_not_run_without_a_command_that_the_cluster_lacks(void **state) {
    (void)state;
    allowed = CALL_MAY_READ | CALL_MAY_WRITE;
    begin_update();
    add_call(WORDS("HINCRBY", "k", "field", "1"));
    add_call(WORDS("SET", "k", "value"));
    assert_int_equal(run_update(UINT64_MAX), 0);
    assert_false(update_run_has_changed(&run) || run.state.exists);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(a_script_that_would_not_end_is_stopped_and_writes_nothing,
                                  tear_down),
        cmocka_unit_test_teardown(a_script_that_fails_writes_nothing, tear_down),
        cmocka_unit_test_teardown(a_script_reaches_nothing_outside_and_leaves_nothing_behind,
                                  tear_down),
        cmocka_unit_test_teardown(
            a_script_runs_alike_whether_compiled_before_and_wherever_its_heap_lies, tear_down),
        cmocka_unit_test_teardown(runaway_scripts_get_a_share_of_the_time_and_others_go_on,
                                  tear_down),
        cmocka_unit_test_teardown(a_collection_has_at_most_4096_fields_and_a_script_can_walk_them,
                                  tear_down),
        cmocka_unit_test_teardown(a_sorted_set_has_the_limit_of_a_hash_and_pays_for_its_lookups,
                                  tear_down),
        cmocka_unit_test_teardown(no_call_makes_a_value_beyond_the_limit, tear_down),
        cmocka_unit_test_teardown(every_member_is_popped_once_and_any_can_be_the_first, tear_down),
        cmocka_unit_test_teardown(answers_without_room_change_nothing_and_too_many_are_left_out,
                                  tear_down),
        cmocka_unit_test_teardown(any_bytes_as_a_call_or_as_a_collection_get_an_answer, tear_down),
        cmocka_unit_test_teardown(a_limit_ends_a_script_past_any_pcall, tear_down),
        cmocka_unit_test_teardown(a_refused_call_refuses_its_whole_transaction, tear_down),
        cmocka_unit_test_teardown(patterns_pay_for_the_bytes_that_they_try, tear_down),
        cmocka_unit_test_teardown(random_numbers_keep_their_range_and_a_seed_holds_for_one_run,
                                  tear_down),
        cmocka_unit_test_teardown(find_pays_only_up_to_its_match_and_answers_as_lua_does,
                                  tear_down),
        cmocka_unit_test_teardown(the_compiler_gets_no_endless_chain_of_jumps, tear_down),
        cmocka_unit_test_teardown(the_collector_never_runs, tear_down),
        cmocka_unit_test_teardown(a_read_decodes_one_block_and_a_transaction_encodes_once,
                                  tear_down),
        cmocka_unit_test_teardown(a_transaction_finds_the_members_of_a_sorted_set_without_a_walk,
                                  tear_down),
        cmocka_unit_test_teardown(an_index_waits_for_the_version_and_never_exceeds_the_limit,
                                  tear_down),
        cmocka_unit_test_teardown(a_damaged_index_gets_an_answer, tear_down),
        cmocka_unit_test_teardown(commands_answer_alike_alone_and_together_and_with_an_index,
                                  tear_down),
        cmocka_unit_test_teardown(
            a_transaction_does_not_run_without_a_command_that_the_cluster_lacks, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
