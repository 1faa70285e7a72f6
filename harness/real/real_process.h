/* real_process: a child that never outlives this process, even if the child is paused and this
 * process is killed.
 *
 *     pid_t child = process_start(directory, "n1.log", (const char *[]){program, "serve", NULL});
 *     if (process_has_ended(&child, &status)) ...
 *     process_kill(&child);
 */
#ifndef DUNLIN_HARNESS_REAL_PROCESS_H
#define DUNLIN_HARNESS_REAL_PROCESS_H

#include <sys/types.h>

/* As fork(). */
pid_t process_fork(void);
/* The child works in `directory`, and appends its output to the file `log` there. It gets no login
 * from this process's environment. */
pid_t process_start(const char *directory, const char *log, const char *const *arguments);
/* Both set `child` to 0 once it has ended, and accept a `child` of 0. */
bool process_has_ended(pid_t *child, int *status);
void process_kill(pid_t *child);
/* Returns when all threads of the child stand still, or it has ended. SIGCONT resumes it. */
void process_stop(pid_t child);
/* Starts a child and waits for it. A child that takes minutes is killed. True for exit code 0. */
bool process_run(const char *directory, const char *log, const char *const *arguments);

/* Nanoseconds for which the child's first thread has waited for a processor; 0: not known. */
unsigned long long process_waited(pid_t child);
/* Whether the child has the socket with this inode open. */
bool process_has_socket(pid_t child, unsigned long long inode);

/* Ends this process: the harness cannot go on. */
[[noreturn]] __attribute__((format(printf, 1, 2))) void real_give_up(const char *format, ...);

#endif
