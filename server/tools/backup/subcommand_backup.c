/* dunlin backup: its options. */
#include "server/options/options.h"
#include "server/subcommand.h"
#include "server/text/quoting.h"
#include "server/tools/backup/backup_commands.h"

static const char USAGE[] =
    "usage: dunlin backup create DIR [OPTIONS]\n"
    "       dunlin backup list DIR [--json]\n"
    "       dunlin backup verify BACKUP [--json]\n"
    "       dunlin backup restore BACKUP --address HOST:PORT [OPTIONS]\n"
    "       dunlin backup restore BACKUP --node NAME --dir DIRECTORY [--address HOST:PORT]\n"
    "       dunlin backup restore BACKUP --moved-to NAME --address HOST:PORT\n"
    "\n"
    "  create    saves a serving cluster as DIR/backup-00000N, with every write and delete that\n"
    "            was acknowledged before. Tables of the previous backup are linked, not copied.\n"
    "            Members may be down if the others must have all those writes\n"
    "  list      the backups in DIR\n"
    "  verify    checks every file, and reads every key as a restore would\n"
    "  restore   writes keyspaces and keys into a running, empty cluster of any size; with\n"
    "            --node, makes the data directory of one member of the original cluster instead,\n"
    "            and asks at --address whether keys with one replica have moved to it since\n"
    "\n"
    "BACKUP is DIR/backup-00000N, or DIR for the newest complete backup in it.\n"
    "\n" OPTIONS_HERE "\n"
    "exit code: 0 done, 1 failed, 2 wrong usage, 3 done, but some keys are missing or at risk\n"
    "\n"
    "examples:\n"
    "  dunlin backup create /backups/shop --address 10.0.0.1:7000\n"
    "  dunlin backup verify /backups/shop\n"
    "  dunlin backup restore /backups/shop/backup-000003 --address 10.9.0.1:7000\n";

static bool take_without(const struct option_value *value) {
    struct backup_options *options = value->to;
    if (options->without_count == MAP_OWNERS_MAX) {
        append_format(value->why, "--without is given more than %d times", MAP_OWNERS_MAX);
        return false;
    }
    options->without[options->without_count++] = value->text;
    return true;
}

static int run(const char *verb, struct backup_options *options) {
    options->has_address = options->common.access.count > 0;
    bool of_cluster = options->overwrites || options->keeps_keyspaces ||
                      options->weakens_keyspaces || options->is_partial ||
                      options->without_count > 0;
    bool of_node = options->node != NULL || options->directory != NULL;
    cluster_options_settle(&options->common);
    if (options->allows_risk && strcmp(verb, "create") != 0)
        return options_refuse("only create takes --allow-risk");
    if (strcmp(verb, "restore") == 0) {
        if (options->common.json)
            return options_refuse("restore has no --json");
        if (options->keeps_keyspaces && options->weakens_keyspaces)
            return options_refuse("give either --keep-keyspaces or --weaken-keyspaces");
        if (options->moved_to != NULL)
            return options->has_address && !of_cluster && !of_node
                       ? backup_restore_moved(options)
                       : options_refuse(
                             "--moved-to goes with --address, and no other option of restore");
        if (options->has_address && !of_node)
            return backup_restore_cluster(options);
        if (options->node != NULL && options->directory != NULL && !of_cluster)
            return backup_restore_node(options);
        return options_refuse(
            "restore needs either --address of the new cluster, or --node and --dir");
    }
    if (of_cluster || of_node || options->moved_to != NULL)
        return options_refuse("only restore takes these options");
    if (strcmp(verb, "create") == 0)
        return backup_create(options);
    if (strcmp(verb, "list") == 0)
        return backup_list(options);
    if (strcmp(verb, "verify") == 0)
        return backup_verify(options);
    return options_refuse("say create, list, verify or restore");
}

int subcommand_backup(int argc, char **argv) {
    struct backup_options options = {0};
    const struct option_row rows[] = {
        ACCESS_OPTIONS(
            &options.common.access,
            "; repeat it for members that cannot be reached at the address in the cluster map"),
        option_flag("--json", &options.common.json,
                    "create, list, verify: one JSON value on standard output"),
        option_flag("--allow-risk", &options.allows_risk,
                    "create the backup even if members that are down may have the only copies of "
                    "writes; it is marked as at risk"),
        option_flag("--overwrite", &options.overwrites,
                    "restore into a cluster that has keys; those of the backup replace them"),
        option_flag("--keep-keyspaces", &options.keeps_keyspaces,
                    "restore the keys only, and leave the cluster's keyspaces as they are"),
        option_flag(
            "--weaken-keyspaces", &options.weakens_keyspaces,
            "restore the backup's keyspaces exactly, even where the cluster's guarantee more"),
        option_flag("--partial", &options.is_partial,
                    "restore even if the cluster cannot take some keys; they are named"),
        option_call("--without NAME", take_without, &options,
                    "restore without this member's files, when they are damaged"),
        option_text("--node NAME", &options.node, "restore only the data directory of this member"),
        option_text("--dir DIRECTORY", &options.directory, "for --node: where it is made"),
        option_text("--moved-to NAME", &options.moved_to,
                    "restore only absent keys whose one replica has moved to this member"),
        OPTIONS_END,
    };
    struct operands words = options_read("dunlin backup", USAGE, rows, argc, argv);
    if (words.count != 2 || words.items[1][0] == 0)
        return options_refuse("say create, list, verify or restore, and one directory");
    options.path = words.items[1];
    return run(words.items[0], &options);
}
