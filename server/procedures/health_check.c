#include "server/procedures/health_check.h"

#include "server/procedures/seeds.h"
#include "server/subcommand.h"

enum { PAUSE_MILLISECONDS = 500 };

/* What waiting does not change. */
static bool is_hopeless(const struct cluster_view *view) {
    if (view->state == CLUSTER_UNREACHABLE)
        return error_has_code(view->problem, "NOAUTH") ||
               error_has_code(view->problem, "WRONGPASS");
    bool are_all_up = true;
    for (uint32_t i = 0; i < view->node_count; i++)
        are_all_up &= view->nodes[i].state == STATE_UP;
    return view->map_is_stuck && are_all_up;
}

int health_check(struct tool *tool, const struct cluster_options *options, bool is_by_host,
                 struct cluster_view *view) {
    bool is_timed = options->patience.nanoseconds > 0;
    STEPS(uint64_t until; struct seeds seeds;) {
        my->until = tool->now + options->patience.nanoseconds / 1000000;
        my->seeds.access = &options->access;
        for (;;) {
            AWAIT(seeds_ask(tool, &my->seeds, view));
            if (is_by_host)
                cluster_view_judge_hosts(view);
            if (!options->waits || cluster_may_lose_a_node(view) || is_hopeless(view) ||
                tool->is_killed || (is_timed && tool->now >= my->until))
                break;
            AWAIT(tool_pause(tool, PAUSE_MILLISECONDS));
            cluster_view_free(view);
        }
    }
    seeds_free(&my->seeds);
    return options->waits && cluster_may_lose_a_node(view) ? EXIT_DONE
                                                           : cluster_state_exit_code(view->state);
}
