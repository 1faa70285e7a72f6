/* dunlin store repair: a store that starts again, out of what is sound of a damaged one.
 *
 *     1  every file is verified, as by check
 *     2  a new manifest names the tables that are sound, and of those with damaged blocks the rest.
 *        It says which keys may be missing, and that the store was rolled back
 *     3  tables that cannot be opened and damaged manifests are renamed to NNNNNN.quarantined
 *     4  a store is started once, which cuts the logs at their damage, replays what lies before it,
 *        and is closed
 *
 * The node that starts from it draws a new actor, and asks its replicas for what is in quarantine;
 * compaction merges what is left of a damaged table into new ones. What no replica has can be
 * given up (store_give_up.h). */
#include "server/tools/store/subcommand_store.h"

#include "server/library/blocking_store.h"
#include "server/subcommand.h"
#include "server/tools/store/repair_plan.h"
#include "server/tools/store/store_check.h"
#include "server/tools/store/store_give_up.h"

#include "engine/store/log/log_record.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { REPAIR_TALLIES = (1 << 20) * STORE_TALLIES_PER_PAGE };

static void put_state(const struct manifest_state *state, struct buffer *to) {
    manifest_put_facts(to, &state->facts, true);
    for (uint32_t i = 0; i < state->table_count; i++) {
        const struct table_file *file = state->tables[i].file;
        manifest_put_added(to, state->tables[i].level, file);
        for (uint32_t k = 0; k < file->lost_count; k++)
            damage_put_lost_block(file->number, file->lost_blocks[k], to);
    }
    for (uint32_t i = 0; i < state->damages.count; i++)
        damage_put(&state->damages.items[i], to);
}

static bool has_value_tables(const struct manifest_state *state) {
    for (uint32_t i = 0; i < state->table_count; i++) {
        if (state->tables[i].level == VERSION_VALUES)
            return true;
    }
    return false;
}

static bool write_manifest(struct repair *repair) {
    struct file_id file = {.kind = FILE_MANIFEST, .number = repair->state.facts.next_file++};
    struct record record = {.kind = RECORD_SNAPSHOT, .count = 1, .sequence = 1};
    struct buffer frame = {0};
    record_begin(&frame);
    put_state(&repair->state, &frame);
    struct bytes bytes =
        record_add_manifest_header(&frame, record_end(&frame, &record, record_file_identity(file)),
                                   file, has_value_tables(&repair->state));
    enum disk_status status = DISK_OK;
    struct store_file *made =
        store_directory_acquire(&repair->stopped->directory, file, true, &status);
    if (made != NULL) {
        status = store_file_write(made->descriptor, 0, bytes);
        if (status == DISK_OK)
            status = store_file_sync(made->descriptor);
        store_directory_release(&repair->stopped->directory, made);
    }
    if (status == DISK_OK)
        status = store_directory_sync(&repair->stopped->directory, 0);
    buffer_deinit(&frame);
    return made != NULL && status == DISK_OK;
}

static bool rename_aside(struct repair *repair) {
    for (uint32_t i = 0; i < repair->aside_count; i++) {
        struct file_id to = {.kind = FILE_QUARANTINED, .number = repair->aside[i].number};
        if (store_directory_rename(&repair->stopped->directory, repair->aside[i], to) != DISK_OK)
            return false;
        repair_report_aside(&repair->said, repair->aside[i], to);
    }
    return store_directory_sync(&repair->stopped->directory, 0) == DISK_OK;
}

/* Replays the logs as far as they are sound, and ends with a clean close. */
static bool run_once(const char *path, bool rescues_values, struct buffer *problem) {
    struct store_config config = store_config_default();
    config.tally_count = REPAIR_TALLIES;
    config.salvages = true;
    struct blocking_store *store = blocking_store_open(path, &config, problem);
    if (store == NULL)
        return false;
    bool done = !rescues_values || blocking_store_settle(store) == STORE_OK;
    if (!done)
        buffer_append(problem, blocking_store_problem(store));
    return blocking_store_close(store, problem) && done;
}

static bool is_confirmed(const struct store_options *options) {
    char answer[8] = "";
    if (options->yes)
        return true;
    if (options->json || !isatty(STDIN_FILENO)) {
        fputs("dunlin: nothing was changed: say --yes to repair without being asked\n", stderr);
        return false;
    }
    fputs(options->give_up ? "give that up? [y/N] "
                           : "repair it? Copy the directory away first if you can. [y/N] ",
          stdout);
    fflush(stdout);
    bool yes =
        fgets(answer, sizeof answer, stdin) != NULL && (answer[0] == 'y' || answer[0] == 'Y');
    if (!yes)
        puts("nothing was changed");
    return yes;
}

static void report_lost_values(struct repair *repair, const struct damage_list *damages) {
    for (uint32_t i = 0; repair->rescues_values && i < damages->count; i++) {
        if (damage_list_find(&repair->state.damages, damages->items[i].id) == NULL)
            repair_report_lost(&repair->said, &damages->items[i]);
    }
}

static int recheck(const char *path, struct repair *repair) {
    struct stopped_store stopped;
    struct found_manifest found;
    struct store_report report;
    struct buffer problem = {0};
    if (!stopped_store_open(&stopped, path, false, &problem)) {
        buffer_deinit(&problem);
        return EXIT_FAILED;
    }
    stopped_store_manifest(&stopped, &found);
    store_report_init(&report, false, true, stopped.file_count);
    store_check(&stopped, &found, &report);
    int code = report.problems == 0 ? EXIT_DONE : EXIT_FAILED;
    report_lost_values(repair, &found.state.damages);
    repair_report_say(&repair->said,
                      code == EXIT_DONE
                          ? "repaired: start the node; it asks its replicas for what is "
                            "missing"
                          : "what is left is damaged still: `dunlin store check` says where");
    store_report_deinit(&report);
    manifest_state_deinit(&found.state);
    stopped_store_close(&stopped);
    return code;
}

static int carry_out(struct repair *repair, const struct store_options *options) {
    const char *path = repair->stopped->path;
    struct buffer problem = {0};
    bool was_repaired = repair->found->state.facts.repaired;
    repair_plan(repair);
    /* Its node must still see a checkpoint in it, since the cluster may be a restored one. */
    if (options->salvages)
        repair->state.facts.repaired = was_repaired;
    if (!is_confirmed(options))
        return isatty(STDIN_FILENO) ? EXIT_FAILED : EXIT_USAGE;
    bool done = write_manifest(repair) && rename_aside(repair);
    if (!done)
        fprintf(stderr, "dunlin: %s: %s\n", path, strerror(errno));
    stopped_store_close(repair->stopped);
    if (done && !run_once(path, repair->rescues_values, &problem)) {
        fprintf(stderr, "dunlin: %.*s\n", (int)problem.size, (const char *)problem.data);
        done = false;
    }
    buffer_deinit(&problem);
    return done ? recheck(path, repair) : EXIT_FAILED;
}

/* A store without damage that is not known already. */
static int look_at_quarantine(struct repair *repair, const struct store_options *options) {
    const struct damage_list *known = &repair->found->state.damages;
    const char *path = repair->stopped->path;
    struct buffer problem = {0};
    uint64_t last_shown = 0;
    for (uint32_t i = 0; i < known->count; i++) {
        repair_report_lost(&repair->said, &known->items[i]);
        last_shown = known->items[i].id > last_shown ? known->items[i].id : last_shown;
    }
    if (known->count == 0 || !options->give_up) {
        repair_report_say(&repair->said,
                          known->count == 0
                              ? "sound: there is nothing to repair"
                              : "sound but for that: the node gets it back from its replicas, or "
                                "--give-up lets it count as absent");
        return EXIT_DONE;
    }
    if (!is_confirmed(options))
        return isatty(STDIN_FILENO) ? EXIT_FAILED : EXIT_USAGE;
    stopped_store_close(repair->stopped);
    bool done = store_give_up(path, last_shown, &problem);
    if (!done)
        fprintf(stderr, "dunlin: %.*s\n", (int)problem.size, (const char *)problem.data);
    buffer_deinit(&problem);
    repair_report_say(&repair->said, done ? "given up" : "it could not be given up");
    return done ? EXIT_DONE : EXIT_FAILED;
}

int store_repair(const char *path, const struct store_options *options) {
    struct stopped_store stopped;
    struct found_manifest found;
    struct buffer problem = {0};
    if (!stopped_store_open(&stopped, path, true, &problem)) {
        fprintf(stderr, "dunlin: %.*s\n", (int)problem.size, (const char *)problem.data);
        buffer_deinit(&problem);
        return EXIT_FAILED;
    }
    struct repair repair = {.stopped = &stopped, .found = &found};
    repair_report_init(&repair.said, options->json);
    stopped_store_manifest(&stopped, &found);
    repair.aside = calloc(stopped.file_count + 1, sizeof *repair.aside);
    CHECK(repair.aside != NULL);
    store_report_init(&repair.report, false, options->json, stopped.file_count);
    store_check(&stopped, &found, &repair.report);
    int code = EXIT_DONE;
    if (repair.report.problems == 0) {
        code = look_at_quarantine(&repair, options);
    } else {
        code = carry_out(&repair, options);
    }
    repair_report_finish(&repair.said, code == EXIT_DONE);
    stopped_store_close(&stopped);
    store_report_deinit(&repair.report);
    manifest_state_deinit(&repair.state);
    manifest_state_deinit(&found.state);
    free(repair.aside);
    return code;
}
