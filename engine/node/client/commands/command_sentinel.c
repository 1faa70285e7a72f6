/* SENTINEL and ROLE: the questions by which a client finds its node (sentinel.h).
 *
 * No replicas are listed. Predis and redis-rb would check that ROLE calls them so, and every node
 * that serves must call itself a master.
 */
#include "engine/base/hash.h"
#include "engine/node/client/commands/command_internal.h"
#include "engine/node/client/failover/master_names.h"
#include "engine/node/client/failover/sentinel.h"

/* Some clients connect to every Sentinel that they hear of. */
enum { SENTINELS_LISTED_MAX = 16, INSTANCE_FIELDS = 5, MILLISECOND_NANOSECONDS = 1000000 };

/* A lone node that listens on a wildcard knows its host only for clients on its own machine. */
static struct endpoint endpoint_of(const struct session *session, uint32_t member) {
    struct endpoint endpoint =
        member_address_split(member_client_address(node_member(session->node, member)));
    struct bytes client = member_address_split(buffer_bytes(&session->remote)).host;
    if (endpoint.host.size == 0 && (bytes_start_with(client, bytes_of_text("127.")) ||
                                    bytes_equal(client, bytes_of_text("::1"))))
        endpoint.host = client;
    return endpoint;
}

static void put_id(struct session *session, uint32_t member, struct buffer *out) {
    buffer_clear(&session->scratch);
    resp_append_node_id(&session->scratch, hash64(node_member(session->node, member)->name));
    resp_put_bulk(out, buffer_bytes(&session->scratch));
}

/* Predis reads these fields by their positions. */
static void put_instance(struct session *session, uint32_t member, struct bytes name,
                         const char *flags, struct buffer *out) {
    struct endpoint endpoint = endpoint_of(session, member);
    resp_put_text(out, "name");
    resp_put_bulk(out, name);
    resp_put_text(out, "ip");
    resp_put_bulk(out, endpoint.host);
    resp_put_text(out, "port");
    resp_put_number_text(out, endpoint.port);
    resp_put_text(out, "runid");
    put_id(session, member, out);
    resp_put_text(out, "flags");
    resp_put_text(out, flags);
}

static void put_master(struct session *session, uint32_t master, struct bytes name,
                       struct buffer *out) {
    const struct {
        const char *name;
        uint64_t value;
    } numbers[] = {
        {"down-after-milliseconds",
         sentinel_down_after(session->config).nanoseconds / MILLISECOND_NANOSECONDS},
        {"config-epoch", 0},
        {"num-slaves", 0},
        {"num-other-sentinels", members_count(session->node) - 1},
        {"quorum", 1},
    };
    size_t count = sizeof numbers / sizeof numbers[0];
    resp_put_map(out, session->protocol, INSTANCE_FIELDS + 1 + count);
    put_instance(session, master, name, "master", out);
    resp_put_text(out, "role-reported");
    resp_put_text(out, "master");
    for (size_t i = 0; i < count; i++) {
        resp_put_text(out, numbers[i].name);
        resp_put_number_text(out, numbers[i].value);
    }
}

/* --- subcommands ------------------------------------------------------------------------------ */

static void answer_address(struct session *session, uint32_t master, struct buffer *out) {
    struct endpoint endpoint = endpoint_of(session, master);
    resp_put_array(out, 2);
    resp_put_bulk(out, endpoint.host);
    resp_put_number_text(out, endpoint.port);
}

static void answer_master(struct session *session, uint32_t master, struct buffer *out) {
    put_master(session, master, buffer_bytes(&session->sentinel.master_name), out);
}

static void answer_masters(struct session *session, uint32_t master, struct buffer *out) {
    struct master_names names = {0};
    master_names_add_configured(&names, session->config);
    resp_put_array(out, names.count);
    for (uint32_t i = 0; i < names.count; i++)
        put_master(session, master, buffer_bytes(&names.items[i]), out);
    master_names_deinit(&names);
}

static void answer_replicas(struct session *session, uint32_t master, struct buffer *out) {
    (void)session, (void)master;
    resp_put_array(out, 0);
}

/* Libraries ask any Sentinel that they have heard of, and a distant one names a distant master. So
 * those are listed only if this node is alone in its data centre. Old releases of go-redis dial the
 * field `name`. */
static void answer_sentinels(struct session *session, uint32_t master, struct buffer *out) {
    (void)master;
    struct node *node = session->node;
    struct bytes centre = node_member(node, node_self(node))->datacentre;
    uint32_t listed[SENTINELS_LISTED_MAX], count = 0;
    for (int is_near = 1; is_near >= 0 && count == 0; is_near--) {
        for (uint32_t i = 0; members_next(node, &i) && count < SENTINELS_LISTED_MAX; i++) {
            const struct member_config *member = node_member(node, i);
            if (i != node_self(node) && member_client_address(member).size > 0 &&
                bytes_equal(member->datacentre, centre) == is_near)
                listed[count++] = i;
        }
    }
    resp_put_array(out, count);
    for (uint32_t i = 0; i < count; i++) {
        resp_put_map(out, session->protocol, INSTANCE_FIELDS);
        put_instance(session, listed[i], member_client_address(node_member(node, listed[i])),
                     sentinel_is_up(node, listed[i]) ? "sentinel" : "s_down,sentinel", out);
    }
}

static void answer_quorum(struct session *session, uint32_t master, struct buffer *out) {
    if (sentinel_is_up(session->node, master))
        resp_put_status(out, "OK this node can name a node that is ready");
    else
        resp_put_error(out, "NOQUORUM this node reaches no node that is ready");
}

static void answer_id(struct session *session, uint32_t master, struct buffer *out) {
    (void)master;
    put_id(session, node_self(session->node), out);
}

static const struct subcommand {
    const char *name;
    bool takes_name;
    void (*answer)(struct session *session, uint32_t master, struct buffer *out);
} SUBCOMMANDS[] = {
    {"GET-MASTER-ADDR-BY-NAME", true, answer_address},
    {"MASTER", true, answer_master},
    {"MASTERS", false, answer_masters},
    {"REPLICAS", true, answer_replicas},
    {"SLAVES", true, answer_replicas},
    {"SENTINELS", true, answer_sentinels},
    {"CKQUORUM", true, answer_quorum},
    {"MYID", false, answer_id},
    /* Valkey's words */
    {"GET-PRIMARY-ADDR-BY-NAME", true, answer_address},
    {"PRIMARY", true, answer_master},
    {"PRIMARIES", false, answer_masters},
};

static void answer(struct session *session, const struct subcommand *subcommand, struct bytes name,
                   struct buffer *out) {
    if (name.size > MASTER_NAME_BYTES_MAX) {
        command_put_too_large(out, "master's name", MASTER_NAME_BYTES_MAX);
        return;
    }
    buffer_clear(&session->sentinel.master_name);
    buffer_append(&session->sentinel.master_name, name);
    uint32_t master = sentinel_master(session, name);
    if (endpoint_of(session, master).host.size == 0)
        resp_put_error(out, "ERR this node does not know its own address: set `advertise`");
    else
        subcommand->answer(session, master, out);
}

void command_sentinel(struct session *session, const struct call *call, struct buffer *out) {
    for (size_t i = 0; i < sizeof SUBCOMMANDS / sizeof SUBCOMMANDS[0]; i++) {
        const struct subcommand *one = &SUBCOMMANDS[i];
        if (command_word_is(call->words[1], one->name) && call->count == 2U + one->takes_name) {
            answer(session, one, one->takes_name ? call->words[2] : (struct bytes){0}, out);
            return;
        }
    }
    command_put_unknown_subcommand(out, call);
}

/* As a replica of Redis that has lost its master. */
static void put_replica_role(struct endpoint master, struct buffer *out) {
    resp_put_array(out, 5);
    resp_put_text(out, "slave");
    resp_put_bulk(out, master.host);
    resp_put_integer(out, (int64_t)master.port);
    resp_put_text(out, "connect");
    resp_put_integer(out, -1);
}

void command_role(struct session *session, const struct call *call, struct buffer *out) {
    (void)call;
    uint32_t master = sentinel_role(session);
    if (master != node_self(session->node)) {
        put_replica_role(endpoint_of(session, master), out);
        return;
    }
    resp_put_array(out, 3);
    resp_put_text(out, "master");
    resp_put_integer(out, 0);
    resp_put_array(out, 0);
}
