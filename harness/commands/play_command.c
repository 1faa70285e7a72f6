#include "harness/commands/sim_command.h"
#include "harness/scenario/scenario.h"
#include "reports/play/play_page.h"
#include "reports/play/play_run.h"
#include "reports/play/play_server.h"

static const char HELP[] =
    "Usage: dunlin-sim play [FILE] [OPTIONS]\n"
    "\n"
    "Serves a page on which you break a simulated cluster by clicks, and prints its address. Each\n"
    "click adds a line to a scenario, which you can download and give to `dunlin-sim run`.\n"
    "\n"
    "With a scenario file, or the directory of a failed run, the page opens on that run. The file\n"
    "is never changed. Only this machine can reach the page.\n"
    "\n" OPTIONS_HERE "\n"
    "Examples:\n"
    "  dunlin-sim play\n"
    "  dunlin-sim play scenarios/partition_heals.yaml --seed 42\n";

int sim_command_play(int count, char **arguments) {
    struct seed_range seed = {.first = 1, .last = 1};
    uint64_t port = 0;
    bool prints_page = false;
    const struct option_row rows[] = {
        command_seed_option(&seed),
        option_number("-p, --port N", &port, 0, UINT16_MAX, "on 127.0.0.1 (default: a free one)"),
        option_flag("--bare-page", &prints_page, NULL), /* for scripts/playground */
        OPTIONS_END,
    };
    struct operands files = options_read("dunlin-sim play", HELP, rows, count, arguments);
    if (files.count > 1)
        return options_refuse("it takes one scenario file at most");
    struct scenario *own = NULL;
    if (files.count == 1 && (own = command_load_failure(files.items[0], NULL, &seed)) == NULL)
        return EXIT_USAGE;
    /* The loaded text has `cluster.config` resolved, so the page needs no other file. */
    struct bytes text = own != NULL ? buffer_bytes(&own->text) : bytes_of_text("");
    struct buffer page = {0};
    int code = EXIT_PASSED;
    play_page_append(text, seed.first, &page);
    if (text.size > (size_t)PLAY_SCENARIO_KIBIBYTES_MAX << 10)
        code = options_refuse("%s is larger than %d KiB: use `dunlin-sim replay --html`",
                              files.items[0], PLAY_SCENARIO_KIBIBYTES_MAX);
    else if (prints_page)
        (void)fwrite(page.data, 1, page.size, stdout);
    else if (!play_serve(buffer_bytes(&page), (uint16_t)port))
        code = EXIT_USAGE;
    buffer_deinit(&page);
    scenario_destroy(own);
    return code;
}
