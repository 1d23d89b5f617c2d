# `cmake --install` and `cpack`. What the programs need at run time Debian's packager finds by itself.
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

# Man pages and completions, made of what the programs say with --help.
set(texts ${PROJECT_BINARY_DIR}/texts)
add_custom_command(
  OUTPUT ${texts}/ledgerctl.bash
  COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/ops/package/describe.py --version ${PROJECT_VERSION} --out ${texts}
          $<TARGET_FILE:ledgerd> $<TARGET_FILE:ledgerctl> $<TARGET_FILE:ledger-bench>
  DEPENDS ${PROJECT_SOURCE_DIR}/ops/package/describe.py ledgerd ledgerctl ledger-bench
  VERBATIM)
add_custom_target(package_texts ALL DEPENDS ${texts}/ledgerctl.bash)
# The list of parts names Debian's packages.
find_program(DPKG_QUERY dpkg-query)
if(DPKG_QUERY)
  add_custom_command(
    OUTPUT ${texts}/paxledger.spdx.json
    COMMAND ${Python3_EXECUTABLE} ${PROJECT_SOURCE_DIR}/ops/package/parts.py --version ${PROJECT_VERSION} $<TARGET_FILE:ledgerd>
            $<TARGET_FILE:ledgerctl> > ${texts}/paxledger.spdx.json
    DEPENDS ${PROJECT_SOURCE_DIR}/ops/package/parts.py ${PROJECT_SOURCE_DIR}/console/package-lock.json ${texts}/ledgerctl.bash)
  add_custom_target(package_parts ALL DEPENDS ${texts}/paxledger.spdx.json)
  add_dependencies(package_texts package_parts)
  install(FILES ${texts}/paxledger.spdx.json DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT server)
endif()

install(TARGETS ledgerd ledgerctl ledger-bench RUNTIME COMPONENT server)
# A server's own libstdc++ can be older than the compiler's. Linking it statically would leave Debian's C++ libraries with a second copy.
set_target_properties(ledgerd ledgerctl ledger-bench PROPERTIES INSTALL_RPATH $ORIGIN/../lib/paxledger)
install(FILES ${PAXLEDGER_LIBSTDCXX} DESTINATION lib/paxledger RENAME libstdc++.so.6 COMPONENT server)
install(FILES ${texts}/ledgerd.8 DESTINATION ${CMAKE_INSTALL_MANDIR}/man8 COMPONENT server)
install(FILES ${texts}/ledgerctl.1 ${texts}/ledger-bench.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 COMPONENT server)
install(FILES ${texts}/ledgerctl.bash DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions RENAME ledgerctl COMPONENT server)
install(FILES ${texts}/_ledgerctl DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions COMPONENT server)
install(PROGRAMS ../certificates DESTINATION ${CMAKE_INSTALL_DATADIR}/paxledger COMPONENT server)
install(FILES ${PROJECT_SOURCE_DIR}/services/alerts/alerts.yaml dashboard.json DESTINATION ${CMAKE_INSTALL_DATADIR}/paxledger COMPONENT
  server)
install(FILES haproxy.cfg kubernetes.yaml nginx.conf warehouse-duckdb.sql DESTINATION ${CMAKE_INSTALL_DATADIR}/paxledger COMPONENT server)
install(DIRECTORY chart DESTINATION ${CMAKE_INSTALL_DATADIR}/paxledger COMPONENT server PATTERN __pycache__ EXCLUDE)
set(manual ARCHITECTURE.md CONTRIBUTING.md LICENSE README.md SECURITY.md)
list(TRANSFORM manual PREPEND ${PROJECT_SOURCE_DIR}/)
install(FILES ${manual} DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT server)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/docs DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT server)

# What the console holds of others asks that its licence goes with it.
foreach(part preact uplot)
  install(FILES ${PROJECT_SOURCE_DIR}/console/node_modules/${part}/LICENSE
    DESTINATION ${CMAKE_INSTALL_DOCDIR} RENAME LICENSE.${part} COMPONENT server OPTIONAL)
endforeach()
install(FILES ${PROJECT_SOURCE_DIR}/console/node_modules/oauth4webapi/LICENSE.md
  DESTINATION ${CMAKE_INSTALL_DOCDIR} RENAME LICENSE.oauth4webapi COMPONENT server OPTIONAL)
install(CODE "
  if(\"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}\" MATCHES /_CPack_Packages/ AND NOT EXISTS \"${PROJECT_BINARY_DIR}/api/console/index.html\")
    message(FATAL_ERROR \"ledgerd was built without the console: run ops/install-packages build, and build again\")
  endif()" COMPONENT server)

# Units name the programs where they will be: known only when they are installed, and of a package not by the folder in which it is put together.
# Each is filled in at its destination, because installations that run at the same time share the build tree.
foreach(unit paxledger paxledger@ paxledger-backup paxledger-export@)
  install(FILES ${unit}.service.in DESTINATION lib/systemd/system RENAME ${unit}.service COMPONENT server)
  install(CODE "
    set(programs \"\${CMAKE_INSTALL_PREFIX}/${CMAKE_INSTALL_BINDIR}\")
    if(programs MATCHES /_CPack_Packages/)
      set(programs /usr/bin)
    endif()
    configure_file(\"${CMAKE_CURRENT_SOURCE_DIR}/${unit}.service.in\"
      \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/lib/systemd/system/${unit}.service\" NO_SOURCE_PERMISSIONS @ONLY)" COMPONENT server)
endforeach()
install(FILES paxledger.sysusers DESTINATION lib/sysusers.d RENAME paxledger.conf COMPONENT server)

install(TARGETS paxledger_client EXPORT paxledger ARCHIVE COMPONENT client)
install(FILES ${PROJECT_SOURCE_DIR}/clients/cpp/client.h DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/paxledger/api COMPONENT client)
install(FILES ${PROJECT_SOURCE_DIR}/clients/cpp/LICENSE DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/libpaxledger-dev COMPONENT client)
install(EXPORT paxledger NAMESPACE paxledger:: FILE paxledger-targets.cmake DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/paxledger COMPONENT
  client)
configure_package_config_file(paxledger-config.cmake.in ${PROJECT_BINARY_DIR}/paxledger-config.cmake
  INSTALL_DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/paxledger NO_SET_AND_CHECK_MACRO)
write_basic_package_version_file(${PROJECT_BINARY_DIR}/paxledger-config-version.cmake COMPATIBILITY SameMajorVersion)
install(FILES ${PROJECT_BINARY_DIR}/paxledger-config.cmake ${PROJECT_BINARY_DIR}/paxledger-config-version.cmake
  DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/paxledger COMPONENT client)

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME paxledger)
set(CPACK_PACKAGE_CONTACT "PaxLedger maintainers <maintainers@paxledger.invalid>")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_COMPONENTS_ALL server client)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_SERVER_PACKAGE_NAME paxledger)
set(CPACK_DEBIAN_SERVER_PACKAGE_SECTION database)
set(CPACK_DEBIAN_SERVER_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_SERVER_PACKAGE_DEPENDS "openssl, procps, python3, tzdata")
set(CPACK_DEBIAN_SERVER_PACKAGE_RECOMMENDS "systemd, ca-certificates")
set(CPACK_DEBIAN_SERVER_PACKAGE_CONTROL_EXTRA "${PROJECT_SOURCE_DIR}/ops/package/postinst;${PROJECT_SOURCE_DIR}/ops/package/prerm")
set(CPACK_COMPONENT_SERVER_DESCRIPTION "A payment ledger replicated over data centres
 A node, its tools, and what runs it as a service.")
set(CPACK_DEBIAN_CLIENT_PACKAGE_NAME libpaxledger-dev)
set(CPACK_DEBIAN_CLIENT_PACKAGE_SECTION libdevel)
set(boost ${Boost_VERSION_MAJOR}.${Boost_VERSION_MINOR})
set(CPACK_DEBIAN_CLIENT_PACKAGE_DEPENDS
  "libabsl-dev, libboost${boost}-dev, libboost-json${boost}-dev, libboost-url${boost}-dev, libssl-dev, libxxhash-dev")
set(CPACK_COMPONENT_CLIENT_DESCRIPTION "C++ client of PaxLedger
 Header, archive and CMake package for programs that post transfers.")
include(CPack)
