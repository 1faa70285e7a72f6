#include "harness/programs/program_probe.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "harness/programs/key_contents.h"
#include "harness/programs/programs_internal.h"
#include "harness/programs/reply_text.h"
#include "harness/programs/stale_reply.h"
#include "server/text/quoting.h"

#include <ctype.h>
#include <fnmatch.h>
#include <stdio.h>

enum {
    THOUSAND = 1000,
    MILLION = 1000000,
    REFUSALS_MAX = 100,
    LACKS_MAX = 1000,
    RESULT_USE_COMMANDS = 8,
    KEY_BYTES_TOLD = 80
};

void probe_deinit(struct fault_injection *probe) {
    struct probed_key *key;
    uint32_t *count;
    uint64_t id;
    for (size_t at = 0; (key = id_map_next(&probe->keys, &at, &id)) != NULL;) {
        buffer_deinit(&key->name);
        buffer_deinit(&key->value);
        buffer_deinit(&key->former_value);
        memory_release(key);
    }
    for (size_t at = 0; (count = id_map_next(&probe->counts, &at, &id)) != NULL;)
        memory_release(count);
    arena_deinit(&probe->changes);
    id_map_deinit(&probe->keys);
    id_map_deinit(&probe->counts);
    id_map_deinit(&probe->targets);
    LIST_DEINIT(&probe->tests);
    LIST_DEINIT(&probe->accesses);
    LIST_DEINIT(&probe->refusals);
}

struct key_access *probe_target_of(const struct fault_injection *probe,
                                   const struct sent_command *sent) {
    for (uint32_t i = 0; i < sent->access_count; i++) {
        struct key_access *access = &probe->accesses.items[sent->first_access + i];
        if (id_map_get(&probe->targets, access->place) != NULL)
            return access;
    }
    return NULL;
}

const struct key_access *probe_find(const struct fault_injection *probe, uint64_t place) {
    for (uint32_t i = 0; i < probe->accesses.count; i++) {
        if (probe->accesses.items[i].place == place)
            return &probe->accesses.items[i];
    }
    return NULL;
}

void probe_follow_tests(struct programs *programs) {
    struct fault_injection *probe = programs->options.probe;
    if (probe == NULL || probe->is_stopped)
        return;
    test_timeline_read(&probe->tests);
    probe->is_stopped = probe->stops_if_refused && probe->lacks >= LACKS_MAX;
    probe->is_stopped |= test_pace_follow(&probe->pace, &probe->tests);
    for (uint32_t i = probe->open_test; i < probe->tests.count; i++) {
        probe->open_test = i;
        const struct test_section *test = &probe->tests.items[i];
        probe->is_stopped |= test->id == probe->last_test && test->result != TEST_UNFINISHED;
        probe->is_stopped |= probe->last_test != 0 && test->result == TEST_FAILED &&
                             !failed_tests_has(probe->excluded, &test->test);
        probe->is_stopped |=
            probe->stops_if_refused && test->has_refusal && test->result == TEST_FAILED;
    }
    if (probe->is_stopped)
        probe->ends_at = programs_now(programs);
}

/* No inspection is answered with what looks like a message or a confirmation. */
static struct bytes take_own_reply(struct reader *input, struct buffer *pushes) {
    struct bytes reply = reply_take(input);
    for (; !input->failed && reply_push_kind(reply) != PUSH_NONE; reply = reply_take(input))
        buffer_append(pushes, reply);
    return reply;
}

bool probe_sort_replies(const struct program_connection *connection, struct reader *input,
                        struct buffer *replies, struct buffer *pushes) {
    const struct sent_command *sent = connection->first;
    struct reader left = *input;
    buffer_append(replies, reply_take(&left));
    if (sent->tracking_commands > 0)
        (void)take_own_reply(&left, pushes);
    for (uint32_t i = 0; (sent->flags & COMMAND_WRITES) && i < sent->access_count && !left.failed;
         i++)
        buffer_append(replies, take_own_reply(&left, pushes));
    for (uint32_t i = 0; i < sent->tracking_commands; i++)
        (void)take_own_reply(&left, pushes);
    if (!left.failed)
        *input = left;
    return !left.failed;
}

static struct key_content unless_expired(struct key_content state, uint64_t now) {
    return state.deadline != 0 && state.deadline <= now / MILLION ? (struct key_content){0} : state;
}

/* The reply is [deadline, [context, value...]]. */
static bool take_inspection(const struct programs *all, struct bytes reply,
                            struct probed_key *key) {
    struct reply_reader reader = {.bytes = reply};
    struct reply parts[4], value;
    for (int i = 0; i < 4; i++) {
        if (reply_next(&reader, &parts[i]) != REPLY_WHOLE)
            return false;
    }
    int64_t deadline = parts[1].integer - (int64_t)all->scenario->world.epoch.milliseconds;
    struct bytes shown = bytes_slice(reply, reader.at, reply.size - reader.at);
    struct contents_summary summary = contents_summarize(shown);
    struct key_content state = {.value = summary.hash, .size = summary.size};
    if (parts[1].integer > 0)
        state.deadline = deadline > 0 ? (uint64_t)deadline : 1;
    struct buffer spare = key->former_value;
    key->former = key->state;
    key->former_value = key->value;
    key->state = state;
    key->value = spare;
    buffer_clear(&key->value);
    bool is_string = reply_next(&reader, &value) == REPLY_WHOLE && value.kind == REPLY_BULK;
    key->holds_token = false;
    for (size_t i = 0; is_string && i < value.text.size && !key->holds_token; i++)
        key->holds_token = isalpha(value.text.data[i]) != 0;
    if (all->options.probe->describes_changes)
        buffer_append(&key->value, shown);
    return true;
}

/* A TTL that is only set again moves by the time between two attempts, which is no news. */
static bool changes_lifetime(const struct key_access *access) {
    uint64_t before = access->before.deadline, after = access->after.deadline;
    return (before > after ? before - after : after - before) > THOUSAND;
}

static void append_lifetime(const struct key_access *access, uint64_t deadline, struct buffer *to) {
    uint64_t now_milliseconds = access->answered_at / MILLION;
    if (deadline == 0)
        text_append(to, "no TTL");
    else
        append_format(to, "a TTL of %.0f s", (double)(deadline - now_milliseconds) / THOUSAND);
}

static const char *describe_change(struct fault_injection *probe, const struct key_access *access,
                                   const struct probed_key *key) {
    struct buffer text = {0};
    bool keeps_value = access->before.value == access->after.value;
    if (!probe->describes_changes || (keeps_value && !changes_lifetime(access)))
        return NULL;
    text_append_quoted(&text, key->name.size > 0 ? buffer_bytes(&key->name) : bytes_of_text("*"),
                       KEY_BYTES_TOLD);
    text_append(&text, " ");
    if (keeps_value) {
        text_append(&text, "has ");
        append_lifetime(access, access->after.deadline, &text);
        text_append(&text, " in place of ");
        append_lifetime(access, access->before.deadline, &text);
    } else {
        contents_append_change(access->before.value != 0 ? buffer_bytes(&key->former_value)
                                                         : (struct bytes){0},
                               buffer_bytes(&key->value), &text);
    }
    buffer_put_u8(&text, 0);
    struct bytes kept = arena_copy(&probe->changes, buffer_bytes(&text));
    buffer_deinit(&text);
    return (const char *)kept.data;
}

/* Returns no bytes if the reply has no bulk string. */
static struct bytes first_string(struct bytes reply) {
    struct reader left = reader_of(reply);
    for (struct reply_part part; left.left > 0 && reply_take_part(&left, &part) == REPLY_WHOLE;) {
        if (part.is_bulk && !part.is_null)
            return part.text;
    }
    return (struct bytes){0};
}

static void note_flush(struct fault_injection *probe, const struct program_connection *connection) {
    const bool *places = connection->first->places;
    struct probed_key *key;
    uint64_t id;
    if (!places[PLACE_OF_FLUSHALL] && !places[PLACE_OF_FLUSHDB])
        return;
    probe->flushes_in_tests |= test_timeline_is_in_test(&probe->tests);
    for (size_t at = 0; (key = id_map_next(&probe->keys, &at, &id)) != NULL;) {
        if (places[PLACE_OF_FLUSHALL] || key->database == connection->database)
            key->state = key->former = (struct key_content){0};
    }
}

/* Clients try these when they connect, and ignore the errors. */
static bool is_optional(const char *command) {
    return fnmatch("CLIENT @(SETINFO|MAINT_NOTIFICATIONS) *", command,
                   FNM_EXTMATCH | FNM_CASEFOLD) == 0;
}

static void note_refusal(struct programs *all, const struct sent_command *sent,
                         struct bytes reply) {
    struct fault_injection *probe = all->options.probe;
    const char *text = all->log.events.items[sent->event - 1].text;
    struct buffer line = {0};
    if (bytes_start_with(reply, bytes_of_text("-NOSCRIPT")) ||
        bytes_start_with(reply, bytes_of_text("-WRONGTYPE")) || is_optional(text))
        return;
    uint32_t test = test_timeline_place_command(&probe->tests);
    probe->tests.items[test].has_refusal = true;
    probe->lacks +=
        all->server == NULL && (sent->command == NULL || !command_is_offered(sent->command));
    buffer_append(&line, bytes_of(text, strcspn(text, " ")));
    text_append(&line, ": ");
    buffer_append(&line, bytes_slice(reply, 1, reply.size - strlen("-\r\n")));
    if (probe->refusals.count < REFUSALS_MAX)
        failed_tests_add(&probe->refusals, buffer_bytes(&line), (struct bytes){0});
    buffer_deinit(&line);
}

/* The server serves a blocked client before any inspection, so neither the push nor the pop would
 * seem to have changed the key. */
static void note_handover(struct fault_injection *probe, struct key_access *pop,
                          struct bytes reply) {
    struct key_access *push = NULL;
    if (reply.data[0] == '_' || reply.data[1] == '-' || pop->is_error || pop->after.value != 0)
        return;
    for (struct key_access *at = pop; at->next != 0;) {
        at = &probe->accesses.items[at->next];
        if (at->writes && strcmp(at->name, pop->name) != 0)
            push = at;
    }
    if (push != NULL)
        push->is_handed_over = pop->is_handed_over = true;
}

/* A script that ends with an error keeps what it has written until then. */
static void note_partial_script(struct fault_injection *probe, const struct sent_command *sent,
                                struct bytes reply) {
    if (sent->access_count == 0 || !(sent->command->flags & COMMAND_SCRIPT) ||
        bytes_start_with(reply, bytes_of_text("-NOSCRIPT")))
        return;
    struct key_access *first = &probe->accesses.items[sent->first_access];
    bool has_written = false;
    for (uint32_t i = 0; i < sent->access_count; i++)
        has_written |= memcmp(&first[i].before, &first[i].after, sizeof first->after) != 0;
    for (uint32_t i = 0; i < sent->access_count; i++)
        first[i].is_error = !has_written;
}

static void note_increment(struct fault_injection *probe, const struct sent_command *sent,
                           struct bytes reply) {
    if (sent->access_count == 1 && reply.data[0] == ':' &&
        strstr(sent->command->name, "INCR") != NULL &&
        text_parse_u64(bytes_slice(reply, 1, reply.size - strlen(":\r\n")),
                       &probe->increment.result)) {
        probe->increment.access = sent->first_access;
        probe->increment.commands_left = RESULT_USE_COMMANDS;
    }
}

static void make_stale(const struct programs *all, const struct program_connection *connection,
                       struct buffer *reply) {
    const struct fault_injection *probe = all->options.probe;
    const struct key_access *access = probe_target_of(probe, connection->first);
    const struct probed_key *key = id_map_get(&probe->keys, access->key);
    struct key_content former = unless_expired(key->former, access->answered_at);
    struct stale_read read = {.command = connection->first->command,
                              .key_index = (uint32_t)(access - probe->accesses.items) -
                                           connection->first->first_access,
                              .speaks_resp3 = connection->speaks_resp3,
                              .existed = former.value != 0,
                              .exists = access->after.value != 0,
                              .value = first_string(buffer_bytes(&key->former_value)),
                              .milliseconds_left = -1};
    struct buffer stale = {0};
    if (former.deadline != 0)
        read.milliseconds_left = (int64_t)(former.deadline - access->answered_at / MILLION);
    stale_reply_append(&read, buffer_bytes(reply), &stale);
    buffer_deinit(reply);
    *reply = stale;
}

static const char *hit(struct program_client *client, const struct program_connection *connection,
                       struct buffer *reply) {
    struct fault_injection *probe = client->all->options.probe;
    bool is_hit = !probe->accesses.items[connection->first->first_access].is_error;
    for (uint32_t i = 0; i < connection->first->access_count; i++) {
        struct key_access *access = &probe->accesses.items[connection->first->first_access + i];
        access->is_hit = is_hit;
        if (probe->fault == PROBE_LOSE_REQUEST) /* Any difference is the work of other commands. */
            access->before = access->after;
    }
    client->all->has_met_fault = true;
    switch (probe->fault) {
    case PROBE_LOSE_REQUEST:
        buffer_clear(reply);
        return "the request is lost";
    case PROBE_LOSE_REPLY:
        return "its reply is lost, which was ";
    case PROBE_KILL:
        client->must_die = true;
        probe->ends_at = programs_now(client->all);
        return "the program is killed before it reads ";
    case PROBE_PAUSE:
        program_pause(client, true);
        client->resumes_at = programs_now(client->all) + probe->pause;
        break;
    case PROBE_STALE:
        if (is_hit)
            make_stale(client->all, connection, reply);
        break;
    case PROBE_NONE:
        break;
    }
    return NULL;
}

const char *probe_reply(struct program_client *client, const struct program_connection *connection,
                        struct reader *input, struct buffer *reply) {
    struct programs *all = client->all;
    struct fault_injection *probe = all->options.probe;
    const struct sent_command *sent = connection->first;
    uint64_t now = programs_now(all);
    buffer_append(reply, reply_take(input));
    bool is_error = reply->data[0] == '-';
    bool returns_data = first_string(buffer_bytes(reply)).size > 0;
    if (is_error)
        note_refusal(all, sent, buffer_bytes(reply));
    else
        note_flush(probe, connection);
    for (uint32_t i = 0; i < sent->access_count; i++) {
        struct key_access *access = &probe->accesses.items[sent->first_access + i];
        struct probed_key *key = id_map_get(&probe->keys, access->key);
        access->answered_at = now;
        access->is_error = is_error;
        access->before = unless_expired(key->state, now);
        access->is_known = !access->writes || take_inspection(all, reply_take(input), key);
        access->after = unless_expired(key->state, now);
        access->holds_token = key->holds_token;
        access->reply = hash64(buffer_bytes(reply));
        access->returns_data = returns_data;
        access->change = describe_change(probe, access, key);
        if (all->server != NULL && access->writes && sent->at > all->server->scripts_flushed_at)
            all->server->has_inspection_script = access->is_known;
        access->may_be_stale &= memcmp(&key->former, &key->state, sizeof key->state) != 0;
        if (all->server != NULL && server_command_blocks(sent->command))
            note_handover(probe, access, buffer_bytes(reply));
    }
    if (is_error)
        note_partial_script(probe, sent, buffer_bytes(reply));
    note_increment(probe, sent, buffer_bytes(reply));
    return probe_target_of(probe, sent) != NULL ? hit(client, connection, reply) : NULL;
}
