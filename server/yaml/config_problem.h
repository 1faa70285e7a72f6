/* config_problem: what is wrong with a file, and where.
 *
 *     file.yaml:12: cluster.keyspace.w: 4 is not from 1 to 3
 *               |   |                   |
 *              line key                 why
 */
#ifndef DUNLIN_CONFIG_PROBLEM_H
#define DUNLIN_CONFIG_PROBLEM_H

#include "engine/base/setting.h"

/* What the corrections of a scenario tell apart. They never read the sentence. */
enum config_kind {
    CONFIG_OTHER,
    CONFIG_UNKNOWN_KEY,
    CONFIG_REPEATED_KEY,
    CONFIG_MISSING_KEY, /* `suggested` lists keys that would help. */
    CONFIG_FOREIGN_KEY, /* The mapping's kind, which is in `wrong`, has no such key. */
    CONFIG_NEEDS_LIST,
    CONFIG_NEEDS_ONE_VALUE,
    CONFIG_UNKNOWN_WORD,
    CONFIG_UNDEFINED, /* The value refers to nodes or clients that the file does not have. */
    CONFIG_AFTER_THE_END,
};

struct config_cause {
    enum config_kind kind;
    const char *wrong, *suggested; /* Either may be null. */
};
#define BECAUSE(...) (&(struct config_cause){.kind = __VA_ARGS__})

struct config_problem {
    bool found; /* the first problem is the one that is kept */
    uint64_t line;
    char key[320]; /* a path, as config_line_of() takes it; may be empty */
    char why[1280]; /* enough for the longest list of keys */
    enum config_kind kind;
    char wrong[96], suggested[96]; /* A word of the value and its replacement; they may be empty. */
    uint32_t unmet_retired;        /* No reason to refuse the file: see retired_names_warn(). */
};

#define CONFIG_KEY_IS_UNKNOWN "unknown key: "
#define CONFIG_PUT_BOTH_INTO "is given twice: put both into "
#define CONFIG_KEY_IS_TWICE CONFIG_PUT_BOTH_INTO "the one on line %llu"
/* Text that was copied from a web page often has it. */
#define CONFIG_NO_BREAK_SPACE "\xc2\xa0"
#define CONFIG_PLAIN_SPACE "there is a no-break space (U+00A0) here: write a plain one"
#define CONFIG_KEY_IS_NO_WORD "a key must be a word: quote a value that has braces"

/* Describes the refusal that follows at once. */
void config_note_cause(struct config_problem *problem, const struct config_cause *cause);
/* Keeps the first problem. The key is a path in the text. */
__attribute__((format(printf, 4, 5))) void config_refuse(struct config_problem *problem,
                                                         struct bytes text, const char *key,
                                                         const char *format, ...);
/* The same where the line is known. */
__attribute__((format(printf, 4, 5))) void config_refuse_at(struct config_problem *problem,
                                                            uint64_t line, const char *key,
                                                            const char *format, ...);
/* The same of a setting, which it frees. `group` is where the text has the key: "store." */
void config_refuse_setting(struct config_problem *problem, struct bytes text, const char *group,
                           struct setting_problem *setting);

/* As people read it. */
void config_problem_append(const struct config_problem *problem, const char *path,
                           struct buffer *to);
/* Each line on standard error: "program: warning: path: line". The path may be null. */
void config_print_warnings(const char *program, const char *path, struct bytes lines);

#endif
