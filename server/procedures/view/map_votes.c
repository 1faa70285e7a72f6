#include "server/procedures/view/map_votes.h"

/* A node that may run, but does not say how it would vote, gets the benefit of the doubt. Half of
 * the voters are enough to let one with a new disk in again (agreement.h). */
void map_votes_judge(struct cluster_view *view) {
    uint64_t voters = 0, votes = 0;
    bool one_is_outlived = false, one_is_renewed = false;
    for (uint32_t i = 0; i < view->node_count; i++) {
        const struct node_info *info = &view->answers[i].info;
        uint64_t told = view->nodes[i].answers ? info->map_voters.number : 0;
        if (told == 0) {
            votes += view->nodes[i].state != STATE_DOWN;
            continue;
        }
        bool is_voter = info->map_voter.number != 0;
        bool is_outlived = info->map_outlived.number != 0;
        voters = voters == 0 || told < voters ? told : voters;
        votes += is_voter && !is_outlived;
        one_is_outlived |= is_voter && is_outlived;
        one_is_renewed |= is_voter && is_outlived && info->map_version.number > 1;
    }
    view->map_is_stuck = voters > 0 && votes * 2 + one_is_outlived <= voters;
    view->map_awaits_voter = !view->map_is_stuck && one_is_renewed;
}
