#include "engine/store/table/block_codec.h"

#include "engine/base/memory.h"

#include <lz4.h>
#include <zstd.h>

/* An LZ4 byte stands for at most 255 bytes. A block within a Zstandard frame takes at least four
 * bytes and stands for at most 128 KiB. */
enum { LZ4_EXPANSION_MAX = 255, ZSTD_PIECE_SIZE_MIN = 4, ZSTD_PIECE_PLAIN_MAX = 128 * 1024 };

enum { ZSTD_CONTEXT_BYTES = 256 * 1024 };

/* Without it a sound block would look damaged. So when zstd finds no memory, the host is asked for
 * some: it gives up its reserve, or does not return. */
static ZSTD_DCtx *create_decompressor(void) {
    ZSTD_DCtx *context;
    for (size_t wanted = ZSTD_CONTEXT_BYTES; (context = ZSTD_createDCtx()) == NULL; wanted *= 2)
        memory_release(memory_allocate(wanted));
    return context;
}

void block_codec_deinit(struct block_codec *codec) {
    ZSTD_freeCCtx(codec->zstd_compressor);
    ZSTD_freeDCtx(codec->zstd_decompressor);
    *codec = (struct block_codec){0};
}

static size_t compress_zstd(struct block_codec *codec, struct bytes contents, uint8_t *to,
                            size_t room) {
    if (codec->zstd_compressor == NULL)
        codec->zstd_compressor = ZSTD_createCCtx();
    /* Without memory for zstd, the block is stored uncompressed. */
    if (codec->zstd_compressor == NULL)
        return 0;
    size_t size = ZSTD_compressCCtx(codec->zstd_compressor, to, room, contents.data, contents.size,
                                    BLOCK_ZSTD_LEVEL);
    return ZSTD_isError(size) ? 0 : size;
}

size_t block_codec_compress(struct block_codec *codec, enum block_compression compression,
                            struct bytes contents, uint8_t *to, size_t room) {
    switch (compression) {
    case COMPRESSION_NONE:
        break;
    case COMPRESSION_LZ4: {
        int size = LZ4_compress_default((const char *)contents.data, (char *)to, (int)contents.size,
                                        (int)room);
        return size <= 0 ? 0 : (size_t)size;
    }
    case COMPRESSION_ZSTD:
        return compress_zstd(codec, contents, to, room);
    }
    CHECK_UNREACHABLE("plain contents are not compressed");
}

uint64_t block_codec_plain_size_max(enum block_compression compression, size_t stored_size) {
    switch (compression) {
    case COMPRESSION_NONE:
        break;
    case COMPRESSION_LZ4:
        return (uint64_t)stored_size * LZ4_EXPANSION_MAX;
    case COMPRESSION_ZSTD:
        return (uint64_t)(stored_size / ZSTD_PIECE_SIZE_MIN + 1) * ZSTD_PIECE_PLAIN_MAX;
    }
    return stored_size;
}

static bool decompress_zstd(struct block_codec *codec, struct bytes stored, uint8_t *to,
                            size_t plain_size) {
    if (codec->zstd_decompressor == NULL)
        codec->zstd_decompressor = create_decompressor();
    size_t size =
        ZSTD_decompressDCtx(codec->zstd_decompressor, to, plain_size, stored.data, stored.size);
    return !ZSTD_isError(size) && size == plain_size;
}

bool block_codec_decompress(struct block_codec *codec, enum block_compression compression,
                            struct bytes stored, uint8_t *to, size_t plain_size) {
    switch (compression) {
    case COMPRESSION_NONE:
        break;
    case COMPRESSION_LZ4: {
        int size = LZ4_decompress_safe((const char *)stored.data, (char *)to, (int)stored.size,
                                       (int)plain_size);
        return size >= 0 && (size_t)size == plain_size;
    }
    case COMPRESSION_ZSTD:
        return decompress_zstd(codec, stored, to, plain_size);
    }
    CHECK_UNREACHABLE("plain contents are not compressed");
}
