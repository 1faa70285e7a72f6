#include "harness/tables/mark_names.h"

#include <ctype.h>
#include <string.h>

enum { MARK_NAME_SIZE = 48 };

#define MARK_NAME_FITS(name, meaning) static_assert(sizeof #name <= MARK_NAME_SIZE, #name);
MARKS(MARK_NAME_FITS)

const char *mark_name(enum mark mark) {
#define MARK_UPPER_CASE(name, meaning) #name,
    static char names[MARK_COUNT][MARK_NAME_SIZE] = {MARKS(MARK_UPPER_CASE)};
    CHECK(mark < MARK_COUNT);
    if (isupper((unsigned char)names[mark][0])) {
        for (char *letter = names[mark]; *letter != '\0'; letter++)
            *letter = (char)tolower((unsigned char)*letter);
    }
    return names[mark];
}

const char *mark_meaning(enum mark mark) {
#define MARK_MEANING(name, meaning) meaning,
    static const char *const MEANINGS[MARK_COUNT] = {MARKS(MARK_MEANING)};
    CHECK(mark < MARK_COUNT);
    return MEANINGS[mark];
}

bool mark_find(const char *name, enum mark *mark) {
    for (uint32_t i = 0; i < MARK_COUNT; i++) {
        if (strcmp(name, mark_name((enum mark)i)) == 0) {
            *mark = (enum mark)i;
            return true;
        }
    }
    return false;
}
