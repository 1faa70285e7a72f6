/* dunlin settings: docs/reference/settings.md, printed from the rows that both readers of settings
 * walk. */
#include "engine/base/text.h"
#include "engine/node/node.h"
#include "server/daemon/config/daemon_rows.h"
#include "server/options/options.h"
#include "server/subcommand.h"
#include "server/yaml/tls_settings.h"

#include <stdio.h>

static const char USAGE[] = "usage: dunlin settings\n\n"
                            "Lists what a node can be told: keys, defaults, bounds.\n";

static const char INTRODUCTION[] =
    "# Settings\n"
    "\n"
    "What a node can be told, in its own file and in a scenario. The rest of a node's file is in\n"
    "[Deploying](../deploy.md), the rest of a scenario in\n"
    "[Scenarios](../simulation/scenarios.md).\n"
    "\n"
    "A duration is written as `250us`, `20ms`, `1.5s`, `2m` or `1h`, a size as `512`, `64KiB`,\n"
    "`1MiB` or `1GiB`.\n"
    "\n"
    "`dunlin settings >docs/reference/settings.md` writes this page, from the rows in\n"
    "`engine/node/core/node_config.h`, `engine/store/store_config.h`,\n"
    "`server/yaml/daemon_settings.h` and `server/yaml/tls_settings.h`.\n";

static const struct {
    const char *title, *note;
    const struct setting_table *table;
} GROUPS[] = {
    {"At the top of a node's file; under `cluster` in a scenario", "", &GENERAL_TABLE},
    {"`timing` in a node's file; directly under `cluster` in a scenario", "", &TIMING_TABLE},
    {"`store`; under `cluster` in a scenario", "", &STORE_TABLE},
    {"`limits`; under `cluster` in a scenario",
     "Beyond a limit a client gets an error, and a peer gets back-pressure.\n\n", &LIMITS_TABLE},
    {"Each of `keyspaces`; `cluster.keyspace` and `cluster.keyspaces` in a scenario", "",
     &KEYSPACE_TABLE},
    {"`tls` in a node's file",
     "See [security.md](../security.md#tls). A relative path starts at the node's file.\n\n",
     &TLS_TABLE},
};

static void print_head(const char *title, const char *note) {
    printf("\n## %s\n\n%s| key | default | may be | |\n| --- | --- | --- | --- |\n", title, note);
}

static void print_row(const struct setting_row *row, const char *remark) {
    struct buffer bounds = {0};
    setting_append_bounds(&bounds, row);
    printf("| `%s` | %s | %.*s | %s%s |\n", row->key, row->value[0] != 0 ? row->value : "empty",
           (int)bounds.size, (const char *)bounds.data, row->sentence, remark);
    buffer_deinit(&bounds);
}

int subcommand_settings(int argc, char **argv) {
    if (options_read("dunlin settings", USAGE, &OPTIONS_END, argc, argv).count > 0)
        return options_refuse("settings takes no other word");
    fputs(INTRODUCTION, stdout);
    print_head("At the top of a node's file only", "");
    for (const struct daemon_row *row = DAEMON_ROWS; row < DAEMON_ROWS + DAEMON_ROW_COUNT; row++)
        print_row(&row->setting, (row->traits & DAEMON_RELOADED) != 0 ? ". Reloaded" : "");
    for (size_t i = 0; i < sizeof GROUPS / sizeof GROUPS[0]; i++) {
        print_head(GROUPS[i].title, GROUPS[i].note);
        for (uint32_t j = 0; j < GROUPS[i].table->count; j++)
            print_row(&GROUPS[i].table->rows[j], "");
    }
    return EXIT_DONE;
}
