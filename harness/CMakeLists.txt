# The harness library (everything but main) and the command dunlin-sim.
file(GLOB_RECURSE HARNESS_SOURCES CONFIGURE_DEPENDS *.c)
list(FILTER HARNESS_SOURCES EXCLUDE REGEX "/harness/main\\.c$")
list(FILTER HARNESS_SOURCES EXCLUDE REGEX "/harness/programs/preload/")
file(GLOB_RECURSE REPORT_SOURCES CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/reports/*.c)
list(FILTER REPORT_SOURCES EXCLUDE REGEX "/reports/play/wasm/")
# Pages and plots are texts of the program: people change them where they lie.
set(reports ../reports)
set(tradeoff ../reports/tradeoff)
set(TEXTS explain/page.html=PAGE_TEMPLATE ../scenarios/tradeoff.yaml=TRADEOFF_SCENARIO
    ${reports}/plot.gnuplot=PLOT_BEGIN ${reports}/freshness.gnuplot=PLOT_FRESHNESS
    ${reports}/likelihood.gnuplot=PLOT_LIKELIHOOD ${reports}/coverage.gnuplot=PLOT_COVERAGE
    ${reports}/compare.gnuplot=PLOT_COMPARE
    ${reports}/compare/compare.html=COMPARE_PAGE ${reports}/compare/variants.gnuplot=PLOT_VARIANTS
    ${reports}/compare/curves.gnuplot=PLOT_CURVES
    ${tradeoff}/tradeoff.html=TRADEOFF_PAGE ${tradeoff}/*.js=TRADEOFF_SCRIPT
    ${tradeoff}/availability.gnuplot=PLOT_AVAILABILITY ${tradeoff}/latency.gnuplot=PLOT_LATENCY
    ${tradeoff}/choice.gnuplot=PLOT_CHOICE)
list(APPEND TEXTS ${reports}/play/*.js=PLAY_SCRIPT ${reports}/play/play.html=PLAY_PAGE
     ${reports}/play/play.css=PLAY_STYLE ../scenarios/play/*.yaml=PLAY_SCENARIOS)
list(APPEND TEXTS ${reports}/views/*.js=VIEWS_SCRIPT ${reports}/views/views.css=VIEWS_STYLE
     ${reports}/tour/*.js=TOUR_SCRIPT ${reports}/tour/tour.html=TOUR_PAGE
     ../scenarios/tour/*.yaml=TOUR_SCENARIOS)
list(APPEND TEXTS suite/hooks/dunlin_tests.py=HOOK_PYTHON
     suite/hooks/sitecustomize.py=HOOK_PYTHON_SITE suite/hooks/*.rb=HOOK_RUBY
     suite/hooks/*.js=HOOK_NODE programs/inspect_key.lua=INSPECT_KEY_SCRIPT)
foreach(name first_scenario own_cluster github_workflow gitlab_job find_commit get_program
        run_scenarios)
    string(TOUPPER ${name} symbol)
    list(APPEND TEXTS init/templates/${name}.in=INIT_${symbol})
endforeach()
foreach(text ${TEXTS})
    string(REGEX MATCH "^(.*)=(.*)$" text ${text})
    file(GLOB file CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${CMAKE_MATCH_1})
    set(symbol ${CMAKE_MATCH_2})
    set(source ${CMAKE_CURRENT_BINARY_DIR}/${symbol}.c)
    list(TRANSFORM file REPLACE "(.+)" "#embed \"\\1\" suffix(,)\n")
    list(JOIN file "'\\f',\n" parts) # several files are joined by form feeds
    file(GENERATE OUTPUT ${source} CONTENT "const char ${symbol}[] = {\n${parts}0};\n")
    list(APPEND TEXT_SOURCES ${source})
endforeach()
# #embed gives bytes from 0 to 255, and texts in UTF-8 have some that a signed char cannot hold.
set_property(SOURCE ${TEXT_SOURCES} APPEND PROPERTY COMPILE_OPTIONS -funsigned-char)
add_library(dunlin_harness STATIC ${HARNESS_SOURCES} ${REPORT_SOURCES} ${TEXT_SOURCES}
            ${PROJECT_SOURCE_DIR}/server/memory/machine_memory.c)
target_compile_definitions(dunlin_harness PUBLIC _GNU_SOURCE)
optimize_lightly(commands explain explore export init replay scenario shrink suite sweep
                 ${reports}/compare ${reports}/play ${reports}/tour ${tradeoff})
# The engine comes after this archive on the linker's line, and needs the memory that it lends.
target_link_options(dunlin_harness PUBLIC -Wl,-u,host_memory_allocate)
target_link_libraries(dunlin_harness PUBLIC dunlin_procedures dunlin_world dunlin_tls
                      PkgConfig::UV m)
pkg_check_modules(EXPAT REQUIRED IMPORTED_TARGET expat)
pkg_check_modules(HTTP REQUIRED IMPORTED_TARGET libmicrohttpd)
pkg_check_modules(DW REQUIRED IMPORTED_TARGET libdw)
target_link_libraries(dunlin_harness PUBLIC PkgConfig::EXPAT PkgConfig::HTTP PkgConfig::DW)

add_executable(dunlin-sim main.c)
target_link_libraries(dunlin-sim PRIVATE dunlin_harness)
set_target_properties(dunlin-sim PROPERTIES WHOLE_PROGRAM ON)

# Users' programs load these, so they take no option of a sanitizer. The simulator looks for them
# from its own directory, in the build tree as where it is installed.
include(GNUInstallDirs)
file(GLOB PRELOAD_SOURCES CONFIGURE_DEPENDS programs/preload/preload_*.c)
add_library(dunlin-time MODULE ${PRELOAD_SOURCES})
add_library(dunlin-clock MODULE programs/preload/fast_clock.c programs/preload/preload_derived.c)
get_target_property(options dunlin-time COMPILE_OPTIONS)
list(FILTER options EXCLUDE REGEX "sanitize|lto")
set_target_properties(dunlin-time dunlin-clock PROPERTIES COMPILE_DEFINITIONS _GNU_SOURCE
    COMPILE_OPTIONS "${options};-U_FORTIFY_SOURCE" LINK_OPTIONS ""
    C_VISIBILITY_PRESET hidden LIBRARY_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/lib/dunlin)
add_dependencies(dunlin-sim dunlin-time dunlin-clock)
cmake_path(SET preload_directory NORMALIZE ${CMAKE_INSTALL_BINDIR}/../lib/dunlin)
install(TARGETS dunlin-time dunlin-clock DESTINATION ${preload_directory} COMPONENT simulator)

if(DUNLIN_CHECK_EACH_STEP)
    set_property(SOURCE run/run_nodes.c APPEND PROPERTY COMPILE_DEFINITIONS DUNLIN_CHECK_EACH_STEP)
endif()
