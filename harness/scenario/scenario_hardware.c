/* The processors, links and disks of a scenario that says nothing about them. */
#include "harness/scenario/scenario_units.h"

/* Nanoseconds, near what `dunlin cluster probe --work` finds on a small virtual machine. */
enum { STEP_COST = 1000, SOCKET_COST = 6000, ENTRY_COST = 500, KIBIBYTE_COST = 500 };
/* The probe writes no data, so these are fitted to scripts/bench/capacity-benchmark. */
enum { STORED_KIBIBYTE_COST = 2400, PEER_KIBIBYTE_COST = 500 };
enum { TEN_GIGABITS = 1250000000 };
/* A daemon reads its files on so many threads, however deep the queue of the device is. */
enum { QUEUE_DEPTH = 64 };

void scenario_default_world(struct world_defaults *world) {
    world_defaults_fill(world);
    world->step_cost.low = STEP_COST;
    world->link.host_bandwidth = TEN_GIGABITS;
    world->disk.queue_depth = QUEUE_DEPTH;
}

/* Measured latencies already have the time that sockets take. */
struct work_cost scenario_default_work_cost(const struct scenario *scenario) {
    return (struct work_cost){.entry = {ENTRY_COST},
                              .kibibyte = {KIBIBYTE_COST},
                              .stored_kibibyte = {STORED_KIBIBYTE_COST},
                              .peer_kibibyte = {PEER_KIBIBYTE_COST},
                              .socket = {scenario->file->measured == NULL ? SOCKET_COST : 0}};
}
