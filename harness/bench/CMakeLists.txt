# Programs that measure parts of the store. Not run by the tests.
add_executable(stall_bench stall_bench.c bench_data.c bench_measure.c)
target_compile_definitions(stall_bench PRIVATE _GNU_SOURCE)
target_link_libraries(stall_bench PRIVATE dunlin_blocking_store m)

# store_bench measures the store beside RocksDB and LevelDB: built where both are installed.
# (scripts/install store-benchmark installs them; nothing else needs them.)
find_path(ROCKSDB_INCLUDE rocksdb/c.h)
find_library(ROCKSDB_LIBRARY rocksdb)
find_path(LEVELDB_INCLUDE leveldb/c.h)
find_library(LEVELDB_LIBRARY leveldb)
option(DUNLIN_STORE_BENCH "Build store_bench when RocksDB and LevelDB are there" ON)
if(NOT DUNLIN_STORE_BENCH OR NOT ROCKSDB_INCLUDE OR NOT ROCKSDB_LIBRARY OR NOT LEVELDB_INCLUDE
   OR NOT LEVELDB_LIBRARY)
    return()
endif()

file(GLOB BENCH_SOURCES CONFIGURE_DEPENDS bench_*.c store_bench.c)
add_executable(store_bench ${BENCH_SOURCES} ${PROJECT_SOURCE_DIR}/harness/base/histogram.c)
target_compile_definitions(store_bench PRIVATE _GNU_SOURCE)
target_include_directories(store_bench SYSTEM PRIVATE ${ROCKSDB_INCLUDE} ${LEVELDB_INCLUDE})
target_link_libraries(store_bench PRIVATE dunlin_config dunlin_blocking_store ${ROCKSDB_LIBRARY}
                      ${LEVELDB_LIBRARY} m)
