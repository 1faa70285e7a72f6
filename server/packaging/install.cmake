# What `cmake --install` adds to the library: both programs and the scenarios.
install(TARGETS dunlin dunlin-sim COMPONENT programs)
install(DIRECTORY scenarios DESTINATION ${CMAKE_INSTALL_DATADIR}/dunlin COMPONENT programs)
