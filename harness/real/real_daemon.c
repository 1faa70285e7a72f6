/* A node's process: how it is started, what its end means, and what it has logged. */
#include "harness/real/real_internal.h"

#include "server/yaml/daemon_settings.h"

#include "engine/cluster/peer_message.h"

#include <fcntl.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <sys/wait.h>
#include <unistd.h>

enum { LOG_BYTES_AT_ONCE = 16384, EXIT_HALTED = 1 };

/* Every loop of a run ends at a failure, so that is how it is stopped. */
void real_cut(struct real *real, const char *format, ...) {
    if (real->run->history->verdict.failed)
        return;
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(real->stall, sizeof real->stall, format, arguments);
    va_end(arguments);
    real->is_cut = true;
    history_fail(real->run->history, VIOLATION(ORACLE_PROGRESS, real_world_now(real)), "cut");
}

void daemon_init(struct real_node *node, struct real *real, uint32_t index) {
    *node = (struct real_node){.real = real,
                               .index = index,
                               .name = real->scenario->cluster.nodes[index].name,
                               .clients = port_reserve(),
                               .peers = port_reserve(),
                               .proxy = port_reserve(),
                               .asking = {.loop = real->loop},
                               .asked_at = UINT64_MAX};
}

void daemon_deinit(struct real_node *node) {
    process_kill(&node->process);
    close(node->clients.descriptor);
    close(node->peers.descriptor);
    socket_close(&node->listener);
    close(node->proxy.descriptor);
    socket_close(&node->asking);
    buffer_deinit(&node->log_lines);
    LIST_DEINIT(&node->links);
}

void daemon_path(const struct real_node *node, const char *ending, char path[PATH_MAX]) {
    (void)snprintf(path, PATH_MAX, "%s/%s%s", node->real->directory, node->name, ending);
}

/* As `dunlin init` writes one. The start turns it into the founding mark. */
static void write_ticket(const struct real_node *node) {
    char path[PATH_MAX];
    daemon_path(node, ".yaml" FOUNDING_TICKET, path);
    FILE *file = fopen(path, "w");
    if (file == NULL || fclose(file) != 0)
        real_give_up("%s has no founding ticket", node->name);
}

/* An old program may know no --record. */
void daemon_start(struct real_node *node, const struct node_config *config) {
    const struct real_settings *settings = &node->real->settings;
    char file[PATH_MAX], log[PATH_MAX], recording[PATH_MAX];
    daemon_path(node, ".yaml", file);
    daemon_path(node, ".log", log);
    daemon_path(node, ".recording", recording);
    node_file_write(node, config);
    if (!config->lacks_mark)
        write_ticket(node);
    node->has_old_program = config->protocol_newest != 0;
    node->was_told_to_stop = node->is_paused = node->stands = false;
    node->waited = 0;
    const char *arguments[] = {node->has_old_program ? settings->old_program : settings->program,
                               "serve",
                               "--config",
                               file,
                               node->has_old_program ? NULL : "--record",
                               recording,
                               NULL};
    node->process = process_start(node->real->directory, log, arguments);
}

/* Without the time of day, which the story has in its own way. */
static void take_line(struct real_node *node, const char *line) {
    const char *blank = strchr(line, ' ');
    if (blank != NULL && blank > line && blank[-1] == 'Z')
        line = blank + 1;
    buffer_append(&node->log_lines, bytes_of_text(line));
    buffer_put_u8(&node->log_lines, '\n');
    /* The frames of a stack, which follow a failed check, are indented. */
    if (line[0] != ' ')
        (void)snprintf(node->last_words, sizeof node->last_words, "%s", line);
}

static bool read_log(struct real_node *node) {
    char path[PATH_MAX], text[LOG_BYTES_AT_ONCE];
    daemon_path(node, ".log", path);
    int file = open(path, O_RDONLY | O_CLOEXEC);
    if (file < 0)
        return false;
    ssize_t size = pread(file, text, sizeof text, node->log_read);
    close(file);
    char *line = text;
    for (char *end; size > 0 && (end = memchr(line, '\n', (size_t)(text + size - line))) != NULL;) {
        *end = 0;
        take_line(node, line);
        line = end + 1;
    }
    node->log_read += line - text;
    return line > text;
}

static bool is_outdated(const struct real_node *node) {
    bool is = false;
    for (uint32_t i = 0; i < node->real->scenario->cluster.node_count; i++)
        is |= node->real->nodes[i].report.cluster_version == PEER_PROTOCOL_VERSION;
    return is && node->has_old_program;
}

static void note_outdated(const struct real_node *node) {
    node->real->run->history->figures[FIGURE_OUTDATED_PROGRAMS]++;
    injector_note_outdated(node->real->run->injector, node->index);
}

/* A process that has only just begun has no handler for SIGTERM. */
static void judge_end(struct real_node *node, int status) {
    struct real *real = node->real;
    struct violation *violation =
        VIOLATION(ORACLE_PROGRESS, real_world_now(real), .node = named(node->index));
    int number = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
    if (number == SIGKILL)
        real_cut(real, "something else has killed %s, perhaps for want of memory", node->name);
    else if (number != 0 && !(number == SIGTERM && node->was_told_to_stop && !node->report.serves))
        history_fail(real->run->history, violation, "%s was ended by signal %d (%s): %s",
                     node->name, number, strsignal(number), node->last_words);
    else if (number == 0 && WEXITSTATUS(status) > EXIT_HALTED)
        history_fail(real->run->history, violation, "%s exited with code %d: %s", node->name,
                     WEXITSTATUS(status), node->last_words);
    else if (number == 0 && WEXITSTATUS(status) == EXIT_HALTED && is_outdated(node))
        note_outdated(node);
}

bool daemon_tend(struct real_node *node) {
    int status;
    if (node->process == 0)
        return false;
    if (node->stands != node->is_paused)
        kill(node->process, node->is_paused ? SIGSTOP : SIGCONT);
    node->stands = node->is_paused;
    node->has_exited = process_has_ended(&node->process, &status);
    bool has_logged = read_log(node);
    while (node->has_exited && read_log(node))
        continue;
    if (node->has_exited)
        judge_end(node, status);
    return has_logged || node->has_exited;
}
