#include "server/options/options.h"

#include "engine/base/text.h"
#include "server/text/quoting.h"

#include <getopt.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

enum { EXIT_USAGE = 2, ROWS_MAX = 40, NAME_SIZE = 32, HELP_COLUMNS = 96 };
/* What getopt_long() returns for a name is above every letter. */
enum { FIRST_NAME = 256 };

static const struct option_row HELP_ROW = {.form = "-h, --help"};

/* One process runs one command. */
static const char *current_command;

/* --- kinds of values -------------------------------------------------------------------------- */

bool option_wants(const struct option_value *value, const char *what) {
    append_format(value->why, "--%s takes %s, not '%s'", value->name, what, value->text);
    return false;
}

static bool take_flag(const struct option_value *value) {
    *(bool *)value->to = true;
    return true;
}

static bool take_text(const struct option_value *value) {
    *(const char **)value->to = value->text;
    return true;
}

static bool parse_number(const struct option_value *value, uint64_t *number) {
    if (text_parse_u64(bytes_of_text(value->text), number) && *number >= value->least &&
        *number <= value->most)
        return true;
    char what[sizeof "a number from 18446744073709551615 to 18446744073709551615"];
    (void)snprintf(what, sizeof what, "a number from %" PRIu64 " to %" PRIu64, value->least,
                   value->most);
    return option_wants(value, value->least == 0 && value->most == UINT64_MAX ? "a number" : what);
}

static bool take_number(const struct option_value *value) {
    return parse_number(value, value->to);
}

static bool take_int(const struct option_value *value) {
    uint64_t number;
    if (!parse_number(value, &number))
        return false;
    *(int *)value->to = (int)number;
    return true;
}

struct option_row option_call(const char *form, bool (*take)(const struct option_value *), void *to,
                              const char *help) {
    return (struct option_row){.form = form, .help = help, .take = take, .to = to};
}

struct option_row option_flag(const char *form, bool *to, const char *help) {
    return option_call(form, take_flag, to, help);
}

struct option_row option_text(const char *form, const char **to, const char *help) {
    return option_call(form, take_text, to, help);
}

struct option_row option_number(const char *form, uint64_t *to, uint64_t least, uint64_t most,
                                const char *help) {
    return (struct option_row){form, help, take_number, to, least, most, NULL};
}

struct option_row option_int(const char *form, int *to, int least, int most, const char *help) {
    CHECK(0 <= least && least <= most);
    return (struct option_row){form, help, take_int, to, (uint64_t)least, (uint64_t)most, NULL};
}

/* --- the rows as getopt_long() wants them ----------------------------------------------------- */

struct table {
    int count;
    const struct option_row *rows[ROWS_MAX];
    char names[ROWS_MAX][NAME_SIZE];
    struct option options[ROWS_MAX + 1];
    char letters[2 * ROWS_MAX + 2];
};

static int letter_of(const struct option_row *row) {
    return row->form[1] != '-' ? row->form[1] : 0;
}

static void add_row(struct table *table, const struct option_row *row) {
    const char *name = strstr(row->form, "--") + 2;
    size_t size = strcspn(name, " ");
    int place = table->count++, first = 0;
    CHECK(place < ROWS_MAX && size < NAME_SIZE);
    table->rows[place] = row;
    memcpy(table->names[place], name, size);
    /* Rows that do the same share a number, so that --see is not ambiguous between --seed and
     * --seeds. */
    while (table->rows[first]->take != row->take || table->rows[first]->to != row->to)
        first++;
    int has_value = name[size] == 0         ? no_argument
                    : name[size + 1] == '[' ? optional_argument
                                            : required_argument;
    table->options[place] =
        (struct option){table->names[place], has_value, NULL, FIRST_NAME + first};
    if (letter_of(row) != 0) {
        char *end = strchr(table->letters, 0);
        end[0] = (char)letter_of(row);
        end[1] = has_value == no_argument ? 0 : ':';
    }
}

static void make_table(struct table *table, const struct option_row *rows) {
    *table = (struct table){.letters = ":"};
    for (; rows->form != NULL || rows->group != NULL; rows++) {
        if (rows->group == NULL)
            add_row(table, rows);
        for (const struct option_row *row = rows->group; row != NULL && row->form != NULL; row++)
            add_row(table, row);
    }
    add_row(table, &HELP_ROW);
}

/* --- help ------------------------------------------------------------------------------------- */

static void print_row(const struct option_row *row, int width) {
    const char *form = row->form, *text = row->help;
    int room = HELP_COLUMNS - width - 4;
    do {
        int size = (int)strlen(text);
        const char *space = size > room ? memrchr(text, ' ', (size_t)room + 1) : NULL;
        size = space != NULL ? (int)(space - text) : size;
        printf("  %-*s  %.*s\n", width, form, size, text);
        form = "";
        text += size + (space != NULL);
    } while (*text != 0);
}

static void print_help(const char *help, const struct table *table) {
    int width = 0, before = (int)strcspn(help, OPTIONS_HERE);
    for (int i = 0; i < table->count; i++) {
        int size = table->rows[i]->help != NULL ? (int)strlen(table->rows[i]->form) : 0;
        width = size > width ? size : width;
    }
    printf("%.*s", before, help);
    for (int i = 0; i < table->count; i++) {
        if (table->rows[i]->help != NULL)
            print_row(table->rows[i], width);
    }
    printf("%s", help + before + (help[before] != 0));
}

/* --- reading ---------------------------------------------------------------------------------- */

/* It never repeats a value, which may be a password. */
static void name_mistake(const struct table *table, int found, const char *word,
                         struct buffer *why) {
    int size = (int)strcspn(word, "="), fitting = 0;
    if (found == ':') {
        append_format(why, "'%s' lacks its value", word);
    } else if (optopt >= FIRST_NAME) {
        append_format(why, "'%.*s' takes no value", size, word);
    } else if (optopt != 0) {
        append_format(why, "'-%c' is not an option", optopt);
    } else {
        append_format(why, "'%.*s' is ", size, word);
        for (int i = 0; i < table->count; i++) {
            if (strncmp(table->names[i], word + 2, (size_t)size - 2) == 0)
                append_format(why, "%s --%s", fitting++ == 0 ? "short for" : " or",
                              table->names[i]);
        }
        text_append(why, fitting == 0 ? "not an option" : "");
    }
}

/* A value that may be left out is the next word, if that can be one: "--wait 5m". */
static bool take(const struct table *table, int place, const char *next, struct buffer *why) {
    const struct option_row *row = table->rows[place];
    struct option_value value = {table->names[place], next, row->to, row->least, row->most, why};
    if (table->options[place].has_arg == optional_argument && optarg == NULL && next != NULL &&
        row->take(&value)) {
        optind++;
        return true;
    }
    buffer_clear(why);
    value.text = optarg;
    return row->take(&value);
}

struct operands options_try_to_read(const char *command, const char *help,
                                    const struct option_row *rows, int argc, char **argv,
                                    struct buffer *problem) {
    struct table table;
    make_table(&table, rows);
    current_command = command;
    optind = 0; /* makes getopt_long() begin anew */
    int found, place;
    while ((found = getopt_long(argc, argv, table.letters, table.options, &place)) != -1) {
        for (int i = 0; i < table.count; i++)
            place = found == letter_of(table.rows[i]) ? i : place;
        struct buffer why = {0};
        if (found == '?' || found == ':') {
            name_mistake(&table, found, argv[optind - 1], &why);
        } else if (table.rows[place] != &HELP_ROW) {
            bool is_taken = take(&table, place, optind < argc ? argv[optind] : NULL, &why);
            CHECK(is_taken == (why.size == 0));
        } else if (problem->size == 0) {
            print_help(help, &table);
            exit(EXIT_SUCCESS);
        }
        if (problem->size == 0)
            buffer_append(problem, buffer_bytes(&why));
        buffer_deinit(&why);
    }
    return (struct operands){argv + optind, argc - optind};
}

struct operands options_read(const char *command, const char *help, const struct option_row *rows,
                             int argc, char **argv) {
    struct buffer problem = {0};
    struct operands operands = options_try_to_read(command, help, rows, argc, argv, &problem);
    if (problem.size == 0)
        return operands;
    int code = options_refuse("%.*s", (int)problem.size, (const char *)problem.data);
    buffer_deinit(&problem);
    exit(code);
}

int options_refuse(const char *format, ...) {
    CHECK(current_command != NULL);
    va_list arguments;
    va_start(arguments, format);
    (void)fprintf(stderr, "%.*s: ", (int)strcspn(current_command, " "), current_command);
    (void)vfprintf(stderr, format, arguments);
    (void)fprintf(stderr, "; see `%s --help`\n", current_command);
    va_end(arguments);
    return EXIT_USAGE;
}
