/* obstacles: settings of links, disks and nodes under which requests may fail, or take longer.
 *
 * Each function returns a reason for people, or null where the settings are no obstacle.
 *
 *     if (obstacle_of_link(link, configured, config) != NULL) -> the link is ailing (uptime.h)
 */
#ifndef DUNLIN_HARNESS_OBSTACLES_H
#define DUNLIN_HARNESS_OBSTACLES_H

#include "harness/scenario/scenario.h"

/* The oracles' fixed times allow for this link latency, in nanoseconds. */
enum { LATENCY_USUAL = 50 * 1000 * 1000 };

/* `configured` is what the link is without a fault. */
const char *obstacle_of_link(const struct link_settings *link,
                             const struct link_settings *configured,
                             const struct node_config *config);
/* For a node with this disk, of which `used` bytes are in use. */
const char *obstacle_of_node(const struct scenario *scenario, uint32_t node,
                             const struct node_config *config, const struct disk_settings *disk,
                             uint64_t used);
const char *obstacle_of_space(const struct scenario_cluster *cluster, uint32_t node, uint64_t used);
/* Requests in which the node takes part may time out, although nothing fails. */
const char *obstacle_of_timeout(const struct scenario *scenario, uint32_t node,
                                const struct node_config *config);
/* Whether the timeout has room for a request that must begin so many times. */
bool obstacles_allow_attempts(const struct scenario *scenario, uint32_t node,
                              const struct node_config *config, uint64_t attempts);
/* The first obstacle that the scenario has without its faults. */
const char *obstacle_of_scenario(const struct scenario *scenario);

/* Nanoseconds that the scenario's slow links, disks and steps add to a request. */
uint64_t obstacles_slack(const struct scenario *scenario);
/* Whether a page of a scan, which reads block after block, may time out on some disk. */
bool obstacles_slow_down_pages(const struct scenario *scenario);
/* The most nanoseconds that a sync takes on this disk. */
uint64_t obstacles_sync_time(const struct disk_settings *disk);
/* Whether a client's close may come so long after its command that it is no half-close. */
bool obstacles_delay_closes(const struct scenario *scenario);
bool obstacles_spare_links(const struct scenario *scenario);
bool obstacles_spare_hints(const struct node_config *config);

#endif
