# What `cmake --install` adds to the library: the components daemon and simulator.
find_package(Perl QUIET)

# The man page and the completions are written from --help=rows when they are installed, so that
# they always have the commands of the installed program.
function(install_program program component)
    install(TARGETS ${program} COMPONENT ${component})
    if(NOT PERL_FOUND OR CMAKE_CROSSCOMPILING)
        message(STATUS "No man page and completions for ${program}: perl must be able to run it")
        return()
    endif()
    set(kinds man bash zsh)
    set(files ${CMAKE_INSTALL_MANDIR}/man1/${program}.1
              ${CMAKE_INSTALL_DATADIR}/bash-completion/completions/${program}
              ${CMAKE_INSTALL_DATADIR}/zsh/site-functions/_${program})
    foreach(kind file IN ZIP_LISTS kinds files)
        install(CODE "
            get_filename_component(file \"${file}\" ABSOLUTE BASE_DIR \"\${prefix}\")
            execute_process(COMMAND \"${PERL_EXECUTABLE}\" \"${FROM_HELP}\" ${kind}
                                    \"$<TARGET_FILE:${program}>\"
                            OUTPUT_VARIABLE text COMMAND_ERROR_IS_FATAL ANY)
            message(STATUS \"Installing: \$ENV{DESTDIR}\${file}\")
            file(WRITE \"\$ENV{DESTDIR}\${file}\" \"\${text}\")
            file(CHMOD \"\$ENV{DESTDIR}\${file}\"
                 PERMISSIONS OWNER_READ OWNER_WRITE GROUP_READ WORLD_READ)
            list(APPEND CMAKE_INSTALL_MANIFEST_FILES \"\${file}\")
        " COMPONENT ${component})
    endforeach()
endfunction()

set(FROM_HELP ${CMAKE_CURRENT_LIST_DIR}/from_help.pl)
install(CODE [[get_filename_component(prefix "${CMAKE_INSTALL_PREFIX}/" ABSOLUTE)]] ALL_COMPONENTS)
install_program(dunlin daemon)
install_program(dunlin-sim simulator)
install(DIRECTORY scenarios DESTINATION ${CMAKE_INSTALL_DATADIR}/dunlin COMPONENT simulator)
install(DIRECTORY server/packaging/haproxy server/packaging/kubernetes server/packaging/prometheus
        DESTINATION ${CMAKE_INSTALL_DATADIR}/dunlin USE_SOURCE_PERMISSIONS COMPONENT daemon)
# --help refers to these pages.
install(DIRECTORY docs DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT daemon)
install(FILES README.md DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT daemon)
