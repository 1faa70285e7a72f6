#include "tests/support/source_path.h"

#include "engine/base/check.h"

#include <stdarg.h>
#include <stdio.h>

#ifndef SOURCE_TOP /* the build sets it; the linter does not */
#define SOURCE_TOP "."
#endif

const char *source_path(const char *format, ...) {
    static char path[4096] = SOURCE_TOP "/";
    size_t top = sizeof SOURCE_TOP;
    va_list arguments;
    va_start(arguments, format);
    int size = vsnprintf(path + top, sizeof path - top, format, arguments);
    va_end(arguments);
    CHECK(size > 0 && (size_t)size < sizeof path - top);
    return path;
}
