#include "server/last_words.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

static void (*redirected)(const char *message);

void last_words_redirect(void (*print)(const char *message)) {
    redirected = print;
}

void last_words(const char *format, ...) {
    char message[1024];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    if (redirected != NULL)
        redirected(message);
    else
        (void)fprintf(stderr, "dunlin: %s\n", message);
}

void last_words_without_thread(const char *purpose) {
    last_words("the system refuses a thread for %s: raise the limit on processes (ulimit -u, "
               "TasksMax or pids.max), or on memory",
               purpose);
    _Exit(EXIT_FAILURE);
}
