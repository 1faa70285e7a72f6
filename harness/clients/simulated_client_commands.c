/* The words of the commands that read or write one key. A transaction is sent at once.
 * simulated_client_spelling.c may then say the same with a script, a hash or a set. */
#include "harness/clients/simulated_client_internal.h"

#include "engine/base/text.h"
#include "harness/clients/reply_reader.h"
#include "harness/judge/record/written_value.h"

enum { MILLISECONDS_PER_SECOND = 1000 };

/* Its words lie one behind the other in client->scratch. */
struct command {
    struct client *client;
    size_t ends[CLIENT_WORDS_MAX];
    uint32_t count;
};

static void end_word(struct command *command) {
    command->ends[command->count++] = command->client->scratch.size;
}

static void add_word(struct command *command, const char *word) {
    text_append(&command->client->scratch, word);
    end_word(command);
}

static void add_number(struct command *command, int64_t number) {
    text_append_i64(&command->client->scratch, number);
    end_word(command);
}

static void add_quorum(struct command *command, const char *name, uint8_t copies) {
    if (copies == 0)
        return;
    add_word(command, name);
    add_number(command, copies);
}

static struct command begin_command(struct client *client, const char *name, uint32_t key) {
    struct command command = {.client = client};
    buffer_clear(&client->scratch);
    add_word(&command, name);
    (void)history_key_name(client->history, key, &client->scratch);
    end_word(&command);
    return command;
}

static void end_command(const struct command *command) {
    struct client *client = command->client;
    struct bytes words[CLIENT_WORDS_MAX];
    for (uint32_t i = 0; i < command->count; i++) {
        size_t begin = i == 0 ? 0 : command->ends[i - 1];
        words[i] = bytes_slice(buffer_bytes(&client->scratch), begin, command->ends[i] - begin);
    }
    client_respell(client, words, command->count);
    client->replies_due++;
}

static void put_keyless(struct client *client, const char *name) {
    struct bytes word = bytes_of_text(name);
    reply_put_command(&client->command, &word, 1);
    client->replies_due++;
}

/* The first goes alone, and the second shares its update with the client's command if both take a
 * ballot, or neither does. They change nothing, because nobody writes the value that they expect,
 * or a deadline as late as theirs. */
static void put_idle_writes(struct client *client, bool is_conditional) {
    enum { IDLE_WRITES = 2 };
    bool has_ballots = client->history->keys[client->key].has_ballots;
    buffer_clear(&client->scratch);
    history_full_key(client->history, client->key, &client->scratch);
    if (has_ballots &&
        !scenario_is_always_linearizable(client->history->scenario, buffer_bytes(&client->scratch)))
        return;
    buffer_clear(&client->scratch);
    (void)history_key_name(client->history, client->key, &client->scratch);
    struct bytes key = buffer_bytes(&client->scratch);
    struct bytes compares[] = {bytes_of_text("DELIFEQ"), key, bytes_of_text("none")};
    struct bytes dates[] = {bytes_of_text("PEXPIREAT"), key, bytes_of_text("9000000000000000000"),
                            bytes_of_text("XX"), bytes_of_text("LT")};
    for (uint32_t i = 0; i < IDLE_WRITES; i++) {
        if (has_ballots || is_conditional)
            reply_put_command(&client->command, compares, sizeof compares / sizeof compares[0]);
        else
            reply_put_command(&client->command, dates, sizeof dates / sizeof dates[0]);
    }
    client->links[client->node].replies_to_skip = IDLE_WRITES;
}

void client_spell_read(struct client *client) {
    const char *name = client->action == ACTION_PTTL ? ttl_spelling_of(client->read.ttl_form)->ask
                       : client->read.one_winner     ? "GET"
                                                     : "DGET";
    buffer_clear(&client->command);
    client->replies_due = 0;
    if (client->group->is_pipelined &&
        (client->action == ACTION_GET || client->action == ACTION_PTTL))
        put_idle_writes(client, false);
    if (client->action == ACTION_WATCH) {
        struct command watch = begin_command(client, "WATCH", client->key);
        end_command(&watch);
    }
    struct command command = begin_command(client, name, client->key);
    if (!client_reads_plainly(client)) {
        add_quorum(&command, "R", client->group->r);
        add_quorum(&command, "PR", client->group->pr);
    }
    end_command(&command);
}

/* --- writes ----------------------------------------------------------------------------------- */

static void add_time(struct command *command, const struct write_record *write,
                     const struct ttl_spelling *spelling) {
    uint64_t milliseconds = spelling->is_absolute ? write->deadline : write->ttl;
    add_number(command, (int64_t)(milliseconds / spelling->milliseconds));
}

static void add_time_option(struct command *command, const struct write_record *write) {
    if (write->ttl == 0)
        return;
    add_word(command, ttl_spelling_of(write->ttl_form)->option);
    add_time(command, write, ttl_spelling_of(write->ttl_form));
}

void client_append_text(struct client *client, uint32_t id, uint32_t size) {
    if (client->group->has_random_values)
        written_value_encode_random(id, client->key, size, &client->scratch);
    else
        written_value_encode(id, client->key, size, &client->scratch);
    if (client->setup->log != NULL)
        client->setup->log->operations[client->logged].value_size = size;
}

static void add_value(struct command *command, uint32_t id) {
    struct client *client = command->client;
    size_t from = client->scratch.size;
    if (action_is(client->history->writes[id].action, ACTION_NUMBER)) {
        written_number_encode(id, &client->scratch);
    } else {
        client_append_text(client, id, client_draw_value_size(client));
    }
    if (client->group->application == APPLICATION_LOCK &&
        client->history->writes[id].action == ACTION_SETNX) {
        buffer_clear(&client->value);
        buffer_append(&client->value, bytes_slice(buffer_bytes(&client->scratch), from,
                                                  client->scratch.size - from));
        client->shown = (struct shown){.exists = true, .write = id};
    }
    end_word(command);
}

/* Of an absent key, a value that nobody writes. */
static void add_expected(struct command *command) {
    struct client *client = command->client;
    buffer_append(&client->scratch,
                  client->shown.exists ? buffer_bytes(&client->value) : bytes_of_text("none"));
    end_word(command);
}

static void put_causal(struct client *client, uint32_t id) {
    const struct write_record *write = &client->history->writes[id];
    struct command command = begin_command(client, action_command(write->action), write->key);
    buffer_append(&client->scratch, buffer_bytes(&client->context));
    end_word(&command);
    if (!write->deletes)
        add_value(&command, id);
    add_quorum(&command, "W", client->group->w);
    add_quorum(&command, "DW", client->group->dw);
    add_quorum(&command, "PW", client->group->pw);
    add_time_option(&command, write);
    end_command(&command);
}

/* SETNX and GETSET take no time, and SETEX and PSETEX no other option. */
static void put_set(struct client *client, uint32_t id) {
    static const char *const OPTIONS[ACTION_COUNT] = {[ACTION_SETNX] = "NX",
                                                      [ACTION_SETXX] = "XX",
                                                      [ACTION_GETSET] = "GET",
                                                      [ACTION_KEEPTTL] = "KEEPTTL",
                                                      [ACTION_CAS] = "IFEQ"};
    static const char *const OWN[ACTION_COUNT] = {[ACTION_SETNX] = "SETNX",
                                                  [ACTION_GETSET] = "GETSET"};
    const struct write_record *write = &client->history->writes[id];
    const struct ttl_spelling *spelling = ttl_spelling_of(write->ttl_form);
    const char *option = OPTIONS[write->action];
    const char *own = write->ttl == 0 ? OWN[write->action] : option == NULL ? spelling->set : NULL;
    struct command command = begin_command(client, own != NULL ? own : "SET", write->key);
    if (own != NULL && write->ttl != 0)
        add_time(&command, write, spelling);
    add_value(&command, id);
    if (own == NULL && option != NULL)
        add_word(&command, option);
    if (write->action == ACTION_CAS)
        add_expected(&command);
    if (own == NULL)
        add_time_option(&command, write);
    end_command(&command);
}

static void put_increment(struct client *client, const struct write_record *write) {
    static const char *const NAMES[2][2] = {{"INCRBY", "INCR"}, {"DECRBY", "DECR"}};
    bool is_down = write->action == ACTION_DECR;
    int64_t by = is_down ? -write->amount : write->amount;
    struct command command = begin_command(client, NAMES[is_down][by == 1], write->key);
    if (by != 1)
        add_number(&command, by);
    end_command(&command);
}

static void put_expire(struct client *client, const struct write_record *write) {
    bool has_seconds = write->ttl_form == TTL_PX && write->ttl % MILLISECONDS_PER_SECOND == 0;
    const struct ttl_spelling *spelling = ttl_spelling_of(has_seconds ? TTL_EX : write->ttl_form);
    struct command command = begin_command(client, spelling->expire, write->key);
    add_time(&command, write, spelling);
    if (write->expire_if != EXPIRE_ALWAYS)
        add_word(&command, expire_if_option(write->expire_if));
    end_command(&command);
}

static void put_getex(struct client *client, const struct write_record *write) {
    struct command command = begin_command(client, "GETEX", write->key);
    if (write->action == ACTION_GETPERSIST)
        add_word(&command, "PERSIST");
    add_time_option(&command, write);
    end_command(&command);
}

static void put_write(struct client *client, uint32_t id) {
    const struct write_record *write = &client->history->writes[id];
    enum client_action action = write->action;
    if (client_writes_causally(action)) {
        put_causal(client, id);
    } else if (action_is(action, ACTION_VALUE)) {
        put_set(client, id);
    } else if (action == ACTION_GETEX || action == ACTION_GETPERSIST) {
        put_getex(client, write);
    } else if (action_is(action, ACTION_ADDS | ACTION_EXPIRE_IF)) {
        if (action_is(action, ACTION_ADDS))
            put_increment(client, write);
        if (action_is(action, ACTION_EXPIRE_IF))
            put_expire(client, write);
    } else {
        struct command command = begin_command(client, action_command(action), write->key);
        if (action == ACTION_DELIFEQ)
            add_expected(&command);
        end_command(&command);
    }
}

void client_spell_write(struct client *client) {
    client->replies_due = 0;
    buffer_clear(&client->command);
    if (client->group->is_pipelined)
        put_idle_writes(client, action_is(client->action, ACTION_CONDITIONAL));
    if (client_is_in_transaction(client))
        put_keyless(client, "MULTI");
    put_write(client, client->write);
    if (client->second_write != 0)
        put_write(client, client->second_write);
    if (client_is_in_transaction(client))
        put_keyless(client, "EXEC");
}
