/* MGET and MSET of the drawn key and those that follow it in the group. No guarantee spans keys, so
 * the history gets a GET or SET of each, which lasts as long as the command. */
#include "harness/clients/simulated_client_internal.h"

#include "engine/redis/resp.h"
#include "harness/clients/reply_reader.h"
#include "harness/judge/oracles/reachable_quorum.h"

uint32_t client_count_keys(const struct client *client) {
    bool has_ttl = client->written != NULL && client->written->ttl != 0;
    if (client->action == ACTION_SET && !has_ttl)
        return client->group->keys_per_set;
    return client->action == ACTION_GET ? client->group->keys_per_get : 1;
}

/* With a size of 0 the part is a read. */
static void begin_part(struct client *client, struct command_part *part, uint32_t size) {
    client->key = part->key;
    buffer_clear(&client->scratch);
    (void)history_key_name(client->history, part->key, &client->scratch);
    resp_put_bulk(&client->command, buffer_bytes(&client->scratch));
    if (size == 0) {
        client->phase = CLIENT_READING;
        client_begin_read(client);
        part->read = client->read;
        return;
    }
    part->write = client_begin_write(client, ACTION_SET, part->key);
    buffer_clear(&client->scratch);
    client_append_text(client, part->write, size);
    resp_put_bulk(&client->command, buffer_bytes(&client->scratch));
}

bool client_send_many(struct client *client, struct effects *effects) {
    uint32_t count = client_count_keys(client);
    uint32_t first = client->history->group_key_first[client->setup->group_index];
    if (count <= 1)
        return false;
    bool writes = client->action == ACTION_SET;
    uint32_t size = writes ? client_draw_value_size(client) : 0;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t key = first + (client->key - first + i) % client->group->keys;
        *LIST_ADD(&client->parts) = (struct command_part){.key = key};
        client_use_key(client, key);
    }
    buffer_clear(&client->command);
    resp_put_array(&client->command, 1 + (writes ? 2 * count : count));
    resp_put_text(&client->command, writes ? "MSET" : "MGET");
    for (uint32_t i = 0; i < count; i++)
        begin_part(client, &client->parts.items[i], size);
    client_send_command(client, effects);
    return true;
}

static void turn_to(struct client *client, const struct command_part *part) {
    client->key = part->key;
    client->write = part->write;
    client->read = part->read;
    client->replies_due = 1;
}

/* One key without its quorum fails the whole command. */
static bool may_fail(struct client *client) {
    for (uint32_t i = 0; i < client->parts.count; i++) {
        const struct command_part *part = &client->parts.items[i];
        uint64_t begun =
            part->write != 0 ? client->history->writes[part->write].begun : part->read.begun;
        turn_to(client, part);
        struct ended_request request =
            client_describe_end(client, begun, part->write, REQUEST_END_ERROR, (struct bytes){0});
        if (quorum_reach_of(client->history, &request, client_now(client)) != REACH_CERTAIN)
            return true;
    }
    return false;
}

/* Each key gets its element of an array, or else the whole reply. */
static void split_reply(struct client *client, struct bytes reply, struct bytes *elements) {
    struct reply_reader reader = {.bytes = reply};
    struct reply head;
    bool is_array = reply_next(&reader, &head) == REPLY_WHOLE && head.kind == REPLY_ARRAY &&
                    head.integer == client->parts.count;
    if (!is_array && client->action == ACTION_GET && reply.data[0] != '-')
        history_fail(client->history, VIOLATION(ORACLE_PHANTOM_VALUES, client_now(client)),
                     "an MGET was not answered with one value for each key");
    for (uint32_t i = 0; i < client->parts.count; i++) {
        elements[i] = is_array ? bytes_slice(reply, reader.at, reply.size - reader.at) : reply;
        (void)reply_is_complete(elements[i], &elements[i].size);
        reader.at += elements[i].size;
    }
}

/* The log of operations ends the later parts first. Without replies, the client has given up. */
static bool end_parts(struct client *client, const struct bytes *replies) {
    uint32_t count = client->parts.count;
    bool has_failed = false;
    client->is_excused = (replies == NULL || replies[0].data[0] == '-') && may_fail(client);
    client->parts.count = 0;
    while (count-- > 0) {
        bool failed = true;
        turn_to(client, &client->parts.items[count]);
        if (replies == NULL)
            client_give_up(client);
        else
            (void)client_take_reply(client, replies[count], NULL, &failed);
        has_failed |= failed;
    }
    client->is_excused = false;
    return has_failed;
}

void client_take_many(struct client *client, struct bytes reply, bool *failed) {
    struct bytes *elements = memory_allocate_zeroed(client->parts.count, sizeof *elements);
    split_reply(client, reply, elements);
    *failed = end_parts(client, elements);
    memory_release(elements);
}

void client_give_up_many(struct client *client) {
    (void)end_parts(client, NULL);
}
