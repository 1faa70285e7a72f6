/* Faults of a node's directory, NAME.data. Its copies are NAME.snapshot and NAME.checkpoint. */
#include "harness/real/real_internal.h"

#include "harness/base/output.h"

#include "harness/judge/truth/truth_notes.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <unistd.h>

static void remove_own(const struct real_node *node, const char *ending) {
    char path[PATH_MAX];
    daemon_path(node, ending, path);
    output_directory_remove(path);
}

/* What is not there gives no copy. Logs are mostly zeros, which need not be written. */
static void copy_to(const struct real_node *node, const char *from, const char *ending) {
    char to[PATH_MAX];
    daemon_path(node, ending, to);
    output_directory_remove(to);
    const char *arguments[] = {"cp", "-a", "--sparse=always", from, to, NULL};
    if (access(from, F_OK) == 0 && !process_run(node->real->directory, "cp.out", arguments))
        real_give_up("cannot copy %s", from);
}

static void copy_own(const struct real_node *node, const char *from_ending, const char *ending) {
    char from[PATH_MAX];
    daemon_path(node, from_ending, from);
    copy_to(node, from, ending);
}

/* A running node stands still meanwhile, so the copy is of one moment. */
static void take_snapshot(const struct real_node *node) {
    bool runs = node->process != 0 && !node->stands;
    if (runs)
        process_stop(node->process);
    copy_own(node, ".data", ".snapshot");
    if (runs)
        kill(node->process, SIGCONT);
}

static void swap(const struct real_node *left, const char *left_ending,
                 const struct real_node *right, const char *right_ending) {
    char paths[3][PATH_MAX];
    daemon_path(left, ".swapped", paths[0]);
    daemon_path(left, left_ending, paths[1]);
    daemon_path(right, right_ending, paths[2]);
    for (int i = 0; i < 3; i++) {
        if (rename(paths[(i + 1) % 3], paths[i]) != 0 && errno != ENOENT)
            real_give_up("cannot move %s: %s", paths[(i + 1) % 3], strerror(errno));
    }
}

/* --- checkpoints ------------------------------------------------------------------------------ */

static bool keep_checkpoint(const struct real_node *node) {
    char data[PATH_MAX], name[CHECKPOINT_NAME_SIZE];
    uint32_t newest = 0, number;
    daemon_path(node, ".data", data);
    DIR *files = opendir(data);
    for (const struct dirent *file; files != NULL && (file = readdir(files)) != NULL;) {
        if (checkpoint_parse(file->d_name, &number) && number > newest)
            newest = number;
    }
    if (files != NULL)
        closedir(files);
    if (newest == 0)
        return false;
    checkpoint_name(newest, name);
    (void)snprintf(data + strlen(data), sizeof data - strlen(data), "/%s", name);
    copy_to(node, data, ".checkpoint");
    return true;
}

static void restore(struct real_node *node) {
    struct real *real = node->real;
    struct command_line command;
    struct real_tool tool = {0};
    char checkpoint[PATH_MAX], data[PATH_MAX], said[SAID_SIZE];
    daemon_path(node, ".checkpoint", checkpoint);
    daemon_path(node, ".data", data);
    output_directory_remove(data);
    remove_own(node, ".snapshot");
    node->has_lost_directory |= access(checkpoint, F_OK) != 0;
    if (access(checkpoint, F_OK) != 0)
        return;
    command_begin(&command, real, "store", "restore", checkpoint, data, NULL);
    if (!tool_run(real, &tool, &command)) {
        tool_read_end(real, &tool, said);
        history_fail(real->run->history,
                     VIOLATION(ORACLE_PROGRESS, real_world_now(real), .node = named(node->index)),
                     "`dunlin store restore` fails for a checkpoint of %s: %s", node->name, said);
    }
    output_directory_remove(checkpoint);
}

/* --- rot -------------------------------------------------------------------------------------- */

/* Each written byte is as likely as any other. What a log has allocated ahead is a hole. */
static void flip_bit(struct real_node *node, DIR *files, uint32_t kinds) {
    struct prng *prng = &node->real->prng;
    uint64_t total = 0;
    int directory = dirfd(files), chosen = -1;
    CHECK(directory >= 0);
    off_t offset = 0;
    struct file_id id;
    rewinddir(files);
    for (const struct dirent *file; (file = readdir(files)) != NULL;) {
        if (!file_parse(file->d_name, &id) || (kinds >> id.kind & 1) == 0)
            continue;
        int descriptor = openat(directory, file->d_name, O_RDWR | O_CLOEXEC);
        if (descriptor < 0)
            continue;
        off_t size = lseek(descriptor, 0, SEEK_HOLE);
        total += size > 0 ? (uint64_t)size : 0;
        uint64_t drawn = size > 0 ? prng_below_u64(prng, total) : UINT64_MAX;
        bool is_chosen = size > 0 && drawn < (uint64_t)size;
        close(is_chosen ? chosen : descriptor);
        chosen = is_chosen ? descriptor : chosen;
        offset = is_chosen ? (off_t)drawn : offset;
    }
    uint8_t byte;
    if (chosen >= 0 && pread(chosen, &byte, 1, offset) == 1) {
        byte ^= (uint8_t)(1U << prng_below(prng, CHAR_BIT));
        CHECK(pwrite(chosen, &byte, 1, offset) == 1);
    }
    close(chosen);
}

static void rot(struct real_node *node, const struct host_fault *fault) {
    char data[PATH_MAX];
    daemon_path(node, ".data", data);
    DIR *files = opendir(data);
    if (files == NULL)
        return;
    for (uint32_t i = 0; i < fault->bits; i++)
        flip_bit(node, files, fault->kinds);
    closedir(files);
    truth_note_accident(node->real->run->history, node->index, false,
                        real_world_now(node->real).nanoseconds);
}

bool disk_suffer(struct real_node *node, const struct host_fault *fault) {
    switch (fault->kind) {
    case HOST_WIPED:
        remove_own(node, ".data");
        node->has_lost_directory = true;
        break;
    case HOST_COPIED:
        take_snapshot(node);
        break;
    case HOST_ROLLED_BACK:
        copy_own(node, ".snapshot", ".data");
        break;
    case HOST_EXCHANGED:
        swap(node, ".data", node, ".snapshot");
        break;
    case HOST_SWAPPED:
        swap(node, ".data", &node->real->nodes[fault->other], ".data");
        swap(node, ".snapshot", &node->real->nodes[fault->other], ".snapshot");
        break;
    case HOST_ROTTEN:
        rot(node, fault);
        break;
    case HOST_CHECKPOINT_KEPT:
        return keep_checkpoint(node);
    case HOST_RESTORED:
        restore(node);
        break;
    case HOST_PAUSED:
    case HOST_RESUMED:
        CHECK_UNREACHABLE("a pause is no fault of a disk");
    }
    return true;
}
