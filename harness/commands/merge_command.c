#include "harness/commands/sim_command.h"
#include "harness/sweep/results.h"
#include "harness/sweep/shard.h"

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
    return shard_open(shard, directory) && fits(shards, shard);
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

/* What is not there, after everything else: it decides what the rest is worth. */
static bool name_missing(const struct shards *shards) {
    bool is_whole = true;
    for (uint64_t i = 1; i <= shards->items->of; i++) {
        const struct shard *shard = find(shards, i);
        if (shard != NULL && shard->read == shard->runs)
            continue;
        is_whole = false;
        fprintf(stderr, "shard %" PRIu64 " of %" PRIu64, i, shards->items->of);
        if (shard == NULL)
            fprintf(stderr, " is missing\n");
        else
            fprintf(stderr, " is not complete: %" PRIu64 " of %" PRIu64 " runs (%s)\n", shard->read,
                    shard->runs, shard->directory);
    }
    return is_whole;
}

static int merge(const struct shards *shards, const struct results_settings *settings) {
    struct results results = {.settings = *settings};
    struct run_report report;
    uint64_t total = 0;
    for (uint32_t i = 0; i < shards->count; i++)
        total += shards->items[i].runs;
    if (!results_begin(&results, total))
        return EXIT_USAGE;
    for (uint32_t i = 0; i < shards->count; i++) {
        while (shard_next(&shards->items[i], &report))
            results_add(&results, &report);
    }
    int code = results_end(&results);
    return !name_missing(shards) && code == EXIT_PASSED ? EXIT_CUT_SHORT : code;
}

int sim_command_merge(int count, char **arguments) {
    struct results_settings settings = {0};
    struct shards shards = {0};
    struct console_options console = {0};
    const struct option_row rows[] = {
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
    int code = is_good ? merge(&shards, &settings) : EXIT_USAGE;
    for (uint32_t i = 0; i < shards.count; i++)
        shard_close(&shards.items[i]);
    LIST_DEINIT(&shards);
    return code;
}
