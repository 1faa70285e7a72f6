#include "server/daemon/join_settings.h"

#include "server/daemon/compared_settings.h"

void join_settings_show(const struct change_client *client, const struct server_config *config,
                        bool warns) {
    if (client->connection == NULL)
        return;
    struct buffer list = {0};
    compared_settings_append(&list, config, config);
    const char *words[] = {"DSETTINGS", "COMPARE", (const char *)config->node.name.data,
                           (const char *)list.data};
    const size_t sizes[] = {strlen(words[0]), strlen(words[1]), config->node.name.size, list.size};
    struct client_problem problem;
    redisReply *reply = client_try_to_ask(client->connection, 4, words, sizes, &problem);
    /* Its error is not shown: release 0.3 would quote the list, with the HMACs. */
    if (warns && reply != NULL)
        note_report_warnings(NULL, bytes_of(reply->str, reply->len));
    else if (warns)
        note_report(NOTE_WARNING, "cannot compare its settings with a member's: %s",
                    problem.is_said_by_node ? "that has an older program" : problem.sentence);
    freeReplyObject(reply);
    buffer_deinit(&list);
}
