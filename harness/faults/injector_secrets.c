/* The peers' secret in a run, and its change. Each node is at a step:
 *
 *     step      0    1      2    3      4
 *     secrets   A    A, B   B    B, C   C
 *
 * An operator finishes a step on all nodes before the next, so any two nodes share a secret. */
#include "harness/faults/injector_internal.h"

#include "harness/judge/truth/uptime.h"

#include <stdio.h>

static struct bytes name_secret(char text[SECRET_TEXT_SIZE], uint32_t generation) {
    (void)snprintf(text, SECRET_TEXT_SIZE, "secret %u", generation);
    return bytes_of_text(text);
}

void injector_give_secrets(struct injector *injector, uint32_t node, struct node_config *config) {
    if (!scenario_has_secret(injector->scenario))
        return;
    uint32_t step = injector->nodes[node].secret_step;
    config->peer_secret = name_secret(injector->secret_texts[0], step / 2);
    if (step % 2 == 1)
        config->second_peer_secret = name_secret(injector->secret_texts[1], step / 2 + 1);
}

/* Nodes prove the new secret on their open links. A link closes if the old one goes before that. */
static void note_step(struct injector *injector, uint32_t node) {
    const struct scenario_cluster *cluster = &injector->scenario->cluster;
    struct instant now = world_now(injector->world);
    if (injector->nodes[node].secret_step % 2 == 1) {
        injector->secret_added_at = now;
        return;
    }
    if (instant_reached(now,
                        instant_after(injector->secret_added_at, cluster->node.request_timeout)))
        return;
    for (uint32_t other = 0; other < cluster->node_count; other++) {
        if (other != node)
            uptime_disturb_link(injector->history->truth.uptime, other, node, now.nanoseconds);
    }
}

void injector_change_secret(struct injector *injector, const struct action *action, uint32_t node) {
    (void)action;
    for (uint32_t i = 0; i < injector->scenario->cluster.node_count; i++) {
        if (injector->nodes[i].secret_step < injector->nodes[node].secret_step)
            return;
    }
    injector->nodes[node].secret_step++;
    note_step(injector, node);
    injector->history->figures[FIGURE_SECRET_CHANGES]++;
    if (world_host_is_up(injector->world, node))
        world_reload_host(injector->world, node);
}

/* As after a renewal of its certificate. */
void injector_relink(struct injector *injector, const struct action *action, uint32_t node) {
    (void)action;
    if (!world_host_is_up(injector->world, node))
        return;
    injector->history->figures[FIGURE_RELINKS]++;
    world_outdate_link(injector->world, node);
}

void injector_wrong_secret(struct injector *injector, const struct action *action, uint32_t node) {
    (void)action;
    impostor_start_outsider(injector->impostor, node);
}
