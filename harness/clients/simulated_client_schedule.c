/* When a client's requests are due, and what the request log is told of them. */
#include "harness/clients/simulated_client_internal.h"

static uint64_t virtual_time(const struct client *client, struct instant at) {
    return duration_between(client->zero, at).nanoseconds;
}

static struct instant own_time(const struct client *client, uint64_t at) {
    return instant_after(client->zero, (struct duration){at});
}

static uint64_t stop_of(const struct client *client) {
    return scenario_stop_of(client->history->scenario, client->group).nanoseconds;
}

static uint64_t next_begin(struct client *client, struct instant now) {
    if (client_has_pool(client->setup) && !client->reads_after)
        return UINT64_MAX; /* the pool hands it the next request */
    client->request.due = virtual_time(client, client_draw_due(client, now));
    return client->request.due < stop_of(client) ? client->request.due : UINT64_MAX;
}

struct instant client_schedule_next(struct client *client, struct instant now) {
    uint64_t begin = next_begin(client, now);
    client->setup->is_idle = begin == UINT64_MAX || begin < stop_of(client);
    return begin == UINT64_MAX ? INSTANT_NEVER : own_time(client, begin);
}

bool client_puts_off(struct client *client) {
    uint64_t now = client_now(client).nanoseconds, next = now + CLIENT_WAIT_NANOSECONDS;
    if (!request_log_is_early(client->history->requests, now))
        return false;
    client->request.due = next;
    client->due = next < stop_of(client) ? own_time(client, next) : INSTANT_NEVER;
    return true;
}

void client_begin_request(struct client *client) {
    client->request = (struct request_record){.due = client->request.due,
                                              .begun = client_now(client).nanoseconds,
                                              .count = 1,
                                              .client = client->setup->client,
                                              .was_sent = true};
    request_log_begin(client->history->requests, client->setup->group_index, client->request.due);
}

/* A walk is neither a read nor a write: its time grows with the number of keys. */
static void time_commands(const struct client *client, struct request_record *request) {
    if (action_is(client->action, ACTION_WALKS))
        return;
    if (request->kind == REQUEST_READ) {
        request->read_took = request->ended - client->read.begun;
        return;
    }
    bool wrote = client->phase == CLIENT_WRITING;
    uint64_t read_until = wrote ? client->history->writes[client->write].begun : request->ended;
    if (client->has_read)
        request->read_took = read_until - client->read.begun;
    request->write_took = request->ended - read_until;
}

void client_end_request(struct client *client, bool failed) {
    struct request_record *request = &client->request;
    const struct operation_log *operations = client->history->log;
    request->ended = client_now(client).nanoseconds;
    request->kind = request_type_of(client->action);
    request->outcome = failed ? REQUEST_FAILED : REQUEST_ANSWERED;
    request->operation =
        operations == NULL ? REQUEST_NO_OPERATION : operations->latest[client->connection];
    if (!failed)
        time_commands(client, request);
    request_log_add(client->history->requests, client->setup->group_index, request);
}
