#include "server/plan/unused_centre.h"

#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map.h"

static bool name_only_others(const struct keyspace_config *keyspaces, uint32_t count,
                             struct bytes centre) {
    bool name_any = false;
    for (uint32_t i = 0; i < count; i++) {
        if (centre.size > 0 && centres_n(&keyspaces[i].centres, centre) > 0)
            return false;
        name_any |= keyspaces[i].centres.count > 0;
    }
    return name_any;
}

static void append_command(struct bytes member, struct buffer *to) {
    text_append(to, "`dunlin cluster place ");
    text_append_quoted(to, member, MAP_NAME_MAX);
    text_append(to, " --datacentre NAME`\n");
}

void unused_centre_warn_of_none(const struct keyspace_config *keyspaces, uint32_t count,
                                struct bytes member, struct bytes centre, struct buffer *to) {
    if (centre.size > 0 || !name_only_others(keyspaces, count, centre))
        return;
    text_append_quoted(to, member, MAP_NAME_MAX);
    text_append(to, " has no data centre, so keyspaces that name them give it no key: run ");
    append_command(member, to);
}

void unused_centre_warn_of_other(const struct keyspace_config *keyspaces, uint32_t count,
                                 struct bytes member, struct bytes centre, struct buffer *to) {
    if (centre.size == 0 || !name_only_others(keyspaces, count, centre))
        return;
    text_append_quoted(to, member, MAP_NAME_MAX);
    text_append(to, " gets no key until a keyspace names its data centre ");
    text_append_quoted(to, centre, MAP_TEXT_MAX);
    text_append(to, ". If that name is wrong, run ");
    append_command(member, to);
}
