#include "server/last_words.h"

#include <stdarg.h>
#include <stdio.h>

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
