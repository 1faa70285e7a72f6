#include "harness/tables/figures.h"

#include <stddef.h>
#include <string.h>

static const char *const NAMES[FIGURE_COUNT] = {
#define FIGURE_NAME(enumerator, name) #name,
    FIGURES(FIGURE_NAME)
#undef FIGURE_NAME
};

const struct resource_figures RESOURCE_FIGURES[RESOURCES] = {
    [RESOURCE_PROCESSOR] = {"processor", FIGURE_PROCESSOR_BUSY_PERMILLE_MAX,
                            FIGURE_PROCESSOR_SATURATED_MILLISECONDS_MAX},
    [RESOURCE_DISK] = {"disk", FIGURE_DISK_BUSY_PERMILLE_MAX,
                       FIGURE_DISK_SATURATED_MILLISECONDS_MAX},
    [RESOURCE_NETWORK] = {"network", FIGURE_NETWORK_BUSY_PERMILLE_MAX,
                          FIGURE_NETWORK_SATURATED_MILLISECONDS_MAX},
};

const char *figure_name(enum figure figure) {
    return NAMES[figure];
}

bool figure_find(const char *name, enum figure *figure) {
    for (size_t i = 0; i < FIGURE_COUNT; i++) {
        if (strcmp(NAMES[i], name) == 0) {
            *figure = (enum figure)i;
            return true;
        }
    }
    return false;
}

enum joining { JOINING_UNKNOWN, JOINING_MOST, JOINING_LEAST, JOINING_SUM };

/* A figure's name tells its kind, as it tells the unit of a bound. */
static enum joining joining_of(const char *name) {
    if (strstr(name, "_max") != NULL || strstr(name, "seconds") != NULL ||
        strstr(name, "_per_") != NULL)
        return JOINING_MOST;
    return strstr(name, "permille") != NULL ? JOINING_LEAST : JOINING_SUM;
}

void figures_join(uint64_t all[FIGURE_COUNT], const uint64_t run[FIGURE_COUNT], bool is_first) {
    static enum joining joinings[FIGURE_COUNT];
    for (size_t i = 0; i < FIGURE_COUNT; i++) {
        if (joinings[i] == JOINING_UNKNOWN)
            joinings[i] = joining_of(NAMES[i]);
        if (joinings[i] == JOINING_MOST)
            all[i] = run[i] > all[i] ? run[i] : all[i];
        else if (joinings[i] == JOINING_LEAST)
            all[i] = is_first || run[i] < all[i] ? run[i] : all[i];
        else
            all[i] += run[i];
    }
}
