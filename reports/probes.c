/* What a report does around its probes. */
#include "reports/prober.h"

#include "harness/judge/record/request_log.h"

#include <math.h>

static double mean_of(const struct distribution *distribution) {
    enum { DRAWS = 100 };
    struct prng prng;
    double sum = 0;
    prng_init(&prng, 1, 1);
    for (uint32_t i = 0; i < DRAWS; i++)
        sum += (double)distribution_sample(distribution, &prng);
    return sum / DRAWS;
}

static double narrower(double bandwidth, uint64_t other) {
    return other == 0 ? bandwidth : fmin(bandwidth, (double)other);
}

/* A write and its reread take about so many steps, and send the value so often. */
double probes_rate(const struct scenario *scenario) {
    enum { STEPS = 12, COPIES = 4, HEADER_BYTES = 100, PART = 20, RATE_MAX = 2000 };
    const struct link_settings *link = &scenario->world.link;
    double bandwidth = narrower(narrower(1e9, link->bandwidth), link->host_bandwidth);
    double step = 1, bytes = 1;
    for (uint32_t i = 0; i < scenario->datacentre_link_count; i++)
        bandwidth = narrower(bandwidth, scenario->datacentre_links[i].link.bandwidth);
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++) {
        const struct scenario_node *node = &scenario->cluster.nodes[i];
        step =
            fmax(step, mean_of(&node->step_cost) + 2 * (double)node->work_cost.socket.nanoseconds);
        bandwidth = narrower(bandwidth, node->disk.bandwidth);
    }
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        if (client_group_is_load(&scenario->groups[i]))
            bytes = fmax(bytes, (double)scenario->groups[i].value_size.high + HEADER_BYTES);
    }
    double full =
        fmin(scenario->cluster.founder_count * 1e9 / (STEPS * step), bandwidth / (COPIES * bytes));
    return fmin(RATE_MAX, full / PART);
}

void probes_await_cluster(struct run *run) {
    enum { SLICE = 10000000 };
    for (uint64_t at = SLICE; at <= FORMING_NANOSECONDS_MAX; at += SLICE) {
        if (!run_go_to(run, (struct instant){at}) || run_history(run)->requests->formed_at <= at)
            return;
    }
}

void probes_add_workload(struct probes *probes, const struct run *run, uint64_t from,
                         enum probe_kind reads_as) {
    const struct history *history = run_history(run);
    for (uint32_t i = 0; i < history->log->count; i++) {
        const struct logged_operation *operation = &history->log->operations[i];
        enum probe_kind read = operation->since_write == UINT64_MAX ? PROBE_READ : reads_as;
        if (operation->begun >= from && !history->writes[operation->write].is_stored)
            *LIST_ADD(probes) = (struct probe){.due = operation->begun,
                                               .sent = operation->begun,
                                               .ended = operation->ended,
                                               .written = operation->begun - operation->since_write,
                                               .group = history->client_group[operation->client],
                                               .kind = operation->write != 0 ? PROBE_WRITE : read,
                                               .is_answered = operation->end == OPERATION_DONE,
                                               .is_stale = operation->is_stale};
    }
}

void probes_relax_oracles(struct scenario *scenario, enum oracle_mode mode) {
    for (enum oracle oracle = 0; oracle < ORACLE_COUNT; oracle++) {
        if (oracle != ORACLE_PROGRESS && scenario->expect.modes[oracle] != ORACLE_OFF)
            scenario->expect.modes[oracle] = oracle_stays_outside(oracle) ? ORACLE_MEASURED : mode;
    }
    scenario->expect.sample_every = (struct duration){0};
}
