/* Says a command on a string in another way, with the same meaning and the same reply. So the
 * oracles judge scripts, hashes and sets without a model of them.
 *
 *     scripts   INCRBY k 5     EVAL "...redis.pcall(...)" 1 k INCRBY 5
 *     hashes    INCRBY k 5     HINCRBY k v 5         the key is a hash with the one field v
 *     sets      GET k          SRANDMEMBER k         the key is a set with one member
 *     sorted    GET k          ZRANDMEMBER k         likewise, and each write changes the score
 */
#include "harness/clients/simulated_client_internal.h"

#include "engine/redis/words.h"
#include "harness/clients/reply_reader.h"

/* A sum goes back as its digits: simulated_client_updates.c. */
static const char ON_STRING[] = "local reply = redis.pcall(ARGV[1], KEYS[1], unpack(ARGV, 2))\n"
                                "if type(reply) == 'number' and ARGV[1]:find('CR', 1, true) then\n"
                                "  return redis.call('GET', KEYS[1])\n"
                                "end\n"
                                "return reply";

/* What lock libraries send. */
static const char RELEASE[] = "local held = redis.pcall('GET', KEYS[1])\n"
                              "if type(held) == 'table' then return held end\n"
                              "if held ~= ARGV[2] then return 0 end\n"
                              "return redis.call('DEL', KEYS[1])";

#define IN_HASH                                                                                    \
    "local old = redis.call('HGET', KEYS[1], 'v')\n"                                               \
    "local function put(value) redis.call('HSET', KEYS[1], 'v', value) end\n"                      \
    "local function drop() return redis.call('HDEL', KEYS[1], 'v') end\n"

#define IN_SET                                                                                     \
    "local old = redis.call('SMEMBERS', KEYS[1])[1] or false\n"                                    \
    "local function put(value)\n"                                                                  \
    "  local is_new = redis.call('SADD', KEYS[1], value) == 1\n"                                   \
    "  if is_new and old then redis.call('SREM', KEYS[1], old) end\n"                              \
    "end\n"                                                                                        \
    "local function drop() return redis.call('SREM', KEYS[1], old) end\n"

/* The new member gets the higher score, and the old one is removed by its own. So a wrong score or
 * order loses the write. */
#define IN_SORTED_SET                                                                              \
    "local old, score = unpack(redis.call('ZRANGE', KEYS[1], 0, 0, 'WITHSCORES'))\n"               \
    "old, score = old or false, score or -1\n"                                                     \
    "local function put(value)\n"                                                                  \
    "  redis.call('ZADD', KEYS[1], 'GT', score + 0.3, value)\n"                                    \
    "  redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', score)\n"                                   \
    "end\n"                                                                                        \
    "local function drop() return redis.call('ZREM', KEYS[1], old) end\n"

/* Does to `old` what the string command in ARGV would do. */
#define AS_STRING                                                                                  \
    "local name, value, first, has = ARGV[1], ARGV[2], 3, {}\n"                                    \
    "if name == 'DELIFEQ' then return old == value and drop() or 0 end\n"                          \
    "if name == 'GETDEL' then return old and drop() and old end\n"                                 \
    "if name:find('CR', 1, true) then\n"                                                           \
    "  local text = old or '0'\n"                                                                  \
    "  if #text > 1 and text:sub(1, 1) == '0' then\n"                                              \
    "    return {err = 'ERR value is not an integer'}\n"                                           \
    "  end\n"                                                                                      \
    "  local low = text:sub(-14) + (value or 1) * (name:sub(1, 1) == 'D' and -1 or 1)\n"           \
    "  local carry = #text > 14 and math.floor(low / 1e14) or 0\n"                                 \
    "  local high = #text > 14 and text:sub(1, -15) + carry or 0\n"                                \
    "  low = low - carry * 1e14\n"                                                                 \
    "  text = high > 0 and ('%.0f%014.0f'):format(high, low) or ('%.0f'):format(low)\n"            \
    "  put(text)\n"                                                                                \
    "  return text\n"                                                                              \
    "end\n"                                                                                        \
    "if name == 'SETEX' then value, first, has.EX = ARGV[3], 4, ARGV[2] end\n"                     \
    "if name == 'PSETEX' then value, first, has.PX = ARGV[3], 4, ARGV[2] end\n"                    \
    "if name == 'GETEX' then value, first, has.XX = nil, 2, true end\n"                            \
    "for i = first, #ARGV do has[ARGV[i]] = ARGV[i + 1] or true end\n"                             \
    "local is_done = not (old and (has.NX or name == 'SETNX')) and not (has.XX and not old)\n"     \
    "  and not (has.IFEQ and has.IFEQ ~= old)\n"                                                   \
    "if is_done then\n"                                                                            \
    "  if value then put(value) end\n"                                                             \
    "  if has.EX then redis.call('EXPIRE', KEYS[1], has.EX)\n"                                     \
    "  elseif has.PX then redis.call('PEXPIRE', KEYS[1], has.PX)\n"                                \
    "  elseif has.EXAT then redis.call('EXPIREAT', KEYS[1], has.EXAT)\n"                           \
    "  elseif has.PXAT then redis.call('PEXPIREAT', KEYS[1], has.PXAT)\n"                          \
    "  elseif has.PERSIST or (value and not has.KEEPTTL) then\n"                                   \
    "    redis.call('PERSIST', KEYS[1])\n"                                                         \
    "  end\n"                                                                                      \
    "end\n"                                                                                        \
    "if has.GET or name == 'GETSET' or name == 'GETEX' then return old end\n"                      \
    "return is_done and redis.status_reply('OK')"

struct spelled {
    struct bytes words[CLIENT_WORDS_MAX + 3];
    uint32_t count;
};

static void add(struct spelled *spelled, const char *word) {
    spelled->words[spelled->count++] = bytes_of_text(word);
}

static void add_all(struct spelled *spelled, const struct bytes *words, uint32_t count) {
    for (uint32_t i = 0; i < count; i++)
        spelled->words[spelled->count++] = words[i];
}

/* The command's name and arguments become the script's arguments. */
static struct spelled as_script(const char *eval, const char *script, struct words words) {
    struct spelled spelled = {0};
    add(&spelled, eval);
    add(&spelled, script);
    add(&spelled, "1");
    add_all(&spelled, &words.items[1], 1);
    add_all(&spelled, &words.items[0], 1);
    add_all(&spelled, &words.items[2], words.count - 2);
    return spelled;
}

/* `field` may be null. The first `kept` arguments of the command follow it. */
static struct spelled as_command(const char *name, struct words words, const char *field,
                                 uint32_t kept) {
    struct spelled spelled = {0};
    add(&spelled, name);
    add_all(&spelled, &words.items[1], 1);
    if (field != NULL)
        add(&spelled, field);
    add_all(&spelled, &words.items[2], kept);
    return spelled;
}

static bool is(struct words words, const char *name) {
    return command_word_is(words.items[0], name);
}

static bool is_among(struct words words, const char *const *names) {
    while (*names != NULL && !is(words, *names))
        names++;
    return *names != NULL;
}

/* The others work on a key of any type. */
static bool needs_string(struct words words) {
    return is_among(words,
                    (const char *[]){"SET", "SETEX", "PSETEX", "SETNX", "GETSET", "GETDEL", "GETEX",
                                     "DELIFEQ", "INCR", "INCRBY", "DECR", "DECRBY", NULL});
}

/* These give no words for a command that stays as it is. */

static struct spelled for_hash(struct words words) {
    if (is(words, "GET") || is(words, "DEL"))
        return as_command(is(words, "GET") ? "HGET" : "HDEL", words, "v", 0);
    if (is(words, "INCRBY") || is(words, "SETNX"))
        return as_command(is(words, "INCRBY") ? "HINCRBY" : "HSETNX", words, "v", 1);
    if (is(words, "SET") && words.count == 4 && command_word_is(words.items[3], "KEEPTTL"))
        return as_command("HMSET", words, "v", 1);
    return needs_string(words) ? as_script("EVAL", IN_HASH AS_STRING, words) : (struct spelled){0};
}

static struct spelled for_set(struct words words) {
    if (is(words, "GET") || is(words, "GETDEL"))
        return as_command(is(words, "GET") ? "SRANDMEMBER" : "SPOP", words, NULL, 0);
    return needs_string(words) ? as_script("EVAL", IN_SET AS_STRING, words) : (struct spelled){0};
}

static struct spelled for_sorted_set(struct words words) {
    if (is(words, "GET"))
        return as_command("ZRANDMEMBER", words, NULL, 0);
    if (is(words, "DEL")) {
        struct spelled spelled = as_command("ZREMRANGEBYRANK", words, "0", 0);
        add(&spelled, "-1");
        return spelled;
    }
    return needs_string(words) ? as_script("EVAL", IN_SORTED_SET AS_STRING, words)
                               : (struct spelled){0};
}

/* As a script, a plain SET or DEL would be an update, and promise something else. */
static struct spelled for_script(const struct client *client, struct words words) {
    if (is_among(words, (const char *[]){"DGET", "DSET", "DDEL", "WATCH", NULL}))
        return (struct spelled){0};
    if (client->phase == CLIENT_READING)
        return as_script("EVAL_RO", ON_STRING, words);
    bool is_second = client->second_write != 0 && (is(words, "INCR") || is(words, "INCRBY"));
    uint32_t id = is_second ? client->second_write : client->write;
    const struct write_record *write = &client->history->writes[id];
    bool is_plain = !action_is(write->action, ACTION_ADDS | ACTION_DATES | ACTION_CONDITIONAL);
    /* Every other increment stays plain, so that scripts meet increments that take no ballot. */
    is_plain |= (write->action == ACTION_INCR || write->action == ACTION_DECR) && id % 2 == 0;
    if (!write->is_update ||
        (is_plain && !scenario_is_always_linearizable(client->history->scenario, words.items[1])))
        return (struct spelled){0};
    return as_script("EVAL", is(words, "DELIFEQ") ? RELEASE : ON_STRING, words);
}

void client_respell(struct client *client, const struct bytes *words, uint32_t count) {
    struct buffer key = {0};
    full_key_append((struct key_name){words[1], history_key_database(client->history, client->key)},
                    &key);
    enum spelling spelling = scenario_spelling_of(client->history->scenario, buffer_bytes(&key));
    buffer_deinit(&key);
    struct words given = {words, count};
    if (spelling == SPELLING_COMMANDS) {
        reply_put_command(&client->command, words, count);
        return;
    }
    struct spelled spelled = spelling == SPELLING_HASHES        ? for_hash(given)
                             : spelling == SPELLING_SETS        ? for_set(given)
                             : spelling == SPELLING_SORTED_SETS ? for_sorted_set(given)
                                                                : for_script(client, given);
    reply_put_command(&client->command, spelled.count > 0 ? spelled.words : words,
                      spelled.count > 0 ? spelled.count : count);
}
