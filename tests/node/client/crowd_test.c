/* A crowd of clients on nodes with little memory: some pipeline every command, some take no
 * replies, some send large requests and never finish them. After every step of a node, all that it
 * holds for links and requests is within its budget; and every client that behaves gets all its
 * answers, and they are right. */
#include "engine/base/prng.h"
#include "engine/base/text.h"
#include "engine/node/client/session/session.h"
#include "engine/node/coordinator/coordinator.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"
#include "tests/node/support/whole/little_memory.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
/* cmocka wants these before it. */
#include <cmocka.h>

enum {
    BEHAVED = 12,
    DEAF = 6,
    SLOW = 40,
    CLIENTS = BEHAVED + DEAF + SLOW,
    COMMANDS = 300, /* of each client that behaves */
    KEYS = 4,       /* of its own */
    TICKS_MAX = 60000,
};

enum manner { BEHAVES, TAKES_NOTHING, NEVER_FINISHES };

struct client {
    enum manner manner;
    struct link_id link;
    struct prng prng;
    char name[8];
    size_t values[KEYS]; /* size + 1 of what each key has; 0: nothing */
    uint32_t commands;
    struct buffer says, expects;
    size_t said, heard;
    bool is_wrong;
};

struct crowd {
    struct small_cluster *cluster;
    struct client clients[CLIENTS];
    uint64_t most;
};

/* --- what a node holds, by looking at each buffer that clients and peers can fill ------------- */

static uint64_t held_by_session(const struct session *session) {
    uint64_t held = session->input.capacity + session->scratch.capacity;
    if (session->output_unsent > BUDGET_SEND_TOLD)
        held += session->output_unsent;
    for (uint32_t i = 0; i < session->queue.capacity; i++) {
        const struct reply_slot *slot = &session->queue.slots[i];
        held += slot->reply.capacity + slot->key.capacity;
        if (slot->gather != NULL)
            held += slot->gather->values.capacity + slot->gather->rest.capacity;
    }
    return held;
}

static uint64_t held_truly(struct node *node) {
    uint64_t held = 0;
    for (size_t i = 0; link_at(node, i) != NULL; i++) {
        const struct node_link *link = link_at(node, i);
        held += link->input.capacity + link->output.capacity;
        if (link->role == LINK_PEER && link->queued > BUDGET_SEND_TOLD)
            held += link->queued;
        if (link->session != NULL)
            held += held_by_session(link->session);
    }
    for (uint32_t i = 0; i < request_capacity(node); i++) {
        const struct request *request = request_at(node, i);
        if (request != NULL)
            held += request->key.capacity + request->value.capacity + request->object.capacity;
    }
    for (uint32_t i = 0; i < node->replica->jobs.count; i++)
        held += node->replica->jobs.items[i]->object.capacity;
    return held;
}

static void look(void *context, struct node *node) {
    struct crowd *crowd = context;
    uint64_t held = held_truly(node);
    if (held > crowd->most)
        crowd->most = held;
    assert_in_range(held, 0, MEMORY);
    assert_in_range(budget_used(&node->budget), 0, MEMORY);
}

/* --- commands whose answer is known ----------------------------------------------------------- */

static void say_word(struct client *client, struct bytes word) {
    resp_put_bulk(&client->says, word);
}

static void say_text(struct client *client, const char *word) {
    say_word(client, bytes_of_text(word));
}

static void say_key(struct client *client, uint32_t key) {
    char text[16];
    (void)snprintf(text, sizeof text, "%s:%u", client->name, key);
    say_text(client, text);
}

/* A value of this size; each client and size has its own bytes. */
static struct bytes value_of(const struct client *client, size_t size) {
    static uint8_t bytes[VALUE_MAX];
    memset(bytes, 'a' + (int)((size + client->link.value) % 26), size);
    return bytes_of(bytes, size);
}

static void expects_value(struct client *client, uint32_t key) {
    if (client->values[key] == 0)
        resp_put_null(&client->expects, RESP_2);
    else
        resp_put_bulk(&client->expects, value_of(client, client->values[key] - 1));
}

static size_t random_size(struct prng *prng) {
    return prng_chance(prng, 1, 5) ? prng_below(prng, VALUE_MAX) : prng_below(prng, 200);
}

static void say_set(struct client *client, uint32_t key) {
    size_t size = random_size(&client->prng);
    resp_put_array(&client->says, 3);
    say_text(client, "SET");
    say_key(client, key);
    say_word(client, value_of(client, size));
    client->values[key] = size + 1;
    resp_put_status(&client->expects, "OK");
}

static void say_about_key(struct client *client, const char *name, uint32_t key) {
    resp_put_array(&client->says, 2);
    say_text(client, name);
    say_key(client, key);
}

static void say_mget(struct client *client) {
    resp_put_array(&client->says, 1 + KEYS);
    say_text(client, "MGET");
    resp_put_array(&client->expects, KEYS);
    for (uint32_t i = 0; i < KEYS; i++) {
        say_key(client, i);
        expects_value(client, i);
    }
}

/* What has no key: some wait for everything before them, some are refused, some belong together. */
static void say_other(struct client *client) {
    static const struct {
        const char *says, *expects;
    } OTHERS[] = {
        {"PING\r\n", "+PONG\r\n"},
        {"ECHO \"a b\"\r\n", "$3\r\na b\r\n"},
        {"SELECT 0\r\n", "+OK\r\n"},
        {"CLIENT SETNAME me\r\nCLIENT GETNAME\r\n", "+OK\r\n$2\r\nme\r\n"},
        {"CLIENT REPLY SKIP\r\nPING\r\n", ""},
        {"WAIT x 1\r\n", "-ERR value is not an integer or out of range\r\n"},
        {"UNWATCH\r\n", "+OK\r\n"},
        {"DISCARD\r\n", "-ERR DISCARD without MULTI\r\n"},
        {"CONFIG GET save\r\n", "*2\r\n$4\r\nsave\r\n$0\r\n\r\n"},
        {"SELECT x\r\nSELECT 0\r\n", "-ERR value is not an integer or out of range\r\n+OK\r\n"},
        {"CLUSTER KEYSLOT foo\r\n", ":12182\r\n"},
        {"GET a b\r\n", "-ERR wrong number of arguments for 'get' command\r\n"},
        {"\r\n", ""},
    };
    uint32_t which = prng_below(&client->prng, sizeof OTHERS / sizeof OTHERS[0]);
    text_append(&client->says, OTHERS[which].says);
    text_append(&client->expects, OTHERS[which].expects);
}

static void say_something(struct client *client) {
    uint32_t key = prng_below(&client->prng, KEYS);
    size_t *value = &client->values[key];
    switch (prng_below(&client->prng, 8)) {
    case 0:
    case 1:
        say_set(client, key);
        break;
    case 2:
    case 3:
        say_about_key(client, "GET", key);
        expects_value(client, key);
        break;
    case 4:
        say_about_key(client, "STRLEN", key);
        resp_put_integer(&client->expects, *value == 0 ? 0 : (int64_t)*value - 1);
        break;
    case 5:
        say_about_key(client, "DEL", key);
        resp_put_integer(&client->expects, *value != 0);
        *value = 0;
        break;
    case 6:
        say_mget(client);
        break;
    default:
        say_other(client);
        break;
    }
    client->commands++;
}

/* --- clients ---------------------------------------------------------------------------------- */

static bool hear(void *context, struct link_id link, struct bytes bytes) {
    struct crowd *crowd = context;
    struct client *client = crowd->clients;
    while (client->link.value != link.value)
        client++;
    if (client->manner != BEHAVES)
        return false;
    size_t left = client->expects.size - client->heard;
    client->is_wrong = client->is_wrong || bytes.size > left ||
                       memcmp(client->expects.data + client->heard, bytes.data, bytes.size) != 0;
    if (client->is_wrong)
        fail_msg("client %s heard \"%.*s\"", client->name, bytes.size < 80 ? (int)bytes.size : 80,
                 (const char *)bytes.data);
    client->heard += bytes.size;
    return true;
}

/* Gives as many bytes as the node wants, like a host that can hold a link back. */
static void send(struct crowd *crowd, struct client *client, size_t most) {
    uint64_t wanted = node_wants_bytes(small_cluster_node(crowd->cluster, 0), client->link);
    size_t size = client->says.size - client->said;
    if (size > most)
        size = most;
    if (size > wanted)
        size = (size_t)wanted;
    if (size == 0 || !small_cluster_is_open(crowd->cluster, 0, client->link))
        return;
    small_cluster_send_raw(crowd->cluster, 0, client->link,
                           bytes_slice(buffer_bytes(&client->says), client->said, size));
    client->said += size;
}

static void act(struct crowd *crowd, struct client *client) {
    switch (client->manner) {
    case BEHAVES:
        if (client->commands < COMMANDS && client->says.size - client->said < 100000)
            say_something(client);
        send(crowd, client, 1 + prng_below(&client->prng, 100000));
        break;
    case TAKES_NOTHING:
        send(crowd, client, 10000);
        break;
    case NEVER_FINISHES:
        send(crowd, client, 1 + prng_below(&client->prng, 30));
        break;
    }
}

static void begin(struct crowd *crowd, uint32_t index) {
    struct client *client = &crowd->clients[index];
    client->manner = index < BEHAVED          ? BEHAVES
                     : index < BEHAVED + DEAF ? TAKES_NOTHING
                                              : NEVER_FINISHES;
    prng_init(&client->prng, 1, index);
    (void)snprintf(client->name, sizeof client->name, "c%u", index);
    client->link = small_cluster_open(crowd->cluster, 0, LINK_CLIENT);
    for (uint32_t i = 0; client->manner == TAKES_NOTHING && i < 1000; i++) {
        char line[32];
        (void)snprintf(line, sizeof line, "GET big:%u\r\n", i % BIG_KEYS);
        text_append(&client->says, line);
    }
    if (client->manner != NEVER_FINISHES)
        return;
    text_append(&client->says, "*3\r\n$3\r\nSET\r\n$4\r\nslow\r\n$200000\r\n");
    buffer_append(&client->says, value_of(client, VALUE_MAX - 1));
}

static bool all_are_answered(const struct crowd *crowd) {
    for (uint32_t i = 0; i < BEHAVED; i++) {
        const struct client *client = &crowd->clients[i];
        if (client->commands < COMMANDS || client->heard < client->expects.size)
            return false;
    }
    return true;
}

/* With `stalls`, one replica hears nothing any more, and no node has noticed yet. */
static void everybody_who_behaves_is_answered(uint32_t nodes, uint8_t r, uint8_t w, bool stalls) {
    struct small_cluster_options options = {.nodes = nodes,
                                            .n = 3,
                                            .r = r,
                                            .w = w,
                                            .sloppy = true,
                                            .configure = little_memory_configure};
    struct crowd *crowd = calloc(1, sizeof *crowd);
    assert_non_null(crowd);
    crowd->cluster = small_cluster_create(&options);
    small_cluster_start_all(crowd->cluster);
    little_memory_fill(crowd->cluster);
    small_cluster_listen(crowd->cluster, hear, crowd);
    small_cluster_watch(crowd->cluster, look, crowd);
    for (uint32_t i = 0; i < CLIENTS; i++)
        begin(crowd, i);
    if (stalls)
        small_cluster_stall(crowd->cluster, 0, 2, true);
    uint32_t tick = 0;
    for (; tick < TICKS_MAX && !all_are_answered(crowd); tick++) {
        for (uint32_t i = 0; i < CLIENTS; i++)
            act(crowd, &crowd->clients[i]);
        small_cluster_run(crowd->cluster, duration_of_milliseconds(1));
    }
    assert_true(all_are_answered(crowd));
    small_cluster_run(crowd->cluster, duration_of_seconds(60));
    for (uint32_t i = 0; i < CLIENTS; i++) {
        struct client *client = &crowd->clients[i];
        bool is_open = small_cluster_is_open(crowd->cluster, 0, client->link);
        if (client->manner != NEVER_FINISHES)
            assert_true(is_open == (client->manner == BEHAVES));
        buffer_deinit(&client->says);
        buffer_deinit(&client->expects);
    }
    printf("%u ticks, at most %llu bytes\n", tick, (unsigned long long)crowd->most);
    small_cluster_destroy(crowd->cluster);
    free(crowd);
}

/* --- large answers between nodes -------------------------------------------------------------- */

static void a_crowd_on_one_node(void **state) {
    (void)state;
    everybody_who_behaves_is_answered(1, 1, 1, false);
}

static void a_crowd_on_a_cluster(void **state) {
    (void)state;
    everybody_who_behaves_is_answered(3, 2, 2, false);
}

static void a_crowd_while_a_replica_stands_still(void **state) {
    (void)state;
    everybody_who_behaves_is_answered(3, 2, 2, true);
}

/* TIER push */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_crowd_on_one_node),
        cmocka_unit_test(a_crowd_on_a_cluster),
        cmocka_unit_test(a_crowd_while_a_replica_stands_still),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
