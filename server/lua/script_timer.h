/* script_timer: a last bound on a script, for a host whose clients wait meanwhile.
 *
 * Lua does not say what an instruction has cost, and keys that collide or huge numbers as text make
 * one a thousand times as dear. So a script that has taken far more processor time than its steps
 * should is stopped, as if they were used up. One that would never end gets the same error with and
 * without this. Such a slow script is also charged for its time, so in a replay it may end, and
 * those behind it may run where they were refused.
 */
#ifndef DUNLIN_SERVER_SCRIPT_TIMER_H
#define DUNLIN_SERVER_SCRIPT_TIMER_H

/* For all later scripts of this process. */
void script_timer_enable(void);

#endif
