#include "harness/real/real_internal.h"

#include "harness/base/machine.h"
#include "harness/base/output.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>

enum {
    TEND_EVERY = 20 * MILLISECOND,
    LOAD_EVERY = 1000 * MILLISECOND,
    SYNC_EVERY_MILLISECONDS = 200,
    FORMING_SECONDS_MAX = 60,
    FORMING_STEP = 10, /* nanoseconds of the world's time */
    CONVERGING_SLACK_SECONDS = 10,
};

/* --- a slow machine --------------------------------------------------------------------------- */

/* Its syncs show how long those of the nodes take. */
static void start_disk_probe(struct real *real) {
    real->last_sync = mmap(NULL, sizeof *real->last_sync, PROT_READ | PROT_WRITE,
                           MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    int file = open(real->directory, O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600);
    CHECK(real->last_sync != MAP_FAILED);
    real->disk_probe = file < 0 ? 0 : process_fork();
    while (file >= 0 && real->disk_probe == 0) {
        uint64_t began = wall_nanoseconds();
        if (write(file, "", 1) == 1)
            fdatasync(file);
        *real->last_sync = wall_nanoseconds() - began;
        poll(NULL, 0, SYNC_EVERY_MILLISECONDS);
    }
    close(file);
}

/* A delay of an eighth of request_timeout can make a request fail: one takes several turns. */
static void note_delay(struct real *real, const char *who, const char *what, uint64_t delay) {
    if (delay < real->scenario->cluster.node.request_timeout.nanoseconds / 8)
        return;
    real_truth_disturb(real);
    real->stalled += delay;
    if (real->stall[0] == 0)
        (void)snprintf(real->stall, sizeof real->stall, "%s %s for %.3f s at %.3f s", who, what,
                       (double)delay / 1e9, (double)real_world_now(real).nanoseconds / 1e9);
}

static void watch_machine(struct real *real, uint64_t now) {
    note_delay(real, "a sync", "waited for the disk", atomic_exchange(real->last_sync, 0));
    if (now < real->next_load)
        return;
    real->next_load = now + LOAD_EVERY;
    for (uint32_t i = 0; i < real->scenario->cluster.node_count; i++) {
        struct real_node *node = &real->nodes[i];
        unsigned long long waited = node->process == 0 ? 0 : process_waited(node->process);
        if (waited > node->waited)
            note_delay(real, node->name, "waited for a processor", waited - node->waited);
        node->waited = waited;
    }
}

/* A harness that stands still is a partition that the scenario does not have. */
static void watch_harness(struct real *real, struct instant now) {
    uint64_t lag = duration_between(real_world_now(real), now).nanoseconds;
    uint64_t timeout = real->scenario->cluster.node.request_timeout.nanoseconds;
    lag -= lag < TEND_EVERY ? lag : TEND_EVERY;
    note_delay(real, "the harness", "was held up", lag);
    if (lag > larger_of(timeout, duration_of_seconds(1).nanoseconds))
        real_cut(real, "the harness was held up for %.3f s", (double)lag / 1e9);
}

/* --- time ------------------------------------------------------------------------------------- */

static void tend_nodes(struct real *real) {
    for (uint32_t i = 0; i < real->scenario->cluster.node_count; i++)
        relay_tend(&real->nodes[i]);
    reports_tend(real);
}

static void tend(struct real *real, uint64_t now) {
    real->next_tending = now + TEND_EVERY;
    tend_nodes(real);
    operator_tend(real);
    operator_accept_losses(real);
    backups_tend(real);
    watch_machine(real, now);
}

static void pass_time(void *context, struct instant until) {
    struct real *real = context;
    struct world *world = real->run->world;
    uint32_t actions = real->run->schedule.count;
    while (instant_before(world_now(world), until) && !real->run->history->verdict.failed) {
        struct instant now = real_now(real);
        if (now.nanoseconds >= real->next_tending)
            tend(real, now.nanoseconds);
        struct instant next = instant_earlier(instant_earlier(world_next(world), until),
                                              (struct instant){real->next_tending});
        if (instant_before(now, until))
            sockets_wait(real->loop, duration_between(now, next));
        now = real_now(real);
        watch_harness(real, now);
        real_truth_tend(real, now);
        world_run_until(world, instant_earlier(now, until));
        if (real->run->schedule.count != actions) /* a program has brought a fault about */
            return;
    }
    world_run_until(world, until);
}

static void note_action(void *context, const struct action *action) {
    struct real *real = context;
    real_truth_disturb(real);
    for (uint32_t i = 0; action->kind == ACT_BACKUP && i < real->scenario->cluster.node_count;
         i++) {
        if (host_set_has(&action->from, i))
            backups_begin(real, i);
    }
}

/* --- the start -------------------------------------------------------------------------------- */

/* Null: all founders are linked and in sync. */
static const struct real_node *find_unready(const struct real *real) {
    for (uint32_t i = 0; i < real->scenario->cluster.founder_count; i++) {
        const struct node_report *report = &real->nodes[i].report;
        if (!report->is_ready || report->members_down > 0 || report->out_of_sync > 0)
            return &real->nodes[i];
    }
    return NULL;
}

static void set_links_instant(struct real *real) {
    uint32_t count = real->scenario->cluster.node_count;
    for (uint32_t i = 0; i < count * count; i++) {
        if (i / count != i % count)
            *world_link(real->run->world, i / count, i % count) = (struct link_settings){0};
    }
}

/* The administrators stay paused: real_operator.c does their work. */
static void pause_clients(struct real *real, bool are_paused) {
    struct world *world = real->run->world;
    uint32_t count = world_host_count(world);
    if (!are_paused && real->run->roll != NULL)
        count = scenario_first_administrator(real->scenario);
    for (uint32_t host = real->scenario->cluster.node_count; host < count; host++) {
        if (world_host_is_up(world, host))
            (are_paused ? world_pause_host : world_resume_host)(world, host);
    }
}

/* Scenarios take it that nodes meet within milliseconds. So the world's time begins when they have,
 * and until then their bytes pass in next to none of it. */
static void form_cluster(struct real *real) {
    struct world *world = real->run->world;
    uint64_t began = wall_nanoseconds();
    const struct real_node *unready;
    set_links_instant(real);
    pause_clients(real, true);
    for (uint64_t tended = 0;
         (unready = find_unready(real)) != NULL && !real->run->history->verdict.failed;) {
        world_run_until(world, (struct instant){world_now(world).nanoseconds + FORMING_STEP});
        sockets_wait(real->loop, (struct duration){MILLISECOND});
        if (wall_nanoseconds() - tended < TEND_EVERY)
            continue;
        tended = wall_nanoseconds();
        tend_nodes(real);
        if (unready->process == 0)
            history_fail(real->run->history, VIOLATION(ORACLE_PROGRESS, world_now(world)),
                         "%s does not start: %s", unready->name, unready->last_words);
        if (tended - began > duration_of_seconds(FORMING_SECONDS_MAX).nanoseconds)
            real_cut(real, "%s was not ready after %d s", unready->name, FORMING_SECONDS_MAX);
    }
}

/* The world's time 0 is a whole millisecond of the time of day. */
static void start_clock(struct real *real) {
    struct timespec day;
    clock_gettime(CLOCK_REALTIME, &day);
    uint64_t now = wall_nanoseconds(), passed = real_world_now(real).nanoseconds;
    uint64_t nanoseconds =
        duration_of_seconds((uint64_t)day.tv_sec).nanoseconds + (uint64_t)day.tv_nsec - passed;
    real->scenario->world.epoch.milliseconds = nanoseconds / MILLISECOND;
    real->zero = now - passed - nanoseconds % MILLISECOND;
    injector_end_all(real->run->injector);
    pause_clients(real, false);
    real->run->history->truth.calm_since = 0;
    for (uint32_t i = 0; i < real->scenario->cluster.node_count; i++)
        real->nodes[i].waited = real->nodes[i].process ? process_waited(real->nodes[i].process) : 0;
}

static void issue_certificates(struct real *real) {
    struct real_tool tool = {0};
    struct command_line command;
    char text[PATH_MAX];
    command_begin(&command, real, "certificate", "authority", NULL);
    bool is_issued = tool_run(real, &tool, &command);
    for (uint32_t i = 0; is_issued && i < real->scenario->cluster.node_count; i++) {
        command_begin(&command, real, "certificate", "node", real->nodes[i].name, "127.0.0.1",
                      NULL);
        is_issued = tool_run(real, &tool, &command);
    }
    tool_read_end(real, &tool, text);
    if (!is_issued)
        real_give_up("cannot issue certificates: %s", text);
    (void)snprintf(text, sizeof text, "%s/ca.pem", real->directory);
    real->tls = sockets_trust(text);
}

static struct program program_of(void *context, struct run *run, uint32_t node) {
    struct real *real = context;
    real->run = run;
    return relay_program(&real->nodes[node]);
}

/* The machine has its own speed. Each connection between nodes takes two descriptors here. */
static void prepare(struct real *real) {
    struct rlimit files;
    struct scenario *scenario = real->scenario;
    real_drop_unjudged(real);
    scenario->converge_within.nanoseconds +=
        duration_of_seconds(CONVERGING_SLACK_SECONDS).nanoseconds;
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++) {
        struct scenario_node *node = &scenario->cluster.nodes[i];
        node->step_cost = node->asking_cost = (struct distribution){0};
    }
    (void)signal(SIGPIPE, SIG_IGN);
    if (getrlimit(RLIMIT_NOFILE, &files) == 0)
        setrlimit(RLIMIT_NOFILE, &(struct rlimit){files.rlim_max, files.rlim_max});
    real->loop = memory_allocate(sizeof *real->loop);
    if (uv_loop_init(real->loop) != 0 || !output_directory_make(real->directory))
        real_give_up("cannot prepare a real run: %s", strerror(errno));
}

struct real *real_create(struct scenario *scenario, uint64_t seed,
                         const struct real_settings *settings, const char *directory,
                         struct run_result *result) {
    struct buffer why = {0};
    if (real_refuses(scenario, seed, settings, &why)) {
        *result = (struct run_result){.status = RUN_REFUSED, .is_real = true};
        (void)snprintf(result->sentence, sizeof result->sentence, "%.*s", (int)why.size,
                       (const char *)why.data);
        buffer_deinit(&why);
        return NULL;
    }
    struct real *real = memory_allocate_zeroed(1, sizeof *real);
    real->scenario = scenario;
    real->settings = *settings;
    real->hooks = (struct real_nodes){
        real,          program_of,           pass_time, note_action, real_cluster_rests,
        backups_judge, operator_finds_health};
    if (snprintf(real->directory, sizeof real->directory, "%s", directory) >=
        (int)sizeof real->directory)
        real_give_up("the path is too long: %s", directory);
    prepare(real);
    start_disk_probe(real);
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++)
        daemon_init(&real->nodes[i], real, i);
    if (settings->uses_tls)
        issue_certificates(real);
    struct run_setup setup = {
        .programs = settings->programs, .real = &real->hooks, .keeps_log = true};
    (void)run_create_with(scenario, seed, &setup);
    world_stream(real->run->world, 0, "real", &real->prng);
    real_truth_begin(real);
    return real;
}

/* --- the end ---------------------------------------------------------------------------------- */

static void kill_all(struct real *real) {
    for (uint32_t i = 0; i < real->scenario->cluster.node_count; i++)
        process_kill(&real->nodes[i].process);
    process_kill(&real->admin.tool.process);
    process_kill(&real->backup_tool.process);
    process_kill(&real->loss_tool.process);
    process_kill(&real->health_tool.process);
    process_kill(&real->disk_probe);
}

/* The stall behind a failure may not be over yet. */
static void await_sync(struct real *real) {
    uint64_t began = wall_nanoseconds(),
             most = duration_of_seconds(FORMING_SECONDS_MAX).nanoseconds;
    while (real->disk_probe != 0 && *real->last_sync == 0 && wall_nanoseconds() - began < most)
        poll(NULL, 0, SYNC_EVERY_MILLISECONDS);
    real->next_load = 0;
    watch_machine(real, 0);
}

static void blame_machine(const struct real *real, struct run_result *result) {
    char failure[sizeof result->sentence];
    bool has_failed = result->status == RUN_FAILED || result->status == RUN_NOT_CONVERGED;
    bool may_be_cause =
        result->status == RUN_NOT_CONVERGED
            ? real->stalled > duration_of_seconds(CONVERGING_SLACK_SECONDS).nanoseconds
            : real->stalled > 0 && real_depends_on_speed(result->violation.oracle);
    if (!real->is_cut && !(has_failed && may_be_cause))
        return;
    memcpy(failure, result->sentence, sizeof failure);
    (void)snprintf(result->sentence, sizeof result->sentence, "the machine stalled: %s%s%.600s",
                   real->stall, real->is_cut ? "" : "; so it proves nothing that ",
                   real->is_cut ? "" : failure);
    result->status = RUN_CUT_SHORT;
}

void real_execute(struct real *real, struct run_result *result) {
    form_cluster(real);
    start_clock(real);
    run_execute(real->run, INSTANT_NEVER, result);
    if (real->run->history->verdict.failed)
        await_sync(real);
    kill_all(real);
    result->is_real = true;
    result->hash = 0;
    blame_machine(real, result);
    real_name_unjudged(real, result);
}

struct run *real_run_of(const struct real *real) {
    return real->run;
}

const struct hint_samples *real_hints(const struct real *real) {
    return &real->hints;
}

void real_destroy(struct real *real) {
    if (real == NULL)
        return;
    kill_all(real);
    run_destroy(real->run);
    for (uint32_t i = 0; i < real->scenario->cluster.node_count; i++)
        daemon_deinit(&real->nodes[i]);
    (void)uv_run(real->loop, UV_RUN_NOWAIT); /* finishes closing the sockets */
    CHECK(uv_loop_close(real->loop) == 0);
    memory_release(real->loop);
    munmap(real->last_sync, sizeof *real->last_sync);
    tls_context_close(real->tls);
    cluster_map_destroy(real->map);
    LIST_DEINIT(&real->hints);
    LIST_DEINIT(&real->deadlines);
    LIST_DEINIT(&real->backups);
    buffer_deinit(&real->not_judged);
    memory_release(real->datings);
    memory_release(real);
}
