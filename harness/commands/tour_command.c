#include "harness/base/output.h"
#include "harness/commands/sim_command.h"
#include "reports/tour/tour.h"

static const char HELP[] =
    "Usage: dunlin-sim tour -o DIR\n"
    "\n"
    "Runs a few small scenarios, and writes DIR/index.html: eight chapters on how Dunlin works,\n"
    "with pictures of those runs to step through. DIR/tour gets the scenarios, for you to change.\n"
    "\n" OPTIONS_HERE "\n"
    "Example:\n"
    "  dunlin-sim tour -o out\n";

int sim_command_tour(int count, char **arguments) {
    const char *out = NULL;
    const struct option_row rows[] = {
        option_text("-o, --out DIR", &out, "where the files go"),
        OPTIONS_END,
    };
    if (options_read("dunlin-sim tour", HELP, rows, count, arguments).count > 0)
        return options_refuse("it takes no file: name a directory with -o");
    if (out == NULL || out[0] == 0)
        return options_refuse("where to? Name a directory with -o");
    if (!output_directory_make(out))
        return EXIT_USAGE;
    if (!tour_write(out))
        return EXIT_PROGRAM_FAILED;
    printf("The tour: %s/index.html\n", out);
    return EXIT_PASSED;
}
