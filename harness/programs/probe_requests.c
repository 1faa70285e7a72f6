/* Gives each command an access for each of its keys, and sends inspections behind the writes. */
#include "harness/programs/programs_internal.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "harness/programs/reply_text.h"
#include "harness/programs/script_names.h"
#include "harness/programs/stale_reply.h"

#include <ctype.h>

static void *find_or_add(struct id_map *map, uint64_t id, size_t size) {
    if (id_map_get(map, id) == NULL)
        id_map_put(map, id, memory_allocate_zeroed(1, size));
    return id_map_get(map, id);
}

static bool has_key(const struct buffer *keys, struct bytes key) {
    for (struct reader left = reader_of(buffer_bytes(keys)); left.left > 0;) {
        if (bytes_equal(reader_bytes(&left), key))
            return true;
    }
    return false;
}

/* A transaction may select another database for each key, so the keys are kept with theirs. */
static bool is_probed(const struct program_connection *connection, struct key_name key) {
    for (struct reader left = reader_of(buffer_bytes(&connection->probed_keys)); left.left > 0;) {
        uint8_t database = reader_u8(&left);
        if (bytes_equal(reader_bytes(&left), key.name) && database == key.database)
            return true;
    }
    return false;
}

static bool has_number(struct bytes word, uint64_t wanted) {
    uint64_t number;
    for (size_t at = 0, end = 0; at < word.size; at = ++end) {
        while (end < word.size && isalnum(word.data[end]))
            end++;
        if (text_parse_u64(bytes_slice(word, at, end - at), &number) && number == wanted)
            return true;
    }
    return false;
}

static void look_for_result(struct fault_injection *probe, const struct call *call,
                            const struct buffer *keys) {
    if (probe->increment.commands_left == 0 || !(call->command->flags & COMMAND_WRITES))
        return;
    struct key_access *increment = &probe->accesses.items[probe->increment.access];
    probe->increment.commands_left--;
    for (uint32_t i = call->command->flags & COMMAND_SCRIPT ? 3 : 1;
         i < call->count && increment->result_use == 0 &&
         strcmp(call->command->name, increment->name) != 0;
         i++) {
        if (has_number(call->words[i], probe->increment.result)) {
            increment->result_use = hash_mix(hash64(bytes_of_text(call->command->name)), i);
            increment->result_names_key = has_key(keys, call->words[i]);
        }
    }
}

/* A fault needs an access to aim at, so the empty key stands in where a write declares none. */
static void put_keys(const struct programs *all, const struct call *call, struct buffer *keys) {
    const struct command *command = call->command;
    if (all->server != NULL) {
        server_command_put_keys(call, keys);
        if (keys->size == 0 &&
            ((command->flags & COMMAND_SCRIPT) || strcmp(command->name, "SWAPDB") == 0))
            buffer_put_bytes(keys, (struct bytes){0});
        return;
    }
    for (uint32_t i = 0; i < command_key_count(call); i++) {
        uint32_t word = command->first_key + i * command->key_step;
        if (word < call->count)
            buffer_put_bytes(keys, call->words[word]);
    }
}

static void follow_tracking(struct program_connection *connection, const struct call *call) {
    bool sets = strcmp(call->command->name, "CLIENT TRACKING") == 0 && call->count > 2;
    if (call->command->place == PLACE_OF_RESET ||
        (sets && text_equal_ignoring_case(call->words[2], "OFF"))) {
        buffer_clear(&connection->tracking);
        connection->tracking_commands = 0;
        connection->tracks_prefixes = false;
    } else if (sets) {
        for (uint32_t i = 3; i < call->count && connection->tracking_commands == 0; i++)
            connection->tracks_prefixes |= text_equal_ignoring_case(call->words[i], "BCAST");
        reply_put_command(&connection->tracking, call->words, call->count);
        connection->tracking_commands++;
    }
}

static void follow_server(const struct programs *all, struct program_connection *connection,
                          const struct call *call) {
    follow_tracking(connection, call);
    connection->probes_script |= (call->command->flags & COMMAND_SCRIPT) != 0;
    if (call->command->flags & COMMAND_WRITES)
        written_keys_add_call(&connection->written, call, connection->database);
    if (strcmp(call->command->name, "SCRIPT FLUSH") == 0) {
        all->server->has_inspection_script = false;
        all->server->scripts_flushed_at = programs_now(all);
    }
}

/* The digest leaves out the database and a script's text, since a resend may differ in both. */
static void collect(const struct programs *all, struct program_connection *connection,
                    const struct call *call) {
    struct buffer keys = {0};
    const struct command *command = call->command;
    if (command->place == PLACE_OF_RESET || (command->place == PLACE_OF_HELLO && call->count > 1))
        connection->speaks_resp3 = call->count > 1 && text_equal_ignoring_case(call->words[1], "3");
    if (!connection->is_in_multi || command->place == PLACE_OF_MULTI ||
        (command->flags & COMMAND_WRITES))
        command_shape_add_name(call, connection->probed_name);
    for (uint32_t i = command->flags & COMMAND_SCRIPT ? 2 : 0; i < call->count; i++)
        connection->probed_digest = hash_mix(connection->probed_digest, hash64(call->words[i]));
    if (all->server != NULL)
        follow_server(all, connection, call);
    put_keys(all, call, &keys);
    look_for_result(all->options.probe, call, &keys);
    for (struct reader left = reader_of(buffer_bytes(&keys)); left.left > 0;) {
        struct key_name key = {reader_bytes(&left), connection->database};
        if (connection->is_in_multi && is_probed(connection, key))
            continue;
        buffer_put_u8(&connection->probed_keys, key.database);
        buffer_put_bytes(&connection->probed_keys, key.name);
    }
    buffer_deinit(&keys);
}

static uint32_t count_occurrence(struct fault_injection *probe, uint64_t id) {
    uint32_t *count = find_or_add(&probe->counts, id, sizeof *count);
    return ++*count;
}

static struct key_access *add_access(struct fault_injection *probe,
                                     const struct program_connection *connection, struct bytes name,
                                     uint8_t database, bool is_declared) {
    struct sent_command *sent = connection->last;
    struct key_access *access = LIST_ADD(&probe->accesses);
    *access = (struct key_access){.key = hash_mix(hash64(name), database),
                                  .digest = connection->probed_digest,
                                  .connection = connection->number,
                                  .database = database,
                                  .test = test_timeline_place_command(&probe->tests),
                                  .sent_at = sent->at,
                                  .event = sent->event - 1,
                                  .writes = (sent->flags & COMMAND_WRITES) != 0};
    memcpy(access->name, connection->probed_name, sizeof access->name);
    command_shape_pattern(name.size > 0 ? name : bytes_of_text("*"), access->pattern);
    struct probed_key *key = find_or_add(&probe->keys, access->key, sizeof *key);
    uint64_t own = hash64(bytes_of_text(access->name));
    uint64_t use = hash_mix(own, hash64(bytes_of_text(access->pattern)));
    uint32_t shape =
        (uint32_t)hash_mix(use, is_declared ? key->last_name : connection->written.branch);
    access->id = (struct access_id){shape, count_occurrence(probe, shape)};
    uint64_t first_place = probe->accesses.items[sent->first_access].place;
    uint64_t test = probe->tests.is_unlinked ? 0 : probe->tests.items[access->test].id;
    use = hash_mix(use, is_declared ? test : first_place + connection->written.branch);
    access->place = hash_mix(use, count_occurrence(probe, use));
    access->aim = is_declared ? access->place : first_place;
    if (key->last_access != 0)
        probe->accesses.items[key->last_access - 1].next = probe->accesses.count - 1;
    key->last_access = probe->accesses.count;
    key->last_name = own;
    key->database = database;
    if (key->name.size == 0)
        buffer_append(&key->name, name);
    sent->access_count++;
    return access;
}

/* An inspection asks all replicas, so that it is never stale itself. DGET reaches only the
 * connection's database, so a PING takes its place for a key of another. */
static void add_accesses(struct programs *all, struct program_connection *connection,
                         struct buffer *inspections) {
    const struct scenario_cluster *cluster = &all->scenario->cluster;
    struct sent_command *sent = connection->last;
    sent->first_access = all->options.probe->accesses.count;
    for (struct reader left = reader_of(buffer_bytes(&connection->probed_keys)); left.left > 0;) {
        uint8_t database = reader_u8(&left);
        struct key_name key = {reader_bytes(&left), database};
        const struct keyspace_config *keyspace = scenario_keyspace_at(cluster, key_scope_of(key));
        uint32_t replicas = scenario_replicas_of(cluster, keyspace);
        struct key_access *access =
            add_access(all->options.probe, connection, key.name, key.database, true);
        char quorum[16];
        (void)snprintf(quorum, sizeof quorum, "%u", replicas);
        struct bytes words[] = {bytes_of_text("DGET"), key.name, bytes_of_text("R"),
                                bytes_of_text(quorum), bytes_of_text("EXPIRY")};
        if (keyspace->linearizable)
            words[2] = words[4];
        access->has_one_key = sent->access_count == 1 && left.left == 0;
        access->may_be_stale = !keyspace->linearizable && stale_reply_is_possible(sent->command) &&
                               (uint32_t)(keyspace->r + keyspace->w) <= replicas;
        if (!access->writes || all->server != NULL)
            continue;
        access->is_out_of_sight = database != connection->database;
        if (access->is_out_of_sight)
            words[0] = bytes_of_text("PING");
        reply_put_command(inspections, words,
                          access->is_out_of_sight  ? 1
                          : keyspace->linearizable ? 3
                                                   : 5);
    }
}

static void add_undeclared_accesses(struct fault_injection *probe,
                                    const struct program_connection *connection) {
    for (struct reader left = reader_of(buffer_bytes(&connection->written.keys)); left.left > 0;) {
        uint8_t database = reader_u8(&left);
        struct bytes name = reader_bytes(&left);
        if (!is_probed(connection, (struct key_name){name, database}))
            (void)add_access(probe, connection, name, database, false);
    }
}

/* A script runs at once, to show which keys it writes. So do its inspections, which no command of
 * another connection may overtake.
 *
 * The server would track the keys that an inspection reads, and later invalidate them. So tracking
 * is off meanwhile, which does not make the server forget the keys that the program has read. */
static void inspect_on_server(struct program_client *client,
                              struct program_connection *connection) {
    struct fault_injection *probe = client->all->options.probe;
    struct private_server *server = client->all->server;
    struct sent_command *sent = connection->last;
    buffer_clear(&server->script_calls);
    if (connection->probes_script) {
        gateway_run_at_once(client, connection);
        written_keys_add_monitored(&connection->written, &server->commands,
                                   buffer_bytes(&server->script_calls));
    }
    add_undeclared_accesses(probe, connection);
    if (sent->access_count > 0 && !connection->tracks_prefixes)
        sent->tracking_commands = connection->tracking_commands;
    if (sent->tracking_commands > 0)
        text_append(&connection->unsent, "CLIENT TRACKING OFF\r\n");
    for (uint32_t i = 0; i < sent->access_count; i++) {
        const struct probed_key *key =
            id_map_get(&probe->keys, probe->accesses.items[sent->first_access + i].key);
        written_keys_put_inspection(&connection->written, buffer_bytes(&key->name), key->database,
                                    server->has_inspection_script || i > 0, &connection->unsent);
    }
    if (sent->tracking_commands > 0)
        buffer_append(&connection->unsent, buffer_bytes(&connection->tracking));
    if (connection->probes_script || sent->tracking_commands > 0)
        gateway_run_at_once(client, connection);
}

void probe_request(struct program_client *client, struct program_connection *connection,
                   const struct call *call, size_t begin) {
    struct fault_injection *probe = client->all->options.probe;
    struct buffer inspections = {0};
    if (probe == NULL || call->command == NULL)
        return;
    script_names_note(client->all->options.scratch, call);
    collect(client->all, connection, call);
    if (connection->is_in_multi)
        return;
    if (connection->last->flags != 0)
        add_accesses(client->all, connection, &inspections);
    connection->is_cut = probe_target_of(probe, connection->last) != NULL &&
                         (probe->fault == PROBE_LOSE_REQUEST || probe->fault == PROBE_LOSE_REPLY);
    if (connection->is_cut && probe->fault == PROBE_LOSE_REQUEST) {
        /* A command without effect takes its place, so both losses look alike to the program. */
        struct bytes word =
            bytes_of_text(call->command->place == PLACE_OF_EXEC ? "DISCARD" : "PING");
        connection->unsent.size = begin;
        reply_put_command(&connection->unsent, &word, 1);
    }
    buffer_append(&connection->unsent, buffer_bytes(&inspections));
    buffer_deinit(&inspections);
    if (client->all->server != NULL && (connection->last->flags & COMMAND_WRITES))
        inspect_on_server(client, connection);
    written_keys_deinit(&connection->written);
    connection->probed_digest = 0;
    connection->probes_script = false;
    buffer_clear(&connection->probed_keys);
    connection->probed_name[0] = 0;
}
