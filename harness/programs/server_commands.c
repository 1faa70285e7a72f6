#include "harness/programs/server_commands.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/node/client/commands/command_table.h"
#include "harness/programs/reply_text.h"

#include <ctype.h>

enum { AT_NAME = 0, AT_FLAGS = 2, AT_FIRST_KEY = 3, AT_KEY_SPECS = 8, AT_SUBCOMMANDS = 9 };
enum { NAME_SIZE = 64 };

struct server_command {
    struct command command;
    char name[NAME_SIZE];
    struct bytes key_specs;
    bool blocks;
};

static struct reader elements_of(struct bytes array) {
    struct reader reader = reader_of(array);
    (void)reply_take_part(&reader, &(struct reply_part){0});
    return reader;
}

static struct bytes element(struct bytes array, int index) {
    struct reader reader = elements_of(array);
    for (; index > 0; index--)
        (void)reply_take(&reader);
    return reply_take(&reader);
}

static struct bytes text_of(struct bytes value) {
    struct reader reader = reader_of(value);
    struct reply_part part = {0};
    (void)reply_take_part(&reader, &part);
    return part.text;
}

static int64_t number_of(struct bytes value) {
    int64_t number;
    return text_parse_i64(text_of(value), &number) ? number : 0;
}

static bool has_word(struct bytes array, const char *word) {
    for (struct reader left = elements_of(array); left.left > 0 && !left.failed;) {
        if (text_equal_ignoring_case(text_of(reply_take(&left)), word))
            return true;
    }
    return false;
}

static struct bytes field(struct bytes map, const char *name) {
    for (struct reader left = elements_of(map); left.left > 0 && !left.failed;) {
        struct bytes key = text_of(reply_take(&left)), value = reply_take(&left);
        if (text_equal_ignoring_case(key, name))
            return value;
    }
    return (struct bytes){0};
}

/* The server writes a subcommand as "xgroup|create". */
static void append_name(char name[NAME_SIZE], struct bytes word) {
    for (size_t i = 0, at = strlen(name); i < word.size && at + 1 < NAME_SIZE; i++)
        name[at++] = (char)(word.data[i] == '|' ? ' ' : toupper(word.data[i]));
}

/* Scripts have no flag `write`, but their keys have the flag `RW`. */
static uint16_t flags_of(struct bytes entry) {
    struct bytes flags = element(entry, AT_FLAGS);
    struct bytes of_keys = field(element(element(entry, AT_KEY_SPECS), 0), "flags");
    if (has_word(flags, "readonly"))
        return COMMAND_READS;
    return has_word(flags, "write") || has_word(of_keys, "RW") ? COMMAND_WRITES : 0;
}

static void add_row(struct server_commands *commands, struct bytes entry,
                    const struct command *own) {
    struct server_command *row = arena_allocate(&commands->rows, sizeof *row);
    *row = (struct server_command){.command = {.place = own != NULL ? own->place : COMMAND_PLACES,
                                               .name = row->name,
                                               .flags = flags_of(entry),
                                               .key_step = 1},
                                   .key_specs =
                                       arena_copy(&commands->rows, element(entry, AT_KEY_SPECS)),
                                   .blocks = has_word(element(entry, AT_FLAGS), "blocking")};
    struct command *command = &row->command;
    append_name(row->name, text_of(element(entry, AT_NAME)));
    if (own != NULL)
        command->flags |= own->flags & (COMMAND_SCRIPT | COMMAND_SECRET | COMMAND_BEFORE_AUTH);
    if (strstr(row->name, "FCALL") != NULL)
        command->flags |= COMMAND_SCRIPT;
    command->group = strstr(row->name, "SUBSCRIBE") != NULL ? "pubsub" : NULL;
    command->first_key =
        (uint8_t)(command->flags & COMMAND_SCRIPT ? 3 : number_of(element(entry, AT_FIRST_KEY)));
    command->last_key = (int8_t)command->first_key;
    id_map_put(&commands->by_name, hash64(bytes_of_text(row->name)), row);
}

bool server_commands_read(struct server_commands *commands, struct bytes reply) {
    for (struct reader entries = elements_of(reply); entries.left > 0;) {
        struct bytes entry = reply_take(&entries);
        const struct command *own = command_find(text_of(element(entry, AT_NAME)));
        add_row(commands, entry, own);
        for (struct reader left = elements_of(element(entry, AT_SUBCOMMANDS));
             left.left > 0 && !left.failed;)
            add_row(commands, reply_take(&left), own);
    }
    return element(element(reply, 0), AT_KEY_SPECS).size > 0;
}

void server_commands_deinit(struct server_commands *commands) {
    id_map_deinit(&commands->by_name);
    arena_deinit(&commands->rows);
}

const struct command *server_commands_find(const struct server_commands *commands,
                                           const struct call *call) {
    const struct command *found = NULL;
    char name[NAME_SIZE] = "";
    for (uint32_t i = 0; i < call->count && i < 2; i++) {
        append_name(name, call->words[i]);
        const struct server_command *row =
            id_map_get(&commands->by_name, hash64(bytes_of_text(name)));
        found = row != NULL ? &row->command : found;
        append_name(name, bytes_of_text(" "));
    }
    return found;
}

bool server_command_blocks(const struct command *command) {
    return ((const struct server_command *)command)->blocks;
}

/* Returns the word at which the search for keys begins, or 0 if the call has none. */
static int64_t begin_search(const struct call *call, struct bytes spec) {
    char keyword[NAME_SIZE] = "";
    int64_t from = number_of(field(spec, "startfrom"));
    append_name(keyword, text_of(field(spec, "keyword")));
    for (int64_t i = from < 0 ? call->count + from : from; i > 0 && i < call->count;
         i += from < 0 ? -1 : 1) {
        if (text_equal_ignoring_case(call->words[i], keyword))
            return i + 1;
    }
    return number_of(field(spec, "index"));
}

static void find_keys(const struct call *call, int64_t first, struct bytes spec,
                      struct buffer *keys) {
    int64_t step = number_of(field(spec, "keystep")), last = number_of(field(spec, "lastkey"));
    if (field(spec, "keynumidx").size > 0) {
        int64_t at = first + number_of(field(spec, "keynumidx"));
        uint64_t count;
        if (at >= call->count || !text_parse_u64(call->words[at], &count) || count > call->count)
            return;
        first += number_of(field(spec, "firstkey"));
        last = ((int64_t)count - 1) * step;
    } else if (last < 0) {
        int64_t limit = number_of(field(spec, "limit"));
        last += (call->count - first) / (limit > 1 ? limit : 1);
    }
    for (int64_t i = first; step > 0 && i <= first + last && i < call->count; i += step)
        buffer_put_bytes(keys, call->words[i]);
}

void server_command_put_keys(const struct call *call, struct buffer *keys) {
    const struct server_command *row = (const struct server_command *)call->command;
    for (struct reader left = elements_of(row->key_specs); left.left > 0 && !left.failed;) {
        struct bytes spec = reply_take(&left);
        int64_t first = begin_search(call, field(field(spec, "begin_search"), "spec"));
        if (first > 0)
            find_keys(call, first, field(field(spec, "find_keys"), "spec"), keys);
    }
}
