/* dunlin backup: its options. */
#include "engine/base/quantity.h"
#include "server/options/command_set.h"
#include "server/subcommand.h"
#include "server/text/quoting.h"
#include "server/tools/backup/backup_commands.h"
#include "server/tools/backup/set_aside_command.h"

#define EXIT_CODES                                                                                 \
    "\nexit code: 0 done, 1 failed, 2 wrong usage, 3 done, but some keys are missing or at risk\n"

static const char CREATE_HELP[] =
    "usage: dunlin backup create DIR [OPTIONS]\n"
    "\n"
    "Saves a serving cluster as DIR/backup-00000N, with every write and delete that was\n"
    "acknowledged before. Tables of the previous backup are linked, not copied. Members may be\n"
    "down if the others must have all those writes.\n"
    "\n" OPTIONS_HERE EXIT_CODES "\n"
    "examples:\n"
    "  dunlin backup create /backups/shop --address 10.0.0.1:7000\n";

static const char LIST_HELP[] = "usage: dunlin backup list DIR [--json]\n"
                                "\n"
                                "Lists the backups in DIR.\n"
                                "\n" OPTIONS_HERE EXIT_CODES "\n"
                                "examples:\n"
                                "  dunlin backup list /backups/shop\n";

static const char VERIFY_HELP[] =
    "usage: dunlin backup verify BACKUP [--json]\n"
    "\n"
    "Checks every file, and reads every key as a restore would. BACKUP is DIR/backup-00000N, or\n"
    "DIR for the newest complete backup in it.\n"
    "\n" OPTIONS_HERE EXIT_CODES "\n"
    "examples:\n"
    "  dunlin backup verify /backups/shop\n";

static const char RESTORE_HELP[] =
    "usage: dunlin backup restore BACKUP --address HOST:PORT [OPTIONS]\n"
    "       dunlin backup restore BACKUP --node NAME --dir DIRECTORY [--address HOST:PORT]\n"
    "       dunlin backup restore BACKUP --moved-to NAME --address HOST:PORT\n"
    "\n"
    "Writes keyspaces and keys into a running, empty cluster of any size. With --node, it makes\n"
    "the data directory of one member of the original cluster instead, and asks at --address\n"
    "whether keys with one replica have moved to it since.\n"
    "\n"
    "BACKUP is DIR/backup-00000N, or DIR for the newest complete backup in it.\n"
    "\n" OPTIONS_HERE EXIT_CODES "\n"
    "examples:\n"
    "  dunlin backup restore /backups/shop/backup-000001 --address 10.0.0.1:7000\n"
    "  dunlin backup restore /backups/shop --node n2 --dir /var/lib/dunlin/n2\n";

static const char USAGE[] =
    "usage: dunlin backup COMMAND [OPTIONS]\n"
    "\n"
    "Backs up a whole cluster while it serves, and restores it (docs/backup.md).\n"
    "\n" OPTIONS_HERE "\n"
    "`dunlin help backup COMMAND` prints the options of a command.\n";

static const struct command_entry COMMANDS[] = {
    {"create", "save a cluster; with --allow-risk, even if members that it needs are down",
     .help = CREATE_HELP},
    {"list", "list the backups in a directory", .help = LIST_HELP},
    {"verify", "check that a backup can be restored", .help = VERIFY_HELP},
    {"restore", "restore a whole cluster, or one member", .help = RESTORE_HELP},
    {"set-aside", "list, restore or drop old values that were taken for deleted",
     .run = run_backup_set_aside},
    {0},
};
const struct command_set subcommands_of_backup = {"dunlin backup", USAGE, COMMANDS};

static bool take_without(const struct option_value *value) {
    struct backup_options *options = value->to;
    if (options->without_count == MAP_OWNERS_MAX) {
        append_format(value->why, "--without is given more than %d times", MAP_OWNERS_MAX);
        return false;
    }
    options->without[options->without_count++] = value->text;
    return true;
}

/* At a lower limit, a chunk would take a good part of a lease. */
static bool take_limit(const struct option_value *value) {
    enum { LIMIT_MIN = 64 << 10 };
    uint64_t *limit = value->to;
    return (quantity_parse_size(bytes_of_text(value->text), limit) && *limit >= LIMIT_MIN) ||
           option_wants(value, "bytes a second from 64KiB on, such as 20MiB");
}

static int restore(struct backup_options *options) {
    bool of_cluster = options->overwrites || options->keeps_keyspaces ||
                      options->weakens_keyspaces || options->allows_other_centres ||
                      options->is_partial || options->without_count > 0;
    bool of_node = options->node != NULL || options->directory != NULL;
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
    return options_refuse("restore needs either --address of the new cluster, or --node and --dir");
}

static int run(const char *verb, struct backup_options *options) {
    options->has_address = options->common.access.count > 0;
    cluster_options_settle(&options->common);
    if (strcmp(verb, "restore") == 0)
        return restore(options);
    if (strcmp(verb, "create") == 0)
        return backup_create(options);
    return strcmp(verb, "list") == 0 ? backup_list(options) : backup_verify(options);
}

int subcommand_backup(int argc, char **argv) {
    struct backup_options options = {0};
    const struct option_row restore_rows[] = {
        option_flag("--overwrite", &options.overwrites,
                    "restore into a cluster that has keys; those of the backup replace them"),
        option_flag("--keep-keyspaces", &options.keeps_keyspaces,
                    "restore the keys only, and leave the cluster's keyspaces as they are"),
        option_flag(
            "--weaken-keyspaces", &options.weakens_keyspaces,
            "restore the backup's keyspaces exactly, even where the cluster's guarantee more"),
        option_flag("--other-datacentres", &options.allows_other_centres,
                    "restore even if the cluster stores keys in data centres that the backup's "
                    "keyspaces do not name"),
        option_flag("--partial", &options.is_partial,
                    "restore even if the cluster cannot take some keys; they are named"),
        option_repeatable(
            option_call("--without NAME", take_without, &options,
                        "restore without this member's files, when they are damaged")),
        option_text("--node NAME", &options.node, "restore only the data directory of this member"),
        option_text("--dir DIRECTORY", &options.directory, "for --node: where it is made"),
        option_text("--moved-to NAME", &options.moved_to,
                    "restore only absent keys whose one replica has moved to this member"),
        OPTIONS_END,
    };
    const struct option_row rows[] = {
        option_of("create restore",
                  cluster_address_option(&options.common.access, ADDRESS_HELP
                                         "; repeat it for members that cannot be reached at "
                                         "the address in the cluster map")),
        option_of("create restore", connect_options()),
        option_of("create list verify",
                  option_flag("--json", &options.common.json, "one JSON value on standard output")),
        option_of("create",
                  option_flag(
                      "--allow-risk", &options.allows_risk,
                      "create the backup even if members that are down may have the only copies of "
                      "writes; it is marked as at risk")),
        option_of("create", option_flag("--read-all", &options.reads_all,
                                        "check every table that is linked from the previous "
                                        "backup, and not only an eighth")),
        option_of("create", option_call("--limit SIZE", take_limit, &options.limit,
                                        "read at most so many bytes a second from each member, "
                                        "such as 20MiB")),
        {.group = restore_rows, .commands = "restore"},
        OPTIONS_END,
    };
    const struct command_entry *chosen =
        command_set_choose(&subcommands_of_backup, rows, argc, argv);
    if (chosen->run != NULL)
        return chosen->run(argc - 1, argv + 1);
    struct operands words = command_set_read(&subcommands_of_backup, chosen, rows, argc, argv);
    if (words.count != 1 || words.items[0][0] == 0)
        return options_refuse("%s takes one directory", chosen->name);
    options.path = words.items[0];
    return run(chosen->name, &options);
}
