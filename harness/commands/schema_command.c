#include "harness/commands/sim_command.h"
#include "harness/scenario/scenario_schema.h"

#include <stdio.h>

static const char HELP[] =
    "Usage: dunlin-sim schema\n"
    "\n"
    "Prints a JSON schema of scenario files. An editor that has it completes keys and marks\n"
    "mistakes. scenarios/schema.json is what this program prints.\n"
    "\n"
    "Example, as the first line of a scenario, for editors with the YAML language server:\n"
    "  # yaml-language-server: $schema=schema.json\n";

int sim_command_schema(int count, char **arguments) {
    if (options_read("dunlin-sim schema", HELP, &OPTIONS_END, count, arguments).count > 0)
        return options_refuse("it takes no file");
    struct buffer text = {0};
    scenario_schema_append(&text);
    fwrite(text.data, 1, text.size, stdout);
    buffer_deinit(&text);
    return EXIT_PASSED;
}
