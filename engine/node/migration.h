/* migration: brings a directory from below cluster version 13 to that version, during a start.
 *
 * No data changes, because later versions only add forms, and each absent record has a safe meaning
 * (docs/formats/node_state.md). A chosen map keeps its old `protocol`: members compare maps by
 * their digests, and that field decides who votes. So three things are left to do:
 *
 *     the record "disks" of version 12     its incomplete ranges are kept, and it is removed
 *     the directory's id                   is drawn anew
 *     the version in record and manifest   becomes 13
 *
 * The manifest comes last, so a start after a crash completes the migration. The host decides
 * whether a node may start on such a directory (server/daemon/join/old_directory.h).
 *
 *     loss_read_disks(node, saved);
 *     loss_begin(node);
 *     loss_rename_directory(node);
 *     while (migration_finish(node) != STORE_OK) ...      // in later steps
 */
#ifndef DUNLIN_NODE_MIGRATION_H
#define DUNLIN_NODE_MIGRATION_H

#include "engine/store/store.h"

struct node;

/* STORE_OK once all is on the disk. */
MUST_USE enum store_status migration_finish(struct node *node);

#endif
