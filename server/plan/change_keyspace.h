/* change_keyspace: `dunlin cluster keyspace [NAME] n=5 r=3 w=3`: from an operator's words to what
 * the map is to have.
 *
 *     struct map_change change;
 *     if (change_keyspace_read(map, NULL, "n=5", 1, &change, &problem)) ...
 *
 * The settings are those of a node's file (docs/reference/settings.md). What is not given stays as
 * it is, but for the quorums: with another n alone they become a majority of it, as in the file.
 */
#ifndef DUNLIN_SERVER_CHANGE_KEYSPACE_H
#define DUNLIN_SERVER_CHANGE_KEYSPACE_H

#include "engine/cluster/map/cluster_map.h"

/* Whether a word is a setting, and not a name. */
bool change_keyspace_is_setting(const char *word);
/* `name` null: the keyspace with the empty prefix. A name that is not known yet needs a prefix.
 * Texts of the change are borrowed from the map and the words. False: a sentence says why. */
MUST_USE bool change_keyspace_read(const struct map_contents *map, const char *name,
                                   char **settings, int count, struct map_change *change,
                                   struct buffer *problem);
/* False with a sentence if no cluster may get a keyspace with this prefix. */
MUST_USE bool change_keyspace_may_add(const struct keyspace_config *keyspace,
                                      struct buffer *problem);
/* Whether the planned change is about the keyspace of this name; null as above. */
bool change_keyspace_concerns(const struct map_contents *map, const struct map_change *change,
                              const char *name);
/* "keyspace default: n 5, r 3, w 3", a line each, for keyspaces that change now. */
void change_keyspace_describe_changes(const struct map_contents *map, struct buffer *to);
/* What an operator should know before the change begins; a sentence a line. */
void change_keyspace_warn(const struct map_contents *now, const struct map_contents *then,
                          struct buffer *to);
/* A line, if the keyspace has one copy although the cluster has several hosts. */
void change_keyspace_warn_of_one_copy(const struct keyspace_config *keyspace, uint32_t hosts,
                                      struct buffer *to);

/* Appends the command that makes `wanted`, whose keys the keyspace `present` has now. */
void change_keyspace_append_command(const struct keyspace_config *present,
                                    const struct keyspace_config *wanted, struct buffer *to);
/* "keyspace cart", and its database if it has only one. */
void change_keyspace_append_name(struct buffer *to, const struct keyspace_config *keyspace);

#endif
