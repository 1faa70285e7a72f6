#include "server/tools/backup/transfer.h"

#include "engine/base/text.h"
#include "engine/data/object/full_key.h"
#include "engine/redis/resp.h"
#include "server/client/socket_driver.h"
#include "server/plan/amounts.h"
#include "server/subcommand.h"

#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum {
    TERMINAL_MILLISECONDS = 250,
    LOG_MILLISECONDS = 5000,
};

#define NAMED_AS_TEXT(name, text) text,
static const char *const NAMED_TEXTS[] = {NAMED_KINDS(NAMED_AS_TEXT)};

static const char *erase_line(void) {
    return isatty(STDERR_FILENO) == 1 ? "\r\033[K" : "";
}

bool transfer_say(const char *format, ...) {
    char *sentence = NULL;
    va_list arguments;
    va_start(arguments, format);
    int size = vasprintf(&sentence, format, arguments);
    va_end(arguments);
    CHECK(size >= 0);
    (void)fprintf(stderr, "%sdunlin: %s\n", erase_line(), sentence);
    free(sentence);
    return false;
}

bool member_link_complain(const struct member_link *link) {
    return transfer_say("%s: %s", link->name, link->node.problem.sentence);
}

static _Atomic bool has_run_out_of_space;

bool transfer_has_run_out_of_space(void) {
    bool has = has_run_out_of_space;
    has_run_out_of_space = false;
    return has;
}

bool transfer_say_errno(const char *path) {
    if (errno == ENOSPC || errno == EDQUOT)
        has_run_out_of_space = true;
    return transfer_say("%s: %s", path, strerror(errno));
}

struct transfer transfer_begin(const char *verb, enum transfer_unit unit, uint64_t total) {
    uint64_t now = change_milliseconds_now();
    return (struct transfer){.verb = verb,
                             .unit = unit,
                             .total = total,
                             .began = now,
                             .shown = now,
                             .is_on_terminal = isatty(STDERR_FILENO) == 1};
}

static struct amount amount_of(const struct transfer *transfer, uint64_t count) {
    struct amount amount = amount_of_bytes(count);
    if (transfer->unit == TRANSFER_KEYS)
        (void)snprintf(amount.text, sizeof amount.text, "%" PRIu64 " keys", count);
    return amount;
}

void transfer_advance(struct transfer *transfer, uint64_t amount) {
    transfer->done += amount;
    uint64_t now = change_milliseconds_now();
    bool is_terminal = transfer->is_on_terminal;
    if (now - transfer->shown < (is_terminal ? TERMINAL_MILLISECONDS : LOG_MILLISECONDS))
        return;
    transfer->shown = now;
    transfer->line_is_open = is_terminal;
    uint64_t rate = transfer->done * 1000 / (now - transfer->began);
    bool is_within = transfer->done < transfer->total && rate > 0;
    struct amount left =
        amount_of_progress(is_within ? transfer->done * 100 / transfer->total : 0,
                           is_within ? (transfer->total - transfer->done) / rate : 0);
    (void)fprintf(stderr, "%s%s %s, %s/s%s%s", erase_line(), transfer->verb,
                  amount_of(transfer, transfer->done).text, amount_of(transfer, rate).text,
                  left.text, is_terminal ? "" : "\n");
}

void transfer_name_key(struct transfer *transfer, enum named_kind kind, struct bytes key,
                       const char *detail) {
    struct buffer text = {0};
    full_key_describe((struct key_name){key, transfer->database}, key.size, &text);
    buffer_put_u8(&text, 0);
    (void)transfer_say("%s (%s): %s", NAMED_TEXTS[kind], detail, (const char *)text.data);
    buffer_deinit(&text);
    transfer->named[kind]++;
}

void transfer_end(struct transfer *transfer) {
    if (transfer->line_is_open)
        (void)fputs(erase_line(), stderr);
    transfer->line_is_open = false;
    for (uint32_t kind = 0; kind < NAMED_KIND_COUNT; kind++) {
        if (transfer->named[kind] > 0)
            (void)transfer_say("total %s: %" PRIu64, NAMED_TEXTS[kind], transfer->named[kind]);
    }
}

double transfer_seconds(const struct transfer *transfer) {
    return (double)(change_milliseconds_now() - transfer->began) / 1000;
}

int transfer_exit_code(const struct transfer *transfer, bool is_done) {
    if (!is_done)
        return EXIT_FAILED;
    for (uint32_t kind = 0; kind < NAMED_KIND_COUNT; kind++) {
        if (transfer->named[kind] > 0 && kind != NAMED_EXPIRY_DROPPED) /* that was asked for */
            return EXIT_INCOMPLETE;
    }
    return transfer->lacks_keys ? EXIT_INCOMPLETE : EXIT_DONE;
}

void transfer_put_deadline(struct buffer *to, uint64_t deadline) {
    char digits[sizeof "18446744073709551615"];
    (void)snprintf(digits, sizeof digits, "%" PRIu64, deadline);
    resp_put_text(to, "PXAT");
    resp_put_text(to, digits);
}

static void begin_command(struct buffer *to, const char *name, struct bytes key, uint64_t more) {
    resp_put_array(to, 2 + more);
    resp_put_text(to, name);
    resp_put_bulk(to, key);
}

static const char *const WRITES[VALUE_TYPES] = {NULL, "HSET", "SADD", "ZADD"};

static uint64_t count_words(const struct collection *collection) {
    return (uint64_t)collection->count * (collection_has_values(collection) ? 2 : 1);
}

static void put_words(struct buffer *to, const struct collection *collection) {
    for (uint32_t i = 0; i < collection->count; i++) {
        if (collection->type == VALUE_ZSET)
            resp_put_bulk(to, collection->items[i].value);
        resp_put_bulk(to, collection->items[i].name);
        if (collection->type == VALUE_HASH)
            resp_put_bulk(to, collection->items[i].value);
    }
}

/* Lua's unpack() takes only some thousand words at once. */
void transfer_put_new_collection(struct buffer *to, struct bytes key,
                                 const struct collection *collection, uint64_t deadline) {
    static const char SCRIPT[] =
        "if redis.call('EXISTS', KEYS[1]) == 1 then return false end "
        "for i = 3, #ARGV, 2048 do "
        "redis.call(ARGV[1], KEYS[1], unpack(ARGV, i, math.min(i + 2047, #ARGV))) end "
        "if ARGV[2] ~= '0' then redis.call('PEXPIREAT', KEYS[1], ARGV[2]) end "
        "return 1";
    begin_command(to, "EVAL", bytes_of_text(SCRIPT), 4 + count_words(collection));
    resp_put_text(to, "1");
    resp_put_bulk(to, key);
    resp_put_text(to, WRITES[collection->type]);
    resp_put_number_text(to, deadline);
    put_words(to, collection);
}

uint32_t transfer_put_collection(struct buffer *to, struct bytes key,
                                 const struct collection *collection, uint64_t deadline) {
    begin_command(to, "DEL", key, 0);
    begin_command(to, WRITES[collection->type], key, count_words(collection));
    put_words(to, collection);
    if (deadline == 0)
        return 2;
    begin_command(to, "PEXPIREAT", key, 1);
    resp_put_number_text(to, deadline);
    return 3;
}
