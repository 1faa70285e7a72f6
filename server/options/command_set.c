#include "server/options/command_set.h"

#include "server/options/help.h"
#include "server/yaml/config_hints.h"

#include <stdlib.h>

enum { EXIT_USAGE = 2 };

static const struct command_entry *find(const struct command_set *set, const char *name) {
    for (const struct command_entry *entry = set->entries; entry->summary != NULL; entry++) {
        if (entry->name != NULL && strcmp(entry->name, name) == 0)
            return entry;
    }
    return NULL;
}

static struct help describe(const struct command_set *set) {
    struct help help = {.text = set->help};
    for (const struct command_entry *entry = set->entries; entry->summary != NULL; entry++) {
        if (entry->name != NULL)
            help_add(&help, HELP_COMMAND, entry->name, entry->summary);
        else
            help_add(&help, HELP_HEADING, entry->summary, NULL);
    }
    return help;
}

static void consider_names(const struct command_set *set, struct nearest_word *nearest) {
    for (const struct command_entry *entry = set->entries; entry->summary != NULL; entry++) {
        if (entry->name != NULL)
            config_consider_word(nearest, entry->name);
    }
}

/* It also looks one level down, so that `dunlin status` leads to `dunlin cluster status`. */
static bool suggest(const struct command_set *set, const char *word) {
    struct nearest_word nearest = {.written = word};
    consider_names(set, &nearest);
    for (const struct command_entry *entry = set->entries; entry->summary != NULL; entry++) {
        if (entry->subcommands != NULL)
            consider_names(entry->subcommands, &nearest);
    }
    if (nearest.word == NULL)
        return false;
    const char *before = "did you mean";
    for (const struct command_entry *entry = set->entries; entry->summary != NULL; entry++) {
        const struct command_set *home = entry->name == nearest.word ? set : entry->subcommands;
        if (home == NULL || find(home, nearest.word) == NULL)
            continue;
        (void)fprintf(stderr, "%s `%s %s`", before, home->name, nearest.word);
        before = " or";
    }
    (void)fputs("?\n", stderr);
    return true;
}

/* An option's value is left out, because it may be a password. */
[[noreturn]] static void refuse(const struct command_set *set, const char *word) {
    (void)fprintf(stderr, "%.*s: '%.*s' is not a command; ", (int)strcspn(set->name, " "),
                  set->name, (int)strcspn(word, "="), word);
    if (word[0] == '-')
        (void)fprintf(stderr, "write options after the command, and see `%s --help`\n", set->name);
    else if (!suggest(set, word))
        (void)fprintf(stderr, "`%s --help` lists them\n", set->name);
    exit(EXIT_USAGE);
}

static bool asks_for_help(const char *word) {
    return strcmp(word, "help") == 0 || strcmp(word, "-h") == 0 ||
           (strlen(word) > 2 && strncmp(word, "--help", strlen(word)) == 0);
}

const struct command_entry *command_set_choose(const struct command_set *set,
                                               const struct option_row *rows, int argc,
                                               char **argv) {
    static char help_option[] = "--help";
    struct help help = describe(set);
    int at = options_skip(rows, argc, argv);
    if (at >= argc) {
        help_print(&help, stderr);
        exit(EXIT_USAGE);
    }
    if (strcmp(argv[at], "--help=rows") == 0) {
        help_print_rows(&help);
        exit(EXIT_SUCCESS);
    }
    if (asks_for_help(argv[at])) {
        argv[at++] = help_option;
        if (at == argc || argv[at][0] == '-' || asks_for_help(argv[at])) {
            help_print(&help, stdout);
            exit(EXIT_SUCCESS);
        }
    }
    char *name = argv[at];
    const struct command_entry *chosen = find(set, name);
    if (chosen == NULL)
        refuse(set, name);
    memmove(argv + 2, argv + 1, (size_t)(at - 1) * sizeof *argv);
    argv[1] = name;
    return chosen;
}

struct operands command_set_read(const struct command_set *set, const struct command_entry *chosen,
                                 const struct option_row *rows, int argc, char **argv) {
    char name[OPTIONS_COMMAND_SIZE];
    CHECK(chosen->help != NULL);
    (void)snprintf(name, sizeof name, "%s %s", set->name, chosen->name);
    return options_read(name, chosen->help, rows, argc - 1, argv + 1);
}
