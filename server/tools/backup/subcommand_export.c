/* dunlin export: all keys of a running cluster, into a file or a pipe. */
#include "server/client/cluster_options.h"
#include "server/options/options.h"
#include "server/subcommand.h"
#include "server/tools/backup/export_file.h"
#include "server/tools/backup/export_keys.h"

#include <inttypes.h>

static const char USAGE[] =
    "usage: dunlin export FILE [OPTIONS]\n"
    "\n"
    "Writes every key of a running cluster as commands in the Redis protocol, which\n"
    "`dunlin import` and `redis-cli --pipe` read: a string as SET, with its expiry as PXAT, and a\n"
    "hash or a set as DEL, HSET or SADD, and PEXPIREAT. FILE appears when it is complete; - is\n"
    "standard output. Of a key with siblings only one value is written, and the key is named on\n"
    "standard error. `dunlin backup` keeps siblings and keyspaces. SELECT precedes other\n"
    "databases.\n"
    "\n" OPTIONS_HERE "\n"
    "exit code: 0 done, 1 failed, 2 wrong usage, 3 done, but siblings or damaged keys were left\n"
    "out, or the cluster reports a loss of data\n"
    "\n"
    "examples:\n"
    "  dunlin export keys.resp --address 10.0.0.1:7000\n"
    "  dunlin export - | redis-cli -p 6379 --pipe\n";

static bool to_stream(struct member_links *links, FILE *stream, const char *name,
                      struct transfer *progress) {
    return export_keys(links, stream, name, progress) &&
           (fflush(stream) == 0 || transfer_say_errno(name));
}

static bool to_path(struct member_links *links, const char *path, struct transfer *progress) {
    struct export_file file;
    return export_file_open(&file, path) &&
           export_file_close(&file, to_stream(links, file.stream, path, progress));
}

static int run(const struct cluster_access *access, const char *path) {
    struct member_links links;
    bool is_done = DRIVE(member_links_open(tool, &links, access)) &&
                   DRIVE(member_links_connect_all(tool, &links));
    struct transfer progress =
        transfer_begin("exported", TRANSFER_KEYS, member_links_count_keys(&links));
    if (is_done)
        is_done = strcmp(path, "-") == 0 ? to_stream(&links, stdout, "standard output", &progress)
                                         : to_path(&links, path, &progress);
    member_links_close(&links);
    transfer_end(&progress);
    if (is_done)
        (void)transfer_say("exported %" PRIu64 " keys in %.1f s", progress.done,
                           transfer_seconds(&progress));
    else
        (void)transfer_say("the export failed");
    return transfer_exit_code(&progress, is_done);
}

int subcommand_export(int argc, char **argv) {
    struct cluster_options options = {0};
    const struct option_row rows[] = {
        ACCESS_OPTIONS(
            &options.access,
            "; repeat it for members that cannot be reached at the address in the cluster map"),
        OPTIONS_END,
    };
    struct operands words = options_read("dunlin export", USAGE, rows, argc, argv);
    if (words.count != 1)
        return options_refuse("export takes one FILE, or - for standard output");
    cluster_options_settle(&options);
    return run(&options.access, words.items[0]);
}
