/* last_words: the message of a process that is about to end on a failed check or without memory.
 *
 * The message goes to standard error. The daemon redirects it through the log, so that it has the
 * log's format. Nothing here allocates.
 *
 *     last_words("out of memory: %zu bytes are not to be had", wanted);
 *     _Exit(HOST_MEMORY_EXIT);
 */
#ifndef DUNLIN_SERVER_LAST_WORDS_H
#define DUNLIN_SERVER_LAST_WORDS_H

__attribute__((format(printf, 1, 2))) void last_words(const char *format, ...);
/* Says that the system has refused a thread for this purpose, and ends the process. */
[[noreturn]] void last_words_without_thread(const char *purpose);
/* `print` must not allocate. Call this before any other thread runs. */
void last_words_redirect(void (*print)(const char *message));

#endif
