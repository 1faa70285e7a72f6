#include "engine/base/setting.h"

#include "engine/base/decimal.h"
#include "engine/base/quantity.h"
#include "engine/base/text.h"

enum { TEXT_SHOWN_MAX = 80, ELEMENT_SIZE = sizeof(enum setting_kind) };

/* --- fields ----------------------------------------------------------------------------------- */

static uint64_t load(const void *at, size_t size) {
    uint8_t byte;
    uint32_t word;
    uint64_t number;
    switch (size) {
    case sizeof byte:
        memcpy(&byte, at, sizeof byte);
        return byte;
    case sizeof word:
        memcpy(&word, at, sizeof word);
        return word;
    default:
        memcpy(&number, at, sizeof number);
        return number;
    }
}

static void store(void *at, size_t size, uint64_t number) {
    uint8_t byte = (uint8_t)number;
    uint32_t word = (uint32_t)number;
    switch (size) {
    case sizeof byte:
        memcpy(at, &byte, sizeof byte);
        return;
    case sizeof word:
        memcpy(at, &word, sizeof word);
        return;
    default:
        memcpy(at, &number, sizeof number);
        return;
    }
}

/* --- words ------------------------------------------------------------------------------------ */

static bool is_one_of(uint8_t byte, const char *separators) {
    return memchr(separators, byte, strlen(separators)) != NULL;
}

/* Cuts off what stands before the next of these separators; empty at the end. */
static struct bytes take_word(struct bytes *text, const char *separators) {
    size_t from = 0;
    while (from < text->size && is_one_of(text->data[from], separators))
        from++;
    size_t end = from;
    while (end < text->size && !is_one_of(text->data[end], separators))
        end++;
    struct bytes word = bytes_slice(*text, from, end - from);
    *text = bytes_slice(*text, end, text->size - end);
    return word;
}

/* Words of rows are in lower case; people also write True and FALSE. */
static bool is_same_word(struct bytes known, struct bytes written) {
    for (size_t i = 0; i < known.size && i < written.size; i++) {
        uint8_t byte = written.data[i];
        if (known.data[i] != (byte >= 'A' && byte <= 'Z' ? byte + ('a' - 'A') : byte))
            return false;
    }
    return known.size == written.size;
}

static bool find_word(const char *words, struct bytes word, uint64_t *number) {
    struct bytes left = bytes_of_text(words);
    struct bytes same = take_word(&left, ", ");
    for (uint32_t i = 0; same.size > 0; i++, same = take_word(&left, ", ")) {
        for (struct bytes one = take_word(&same, "="); one.size > 0; one = take_word(&same, "=")) {
            if (is_same_word(one, word)) {
                *number = i;
                return true;
            }
        }
    }
    return false;
}

/* The word for a number; empty when it has none. */
static struct bytes word_of(const char *words, uint64_t number) {
    struct bytes left = bytes_of_text(words);
    struct bytes same = take_word(&left, ", ");
    for (uint64_t i = 0; i < number && same.size > 0; i++)
        same = take_word(&left, ", ");
    return take_word(&same, "=");
}

static void append_words(struct buffer *to, const char *words) {
    struct bytes word = word_of(words, 0);
    for (uint64_t i = 0; word.size > 0; word = word_of(words, ++i)) {
        text_append(to, i == 0 ? "" : ", ");
        buffer_append(to, word);
    }
}

/* --- bounds ----------------------------------------------------------------------------------- */

static void append_quantity(struct buffer *to, const struct setting_row *row, uint64_t value) {
    if (row->kind == SETTING_IS_DURATION)
        quantity_append_duration(to, (struct duration){value});
    else if (row->kind == SETTING_IS_SIZE && row->besides != NULL && value == SETTING_AUTO)
        text_append(to, row->besides);
    else if (row->kind == SETTING_IS_SIZE)
        quantity_append_size(to, value);
    else
        text_append_u64(to, value);
}

static void append_range(struct buffer *to, const struct setting_row *row, uint64_t most) {
    text_append(to, most == UINT64_MAX ? "at least " : "from ");
    append_quantity(to, row, row->least);
    if (most == UINT64_MAX)
        return;
    text_append(to, " to ");
    append_quantity(to, row, most);
}

static bool is_valid(const struct setting_row *row, const void *config, uint64_t value,
                     struct buffer *why) {
    if (row->kind == SETTING_IS_TEXT)
        return true;
    if (row->words != NULL && row->kind != SETTING_IS_PART) {
        if (word_of(row->words, value).size > 0)
            return true;
        text_append(why, "is none of: ");
        append_words(why, row->words);
        return false;
    }
    uint64_t most =
        row->kind == SETTING_IS_PART ? load((const uint8_t *)config + row->whole_at, 1) : row->most;
    bool fits = value >= row->least && value <= most;
    if (fits && (row->kind != SETTING_IS_POWER_OF_TWO || (value & (value - 1)) == 0))
        return true;
    append_quantity(why, row, value);
    text_append(why, " is not ");
    if (fits)
        text_append(why, "a power of two");
    else
        append_range(why, row, most);
    return false;
}

bool settings_are_valid(const struct setting_table *table, const void *config,
                        struct setting_problem *problem) {
    for (uint32_t i = 0; i < table->count; i++) {
        const struct setting_row *row = &table->rows[i];
        size_t step = row->kind == SETTING_IS_LIST ? ELEMENT_SIZE : row->size;
        problem->key = row->key;
        for (size_t at = 0; at < row->size; at += step) {
            uint64_t value = load((const uint8_t *)config + row->at + at, step);
            if (!is_valid(row, config, value, &problem->why))
                return false;
        }
    }
    return true;
}

/* --- values ----------------------------------------------------------------------------------- */

uint64_t setting_number(const struct setting_row *row, const void *config) {
    CHECK(row->kind != SETTING_IS_TEXT && row->kind != SETTING_IS_LIST);
    return load((const uint8_t *)config + row->at, row->size);
}

bool setting_set_number(const struct setting_row *row, void *config, uint64_t number) {
    CHECK(row->kind != SETTING_IS_TEXT && row->kind != SETTING_IS_LIST);
    struct buffer why = {0};
    bool fits = is_valid(row, config, number, &why);
    buffer_deinit(&why);
    if (fits)
        store((uint8_t *)config + row->at, row->size, number);
    return fits;
}

bool setting_is_equal(const struct setting_row *row, const void *left, const void *right) {
    const void *ours = (const uint8_t *)left + row->at, *theirs = (const uint8_t *)right + row->at;
    if (row->kind == SETTING_IS_TEXT)
        return bytes_equal(*(const struct bytes *)ours, *(const struct bytes *)theirs);
    return memcmp(ours, theirs, row->size) == 0;
}

/* --- reading ---------------------------------------------------------------------------------- */

static bool read_list(const struct setting_row *row, struct bytes text, uint8_t *to) {
    uint64_t number = 0;
    struct bytes left = text, word = take_word(&left, ", ");
    if (word.size == 0)
        return false;
    for (size_t at = 0; word.size > 0; at += ELEMENT_SIZE, word = take_word(&left, ", ")) {
        if (at == row->size || !find_word(row->words, word, &number))
            return false;
    }
    for (size_t at = 0; at < row->size; at += ELEMENT_SIZE) {
        word = take_word(&text, ", ");
        if (word.size > 0)
            (void)find_word(row->words, word, &number);
        store(to + at, ELEMENT_SIZE, number);
    }
    return true;
}

static bool read_number(const struct setting_row *row, struct bytes text, uint64_t *number) {
    struct duration duration = {0};
    bool good;
    switch ((int)row->kind) {
    case SETTING_IS_DURATION:
        good = quantity_parse_duration(text, &duration);
        *number = duration.nanoseconds;
        return good;
    case SETTING_IS_SIZE:
        *number = SETTING_AUTO;
        return (row->besides != NULL && is_same_word(bytes_of_text(row->besides), text)) ||
               quantity_parse_size(text, number);
    case SETTING_IS_CHOICE:
        return find_word(row->words, text, number);
    default:
        return decimal_parse_whole(text, number);
    }
}

static void append_besides(struct buffer *to, const struct setting_row *row) {
    text_append(to, row->besides == NULL ? "" : ", or ");
    text_append(to, row->besides == NULL ? "" : row->besides);
}

static void append_kind(struct buffer *to, const struct setting_row *row) {
    static const char *const KINDS[] = {
        [SETTING_IS_TEXT] = "a text",
        [SETTING_IS_DURATION] = "a duration: write for instance 250us, 20ms, 1.5s, 2m",
        [SETTING_IS_SIZE] = "a size: write for instance 512, 64KiB, 1MiB",
        [SETTING_IS_NUMBER] = "a whole number",
        [SETTING_IS_POWER_OF_TWO] = "a whole number",
        [SETTING_IS_PART] = "a whole number",
        [SETTING_IS_CHOICE] = "one of: ",
        [SETTING_IS_LIST] = "a list of: ",
    };
    text_append(to, KINDS[row->kind]);
    if (row->kind == SETTING_IS_CHOICE || row->kind == SETTING_IS_LIST)
        append_words(to, row->words);
    append_besides(to, row);
    if (row->kind == SETTING_IS_NUMBER || row->kind == SETTING_IS_POWER_OF_TWO)
        text_append(to, row->besides == NULL ? SETTING_NUMBER_HINT : "");
}

bool setting_parse_switch(struct bytes text, bool *is_on) {
    uint64_t number = 0;
    bool is_known = find_word(SETTING_SWITCH_WORDS, text, &number);
    *is_on = number != 0;
    return is_known;
}

static bool read_setting(const struct setting_row *row, struct bytes text, void *config,
                         struct buffer *why) {
    uint8_t *to = (uint8_t *)config + row->at;
    uint64_t number = 0;
    if (row->kind == SETTING_IS_TEXT) {
        memcpy(to, &text, sizeof text);
        return true;
    }
    if (row->kind == SETTING_IS_LIST ? !read_list(row, text, to)
                                     : !read_number(row, text, &number)) {
        text_append(why, "'");
        text_append_quoted(why, text, TEXT_SHOWN_MAX);
        text_append(why, "' is not ");
        append_kind(why, row);
        return false;
    }
    if (row->kind == SETTING_IS_LIST)
        return true;
    if (!is_valid(row, config, number, why))
        return false;
    store(to, row->size, number);
    return true;
}

bool settings_read(const struct setting_table *table, const void *texts, void *config,
                   struct setting_problem *problem) {
    for (uint32_t i = 0; i < table->count; i++) {
        const struct setting_row *row = &table->rows[i];
        const char *text;
        memcpy(&text, (const uint8_t *)texts + row->text_at, sizeof text);
        problem->key = row->key;
        if (text != NULL && !read_setting(row, bytes_of_text(text), config, &problem->why))
            return false;
    }
    return true;
}

void settings_reset(const struct setting_table *table, void *config) {
    for (uint32_t i = 0; i < table->count; i++) {
        struct buffer why = {0};
        const struct setting_row *row = &table->rows[i];
        /* A word in place of a part is for the reader of the configuration to translate. */
        if (row->kind == SETTING_IS_PART && row->besides != NULL &&
            bytes_equal(bytes_of_text(row->value), bytes_of_text(row->besides)))
            continue;
        bool good = read_setting(row, bytes_of_text(row->value), config, &why);
        CHECK(good);
    }
}

/* --- for people ------------------------------------------------------------------------------- */

void setting_append_value(struct buffer *to, const struct setting_row *row, const void *config) {
    const uint8_t *field = (const uint8_t *)config + row->at;
    if (row->kind == SETTING_IS_TEXT) {
        buffer_append(to, *(const struct bytes *)field);
        return;
    }
    if (row->kind != SETTING_IS_CHOICE && row->kind != SETTING_IS_LIST) {
        append_quantity(to, row, load(field, row->size));
        return;
    }
    size_t step = row->kind == SETTING_IS_LIST ? ELEMENT_SIZE : row->size, end = row->size;
    while (end > step && load(field + end - step, step) == load(field + end - 2 * step, step))
        end -= step;
    for (size_t at = 0; at < end; at += step) {
        text_append(to, at > 0 ? " " : "");
        buffer_append(to, word_of(row->words, load(field + at, step)));
    }
}

void setting_append_bounds(struct buffer *to, const struct setting_row *row) {
    static const char *const KINDS[] = {
        [SETTING_IS_TEXT] = "a text",
        [SETTING_IS_DURATION] = "a duration",
        [SETTING_IS_SIZE] = "a size",
        [SETTING_IS_NUMBER] = "",
        [SETTING_IS_POWER_OF_TWO] = "a power of two",
        [SETTING_IS_PART] = "",
        [SETTING_IS_CHOICE] = "",
        [SETTING_IS_LIST] = "a list of ",
    };
    text_append(to, KINDS[row->kind]);
    if (row->kind == SETTING_IS_CHOICE || row->kind == SETTING_IS_LIST) {
        append_words(to, row->words);
    } else if (row->kind == SETTING_IS_PART) {
        text_append(to, "from ");
        text_append_u64(to, row->least);
        text_append(to, " to ");
        text_append(to, row->words);
    } else if (row->least > 0 || (row->most > 0 && row->most < UINT64_MAX)) {
        text_append(to, KINDS[row->kind][0] != 0 ? ", " : "");
        append_range(to, row, row->most);
    }
    append_besides(to, row);
}
