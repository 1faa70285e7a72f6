/* What a put keeps while it waits, and what it answers when it is done. */
#include "engine/node/coordinator/coordinator_internal.h"

void put_set_stage(struct put_state *put, enum write_stage stage) {
    static const uint32_t ALLOWED[STAGE_FINAL + 1] = {
        [STAGE_TENTATIVE] = 1U << STAGE_EXPOSED | 1U << STAGE_UNORDERED,
        [STAGE_EXPOSED] = 1U << STAGE_FINAL,
        [STAGE_UNORDERED] = 1U << STAGE_ORDERED,
        [STAGE_ORDERED] = 1U << STAGE_FINAL | 1U << STAGE_TENTATIVE,
    };
    CHECK((ALLOWED[put->stage] >> stage & 1) != 0);
    put->stage = stage;
}

void put_expose(struct put_state *put) {
    if (put->stage == STAGE_TENTATIVE)
        put_set_stage(put, STAGE_EXPOSED);
    else if (put->stage == STAGE_ORDERED)
        put_set_stage(put, STAGE_FINAL);
}

void put_keep(struct request *request, struct bytes value, const struct version_vector *context) {
    if (request->phase != REQUEST_FREE)
        return;
    buffer_append(&request->value, value);
    if (context != NULL)
        vector_encode(context, &request->context);
}

const struct version_vector *put_context(const struct request *request,
                                         struct version_vector *room) {
    if (request->put.blind)
        return NULL;
    struct reader reader = reader_of(buffer_bytes(&request->context));
    bool decoded = vector_decode(&reader, room);
    CHECK(decoded);
    return room;
}

static void answer_peer(struct node *node, const struct request *request) {
    struct version_vector context;
    struct peer_message reply = {
        .status = request->write.newer.value != 0 ? PEER_OVERTAKEN : PEER_OK,
        .at = timestamp_later(request->put.latest, request->write.newer),
        .flags = (request->write.existed ? (uint32_t)PEER_FLAG_EXISTED : 0) |
                 (request->put.has_company ? (uint32_t)PEER_FLAG_MORE : 0) | request->write.outbid,
        .context = put_context(request, &context),
    };
    request_reply(node, request, &reply);
}

void put_complete(struct node *node, const struct request *request) {
    if (request->from_peer) {
        answer_peer(node, request);
        return;
    }
    struct version_vector context;
    vector_clear(&context);
    (void)put_context(request, &context);
    context.latest = request->put.latest;
    struct operation_result result = {.status = OPERATION_OK,
                                      .context = &context,
                                      .existed = request->write.existed,
                                      .has_company = request->put.has_company};
    node->complete(node, request->link, request->tag, &result);
}
