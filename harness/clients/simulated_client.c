#include "harness/clients/simulated_client_internal.h"

#include "engine/base/text.h"
#include "harness/clients/discovery.h"
#include "harness/clients/node_choice.h"
#include "harness/clients/reply_reader.h"
#include "harness/judge/oracles/applications.h"
#include "harness/judge/truth/uptime.h"
#include "harness/scenario/expected_reply.h"

#include <stdio.h>
#include <stdlib.h>

struct client *client_create(struct client_setup *setup) {
    struct client *client = calloc(1, sizeof *client);
    CHECK(client != NULL);
    client->setup = setup;
    client->connection = setup->client;
    client->first = client;
    client->links = calloc(client->setup->node_count, sizeof *client->links);
    CHECK(client->links != NULL);
    client->group = client->setup->group;
    client->history = client->setup->history;
    return client;
}

static void *create_single(void *context, uint32_t host) {
    struct client *client = client_create(context);
    client->setup->is_idle = true;
    world_stream(client->setup->world, host, "client", &client->prng);
    client->setup->prng = &client->prng;
    client->setup->discovery = discovery_create(client->setup);
    return client;
}

void client_destroy(void *instance) {
    struct client *client = instance;
    for (uint32_t i = 0; i < client->setup->node_count; i++)
        buffer_deinit(&client->links[i].input);
    free(client->links);
    for (uint32_t i = 0; client->known != NULL && i < KNOWN_CONTEXTS; i++)
        buffer_deinit(&client->known[i].context);
    memory_release(client->known);
    buffer_deinit(&client->context);
    buffer_deinit(&client->value);
    buffer_deinit(&client->scratch);
    buffer_deinit(&client->command);
    discovery_destroy(client->setup->discovery);
    client->setup->discovery = NULL;
    walk_deinit(&client->walk);
    LIST_DEINIT(&client->parts);
    free(client);
}

static struct client_link *find_link(struct client *client, struct link_id id) {
    for (uint32_t i = 0; i < client->setup->node_count; i++) {
        if (client->links[i].state != CLIENT_LINK_NONE && client->links[i].id.value == id.value)
            return &client->links[i];
    }
    return NULL;
}

static void drop_link(struct client_link *link) {
    link->state = CLIENT_LINK_NONE;
    link->selection = (struct selection){0};
    link->replies_to_skip = 0;
    buffer_clear(&link->input);
}

static void close_link(struct client_link *link, struct effects *effects) {
    if (link->state != CLIENT_LINK_NONE)
        effects_close(effects, link->id);
    drop_link(link);
}

static void connect_to_node(struct client *client, struct effects *effects) {
    struct client_link *link = &client->links[client->node];
    const char *name =
        client->history->scenario->cluster.nodes[client->setup->nodes[client->node]].name;
    link->id = (struct link_id){2 * client->links_made++ + 1};
    link->state = CLIENT_LINK_CONNECTING;
    link->dialled = world_now(client->setup->world);
    buffer_clear(&client->scratch);
    text_append(&client->scratch, name);
    text_append(&client->scratch, ":7000");
    effects_connect(effects, link->id, arena_copy(&effects->arena, buffer_bytes(&client->scratch)));
}

static void wait_for_next(struct client *client, struct instant now) {
    client->phase = CLIENT_IDLE;
    client->tried = (struct node_set){0};
    client->due = client_schedule_next(client, now);
}

static void log_attempt(struct client *client) {
    struct written_operations *log = client->setup->log;
    const struct client_setup *setup = client->setup;
    if (log == NULL || log->count == log->capacity)
        return;
    client->logged = log->count;
    log->operations[log->count++] = (struct scenario_operation){
        .at = {world_now(setup->world).nanoseconds},
        .client = setup->client,
        .node = setup->nodes[client->node],
        .key = client->key - client->history->group_key_first[setup->group_index],
        .action = client->action};
}

static void attempt(struct client *client, struct instant now, struct effects *effects) {
    if (client_draws(client))
        discovery_choose(client->setup->discovery, client->key, &client->node);
    struct client_link *link = &client->links[client->node];
    client->setup->is_idle = false;
    log_attempt(client);
    client->phase = CLIENT_CONNECTING;
    client->due = instant_after(now, client->group->timeout);
    if (link->state == CLIENT_LINK_OPEN)
        client_send_first(client, effects);
    else if (link->state == CLIENT_LINK_NONE)
        connect_to_node(client, effects);
}

static void check_answer(struct client *client) {
    const struct scenario_operation *written = client->written;
    if (written == NULL || written->reply == NULL)
        return;
    client->history->judged[ORACLE_REPLIES]++;
    if (expected_reply_matches(written->reply, client->answer))
        return;
    ptrdiff_t index = written - client->history->scenario->operations;
    struct violation *violation =
        VIOLATION(ORACLE_REPLIES, world_now(client->setup->world), .key = named(client->key));
    (void)snprintf(violation->detail, sizeof violation->detail, "operations[%td]", index);
    history_fail(client->history, violation,
                 "operations[%td] on %s%u must be answered %s, and its answer is %s", index,
                 client->group->key_prefix, written->key, written->reply, client->answer);
}

/* Whether it has won a lock, and its lease will still run when it has held it. */
static bool will_unlock(const struct client *client) {
    const struct write_record *write = &client->history->writes[client->write];
    return client->group->application == APPLICATION_LOCK && client->action == ACTION_SETNX &&
           client_draws(client) && write->outcome == WRITE_ACKNOWLEDGED &&
           write->ended + client->group->hold.nanoseconds <
               write->begun + duration_of_milliseconds(write->ttl).nanoseconds;
}

static bool may_have_added(const struct client *client) {
    uint32_t last = client->second_write != 0 ? client->second_write : client->write;
    const struct write_record *write = &client->history->writes[last];
    return client->phase == CLIENT_WRITING && write->amount != 0 &&
           write->outcome == WRITE_IN_DOUBT;
}

/* After a failure: again while retries are left, elsewhere when that is allowed. A retried write is
 * a new one, with an id of its own: the first may still come to pass. */
static void finish(struct client *client, bool failed, struct instant now,
                   struct effects *effects) {
    struct written_operations *log = client->setup->log;
    /* A WATCH without its EXEC would concern the connection's next transaction. */
    if (client->group->half_closes || (failed && client->action == ACTION_WATCH))
        close_link(&client->links[client->node], effects);
    if (failed && log != NULL && log->failed_count < WRITTEN_FAILURES_MAX)
        log->failed[log->failed_count++] = client->logged;
    operation_log_end_attempt(client->history->log, client->connection,
                              request_type_of(client->action));
    bool retries = failed && client->retries_left > 0;
    if (!retries)
        client_end_request(client, failed);
    if (failed && client->group->failover)
        client_change_node(client);
    if (retries) {
        client->retries_left--;
        history_count(client->history, client->connection, FIGURE_INCREMENTS_RESENT,
                      may_have_added(client));
        operation_log_note_retry(client->history->log, client->connection);
        attempt(client, now, effects);
        return;
    }
    check_answer(client);
    client->reads_after = !failed && client->phase == CLIENT_WRITING &&
                          (client->group->reads_after || will_unlock(client));
    wait_for_next(client, now);
}

static void finish_unanswered(struct client *client, struct instant now, struct effects *effects) {
    history_count(client->history, client->connection, FIGURE_FAILURES_AT_RUNNING_NODES,
                  client_node_has_served(client));
    client->request.failures++;
    client->request.was_refused = false;
    finish(client, true, now, effects);
}

static void on_timeout(struct client *client, struct instant now, struct effects *effects) {
    if (!instant_reached(now, client->due))
        return;
    if (client->phase == CLIENT_IDLE) {
        if (client_puts_off(client))
            return;
        client_begin_request(client);
        client_draw_operation(client);
        attempt(client, now, effects);
        return;
    }
    close_link(&client->links[client->node], effects);
    client->is_out_of_patience = true;
    client_give_up(client);
    client->is_out_of_patience = false;
    discovery_note_lost_connection(client->setup->discovery, effects);
    finish_unanswered(client, now, effects);
}

/* Whether no fault can have delayed the connection. */
static bool was_dialled_calmly(const struct client *client, const struct client_link *link) {
    const struct history *history = client->history;
    const struct uptime *uptime = history->truth.uptime;
    struct spell way = uptime_link(uptime, uptime->node_count + client->setup->client,
                                   client->setup->nodes[link - client->links])
                           ->spell;
    return history->figures[FIGURE_FAULTS] == 0 ||
           (way.condition == CONDITION_WELL && way.since <= link->dialled.nanoseconds &&
            client_node_has_served(client));
}

static void on_opened(struct client *client, struct client_link *link, struct effects *effects) {
    link->state = CLIENT_LINK_OPEN;
    link->beyond = world_link_beyond(
        client->setup->world, client->history->scenario->cluster.node_count + client->setup->client,
        link->id);
    bool is_first = link->connected.nanoseconds == 0 && !client->group->half_closes &&
                    was_dialled_calmly(client, link) && client->request.failures == 0;
    link->connected = world_now(client->setup->world);
    if (client->phase != CLIENT_CONNECTING || link != &client->links[client->node])
        return;
    if (is_first)
        client->request.dialling += duration_between(link->dialled, link->connected).nanoseconds;
    client_send_first(client, effects);
}

static void on_closed(struct client *client, struct client_link *link, struct instant now,
                      struct effects *effects) {
    drop_link(link);
    discovery_note_lost_connection(client->setup->discovery, effects);
    if (client->phase == CLIENT_IDLE || link != &client->links[client->node])
        return;
    bool was_refused = client->phase == CLIENT_CONNECTING;
    client_give_up(client);
    /* A node that is down refuses at once: no use in asking it again in the same instant. */
    if (was_refused && !client->group->failover)
        client->retries_left = 0;
    finish_unanswered(client, now, effects);
}

static bool skips_reply(struct client_link *link) {
    bool skips = link->replies_to_skip > 0;
    link->replies_to_skip -= skips;
    return skips;
}

static void on_bytes(struct client *client, struct client_link *link, const struct event *event,
                     struct effects *effects) {
    buffer_append(&link->input, event->bytes);
    size_t size;
    while (link->state == CLIENT_LINK_OPEN && link->input.size > 0) {
        enum reply_state state = reply_is_complete(buffer_bytes(&link->input), &size);
        if (state == REPLY_CUT)
            return;
        bool expected = link == &client->links[client->node] &&
                        (client->phase == CLIENT_READING || client->phase == CLIENT_WRITING);
        if (state == REPLY_MALFORMED || !expected) {
            history_fail(client->history,
                         VIOLATION(ORACLE_PHANTOM_VALUES, world_now(client->setup->world)),
                         "a client got bytes that are no reply to anything it had asked");
            effects_close(effects, link->id);
            drop_link(link);
            return;
        }
        bool failed;
        struct bytes reply = bytes_of(link->input.data, size);
        discovery_note_reply(client->setup->discovery, reply, effects);
        bool over = !selection_take(&link->selection, reply) && !skips_reply(link) &&
                    client_take_reply(client, reply, effects, &failed);
        buffer_consume(&link->input, size);
        if (!over)
            continue;
        history_count(client->history, client->connection, FIGURE_FAILURES_AT_RUNNING_NODES,
                      failed);
        client->request.was_refused |= failed;
        client->request.failures += failed;
        finish(client, failed, event->now, effects);
    }
}

static void begin(struct client *client, struct instant now) {
    client->node = node_choice(client->setup, &(struct node_wish){.turn = client->setup->client});
    /* A monotonic clock begins anywhere; clients start with the world, so this is virtual time
     * zero. */
    client->zero = now;
    wait_for_next(client, instant_after(now, client->group->start));
}

void client_take_event(struct client *client, const struct event *event, struct effects *effects) {
    struct client_link *link = find_link(client, event->link);
    switch (event->kind) {
    case EVENT_START:
        begin(client, event->now);
        return;
    case EVENT_TIMEOUT:
        on_timeout(client, event->now, effects);
        return;
    case EVENT_LINK_OPENED:
        if (link != NULL)
            on_opened(client, link, effects);
        return;
    case EVENT_LINK_BYTES:
        if (link != NULL)
            on_bytes(client, link, event, effects);
        return;
    case EVENT_LINK_CLOSED:
        if (link != NULL)
            on_closed(client, link, event->now, effects);
        return;
    case EVENT_LINK_ACCEPTED:
    case EVENT_LINK_DRAINED:
    case EVENT_DISK_DONE:
    case EVENT_STOP:
    case EVENT_RELOAD:
    case EVENT_LINK_OUTDATED:
    case EVENT_TURN_ENDED:
        return;
    }
}

static void client_step(void *instance, const struct event *event, struct effects *effects) {
    struct client *client = instance;
    effects_clear(effects);
    if (!discovery_step(client->setup->discovery, event, effects))
        client_take_event(client, event, effects);
}

static struct instant client_deadline(const void *instance) {
    const struct client *client = instance;
    return instant_earlier(client->due, discovery_deadline(client->setup->discovery));
}

static uint32_t host_of(const struct client_setup *setup) {
    return setup->history->scenario->cluster.node_count + setup->client;
}

static struct instant own_now(const struct client *client) {
    return instant_after(client->zero, (struct duration){client_now(client).nanoseconds});
}

static void schedule_again(struct client *client) {
    struct instant now = own_now(client), start = instant_after(client->zero, client->group->start);
    wait_for_next(client, instant_before(now, start) ? start : now);
    world_ask_deadline(client->setup->world, host_of(client->setup));
}

void client_wake(struct client_setup *setup) {
    struct client *client = world_program(setup->world, host_of(setup));
    if (client->phase == CLIENT_IDLE && client->due.nanoseconds == INSTANT_NEVER.nanoseconds)
        schedule_again(client);
}

void client_hear_mark(struct client_setup *setup, uint32_t mark, uint32_t node) {
    bool any = false;
    for (uint32_t i = 0; i < setup->wait_count; i++)
        any |= mark_wait_hear(&setup->waits[i], mark, node, world_now(setup->world).nanoseconds);
    if (any)
        client_wake(setup);
}

void client_hear_change(struct client_setup *setup) {
    struct client *client = world_program(setup->world, host_of(setup));
    struct duration soon = setup->group->after_changes;
    if (soon.nanoseconds == 0 || client_has_pool(setup) || !client_draws(client))
        return;
    client->changed_at = client_now(client).nanoseconds;
    if (client->phase == CLIENT_IDLE && !client->reads_after &&
        instant_before(instant_after(own_now(client), soon), client->due))
        schedule_again(client);
}

/* Its timeout does not run meanwhile: an answer that waits in its socket is no silence. */
void client_freeze(struct client *client, bool pauses) {
    client->is_paused = pauses;
    applications_note_pause(client->history, client->connection, pauses, client_now(client));
    if (pauses)
        client->paused_at = client_now(client);
    else if (client->phase != CLIENT_IDLE)
        client->due =
            instant_after(client->due, duration_between(client->paused_at, client_now(client)));
    else if (instant_reached(own_now(client), client->due))
        client->setup->is_idle = false;
}

void client_pause(struct client_setup *setup, bool pauses) {
    struct client *client = world_program(setup->world, host_of(setup));
    if (client->is_paused == pauses)
        return;
    client_freeze(client, pauses);
    if (pauses) {
        world_pause_host(setup->world, host_of(setup));
        return;
    }
    world_resume_host(setup->world, host_of(setup));
    world_ask_deadline(setup->world, host_of(setup));
}

struct program client_program(struct client_setup *setup) {
    return (struct program){.context = setup,
                            .create = create_single,
                            .destroy = client_destroy,
                            .step = client_step,
                            .deadline = client_deadline};
}
