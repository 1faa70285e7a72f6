/* Import from a file of commands in the Redis protocol, as `dunlin export` writes it. */
#include "engine/base/text.h"
#include "engine/redis/script_host.h"
#include "server/tools/backup/import_sources.h"

#include <ctype.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

enum { READ_BYTES = 64 << 10, LINE_END_BYTES = 2, DETAIL_SIZE = 96, SHOWN_NAME_BYTES = 16 };

struct reading {
    struct import *import;
    const char *name;
    uint64_t commands, database;
    bool is_in_export;
    uint64_t export_keys; /* since the export began */
    /* A collection is a DEL, then one command with its fields, then perhaps its deadline. These
     * two wait for what follows them. */
    redisReply *deletion, *fields;
    uint64_t deletion_number; /* among the commands */
};

static bool is_word(const redisReply *command, size_t place, const char *word) {
    return text_equal_ignoring_case(reply_bytes(command->element[place]), word);
}

static bool cut_short(const struct reading *reading) {
    return transfer_say("%s is incomplete: the export breaks off after %" PRIu64 " keys",
                        reading->name, reading->export_keys);
}

static bool take_echo(struct reading *reading, struct bytes text) {
    size_t at = strlen(EXPORT_ENDS);
    uint64_t keys = 0;
    if (bytes_equal(text, bytes_of_text(EXPORT_BEGINS))) {
        if (reading->is_in_export)
            return cut_short(reading);
        reading->is_in_export = true;
        reading->export_keys = 0;
    } else if (bytes_equal(text, bytes_of_text(EXPORT_HAS_LOSS))) {
        reading->import->progress.lacks_keys = true;
        (void)transfer_say("%s was exported while its cluster reported a loss of data",
                           reading->name);
    } else if (bytes_start_with(text, bytes_of_text(EXPORT_ENDS))) {
        if (!text_parse_u64(bytes_slice(text, at, text.size - at), &keys) ||
            keys != reading->export_keys)
            return transfer_say("%s is damaged: it has %" PRIu64 " keys, and was exported with "
                                "%" PRIu64,
                                reading->name, reading->export_keys, keys);
        reading->is_in_export = false;
    }
    return true;
}

static void skip_at(struct reading *reading, enum named_kind kind, const redisReply *command,
                    uint64_t number) {
    if (!import_wants(reading->import, reading->database))
        return;
    struct buffer name = {0};
    char detail[DETAIL_SIZE];
    text_append_quoted(&name, reply_bytes(command->element[0]), SHOWN_NAME_BYTES);
    (void)snprintf(detail, sizeof detail, "command %" PRIu64 ", %.*s", number, (int)name.size,
                   name.size > 0 ? (const char *)name.data : "");
    transfer_name_key(&reading->import->progress, kind,
                      command->elements > 1 ? reply_bytes(command->element[1]) : (struct bytes){0},
                      detail);
    buffer_deinit(&name);
}

static void skip(struct reading *reading, enum named_kind kind, const redisReply *command) {
    skip_at(reading, kind, command, reading->commands);
}

/* Of SET key value EX|PX|EXAT|PXAT number. A lifetime counts from now. False for another command,
 * and for a number that Redis refuses. */
static bool read_deadline(const redisReply *command, struct wall_time now, uint64_t *deadline) {
    bool is_lifetime = is_word(command, 3, "EX") || is_word(command, 3, "PX");
    uint64_t unit = is_word(command, 3, "EX") || is_word(command, 3, "EXAT")   ? 1000
                    : is_word(command, 3, "PX") || is_word(command, 3, "PXAT") ? 1
                                                                               : 0;
    uint64_t from = is_lifetime ? now.milliseconds : 0, number;
    if (unit == 0 || !text_parse_u64(reply_bytes(command->element[4]), &number) || number == 0 ||
        number > (INT64_MAX - from) / unit)
        return false;
    *deadline = from + number * unit;
    return true;
}

/* Its write would delete a key of that name, or with --drop-expiry bring it back for good. */
static bool skips_expired(struct import *import, struct wall_time now, uint64_t deadline) {
    bool has_expired = deadline != 0 && deadline <= now.milliseconds;
    import->expired += has_expired;
    return has_expired;
}

static bool take_command(struct reading *reading, const redisReply *command) {
    size_t words = command->elements;
    if (words == 2 && is_word(command, 0, "ECHO"))
        return take_echo(reading, reply_bytes(command->element[1]));
    if (words == 2 && is_word(command, 0, "SELECT"))
        return text_parse_u64(reply_bytes(command->element[1]), &reading->database) ||
               transfer_say("%s: SELECT needs the number of a database", reading->name);
    bool is_set = is_word(command, 0, "SET");
    uint64_t deadline = 0;
    struct wall_time now = key_loader_now(reading->import->loader);
    bool expires = is_set && words == 5 && read_deadline(command, now, &deadline);
    reading->export_keys += is_set;
    if (!import_select(reading->import, reading->database)) {
        skip(reading, NAMED_OTHER_DATABASE, command);
    } else if (!expires && !(is_set && words == 3)) {
        skip(reading, NAMED_OTHER_COMMAND, command);
    } else if (!skips_expired(reading->import, now, deadline)) {
        struct bytes value = reply_bytes(command->element[2]);
        if (expires && reading->import->drops_expiry) {
            skip(reading, NAMED_EXPIRY_DROPPED, command);
            deadline = 0;
        }
        return key_loader_put(reading->import->loader, reply_bytes(command->element[1]), &value,
                              &deadline, 1);
    }
    return true;
}

/* --- collections ------------------------------------------------------------------------------ */

static bool follows_deletion(const struct reading *reading, const redisReply *command) {
    return reading->deletion != NULL && command->elements > 2 &&
           bytes_equal(reply_bytes(command->element[1]),
                       reply_bytes(reading->deletion->element[1]));
}

/* The type of collection that this command fills. VALUE_TYPES if none, or if the cluster would
 * reject it: that would not undo the DEL before it. */
static enum value_type type_made_by(const redisReply *command) {
    if (is_word(command, 0, "SADD"))
        return VALUE_SET;
    if (command->elements % 2 != 0)
        return VALUE_TYPES;
    if (!is_word(command, 0, "ZADD"))
        return is_word(command, 0, "HSET") ? VALUE_HASH : VALUE_TYPES;
    for (size_t i = 2; i < command->elements; i += 2) {
        if (host_score_parse(reply_bytes(command->element[i]), &(struct score){0}) != SCORE_VALID)
            return VALUE_TYPES;
    }
    return VALUE_ZSET;
}

static bool load_collection(struct reading *reading, uint64_t deadline) {
    const redisReply *command = reading->fields;
    uint64_t number = reading->deletion_number + 1;
    reading->export_keys++;
    if (!import_select(reading->import, reading->database)) {
        skip_at(reading, NAMED_OTHER_DATABASE, command, number);
        return true;
    }
    if (skips_expired(reading->import, key_loader_now(reading->import->loader), deadline))
        return true;
    if (deadline != 0 && reading->import->drops_expiry) {
        skip_at(reading, NAMED_EXPIRY_DROPPED, command, number);
        deadline = 0;
    }
    struct collection collection = {.type = type_made_by(command)};
    CHECK(reply_take_fields(command->element + 2, command->elements - 2, &collection));
    /* ZADD has each score before its member. */
    for (uint32_t i = 0; collection.type == VALUE_ZSET && i < collection.count; i++)
        collection.items[i] =
            (struct collection_field){collection.items[i].value, collection.items[i].name};
    bool is_done = key_loader_put_collection(
        reading->import->loader, reply_bytes(command->element[1]), &collection, deadline);
    LIST_DEINIT(&collection);
    return is_done;
}

static void forget_waiting(struct reading *reading) {
    freeReplyObject(reading->deletion);
    freeReplyObject(reading->fields);
    reading->deletion = reading->fields = NULL;
}

static bool end_waiting(struct reading *reading, uint64_t deadline) {
    bool is_done = reading->fields == NULL || load_collection(reading, deadline);
    if (reading->deletion != NULL && reading->fields == NULL)
        skip_at(reading,
                import_select(reading->import, reading->database) ? NAMED_OTHER_COMMAND
                                                                  : NAMED_OTHER_DATABASE,
                reading->deletion, reading->deletion_number);
    forget_waiting(reading);
    return is_done;
}

/* Takes the command over. */
static bool take_in_order(struct reading *reading, redisReply *command) {
    bool follows = follows_deletion(reading, command);
    if (follows && reading->fields == NULL && type_made_by(command) != VALUE_TYPES) {
        reading->fields = command;
        return true;
    }
    uint64_t deadline = 0;
    bool dates = follows && reading->fields != NULL && command->elements == 3 &&
                 is_word(command, 0, "PEXPIREAT") &&
                 text_parse_u64(reply_bytes(command->element[2]), &deadline) && deadline > 0 &&
                 deadline <= INT64_MAX;
    bool is_taken = end_waiting(reading, dates ? deadline : 0);
    if (command->elements == 2 && is_word(command, 0, "DEL")) {
        reading->deletion = command;
        reading->deletion_number = reading->commands;
        return is_taken;
    }
    is_taken = is_taken && (dates || take_command(reading, command));
    freeReplyObject(command);
    return is_taken;
}

/* --- the file --------------------------------------------------------------------------------- */

static bool malformed(const struct reading *reading) {
    return transfer_say("%s: command %" PRIu64 " is not in the Redis protocol. Import takes what "
                        "`dunlin export` writes, unchanged and uncompressed; for an RDB file, "
                        "start a Redis on it and use --from-redis",
                        reading->name, reading->commands + 1);
}

/* Editors and `echo` add blank lines, and some a byte order mark. False when no byte is left. */
static bool skip_blanks(redisReader *reader) {
    static const char MARK[] = "\xef\xbb\xbf";
    bool is_between_commands = reader->ridx == -1;
    while (is_between_commands && reader->pos < reader->len) {
        struct bytes rest = bytes_of(reader->buf + reader->pos, reader->len - reader->pos);
        if (bytes_start_with(rest, bytes_of_text(MARK)))
            reader->pos += strlen(MARK);
        else if (isspace(rest.data[0]))
            reader->pos++;
        else
            break;
    }
    return reader->pos < reader->len;
}

/* hiredis skips the two bytes after a value unseen. Without this, a value that is longer than its
 * stated length would be cut, and its line end taken for a blank line. `end` is that of the bytes
 * that the reader was fed last. */
static bool has_ended_its_line(const redisReader *reader, const char *end) {
    return memcmp(end - (reader->len - reader->pos) - LINE_END_BYTES, "\r\n", LINE_END_BYTES) == 0;
}

static bool take_commands(struct reading *reading, redisReader *reader, const char *end) {
    while (skip_blanks(reader)) {
        void *command = NULL;
        if (redisReaderGetReply(reader, &command) != REDIS_OK)
            return malformed(reading);
        if (command == NULL)
            return true;
        if (!reply_is_strings(command, 1) || !has_ended_its_line(reader, end)) {
            freeReplyObject(command);
            return malformed(reading);
        }
        reading->commands++;
        if (!take_in_order(reading, command))
            return false;
    }
    return true;
}

static bool read_all(struct reading *reading, int descriptor, redisReader *reader) {
    char window[LINE_END_BYTES + READ_BYTES] = {0}; /* begins with the end of the last read */
    char *bytes = window + LINE_END_BYTES;
    ssize_t size;
    while ((size = read(descriptor, bytes, READ_BYTES)) > 0) {
        CHECK(redisReaderFeed(reader, bytes, (size_t)size) == REDIS_OK);
        if (!take_commands(reading, reader, bytes + size))
            return false;
        memmove(window, window + size, LINE_END_BYTES);
    }
    if (size < 0)
        return transfer_say_errno(reading->name);
    if (reading->is_in_export)
        return cut_short(reading);
    /* The reader is inside a command when it has begun an array, or holds bytes back. */
    if (reader->ridx > 0 || reader->pos < reader->len)
        return malformed(reading);
    return reading->commands > 0 || transfer_say("%s is empty", reading->name);
}

bool import_from_file(struct import *import, const char *path) {
    bool is_input = strcmp(path, "-") == 0;
    struct reading reading = {.import = import, .name = is_input ? "standard input" : path};
    int descriptor = is_input ? STDIN_FILENO : open(path, O_RDONLY | O_CLOEXEC);
    if (descriptor < 0)
        return transfer_say_errno(path);
    redisReader *reader = redisReaderCreate();
    CHECK(reader != NULL);
    bool is_read = read_all(&reading, descriptor, reader) && end_waiting(&reading, 0);
    forget_waiting(&reading);
    redisReaderFree(reader);
    if (!is_input)
        (void)close(descriptor);
    return is_read;
}
