/* hint_fate: what becomes of a hint that awaits no answer any more.
 *
 *     the store cannot show it, or the heirs refuse it               RETRY
 *     heirs lack it, and the member does or will not keep the key    PASS_ON, then ask again
 *     a newer write was merged into it, or the heirs may change      KEEP
 *     otherwise                                                      REMOVE
 *
 * A hint may be the last copy of a write, so this is the one place that lets it go.
 *
 *     while ((fate = hint_fate(facts)) == HINT_PASS_ON)
 *         facts.heirs = ... ? HEIRS_HAVE_IT : HEIRS_REFUSE_IT;
 */
#ifndef DUNLIN_NODE_HINT_FATE_H
#define DUNLIN_NODE_HINT_FATE_H

/* The store's copy, compared with what the pass has read. */
enum hint_copy { HINT_COPY_UNCHANGED, HINT_COPY_CHANGED, HINT_COPY_MISSING };
enum hint_heirs { HEIRS_LACK_IT, HEIRS_HAVE_IT, HEIRS_REFUSE_IT };

struct hint_facts {
    enum hint_copy copy;
    enum hint_heirs heirs;
    bool member_has_it;    /* The hint's member has stored it durably. */
    bool heirs_are_needed; /* these two as in heirs.h */
    bool heirs_may_change;
};

enum hint_fate {
    HINT_PASS_ON,
    HINT_REMOVE,
    /* The hint is kept but counts as delivered, so a key that is written all the time delays no
     * move. */
    HINT_KEEP,
    HINT_RETRY, /* The hint is kept, and another pass must deliver it. */
};

enum hint_fate hint_fate(struct hint_facts facts);

#endif
