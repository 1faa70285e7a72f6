#include "server/procedures/change/change_force_accept.h"

#include "server/procedures/change/loss_acceptance.h"
#include "server/procedures/view/loss_lines.h"
#include "server/subcommand.h"

#include <stdio.h>
#include <string.h>

enum { PAUSE_MILLISECONDS = 250 };

struct attempt {
    const struct named_losses *named;
    uint64_t map_version;
    bool
        goes_on; /* A node lacks the forced map, or still has an incomplete range that was named. */
    char names[NODE_KEYSPACES_MAX][MAP_TEXT_MAX + 1];
    char *chosen[NODE_KEYSPACES_MAX];
};

/* A process that has started since may be on yet another disk. An acceptance for all keyspaces
 * would also give up bad blocks, which were not shown. */
static bool is_as_shown(const struct cluster_view *shown, const struct cluster_view *now,
                        uint32_t node) {
    const char *run_id = now->answers[node].info.run_id.text;
    uint32_t then = cluster_view_find(shown, now->nodes[node].name);
    return then < shown->node_count && shown->nodes[then].answers && run_id != NULL &&
           strcmp(info_word(shown->answers[then].info.run_id), run_id) == 0 &&
           now->nodes[node].blocks_bad == 0 &&
           now->nodes[node].damages <= shown->nodes[then].damages;
}

/* Whether every copy that lacks data in the partition was counted so. */
static bool was_named(const struct named_losses *named, const struct cluster_view *now,
                      struct key_scope scope, uint32_t partition) {
    const uint8_t *incomplete = copies_incomplete_of(&now->copies, scope);
    uint32_t at = named_losses_find(named, scope);
    if (at == named->view.keyspace_count || named->lacking[at] == NULL)
        return false;
    for (uint32_t node = 0; node < now->node_count; node++) {
        if (incomplete[(size_t)partition * now->node_count + node] == 0)
            continue;
        uint32_t then = cluster_view_find(&named->view, now->nodes[node].name);
        if (!is_as_shown(&named->view, now, node) ||
            !named->lacking[at][(size_t)partition * named->view.node_count + then])
            return false;
    }
    return true;
}

struct findings {
    bool has_named_range, has_named_loss, has_other_loss;
};

static void examine(const struct named_losses *named, const struct cluster_view *now,
                    struct key_scope scope, struct findings *found) {
    const uint8_t *incomplete = copies_incomplete_of(&now->copies, scope);
    for (uint32_t partition = 0; incomplete != NULL && partition < now->partition_count;
         partition++) {
        bool is_incomplete = false;
        for (uint32_t node = 0; node < now->node_count; node++)
            is_incomplete |= incomplete[(size_t)partition * now->node_count + node] != 0;
        bool is_named = is_incomplete && was_named(named, now, scope, partition);
        bool is_lost = verdict_is_lost(&now->copies, scope, partition);
        found->has_named_range |= is_named;
        found->has_named_loss |= is_lost && is_named;
        found->has_other_loss |= is_lost && !is_named;
    }
}

static bool all_have_map(const struct cluster_view *view, uint64_t version) {
    for (uint32_t i = 0; i < view->node_count; i++) {
        if (view->nodes[i].answers && view->answers[i].info.map_version.number < version)
            return false;
    }
    return true;
}

/* A node accepts by the keyspace's name, and the entries for single databases share that. */
static struct keyspace_names choose(const struct cluster_view *view, struct attempt *attempt) {
    struct keyspace_names chosen = {attempt->chosen, 0};
    attempt->goes_on = !all_have_map(view, attempt->map_version);
    for (uint32_t i = 0; i < view->keyspace_count; i++) {
        struct bytes name = view->keyspaces[i].config.name;
        struct findings found = {0};
        for (uint32_t j = 0; j < view->keyspace_count; j++) {
            if (bytes_equal(view->keyspaces[j].config.name, name))
                examine(attempt->named, view, keyspace_scope(&view->keyspaces[j].config), &found);
        }
        attempt->goes_on |= found.has_named_range && !found.has_other_loss;
        if (!found.has_named_loss || found.has_other_loss)
            continue;
        (void)snprintf(attempt->names[i], sizeof attempt->names[i], "%.*s", (int)name.size,
                       (const char *)name.data);
        chosen.items[chosen.count++] = attempt->names[i];
    }
    return chosen;
}

/* False when a node does not answer or refuses. */
static bool accept_once(struct tool *tool, const struct cluster_access *access,
                        struct attempt *attempt) {
    bool answers;
    int code = EXIT_DONE;
    STEPS(struct loss_acceptance work;) {
        my->work.access = access;
        AWAIT(answers = loss_acceptance_describe(tool, &my->work));
        if (answers)
            AWAIT(answers = loss_acceptance_take_view(tool, &my->work, &my->work.shown));
        if (answers)
            my->work.keyspaces = choose(&my->work.shown, attempt);
        else
            code = EXIT_FAILED;
        if (my->work.keyspaces.count > 0)
            AWAIT(code = loss_acceptance_send(tool, &my->work, &my->work.shown));
    }
    loss_acceptance_deinit(&my->work);
    return code != EXIT_FAILED;
}

static void tell_what_is_left(struct tool *tool, const struct cluster_access *access) {
    VOID_STEPS(struct cluster_view view;) {
        AWAIT(cluster_view_take(tool, &my->view, access->addresses, access->count));
    }
    if (my->view.state != CLUSTER_UNREACHABLE && status_losses_print(tool->out, &my->view))
        (void)fputs("That loss is not accepted: it was not named above, or the nodes still repair. "
                    "Bring the data back, or run `dunlin cluster accept-loss`.\n",
                    tool->out);
    cluster_view_free(&my->view);
    (void)fflush(tool->out);
}

void change_force_accept(struct tool *tool, const struct cluster_access *access,
                         const struct named_losses *named, uint64_t map_version,
                         struct duration patience) {
    bool answers;
    VOID_STEPS(uint64_t until; struct attempt attempt;) {
        my->until = tool->now + patience.nanoseconds / 1000000;
        my->attempt = (struct attempt){.named = named, .map_version = map_version};
        for (;;) {
            AWAIT(answers = accept_once(tool, access, &my->attempt));
            if (!answers || !my->attempt.goes_on ||
                (patience.nanoseconds > 0 && tool->now >= my->until))
                break;
            AWAIT(tool_pause(tool, PAUSE_MILLISECONDS));
        }
        AWAIT(tell_what_is_left(tool, access));
    }
}
