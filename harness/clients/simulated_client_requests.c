/* A request begins: the history is told what it asks for, and its commands are sent. */
#include "harness/clients/simulated_client_internal.h"
#include "harness/judge/truth/truth_notes.h"

enum { NANOSECONDS_PER_MILLISECOND = 1000000 };

struct known_context *client_known(struct client *client, uint32_t key) {
    if (client->known == NULL)
        client->known = memory_allocate_zeroed(KNOWN_CONTEXTS, sizeof *client->known);
    struct known_context *known = &client->known[key % KNOWN_CONTEXTS];
    if (known->key_and_one != key + 1) {
        known->key_and_one = key + 1;
        known->given_at = 0;
        known->seen.count = 0;
        buffer_clear(&known->context);
    }
    return known;
}

void client_send_part(struct client *client, struct effects *effects) {
    struct client_link *link = &client->links[client->node];
    struct buffer both = {0};
    selection_ask(&link->selection, history_key_database(client->history, client->key), &both);
    if (both.size > 0)
        buffer_append(&both, buffer_bytes(&client->command));
    effects_send(
        effects, link->id,
        arena_copy(&effects->arena, buffer_bytes(both.size > 0 ? &both : &client->command)));
    buffer_deinit(&both);
}

void client_send_command(struct client *client, struct effects *effects) {
    bool is_last = client->phase == CLIENT_WRITING || !action_is(client->action, ACTION_WRITES);
    if (client->group->half_closes && is_last)
        world_half_close_after_send(client->setup->world,
                                    client->history->scenario->cluster.node_count +
                                        client->setup->client,
                                    client->links[client->node].id);
    client_send_part(client, effects);
}

/* Leaves the key's full name in the scratch buffer. */
static struct keyspace_config keyspace_of(struct client *client, uint32_t key) {
    buffer_clear(&client->scratch);
    history_full_key(client->history, key, &client->scratch);
    return scenario_least_keyspace(client->history->scenario, buffer_bytes(&client->scratch));
}

/* As many as the group asks for, or as there can be. */
static uint8_t copies_of(const struct client *client, uint8_t asked) {
    uint32_t machines = client->history->scenario->cluster.machine_count;
    return asked < machines ? asked : (uint8_t)machines;
}

/* An acknowledgement stands for one copy on each machine of the time at most. */
static uint8_t copies_written(const struct client *client, uint8_t asked) {
    uint32_t machines = client->history->serving_machines;
    return asked < machines ? asked : (uint8_t)machines;
}

/* How many owners of the key may be missing from the answer to a read. */
static uint8_t owners_unasked(struct client *client) {
    struct keyspace_config keyspace = keyspace_of(client, client->key);
    uint8_t n = copies_of(client, keyspace.n);
    uint32_t r =
        !client_reads_plainly(client) && client->group->r != 0 ? client->group->r : keyspace.r;
    return (uint8_t)(r < n ? n - r : 0);
}

/* Null when nobody writes the operations down. */
static struct scenario_operation *logged_of(const struct client *client) {
    return client->setup->log == NULL ? NULL : &client->setup->log->operations[client->logged];
}

void client_use_key(const struct client *client, uint32_t key) {
    if (history_is_untouched(client->history, key))
        client->setup->use_key(client->setup->context, key);
}

void client_begin_read(struct client *client) {
    client_use_key(client, client->key);
    bool asks_ttl = action_is(client->action, ACTION_ASKS_TTL);
    struct read_request request = {.client = client->connection,
                                   .key = client->key,
                                   .node = client->setup->nodes[client->node],
                                   .unasked = owners_unasked(client),
                                   .one_winner = client_reads_plainly(client),
                                   .asks_ttl = asks_ttl,
                                   .watches = client->action == ACTION_WATCH,
                                   .is_update = client->phase == CLIENT_WRITING,
                                   .ttl_form = asks_ttl ? client_draw_ttl_form(client) : TTL_PX};
    if (asks_ttl && logged_of(client) != NULL)
        logged_of(client)->ttl_form = request.ttl_form;
    history_begin_read(client->history, &client->read, &request, client_now(client));
}

static void send_read(struct client *client, struct effects *effects) {
    client->phase = CLIENT_READING;
    client_begin_read(client);
    client_spell_read(client);
    client_send_command(client, effects);
}

static uint64_t round_up(uint64_t number, uint64_t unit) {
    return (number + unit - 1) / unit * unit;
}

/* A client's clock shows the true time. */
static void draw_time(struct client *client, struct write_request *request) {
    request->ttl = client_draw_ttl(client, request->action);
    if (request->ttl == 0)
        return;
    request->ttl_form = client_draw_ttl_form(client);
    const struct ttl_spelling *spelling = ttl_spelling_of(request->ttl_form);
    uint64_t clock = client->history->scenario->world.epoch.milliseconds +
                     client_now(client).nanoseconds / NANOSECONDS_PER_MILLISECOND;
    if (spelling->is_absolute)
        request->deadline = round_up(clock + request->ttl, spelling->milliseconds);
    else
        request->ttl = round_up(request->ttl, spelling->milliseconds);
}

/* The two writes of a batch share an entry. */
static void log_terms(struct scenario_operation *logged, const struct write_request *request) {
    logged->by = (uint32_t)(request->amount < 0 ? -request->amount : request->amount);
    if (request->ttl == 0)
        return;
    logged->ttl = request->ttl;
    logged->ttl_form = request->ttl_form;
    logged->expire_if = request->expire_if;
}

uint32_t client_begin_write(struct client *client, enum client_action action, uint32_t key) {
    struct keyspace_config keyspace = keyspace_of(client, key);
    const struct client_group *group = client->group;
    bool causal = client_writes_causally(action);
    keyspace.w = truth_write_quorum(client->history, buffer_bytes(&client->scratch), &keyspace);
    uint8_t w = group->w != 0 && causal ? group->w : keyspace.w;
    uint8_t dw = group->dw != 0 && causal ? group->dw : keyspace.dw_is_w ? w : keyspace.dw;
    struct write_request request = {.client = client->connection,
                                    .key = key,
                                    .context_at = causal ? client->context_at : 0,
                                    .action = action,
                                    .expected = client->shown,
                                    .amount = client_draw_amount(client, action),
                                    .expire_if = client_draw_expire_if(client, action),
                                    .deletes = action_is(action, ACTION_DELETES),
                                    .blind = action_is(action, ACTION_BLIND),
                                    .copies = copies_written(client, w),
                                    .owners = keyspace.sloppy ? 0 : copies_of(client, keyspace.n),
                                    .node = (uint16_t)client->setup->nodes[client->node],
                                    .durable_copies = copies_written(client, dw)};
    draw_time(client, &request);
    if (logged_of(client) != NULL)
        log_terms(logged_of(client), &request);
    client->phase = CLIENT_WRITING;
    return history_begin_write(client->history, &request, &client->seen, client_now(client));
}

void client_send_write(struct client *client, struct effects *effects) {
    uint32_t first = client->history->group_key_first[client->setup->group_index];
    uint32_t next_key = first + (client->key - first + 1) % client->group->keys;
    bool is_batch = client->action == ACTION_BATCH;
    bool creates = client->action == ACTION_CAS && !client->shown.exists;
    client_use_key(client, client->key);
    if (is_batch)
        client_use_key(client, next_key);
    client->write = client_begin_write(client,
                                       is_batch  ? ACTION_RESET
                                       : creates ? ACTION_SETNX
                                                 : client->action,
                                       client->key);
    if (is_batch && next_key != client->key)
        client->second_write = client_begin_write(client, ACTION_INCR, next_key);
    if (request_type_of(client->action) == REQUEST_READ)
        client_begin_read(client);
    client_spell_write(client);
    client_send_command(client, effects);
}

static bool reads_first(const struct client *client) {
    bool causal = client->action == ACTION_PUT || client->action == ACTION_DELETE;
    return !action_is(client->action, ACTION_WRITES) || client->action == ACTION_MERGE ||
           client_adds_by_set(client) || (causal && client->group->context == CONTEXT_FRESH) ||
           (action_is(client->action, ACTION_COMPARES) && !client_releases_own(client));
}

void client_send_first(struct client *client, struct effects *effects) {
    client->seen.count = 0;
    client->context_at = 0;
    client->second_write = 0;
    buffer_clear(&client->context);
    bool causal = client->action == ACTION_PUT || client->action == ACTION_DELETE;
    if (causal && client->group->context == CONTEXT_LAST) {
        const struct known_context *known = client_known(client, client->key);
        id_set_copy(&client->seen, &known->seen);
        buffer_append(&client->context, buffer_bytes(&known->context));
        client->context_at = known->given_at;
    }
    client->has_read = reads_first(client);
    if (client_send_many(client, effects))
        return;
    if (action_is(client->action, ACTION_WALKS))
        client_send_walk(client, effects);
    else if (client->has_read)
        send_read(client, effects);
    else
        client_send_write(client, effects);
}
