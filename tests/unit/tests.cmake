# One program holds all unit tests, and CTest runs it once for each folder.

# main.cpp holds doctest itself, and repository.cpp the path of the checkout.
set(SEPARATE_FILES tests/unit/main.cpp tests/support/repository.cpp)
set_source_files_properties(tests/support/repository.cpp PROPERTIES COMPILE_DEFINITIONS SOURCE_DIR="${TOP}")
# These files try every state, and without optimisation would take most of the time of all tests.
set(BRUTE_FORCE_FILES tests/unit/analysis/chance/exact_states.cpp tests/support/brute_fit.cpp)
set_source_files_properties(${BRUTE_FORCE_FILES} PROPERTIES COMPILE_OPTIONS -O2)

file(GLOB_RECURSE UNIT_FILES CONFIGURE_DEPENDS RELATIVE ${TOP} tests/support/*.cpp tests/unit/*.cpp)
list(FILTER UNIT_FILES EXCLUDE REGEX "/(fuzz_main|mutants|output_failures)[.]cpp$")
if(SWARMPLAN_PORTABLE)
  list(FILTER UNIT_FILES EXCLUDE REGEX "^tests/unit/cli/(rehearse/|give_up_rights_test)")
endif()
list(REMOVE_ITEM UNIT_FILES ${SEPARATE_FILES} ${BRUTE_FORCE_FILES})
add_executable(unit_tests ${SEPARATE_FILES} ${BRUTE_FORCE_FILES})
add_units(unit_tests ${UNIT_FILES})
target_link_libraries(unit_tests PRIVATE cli own_warnings third_party doctest::doctest nlohmann_json::nlohmann_json)
target_compile_definitions(unit_tests PRIVATE DOCTEST_CONFIG_SUPER_FAST_ASSERTS)
if(APPLE)  # On Linux, iconv is part of the C library.
  find_library(iconv_SHARED iconv REQUIRED)
  target_link_libraries(unit_tests PRIVATE ${iconv_SHARED})
endif()

# With a real -O1, tests take longer to compile than to run.
if(NOT THROUGH_LLVM)
  set(UNOPTIMISED -O0 -U_FORTIFY_SOURCE)
endif()
target_compile_options(unit_tests PRIVATE ${UNOPTIMISED})

# This test makes calls of Linux's C library fail. It defines them itself, so it is a program of its own.
if(NOT OTHER_SYSTEM)
  add_executable(output_failures tests/unit/cli/output_failures.cpp)
  target_link_libraries(output_failures PRIVATE cli own_warnings third_party doctest::doctest ${CMAKE_DL_LIBS})
  target_compile_options(output_failures PRIVATE ${UNOPTIMISED})
  add_test(NAME output_failures COMMAND output_failures)
  sample_in_quick_tier(output_failures $<TARGET_FILE:output_failures>)
endif()

set(UNIT_FOLDERS ${UNIT_FILES})
list(FILTER UNIT_FOLDERS INCLUDE REGEX "_test[.]cpp$")
list(TRANSFORM UNIT_FOLDERS REPLACE "/[^/]*$" "")
list(REMOVE_DUPLICATES UNIT_FOLDERS)
foreach(folder ${UNIT_FOLDERS})
  get_filename_component(name ${folder} NAME)
  add_test(NAME unit_${name} COMMAND unit_tests -sf=*${folder}/* -sfe=*${folder}/*/* "-tce=HAProxy reads*")
  set_tests_properties(unit_${name} PROPERTIES FAIL_REGULAR_EXPRESSION "test cases: +0 ")
endforeach()
set_tests_properties(unit_application PROPERTIES COST 1000)  # The longest test starts first.
sample_in_quick_tier(unit_scripts $<TARGET_FILE:unit_tests> -sf=*tests/unit/output/scripts/*)

add_script_test(unit_with_servers PART engines CLIENT
  COMMAND $<TARGET_FILE:unit_tests> -sf=*/haproxy_text_test.cpp,*/stack_yaml_test.cpp,*/leftovers_test.cpp,*/recorder_test.cpp)
add_script_test(malformed_rule_pages COMMAND unit/rules/malformed_pages ${CMAKE_COMMAND})
