#include "harness/base/output.h"
#include "harness/commands/sim_command.h"
#include "harness/sweep/known_files.h"
#include "harness/sweep/shard.h"
#include "harness/sweep/sweep_index.h"

#include <dirent.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>

enum { PATH_SIZE = 4096 };

static const char HELP[] =
    "Usage: dunlin-sim merge DIR... [OPTIONS]\n"
    "\n"
    "Puts together what the shards of a sweep left in their --out directories, and sums it up\n"
    "as one run would have. Names shards that are missing or have not run to their end.\n"
    "\n" OPTIONS_HERE "\n"
    "Examples:\n"
    "  dunlin-sim run scenarios/*.yaml --seeds 1..1000 --shard 1/2 --out sweep     # on one "
    "machine\n"
    "  dunlin-sim run scenarios/*.yaml --seeds 1..1000 --shard 2/2 --out sweep     # on another\n"
    "  dunlin-sim merge sweep --quiet --junit results.xml\n"
    "\n"
    "Exit: as dunlin-sim run; 5 when nothing failed and something is missing\n";

struct shards {
    struct shard *items;
    uint32_t count, capacity;
    struct bad_files bad_files;
};

static struct shard *find(const struct shards *shards, uint64_t number) {
    for (uint32_t i = 0; i < shards->count; i++) {
        if (shards->items[i].number == number)
            return &shards->items[i];
    }
    return NULL;
}

/* The shard has a place of its own among those that were opened before it. */
static bool fits(const struct shards *shards, const struct shard *shard) {
    const struct shard *first = shards->items, *same = find(shards, shard->number);
    const char *problem = strcmp(shard->sweep, first->sweep) != 0
                              ? "are of different sweeps: other seeds, scenarios or shards"
                          : same != shard ? "are the same shard"
                                          : NULL;
    if (problem != NULL)
        fprintf(stderr, "dunlin-sim merge: %s and %s %s\n",
                same != shard && same != NULL ? same->directory : first->directory,
                shard->directory, problem);
    return problem == NULL;
}

static bool open_one(struct shards *shards, const char *directory) {
    struct shard *shard = LIST_ADD(shards);
    return shard_open(shard, directory, &shards->bad_files) && fits(shards, shard);
}

/* The directory has results itself, or holds directories of shards. */
static bool open_directory(struct shards *shards, const char *directory) {
    struct dirent **entries;
    uint32_t before = shards->count;
    bool is_good = true;
    int count = scandir(directory, &entries, NULL, versionsort);
    if (count < 0) {
        fprintf(stderr, "dunlin-sim merge: cannot read %s: %s\n", directory, strerror(errno));
        return false;
    }
    for (int i = 0; i < count; i++) {
        char path[PATH_SIZE];
        snprintf(path, sizeof path, "%s/%s", directory, entries[i]->d_name);
        if (is_good && strncmp(entries[i]->d_name, "shard-", strlen("shard-")) == 0)
            is_good = open_one(shards, path);
        if (is_good && strcmp(entries[i]->d_name, "sweep.json") == 0)
            is_good = open_one(shards, directory);
        free(entries[i]);
    }
    free(entries);
    if (is_good && shards->count == before)
        fprintf(stderr, "dunlin-sim merge: %s has no results of a sweep\n", directory);
    return is_good && shards->count > before;
}

static void append_missing(const struct shards *shards, struct buffer *to) {
    for (uint64_t i = 1; i <= shards->items->of; i++) {
        const struct shard *shard = find(shards, i);
        if (shard != NULL && shard->read + shard->beyond_budget == shard->runs)
            continue;
        append_format(to, "shard %" PRIu64 " of %" PRIu64, i, shards->items->of);
        if (shard == NULL)
            append_format(to, " is missing\n");
        else
            append_format(to, " is not complete: %" PRIu64 " of %" PRIu64 " runs (%s)\n",
                          shard->read, shard->runs, shard->directory);
    }
}

static void add_shard(struct results *results, struct shard *shard) {
    struct run_report report;
    results->beyond_budget += shard->beyond_budget;
    while (shard_next(shard, &report)) {
        const char *property = run_report_property(&report);
        if (property != NULL) {
            struct signature signature = run_report_signature(&report);
            known_files_run(results->settings.known, signature.scenario,
                            signature.faults[0] != 0 && !signature.is_claim ? property : NULL);
        }
        results_add(results, &report);
    }
}

/* Without --out the index goes into `first`, which may be read-only: that is no failure. */
static int merge(const struct shards *shards, const struct results_settings *settings,
                 const char *first, const char *out) {
    struct results results = {.settings = *settings};
    struct buffer missing = {0};
    uint64_t total = 0;
    for (uint32_t i = 0; i < shards->count; i++)
        total += shards->items[i].runs;
    if ((out != NULL && !output_directory_make(out)) || !results_begin(&results, total))
        return EXIT_USAGE;
    for (uint32_t i = 0; i < shards->count; i++)
        add_shard(&results, &shards->items[i]);
    int code = results_end(&results);
    /* What is not there, after everything else: it decides what the rest is worth. */
    append_missing(shards, &missing);
    if (missing.size > 0) {
        fwrite(missing.data, 1, missing.size, stderr);
        code = command_worse_exit(code, EXIT_CUT_SHORT);
    }
    if (!sweep_index_write(&results, out != NULL ? out : first, buffer_bytes(&missing)) &&
        out != NULL)
        code = EXIT_PROGRAM_FAILED;
    results_deinit(&results);
    buffer_deinit(&missing);
    return code;
}

int sim_command_merge(int count, char **arguments) {
    struct shards shards = {0};
    struct known_failures known = {0};
    struct results_settings settings = {.known = &known, .bad_files = &shards.bad_files};
    const char *out = NULL;
    struct console_options console = {0};
    const struct option_row rows[] = {
        option_text("-o, --out DIR", &out,
                    "where to write index.html and summary.md (default: the first DIR)"),
        command_known_option(&known),
        option_text("--junit FILE", &settings.junit,
                    "write the results of all shards as JUnit XML"),
        option_flag("--jsonl", &settings.jsonl, "print their results as JSON lines"),
        option_flag("-q, --quiet", &settings.quiet,
                    "lines only for failures, and for each cause only the first"),
        CONSOLE_OPTIONS(&console),
        OPTIONS_END,
    };
    struct operands folders = options_read("dunlin-sim merge", HELP, rows, count, arguments);
    if (folders.count == 0)
        return options_refuse("which directory?");
    if (!settings.jsonl)
        console_begin(&console);
    bool is_good = true;
    for (int i = 0; is_good && i < folders.count; i++)
        is_good = open_directory(&shards, folders.items[i]);
    int code = is_good ? merge(&shards, &settings, folders.items[0], out) : EXIT_USAGE;
    for (uint32_t i = 0; i < shards.count; i++)
        shard_close(&shards.items[i]);
    LIST_DEINIT(&shards);
    bad_files_deinit(&shards.bad_files);
    known_failures_deinit(&known);
    return code;
}
