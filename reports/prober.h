/* prober: clients of a report's own, so that its figures do not depend on the workload's keys or
 * rate.
 *
 *     place A    |-- SET of a new key --|
 *     place B                           |-- age --|-- GET --|      stale: the key is absent
 *
 * Probes are sent from beside the scenario's clients, over their links and to their nodes, so they
 * meet the same faults. Each group counts the same. A key is read only once, because a read repairs
 * it. The run's history and oracles know nothing of probes.
 *
 *     struct prober *prober = prober_create(run, seed);     // the run goes on until it has formed
 *     prober_plan(prober, PROBE_WRITE, 4000, from, until, PROBE_ANY_AGE);
 *     run_go_to(run, until);
 *     ... prober_probes(prober) ...
 *     run_destroy(run);
 *     prober_destroy(prober);
 */
#ifndef DUNLIN_REPORTS_PROBER_H
#define DUNLIN_REPORTS_PROBER_H

#include "harness/run/run.h"
#include "reports/workload.h"

enum probe_kind {
    PROBE_WRITE,
    PROBE_REREAD, /* follows each acknowledged write */
    PROBE_READ,   /* of a key that nobody writes, so that no fallback can answer for it */
};

/* Times are nanoseconds of virtual time. */
struct probe {
    uint64_t due, sent;  /* `sent` is the time of the last attempt */
    uint64_t ended;      /* UINT64_MAX: the probe has not ended */
    uint64_t read_after; /* of a write */
    uint64_t written;    /* of a reread: when the write was acknowledged */
    uint32_t key;
    /* The sending group; the group that reads the key and gives its prefix. */
    uint8_t group, reader;
    enum probe_kind kind;
    enum demand demand;
    bool reads_first;
    /* Its kind is rarer in the group's mix than among probes, so it counts only for that kind. */
    bool is_beyond_mix;
    bool is_answered, is_stale;
};

struct probes {
    struct probe *items;
    uint32_t count, capacity;
};

/* Rereads come at all ages, and most of them near the greatest at which one was stale. */
#define PROBE_ANY_AGE UINT64_MAX

struct prober *prober_create(struct run *run, uint64_t seed);
void prober_destroy(struct prober *prober);
/* Later probes are drawn from their group's mix, and not only GET and SET. One command stands for
 * each enum demand: DGET and DSET with the group's quorums, INCR, and SETNX. */
void prober_imitate_clients(struct prober *prober);
/* Plans `count` probes at random times from `from` to `until`, or as many as probes_rate() allows
 * from now on. */
void prober_plan(struct prober *prober, enum probe_kind kind, uint32_t count, uint64_t from,
                 uint64_t until, uint64_t read_after);
struct probes *prober_probes(struct prober *prober);

/* --- probes.c */

/* Writes a second that take about a twentieth of the cluster's processors, disks or links. */
double probes_rate(const struct scenario *scenario);
/* Lets the run go on until its cluster has formed. */
void probes_await_cluster(struct run *run);
/* Adds the workload's attempts from this time on, for their latency. Its reads of written keys
 * become `reads_as`. The run must keep a log. */
void probes_add_workload(struct probes *probes, const struct run *run, uint64_t from,
                         enum probe_kind reads_as);
/* No violation of an oracle ends a run early, which would cut its figures short. Oracles that look
 * into nodes get this mode. */
void probes_relax_oracles(struct scenario *scenario, enum oracle_mode mode);

#endif
