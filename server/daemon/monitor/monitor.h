/* monitor: /live, /ready, /in-sync and /metrics at listen_metrics, for the process's whole life.
 *
 *     monitor_open()       a thread answers, because joining a cluster blocks the main one
 *     monitor_attach()     the thread ends, and the node's event loop answers
 *     monitor_detach()     before that loop is closed
 *     monitor_close()
 *
 * So /live shows that the event loop turns, and no thread ever looks at the node. All functions but
 * the first do nothing for a null monitor.
 */
#ifndef DUNLIN_SERVER_MONITOR_H
#define DUNLIN_SERVER_MONITOR_H

#include "engine/base/host_report.h"

#include <uv.h>

struct node;

/* Returns null, with a sentence, if the monitor cannot listen. */
struct monitor *monitor_open(const char *address, struct buffer *problem);
/* Sets why the node is not ready, until monitor_attach(). `reason` must outlive the monitor. */
void monitor_waits(struct monitor *monitor, const char *reason);
/* Both pointers stay valid until monitor_detach(). */
void monitor_attach(struct monitor *monitor, uv_loop_t *loop, struct node *node,
                    const struct host_report *report);
void monitor_detach(struct monitor *monitor);
void monitor_close(struct monitor *monitor);

#endif
