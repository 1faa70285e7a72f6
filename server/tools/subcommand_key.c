/* dunlin get, put, del: one key, with its causal context in the open. */
#include "engine/base/quantity.h"
#include "engine/data/object/full_key.h"
#include "server/client/client.h"
#include "server/options/options.h"
#include "server/subcommand.h"
#include "server/tools/collection_json.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define EXIT_CODES "\nexit code: 0 done, 1 failed or no such key, 2 wrong usage\n"

static const char GET_HELP[] =
    "usage: dunlin get KEY [OPTIONS]\n"
    "\n"
    "Prints every sibling on a line of its own, and the context on standard error (or both with\n"
    "--json). Of a hash, it prints each field and its value with a tab between; of a set, each\n"
    "member.\n"
    "\n" OPTIONS_HERE EXIT_CODES "\n"
    "examples:\n"
    "  dunlin get cart:17\n"
    "  dunlin get cart:17 --json --r 1\n";

static const char PUT_HELP[] =
    "usage: dunlin put KEY VALUE [--context TOKEN] [--ttl DURATION] [OPTIONS]\n"
    "\n"
    "Writes one key. Without --context it reads the key first, and so supersedes all values that\n"
    "it has seen. With a context it supersedes what that context has seen, and what was written\n"
    "meanwhile stays as a sibling. A linearizable key has one value, which is replaced.\n"
    "\n" OPTIONS_HERE EXIT_CODES "\n"
    "examples:\n"
    "  dunlin put cart:17 apples\n"
    "  dunlin put session:4 alice --ttl 30m\n"
    "  dunlin put cart:17 pears --context \"$CONTEXT\"    # as `dunlin get` has printed it\n";

static const char DEL_HELP[] =
    "usage: dunlin del KEY [--context TOKEN] [OPTIONS]\n"
    "\n"
    "Deletes one key. Without --context it reads the key first, and so supersedes all values\n"
    "that it has seen. With a context it supersedes what that context has seen, and what was\n"
    "written meanwhile stays as a sibling.\n"
    "\n" OPTIONS_HERE EXIT_CODES "\n"
    "examples:\n"
    "  dunlin del cart:17\n";

enum { KEY_ARGUMENTS_MAX = 8 };

struct key_command {
    struct client_options client;
    const char *context, *quorum;
    char ttl_milliseconds[sizeof "18446744073709551615"]; /* empty: no expiry */
    bool json;
    uint64_t database;
    const char *key, *value;
};

static bool take_ttl(const struct option_value *value) {
    struct key_command *command = value->to;
    struct duration ttl, millisecond = duration_of_milliseconds(1);
    if (!quantity_parse_duration(bytes_of_text(value->text), &ttl) ||
        ttl.nanoseconds < millisecond.nanoseconds)
        return option_wants(value, "a duration of at least 1ms with its unit, such as 90s or 12h");
    snprintf(command->ttl_milliseconds, sizeof command->ttl_milliseconds, "%" PRIu64,
             ttl.nanoseconds / millisecond.nanoseconds);
    return true;
}

/* EXIT_DONE when the command should run. */
static int parse(struct key_command *command, const char *name, const char *help, int argc,
                 char **argv, int texts) {
    const char *quorum_help = "wait for N replicas instead of the keyspace's quorum";
    const struct option_row rows[] = {
        option_text("--address HOST:PORT", &command->client.address, ADDRESS_HELP),
        connect_options(),
        option_number("--database NUMBER", &command->database, 0, DATABASES_MAX - 1,
                      "the key's database (default 0)"),
        option_of("put del", option_text("--context TOKEN", &command->context,
                                                "what an earlier get, put or del has printed")),
        option_of("get", option_text("--r N", &command->quorum, quorum_help)),
        option_of("put del", option_text("--w N", &command->quorum, quorum_help)),
        option_of("put",
                  option_call("--ttl DURATION", take_ttl, command,
                              "the value expires after so long, such as 90s or 12h; else never")),
        option_flag("--json", &command->json, "one JSON object on standard output"),
        OPTIONS_END,
    };
    struct operands words = options_read(name, help, rows, argc, argv);
    if (words.count != texts)
        return options_refuse("%s takes %s", argv[0], texts == 2 ? "a key and a value" : "a key");
    command->key = words.items[0];
    command->value = texts == 2 ? words.items[1] : NULL;
    return EXIT_DONE;
}

static bool open_database(struct client *client, const struct key_command *command) {
    return (client_open(client, &command->client) &&
            client_enter_database(client, (unsigned)command->database)) ||
           client_complain(client);
}

static redisReply *ask(struct client *client, const char **words) {
    redisReply *reply = client_ask_words(client, words);
    if (reply == NULL)
        client_complain(client);
    return reply;
}

static redisReply *read_key(struct client *client, const struct key_command *command) {
    const char *texts[] = {"DGET", command->key, command->quorum != NULL ? "R" : NULL,
                           command->quorum, NULL};
    redisReply *reply = ask(client, texts);
    if (reply != NULL && (reply->type != REDIS_REPLY_ARRAY || reply->elements == 0)) {
        fputs("dunlin: the node's answer is not what DGET returns; is it a dunlin node?\n", stderr);
        freeReplyObject(reply);
        return NULL;
    }
    return reply;
}

static void print_collection(const struct collection *collection, struct bytes context, bool json) {
    if (json) {
        json_print(
            json_set_collection(JSON_OBJECT_OF({"context", json_of_bytes(context)}), collection));
        return;
    }
    for (uint32_t i = 0; i < collection->count; i++) {
        const struct collection_field *field = &collection->items[i];
        fwrite(field->name.data, 1, field->name.size, stdout);
        if (collection_has_values(collection)) {
            putchar('\t');
            fwrite(field->value.data, 1, field->value.size, stdout);
        }
        putchar('\n');
    }
    fprintf(stderr, "type %s\n", value_type_name(collection->type));
}

/* Beside siblings, which it can have only after its keyspace was changed, it is shown alone. */
static bool print_if_collection(const redisReply *reply, bool json) {
    struct collection collection = {0};
    bool is_found = false;
    for (size_t i = 1; i < reply->elements && !is_found; i++)
        is_found = reply_take_collection(reply->element[i], &collection);
    if (is_found)
        print_collection(&collection, reply_bytes(reply->element[0]), json);
    if (is_found && reply->elements > 2)
        fputs("dunlin: the key has other values beside this one: DGET shows all\n", stderr);
    LIST_DEINIT(&collection);
    return is_found;
}

static void print_siblings(const redisReply *reply, bool json) {
    const redisReply *context = reply->element[0];
    if (!json) {
        for (size_t i = 1; i < reply->elements; i++) {
            fwrite(reply->element[i]->str, 1, reply->element[i]->len, stdout);
            putchar('\n');
        }
        fprintf(stderr, "context %s\n", context->str);
        return;
    }
    json_t *object =
        JSON_OBJECT_OF({"context", json_of_bytes(bytes_of(context->str, context->len))});
    size_t count = reply->elements - 1;
    struct bytes *values = calloc(count + 1, sizeof *values);
    const struct bytes **pointers = calloc(count + 1, sizeof *pointers);
    CHECK(values != NULL && pointers != NULL);
    for (size_t i = 0; i < count; i++) {
        values[i] = bytes_of(reply->element[i + 1]->str, reply->element[i + 1]->len);
        pointers[i] = &values[i];
    }
    json_set_values(object, "values", pointers, count);
    json_print(object);
    free(values);
    free(pointers);
}

int subcommand_get(int argc, char **argv) {
    struct key_command command = {0};
    int code = parse(&command, "dunlin get", GET_HELP, argc, argv, 1);
    if (code != EXIT_DONE)
        return code;
    struct client client = {0};
    redisReply *reply = open_database(&client, &command) ? read_key(&client, &command) : NULL;
    code = EXIT_FAILED;
    if (reply != NULL) {
        code = reply->elements > 1 ? EXIT_DONE : EXIT_FAILED;
        if (code == EXIT_FAILED && !command.json)
            fprintf(stderr, "dunlin: no value under '%s'\n", command.key);
        else if (!print_if_collection(reply, command.json))
            print_siblings(reply, command.json);
        freeReplyObject(reply);
    }
    client_close(&client);
    return code;
}

/* A linearizable key has one value, and takes no context. */
static redisReply *replace_key(struct client *client, const struct key_command *command) {
    bool expires = command->ttl_milliseconds[0] != 0;
    const char *texts[] = {command->value != NULL ? "SET" : "DEL",
                           command->key,
                           command->value,
                           expires ? "PX" : NULL,
                           command->ttl_milliseconds,
                           NULL};
    return client_ask_words(client, texts);
}

static bool is_linearizable(const struct client *client) {
    return client_is_refused(client, "REFUSED") &&
           strstr(client->problem.sentence, "keyspace is linearizable") != NULL;
}

/* Writes or deletes under the given context, or under what a read finds. */
static redisReply *change_key(struct client *client, const struct key_command *command) {
    redisReply *seen = NULL;
    const char *context = command->context;
    if (context == NULL) {
        struct key_command as_configured = *command;
        as_configured.quorum = NULL;
        seen = read_key(client, &as_configured);
        if (seen == NULL)
            return NULL;
        context = seen->element[0]->str;
    }
    const char *texts[KEY_ARGUMENTS_MAX + 1] = {command->value != NULL ? "DSET" : "DDEL",
                                                command->key, context, command->value};
    int count = command->value != NULL ? 4 : 3;
    if (command->quorum != NULL) {
        texts[count++] = "W";
        texts[count++] = command->quorum;
    }
    if (command->ttl_milliseconds[0] != 0) {
        texts[count++] = "PX";
        texts[count++] = command->ttl_milliseconds;
    }
    redisReply *reply = client_ask_words(client, texts);
    if (reply == NULL && seen != NULL && command->quorum == NULL && is_linearizable(client))
        reply = replace_key(client, command);
    if (reply == NULL)
        client_complain(client);
    if (seen != NULL)
        freeReplyObject(seen);
    return reply;
}

static int run_change(const char *name, const char *help, int argc, char **argv, int texts) {
    struct key_command command = {0};
    int code = parse(&command, name, help, argc, argv, texts);
    if (code != EXIT_DONE)
        return code;
    struct client client = {0};
    redisReply *reply = open_database(&client, &command) ? change_key(&client, &command) : NULL;
    code = reply != NULL ? EXIT_DONE : EXIT_FAILED;
    if (reply != NULL) {
        size_t size = reply->type == REDIS_REPLY_STRING ? reply->len : 0;
        if (command.json)
            json_print(JSON_OBJECT_OF({"context", json_of_bytes(bytes_of(reply->str, size))}));
        else if (reply->type == REDIS_REPLY_STRING)
            fprintf(stderr, "context %s\n", reply->str);
        freeReplyObject(reply);
    }
    client_close(&client);
    return code;
}

int subcommand_put(int argc, char **argv) {
    return run_change("dunlin put", PUT_HELP, argc, argv, 2);
}

int subcommand_del(int argc, char **argv) {
    return run_change("dunlin del", DEL_HELP, argc, argv, 1);
}
