#include "server/tools/backup/set_aside_command.h"

#include "engine/base/list.h"
#include "engine/base/text.h"
#include "engine/data/object/full_key.h"
#include "server/client/cluster_options.h"
#include "server/options/options.h"
#include "server/subcommand.h"
#include "server/tools/backup/backup_reader.h"
#include "server/tools/backup/cluster_clock.h"
#include "server/tools/backup/key_loader.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

static const char USAGE[] =
    "usage: dunlin backup set-aside [PREFIX ...] [--restore [--overwrite] | --drop] [OPTIONS]\n"
    "\n"
    "Lists old values that the cluster has overruled because its replicas lacked them, such as\n"
    "those of a disk that came back late. With prefixes, it takes only such keys.\n"
    "\n" OPTIONS_HERE "\n"
    "exit code:\n"
    "  0  all are listed, restored or dropped\n"
    "  1  a node does not answer, or a key cannot be written\n"
    "  2  wrong usage\n"
    "\n"
    "examples:\n"
    "  dunlin backup set-aside --address 10.0.0.1:7000\n"
    "  dunlin backup set-aside --restore user:\n"
    "  dunlin backup set-aside --drop\n";

enum { LOOK_MILLISECONDS = 20, IDLE_LOOKS_MAX = 1500 };

struct aside {
    redisReply *reply; /* The rest is borrowed from it. */
    const char *node;
    uint64_t since, written;
    struct bytes key, object;
};

struct asides {
    struct operands prefixes;
    bool restores, overwrites, drops;
    struct cluster_clock clock;
    LIST_OF(struct aside) all;
};

static bool is_wanted(struct operands prefixes, struct bytes key) {
    bool is = prefixes.count == 0;
    for (int i = 0; i < prefixes.count; i++)
        is |= bytes_start_with(full_key_split(key).name, bytes_of_text(prefixes.items[i]));
    return is;
}

static void take(struct asides *asides, const char *node, redisReply *reply) {
    struct reader reader = reader_of(bytes_of(reply->str, reply->len));
    struct aside aside = {.reply = reply, .node = node, .since = reader_u64(&reader)};
    struct object object;
    aside.key = reader_bytes(&reader);
    aside.object = reader_take(&reader, reader.left);
    if (reader.failed || !object_decode(aside.object, &object) ||
        !is_wanted(asides->prefixes, aside.key)) {
        freeReplyObject(reply);
        return;
    }
    aside.written = object_last_change(&object).value;
    *LIST_ADD(&asides->all) = aside;
}

static bool ask_numbers(struct member_link *link, long long *first, long long *end) {
    redisReply *reply = client_ask(&link->node, "DLOSS ASIDE");
    bool answers = reply != NULL && reply->elements == 2;
    *first = answers ? reply->element[0]->integer : 0;
    *end = answers ? reply->element[1]->integer : 0;
    freeReplyObject(reply);
    return answers;
}

static bool has_none(const struct member_link *link) {
    return link->is_absent || link->info.values_set_aside.number == 0;
}

static bool drop_prefix(struct member_link *link, const char *prefix) {
    struct buffer pattern = {0};
    long long first, end, next;
    for (; *prefix != 0; prefix++) {
        buffer_put_u8(&pattern, '\\');
        buffer_put_u8(&pattern, (uint8_t)*prefix);
    }
    buffer_put_u8(&pattern, '*');
    bool answers = ask_numbers(link, &first, &end);
    redisReply *reply = client_ask(&link->node, "DLOSS DROP %b", pattern.data, pattern.size);
    answers = answers && reply != NULL;
    freeReplyObject(reply);
    buffer_deinit(&pattern);
    for (uint32_t idle = 0; answers && first < end; (void)poll(NULL, 0, LOOK_MILLISECONDS)) {
        long long before = first;
        answers = ask_numbers(link, &first, &next);
        idle = first > before ? 0 : idle + 1;
        if (idle == IDLE_LOOKS_MAX)
            return transfer_say("%s does not get on with dropping: check its disk", link->name);
    }
    return answers || member_link_complain(link);
}

static bool drop(struct operands prefixes, struct member_link *link) {
    bool is_done = has_none(link) || prefixes.count > 0 || drop_prefix(link, "");
    for (int i = 0; is_done && !has_none(link) && i < prefixes.count; i++)
        is_done = drop_prefix(link, prefixes.items[i]);
    return is_done;
}

static bool fetch(struct asides *asides, struct member_link *link) {
    long long number, end;
    if (has_none(link))
        return true;
    bool answers = ask_numbers(link, &number, &end);
    while (answers && number < end) {
        redisReply *reply = client_ask(&link->node, "DLOSS ASIDE %lld", number);
        answers = reply != NULL;
        number += answers && reply->type != REDIS_REPLY_STATUS;
        if (answers && reply->type == REDIS_REPLY_STRING)
            take(asides, link->name, reply);
        else
            freeReplyObject(reply);
    }
    return answers || member_link_complain(link);
}

/* Several nodes may have set one key aside. Its newest value comes first. */
static int compare(const void *left, const void *right) {
    const struct aside *one = left, *other = right;
    int order = bytes_compare(one->key, other->key);
    return order != 0 ? order : (one->written < other->written) - (one->written > other->written);
}

static void print(const struct aside *aside, const struct backup_key *key) {
    char since[32] = "";
    time_t seconds = (time_t)(aside->since / 1000);
    struct tm parts;
    struct buffer name = {0};
    if (gmtime_r(&seconds, &parts) != NULL)
        (void)strftime(since, sizeof since, "%Y-%m-%d %H:%M:%S", &parts);
    text_append_quoted(&name, full_key_split(aside->key).name, aside->key.size);
    printf("%s UTC  %s  db %u  %7zu bytes  %.*s\n", since, aside->node,
           full_key_split(aside->key).database, key->values[key->value_count - 1].size,
           (int)name.size, (const char *)name.data);
    buffer_deinit(&name);
}

/* Without a loader it prints them. Values that have expired since are left out. */
static bool visit(const struct asides *asides, struct key_loader *loader, uint64_t *count) {
    bool goes_on = true;
    for (uint32_t i = 0; goes_on && i < asides->all.count; i++) {
        const struct aside *aside = &asides->all.items[i];
        struct backup_key key = {.key = aside->key};
        struct backup_values room;
        struct arena bodies = {0};
        struct object object;
        if ((i == 0 || !bytes_equal(aside[-1].key, aside->key)) &&
            object_decode(aside->object, &object))
            backup_key_take_values(&key, &object, cluster_clock_now(&asides->clock), &bodies,
                                   &room);
        *count += key.value_count > 0;
        if (key.value_count > 0 && loader != NULL)
            goes_on = key_loader_restore(loader, &key);
        else if (key.value_count > 0)
            print(aside, &key);
        arena_deinit(&bodies);
    }
    return goes_on;
}

static int finish(struct asides *asides, struct member_links *links) {
    bool restores = asides->restores;
    struct transfer progress = transfer_begin("restored", TRANSFER_KEYS, 0);
    struct key_loader *loader = restores ? key_loader_open(links, &progress) : NULL;
    if (restores && loader == NULL)
        return EXIT_FAILED;
    uint64_t count = 0;
    if (restores && !asides->overwrites)
        key_loader_keep_existing(loader);
    if (asides->all.count > 0)
        qsort(asides->all.items, asides->all.count, sizeof *asides->all.items, compare);
    bool is_done = visit(asides, loader, &count) && (!restores || key_loader_finish(loader));
    if (!restores) {
        for (uint32_t i = 0; is_done && asides->drops && i < links->count; i++)
            is_done = drop(asides->prefixes, &links->items[i]);
        if (is_done)
            printf("Keys %s: %llu\n", asides->drops ? "dropped" : "set aside",
                   (unsigned long long)count);
        return is_done ? EXIT_DONE : EXIT_FAILED;
    }
    key_loader_close(loader);
    transfer_end(&progress);
    printf("Restored %llu of %llu keys.%s\n", (unsigned long long)progress.done,
           (unsigned long long)count,
           asides->overwrites ? "" : " A key that exists keeps its present value.");
    return transfer_exit_code(&progress, is_done) == EXIT_DONE ? EXIT_DONE : EXIT_FAILED;
}

int run_backup_set_aside(int argc, char **argv) {
    struct cluster_options options = {0};
    struct asides asides = {0};
    const struct option_row rows[] = {
        ACCESS_OPTIONS(&options.access, ""),
        option_flag("--restore", &asides.restores,
                    "write each of these keys again, unless it exists"),
        option_flag("--overwrite", &asides.overwrites, "with --restore: also if it exists"),
        option_flag("--drop", &asides.drops, "discard these values for good"),
        OPTIONS_END,
    };
    asides.prefixes = options_read("dunlin backup set-aside", USAGE, rows, argc, argv);
    if (asides.restores && asides.drops)
        return options_refuse("give either --restore or --drop");
    if (asides.overwrites && !asides.restores)
        return options_refuse("--overwrite needs --restore");
    cluster_options_settle(&options);
    struct member_links links;
    bool answers = DRIVE(member_links_open(tool, &links, &options.access)) &&
                   DRIVE(member_links_connect_all(tool, &links)) &&
                   cluster_clock_read(&asides.clock, &links);
    for (uint32_t i = 0; answers && i < links.count; i++)
        answers = fetch(&asides, &links.items[i]);
    int code = answers ? finish(&asides, &links) : EXIT_FAILED;
    for (uint32_t i = 0; i < asides.all.count; i++)
        freeReplyObject(asides.all.items[i].reply);
    LIST_DEINIT(&asides.all);
    member_links_close(&links);
    return code;
}
