#include "harness/programs/programs_internal.h"

#include "engine/base/text.h"
#include "harness/base/machine.h"
#include "harness/base/output.h"
#include "harness/clients/node_choice.h"
#include "harness/judge/record/request_log.h"
#include "harness/programs/preload/time_protocol.h"
#include "harness/programs/program_notes.h"
#include "harness/scenario/scenario_programs.h"
#include "harness/scenario/start_time.h"
#include "server/text/quoting.h"

#include <ctype.h>
#include <stdlib.h>
#include <sys/wait.h>

/* Nanoseconds between two looks at a process in wall time; and of the shortest sleep. */
enum { TICK = 1000000, SLEEP_MIN = 50000, COMPLAINT_BYTES_MAX = 300 };

struct programs *programs_create(const struct program_options *options, struct history *history,
                                 struct world *world, struct schedule *schedule) {
    const struct scenario *scenario = history->scenario;
    if (!scenario_has_programs(scenario))
        return NULL;
    CHECK(options != NULL);
    struct programs *programs = memory_allocate_zeroed(1, sizeof *programs);
    programs->options = *options;
    programs->scenario = scenario;
    programs->history = history;
    programs->world = world;
    programs->schedule = schedule;
    programs->deadline = NO_TIME;
    programs->log.exit_status = -1;
    programs->wall_zero = wall_nanoseconds();
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if (scenario->faults[i].when.command != NULL)
            triggers_add(programs, &scenario->faults[i]);
    }
    return programs;
}

void programs_destroy(struct programs *programs) {
    if (programs == NULL)
        return;
    for (uint32_t i = 0; i < programs->count; i++) {
        struct program_client *client = &programs->clients[i];
        if (client->live != NULL) /* what it says now belongs to no turn */
            programs->options.recording->turn = programs->turn + 1;
        live_program_end(client->live);
        gateway_deinit(client);
        id_map_deinit(&client->doubts);
        buffer_deinit(&client->complaint);
        buffer_deinit(&client->last_output);
        buffer_deinit(&client->name_server);
    }
    private_server_end(programs->server);
    if (programs->directory[0] != 0)
        output_directory_remove(programs->directory);
    for (uint32_t i = 0; i < programs->placed.count; i++)
        scenario_destroy(programs->placed.items[i].scenario);
    LIST_DEINIT(&programs->placed);
    LIST_DEINIT(&programs->triggers);
    LIST_DEINIT(&programs->lasting);
    LIST_DEINIT(&programs->log.events);
    LIST_DEINIT(&programs->log.hits);
    LIST_DEINIT(&programs->log.failed_tests);
    arena_deinit(&programs->log.texts);
    buffer_deinit(&programs->refusal);
    memory_release(programs);
}

/* --- a program's end -------------------------------------------------------------------------- */

/* The last error alone is often the same for different failures: a bare "AssertionError", or the
 * last of several tests. So the assert of a traceback counts too, and each test that a runner
 * names as failed. */
static void note_assertion(struct program_client *client, struct bytes line) {
    static const char *const SIGNS[] = {"    assert ", "FAILED ", "FAIL: ", "--- FAIL: "};
    for (size_t i = 0; i < sizeof SIGNS / sizeof SIGNS[0]; i++) {
        size_t begin = strlen(SIGNS[i]), end = begin, used = strlen(client->assertions);
        if (!bytes_start_with(line, bytes_of_text(SIGNS[i])))
            continue;
        while (end < line.size && (i == 0 || line.data[end] != ' '))
            end++;
        (void)snprintf(client->assertions + used, sizeof client->assertions - used, "%s%.*s",
                       used == 0 ? "" : "; ", (int)(end - begin), (const char *)line.data + begin);
    }
}

static void keep_last_output(struct buffer *last, struct bytes line) {
    text_append(last, last->size > 0 && line.size > 0 ? " | " : "");
    buffer_append(last, line);
    if (last->size > COMPLAINT_BYTES_MAX)
        buffer_consume(last, last->size - COMPLAINT_BYTES_MAX);
}

/* The last line that names an error, outside a stack trace; or else the last line. */
static void hear_output(struct program_client *client, struct bytes line) {
    static const char *const SIGNS[] = {"Error", "error:", "Exception", "FAILED", "panic:"};
    bool complains = false;
    (void)program_tell(client, PROGRAM_OUTPUT, line);
    note_assertion(client, line);
    failed_tests_hear(&client->all->log.failed_tests, line);
    if (client->all->options.probe != NULL)
        test_timeline_hear(&client->all->options.probe->tests, line);
    keep_last_output(&client->last_output, line);
    if (line.size == 0 || isspace(line.data[0]))
        return;
    for (size_t i = 0; i < sizeof SIGNS / sizeof SIGNS[0]; i++)
        complains |= memmem(line.data, line.size, SIGNS[i], strlen(SIGNS[i])) != NULL;
    if (client->has_complained && !complains)
        return;
    client->has_complained = complains;
    line.size = line.size < COMPLAINT_BYTES_MAX ? line.size : COMPLAINT_BYTES_MAX;
    buffer_clear(&client->complaint);
    append_one_line(&client->complaint, line);
}

static void hear_note(struct program_client *client, const struct recorded_entry *entry) {
    client->all->notes |= entry->number < PROGRAM_NOTES ? 1U << entry->number : 0;
    if (entry->number == NOTE_NO_DNS && client->name_server.size == 0)
        buffer_append(&client->name_server, entry->bytes);
}

/* Many programs look up names that they do not need. So a lookup is blamed only for a failure that
 * no fault explains. */
static void refuse_lookup(struct program_client *client) {
    struct buffer why = {0};
    append_format(&why,
                  "fails after it has asked the name server %.*s, which virtual time cannot "
                  "serve. " USE_WALL_TIME ", or name the host localhost",
                  (int)client->name_server.size, (const char *)client->name_server.data);
    program_refuse(client, buffer_bytes(&why));
    buffer_deinit(&why);
}

/* Failures that differ only in words with digits have one cause. */
static void fail(struct program_client *client, struct bytes what) {
    struct programs *all = client->all;
    struct violation violation = {.oracle = ORACLE_PROGRAMS, .at = world_now(all->world)};
    struct buffer rule = {0};
    if (client->name_server.size > 0 && !all->has_met_fault)
        refuse_lookup(client);
    if (all->history->verdict.failed)
        return;
    text_append(&rule, client->setup->group->name);
    violation_append_shape(what, &rule);
    (void)snprintf(violation.rule, sizeof violation.rule, "%.*s", (int)rule.size,
                   (const char *)rule.data);
    memcpy(violation.detail, client->assertions, sizeof violation.detail);
    history_fail(all->history, &violation, "%s %.*s", client->name, (int)what.size,
                 (const char *)what.data);
    if (all->history->verdict.failed)
        all->log.failed = named(client->setup->client);
    buffer_deinit(&rule);
}

static void hear_exit(struct program_client *client, int status) {
    struct buffer text = {0};
    client->phase = PROGRAM_ENDED;
    client->all->log.exit_status = status;
    if (WIFEXITED(status))
        append_format(&text, "exits with code %d", WEXITSTATUS(status));
    else
        append_format(&text, "is ended by signal %d (%s)", WTERMSIG(status),
                      strsignal(WTERMSIG(status)));
    (void)program_tell(client, PROGRAM_LIFE, buffer_bytes(&text));
    text_append(&text, client->complaint.size > 0 ? ": " : "");
    buffer_append(&text, buffer_bytes(&client->complaint));
    if (status != 0)
        fail(client, buffer_bytes(&text));
    buffer_deinit(&text);
}

static void fail_for_time(struct program_client *client) {
    struct buffer text = {0};
    append_format(&text, "has not ended within converge_within, %g s after %s",
                  (double)client->all->scenario->converge_within.nanoseconds / 1e9,
                  client->all->is_last_due ? "its start" : "the scenario's duration");
    for (uint32_t i = 0; i < client->connections.count; i++) {
        const struct sent_command *sent = client->connections.items[i].first;
        if (sent == NULL || sent->command == NULL)
            continue;
        append_format(&text, ": since %.3f s it waits for the reply to %s", (double)sent->at / 1e9,
                      sent->command->name);
        break;
    }
    fail(client, buffer_bytes(&text));
    buffer_deinit(&text);
}

/* Links are numbered on, but the connections of the next process begin at 1 again. */
static void end_process(struct program_client *client) {
    live_program_end(client->live);
    client->live = NULL;
    client->must_die = client->is_paused = client->has_complained = false;
    client->assertions[0] = 0;
    client->connections_made = 0;
    for (uint32_t i = 0; i < client->connections.count; i++) {
        client->connections.items[i].is_closed_by_program = true;
        client->connections.items[i].number = 0;
    }
}

/* --- turns ------------------------------------------------------------------------------------ */

/* The processes of a group take its nodes in turn. The number after the last node's is that of the
 * load balancer. */
static uint32_t home_of(const struct client_setup *setup) {
    struct node_wish wish = {.turn = setup->client - setup->first_of_group->client};
    if (setup->group->choice == CHOICE_ANY)
        return setup->history->scenario->cluster.node_count;
    return setup->nodes[node_choice(setup, &wish)];
}

static void tell_start(struct program_client *client) {
    struct buffer text = {0};
    char start[START_TIME_SIZE];
    start_time_format(client->all->scenario, start);
    text_append(&text, "starts");
    if (client->all->turn == 1 && client->has_virtual_time)
        append_format(&text, " (start_time: %s)", start);
    (void)program_tell(client, PROGRAM_LIFE, buffer_bytes(&text));
    buffer_deinit(&text);
}

static bool make_directories(struct programs *all) {
    char shared[2 * PATH_MAX];
    (void)snprintf(all->directory, sizeof all->directory, "%s/XXXXXX", all->options.scratch);
    if (mkdtemp(all->directory) == NULL)
        return false;
    (void)snprintf(all->temporary, sizeof all->temporary, "%s/tmp", all->directory);
    (void)snprintf(shared, sizeof shared, "%s/shared", all->directory);
    return output_directory_make(shared);
}

/* A test that only computes ends no turn, but its time must be noticed. */
static bool is_stopped_during_turn(void *context) {
    struct programs *all = context;
    probe_follow_tests(all);
    return all->options.probe->is_stopped;
}

/* A private server comes first, and the program starts in a later turn, when that is ready. */
static void start_process(struct program_client *client) {
    struct programs *all = client->all;
    struct live_setup setup = {
        .client = client->setup,
        .recording = all->options.recording,
        .name = client->name,
        .words = client->setup->group->program.words,
        .directory = all->directory,
        .files = {.scratch = all->options.keeps_files ? NULL : all->options.scratch,
                  .temporary = all->temporary,
                  .layer = all->options.layer,
                  .base_layer = all->options.base_layer,
                  .drops_caches = all->options.probe == NULL},
        .gives_up = all->options.probe != NULL ? is_stopped_during_turn : NULL,
        .context = all,
        .home = home_of(client->setup),
        .seed = prng_u64(&client->prng),
        .has_virtual_time = client->has_virtual_time,
        .has_terminal = client->has_terminal};
    CHECK(client->phase == PROGRAM_WAITS && client->live == NULL);
    bool is_live = all->options.scratch != NULL;
    if (is_live && all->directory[0] == 0 && !make_directories(all)) {
        program_recording_add(setup.recording, RECORDED_REFUSAL, 0,
                              bytes_of_text("cannot get its directory"));
    } else if (all->options.server != NULL && all->server == NULL) {
        all->server = private_server_start(all->options.server, &setup);
    } else {
        client->phase = PROGRAM_RUNS;
        tell_start(client);
        client->live = is_live ? live_program_start(&setup) : NULL;
    }
}

static void play_turn(struct program_client *client) {
    struct programs *all = client->all;
    uint64_t soonest = programs_now(all) + SLEEP_MIN;
    struct recorded_entry entry;
    while (program_recording_next(all->options.recording, &all->position, all->turn, &entry)) {
        if (entry.kind == RECORDED_OUTPUT)
            hear_output(client, entry.bytes);
        else if (entry.kind == RECORDED_SLEEP)
            client->wakes_at = entry.number > soonest ? entry.number : soonest;
        else if (entry.kind == RECORDED_EXIT)
            hear_exit(client, (int)entry.number);
        else if (entry.kind == RECORDED_REFUSAL)
            program_refuse(client, entry.bytes);
        else if (entry.kind == RECORDED_NOTE)
            hear_note(client, &entry);
        else
            gateway_take(client, &entry);
    }
}

/* A person has no deadline, but a recording that has run out will bring no end any more. */
static uint64_t deadline_of(const struct program_client *client) {
    const struct programs *all = client->all;
    const struct fault_injection *probe = all->options.probe;
    if (probe != NULL && probe->ends_at != 0 && probe->ends_at < all->deadline)
        return probe->ends_at;
    bool may_end =
        all->options.scratch != NULL || all->position < all->options.recording->entries.size;
    return client->has_terminal && may_end ? NO_TIME : all->deadline;
}

static void take_turn(struct program_client *client, uint64_t now) {
    struct programs *all = client->all;
    bool is_late = now >= deadline_of(client);
    all->options.recording->turn = ++all->turn;
    client->has_news = false;
    client->wakes_at = client->has_virtual_time ? NO_TIME : now + TICK;
    if (is_late || client->must_die) {
        client->phase = is_late ? PROGRAM_ENDED : PROGRAM_WAITS;
        end_process(client);
    } else if (client->phase == PROGRAM_WAITS) {
        start_process(client);
    }
    const struct fault_injection *probe = all->options.probe;
    if (client->live != NULL && probe != NULL)
        live_program_expect_results(client->live,
                                    !probe->tests.is_reported || probe->tests.is_unlinked);
    if (client->live != NULL)
        live_program_turn(client->live, now);
    probe_follow_tests(all);
    play_turn(client);
    if (is_late)
        fail_for_time(client);
    else if (client->phase == PROGRAM_ENDED)
        end_process(client);
}

/* A program starts once the cluster has formed, as it would in production. */
static uint64_t next_turn(const struct program_client *client, uint64_t now) {
    const struct programs *all = client->all;
    const struct client_group *group = client->setup->group;
    uint64_t next = client->has_news ? now : client->wakes_at;
    if (client->phase == PROGRAM_ENDED || all->history->verdict.failed ||
        (group->program.runs_last && !all->is_last_due))
        return NO_TIME;
    if (all->server != NULL && all->server->phase != SERVER_READY)
        return NO_TIME;
    if (client->must_die)
        return now;
    if (client->is_paused || client->is_down)
        return client->resumes_at != 0 ? client->resumes_at : NO_TIME;
    if (client->phase == PROGRAM_WAITS)
        next = request_log_is_early(all->history->requests, now) ? now + TICK
                                                                 : group->start.nanoseconds;
    return next < deadline_of(client) ? next : deadline_of(client);
}

static void step(void *instance, const struct event *event, struct effects *effects) {
    struct program_client *client = instance;
    uint64_t now = programs_now(client->all);
    uint32_t actions = client->all->schedule->count;
    client->zero = event->now.nanoseconds - now;
    client->name = world_host_name(client->all->world, client->host);
    gateway_receive(client, event, effects);
    if (client->resumes_at != 0 && client->resumes_at <= now) {
        client->resumes_at = 0;
        program_pause(client, false);
    }
    if (next_turn(client, now) <= now && client->all->schedule->count == actions) {
        (void)program_keep_pace(client, 0);
        take_turn(client, now);
    }
    client->due = NO_TIME;
    gateway_forward(client, effects);
    if (next_turn(client, now) < client->due)
        client->due = next_turn(client, now);
}

static struct instant deadline(const void *instance) {
    const struct program_client *client = instance;
    return client->due > INT64_MAX / 2 ? INSTANT_NEVER
                                       : (struct instant){client->zero + client->due};
}

struct program programs_add(struct programs *programs, struct client_setup *setup) {
    struct program_client *client = &programs->clients[programs->count++];
    *client = (struct program_client){
        .all = programs,
        .setup = setup,
        .host = programs->scenario->cluster.node_count + setup->client,
        .has_virtual_time =
            setup->group->program.has_virtual_time && !programs->history->truth.is_real,
        .has_terminal = programs->options.recording->is_interactive &&
                        setup == setup->first_of_group && strcmp(setup->group->name, "app") == 0};
    client->has_virtual_time &= !client->has_terminal;
    world_stream(programs->world, client->host, "program", &client->prng);
    return lasting_program(client, step, deadline);
}

/* --- the run's end ---------------------------------------------------------------------------- */

bool programs_are_running(const struct programs *programs) {
    for (uint32_t i = 0; i < programs->count; i++) {
        const struct program_client *client = &programs->clients[i];
        if ((client->phase != PROGRAM_ENDED || client->connections.count > 0) &&
            (!client->setup->group->program.runs_last || programs->is_last_due))
            return true;
    }
    return false;
}

/* Faults that come after the programs still matter to one that runs last. */
bool programs_end_workload(const struct programs *programs) {
    const struct schedule *schedule = programs->schedule;
    bool has_last = programs->clients[programs->count - 1].setup->group->program.runs_last;
    if (has_last && schedule->count > 0 &&
        schedule->items[schedule->count - 1].at > programs_now(programs))
        return false;
    return programs->count == scenario_client_count(programs->scenario) &&
           !programs_are_running(programs);
}

void programs_finish(struct programs *programs, bool last) {
    uint64_t now = programs_now(programs);
    programs->deadline = now + programs->scenario->converge_within.nanoseconds;
    programs->is_last_due = last;
    programs->lasting.count = 0;
    if (last)
        programs->wall_zero = wall_nanoseconds() - now;
    for (uint32_t i = 0; i < programs->count; i++) {
        programs->clients[i].is_down = false;
        program_pause(&programs->clients[i], false);
        program_wake(&programs->clients[i]);
    }
}

const char *programs_refusal(const struct programs *programs) {
    return (const char *)programs->refusal.data;
}

void programs_name_notes(const struct programs *programs, char *to, size_t size) {
    struct buffer text = {0};
    program_notes_append(programs->notes, programs->history->verdict.failed, &text);
    buffer_put_u8(&text, 0);
    (void)snprintf(to, size, "%s", (const char *)text.data);
    buffer_deinit(&text);
}

bool programs_obstacle(const struct programs *programs, char *why, size_t size) {
    if (programs->scenario->expect.modes[ORACLE_ACTIVITY] != ORACLE_CHECKED)
        return false;
    for (uint32_t i = 0; i < programs->count; i++) {
        const struct program_client *client = &programs->clients[i];
        if (client->answers > 0 || client->setup->group->program.runs_last)
            continue;
        (void)snprintf(why, size, "%s %s, so the run proves nothing", client->name,
                       client->links_made == 0 ? "never sent a command to the cluster in REDIS_URL"
                                               : "had no command that succeeded");
        return true;
    }
    if (programs->has_met_fault || programs->scenario->fault_count + programs->placed.count == 0)
        return false;
    (void)snprintf(why, size,
                   "no program met a fault, so the run proves nothing: let faults begin "
                   "earlier, or aim them with when.command");
    return true;
}

uint64_t programs_turns(const struct programs *programs) {
    return programs->turn;
}

const struct program_log *programs_log(const struct programs *programs) {
    return &programs->log;
}
