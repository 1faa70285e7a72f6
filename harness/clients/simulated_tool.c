#include "harness/clients/simulated_tool.h"

#include "engine/base/list.h"
#include "harness/clients/simulated_connection.h"
#include "sim/world_traffic.h"

#include <stdlib.h>

struct tool_link {
    struct simulated_tool *run;
    struct simulated_connection connection;
    uint32_t node;
    struct buffer asked; /* commands that have no reply yet */
};

/* The procedure, or one of its jobs. */
struct strand {
    struct tool tool;
    tool_job *job;
    void *context;
    uint32_t index;
    struct strand *parent; /* null: the procedure itself */
    enum { STRAND_NEW, STRAND_HAS_REQUEST, STRAND_WAITS } phase;
    struct instant due; /* when the request is made, or when its wait is over */
    uint32_t jobs_left;
};

struct screen {
    FILE *file;
    char *text;
    size_t size, noted;
};

struct simulated_tool {
    struct tool_setup setup;
    struct tool_command command;
    LIST_OF(struct strand *) strands; /* Jobs stand behind their parents. */
    LIST_OF(struct tool_link *) links;
    struct screen out, err;
    struct instant now, began;
    bool is_killed;
    struct effects *effects; /* of the present step */
};

/* --- links ------------------------------------------------------------------------------------ */

static bool has_printed(struct simulated_tool *run) {
    CHECK(fflush(run->out.file) == 0);
    return run->out.size > 0;
}

/* Tells the watch of the first of these commands, and returns its size. */
static size_t tell(const struct tool_link *link, struct bytes commands, bool has_ended,
                   const redisReply *reply) {
    struct simulated_tool *run = link->run;
    struct tool_exchange exchange = {.tool = run->setup.number,
                                     .node = link->node,
                                     .has_printed = has_printed(run),
                                     .has_ended = has_ended,
                                     .reply = reply};
    struct reply_reader reader = {.bytes = commands};
    struct reply head, word;
    CHECK(reply_next(&reader, &head) == REPLY_WHOLE);
    for (int64_t i = 0; i < head.integer; i++) {
        CHECK(reply_next(&reader, &word) == REPLY_WHOLE);
        if (i < EXCHANGE_WORDS)
            exchange.words[i] = word.text;
    }
    if (run->setup.watch.hear != NULL)
        run->setup.watch.hear(run->setup.watch.context, &exchange);
    return reader.at;
}

static void end_exchange(struct tool_link *link, const redisReply *reply) {
    buffer_consume(&link->asked, tell(link, buffer_bytes(&link->asked), true, reply));
}

static void hang_up(void *instance) {
    struct tool_link *link = instance;
    struct simulated_tool *run = link->run;
    while (link->asked.size > 0)
        end_exchange(link, NULL);
    connection_hang_up(&link->connection, run->effects);
    connection_deinit(&link->connection);
    buffer_deinit(&link->asked);
    uint32_t at = 0;
    while (run->links.items[at] != link)
        at++;
    run->links.items[at] = run->links.items[--run->links.count];
    free(link);
}

static uint32_t node_at(const struct scenario *scenario, const char *address) {
    struct bytes name = bytes_of(address, strcspn(address, ":"));
    uint32_t node = 0;
    while (node < scenario->cluster.node_count &&
           !bytes_equal(bytes_of_text(scenario->cluster.nodes[node].name), name))
        node++;
    return node;
}

static bool has_route(const struct simulated_tool *run, uint32_t node) {
    struct world *world = run->setup.world;
    uint32_t asked = run->command.node;
    if (node == run->setup.scenario->cluster.node_count || !world_host_has_power(world, node))
        return false;
    if (node == asked)
        return true;
    if (run->command.is_beside_node &&
        (world_link(world, asked, node)->blocked || world_link(world, node, asked)->blocked))
        return false;
    return run->setup.scenario->cluster.has_patient_operator ||
           run->setup.watch.serves(run->setup.watch.context, node);
}

static void dial(struct simulated_tool *run, struct client *client) {
    uint32_t node = node_at(run->setup.scenario, client->address);
    if (!has_route(run, node))
        return;
    struct tool_link *link = calloc(1, sizeof *link);
    CHECK(link != NULL);
    *link = (struct tool_link){.run = run, .node = node};
    *LIST_ADD(&run->links) = link; /* NOLINT(bugprone-sizeof-expression) */
    client->link = link;
    client->hang_up = hang_up;
    connection_dial(&link->connection, run->setup.links_made,
                    bytes_of_text(run->setup.scenario->cluster.nodes[node].name), run->effects);
}

static void send_commands(struct tool_link *link, struct bytes commands) {
    buffer_append(&link->asked, commands);
    if (commands.size > 0 && link->connection.is_open)
        connection_send(&link->connection, commands, link->run->effects);
    for (size_t at = 0; at < commands.size;)
        at += tell(link, bytes_slice(commands, at, commands.size - at), false, NULL);
}

/* Null when no whole reply has come. */
static redisReply *take_reply(struct tool_link *link) {
    struct bytes bytes;
    if (connection_next_reply(&link->connection, &bytes) == REPLY_CUT)
        return NULL;
    redisReader *reader = redisReaderCreate();
    void *reply = NULL;
    CHECK(reader != NULL &&
          redisReaderFeed(reader, (const char *)bytes.data, bytes.size) == REDIS_OK &&
          redisReaderGetReply(reader, &reply) == REDIS_OK && reply != NULL);
    redisReaderFree(reader);
    end_exchange(link, reply);
    return reply;
}

/* --- requests --------------------------------------------------------------------------------- */

static void add_strand(struct simulated_tool *run, struct strand strand) {
    struct strand *added = malloc(sizeof *added);
    CHECK(added != NULL);
    *added = strand;
    *LIST_ADD(&run->strands) = added; /* NOLINT(bugprone-sizeof-expression) */
}

static struct instant limit_of(const struct simulated_tool *run, const struct client *client,
                               int seconds) {
    struct instant limit = INSTANT_NEVER;
    if (seconds > 0)
        limit = instant_after(run->now, duration_of_seconds((uint64_t)seconds));
    struct instant deadline = {duration_of_milliseconds(client->deadline).nanoseconds};
    return client->deadline == 0 ? limit : instant_earlier(limit, deadline);
}

static void make_request(struct simulated_tool *run, struct strand *strand) {
    const struct tool_request *request = &strand->tool.request;
    strand->phase = STRAND_WAITS;
    switch (request->kind) {
    case TOOL_CONNECTS:
        strand->due = limit_of(run, request->client, CLIENT_CONNECT_SECONDS);
        dial(run, request->client);
        break;
    case TOOL_RECEIVES:
        strand->due = limit_of(run, request->client, request->client->answer_seconds);
        send_commands(request->client->link, buffer_bytes(&request->commands));
        break;
    case TOOL_PAUSES:
        strand->due = instant_after(run->now, duration_of_milliseconds(request->milliseconds));
        break;
    case TOOL_RUNS_JOBS:
        strand->due = INSTANT_NEVER;
        strand->jobs_left = request->count;
        for (uint32_t i = 0; i < request->count; i++)
            add_strand(run, (struct strand){.tool = tool_for_job(&strand->tool),
                                            .job = request->job,
                                            .context = request->context,
                                            .index = i,
                                            .parent = strand});
        break;
    }
    run->is_killed = run->setup.watch.kills(run->setup.watch.context, strand->parent != NULL);
}

static bool has_connected(struct client *client, bool is_late) {
    const struct tool_link *link = client->link;
    client->problem.has_connected = link != NULL && link->connection.is_open;
    if (client->problem.has_connected)
        return true;
    if (link != NULL && connection_is_dialled(&link->connection) && !is_late)
        return false;
    return !client_fail(client, "no node answers at %s", client->address);
}

static bool has_received(struct tool_request *request, bool is_late) {
    struct client *client = request->client;
    struct tool_link *link = client->link;
    redisReply *reply = link->run->is_killed ? NULL : take_reply(link);
    if (reply != NULL)
        request->reply = client_unless_error(client, reply);
    else if (!link->connection.is_open)
        (void)client_fail(client, "the node at %s closed the connection", client->address);
    else if (is_late)
        (void)client_fail(client, "the node at %s does not answer", client->address);
    return reply != NULL || client->link == NULL;
}

static bool is_answered(struct simulated_tool *run, struct strand *strand) {
    struct tool_request *request = &strand->tool.request;
    bool is_late = run->is_killed || instant_reached(run->now, strand->due);
    switch (request->kind) {
    case TOOL_CONNECTS:
        return has_connected(request->client, is_late);
    case TOOL_RECEIVES:
        return has_received(request, is_late);
    case TOOL_PAUSES:
        return is_late;
    case TOOL_RUNS_JOBS:
        return strand->jobs_left == 0;
    }
    CHECK_UNREACHABLE("a request has one of the kinds");
}

/* Runs the strand until it must wait. False when it has ended. */
static bool advance(struct simulated_tool *run, struct strand *strand) {
    uint64_t now = run->now.nanoseconds / duration_of_milliseconds(1).nanoseconds;
    for (;;) {
        if (strand->phase == STRAND_HAS_REQUEST && !run->is_killed) {
            if (instant_before(run->now, strand->due))
                return true;
            make_request(run, strand);
        }
        if (strand->phase != STRAND_NEW && !is_answered(run, strand))
            return true;
        if (strand->phase != STRAND_NEW)
            tool_resume(&strand->tool, now);
        strand->tool.now = now;
        strand->tool.is_killed = run->is_killed;
        strand->job(&strand->tool, strand->context, strand->index);
        if (strand->tool.phase != TOOL_WAITS)
            return false;
        strand->phase = STRAND_HAS_REQUEST;
        strand->due =
            has_printed(run) ? instant_after(run->began, run->command.reading_time) : run->now;
    }
}

/* A kill, and the end of a job, concern the strands that have had their turn. */
static void advance_all(struct simulated_tool *run) {
    for (bool goes_on = true; goes_on;) {
        bool was_killed = run->is_killed;
        uint32_t kept = 0;
        goes_on = false;
        for (uint32_t i = 0; i < run->strands.count; i++) {
            struct strand *strand = run->strands.items[i];
            if (advance(run, strand)) {
                run->strands.items[kept++] = strand;
                continue;
            }
            goes_on |= strand->parent != NULL && --strand->parent->jobs_left == 0;
            free(strand);
        }
        run->strands.count = kept;
        goes_on |= run->is_killed != was_killed;
    }
    CHECK(run->strands.count > 0 || run->links.count == 0);
}

/* --- the command ------------------------------------------------------------------------------ */

static void close_screen(struct screen *screen) {
    if (screen->file != NULL)
        CHECK(fclose(screen->file) == 0);
    free(screen->text);
    *screen = (struct screen){0};
}

static FILE *clear_screen(struct screen *screen) {
    close_screen(screen);
    screen->file = open_memstream(&screen->text, &screen->size);
    CHECK(screen->file != NULL);
    return screen->file;
}

struct simulated_tool *simulated_tool_create(const struct tool_setup *setup) {
    struct simulated_tool *run = calloc(1, sizeof *run);
    CHECK(run != NULL);
    run->setup = *setup;
    return run;
}

void simulated_tool_destroy(struct simulated_tool *run) {
    struct effects unperformed = {0};
    run->effects = &unperformed;
    run->setup.watch.hear = NULL;
    run->is_killed = true;
    advance_all(run);
    effects_deinit(&unperformed);
    close_screen(&run->out);
    close_screen(&run->err);
    LIST_DEINIT(&run->strands);
    LIST_DEINIT(&run->links);
    free(run);
}

void simulated_tool_start(struct simulated_tool *run, const struct tool_command *command) {
    CHECK(!simulated_tool_is_running(run));
    run->command = *command;
    run->is_killed = false;
    run->began = INSTANT_NEVER;
    struct tool tool = {.out = clear_screen(&run->out), .err = clear_screen(&run->err)};
    add_strand(run,
               (struct strand){.tool = tool, .job = command->job, .context = command->context});
}

void simulated_tool_kill(struct simulated_tool *run) {
    run->is_killed = true;
}

bool simulated_tool_is_running(const struct simulated_tool *run) {
    return run->strands.count > 0;
}

/* A replay with --verbose so shows what the command has said. */
static void note_lines(struct screen *screen, struct effects *effects) {
    CHECK(fflush(screen->file) == 0);
    for (const char *end; (end = strchr(screen->text + screen->noted, '\n')) != NULL;) {
        struct bytes line =
            bytes_of(screen->text + screen->noted, (size_t)(end - screen->text) - screen->noted);
        effects_note(effects, NOTE_INFO, arena_copy(&effects->arena, line));
        screen->noted += line.size + 1;
    }
}

void simulated_tool_step(struct simulated_tool *run, const struct event *event,
                         struct effects *effects) {
    if (!simulated_tool_is_running(run))
        return;
    run->effects = effects;
    run->now = event->now;
    run->began = instant_earlier(run->began, event->now);
    for (uint32_t i = 0; i < run->links.count; i++)
        (void)connection_hear(&run->links.items[i]->connection, event);
    advance_all(run);
    run->effects = NULL;
    if (run->is_killed) {
        effects_note(effects, NOTE_INFO, bytes_of_text("the command is killed"));
        return;
    }
    note_lines(&run->out, effects);
    note_lines(&run->err, effects);
}

/* A new strand is due at once. */
struct instant simulated_tool_deadline(const struct simulated_tool *run) {
    struct instant due = INSTANT_NEVER;
    for (uint32_t i = 0; i < run->strands.count; i++)
        due = instant_earlier(due, run->is_killed ? run->now : run->strands.items[i]->due);
    return due;
}

struct bytes simulated_tool_complaint(const struct simulated_tool *run) {
    static const char PREFIX[] = "dunlin: ";
    if (run->err.file == NULL || fflush(run->err.file) != 0 || run->err.size == 0 || run->is_killed)
        return (struct bytes){0};
    const char *end = run->err.text + run->err.size - 1, *line = end;
    while (line > run->err.text && line[-1] != '\n')
        line--;
    line += strncmp(line, PREFIX, strlen(PREFIX)) == 0 ? strlen(PREFIX) : 0;
    return bytes_of(line, (size_t)(end - line));
}

void tool_options_for(const struct scenario *scenario, uint32_t node,
                      char address[CLIENT_ADDRESS_SIZE], struct cluster_options *options) {
    (void)snprintf(address, CLIENT_ADDRESS_SIZE, "%s:7000", scenario->cluster.nodes[node].name);
    *options = (struct cluster_options){.access = {.addresses = {address}, .count = 1}};
}

bool tool_exchange_is(const struct tool_exchange *exchange, const char *command,
                      const char *subcommand) {
    return bytes_equal(exchange->words[0], bytes_of_text(command)) &&
           bytes_equal(exchange->words[1], bytes_of_text(subcommand));
}
