/* dunlin metrics: the table in docs/monitoring.md, printed from the rows that make the metrics. */
#include "engine/node/client/metrics.h"
#include "server/subcommand.h"

#include <stdio.h>

int subcommand_metrics(int argc, char **argv) {
    if (argc > 1) {
        puts("usage: dunlin metrics\n\nLists the fields of INFO and the metrics for Prometheus, "
             "with their meanings.");
        return strcmp(argv[1], "--help") == 0 ? EXIT_DONE : EXIT_USAGE;
    }
    struct buffer table = {0};
    metrics_for_manual(&table);
    bool is_written = fwrite(table.data, 1, table.size, stdout) == table.size;
    buffer_deinit(&table);
    return is_written ? EXIT_DONE : EXIT_FAILED;
}
