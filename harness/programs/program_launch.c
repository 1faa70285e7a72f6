#include "harness/programs/program_launch.h"

#include "harness/programs/port_guard.h"
#include "harness/programs/preload/shared_clock.h"
#include "harness/programs/preload/time_protocol.h"
#include "harness/programs/program_notes.h"
#include "harness/programs/tracer/isolation.h"
#include "harness/programs/tracer/tracer.h"
#include "harness/scenario/scenario_programs.h"
#include "server/text/quoting.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdarg.h>
#include <sys/personality.h>
#include <unistd.h>

enum ability { CAN_TRACE, CAN_GUARD, CAN_ISOLATE, CAN_FIX_ADDRESSES, ABILITIES };

/* Addresses decide the order of some hash tables. */
static bool fix_addresses(void) {
    return personality(ADDR_NO_RANDOMIZE) != -1;
}

static bool can_fix_addresses(void) {
    return succeeds_in_child(fix_addresses);
}

static bool system_allows(enum ability ability) {
    static bool (*const PROBES[ABILITIES])(void) = {tracer_is_possible, port_guard_is_possible,
                                                    isolation_is_possible, can_fix_addresses};
    static enum { UNTRIED, ALLOWED, DENIED } known[ABILITIES];
    if (known[ability] == UNTRIED)
        known[ability] = PROBES[ability]() ? ALLOWED : DENIED;
    return known[ability] == ALLOWED;
}

static bool allows_or_note(const struct live_setup *setup, enum ability ability,
                           enum program_note note) {
    if (!system_allows(ability))
        program_recording_add(setup->recording, RECORDED_NOTE, note, (struct bytes){0});
    return system_allows(ability);
}

static void find_library(struct program_launch *launch, const char *name, struct buffer *problem) {
    char own[PATH_MAX], path[2 * PATH_MAX];
    bool is_known = realpath("/proc/self/exe", own) != NULL;
    (void)snprintf(path, sizeof path, "%.*s/../lib/dunlin/%s",
                   is_known ? (int)(strrchr(own, '/') - own) : 0, own, name);
    if (realpath(path, launch->library) == NULL)
        append_format(problem, "needs %s: %s", path, strerror(errno));
    else if (strpbrk(launch->library, " :") != NULL)
        append_format(problem, "cannot preload %s, whose path has a space or a colon",
                      launch->library);
}

static bool needs_guard(const struct program_launch *launch) {
    return launch->method != LAUNCH_TRACED && launch->mapped_ports.data[0] != 0;
}

void program_launch_init(struct program_launch *launch, const struct live_setup *setup,
                         struct buffer *problem) {
    *launch = (struct program_launch){.setup = setup, .method = LAUNCH_IN_WALL_TIME};
    scenario_append_mapped_ports(&launch->mapped_ports);
    buffer_put_u8(&launch->mapped_ports, 0);
    if (setup->has_virtual_time) {
        launch->method =
            allows_or_note(setup, CAN_TRACE, NOTE_LIBRARY_TIME) ? LAUNCH_TRACED : LAUNCH_PRELOADED;
        allows_or_note(setup, CAN_FIX_ADDRESSES, NOTE_RANDOM_ADDRESSES);
    }
    bool lacks_guard = needs_guard(launch) && !allows_or_note(setup, CAN_GUARD, NOTE_LIBRARY_PORTS);
    if (launch->method == LAUNCH_TRACED) {
        allows_or_note(setup, CAN_ISOLATE, NOTE_NO_NAMESPACES);
        find_library(launch, "libdunlin-clock.so", problem);
        isolation_claim_core();
    } else if (launch->method == LAUNCH_PRELOADED || lacks_guard) {
        find_library(launch, "libdunlin-time.so", problem);
    }
}

static const char *clock_file_of(const struct live_setup *setup) {
    static char path[2 * PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/%s.clock", setup->directory, setup->name);
    return path;
}

void program_launch_deinit(struct program_launch *launch) {
    if (launch->method == LAUNCH_TRACED) {
        unlink(clock_file_of(launch->setup));
        isolation_release_core();
    }
    buffer_deinit(&launch->mapped_ports);
}

/* --- in the new process ----------------------------------------------------------------------- */

__attribute__((format(printf, 2, 3))) static void set_variable(const char *name, const char *format,
                                                               ...) {
    char *value = NULL;
    va_list arguments;
    va_start(arguments, format);
    CHECK(vasprintf(&value, format, arguments) >= 0 && setenv(name, value, true) == 0);
    va_end(arguments);
    free(value);
}

static void set_environment(const struct program_launch *launch) {
    const struct live_setup *setup = launch->setup;
    struct buffer nodes = {0};
    for (uint32_t i = 0; i < setup->client->node_count; i++)
        append_format(&nodes, "%s127.0.0.1:%u", i > 0 ? "," : "",
                      launch->ports[setup->client->nodes[i]]);
    set_variable("DUNLIN_NODES", "%.*s", (int)nodes.size, (const char *)nodes.data);
    set_variable("REDIS_URL", "redis://127.0.0.1:%u", launch->ports[setup->home]);
    set_variable("REDIS_HOST", "127.0.0.1");
    set_variable("REDIS_PORT", "%u", launch->ports[setup->home]);
    set_variable("DUNLIN_CLIENT", "%s", setup->name);
    set_variable("DUNLIN_SEED", "%" PRIu64,
                 setup->recording->seed + setup->client->history->scenario->seed_offset);
    set_variable("DUNLIN_SHARED", "%s/shared", setup->directory);
    setenv("PYTHONUNBUFFERED", "1", false); /* so that its lines have their time in the story */
    buffer_deinit(&nodes);
}

static struct cluster_ports ports_of(const struct program_launch *launch) {
    return (struct cluster_ports){(const char *)launch->mapped_ports.data,
                                  launch->ports[launch->setup->home]};
}

[[noreturn]] static void become_tracer(const struct program_launch *launch) {
    const struct client_setup *client = launch->setup->client;
    struct tracer_setup setup = {.words = (char *const *)launch->setup->words,
                                 .files = launch->setup->files,
                                 .ports = ports_of(launch),
                                 .node_ports = launch->ports,
                                 .node_port_count =
                                     client->history->scenario->cluster.node_count + 1,
                                 .patience = client->group->timeout.nanoseconds,
                                 .clock_file = clock_file_of(launch->setup),
                                 .has_namespaces = system_allows(CAN_ISOLATE)};
    set_variable(CLOCK_FILE_VARIABLE, "%s", setup.clock_file);
    setenv("npm_config_update_notifier", "false", false); /* it would ask an outside server */
    tracer_run(&setup);
}

static void become_program(void *context) {
    const struct program_launch *launch = context;
    const struct live_setup *setup = launch->setup;
    const struct scenario_program *program = &setup->client->group->program;
    struct buffer directory = {0};
    set_environment(launch);
    if (!setup->has_terminal) {
        int nothing = open("/dev/null", O_RDONLY);
        if (nothing < 0)
            return;
        dup2(nothing, STDIN_FILENO);
        dup2(launch->output, STDOUT_FILENO);
    }
    dup2(STDOUT_FILENO, STDERR_FILENO);
    (void)close_range(STDERR_FILENO + 1, UINT_MAX, CLOSE_RANGE_CLOEXEC);
    const char *preloaded = getenv("LD_PRELOAD");
    if (launch->library[0] != 0)
        set_variable("LD_PRELOAD", "%s %s", launch->library, preloaded != NULL ? preloaded : "");
    if (setup->has_virtual_time) {
        if (dup2(launch->clock, TIME_DESCRIPTOR) < 0)
            return;
        fcntl(TIME_DESCRIPTOR, F_SETFD, 0);
        fix_addresses();
    }
    scenario_program_directory(setup->client->history->scenario, program, &directory);
    if (chdir((const char *)directory.data) != 0)
        return;
    if (launch->method == LAUNCH_TRACED)
        become_tracer(launch);
    if (launch->method == LAUNCH_PRELOADED)
        set_variable(TIME_OWNER, "%d", (int)getpid());
    set_variable(CLUSTER_PORTS_VARIABLE, "%u %s", ports_of(launch).target, ports_of(launch).mapped);
    isolation_leave_core();
    execvp(setup->words[0], (char *const *)setup->words);
}

bool program_launch_start(struct program_launch *launch, struct supervisor *supervisor) {
    struct cluster_ports ports = ports_of(launch);
    struct supervised_task task = {
        .become = become_program,
        .context = launch,
        .has_terminal = launch->setup->has_terminal,
        .guarded = needs_guard(launch) && system_allows(CAN_GUARD) ? &ports : NULL};
    return supervisor_start(supervisor, &task);
}
