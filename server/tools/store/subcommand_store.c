/* dunlin store: check, dump, stats, repair and restore the files of a store that no node runs
 * on. */
#include "server/tools/store/subcommand_store.h"

#include "server/options/command_set.h"
#include "server/subcommand.h"
#include "server/tools/store/store_check.h"

#include <string.h>

#define EXIT_CODES "\nexit code: 0 done, and sound; 1 damaged, or it failed; 2 wrong usage\n"

static const char CHECK_HELP[] =
    "usage: dunlin store check DIRECTORY [--json]\n"
    "\n"
    "Reads every byte of a stopped node's directory or of a checkpoint, and says what is\n"
    "damaged, one line a file.\n"
    "\n" OPTIONS_HERE EXIT_CODES "\n"
    "examples:\n"
    "  dunlin store check /var/lib/dunlin/n1\n"
    "  dunlin store check --json /backups/n1/checkpoint-000001\n";

static const char STATS_HELP[] =
    "usage: dunlin store stats DIRECTORY [--json]\n"
    "\n"
    "Shows the levels, tables, sizes, entries, compression and checkpoints of a stopped node.\n"
    "\n" OPTIONS_HERE EXIT_CODES "\n"
    "examples:\n"
    "  dunlin store stats /var/lib/dunlin/n1\n";

static const char DUMP_HELP[] =
    "usage: dunlin store dump DIRECTORY [--prefix KEYS] [--raw | --json] [--file NAME]\n"
    "\n"
    "Prints every live entry of a stopped node or a checkpoint. With --file, it prints one\n"
    "table, log or manifest as it is stored.\n"
    "\n" OPTIONS_HERE EXIT_CODES "\n"
    "examples:\n"
    "  dunlin store dump /var/lib/dunlin/n1 --prefix cart: --json\n"
    "  dunlin store dump /var/lib/dunlin/n1 --file 000012.table\n";

static const char REPAIR_HELP[] =
    "usage: dunlin store repair DIRECTORY [--yes] [--give-up] [--json]\n"
    "\n"
    "Makes the damaged store of a stopped node start again, and says which keys may be lost:\n"
    "those of damaged blocks, which go into quarantine and come back from the replicas. Files\n"
    "that are of no use any more are set aside as NNNNNN.quarantined, never deleted.\n"
    "\n" OPTIONS_HERE EXIT_CODES "\n"
    "examples:\n"
    "  dunlin store repair /var/lib/dunlin/n1 --yes\n"
    "  dunlin store repair /var/lib/dunlin/n1 --give-up --yes --json\n";

static const char RESTORE_HELP[] =
    "usage: dunlin store restore CHECKPOINT DIRECTORY\n"
    "\n"
    "Verifies every byte of a checkpoint, and makes a node's directory from it.\n"
    "\n" OPTIONS_HERE EXIT_CODES "\n"
    "examples:\n"
    "  dunlin store restore /backups/n1/checkpoint-000001 /var/lib/dunlin/restored\n";

static const char USAGE[] =
    "usage: dunlin store COMMAND [OPTIONS]\n"
    "\n"
    "Works on the directory of a node that is stopped, or of a checkpoint. Only repair and\n"
    "restore write.\n"
    "\n" OPTIONS_HERE "\n"
    "`dunlin help store COMMAND` prints the options of a command.\n";

static const struct command_entry COMMANDS[] = {
    {"check", "read every byte, and report damage", .help = CHECK_HELP},
    {"stats", "show levels, tables and sizes", .help = STATS_HELP},
    {"dump", "print the entries of the store, or of one file", .help = DUMP_HELP},
    {"repair", "make a damaged store start again", .help = REPAIR_HELP},
    {"restore", "make a node's directory from a checkpoint", .help = RESTORE_HELP},
    {0},
};
const struct command_set subcommands_of_store = {"dunlin store", USAGE, COMMANDS};

static int fail(struct buffer *problem) {
    fprintf(stderr, "dunlin: %.*s\n", (int)problem->size, (const char *)problem->data);
    buffer_deinit(problem);
    return EXIT_FAILED;
}

void store_warn_of_quarantine(const char *path, uint64_t ranges) {
    if (ranges > 0)
        fprintf(stderr,
                "dunlin: warning: %s lacks the keys of %llu damaged range(s), which only other "
                "replicas can supply: `dunlin store repair` lists them\n",
                path, (unsigned long long)ranges);
}

static int check(const struct stopped_store *stopped, const struct store_options *options) {
    struct found_manifest found;
    struct store_report report;
    stopped_store_manifest(stopped, &found);
    store_report_init(&report, options->json, false, stopped->file_count);
    store_check(stopped, &found, &report);
    store_report_finish(&report);
    store_warn_of_quarantine(stopped->path, found.state.damages.count);
    int code = report.problems == 0 ? EXIT_DONE : EXIT_FAILED;
    store_report_deinit(&report);
    manifest_state_deinit(&found.state);
    return code;
}

static int look(const char *what, const char *path, const struct store_options *options) {
    struct stopped_store stopped;
    struct buffer problem = {0};
    if (!stopped_store_open(&stopped, path, false, &problem))
        return fail(&problem);
    int code = EXIT_FAILED;
    if (stopped.file_count == 0)
        fprintf(stderr, "dunlin: %s: there is no store in this directory\n", path);
    else if (strcmp(what, "check") == 0)
        code = check(&stopped, options);
    else if (strcmp(what, "stats") == 0)
        code = store_stats(&stopped, options);
    else if (options->file != NULL)
        code = store_dump_file(&stopped, options);
    else
        code = store_dump(&stopped, options);
    stopped_store_close(&stopped);
    if (fflush(stdout) != 0 || ferror(stdout)) {
        fputs("dunlin: the output is incomplete: standard output cannot be written\n", stderr);
        code = EXIT_FAILED;
    }
    return code;
}

static int run(const char *what, struct operands words, const struct store_options *options) {
    if (strcmp(what, "restore") == 0)
        return words.count == 2 ? store_restore(words.items[0], words.items[1], options)
                                : options_refuse("restore takes a checkpoint and a directory");
    if (words.count != 1)
        return options_refuse("%s takes one directory", what);
    if (strcmp(what, "repair") == 0)
        return store_repair(words.items[0], options);
    return look(what, words.items[0], options);
}

int subcommand_store(int argc, char **argv) {
    struct store_options options = {0};
    const struct option_row rows[] = {
        option_of("check stats dump repair",
                         option_flag("--json", &options.json, "JSON on standard output")),
        option_of("dump", option_text("--prefix KEYS", &options.prefix,
                                             "only entries of clients' keys that begin so")),
        option_of(
            "dump", option_flag("--raw", &options.raw, "bytes as they are instead of escaped")),
        option_of("dump", option_text("--file NAME", &options.file,
                                             "such as 000012.table, 000003.log, 000001.manifest")),
        option_of("repair", option_flag("--yes", &options.yes, "do not ask")),
        option_of(
            "repair",
            option_flag("--give-up", &options.give_up,
                        "gives up the keys in quarantine, which then count as absent. Use it only "
                        "if no replica has them, on a store that needs no other repair")),
        OPTIONS_END,
    };
    const struct command_entry *chosen =
        command_set_choose(&subcommands_of_store, rows, argc, argv);
    struct operands words = command_set_read(&subcommands_of_store, chosen, rows, argc, argv);
    return run(chosen->name, words, &options);
}
