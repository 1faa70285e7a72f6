/* DBACKUP: this node's part of a backup, for `dunlin backup create` (node_backup.h).
 *
 *     DBACKUP BEGIN               -> [map, knowledge, list of files]
 *     DBACKUP BEGIN VOUCH         -> [map, knowledge, list of files, statement]
 *     DBACKUP READ file offset    -> [checksum, bytes] of one chunk
 *     DBACKUP SUM file offset     -> [checksum]
 *     DBACKUP SCRUB table         -> OK
 *     DBACKUP RENEW               -> OK
 */
#include "engine/base/hash.h"
#include "engine/node/client/commands/command_internal.h"

enum backup_reply { REPLY_PARTS, REPLY_CHUNK, REPLY_CHECKSUM, REPLY_OK };

void command_backup(struct session *session, const struct call *call) {
    struct bytes what = call->words[1];
    struct operation operation = session_operation(OPERATION_BACKUP_BEGIN, (struct bytes){0});
    bool reads = command_word_is(what, "READ");
    bool vouches = call->count == 3 && command_word_is(call->words[2], "VOUCH");
    if ((call->count == 2 || vouches) && command_word_is(what, "BEGIN")) {
        operation.vouches = vouches;
        call->slot->detail = REPLY_PARTS;
    } else if (call->count == 2 && command_word_is(what, "RENEW")) {
        operation.kind = OPERATION_BACKUP_RENEW;
        call->slot->detail = REPLY_OK;
    } else if (call->count == 3 && command_word_is(what, "SCRUB")) {
        operation.kind = OPERATION_BACKUP_SCRUB;
        operation.key = call->words[2];
        call->slot->detail = REPLY_OK;
    } else if (call->count == 4 && (reads || command_word_is(what, "SUM")) &&
               text_parse_u64(call->words[3], &operation.cursor)) {
        operation.kind = OPERATION_BACKUP_READ;
        operation.key = call->words[2];
        call->slot->detail = reads ? REPLY_CHUNK : REPLY_CHECKSUM;
    } else {
        command_put_unknown_subcommand(session_open_reply(session, call->slot), call);
        session_close_reply(session, call->slot);
        return;
    }
    session_submit(session, call->sequence, 0, &operation);
}

void command_put_backup(struct session *session, const struct call *call,
                        const struct operation_result *result, struct buffer *out) {
    enum backup_reply reply = (enum backup_reply)call->slot->detail;
    if (reply == REPLY_OK) {
        resp_put_status(out, "OK");
        return;
    }
    uint32_t parts = reply == REPLY_CHECKSUM ? 0 : result->key_count;
    resp_put_array(out, parts + (reply != REPLY_PARTS));
    if (reply != REPLY_PARTS) {
        buffer_clear(&session->scratch);
        text_append_hex64(&session->scratch, hash64(result->keys[0]));
        resp_put_bulk(out, buffer_bytes(&session->scratch));
    }
    for (uint32_t i = 0; i < parts; i++)
        resp_put_bulk(out, result->keys[i]);
}
