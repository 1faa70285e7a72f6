/* `dunlin backup create` runs beside the workload. When the run is over, each backup is restored
 * into a new node, which must then have all that was acknowledged before the backup began. */
#include "harness/real/real_internal.h"

#include "harness/base/output.h"

#include "engine/base/text.h"
#include "harness/base/machine.h"
#include "harness/clients/reply_reader.h"

#include <dirent.h>
#include <poll.h>
#include <stdio.h>

enum { PATIENCE_SECONDS = 60, LOOK_EVERY_MILLISECONDS = 10 };

void backups_begin(struct real *real, uint32_t node) {
    struct command_line command;
    if (real->backup_tool.process != 0)
        return;
    command_begin(&command, real, "backup", "create", "backups", NULL);
    command_add_address(&command, &real->nodes[node]);
    tool_start(real, &real->backup_tool, &command);
}

/* Their names have numbers of one length. */
static void name_newest(const struct real *real, char name[ADDRESS_SIZE]) {
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/backups", real->directory);
    DIR *backups = opendir(path);
    CHECK(backups != NULL);
    name[0] = 0;
    for (const struct dirent *entry; (entry = readdir(backups)) != NULL;) {
        if (strncmp(entry->d_name, "backup-", strlen("backup-")) == 0 &&
            strchr(entry->d_name, '.') == NULL && strcmp(entry->d_name, name) > 0)
            (void)snprintf(name, ADDRESS_SIZE, "%.*s", ADDRESS_SIZE - 1, entry->d_name);
    }
    closedir(backups);
}

void backups_tend(struct real *real) {
    bool has_succeeded;
    if (!tool_has_ended(real, &real->backup_tool, &has_succeeded))
        return;
    real->run->history->figures[has_succeeded ? FIGURE_BACKUPS : FIGURE_BACKUPS_FAILED]++;
    if (!has_succeeded)
        return;
    struct real_backup *backup = LIST_ADD(&real->backups);
    backup->began = real->backup_tool.began;
    name_newest(real, backup->name);
}

/* --- the drill -------------------------------------------------------------------------------- */

/* Empty when none comes. It lives until the next question. */
static struct bytes ask(struct real_node *node, const struct bytes *words, uint32_t count) {
    struct real_socket *socket = &node->asking;
    struct buffer command = {0};
    uint64_t until = wall_nanoseconds() + duration_of_seconds(PATIENCE_SECONDS).nanoseconds;
    size_t size = 0;
    if (socket->has_ended)
        socket_close(socket);
    if (!socket->is_open)
        socket_connect(socket, node->clients, node->real->tls);
    buffer_clear(&socket->input);
    reply_put_command(&command, words, count);
    socket_send(socket, buffer_bytes(&command));
    buffer_deinit(&command);
    while (reply_is_complete(buffer_bytes(&socket->input), &size) != REPLY_WHOLE) {
        if (socket->has_ended || wall_nanoseconds() > until)
            return (struct bytes){0};
        sockets_wait(socket->loop, duration_of_milliseconds(LOOK_EVERY_MILLISECONDS));
    }
    return buffer_bytes(&socket->input);
}

/* It has the first node's name and certificate, and no peer. */
static bool start_alone(struct real *real, struct real_node *node) {
    struct node_config config = real->run->nodes[0].config;
    struct keyspace_config keyspace = keyspace_config_default();
    struct bytes ping = bytes_of_text("PING");
    config.member_count = config.keyspace_count = 1;
    config.keyspaces = &keyspace;
    daemon_init(node, real, 0);
    node->name = "restored+";
    daemon_start(node, &config);
    for (int i = 0; i < PATIENCE_SECONDS * 1000 / LOOK_EVERY_MILLISECONDS; i++) {
        if (bytes_start_with(ask(node, &ping, 1), bytes_of_text("+")))
            return true;
        poll(NULL, 0, LOOK_EVERY_MILLISECONDS);
    }
    return false;
}

/* A restore gives counters and deadlines a new form, in which no write can be recognized. */
static void judge_keys(struct real *real, struct real_node *node, uint64_t began) {
    struct history *history = real->run->history;
    struct buffer name = {0};
    for (uint32_t key = 0; key < history->key_count && !history->verdict.failed; key++) {
        if (!history_was_written(history, key) || history->keys[key].has_updates)
            continue;
        buffer_clear(&name);
        text_append_u64(&name, history_key_database(history, key));
        (void)ask(node, (struct bytes[]){bytes_of_text("SELECT"), buffer_bytes(&name)}, 2);
        buffer_clear(&name);
        (void)history_key_name(history, key, &name);
        struct bytes words[] = {bytes_of_text("DLOCAL"), buffer_bytes(&name)};
        const struct id_set *values =
            inspector_values_in(real->run->inspector, ask(node, words, 2), key);
        if (values == NULL)
            real_cut(real, "the node that a backup was restored into does not answer");
        else
            oracle_check_backup(history, key, values, (struct instant){began},
                                real_world_now(real));
    }
    buffer_deinit(&name);
}

static void judge_backup(struct real *real, const struct real_backup *backup) {
    struct real_node node;
    struct real_tool tool = {0};
    struct command_line command;
    char text[PATH_MAX];
    if (!start_alone(real, &node))
        real_cut(real, "the node for the restore of %s does not start", backup->name);
    command_begin(&command, real, "backup", "restore", "--keep-keyspaces", NULL);
    command_add(&command, "backups/%s", backup->name);
    command_add_address(&command, &node);
    if (!tool_run(real, &tool, &command)) {
        tool_read_end(real, &tool, text);
        history_fail(real->run->history, VIOLATION(ORACLE_PROGRESS, real_world_now(real)),
                     "`dunlin backup restore` fails for %s: %s", backup->name, text);
    }
    judge_keys(real, &node, backup->began);
    daemon_path(&node, ".data", text);
    daemon_deinit(&node);
    if (!real->run->history->verdict.failed)
        output_directory_remove(text);
}

void backups_judge(void *context) {
    struct real *real = context;
    for (uint32_t i = 0; i < real->scenario->cluster.node_count; i++)
        process_kill(&real->nodes[i].process);
    for (uint32_t i = 0; i < real->backups.count && !real->run->history->verdict.failed; i++)
        judge_backup(real, &real->backups.items[i]);
}
