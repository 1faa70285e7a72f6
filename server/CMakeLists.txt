# Files in YAML that people write: the daemon's configuration, and the scenarios of the harness.
# With them, the writers that quote users' text, and the reader of options.
file(GLOB CONFIG_SOURCES CONFIGURE_DEPENDS text/*.c options/*.c yaml/*.c)
add_library(dunlin_config STATIC ${CONFIG_SOURCES})
target_compile_definitions(dunlin_config PRIVATE _GNU_SOURCE)
target_link_libraries(dunlin_config PUBLIC dunlin_base PkgConfig::CYAML PkgConfig::YAML
                      PkgConfig::JANSSON)

pkg_check_modules(HTTP REQUIRED IMPORTED_TARGET libmicrohttpd)
pkg_check_modules(TLS REQUIRED IMPORTED_TARGET libssl>=3 libcrypto>=3)

# The server library (everything but main) and the command dunlin.
file(GLOB SERVER_SOURCES CONFIGURE_DEPENDS offline/*.c log/*.c tls/*.c client/*.c plan/*.c
     daemon/*.c daemon/*/*.c tools/*.c tools/store/*.c tools/cluster/*.c tools/cluster/*/*.c
     tools/backup/*.c)
add_library(dunlin_server STATIC ${SERVER_SOURCES})
target_compile_definitions(dunlin_server PUBLIC _GNU_SOURCE)
optimize_lightly(daemon/config daemon/join plan tools/cluster)
target_link_libraries(dunlin_server PUBLIC dunlin_config dunlin_node dunlin_blocking_store
                      PkgConfig::UV PkgConfig::HIREDIS PkgConfig::HTTP PkgConfig::TLS m)

add_executable(dunlin main.c)
target_link_libraries(dunlin PRIVATE dunlin_server)
set_target_properties(dunlin PROPERTIES WHOLE_PROGRAM ON)
