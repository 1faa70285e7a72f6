/* setting: one value of a configuration, as a row that says everything about it.
 *
 *     X(store, log_spares, SETTING_NUMBER(0, 4), log_spares, "1", "old segments that are kept")
 *       group  key         what it may be        field       default  what it does
 *
 * The rows are in store_config.h, keyspace_config.h and node_config.h, where they make the fields
 * of the configuration. The daemon and the simulator read their files by them, and `dunlin
 * settings` prints docs/reference/settings.md from them. Values come as texts, in a struct that has
 * a member for each key; null means that the key was left out:
 *
 *     struct store_texts texts = {.log_spares = "9"};
 *     struct setting_problem problem = {0};
 *     if (!settings_read(&STORE_TABLE, &texts, &config, &problem))
 *         -> problem.key "log_spares", problem.why "9 is not from 0 to 4"
 */
#ifndef DUNLIN_BASE_SETTING_H
#define DUNLIN_BASE_SETTING_H

#include "engine/base/bytes.h"

enum setting_kind {
    SETTING_IS_TEXT,
    SETTING_IS_DURATION,
    SETTING_IS_SIZE,
    SETTING_IS_NUMBER,
    SETTING_IS_POWER_OF_TWO,
    SETTING_IS_PART,   /* a number that is not greater than another setting */
    SETTING_IS_CHOICE, /* one of its words */
    SETTING_IS_LIST,   /* words for the elements of an array; the last one holds for the rest */
};

struct setting_row {
    const char *key, *value, *sentence; /* the value is the default, as people write it */
    size_t text_at;                     /* in the struct of texts */
    size_t at, size;                    /* in the configuration */
    enum setting_kind kind;
    uint64_t least, most; /* nanoseconds, bytes, or a number */
    /* Of a choice, for 0, 1, ...: "none, lz4", with "no=off" for two words that mean the same. Of a
     * part: the other setting, which lies at `whole_at`. */
    const char *words;
    size_t whole_at;
    /* Of a number: what else people may write there, which the reader of the configuration
     * translates first: "local, each, all", or a mapping of numbers as "{east: 3, west: 2}". */
    const char *besides;
};

/* The value of a size for which people have written the word in `besides`. */
#define SETTING_AUTO UINT64_MAX

/* What a setting may be: the type of its field, and what its row says of it. A duration's least
 * value is in milliseconds. A part is a number up to a whole. A choice is a value of its enum, a
 * list an array of them. */
#define FIELD_OF_SETTING_TEXT struct bytes
#define FIELD_OF_SETTING_DURATION(from) struct duration
#define FIELD_OF_SETTING_SIZE(from, to) uint64_t
#define FIELD_OF_SETTING_SIZE_OR_AUTO uint64_t
#define FIELD_OF_SETTING_NUMBER(from, to) uint32_t
#define FIELD_OF_SETTING_POWER_OF_TWO(to) uint32_t
#define FIELD_OF_SETTING_WHOLE(from, to) uint8_t
#define FIELD_OF_SETTING_PART_OF(from, config, whole) uint8_t
#define FIELD_OF_SETTING_WHOLE_OR(from, to, words) uint8_t
#define FIELD_OF_SETTING_PART_OR(from, config, whole, words) uint8_t
#define FIELD_OF_SETTING_SWITCH bool
#define FIELD_OF_SETTING_CHOICE(name, names) enum name
#define FIELD_OF_SETTING_LIST(name, length, names) __typeof__(enum name[length])

#define ROW_OF_SETTING_TEXT .kind = SETTING_IS_TEXT
#define ROW_OF_SETTING_DURATION(from)                                                              \
    .kind = SETTING_IS_DURATION, .least = (from)*UINT64_C(1000000), .most = UINT64_MAX
#define ROW_OF_SETTING_SIZE(from, to) .kind = SETTING_IS_SIZE, .least = (from), .most = (to)
#define ROW_OF_SETTING_SIZE_OR_AUTO ROW_OF_SETTING_SIZE(0, UINT64_MAX), .besides = "auto"
#define ROW_OF_SETTING_NUMBER(from, to) .kind = SETTING_IS_NUMBER, .least = (from), .most = (to)
#define ROW_OF_SETTING_POWER_OF_TWO(to) .kind = SETTING_IS_POWER_OF_TWO, .least = 1, .most = (to)
#define ROW_OF_SETTING_WHOLE(from, to) ROW_OF_SETTING_NUMBER(from, to)
#define ROW_OF_SETTING_PART_OF(from, config, whole)                                                \
    .kind = SETTING_IS_PART, .least = (from), .words = #whole,                                     \
    .whole_at = offsetof(struct config, whole)
#define ROW_OF_SETTING_WHOLE_OR(from, to, others) ROW_OF_SETTING_NUMBER(from, to), .besides = others
#define ROW_OF_SETTING_PART_OR(from, config, whole, others)                                        \
    ROW_OF_SETTING_PART_OF(from, config, whole), .besides = others
#define SETTING_SWITCH_WORDS "false=no=n=off=disable=disabled=0, true=yes=y=on=enable=enabled=1"
#define ROW_OF_SETTING_SWITCH .kind = SETTING_IS_CHOICE, .words = SETTING_SWITCH_WORDS
#define ROW_OF_SETTING_CHOICE(name, names) .kind = SETTING_IS_CHOICE, .words = names
#define ROW_OF_SETTING_LIST(name, length, names) .kind = SETTING_IS_LIST, .words = names

/* What a row of X becomes: a field of the configuration, a member of the struct of texts, and a row
 * of the table. */
#define SETTING_AS_FIELD(group, name, type, field, standard, meaning) FIELD_OF_##type field;
#define SETTING_AS_TEXT(group, name, type, field, standard, meaning) const char *name;
#define SETTING_AS_ROW(config, group, name, type, field, standard, meaning)                        \
    {.key = #name,                                                                                 \
     .value = standard,                                                                            \
     .sentence = meaning,                                                                          \
     .text_at = offsetof(struct group##_texts, name),                                              \
     .at = offsetof(struct config, field),                                                         \
     .size = sizeof(((struct config *)0)->field),                                                  \
     ROW_OF_##type},

struct setting_table {
    const struct setting_row *rows;
    uint32_t count;
};
#define SETTING_TABLE(rows)                                                                        \
    { rows, sizeof(rows) / sizeof((rows)[0]) }

struct setting_problem {
    const char *key;
    struct buffer why; /* the caller's to free */
};

/* Sets what the texts say. False at the first one that is wrong. */
MUST_USE bool settings_read(const struct setting_table *table, const void *texts, void *config,
                            struct setting_problem *problem);
/* Whether a configuration that was not read from texts keeps the bounds. */
MUST_USE bool settings_are_valid(const struct setting_table *table, const void *config,
                                 struct setting_problem *problem);

/* The words of a switch, for one that is no setting. */
MUST_USE bool setting_parse_switch(struct bytes text, bool *is_on);
#define SETTING_NUMBER_HINT ": write digits only, as in 2 or 15_000"

/* Of a row that is neither a text nor a list. Setting it fails when the number is out of bounds. */
uint64_t setting_number(const struct setting_row *row, const void *config);
MUST_USE bool setting_set_number(const struct setting_row *row, void *config, uint64_t number);
bool setting_is_equal(const struct setting_row *row, const void *left, const void *right);

/* Sets the defaults. */
void settings_reset(const struct setting_table *table, void *config);
/* As people write it: "64MiB". */
void setting_append_value(struct buffer *to, const struct setting_row *row, const void *config);
/* For people: "0 to 4". */
void setting_append_bounds(struct buffer *to, const struct setting_row *row);

#endif
