/* backup_protocol: what a node and the clients of DBACKUP agree on (docs/formats/backup.md). */
#ifndef DUNLIN_DATA_BACKUP_PROTOCOL_H
#define DUNLIN_DATA_BACKUP_PROTOCOL_H

/* The checksums of stored backups depend on the size of a chunk, so it cannot change. */
enum { BACKUP_CHUNK_BYTES = 512 << 10, BACKUP_LEASE_SECONDS = 600 };

/* The elements of the reply to DBACKUP BEGIN. */
enum backup_part {
    BACKUP_PART_MAP,
    BACKUP_PART_KNOWLEDGE,
    BACKUP_PART_FILES,
    BACKUP_PART_STATEMENT, /* only with VOUCH */
    BACKUP_PARTS,
};

#endif
