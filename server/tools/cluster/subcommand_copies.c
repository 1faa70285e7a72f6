/* dunlin copies: a key's replicas, and what each of them holds. */
#include "engine/base/list.h"
#include "engine/base/text.h"
#include "engine/data/object/full_key.h"
#include "engine/data/object/generation.h"
#include "server/client/cluster_options.h"
#include "server/client/socket_driver.h"
#include "server/options/options.h"
#include "server/procedures/view/cluster_view.h"
#include "server/subcommand.h"
#include "server/text/json_values.h"
#include "server/text/quoting.h"
#include "server/text/version_text.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

static const char USAGE[] =
    "usage: dunlin copies KEY [OPTIONS]\n"
    "\n"
    "Asks each replica of the key for its own copy, and shows its vector clock and its values.\n"
    "Unlike a read, this repairs nothing. [n1: 12, n2: 7] means that the copy knows n1's writes\n"
    "up to number 12, and n2's up to 7. A node numbers its writes of all keys in one sequence.\n"
    "\n" OPTIONS_HERE "\n"
    "exit code:\n"
    "  0  all replicas have the same\n"
    "  1  no node tells where the key lives\n"
    "  2  wrong usage\n"
    "  3  the copies differ, a replica does not answer, or a loss of data may affect the key\n"
    "\n"
    "examples:\n"
    "  dunlin copies cart:17\n"
    "  dunlin copies cart:17 --address 10.0.0.2:7000 --json\n";

enum { EXIT_DIFFERS = 3, BYTES_SHOWN = 60 };

struct actor_name {
    uint64_t actor;
    const char *name;
};

struct inquiry {
    const char *key;
    uint64_t database;
    struct cluster_view view;
    LIST_OF(struct actor_name) actors; /* the running ones, then the former ones */
    uint32_t running;
    struct arena names;
    struct buffer text; /* the answer for people */
    uint32_t answered, silent;
    uint64_t digest; /* of the last copy */
    bool differs, may_be_lost;
    bool is_near_loss; /* The key's partition has a loss in its keyspace. */
};

/* Null after a problem. */
static redisReply *ask(const struct inquiry *inquiry, uint32_t node, struct client_problem *why) {
    const struct cluster_view *view = &inquiry->view;
    if (node == view->node_count || !view->nodes[node].answers ||
        view->nodes[node].state == STATE_OTHER_CLUSTER) {
        (void)snprintf(why->sentence, sizeof why->sentence, "%s",
                       node == view->node_count ? "it has just joined" : view->nodes[node].problem);
        return NULL;
    }
    struct client client = {0};
    struct client_options options = {.address = view->nodes[node].address,
                                     .answer_seconds = ANSWER_SECONDS};
    bool is_open = client_open(&client, &options) &&
                   client_enter_database(&client, (unsigned)inquiry->database);
    redisReply *reply = is_open ? client_ask(&client, "DLOCAL %s OBJECT", inquiry->key) : NULL;
    *why = client.problem;
    client_close(&client);
    if (reply != NULL && map_field(reply, "nodes") != NULL && map_field(reply, "object") != NULL)
        return reply;
    if (reply != NULL || strstr(why->sentence, "wrong number of arguments") != NULL)
        *why = (struct client_problem){.sentence = "its program is too old to show a clock"};
    freeReplyObject(reply);
    return NULL;
}

static void learn_actors(struct inquiry *inquiry) {
    const struct cluster_view *view = &inquiry->view;
    for (uint32_t i = 0; i < view->node_count; i++) {
        const char *actor = view->answers[i].info.actor.text;
        if (view->nodes[i].answers && actor != NULL)
            *LIST_ADD(&inquiry->actors) =
                (struct actor_name){strtoull(actor, NULL, 16), view->nodes[i].name};
    }
    inquiry->running = inquiry->actors.count;
}

/* A node takes a new actor at each start, and nothing records whose the former ones were. */
static const char *name_of(struct inquiry *inquiry, uint64_t actor) {
    enum { SIZE = sizeof "~4294967295" };
    for (uint32_t i = 0; i < inquiry->actors.count; i++) {
        if (inquiry->actors.items[i].actor == actor)
            return inquiry->actors.items[i].name;
    }
    char *name = arena_allocate(&inquiry->names, SIZE);
    (void)snprintf(name, SIZE, "~%u", inquiry->actors.count - inquiry->running + 1);
    *LIST_ADD(&inquiry->actors) = (struct actor_name){actor, name};
    return name;
}

static void append_time(struct buffer *to, const char *before, uint64_t milliseconds) {
    time_t seconds = (time_t)(milliseconds / 1000);
    struct tm parts;
    char text[64];
    if (gmtime_r(&seconds, &parts) != NULL && strftime(text, sizeof text, "%F %T UTC", &parts) > 0)
        append_format(to, "%s%s", before, text);
}

static json_t *json_of_rest(const struct buffer *text, size_t from) {
    return json_of_bytes(bytes_of(text->data + from, text->size - from));
}

/* This and the following functions append to the text, and return the same as JSON. */
static json_t *tell_sibling(struct inquiry *inquiry, const struct sibling *sibling) {
    struct buffer *text = &inquiry->text;
    const char *writer = name_of(inquiry, sibling->dot.actor);
    uint64_t written = sibling->at.value >> TIMESTAMP_LOGICAL_BITS;
    uint64_t deadline = sibling_deadline(sibling);
    text_append(text, "    ");
    size_t from = text->size;
    append_sibling(text, sibling, BYTES_SHOWN);
    json_t *summary = json_of_rest(text, from);
    append_format(text, "  write %s: %" PRIu64, writer, sibling->dot.counter);
    append_time(text, ", at ", written);
    if (deadline != DEADLINE_NONE)
        append_time(text, ", expires at ", deadline);
    text_append(text, "\n");
    return JSON_OBJECT_OF({"summary", summary}, {"writer", json_of_text(writer)},
                          {"counter", json_of_count(sibling->dot.counter)},
                          {"tombstone", json_boolean(sibling->flags & SIBLING_TOMBSTONE)},
                          {"written_ms", json_of_count(written)},
                          {"expires_ms", json_of_known(deadline != DEADLINE_NONE, deadline)});
}

static json_t *tell_object(struct inquiry *inquiry, const struct object *object, bool is_in_sync) {
    const char *names[VECTOR_ENTRIES_MAX];
    for (uint32_t i = 0; i < object->vector.count; i++)
        names[i] = name_of(inquiry, object->vector.dots[i].actor);
    size_t from = inquiry->text.size;
    append_clock(&inquiry->text, &object->vector, names);
    json_t *clock = json_of_rest(&inquiry->text, from), *siblings = json_array();
    append_format(&inquiry->text, "%s\n%s", is_in_sync ? "" : "  (not in sync: it awaits repair)",
                  object->sibling_count == 0 ? "    nothing\n" : "");
    for (uint32_t i = 0; i < object->sibling_count; i++)
        json_add(siblings, tell_sibling(inquiry, &object->siblings[i]));
    uint64_t digest = object_digest(object, bytes_of_text(inquiry->key));
    inquiry->differs |= inquiry->answered++ > 0 && digest != inquiry->digest;
    inquiry->digest = digest;
    return JSON_OBJECT_OF({"clock", clock}, {"in_sync", json_boolean(is_in_sync)},
                          {"siblings", siblings});
}

static json_t *tell_replica(struct inquiry *inquiry, const char *name, const char *role) {
    struct client_problem why;
    struct object object;
    redisReply *reply = ask(inquiry, cluster_view_find(&inquiry->view, name), &why);
    struct bytes stored =
        reply != NULL ? reply_bytes(map_field(reply, "object")) : (struct bytes){0};
    json_t *told;
    object_clear(&object);
    append_format(&inquiry->text, "%s  %s  ", name, role);
    if (reply != NULL && (stored.size == 0 || object_decode(stored, &object))) {
        told = tell_object(inquiry, &object, map_number(reply, "in_sync") != 0);
    } else {
        const char *problem = reply == NULL ? why.sentence : "this program cannot read its copy";
        append_format(&inquiry->text, "unknown: %s\n", problem);
        told = JSON_OBJECT_OF({"problem", json_of_text(problem)});
        inquiry->silent++;
    }
    bool says = reply != NULL && map_field(reply, "may_be_lost") != NULL;
    inquiry->may_be_lost |= says ? map_number(reply, "may_be_lost") != 0 : inquiry->is_near_loss;
    freeReplyObject(reply);
    return json_extend(told,
                       JSON_FIELDS({"node", json_of_text(name)}, {"role", json_of_text(role)}));
}

static json_t *tell_former_actors(struct inquiry *inquiry) {
    json_t *started = json_object();
    for (uint32_t i = inquiry->running; i < inquiry->actors.count; i++) {
        const struct actor_name *former = &inquiry->actors.items[i];
        uint64_t birth = actor_birth(former->actor).value >> TIMESTAMP_LOGICAL_BITS;
        text_append(&inquiry->text, former->name);
        append_time(&inquiry->text, " is a node that started at ", birth);
        text_append(&inquiry->text, ", and is down or has a new identity since.\n");
        json_set(started, former->name, json_of_count(birth));
    }
    return started;
}

/* Returns whether the cluster reports any loss. */
static bool find_loss(struct inquiry *inquiry, const redisReply *place) {
    const struct cluster_view *view = &inquiry->view;
    uint64_t partition = map_number(place, "partition");
    bool has_any = false;
    for (uint32_t i = 0; partition < view->partition_count && i < view->keyspace_count; i++) {
        const struct keyspace_config *keyspace = &view->keyspaces[i].config;
        has_any |= view->keyspaces[i].lost_partitions > 0;
        inquiry->is_near_loss |=
            bytes_equal(keyspace->name, bytes_of_text(map_text(place, "keyspace"))) &&
            verdict_is_lost(&view->copies, keyspace_scope(keyspace), (uint32_t)partition);
    }
    return has_any;
}

static json_t *tell_key(struct inquiry *inquiry, const redisReply *place) {
    struct buffer *text = &inquiry->text;
    const redisReply *nodes = map_field(place, "nodes");
    json_t *replicas = json_array(), *fallbacks = json_array();
    bool has_loss = find_loss(inquiry, place);
    full_key_describe((struct key_name){bytes_of_text(inquiry->key), (uint8_t)inquiry->database},
                      BYTES_SHOWN, text);
    append_format(text, " is in partition %" PRIu64 " of keyspace %s.\n\n",
                  map_number(place, "partition"), map_text(place, "keyspace"));
    for (size_t i = 0; i < nodes->elements; i++) {
        const char *name = map_text(nodes->element[i], "name");
        const char *role = map_text(nodes->element[i], "role");
        if (strcmp(role, "fallback") != 0) {
            json_add(replicas, tell_replica(inquiry, name, role));
        } else if (json_array_size(fallbacks) < json_array_size(replicas)) {
            append_format(text, "%s  fallback\n", name);
            json_add(fallbacks, json_of_text(name));
        }
    }
    text_append(text, "\n");
    json_t *started = tell_former_actors(inquiry);
    append_format(text, "%u of %u replicas answered%s.\n", inquiry->answered,
                  inquiry->answered + inquiry->silent,
                  inquiry->answered < 2 ? ""
                  : inquiry->differs    ? ", and their copies differ"
                                        : ", and they agree");
    if (inquiry->may_be_lost)
        text_append(text,
                    "This key may be affected by the loss that `dunlin cluster status` reports.\n");
    else if (has_loss && inquiry->silent == 0)
        text_append(text, "This key is not affected by the reported loss.\n");
    return JSON_OBJECT_OF({"keyspace", json_of_text(map_text(place, "keyspace"))},
                          {"partition", json_of_count(map_number(place, "partition"))},
                          {"differ", json_boolean(inquiry->differs)},
                          {"may_be_lost", json_boolean(inquiry->may_be_lost)},
                          {"replicas", replicas}, {"fallbacks", fallbacks},
                          {"former_writers_started_ms", started});
}

static int show(struct inquiry *inquiry, bool as_json) {
    const struct cluster_view *view = &inquiry->view;
    struct client_problem why = {.sentence = "it does not answer"};
    const char *asked = view->seed;
    redisReply *place = NULL;
    for (uint32_t i = 0; place == NULL && i < view->node_count; i++) {
        if (!view->nodes[i].answers || !view->nodes[i].agrees)
            continue;
        place = ask(inquiry, i, &why);
        asked = view->nodes[i].name;
    }
    if (place == NULL) {
        (void)fprintf(stderr, "dunlin: %s: %s\n", asked, why.sentence);
        return EXIT_FAILED;
    }
    learn_actors(inquiry);
    json_t *told = tell_key(inquiry, place);
    if (as_json) {
        json_print(told);
    } else {
        (void)fwrite(inquiry->text.data, 1, inquiry->text.size, stdout);
        json_decref(told);
    }
    freeReplyObject(place);
    return inquiry->differs || inquiry->may_be_lost || inquiry->silent > 0 ? EXIT_DIFFERS
                                                                           : EXIT_DONE;
}

int subcommand_copies(int argc, char **argv) {
    struct cluster_options options = {0};
    struct inquiry inquiry = {0};
    const struct option_row rows[] = {
        ACCESS_OPTIONS(&options.access,
                       "; may be given several times: the first that answers is taken"),
        option_number("--database NUMBER", &inquiry.database, 0, DATABASES_MAX - 1,
                      "the key's database (default 0)"),
        option_flag("--json", &options.json, "one JSON object on standard output"),
        OPTIONS_END,
    };
    struct operands keys = options_read("dunlin copies", USAGE, rows, argc, argv);
    if (keys.count != 1)
        return options_refuse("copies takes one key");
    inquiry.key = keys.items[0];
    cluster_options_settle(&options);
    DRIVE_VOID(
        cluster_view_take(tool, &inquiry.view, options.access.addresses, options.access.count));
    int code = EXIT_FAILED;
    if (inquiry.view.state == CLUSTER_UNREACHABLE)
        (void)fprintf(stderr, "dunlin: %s\n", inquiry.view.problem);
    else
        code = show(&inquiry, options.json);
    cluster_view_free(&inquiry.view);
    LIST_DEINIT(&inquiry.actors);
    arena_deinit(&inquiry.names);
    buffer_deinit(&inquiry.text);
    return code;
}
