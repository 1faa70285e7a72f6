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

struct amount amount_of_seconds(uint64_t seconds) {
    static const char *const UNITS[] = {"s", "min", "h"};
    struct amount amount;
    unsigned long long left = seconds;
    uint32_t unit = 0;
    while (left >= 120 && unit < 2) {
        left = (left + 30) / 60;
        unit++;
    }
    bool is_days = left >= 120;
    snprintf(amount.text, sizeof amount.text, "%llu %s", is_days ? (left + 12) / 24 : left,
             is_days ? "days" : UNITS[unit]);
    return amount;
}

struct amount amount_of_progress(uint64_t percent, uint64_t seconds_left) {
    struct amount amount = {""};
    if (seconds_left > 0)
        snprintf(amount.text, sizeof amount.text, " (%u %%, about %.28s left)", (unsigned)percent,
                 amount_of_seconds(seconds_left).text);
    else if (percent > 0)
        snprintf(amount.text, sizeof amount.text, " (%u %%)", (unsigned)percent);
    return amount;
}
