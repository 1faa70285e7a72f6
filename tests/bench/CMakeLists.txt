# The programs of the benchmarks, which scripts/benchmark and scripts/bench/ run. No test does.

set(paced_load cluster/paced_load.c ${PROJECT_SOURCE_DIR}/harness/base/histogram.c)
add_executable(move_bench cluster/move_bench.c cluster/distance.c ${paced_load})
add_executable(probe_bench cluster/probe_bench.c ${paced_load})
add_executable(latency_bench cluster/latency_bench.c ${paced_load})
foreach(name move_bench probe_bench latency_bench)
    target_compile_definitions(${name} PRIVATE _GNU_SOURCE)
    target_link_libraries(${name} PRIVATE dunlin_server_test_helpers dunlin_server
                          PkgConfig::CMOCKA dunlin_test_support)
endforeach()

add_executable(bulk_bench cluster/bulk_bench.c ../support/check_failed.c
               ${PROJECT_SOURCE_DIR}/harness/base/histogram.c)
target_compile_definitions(bulk_bench PRIVATE _GNU_SOURCE)
target_link_libraries(bulk_bench PRIVATE dunlin_base PkgConfig::HIREDIS m)

add_executable(size_bench cluster/size_bench.c ../support/check_failed.c)
target_link_libraries(size_bench PRIVATE dunlin_harness)

add_executable(stall_bench store/stall_bench.c store/bench_data.c store/bench_measure.c)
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

file(GLOB BENCH_SOURCES CONFIGURE_DEPENDS store/bench_*.c store/store_bench.c)
add_executable(store_bench ${BENCH_SOURCES} ${PROJECT_SOURCE_DIR}/harness/base/histogram.c)
target_compile_definitions(store_bench PRIVATE _GNU_SOURCE)
target_include_directories(store_bench SYSTEM PRIVATE ${ROCKSDB_INCLUDE} ${LEVELDB_INCLUDE})
target_link_libraries(store_bench PRIVATE dunlin_config dunlin_blocking_store ${ROCKSDB_LIBRARY}
                      ${LEVELDB_LIBRARY} m)
