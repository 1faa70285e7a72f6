/* bus_signal: whether guarded_copy() can protect the calling thread.
 *
 * When a thread that blocks SIGBUS touches a page that cannot be read, Linux ends the process
 * without calling any handler (sigprocmask(2) leaves the result undefined). Such a thread has to
 * use system calls instead of mappings.
 *
 *     if (bus_signal_is_blocked() || !guarded_copy(to, mapping + offset, size))
 *         -> pread()
 */
#ifndef DUNLIN_SERVER_BUS_SIGNAL_H
#define DUNLIN_SERVER_BUS_SIGNAL_H

/* Reading the signal mask is a system call, which the mapping is there to save. So the mask is read
 * at a thread's first call, and then at every 64th. */
bool bus_signal_is_blocked(void);

#endif
