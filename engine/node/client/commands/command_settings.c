/* DSETTINGS DIFFERING and DSETTINGS COMPARE name list: in which settings other nodes differ from
 * this one (peers/settings_drift.h). Both answer with a text that has a line for each. */
#include "engine/node/client/commands/command_internal.h"
#include "engine/node/core/setting_list.h"
#include "engine/node/peers/peers.h"

void command_settings(struct session *session, const struct call *call, struct buffer *out) {
    struct buffer *lines = &session->scratch;
    buffer_clear(lines);
    if (call->count == 2 && command_word_is(call->words[1], "DIFFERING")) {
        settings_drift_explain(session->node, lines);
    } else if (call->count != 4 || !command_word_is(call->words[1], "COMPARE")) {
        command_put_unknown_subcommand(out, call);
        return;
    } else if (call->words[2].size <= NODE_NAME_MAX && setting_list_is_valid(call->words[3])) {
        settings_drift_meet_joiner(session->node, call->words[2], call->words[3], lines);
    } else {
        resp_put_error(out, "ERR the name or the list of settings is malformed");
        return;
    }
    resp_put_bulk(out, buffer_bytes(lines));
}
