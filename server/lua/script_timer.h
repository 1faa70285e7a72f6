/* script_timer: a last bound on a script, for a host whose clients wait meanwhile.
 *
 * Lua does not say what an instruction has cost, and keys that collide or huge numbers as text make
 * one instruction a thousand times as slow. So a script that has taken far more processor time than
 * its steps should is stopped, as if its steps were used up. An endless script gets the same error
 * with and without the timer. Such a slow script is also charged for its time, so in a replay it
 * may end, and the scripts behind it may run where they were refused.
 */
#ifndef DUNLIN_SERVER_SCRIPT_TIMER_H
#define DUNLIN_SERVER_SCRIPT_TIMER_H

/* Enables the timer for all later scripts of this process. */
void script_timer_enable(void);

#endif
