/* dunlin backup: its options. */
#include "server/subcommand.h"
#include "server/tools/backup/backup_commands.h"
#include "server/tools/backup/transfer.h"

#include <getopt.h>
#include <stdio.h>

static const char USAGE[] =
    "usage: dunlin backup create DIR [OPTIONS]\n"
    "       dunlin backup list DIR [--json]\n"
    "       dunlin backup verify BACKUP [--json]\n"
    "       dunlin backup restore BACKUP --address HOST:PORT [OPTIONS]\n"
    "       dunlin backup restore BACKUP --node NAME --dir DIRECTORY [--address HOST:PORT]\n"
    "       dunlin backup restore BACKUP --moved-to NAME --address HOST:PORT\n"
    "\n"
    "  create    saves a serving cluster as DIR/backup-00000N, with every write and delete that\n"
    "            was acknowledged before. Tables of the previous backup are linked, not copied\n"
    "  list      the backups in DIR\n"
    "  verify    checks every file, and reads every key as a restore would\n"
    "  restore   writes keyspaces and keys into a running, empty cluster of any size; with\n"
    "            --node, makes the data directory of one member of the original cluster instead,\n"
    "            and asks at --address whether keys with one replica have moved to it since\n"
    "\n"
    "BACKUP is DIR/backup-00000N, or DIR for the newest complete backup in it.\n"
    "\n"
    "  --address HOST:PORT  a node's client port (default 127.0.0.1:7000); repeat it for members\n"
    "                       that cannot be reached at the address in the cluster "
    "map\n" CONNECT_USAGE
    "  --json               create, list, verify: one JSON value on standard output\n"
    "  --overwrite          restore into a cluster that has keys; those of the backup replace "
    "them\n"
    "  --keep-keyspaces     restore the keys only, and leave the cluster's keyspaces as they are\n"
    "  --without NAME       restore without this member's files, when they are damaged\n"
    "  --moved-to NAME      restore only absent keys whose one replica has moved to this member\n"
    "\n"
    "exit code: 0 done, 1 failed, 2 wrong usage, 3 done, but some keys are missing\n"
    "\n"
    "examples:\n"
    "  dunlin backup create /backups/shop --address 10.0.0.1:7000\n"
    "  dunlin backup verify /backups/shop\n"
    "  dunlin backup restore /backups/shop/backup-000003 --address 10.9.0.1:7000\n";

enum {
    OPTION_OVERWRITE = CLUSTER_OPTIONS_END,
    OPTION_KEEP_KEYSPACES,
    OPTION_WITHOUT,
    OPTION_NODE,
    OPTION_DIRECTORY,
    OPTION_MOVED_TO,
};

static const struct option OPTIONS[] = {
    CLUSTER_OPTIONS,
    {"overwrite", no_argument, NULL, OPTION_OVERWRITE},
    {"keep-keyspaces", no_argument, NULL, OPTION_KEEP_KEYSPACES},
    {"without", required_argument, NULL, OPTION_WITHOUT},
    {"node", required_argument, NULL, OPTION_NODE},
    {"dir", required_argument, NULL, OPTION_DIRECTORY},
    {"moved-to", required_argument, NULL, OPTION_MOVED_TO},
    {NULL, 0, NULL, 0},
};

static int misuse(const char *why) {
    (void)transfer_say("%s; see `dunlin backup --help`", why);
    return EXIT_USAGE;
}

static bool take_option(struct backup_options *options, int option, int argc, char **argv) {
    if (option == OPTION_OVERWRITE)
        options->overwrites = true;
    else if (option == OPTION_KEEP_KEYSPACES)
        options->keeps_keyspaces = true;
    else if (option == OPTION_WITHOUT && options->without_count < MAP_OWNERS_MAX)
        options->without[options->without_count++] = optarg;
    else if (option == OPTION_NODE)
        options->node = optarg;
    else if (option == OPTION_DIRECTORY)
        options->directory = optarg;
    else if (option == OPTION_MOVED_TO)
        options->moved_to = optarg;
    else
        return option != OPTION_WAIT && cluster_options_take(&options->common, option, argc, argv);
    return true;
}

static int run(const char *verb, struct backup_options *options) {
    options->has_address = options->common.access.count > 0;
    bool of_cluster = options->overwrites || options->keeps_keyspaces || options->without_count > 0;
    bool of_node = options->node != NULL || options->directory != NULL;
    cluster_options_settle(&options->common);
    if (strcmp(verb, "restore") == 0) {
        if (options->common.json)
            return misuse("restore has no --json");
        if (options->moved_to != NULL)
            return options->has_address && !of_cluster && !of_node
                       ? backup_restore_moved(options)
                       : misuse("--moved-to goes with --address, and no other option of restore");
        if (options->has_address && !of_node)
            return backup_restore_cluster(options);
        if (options->node != NULL && options->directory != NULL && !of_cluster)
            return backup_restore_node(options);
        return misuse("restore needs either --address of the new cluster, or --node and --dir");
    }
    if (of_cluster || of_node || options->moved_to != NULL)
        return misuse("only restore takes these options");
    if (strcmp(verb, "create") == 0)
        return backup_create(options);
    if (strcmp(verb, "list") == 0)
        return backup_list(options);
    if (strcmp(verb, "verify") == 0)
        return backup_verify(options);
    return misuse("say create, list, verify or restore");
}

int subcommand_backup(int argc, char **argv) {
    struct backup_options options = {0};
    int option;
    while ((option = getopt_long(argc, argv, "", OPTIONS, NULL)) != -1) {
        if (option == OPTION_HELP) {
            (void)fputs(USAGE, stdout);
            return EXIT_DONE;
        }
        if (!take_option(&options, option, argc, argv))
            return misuse("an option is wrong, or given too often");
    }
    if (argc - optind != 2 || argv[optind + 1][0] == 0)
        return misuse("say create, list, verify or restore, and one directory");
    options.path = argv[optind + 1];
    return run(argv[optind], &options);
}
