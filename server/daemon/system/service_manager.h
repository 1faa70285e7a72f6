/* service_manager: tells systemd when the node is ready, alive and stopping (Type=notify).
 *
 * The protocol is that of sd_notify(3): one datagram to the socket that NOTIFY_SOCKET names.
 * Without that variable nothing is sent.
 */
#ifndef DUNLIN_SERVER_SERVICE_MANAGER_H
#define DUNLIN_SERVER_SERVICE_MANAGER_H

#include "engine/node/node.h"

/* Reports `phase` if it differs from `*reported`, and updates `*reported`. May be called often. */
void service_manager_report(enum node_phase *reported, enum node_phase phase);
/* Reports a wait before the node exists. Also logs the reason, unless it repeats the last one. */
void service_manager_waits(const char *what, const char *reason);
/* The node is in the plan, and counts as started. The next step is the operator's, so `systemctl
 * start` must not block until then. */
void service_manager_is_planned(void);

/* A signal has no answer. So `systemctl reload` waits for the result in the file that
 * DUNLIN_RELOAD_RESULT names, if the first function has created it: see server/packaging/reload. */
void service_manager_takes_reloads(void);
void service_manager_reloaded(bool is_refused, struct bytes reason);

/* Under WatchdogSec=, the milliseconds from one sign of life to the next. Otherwise 0. */
uint64_t service_manager_beat_interval(void);
void service_manager_beat(void);
/* Before there is a node: waits, and gives signs of life meanwhile. */
void service_manager_sleep(uint64_t milliseconds);

#endif
