#include "engine/cluster/map/cluster_map_rules.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_codec.h"
#include "engine/data/stored_formats.h"
#include "engine/placement/key_places.h"

static bool complain(struct buffer *problem, const char *sentence) {
    text_append(problem, sentence);
    return false;
}

/* "member n2: it needs an address" */
static bool complain_about(struct buffer *problem, const char *what, struct bytes name,
                           const char *why) {
    text_append(problem, what);
    text_append(problem, " ");
    text_append_quoted(problem, name, MAP_TEXT_MAX);
    text_append(problem, ": ");
    return complain(problem, why);
}

static bool complain_about_partition(struct buffer *problem, uint32_t partition, const char *why) {
    text_append(problem, "partition ");
    text_append_u64(problem, partition);
    text_append(problem, ": ");
    return complain(problem, why);
}

/* --- members ---------------------------------------------------------------------------------- */

static bool text_fits(struct bytes text) {
    return text.size <= MAP_TEXT_MAX;
}

/* Why the member makes no sense by itself, or null. */
static const char *fault_of_member(const struct map_member *member) {
    if (member->name.size < 1 || member->name.size > MAP_NAME_MAX)
        return "a name has from 1 to 63 characters";
    if (member->weight < 1 || member->weight > MAP_WEIGHT_MAX)
        return "weight must be from 1 to 64";
    if (member->host.size == 0)
        return "it needs a host";
    if (!text_fits(member->address) || !text_fits(member->client_address) ||
        !text_fits(member->host) || !text_fits(member->rack) || !text_fits(member->datacentre))
        return "no text may have more than 255 characters";
    return NULL;
}

static bool contains(const uint64_t *ids, uint32_t count, uint64_t id) {
    uint32_t low = 0;
    uint32_t high = count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (ids[middle] < id)
            low = middle + 1;
        else
            high = middle;
    }
    return low < count && ids[low] == id;
}

static bool members_are_valid(const struct map_contents *contents, struct buffer *problem) {
    uint32_t serving = 0;
    if (contents->member_count < 1 || contents->member_count > MAP_MEMBERS_MAX)
        return complain(problem, "there must be from 1 to 1024 members");
    for (uint32_t i = 0; i < contents->member_count; i++) {
        const struct map_member *member = &contents->members[i];
        const char *fault = fault_of_member(member);
        if (fault == NULL && contents->member_count > 1 && member->address.size == 0)
            fault = "it needs an address";
        if (fault == NULL && contains(contents->banned, contents->banned_count, member->id))
            fault = "a member of this name was removed, and its name never comes back";
        if (fault != NULL)
            return complain_about(problem, "member", member->name, fault);
        if (i > 0 && contents->members[i - 1].id == member->id)
            return complain_about(problem, "member", member->name, "the name is given twice");
        if (i > 0 && contents->members[i - 1].id > member->id)
            return complain(problem, "the members are not in the order of their ids");
        serving += member->standing == STANDING_SERVING;
    }
    return serving > 0 ||
           complain(problem, "no member would serve any more: wait until a new one has taken over");
}

/* A host stands in one place: copies could not be spread over places that burn together. */
static bool hosts_are_whole(const struct map_contents *contents, const uint64_t *hosts,
                            struct buffer *problem) {
    for (uint32_t i = 0; i < contents->member_count; i++) {
        const struct map_member *member = &contents->members[i];
        for (uint32_t j = 0; j < i; j++) {
            const struct map_member *other = &contents->members[j];
            if (hosts[i] == hosts[j] && !(bytes_equal(member->rack, other->rack) &&
                                          bytes_equal(member->datacentre, other->datacentre)))
                return complain_about(problem, "member", member->name,
                                      "another one on its host has another rack or data centre");
        }
    }
    return true;
}

/* --- partitions ------------------------------------------------------------------------------- */

/* Why no partition may have these owners, or null. */
static const char *fault_of_owners(const struct map_contents *contents,
                                   const struct map_owners *owners) {
    if (owners->count > MAP_OWNERS_MAX)
        return "it has more than 15 replicas";
    for (uint32_t i = 0; i < owners->count; i++) {
        if (owners->members[i] >= contents->member_count)
            return "a replica is not among the members";
        for (uint32_t j = 0; j < i; j++) {
            if (owners->members[i] == owners->members[j])
                return "a member owns it twice";
        }
    }
    return NULL;
}

/* A member that is lost while others take over cannot be replaced before they have. */
static bool may_own(const struct map_contents *contents, uint16_t member) {
    const struct map_member *owner = &contents->members[member];
    return !map_member_leaves(owner) || (contents->is_joint && owner->standing == STANDING_LOST);
}

/* What holds for the owners that it is to have in the end. Those that it has may share a host until
 * the partition has moved. */
static const char *fault_of_target(const struct map_contents *contents, const uint64_t *hosts,
                                   const struct map_owners *target) {
    for (uint32_t i = 0; i < target->count; i++) {
        if (!may_own(contents, target->members[i]))
            return "it would stay with a member that leaves";
        for (uint32_t j = 0; j < i; j++) {
            if (hosts[target->members[i]] == hosts[target->members[j]])
                return "two of its replicas are on one host";
        }
    }
    return NULL;
}

/* Keyspaces that nest make do with a shorter list. Of others, one could be left without a place. */
static uint32_t fewest_owners(const struct keyspace_config *keyspaces, uint32_t count) {
    bool nest = key_places_find_unnested(keyspaces, count) == count;
    return nest ? 0 : key_places_spread(keyspaces, count).count;
}

static bool partitions_are_valid(const struct map_contents *contents, const uint64_t *hosts,
                                 struct buffer *problem) {
    uint32_t count = contents->partition_count;
    if (count == 0 || count > MAP_PARTITIONS_MAX || (count & (count - 1)) != 0)
        return complain(problem, "the number of partitions must be a power of two up to 16384");
    uint32_t fewest = fewest_owners(contents->keyspaces, contents->keyspace_count);
    uint32_t fewest_then =
        contents->next_keyspace_count == 0
            ? fewest
            : fewest_owners(contents->next_keyspaces, contents->next_keyspace_count);
    for (uint32_t i = 0; i < count; i++) {
        const struct map_partition *partition = &contents->partitions[i];
        const char *fault = partition->owners.count == 0 ? "it has no replica" : NULL;
        if (partition->since < 1 || partition->since > contents->version)
            fault = "it has its replicas since a version that is not there yet";
        if (fault == NULL)
            fault = fault_of_owners(contents, &partition->owners);
        if (fault == NULL && partition->next.count == 0 && contents->next_keyspace_count > 0)
            fault = "it does not move, though keyspaces change";
        if (fault == NULL)
            fault = fault_of_owners(contents, &partition->next);
        const struct map_owners *target = map_partition_target(partition);
        if (fault == NULL)
            fault = fault_of_target(contents, hosts, target);
        if (fault == NULL && target->count != map_partition_target(contents->partitions)->count)
            fault = "it has more or fewer replicas than the others";
        if (fault == NULL && (partition->owners.count < fewest || target->count < fewest_then))
            fault = "it has fewer replicas than the keyspaces name";
        if (fault != NULL)
            return complain_about_partition(problem, i, fault);
    }
    return true;
}

/* --- keyspaces -------------------------------------------------------------------------------- */

static const char *fault_of_keyspace(const struct keyspace_config *keyspace) {
    if (keyspace->name.size == 0)
        return "it needs a name";
    if (!text_fits(keyspace->name) || !text_fits(keyspace->prefix))
        return "no text may have more than 255 characters";
    if (keyspace->n < 1 || keyspace->n > MAP_OWNERS_MAX)
        return "n must be from 1 to 15";
    if (keyspace->r < 1 || keyspace->r > keyspace->n)
        return "r must be from 1 to n";
    if (keyspace->w < 1 || keyspace->w > keyspace->n)
        return "w must be from 1 to n";
    if (keyspace->dw > keyspace->n || keyspace->pr > keyspace->n || keyspace->pw > keyspace->n)
        return "none of dw, pr and pw may be more than n";
    if (keyspace->centres.count > 0 && centres_total(&keyspace->centres) != keyspace->n)
        return "n must be the sum of what its data centres have";
    if (keyspace->centres.count == 0 && (keyspace->r_place | keyspace->w_place) != QUORUM_ANYWHERE)
        return "the quorums local and each need an n for each data centre";
    if (!keyspace_home_is_sound(keyspace))
        return "home must be one of the data centres in n";
    if (keyspace_linearizable_fault(keyspace) != NULL)
        return keyspace_linearizable_fault(keyspace);
    if (keyspace->key_class >= MAP_CLASSES_MAX)
        return "its keys are in none of the 8 classes";
    return NULL;
}

static bool keyspaces_are_valid(const struct keyspace_config *keyspaces, uint32_t count,
                                struct buffer *problem) {
    if (count < 1 || count > MAP_KEYSPACES_MAX)
        return complain(problem, "there must be from 1 to 32 keyspaces");
    if (!keyspace_is_default(&keyspaces[0]))
        return complain(problem, "one keyspace must have the empty prefix, for all other keys");
    for (uint32_t i = 0; i < count; i++) {
        const struct keyspace_config *keyspace = &keyspaces[i];
        const char *fault = fault_of_keyspace(keyspace);
        int order = i == 0 ? -1 : keyspace_compare(&keyspace[-1], keyspace);
        if (fault == NULL && order == 0)
            fault = "another one has the same prefix";
        if (fault != NULL)
            return complain_about(problem, "keyspace", keyspace->name, fault);
        if (order > 0)
            return complain(problem, "the keyspaces are not in the order of their prefixes");
    }
    return key_places_count(keyspaces, count) <= MAP_OWNERS_MAX ||
           complain(problem, KEY_PLACES_TOO_MANY);
}

/* Hosts of members that stay. */
uint32_t map_hosts_in(const struct map_contents *contents, struct bytes centre) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < contents->member_count; i++) {
        const struct map_member *member = &contents->members[i];
        bool is_new = !map_member_leaves(member) && bytes_equal(member->datacentre, centre);
        for (uint32_t j = 0; j < i && is_new; j++)
            is_new = map_member_leaves(&contents->members[j]) ||
                     !bytes_equal(contents->members[j].host, member->host);
        count += is_new;
    }
    return count;
}

/* "keyspace shop: there are only 2 hosts in data centre west, for 3 replicas" */
static bool centres_have_room(const struct map_contents *contents,
                              const struct keyspace_config *keyspace, struct buffer *problem) {
    for (uint32_t i = 0; i < keyspace->centres.count; i++) {
        const struct centre *centre = &keyspace->centres.list[i];
        uint32_t hosts = map_hosts_in(contents, centre->name);
        if (centre->n <= hosts)
            continue;
        (void)complain_about(problem, "keyspace", keyspace->name, "");
        centres_complain(problem, centre, hosts);
        return false;
    }
    return true;
}

/* Of what keyspaces will be in the end: until then, a data centre may be on its way out. */
static bool centres_are_valid(const struct map_contents *contents, struct buffer *problem) {
    uint32_t count;
    const struct keyspace_config *keyspaces = map_target_keyspaces(contents, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (!centres_have_room(contents, &keyspaces[i], problem))
            return false;
    }
    /* Founders make the first map before they know their version, and later maps inherit its
     * keyspaces. No member of an older release has such a file, so only a change is refused. */
    if (contents->protocol >= PROTOCOL_DEFAULTS ||
        key_places_find_unnested(contents->keyspaces, contents->keyspace_count) <
            contents->keyspace_count)
        return true;
    uint32_t odd = key_places_find_unnested(keyspaces, count);
    return odd == count ||
           complain_about(problem, "keyspace", keyspaces[odd].name, CENTRES_DO_NOT_NEST);
}

/* --- what is planned, and what was ------------------------------------------------------------ */

/* Whether a plan can be carried out is for cluster_map_change.c to say. */
static bool staged_are_valid(const struct map_contents *contents, struct buffer *problem) {
    if (contents->staged_count > MAP_STAGED_MAX)
        return complain(problem, "no more than 1024 changes can be planned: commit them first");
    for (uint32_t i = 0; i < contents->staged_count; i++) {
        const struct map_change *change = &contents->staged[i];
        bool has_member = change->kind == MAP_ADD || change->kind == MAP_REPLACE;
        const char *fault = has_member ? fault_of_member(&change->member) : NULL;
        if (fault != NULL)
            return complain_about(problem, "member", change->member.name, fault);
        fault = change->kind == MAP_KEYSPACE ? fault_of_keyspace(&change->keyspace) : NULL;
        if (fault != NULL)
            return complain_about(problem, "keyspace", change->keyspace.name, fault);
        if (!text_fits(change->member.host) || !text_fits(change->member.rack) ||
            !text_fits(change->member.datacentre) || change->name.size > MAP_NAME_MAX)
            return complain(problem, "a planned change has a text that is too long");
    }
    return true;
}

static bool banned_are_valid(const struct map_contents *contents, struct buffer *problem) {
    if (contents->banned_count > MAP_BANNED_MAX)
        return complain(problem, "no more than 65536 members can ever be removed");
    for (uint32_t i = 1; i < contents->banned_count; i++) {
        if (contents->banned[i - 1] >= contents->banned[i])
            return complain(problem, "the banned ids are not in order");
    }
    return true;
}

static uint64_t *hosts_of(const struct map_contents *contents) {
    uint64_t *hosts = memory_allocate(contents->member_count * sizeof *hosts);
    for (uint32_t i = 0; i < contents->member_count; i++)
        hosts[i] = hash64(contents->members[i].host);
    return hosts;
}

static bool added_are_allowed(const struct map_contents *contents, struct buffer *problem) {
    for (uint32_t i = 0; i < KEYSPACE_ADDED; i++) {
        if (contents->protocol >= keyspace_added_since(i) || !map_sets_added(contents, i))
            continue;
        text_append(problem, "the setting ");
        text_append(problem, keyspace_added_row(i)->key);
        text_append(problem, " needs the cluster's version ");
        text_append_u64(problem, keyspace_added_since(i));
        return complain(problem, ": run `dunlin cluster upgrade` first");
    }
    if (contents->protocol < PROTOCOL_DEFAULTS && map_has_dw_as_word(contents))
        return complain(problem, "`dw: w` needs the cluster's version 14: run `dunlin cluster "
                                 "upgrade` first");
    return true;
}

bool map_terms_are_valid(const struct map_contents *contents, struct buffer *problem) {
    if (contents->version == 0 || contents->protocol == 0)
        return complain(problem, "the versions of map and protocol begin with 1");
    if (!added_are_allowed(contents, problem))
        return false;
    if (!banned_are_valid(contents, problem) || !members_are_valid(contents, problem) ||
        !keyspaces_are_valid(contents->keyspaces, contents->keyspace_count, problem) ||
        !staged_are_valid(contents, problem))
        return false;
    if (contents->next_keyspace_count > 0 &&
        !keyspaces_are_valid(contents->next_keyspaces, contents->next_keyspace_count, problem))
        return false;
    if (!centres_are_valid(contents, problem))
        return false;
    uint64_t *hosts = hosts_of(contents);
    bool valid = hosts_are_whole(contents, hosts, problem);
    memory_release(hosts);
    return valid;
}

bool map_contents_are_valid(const struct map_contents *contents, struct buffer *problem) {
    if (!map_terms_are_valid(contents, problem))
        return false;
    uint64_t *hosts = hosts_of(contents);
    bool valid = partitions_are_valid(contents, hosts, problem);
    memory_release(hosts);
    if (valid && contents->protocol < PROTOCOL_ACTORS && map_is_wide(contents))
        return complain(problem, "an n above 8 needs the cluster's version 8: run `dunlin cluster "
                                 "upgrade` first");
    return valid;
}
