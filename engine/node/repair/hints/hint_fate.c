#include "engine/node/repair/hints/hint_fate.h"

enum hint_fate hint_fate(struct hint_facts facts) {
    if (facts.copy == HINT_COPY_MISSING)
        return HINT_RETRY;
    bool is_safe_with_member = facts.member_has_it && !facts.heirs_are_needed;
    if (!is_safe_with_member && facts.heirs != HEIRS_HAVE_IT)
        return facts.heirs == HEIRS_LACK_IT ? HINT_PASS_ON : HINT_RETRY;
    bool is_changed = facts.copy == HINT_COPY_CHANGED;
    return is_changed || facts.heirs_may_change ? HINT_KEEP : HINT_REMOVE;
}
