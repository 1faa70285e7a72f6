#include "server/plan/amounts.h"

#include <stdio.h>

struct amount amount_of_bytes(uint64_t bytes) {
    static const char *const UNITS[] = {"B", "KiB", "MiB", "GiB", "TiB", "PiB"};
    struct amount amount;
    double size = (double)bytes;
    uint32_t unit = 0;
    while (size >= 1000 && unit < 5) {
        size /= 1024;
        unit++;
    }
    snprintf(amount.text, sizeof amount.text, "%.*f %s", unit == 0 || size >= 100 ? 0 : 1, size,
             UNITS[unit]);
    return amount;
}

struct amount amount_of_progress(uint64_t percent, uint64_t seconds_left) {
    static const char *const UNITS[] = {"s", "min", "h"};
    struct amount amount = {""};
    unsigned long long left = seconds_left;
    uint32_t unit = 0;
    while (left >= 120 && unit < 2) {
        left = (left + 30) / 60;
        unit++;
    }
    if (left > 0)
        snprintf(amount.text, sizeof amount.text, " (%u %%, about %llu %s left)", (unsigned)percent,
                 left, UNITS[unit]);
    else if (percent > 0)
        snprintf(amount.text, sizeof amount.text, " (%u %%)", (unsigned)percent);
    return amount;
}
