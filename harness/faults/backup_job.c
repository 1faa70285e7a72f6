#include "harness/faults/backup_job.h"

#include "engine/data/backup_protocol.h"
#include "harness/faults/backup_copy.h"
#include "harness/judge/truth/truth_notes.h"
#include "server/procedures/backup/backup_run.h"

#include <stdlib.h>

/* The numbers of its links begin far above those of the archivist's own. */
enum { LINKS_SKIPPED = 1 << 29 };

struct backup_job {
    const struct world *world; /* whose time the history has, unlike the events */
    struct history *history;
    struct simulated_tool *tool;
    uint64_t links_made;
    struct cluster_options options;
    char address[CLIENT_ADDRESS_SIZE];
    struct backup_target target;
    const struct backup_attempt *attempt;
    struct backup_copy copy;
    bool is_ending; /* The run is over, and the history may be gone. */
};

static struct copied_checkpoint *checkpoint_of(void *context,
                                               const struct backup_reading *reading) {
    return &((struct backup_job *)context)->copy.checkpoints.items[reading->pin];
}

/* --- the target ------------------------------------------------------------------------------- */

static bool succeed(void *) {
    return true;
}

static void do_nothing(void *) {
}

static bool begin(void *context, struct backup_attempt *attempt) {
    struct backup_job *job = context;
    job->attempt = attempt;
    job->copy.map = attempt->links->client.map;
    return true;
}

static bool add_pin(void *context, const struct backup_pin *pin) {
    struct backup_job *job = context;
    uint64_t id = cluster_map_contents(job->copy.map)->members[pin->member].id;
    struct copied_checkpoint *checkpoint = LIST_ADD(&job->copy.checkpoints);
    *checkpoint = (struct copied_checkpoint){.node = truth_node_of(job->history, id)};
    buffer_append(&checkpoint->knowledge, reply_bytes(pin->reply->element[BACKUP_PART_KNOWLEDGE]));
    for (uint32_t i = 0; i < pin->files.count; i++) {
        *LIST_ADD(&checkpoint->files) = pin->files.items[i];
        *LIST_ADD(&checkpoint->contents) = (struct buffer){0};
    }
    return true;
}

static enum reuse reuse(void *, struct backup_reading *) {
    return REUSE_NONE;
}

static bool create(void *, const struct backup_reading *) {
    return true;
}

static bool write_chunk(void *context, const struct backup_reading *reading, uint64_t offset,
                        struct bytes chunk) {
    struct buffer *contents = &checkpoint_of(context, reading)->contents.items[reading->file];
    CHECK(offset == contents->size);
    buffer_append(contents, chunk);
    return true;
}

static bool close_file(void *, const struct backup_reading *, bool is_copied) {
    return is_copied;
}

/* This reads no blocks. Once a disk has done harm, it takes each of its tables for damaged. */
static enum table_finding verify(void *context, const struct backup_reading *reading,
                                 char name[FILE_NAME_SIZE]) {
    const struct backup_job *job = context;
    struct copied_checkpoint *checkpoint = checkpoint_of(context, reading);
    while (!job->is_ending && checkpoint->verified < checkpoint->files.count) {
        struct file_id file = checkpoint->files.items[checkpoint->verified++].file;
        file_name(file, name);
        if (file.kind == FILE_TABLE && truth_disk_was_harmed(job->history, checkpoint->node))
            return TABLE_LACKS_BLOCKS;
    }
    return TABLES_ARE_VERIFIED;
}

/* Gaps matter only while a member is absent. */
static bool seal(void *context, const struct backup_reading *reading, bool is_copied) {
    const struct backup_job *job = context;
    backup_reading_pin(reading)->has_gaps =
        is_copied && job->attempt->absent.count > 0 &&
        backup_copy_has_quarantine(&job->copy, checkpoint_of(context, reading));
    return is_copied;
}

static int finish(void *context) {
    struct backup_job *job = context;
    job->copy.marked = job->attempt->risk.count > 0 ? job->attempt->risk.partitions : NULL;
    return backup_copy_judge(&job->copy, job->history, world_now(job->world)) ? EXIT_SUCCESS
                                                                              : EXIT_FAILURE;
}

static struct backup_sequel end(void *context, int code) {
    struct backup_job *job = context;
    struct backup_sequel sequel = {.next = code == EXIT_SUCCESS ? BACKUP_ENDS : BACKUP_REGROUPS};
    backup_copy_deinit(&job->copy);
    return sequel;
}

/* --- the command ------------------------------------------------------------------------------ */

static void back_up(struct tool *tool, void *context, uint32_t) {
    struct backup_job *job = context;
    int code;
    VOID_STEPS() {
        if (!job->is_ending)
            job->copy.began = world_now(job->world);
        AWAIT(code = backup_run(tool, &job->options.access, 0, &job->target));
    }
    if (!job->is_ending)
        job->history->figures[code == EXIT_SUCCESS ? FIGURE_BACKUPS : FIGURE_BACKUPS_FAILED]++;
}

struct backup_job *backup_job_create(struct world *world, struct history *history,
                                     struct tool_watch watch) {
    struct backup_job *job = memory_allocate_zeroed(1, sizeof *job);
    job->world = world;
    job->history = history;
    job->links_made = LINKS_SKIPPED;
    job->tool = simulated_tool_create(
        &(struct tool_setup){history->scenario, world, TOOL_OF_BACKUPS, &job->links_made, watch});
    job->target = (struct backup_target){.context = job,
                                         .open = succeed,
                                         .begin = begin,
                                         .add_pin = add_pin,
                                         .take_risk = succeed,
                                         .begin_copy = do_nothing,
                                         .reuse = reuse,
                                         .create = create,
                                         .write = write_chunk,
                                         .close = close_file,
                                         .verify = verify,
                                         .seal = seal,
                                         .end_copy = succeed,
                                         .finish = finish,
                                         .end = end};
    return job;
}

void backup_job_destroy(struct backup_job *job) {
    job->is_ending = true;
    simulated_tool_destroy(job->tool);
    memory_release(job);
}

void backup_job_ask(struct backup_job *job, uint32_t node) {
    if (simulated_tool_is_running(job->tool))
        return;
    tool_options_for(job->history->scenario, node, job->address, &job->options);
    simulated_tool_start(job->tool,
                         &(struct tool_command){.job = back_up, .context = job, .node = node});
}

void backup_job_step(struct backup_job *job, const struct event *event, struct effects *effects) {
    simulated_tool_step(job->tool, event, effects);
}

struct instant backup_job_deadline(const struct backup_job *job) {
    return simulated_tool_deadline(job->tool);
}
