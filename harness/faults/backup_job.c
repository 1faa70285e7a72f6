#include "harness/faults/backup_job.h"

#include "engine/base/text.h"
#include "engine/data/backup_protocol.h"
#include "harness/clients/simulated_connection.h"
#include "harness/faults/backup_copy.h"
#include "harness/judge/truth/truth_notes.h"

enum { SILENCE_SECONDS = 2, PIN_SECONDS = 15 };

/* The numbers of its links begin far above those of the archivist's own. */
enum { LINKS_SKIPPED = 1 << 29 };

enum job_phase { JOB_IDLE, JOB_ASKED, JOB_MAP, JOB_INFO, JOB_PINNING, JOB_READING, JOB_SCRUBBING };

struct pin {
    uint32_t member;
    struct simulated_connection connection;
};

struct backup_job {
    const struct world *world; /* whose time the history has, unlike the events */
    struct history *history;
    enum job_phase phase;
    uint32_t node;
    uint32_t at; /* the member or pin whose turn it is */
    LIST_OF(struct pin) pins;
    struct simulated_connection errand;   /* for the map, and for INFO */
    struct simulated_connection *awaited; /* that one, or a pin's */
    uint64_t links_made;
    struct instant gives_up;
    struct buffer command;
    struct backup_copy copy;
    struct effects *effects; /* of the present step */
};

struct backup_job *backup_job_create(const struct world *world, struct history *history) {
    struct backup_job *job = memory_allocate_zeroed(1, sizeof *job);
    job->world = world;
    job->history = history;
    job->links_made = LINKS_SKIPPED;
    return job;
}

void backup_job_destroy(struct backup_job *job) {
    backup_copy_deinit(&job->copy);
    for (uint32_t i = 0; i < job->pins.count; i++)
        connection_deinit(&job->pins.items[i].connection);
    LIST_DEINIT(&job->pins);
    buffer_deinit(&job->command);
    connection_deinit(&job->errand);
    memory_release(job);
}

void backup_job_ask(struct backup_job *job, uint32_t node) {
    if (job->phase != JOB_IDLE)
        return;
    job->phase = JOB_ASKED;
    job->node = node;
}

/* --- links ------------------------------------------------------------------------------------ */

static void end(struct backup_job *job, bool is_complete) {
    connection_hang_up(job->awaited, job->effects);
    for (uint32_t i = 0; i < job->pins.count; i++) {
        connection_hang_up(&job->pins.items[i].connection, job->effects);
        connection_deinit(&job->pins.items[i].connection);
    }
    job->history->figures[is_complete ? FIGURE_BACKUPS : FIGURE_BACKUPS_FAILED]++;
    job->pins.count = 0;
    job->phase = JOB_IDLE;
    backup_copy_deinit(&job->copy);
}

static void send_command(struct backup_job *job) {
    text_append(&job->command, "\r\n");
    connection_send(job->awaited, buffer_bytes(&job->command), job->effects);
}

static void dial(struct backup_job *job, struct simulated_connection *connection, struct bytes name,
                 const char *command) {
    connection_dial(connection, &job->links_made, name, job->effects);
    job->awaited = connection;
    buffer_clear(&job->command);
    text_append(&job->command, command);
}

/* --- what is asked next ----------------------------------------------------------------------- */

/* False when the checkpoint has all its bytes. */
static bool ask_for_chunk(struct backup_job *job) {
    struct copied_checkpoint *checkpoint = &job->copy.checkpoints.items[job->at];
    uint32_t begun = checkpoint->contents.count;
    if (begun == 0 ||
        checkpoint->contents.items[begun - 1].size >= checkpoint->files.items[begun - 1].size) {
        if (begun == checkpoint->files.count)
            return false;
        *LIST_ADD(&checkpoint->contents) = (struct buffer){0};
        begun++;
    }
    char name[FILE_NAME_SIZE];
    file_name(checkpoint->files.items[begun - 1].file, name);
    buffer_clear(&job->command);
    text_append(&job->command, "DBACKUP READ ");
    text_append(&job->command, name);
    text_append(&job->command, " ");
    text_append_u64(&job->command, checkpoint->contents.items[begun - 1].size);
    job->awaited = &job->pins.items[job->at].connection;
    send_command(job);
    return true;
}

/* The tool has a table scrubbed in which it finds damage. This asks it of every table that it has
 * read to its end, once its disk has done harm. False when it does not ask. */
static bool ask_for_scrub(struct backup_job *job) {
    const struct copied_checkpoint *checkpoint = &job->copy.checkpoints.items[job->at];
    uint32_t last = checkpoint->contents.count - 1;
    const struct file_entry *entry = &checkpoint->files.items[last];
    if (entry->file.kind != FILE_TABLE || checkpoint->contents.items[last].size < entry->size ||
        !truth_disk_was_harmed(job->history, checkpoint->node))
        return false;
    char name[FILE_NAME_SIZE];
    file_name(entry->file, name);
    buffer_clear(&job->command);
    text_append(&job->command, "DBACKUP SCRUB ");
    text_append(&job->command, name);
    send_command(job);
    job->phase = JOB_SCRUBBING;
    return true;
}

static void read_next(struct backup_job *job) {
    for (; job->at < job->pins.count; job->at++) {
        if (ask_for_chunk(job))
            return;
        connection_hang_up(&job->pins.items[job->at].connection, job->effects);
    }
    end(job, backup_copy_judge(&job->copy, job->history, world_now(job->world)));
}

static void pin_next(struct backup_job *job) {
    if (job->at == job->pins.count) {
        job->phase = JOB_READING;
        job->at = 0;
        read_next(job);
        return;
    }
    struct pin *pin = &job->pins.items[job->at];
    dial(job, &pin->connection, cluster_map_contents(job->copy.map)->members[pin->member].name,
         node_set_is_empty(job->copy.absent) ? "DBACKUP BEGIN" : "DBACKUP BEGIN VOUCH");
}

static uint32_t node_of_member(const struct backup_job *job, uint32_t member) {
    return truth_node_of(job->history, cluster_map_contents(job->copy.map)->members[member].id);
}

static void ask_next_member(struct backup_job *job) {
    const struct map_contents *map = cluster_map_contents(job->copy.map);
    while (job->at < map->member_count && map_member_is_absent(&map->members[job->at]))
        job->at++;
    if (job->at < map->member_count) {
        dial(job, &job->errand, map->members[job->at].name, "INFO replication persistence");
        return;
    }
    for (uint32_t i = 0; i < map->member_count; i++) {
        if (!map_member_is_absent(&map->members[i]) &&
            !node_set_has(job->copy.absent, node_of_member(job, i)))
            *LIST_ADD(&job->pins) = (struct pin){.member = i};
    }
    if (job->pins.count == 0) {
        end(job, false);
        return;
    }
    job->phase = JOB_PINNING;
    job->at = 0;
    pin_next(job);
}

/* The awaited member has failed. */
static void go_on_without(struct backup_job *job) {
    if (job->phase != JOB_INFO || node_of_member(job, job->at) == SCENARIO_NODES_MAX) {
        end(job, false);
        return;
    }
    node_set_add(&job->copy.absent, node_of_member(job, job->at++));
    connection_hang_up(&job->errand, job->effects);
    ask_next_member(job);
}

/* --- replies ---------------------------------------------------------------------------------- */

static struct cluster_map *decode_map(struct bytes bytes) {
    struct buffer ignored = {0};
    struct cluster_map *map = cluster_map_decode(bytes, &ignored);
    buffer_deinit(&ignored);
    return map;
}

static void take_files(struct copied_checkpoint *checkpoint, struct bytes lines) {
    while (lines.size > 0) {
        const uint8_t *blank = memchr(lines.data, ' ', lines.size);
        const uint8_t *end = memchr(lines.data, '\n', lines.size);
        char name[FILE_NAME_SIZE] = {0};
        struct file_entry *entry = LIST_ADD(&checkpoint->files);
        CHECK(blank != NULL && end > blank && blank - lines.data < FILE_NAME_SIZE);
        memcpy(name, lines.data, (size_t)(blank - lines.data));
        CHECK(file_parse(name, &entry->file));
        CHECK(text_parse_u64(bytes_of(blank + 1, (size_t)(end - blank - 1)), &entry->size));
        lines = bytes_of(end + 1, lines.size - (size_t)(end + 1 - lines.data));
    }
}

static bool take_pin(struct backup_job *job, const struct bytes *parts) {
    struct cluster_map *map = decode_map(parts[BACKUP_PART_MAP]);
    const struct map_contents *ours = cluster_map_contents(job->copy.map);
    bool is_same = map != NULL && cluster_map_contents(map)->version == ours->version &&
                   cluster_map_contents(map)->birth == ours->birth;
    cluster_map_destroy(map);
    struct copied_checkpoint *checkpoint = LIST_ADD(&job->copy.checkpoints);
    uint32_t member = job->pins.items[job->at].member;
    *checkpoint = (struct copied_checkpoint){.node = node_of_member(job, member), .member = member};
    buffer_append(&checkpoint->map, parts[BACKUP_PART_MAP]);
    buffer_append(&checkpoint->statement, parts[BACKUP_PART_STATEMENT]);
    buffer_append(&checkpoint->knowledge, parts[BACKUP_PART_KNOWLEDGE]);
    take_files(checkpoint, parts[BACKUP_PART_FILES]);
    return is_same;
}

/* `parts` are the reply's strings. False when the backup cannot go on. */
static bool take_reply(struct backup_job *job, const struct bytes *parts) {
    static const char NO_HINTS[] = "\nhints_pending:0\r";
    static const char CANNOT_FLUSH[] = "\nstore_can_flush:0\r";
    if (job->phase == JOB_MAP) {
        job->copy.map = decode_map(parts[0]);
        if (job->copy.map == NULL)
            return false;
        connection_hang_up(&job->errand, job->effects);
        job->phase = JOB_INFO;
        job->at = 0;
        ask_next_member(job);
    } else if (job->phase == JOB_INFO) {
        if (memmem(parts[0].data, parts[0].size, CANNOT_FLUSH, strlen(CANNOT_FLUSH)) != NULL)
            return false;
        if (memmem(parts[0].data, parts[0].size, NO_HINTS, strlen(NO_HINTS)) == NULL)
            *LIST_ADD(&job->pins) = (struct pin){.member = job->at};
        connection_hang_up(&job->errand, job->effects);
        job->at++;
        ask_next_member(job);
    } else if (job->phase == JOB_PINNING) {
        if (!take_pin(job, parts))
            return false;
        job->at++;
        pin_next(job);
    } else if (job->phase == JOB_SCRUBBING) {
        job->phase = JOB_READING;
        read_next(job);
    } else {
        struct copied_checkpoint *checkpoint = &job->copy.checkpoints.items[job->at];
        buffer_append(&checkpoint->contents.items[checkpoint->contents.count - 1], parts[1]);
        if (!ask_for_scrub(job))
            read_next(job);
    }
    return true;
}

static void take_bytes(struct backup_job *job) {
    struct reply_reader reader = {0};
    if (connection_next_reply(job->awaited, &reader.bytes) == REPLY_CUT)
        return;
    struct reply reply;
    struct bytes parts[BACKUP_PARTS] = {0};
    uint32_t count = 0;
    while (count < BACKUP_PARTS && reply_next(&reader, &reply) == REPLY_WHOLE) {
        if (reply.kind == REPLY_BULK || reply.kind == REPLY_STATUS)
            parts[count++] = reply.text;
    }
    if (count == 0 || !take_reply(job, parts))
        go_on_without(job);
}

static enum connection_news hear(struct backup_job *job, const struct event *event) {
    enum connection_news news = connection_hear(&job->errand, event);
    for (uint32_t i = 0; news == CONNECTION_NO_NEWS && i < job->pins.count; i++)
        news = connection_hear(&job->pins.items[i].connection, event);
    return news;
}

void backup_job_step(struct backup_job *job, const struct event *event, struct effects *effects) {
    job->effects = effects;
    if (job->phase == JOB_IDLE)
        return;
    enum connection_news news = hear(job, event);
    bool is_silent = event->kind == EVENT_TIMEOUT && instant_reached(event->now, job->gives_up);
    if (job->phase == JOB_ASKED) {
        const char *name = job->history->scenario->cluster.nodes[job->node].name;
        job->phase = JOB_MAP;
        job->copy.began = world_now(job->world);
        dial(job, &job->errand, bytes_of_text(name), "DMAP");
    } else if (news == CONNECTION_CLOSED || is_silent) {
        go_on_without(job);
    } else if (news == CONNECTION_OPENED) {
        send_command(job);
    } else if (news == CONNECTION_BYTES) {
        take_bytes(job);
    } else {
        return;
    }
    job->gives_up = instant_after(
        event->now, duration_of_seconds(job->phase == JOB_PINNING ? PIN_SECONDS : SILENCE_SECONDS));
}
