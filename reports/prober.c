#include "reports/prober.h"

#include "harness/clients/node_choice.h"
#include "harness/clients/simulated_client.h"
#include "harness/clients/simulated_connection.h"
#include "server/text/quoting.h"
#include "sim/base/event_queue.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>

struct attempt {
    uint32_t probe, errors;
    struct node_set tried;
    bool has_read; /* of a write that reads first */
};

/* A connection to one of the client's nodes. */
struct line {
    struct simulated_connection connection;
    uint32_t node;
    uint64_t deadline; /* UINT64_MAX: it is free */
    struct attempt attempt;
};

/* The host beside one client. */
struct place {
    struct prober *prober;
    const struct client_setup *client;
    uint32_t host;
    uint64_t clock_offset, links_made;
    struct event_queue planned; /* a happening's generation is its probe */
    LIST_OF(struct line) lines;
    uint64_t avoided_until[SCENARIO_NODES_MAX];
};

struct prober {
    struct run *run;
    uint64_t seed;
    struct prng prng;
    struct probes probes;
    LIST_OF(void *) places[SCENARIO_GROUPS_MAX]; /* each is a struct place */
    LIST_OF(uint8_t) groups;                     /* that have places */
    uint64_t oldest_stale[SCENARIO_GROUPS_MAX];
    bool imitates;
    struct prng commands;
    struct workload workloads[SCENARIO_GROUPS_MAX];
    double greatest_share; /* that reads or writes have in any group's mix */
};

static uint64_t now_of(const struct prober *prober) {
    return world_now(run_world(prober->run)).nanoseconds;
}

/* --- planning --------------------------------------------------------------------------------- */

/* Walks are not probed. A group that sends nothing else is taken to read and write equally. */
static double share_of_type(const struct workload *workload, enum request_type type) {
    uint64_t all =
        workload_weight_of(workload, REQUEST_READ) + workload_weight_of(workload, REQUEST_WRITE);
    return all == 0 ? 0.5 : (double)workload_weight_of(workload, type) / (double)all;
}

void prober_imitate_clients(struct prober *prober) {
    const struct scenario *scenario = run_scenario(prober->run);
    prober->imitates = true;
    world_stream(run_world(prober->run), 0, "commands of probes", &prober->commands);
    for (uint32_t i = 0; i < prober->groups.count; i++) {
        struct workload *workload = &prober->workloads[prober->groups.items[i]];
        *workload = workload_of(scenario, &scenario->groups[prober->groups.items[i]]);
        double reads = share_of_type(workload, REQUEST_READ);
        prober->greatest_share = fmax(prober->greatest_share, fmax(reads, 1 - reads));
    }
}

static enum client_action draw_action(struct prober *prober, const struct workload *workload,
                                      enum request_type type) {
    uint64_t all = workload_weight_of(workload, type);
    uint64_t left = all == 0 ? 0 : prng_between(&prober->commands, 0, all - 1);
    for (enum client_action action = 0; action < ACTION_COUNT; action++) {
        uint32_t weight = request_type_of(action) == type ? workload->weights[action] : 0;
        if (left < weight)
            return action;
        left -= weight;
    }
    return type == REQUEST_WRITE ? ACTION_SET : ACTION_GET;
}

/* False if the keyspace refuses the drawn command, although it may take the probe's. */
static bool imitate(struct prober *prober, struct probe *probe) {
    enum { PARTS = 1000000 };
    const struct scenario *scenario = run_scenario(prober->run);
    const struct client_group *group = &scenario->groups[probe->group];
    const struct keyspace_config *keyspace = workload_keyspace_of(scenario, group);
    const struct workload *workload = &prober->workloads[probe->group];
    enum request_type type = probe->kind == PROBE_WRITE ? REQUEST_WRITE : REQUEST_READ;
    enum client_action action = draw_action(prober, workload, type);
    probe->demand = workload->demands[action];
    probe->reads_first = workload->reads_first[action];
    /* Another keyspace may refuse this group's commands. */
    if (keyspace != workload_keyspace_of(scenario, &scenario->groups[probe->reader]))
        probe->reader = probe->group;
    if (probe->kind != PROBE_REREAD)
        probe->is_beyond_mix = prng_below(&prober->commands, PARTS) >=
                               PARTS * (share_of_type(workload, type) / prober->greatest_share);
    return workload->weights[action] == 0 ||
           workload_refusal_of(workload, action, keyspace).command == NULL;
}

static void add_probe(struct prober *prober, struct probe probe) {
    if (prober->imitates && !imitate(prober, &probe)) {
        probe.sent = probe.ended = probe.due;
        *LIST_ADD(&prober->probes) = probe;
        return;
    }
    uint32_t drawn = prng_below(&prober->prng, prober->places[probe.group].count);
    struct place *place = prober->places[probe.group].items[drawn];
    probe.ended = UINT64_MAX;
    event_queue_push(&place->planned, (struct instant){probe.due}, HAPPENING_TIMER, NULL,
                     prober->probes.count);
    *LIST_ADD(&prober->probes) = probe;
    world_ask_deadline(run_world(prober->run), place->host);
}

void prober_plan(struct prober *prober, enum probe_kind kind, uint32_t count, uint64_t from,
                 uint64_t until, uint64_t read_after) {
    from = from > now_of(prober) ? from : now_of(prober);
    if (from >= until || prober->groups.count == 0)
        return;
    double most = probes_rate(run_scenario(prober->run)) * (double)(until - from) / 1e9;
    for (uint32_t i = 0; i < count && i < most; i++) {
        struct probe probe = {.kind = kind, .read_after = read_after, .key = prober->probes.count};
        probe.due = prng_between(&prober->prng, from, until - 1);
        probe.group = prober->groups.items[prng_below(&prober->prng, prober->groups.count)];
        probe.reader = prober->groups.items[prng_below(&prober->prng, prober->groups.count)];
        add_probe(prober, probe);
    }
}

/* A third are spread over all orders of magnitude, and find the scale for the others. */
static uint64_t draw_age(struct prober *prober, uint64_t oldest_stale) {
    enum { YOUNGEST = 31250, DOUBLINGS_MIN = 13, BEYOND = 500000 };
    uint32_t doublings = DOUBLINGS_MIN;
    if (prng_below(&prober->prng, 3) != 0)
        return oldest_stale == 0
                   ? 0
                   : prng_between(&prober->prng, oldest_stale / 2, oldest_stale / 2 * 3 + BEYOND);
    while ((uint64_t)YOUNGEST << doublings < 4 * oldest_stale)
        doublings++;
    uint64_t least = (uint64_t)YOUNGEST << prng_below(&prober->prng, doublings);
    return prng_between(&prober->prng, least, 2 * least);
}

static void take_answer(struct prober *prober, struct probe *probe, bool is_absent) {
    uint64_t *oldest = &prober->oldest_stale[probe->reader];
    probe->is_answered = true;
    probe->ended = now_of(prober);
    probe->is_stale = probe->kind == PROBE_REREAD && is_absent;
    if (probe->is_stale && probe->sent - probe->written > *oldest)
        *oldest = probe->sent - probe->written;
    if (probe->kind != PROBE_WRITE)
        return;
    uint64_t age =
        probe->read_after == PROBE_ANY_AGE ? draw_age(prober, *oldest) : probe->read_after;
    add_probe(prober, (struct probe){.kind = PROBE_REREAD,
                                     .due = probe->ended + age,
                                     .written = probe->ended,
                                     .key = probe->key,
                                     .group = probe->reader,
                                     .reader = probe->reader});
}

/* --- sending ---------------------------------------------------------------------------------- */

struct probe_command {
    struct bytes words[10];
    char numbers[10][4];
    uint32_t count;
};

static void add_word(struct probe_command *command, struct bytes word) {
    command->words[command->count++] = word;
}

static void add_quorum(struct probe_command *command, const char *name, uint8_t number) {
    char *digits = command->numbers[command->count];
    if (number == 0)
        return;
    (void)snprintf(digits, sizeof command->numbers[0], "%u", number);
    add_word(command, bytes_of_text(name));
    add_word(command, bytes_of_text(digits));
}

static void spell_read(const struct client_group *group, enum demand demand, struct bytes key,
                       struct probe_command *command) {
    add_word(command, bytes_of_text(demand == DEMAND_OWN_QUORUM ? "DGET" : "GET"));
    add_word(command, key);
    if (demand == DEMAND_OWN_QUORUM) {
        add_quorum(command, "R", group->r);
        add_quorum(command, "PR", group->pr);
    }
}

static void spell_write(const struct client_group *group, enum demand demand, struct bytes key,
                        struct bytes value, struct probe_command *command) {
    static const char *const NAMES[] = {[DEMAND_QUORUM] = "SET",
                                        [DEMAND_OWN_QUORUM] = "DSET",
                                        [DEMAND_OWNER] = "INCR",
                                        [DEMAND_MAJORITY] = "SETNX"};
    add_word(command, bytes_of_text(NAMES[demand]));
    add_word(command, key);
    if (demand == DEMAND_OWN_QUORUM)
        add_word(command, bytes_of_text(""));
    if (demand != DEMAND_OWNER)
        add_word(command, value);
    if (demand == DEMAND_OWN_QUORUM) {
        add_quorum(command, "W", group->w);
        add_quorum(command, "DW", group->dw);
        add_quorum(command, "PW", group->pw);
    }
}

/* GETEX counts as a read, and asks of the replicas what a write does. */
static bool sends_write(const struct probe *probe, const struct attempt *attempt) {
    if (probe->kind == PROBE_WRITE)
        return attempt->has_read || !probe->reads_first;
    return probe->kind == PROBE_READ && probe->demand >= DEMAND_OWNER;
}

static void send_probe(struct prober *prober, struct line *line, struct effects *effects) {
    struct probe *probe = &prober->probes.items[line->attempt.probe];
    const struct client_group *groups = run_scenario(prober->run)->groups;
    const struct client_group *sender = &groups[probe->group], *reader = &groups[probe->reader];
    struct buffer key = {0};
    size_t size = prng_between(&prober->prng, reader->value_size.low, reader->value_size.high);
    void *value = memory_allocate_zeroed(size, 1);
    append_format(&key, "%s@%" PRIu64 ".%u", reader->key_prefix, prober->seed, probe->key);
    struct probe_command command = {0};
    if (sends_write(probe, &line->attempt))
        spell_write(sender, probe->demand, buffer_bytes(&key), bytes_of(value, size), &command);
    else
        spell_read(sender, probe->demand, buffer_bytes(&key), &command);
    connection_select(&line->connection, reader->database, effects);
    connection_ask(&line->connection, command.words, command.count, effects);
    probe->sent = now_of(prober);
    memory_release(value);
    buffer_deinit(&key);
}

static const struct scenario_node *node_at(const struct place *place, uint32_t node) {
    return &run_scenario(place->prober->run)->cluster.nodes[place->client->nodes[node]];
}

static uint32_t choose_node(struct place *place, struct node_set tried) {
    struct node_wish wish = {.tried = tried, .prng = &place->prober->prng};
    for (uint32_t i = 0; i < place->client->node_count; i++)
        node_set_put(&wish.silent, i, place->avoided_until[i] > now_of(place->prober));
    return node_choice(place->client, &wish);
}

static struct line *free_line(struct place *place, uint32_t node) {
    for (uint32_t i = 0; i < place->lines.count; i++) {
        if (place->lines.items[i].node == node && place->lines.items[i].deadline == UINT64_MAX)
            return &place->lines.items[i];
    }
    struct line *line = LIST_ADD(&place->lines);
    *line = (struct line){.node = node};
    return line;
}

static void begin_attempt(struct place *place, struct attempt attempt, struct effects *effects) {
    struct line *line = free_line(place, choose_node(place, attempt.tried));
    node_set_add(&attempt.tried, line->node);
    line->attempt = attempt;
    line->deadline = now_of(place->prober) + place->client->group->timeout.nanoseconds;
    if (line->connection.is_open)
        send_probe(place->prober, line, effects);
    else
        connection_dial(&line->connection, &place->links_made,
                        bytes_of_text(node_at(place, line->node)->name), effects);
}

/* Silence sends a probe on to each further node, and an error as often as its group retries. */
static void fail_attempt(struct place *place, struct line *line, bool is_error,
                         struct effects *effects) {
    enum { AVOIDED_TIMEOUTS = 5 };
    const struct client_group *group = place->client->group;
    uint64_t now = now_of(place->prober);
    line->deadline = UINT64_MAX;
    line->attempt.errors += is_error;
    if (!is_error)
        connection_hang_up(&line->connection, effects);
    if (!is_error && group->failover)
        place->avoided_until[line->node] = now + AVOIDED_TIMEOUTS * group->timeout.nanoseconds;
    if (group->failover && line->attempt.errors <= group->retries &&
        node_set_count(line->attempt.tried) < place->client->node_count)
        begin_attempt(place, line->attempt, effects);
    else
        place->prober->probes.items[line->attempt.probe].ended = now;
}

/* For an absent key, DGET answers with a context alone. */
static void take_reply(struct place *place, struct line *line, struct bytes reply,
                       struct effects *effects) {
    struct probe *probe = &place->prober->probes.items[line->attempt.probe];
    if (reply.data[0] == '-') {
        fail_attempt(place, line, true, effects);
    } else if (probe->kind == PROBE_WRITE && !sends_write(probe, &line->attempt)) {
        line->attempt.has_read = true;
        send_probe(place->prober, line, effects);
    } else {
        line->deadline = UINT64_MAX;
        take_answer(place->prober, probe,
                    bytes_start_with(reply, bytes_of_text("$-1")) ||
                        bytes_start_with(reply, bytes_of_text("*1\r")));
    }
}

static void hear(struct place *place, struct line *line, const struct event *event,
                 struct effects *effects) {
    enum connection_news news = connection_hear(&line->connection, event);
    struct bytes reply;
    if (line->deadline == UINT64_MAX)
        return;
    if (news == CONNECTION_CLOSED || line->deadline <= now_of(place->prober)) {
        fail_attempt(place, line, false, effects);
    } else if (news == CONNECTION_OPENED) {
        send_probe(place->prober, line, effects);
    } else if (news == CONNECTION_BYTES &&
               connection_next_reply(&line->connection, &reply) == REPLY_WHOLE) {
        take_reply(place, line, reply, effects);
    }
}

static void place_step(void *instance, const struct event *event, struct effects *effects) {
    struct place *place = instance;
    uint64_t now = now_of(place->prober);
    place->clock_offset = event->now.nanoseconds - now;
    for (uint32_t i = 0; i < place->lines.count; i++)
        hear(place, &place->lines.items[i], event, effects);
    while (event_queue_next(&place->planned).nanoseconds <= now)
        begin_attempt(place, (struct attempt){.probe = event_queue_pop(&place->planned).generation},
                      effects);
}

static struct instant place_deadline(const void *instance) {
    const struct place *place = instance;
    uint64_t next = event_queue_next(&place->planned).nanoseconds;
    for (uint32_t i = 0; i < place->lines.count; i++)
        next = place->lines.items[i].deadline < next ? place->lines.items[i].deadline : next;
    return next == UINT64_MAX ? INSTANT_NEVER : (struct instant){next + place->clock_offset};
}

/* --- places ----------------------------------------------------------------------------------- */

static void add_place(struct prober *prober, const struct client_setup *client) {
    struct world *world = run_world(prober->run);
    struct place *place = memory_allocate_zeroed(1, sizeof *place);
    struct program program = lasting_program(place, place_step, place_deadline);
    char name[32];
    (void)snprintf(name, sizeof name, "probe@%u", client->client);
    place->prober = prober;
    place->client = client;
    place->host = world_add_host(world, name, &program);
    world_share_links(world, place->host,
                      run_scenario(prober->run)->cluster.node_count + client->client);
    world_set_step_cost(world, place->host, &(struct distribution){0});
    world_set_clock(world, place->host, &(struct clock_settings){0});
    world_start_host(world, place->host);
    if (prober->places[client->group_index].count == 0)
        *LIST_ADD(&prober->groups) = (uint8_t)client->group_index;
    *LIST_ADD(&prober->places[client->group_index]) = place;
}

struct prober *prober_create(struct run *run, uint64_t seed) {
    const struct scenario *scenario = run_scenario(run);
    struct prober *prober = memory_allocate_zeroed(1, sizeof *prober);
    uint32_t room = WORLD_HOSTS_MAX - world_host_count(run_world(run));
    prober->run = run;
    prober->seed = seed;
    world_stream(run_world(run), 0, "probes", &prober->prng);
    for (uint32_t i = 0, first = 0; i < scenario->group_count;
         first += scenario->groups[i++].count) {
        const struct client_group *group = &scenario->groups[i];
        uint32_t clients = client_group_is_load(group) ? group->count : 0;
        for (uint32_t j = 0; j < clients && j < room / scenario->group_count; j++)
            add_place(prober, run_client(run, first + j));
    }
    probes_await_cluster(run);
    return prober;
}

void prober_destroy(struct prober *prober) {
    for (uint32_t i = 0; i < SCENARIO_GROUPS_MAX; i++) {
        for (uint32_t j = 0; j < prober->places[i].count; j++) {
            struct place *place = prober->places[i].items[j];
            for (uint32_t k = 0; k < place->lines.count; k++)
                connection_deinit(&place->lines.items[k].connection);
            LIST_DEINIT(&place->lines);
            event_queue_deinit(&place->planned);
            memory_release(place);
        }
        LIST_DEINIT(&prober->places[i]);
    }
    LIST_DEINIT(&prober->groups);
    LIST_DEINIT(&prober->probes);
    memory_release(prober);
}

struct probes *prober_probes(struct prober *prober) {
    return &prober->probes;
}
