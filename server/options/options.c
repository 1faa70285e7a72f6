#include "server/options/options.h"

#include "engine/base/text.h"
#include "server/options/help.h"
#include "server/text/quoting.h"
#include "server/yaml/config_hints.h"
#include "server/yaml/retired_names.h"

#include <getopt.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

enum { EXIT_USAGE = 2, ROWS_MAX = 64, NAME_SIZE = 32 };
/* What getopt_long() returns for a name is above every letter. */
enum { FIRST_NAME = 256 };

static const struct option_row HELP_ROW = {.form = "-h, --help"};

/* One process runs one command. */
static char current_command[OPTIONS_COMMAND_SIZE];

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
    return (struct option_row){form, help, take_number, to, .least = least, .most = most};
}

struct option_row option_int(const char *form, int *to, int least, int most, const char *help) {
    CHECK(0 <= least && least <= most);
    return (struct option_row){
        form, help, take_int, to, .least = (uint64_t)least, .most = (uint64_t)most};
}

struct option_row option_heading(const char *title) {
    return (struct option_row){.help = title};
}

struct option_row option_of(const char *commands, struct option_row row) {
    row.commands = commands;
    return row;
}

struct option_row option_repeatable(struct option_row row) {
    row.is_repeatable = true;
    return row;
}

static bool is_end(const struct option_row *row) {
    return row->form == NULL && row->help == NULL && row->group == NULL;
}

static bool applies(const struct option_row *row) {
    const char *space = strrchr(current_command, ' ');
    struct bytes name = bytes_of_text(space != NULL ? space + 1 : current_command);
    for (const char *at = row->commands; at != NULL && *at != 0; at += strspn(at, " ")) {
        size_t size = strcspn(at, " ");
        if (bytes_equal(bytes_of(at, size), name))
            return true;
        at += size;
    }
    return row->commands == NULL;
}

/* --- the rows as getopt_long() wants them ----------------------------------------------------- */

struct table {
    int count;
    const struct option_row *rows[ROWS_MAX];
    const struct option_row *scopes[ROWS_MAX]; /* The row or its group, which names the commands. */
    char names[ROWS_MAX][NAME_SIZE];
    const char *values[ROWS_MAX]; /* those taken so far */
    struct option options[ROWS_MAX + 1];
    char letters[2 * ROWS_MAX + 3];
};

static int letter_of(const struct option_row *row) {
    return row->form[1] != '-' ? row->form[1] : 0;
}

static void add_row(struct table *table, const struct option_row *row,
                    const struct option_row *scope) {
    const char *name = strstr(row->form, "--") + 2;
    size_t size = strcspn(name, " ");
    int place = table->count++;
    CHECK(place < ROWS_MAX && size < NAME_SIZE);
    table->rows[place] = row;
    table->scopes[place] = scope;
    memcpy(table->names[place], name, size);
    int has_value = name[size] == 0         ? no_argument
                    : name[size + 1] == '[' ? optional_argument
                                            : required_argument;
    table->options[place] =
        (struct option){table->names[place], has_value, NULL, FIRST_NAME + place};
    if (letter_of(row) != 0) {
        char *end = strchr(table->letters, 0);
        end[0] = (char)letter_of(row);
        end[1] = has_value == no_argument ? 0 : ':';
    }
}

/* `mode` is what getopt_long() wants before the letters. */
static void make_table(struct table *table, const struct option_row *rows, const char *mode) {
    *table = (struct table){0};
    (void)snprintf(table->letters, sizeof table->letters, "%s", mode);
    for (; !is_end(rows); rows++) {
        if (rows->form != NULL)
            add_row(table, rows, rows);
        for (const struct option_row *row = rows->group; row != NULL && !is_end(row); row++)
            add_row(table, row, rows);
    }
}

/* --- help ------------------------------------------------------------------------------------- */

static void describe_option(const struct option_row *row, bool does_apply, struct help *help) {
    const char *meaning = does_apply ? row->help : NULL;
    help_add(help, meaning != NULL ? HELP_OPTION : HELP_HIDDEN, row->form, meaning);
}

static void describe_rows(const struct option_row *rows, bool are_shared, struct help *help) {
    for (; !is_end(rows); rows++) {
        if (are_shared != (rows->group != NULL && rows->help != NULL))
            continue;
        if (rows->form != NULL)
            describe_option(rows, applies(rows), help);
        else if (rows->help != NULL && applies(rows))
            help_add(help, are_shared ? HELP_SHARED : HELP_HEADING, rows->help, NULL);
        for (const struct option_row *row = rows->group; row != NULL && !is_end(row); row++)
            describe_option(row, applies(rows), help);
    }
}

static struct help describe(const char *text, const struct option_row *rows) {
    struct help help = {.text = text};
    describe_rows(rows, false, &help);
    describe_rows(rows, true, &help);
    return help;
}

/* --- reading ---------------------------------------------------------------------------------- */

static void name_unknown(const struct table *table, const char *word, struct buffer *why) {
    int size = (int)strcspn(word, "=");
    char written[2 * NAME_SIZE];
    (void)snprintf(written, sizeof written, "%.*s", size - 2, word + 2);
    struct nearest_word nearest = {.written = written};
    const char *longer = NULL;
    for (int i = 0; i < table->count; i++) {
        const struct option_row *row = table->rows[i];
        if (row != &HELP_ROW && (row->help == NULL || !applies(table->scopes[i])))
            continue;
        config_consider_word(&nearest, table->names[i]);
        if (longer == NULL && strncmp(table->names[i], written, strlen(written)) == 0)
            longer = table->names[i];
    }
    append_format(why, "'%.*s' is not an option", size, word);
    if (nearest.word != NULL || longer != NULL)
        append_format(why, " (did you mean --%s?)", nearest.word != NULL ? nearest.word : longer);
}

/* It never repeats a value, which may be a password. */
static void name_mistake(const struct table *table, int found, const char *word,
                         struct buffer *why) {
    if (found == ':') {
        append_format(why, "'%s' lacks its value", word);
    } else if (optopt >= FIRST_NAME) {
        append_format(why, "'%.*s' takes no value", (int)strcspn(word, "="), word);
    } else if (optopt != 0) {
        append_format(why, "'-%c' is not an option", optopt);
    } else {
        name_unknown(table, word, why);
    }
}

static void name_misplaced(const struct table *table, int place, struct buffer *why) {
    const struct option_row *scope = table->scopes[place];
    append_format(why, "--%s is only for `", table->names[place]);
    for (const char *at = scope->commands; *at != 0; at++) {
        if (*at != ' ')
            buffer_put_u8(why, (uint8_t)*at);
        else
            text_append(why, strchr(at + 1, ' ') != NULL ? "`, `" : "` and `");
    }
    text_append(why, "`");
}

/* getopt_long() takes abbreviations, whose meaning any new option could change. */
static bool is_abbreviated(const char *name, const char *word) {
    return strcspn(word + 2, "=") != strlen(name);
}

/* A second value would silently replace the first. Neither is shown: it may be a password. */
static bool note_value(struct table *table, int place, const struct option_value *value) {
    const char *first = table->values[place];
    if (value->text == NULL || table->rows[place]->is_repeatable)
        return true;
    table->values[place] = value->text;
    if (first == NULL || strcmp(first, value->text) == 0)
        return true;
    append_format(value->why, "--%s is given twice, and takes only one value", value->name);
    return false;
}

/* A value that may be left out is the next word, if that can be one: "--wait 5m". */
static bool take(struct table *table, int place, const char *next, struct buffer *why) {
    const struct option_row *row = table->rows[place];
    struct option_value value = {table->names[place], next, row->to, row->least, row->most, why};
    if (table->options[place].has_arg == optional_argument && optarg == NULL && next != NULL &&
        row->take(&value)) {
        optind++;
        return note_value(table, place, &value);
    }
    buffer_clear(why);
    value.text = optarg;
    return row->take(&value) && note_value(table, place, &value);
}

struct operands options_try_to_read(const char *command, const char *help,
                                    const struct option_row *rows, int argc, char **argv,
                                    struct buffer *problem) {
    struct table table;
    make_table(&table, rows, ":");
    add_row(&table, &HELP_ROW, &HELP_ROW);
    (void)snprintf(current_command, sizeof current_command, "%s", command);
    optind = 0; /* makes getopt_long() begin anew */
    int found, place;
    while ((found = getopt_long(argc, argv, table.letters, table.options, &place)) != -1) {
        if (found == '?' && retired_names_have_flag(command, argv[optind - 1]))
            continue;
        for (int i = 0; i < table.count; i++)
            place = found == letter_of(table.rows[i]) ? i : place;
        struct buffer why = {0};
        const char *word = argv[optind - (optarg == argv[optind - 1] ? 2 : 1)];
        if (found == '?' && strcmp(argv[optind - 1], "--help=rows") == 0) {
            struct help items = describe(help, rows);
            help_print_rows(&items);
            exit(EXIT_SUCCESS);
        } else if (found == '?' || found == ':') {
            name_mistake(&table, found, argv[optind - 1], &why);
        } else if (found >= FIRST_NAME && is_abbreviated(table.names[place], word)) {
            name_unknown(&table, word, &why);
        } else if (table.rows[place] != &HELP_ROW) {
            bool is_taken = take(&table, place, optind < argc ? argv[optind] : NULL, &why);
            CHECK(is_taken == (why.size == 0));
            if (is_taken && !applies(table.scopes[place]))
                name_misplaced(&table, place, &why);
        } else if (problem->size == 0) {
            struct help items = describe(help, rows);
            help_print(&items, stdout);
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

int options_skip(const struct option_row *rows, int argc, char **argv) {
    struct table table;
    make_table(&table, rows, "+:");
    optind = 0;
    for (int at = 1;; at = optind) {
        int place = -1, found = getopt_long(argc, argv, table.letters, table.options, &place);
        if (found == -1 || found == '?' || found == ':')
            return found == -1 ? optind : at;
        /* Only the option itself can tell whether the next word is its value. */
        struct buffer why = {0};
        if (place >= 0 && table.options[place].has_arg == optional_argument)
            take(&table, place, argv[optind], &why);
        buffer_deinit(&why);
    }
}

int options_refuse(const char *format, ...) {
    CHECK(current_command[0] != 0);
    va_list arguments;
    va_start(arguments, format);
    (void)fprintf(stderr, "%.*s: ", (int)strcspn(current_command, " "), current_command);
    (void)vfprintf(stderr, format, arguments);
    (void)fprintf(stderr, "; see `%s --help`\n", current_command);
    va_end(arguments);
    return EXIT_USAGE;
}
