# Dunlin as it is installed. scripts/checks/check-packages tries the Debian packages.
set(here ${CMAKE_CURRENT_LIST_DIR})
add_tiered_test(install/first_start_test /usr/bin/python3 ${here}/first_start_test.py
                $<TARGET_FILE_DIR:dunlin> ${PROJECT_VERSION})
add_tiered_test(install/check_programs ${here}/check_programs.sh ${PROJECT_BINARY_DIR} TIER push)
add_tiered_test(releases/interface_test /usr/bin/python3 ${here}/../releases/interface_test.py
                ${PROJECT_BINARY_DIR})
add_python_test(install/other_machines_test install/other_machines_test.py)
# Both write the list of installed files into the build tree.
set_tests_properties(install/check_programs releases/interface_test
                     PROPERTIES RESOURCE_LOCK install_manifest)

if(NOT DUNLIN_SANITIZE AND NOT DUNLIN_SANITIZE_THREADS)
    add_tiered_test(install/find_package ${here}/check_cmake_user.sh find ${PROJECT_BINARY_DIR})
    add_tiered_test(install/fetch_content ${here}/check_cmake_user.sh fetch TIER deep)
endif()
