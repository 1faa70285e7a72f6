#include "engine/node/client/commands/command_internal.h"

enum { REASON_BYTES_MAX = 256, SHOWN_WORD_BYTES = 128 };

static const char *begin_of_failure(enum operation_status status, bool writes) {
    switch (status) {
    case OPERATION_REFUSED:
        return writes ? "REFUSED nothing was written" : "REFUSED nothing was read";
    case OPERATION_UNAVAILABLE:
        return writes ? "UNAVAILABLE nothing was written, too few replicas can be reached"
                      : "UNAVAILABLE too few replicas can be reached";
    case OPERATION_IN_DOUBT:
        return writes ? "INDOUBT the write may or may not have happened"
                      : "UNAVAILABLE too few replicas answered in time";
    case OPERATION_BUSY:
        return writes ? "BUSY nothing was written, ask again later" : "BUSY ask again later";
    case OPERATION_FULL:
        return "FULL nothing was written, no space is left on the disk";
    case OPERATION_FAILED:
        return "ERR the store of this node has failed";
    case OPERATION_OK:
    case OPERATION_LARGE:
    case OPERATION_STATUSES:
        break;
    }
    CHECK_UNREACHABLE("only a failure has an error");
}

void command_put_failure(struct buffer *out, enum operation_status status, const char *reason,
                         bool writes) {
    if (operation_is_uncounted(reason)) {
        resp_put_error(out, "INDOUBT " DELETE_UNCOUNTED);
        return;
    }
    resp_open_error(out, begin_of_failure(status, writes));
    if (reason != NULL && reason[0] != 0) {
        text_append(out, ": ");
        resp_append_clean(out, bytes_of_text(reason), REASON_BYTES_MAX);
    }
    resp_close_error(out);
}

void command_put_ok(struct session *session, const struct call *call,
                    const struct operation_result *result, struct buffer *out) {
    (void)session, (void)call, (void)result;
    resp_put_status(out, "OK");
}

void command_put_arity_error(struct buffer *out, const struct call *call) {
    command_put_wrong_count(out, bytes_of_text(call->command->name));
}

/* Libraries probe for options of a connection with CLIENT, and go on only after -ERR. */
static bool is_missing_subcommand(const struct call *call) {
    static const char *const OF_CLIENT[] = {"PAUSE", "UNPAUSE", "UNBLOCK"};
    uint32_t place = call->command->place;
    for (size_t i = 0; place == PLACE_OF_CLIENT && i < sizeof OF_CLIENT / sizeof *OF_CLIENT; i++) {
        if (command_word_is(call->words[1], OF_CLIENT[i]))
            return true;
    }
    return place == PLACE_OF_CLUSTER || place == PLACE_OF_CONFIG;
}

void command_put_unknown_subcommand(struct buffer *out, const struct call *call) {
    resp_open_error(out, is_missing_subcommand(call) ? "UNSUPPORTED" : "ERR");
    text_append(out, " unknown subcommand or wrong number of arguments for '");
    resp_append_clean(out, call->words[1], SHOWN_WORD_BYTES);
    text_append(out, "' of ");
    text_append(out, call->command->name);
    resp_close_error(out);
}

void command_append_share_written(struct buffer *to, uint32_t written, uint32_t total,
                                  bool in_doubt) {
    text_append_u64(to, written);
    text_append(to, " of ");
    text_append_u64(to, total);
    text_append(to, in_doubt ? " keys were written, others may have been: "
                             : " keys were written, the others were not: ");
}

uint64_t command_reply_bytes_max(const struct session *session) {
    uint64_t bytes_max = session->config->client_output_bytes_max;
    if (bytes_max < SESSION_OUTPUT_MIN)
        bytes_max = SESSION_OUTPUT_MIN;
    return bytes_max < session->config->value_bytes_max ? session->config->value_bytes_max
                                                        : bytes_max;
}

uint8_t command_copies_of_write(const struct session *session, struct bytes key) {
    const struct keyspace_config *keyspace = node_keyspace_of(session->node, key);
    uint32_t owners = node_ring(session->node)->owners;
    return keyspace->w < owners ? keyspace->w : (uint8_t)owners;
}

void command_note_write(struct session *session, uint8_t copies) {
    if (session->was_waited_for || copies < session->write_copies)
        session->write_copies = copies;
    session->was_waited_for = false;
}

void command_put_upgrade(const struct session *session, uint32_t version, struct buffer *out) {
    uint32_t in_use = node_cluster_version(session->node);
    resp_open_error(out, "UPGRADE nothing was done: this needs cluster version ");
    text_append_u64(out, version);
    if (in_use == 0) {
        text_append(out, ", and this new node has yet to meet its cluster: start all members");
    } else {
        text_append(out, ", and the cluster is at ");
        text_append_u64(out, in_use);
        text_append(out, ". Run the new program on every node, then `dunlin cluster upgrade`");
    }
    resp_close_error(out);
}
