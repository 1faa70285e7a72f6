#include "server/daemon/join/join_settings.h"

#include "server/daemon/config/compared_settings.h"

void join_settings_show(struct change_client *client, const struct server_config *config,
                        bool warns) {
    if (client->node.connection == NULL)
        return;
    struct buffer list = {0};
    compared_settings_append(&list, config, config);
    struct bytes name = config->node.name;
    redisReply *reply = client_ask(&client->node, "DSETTINGS COMPARE %b %b", name.data, name.size,
                                   list.data, list.size);
    const struct client_problem *problem = &client->node.problem;
    if (warns && reply != NULL)
        note_report_warnings(NULL, bytes_of(reply->str, reply->len));
    else if (warns)
        note_report(NOTE_WARNING, "cannot compare its settings with a member's: %s",
                    problem->sentence);
    freeReplyObject(reply);
    buffer_deinit(&list);
}
