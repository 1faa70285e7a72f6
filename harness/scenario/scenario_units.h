/* scenario_units: turns the texts of a scenario file into units, and names the place of each
 * mistake.
 *
 *     loader_enter(loader, "cluster.store");
 *     loader_size(loader, "memtable", file->memtable, &config->memtable_bytes);  // null: default
 *     loader_refuse(loader, "memtable", "is larger than the disk");              // first one wins
 *
 * After a problem every further call does nothing, so callers look at `failed` once, at the end.
 */
#ifndef DUNLIN_HARNESS_SCENARIO_UNITS_H
#define DUNLIN_HARNESS_SCENARIO_UNITS_H

#include "harness/scenario/name_set.h"
#include "harness/scenario/scenario_file.h"

enum { LOADER_BASE_MAX = 160 };

struct loader {
    struct scenario *scenario;
    struct bytes text;
    struct config_problem *problem;
    bool failed;
    bool knows_marked;          /* a set of hosts may name the node that reached a mark */
    bool knows_sender;          /* ... and the program that sent a command */
    bool knows_master;          /* ... and Sentinel's master */
    char base[LOADER_BASE_MAX]; /* the path of the mapping that is being read */
};

__attribute__((format(printf, 2, 3))) void loader_enter(struct loader *loader, const char *format,
                                                        ...);
__attribute__((format(printf, 3, 4))) void loader_refuse(struct loader *loader, const char *key,
                                                         const char *format, ...);
#define LOADER_REFUSE_AS(loader, cause, ...)                                                       \
    (config_note_cause((loader)->problem, cause), loader_refuse(loader, __VA_ARGS__))
/* Of a keyspace, a store, ...: its rows say what the texts may be (engine/base/setting.h). */
void loader_settings(struct loader *loader, const struct setting_table *table, const void *texts,
                     void *config);
void loader_refuse_setting(struct loader *loader, struct setting_problem *problem);

void loader_duration(struct loader *loader, const char *key, const char *text, struct duration *to);
void loader_size(struct loader *loader, const char *key, const char *text, uint64_t *to);
/* A bound of the figure with this name; 0 when either is null. */
uint64_t loader_bound(struct loader *loader, const char *key, const char *text, const char *figure);
/* "1/1000", "0.1%", or a plain number per million. */
void loader_chance(struct loader *loader, const char *key, const char *text, uint32_t *per_million);
/* "5s" or "5s..9s". */
void loader_duration_range(struct loader *loader, const char *key, const char *text,
                           struct value_range *to);
/* Other durations are cut to about two years. A TTL is not, because clients can ask for it. */
void loader_lifetime_range(struct loader *loader, const char *key, const char *text,
                           struct value_range *to);
void loader_size_range(struct loader *loader, const char *key, const char *text,
                       struct value_range *to);
/* "-250ms": milliseconds. */
void loader_offset(struct loader *loader, const char *key, const char *text, int64_t *milliseconds);
void loader_offset_range(struct loader *loader, const char *key, const char *text,
                         struct value_range *milliseconds);
void loader_number(struct loader *loader, const char *key, const uint32_t *number, uint32_t low,
                   uint32_t high, uint32_t *to);
void loader_byte(struct loader *loader, const char *key, const uint32_t *number, uint32_t low,
                 uint32_t high, uint8_t *to);
/* The index of the text among `names` (null-terminated), or `otherwise` when it was left out. */
unsigned loader_choice(struct loader *loader, const char *key, const char *text,
                       const char *const *names, unsigned otherwise);
void loader_distribution(struct loader *loader, const char *key,
                         const struct distribution_file *file, struct distribution *to);
/* Zeros that live as long as the scenario. */
void *scenario_keep(struct scenario *scenario, size_t count, size_t size);
/* The latencies of messages that have their own. A null list leaves them as they are. */
void loader_messages(struct loader *loader, const char *key, const struct link_file *file,
                     struct link_settings *to);
void loader_link(struct loader *loader, const char *key, const struct link_file *file,
                 struct link_settings *to);
void loader_disk(struct loader *loader, const char *key, const struct disk_file *file,
                 struct disk_settings *to);
void loader_clock(struct loader *loader, const char *key, const struct clock_file *file,
                  struct clock_settings *to);
void loader_work_cost(struct loader *loader, const struct work_cost_file *file,
                      struct work_cost *to);
/* The text names hosts of this scenario. Nodes and clients must have been read before.
 * Returns how many they are. */
uint32_t loader_name_set(struct loader *loader, const char *key, const char *text);
/* The same, and returns them as some seed would draw them. */
struct host_set loader_hosts(struct loader *loader, const char *key, const char *text);
/* `when`, and `expect.marks` (scenario_marks.c). */
void loader_trigger(struct loader *loader, const struct trigger_file *file,
                    struct scenario_trigger *to);
void loader_expected_marks(struct loader *loader, const struct expect_file *file);

/* A duration or a range of them, as milliseconds (scenario_operations.c). */
void loader_ttl(struct loader *loader, const char *text, struct value_range *milliseconds);

/* The hardware of a file that says nothing about it (scenario_hardware.c). */
void scenario_default_world(struct world_defaults *world);
struct work_cost scenario_default_work_cost(const struct scenario *scenario);

/* The parts of a file, each in its own source. */
/* After all others, because it puts their times off (scenario_preload.c). */
void scenario_plan_preloads(struct scenario *scenario);
/* After the rest of the group (the same file). */
void scenario_load_stored(struct loader *loader, const struct client_file *file,
                          struct client_group *group);
void scenario_load_cluster(struct loader *loader, const struct scenario_file *file);
/* The scenario's cluster with these changes, to be freed by the caller. The path names the
 * mapping. */
struct scenario_cluster *scenario_change_cluster(struct loader *loader, const char *path,
                                                 const struct cluster_file *changes);
/* Refuses what a node would not start with. */
void scenario_check_node(struct loader *loader, uint32_t member_count);
void scenario_load_network(struct loader *loader, const struct scenario_file *file);
/* After the cluster and the network, whose latencies it replaces. */
void scenario_load_measured(struct loader *loader, const struct scenario_file *file);
/* How many members the links were measured between; 0: none, or their numbers make no sense. */
uint32_t scenario_measured_members(const struct scenario_file *file);
void scenario_load_clients(struct loader *loader, const struct scenario_file *file);
/* After the rest of the group; after all groups (scenario_applications.c). */
void scenario_load_application(struct loader *loader, const struct client_file *file,
                               struct client_group *group);
void scenario_check_applications(struct loader *loader);
/* After the faults, which must not name these clients. */
void scenario_add_last_program(struct loader *loader, const struct expect_file *expect);
void scenario_add_auditors(struct loader *loader);
void scenario_load_operations(struct loader *loader, const struct scenario_file *file);
void scenario_load_faults(struct loader *loader, const struct scenario_file *file);
void scenario_load_expectations(struct loader *loader, const struct scenario_file *file);
/* After all parts: a node in two groups, more copies than nodes, ... */
void scenario_refuse_contradictions(struct loader *loader, const struct scenario_file *file);

#endif
