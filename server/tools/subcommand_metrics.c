/* dunlin metrics: the table in docs/reference/metrics.md, printed from the rows that make the
 * metrics. */
#include "engine/node/client/metrics/metrics.h"
#include "server/options/options.h"
#include "server/subcommand.h"

#include <stdio.h>

static const char USAGE[] =
    "usage: dunlin metrics\n\n"
    "Lists the fields of INFO and the metrics for Prometheus, with their meanings.\n";

int subcommand_metrics(int argc, char **argv) {
    if (options_read("dunlin metrics", USAGE, &OPTIONS_END, argc, argv).count > 0)
        return options_refuse("metrics takes no other word");
    struct buffer table = {0};
    metrics_for_manual(&table);
    bool is_written = fwrite(table.data, 1, table.size, stdout) == table.size;
    buffer_deinit(&table);
    return is_written ? EXIT_DONE : EXIT_FAILED;
}
