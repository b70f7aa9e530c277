include(doctest)
# Debian's own interpreter: it is the one that sees Debian's python3-jsonschema and python3-yaml.
set(PYTHON /usr/bin/python3 -B)

# All but programs of their own.
file(GLOB_RECURSE UNIT_FILES CONFIGURE_DEPENDS tests/*.cpp)
list(FILTER UNIT_FILES EXCLUDE REGEX "/(print_[a-z_]+|fuzz_[a-z_]+|bench_[a-z_]+|mutants|report_samples|foretell|steered_switch|wrong_prediction|output_failures)[.]cpp$")
json_first(UNIT_FILES)
add_executable(unit_tests ${UNIT_FILES})
set_source_files_properties(tests/support/repository.cpp PROPERTIES COMPILE_DEFINITIONS SOURCE_DIR="${CMAKE_SOURCE_DIR}")
target_link_libraries(unit_tests PRIVATE cli own_warnings third_party doctest::doctest
  nlohmann_json::nlohmann_json Boost::headers)
set_source_files_properties(tests/unit/main.cpp PROPERTIES SKIP_PRECOMPILE_HEADERS ON SKIP_UNITY_BUILD_INCLUSION ON)  # holds doctest itself
# They try every state, and without optimisation take most of the time of all tests.
set_source_files_properties(tests/unit/analysis/chance/exact_states.cpp tests/support/brute_fit.cpp
  PROPERTIES COMPILE_OPTIONS -O2 SKIP_PRECOMPILE_HEADERS ON SKIP_UNITY_BUILD_INCLUSION ON)
target_compile_definitions(unit_tests PRIVATE DOCTEST_CONFIG_SUPER_FAST_ASSERTS)
target_compile_options(unit_tests PRIVATE -O0 -U_FORTIFY_SOURCE)  # they take longer to compile than to run
precompile(unit_tests ${PRECOMPILED} <filesystem> <fstream> <random> <sstream>
  <doctest/doctest.h>)
# One test for each folder, and one for each file beside them. What needs a server or docker's client: unit_with_servers.
file(GLOB_RECURSE UNIT_PARTS RELATIVE ${CMAKE_SOURCE_DIR}/tests tests/*_test.cpp)
list(TRANSFORM UNIT_PARTS REPLACE "/.*" "/")
list(REMOVE_DUPLICATES UNIT_PARTS)
foreach(part ${UNIT_PARTS})
  string(REGEX REPLACE "/$|_test.cpp$" "" name ${part})
  add_test(NAME unit_${name} COMMAND unit_tests -sf=*tests/${part}* "-tce=HAProxy reads*")
  set_tests_properties(unit_${name} PROPERTIES FAIL_REGULAR_EXPRESSION "test cases: +0 ")
endforeach()
set_tests_properties(unit_application PROPERTIES COST 1000)  # the longest starts first

# A program that prints what the planner computes, for an oracle or a benchmark. Arguments as of add_executable.
function(add_planner_program name)
  add_executable(${name} ${ARGN})
  target_link_libraries(${name} PRIVATE planner own_warnings third_party nlohmann_json::nlohmann_json)
  target_compile_options(${name} PRIVATE ${QUICK_OPTIONS})
  target_precompile_headers(${name} REUSE_FROM planner)
endfunction()

# Writing with failures injected: it defines the C library's calls itself, so the program is its own.
add_executable(output_failures tests/unit/cli/output_failures.cpp)
target_link_libraries(output_failures PRIVATE cli own_warnings doctest::doctest ${CMAKE_DL_LIBS})
target_compile_options(output_failures PRIVATE -O0 -U_FORTIFY_SOURCE)
add_test(NAME output_failures COMMAND output_failures)

add_test(NAME malformed_rule_pages COMMAND ${CMAKE_SOURCE_DIR}/tests/unit/rules/malformed_pages ${CMAKE_COMMAND})

# add_oracle_test(NAME name COMMAND word… [ENGINE | NEWER | CLIENT] [SLOW part] [COST number])
# A test that asks something which is not ours, and may be absent: then it is skipped, loudly, and in CI it fails
# (tests/support/oracle). ENGINE: it starts Docker engines or other servers; NEWER: the newer engine, in NEWER_ENGINE; CLIENT: it asks
# docker's client. COST: the higher, the earlier it starts.
# Labels choose the tier: none for `./dev test`; engine (ENGINE, NEWER, CLIENT) for `./dev test engines`; slow (SLOW) for
# the part of `./dev test full` that it names. The newer engine is one for all presets, for it may have to be downloaded.
set(NEWER_ENGINE ${CMAKE_SOURCE_DIR}/build/newer_engine)
function(add_oracle_test)
  cmake_parse_arguments(PARSE_ARGV 0 ORACLE "ENGINE;NEWER;CLIENT" "NAME;SLOW;COST" "COMMAND")
  set(words ${CMAKE_SOURCE_DIR}/tests/support/oracle)
  if(ORACLE_CLIENT)
    list(APPEND words --client ${NEWER_ENGINE})
  endif()
  add_test(NAME ${ORACLE_NAME} COMMAND ${words} ${ORACLE_COMMAND})
  set_tests_properties(${ORACLE_NAME} PROPERTIES SKIP_RETURN_CODE 77)
  if(ORACLE_ENGINE OR ORACLE_NEWER OR ORACLE_CLIENT)
    set_tests_properties(${ORACLE_NAME} PROPERTIES LABELS engine TIMEOUT 7200)
  endif()
  if(ORACLE_SLOW MATCHES "^(tools|deploy|recovery|drills|times|applications|kernel|recipes|newer-recipes|stores)$")
    set_property(TEST ${ORACLE_NAME} APPEND PROPERTY LABELS slow ${ORACLE_SLOW})
  elseif(ORACLE_SLOW OR ORACLE_KEYWORDS_MISSING_VALUES)
    message(FATAL_ERROR "No part of ./dev test full would run ${ORACLE_NAME}.")
  endif()
  if(ORACLE_NEWER OR ORACLE_CLIENT)
    set_tests_properties(${ORACLE_NAME} PROPERTIES FIXTURES_REQUIRED newer_engine)
  endif()
  if(ORACLE_COST)
    set_tests_properties(${ORACLE_NAME} PROPERTIES COST ${ORACLE_COST})
  endif()
endfunction()

add_oracle_test(NAME newer_engine ENGINE COMMAND ${CMAKE_SOURCE_DIR}/tests/engines/swarm/newer_engine ${NEWER_ENGINE})
set_tests_properties(newer_engine PROPERTIES FIXTURES_SETUP newer_engine)
set(SWARM ${CMAKE_SOURCE_DIR}/tests/engines/swarm)
# What CI runs on Debian's own engine: bootstrap.sh, a deploy, the loss of one zone.
add_oracle_test(NAME one_drill ENGINE COMMAND ${SWARM}/one_drill $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME unit_with_servers CLIENT
  COMMAND $<TARGET_FILE:unit_tests> -sf=*/haproxy_text_test.cpp,*/stack_yaml_test.cpp,*/leftovers_test.cpp)
add_oracle_test(NAME bootstrap_on_engines ENGINE
  COMMAND ${SWARM}/bootstrap_on_engines $<TARGET_FILE:swarmplan> ${SWARM}/bootstrap.toml)
set(MACHINES ${CMAKE_SOURCE_DIR}/tests/unit/output/machines)
add_oracle_test(NAME cloud_init_offline ENGINE COMMAND ${MACHINES}/cloud_init_offline $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME upgrade_on_apt COMMAND ${MACHINES}/upgrade_on_apt)
add_oracle_test(NAME logins_against_tools COMMAND ${PYTHON} ${MACHINES}/logins_against_tools.py $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME example_on_opentofu SLOW tools COMMAND ${MACHINES}/example_on_opentofu $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME migrate_on_newer_engines NEWER COST 2000
  COMMAND ${SWARM}/migrate_on_engines $<TARGET_FILE:swarmplan> ${NEWER_ENGINE})
add_oracle_test(NAME wireguard_in_namespaces NEWER COMMAND ${CMAKE_SOURCE_DIR}/tests/engines/network/wireguard_in_namespaces
  $<TARGET_FILE:swarmplan> ${CMAKE_SOURCE_DIR}/tests/engines/network/tunnels.toml ${NEWER_ENGINE})
add_oracle_test(NAME maintain_on_newer_engines NEWER
  COMMAND ${SWARM}/maintain_on_engines $<TARGET_FILE:swarmplan> ${NEWER_ENGINE})
add_oracle_test(NAME moves_on_newer_engines NEWER
  COMMAND ${SWARM}/moves_on_engines $<TARGET_FILE:swarmplan> ${NEWER_ENGINE})
add_oracle_test(NAME etcd_on_newer_engines NEWER COMMAND ${SWARM}/etcd_on_engines $<TARGET_FILE:swarmplan> ${NEWER_ENGINE})
set_tests_properties(etcd_on_newer_engines PROPERTIES RUN_SERIAL ON)  # it measures pauses, which other engines would cause
add_oracle_test(NAME scripts_on_model COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/migration/scripts_on_model.py
  $<TARGET_FILE:swarmplan> ${CMAKE_SOURCE_DIR}/schemas)
set(RANDOM_SCRIPTS ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/migration/random_scripts.py $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME random_scripts COMMAND ${RANDOM_SCRIPTS} 12)
add_oracle_test(NAME many_random_scripts SLOW tools COMMAND ${RANDOM_SCRIPTS} 1000)
set_tests_properties(many_random_scripts PROPERTIES PROCESSORS 2 TIMEOUT 3600)  # CTest's default is 25 minutes
set(STACK_ON_ENGINE ${SWARM}/stack_on_engine $<TARGET_FILE:swarmplan> ${CMAKE_SOURCE_DIR}/examples)
add_oracle_test(NAME stack_on_engine ENGINE SLOW deploy COMMAND ${STACK_ON_ENGINE})
add_oracle_test(NAME stack_on_newer_engine NEWER COMMAND ${STACK_ON_ENGINE} ${NEWER_ENGINE})
set(APPWRITE_ON_ENGINE ${SWARM}/appwrite_on_engine $<TARGET_FILE:swarmplan> ${CMAKE_SOURCE_DIR}/examples/appwrite)
add_oracle_test(NAME appwrite_on_engine ENGINE SLOW deploy COMMAND ${APPWRITE_ON_ENGINE})
add_oracle_test(NAME appwrite_on_newer_engine NEWER COMMAND ${APPWRITE_ON_ENGINE} ${NEWER_ENGINE})
add_oracle_test(NAME appwrite_on_hosts NEWER COMMAND ${SWARM}/appwrite_on_hosts $<TARGET_FILE:swarmplan>
  ${CMAKE_SOURCE_DIR}/examples/appwrite ${NEWER_ENGINE})
set(CONVERSION_ON_ENGINE ${SWARM}/conversion_on_engine $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME conversion_on_engine ENGINE COMMAND ${CONVERSION_ON_ENGINE})
add_oracle_test(NAME conversion_on_newer_engine NEWER COMMAND ${CONVERSION_ON_ENGINE} ${NEWER_ENGINE})
set(RESTART_ATTEMPTS ${SWARM}/restart_attempts_on_engine $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME restart_attempts_on_engine ENGINE SLOW deploy COMMAND ${RESTART_ATTEMPTS})
add_oracle_test(NAME restart_attempts_on_newer_engine NEWER COMMAND ${RESTART_ATTEMPTS} ${NEWER_ENGINE})
add_oracle_test(NAME updates_on_engine ENGINE SLOW deploy COMMAND ${SWARM}/updates_on_engine)
add_oracle_test(NAME updates_on_newer_engine NEWER COMMAND ${SWARM}/updates_on_engine ${NEWER_ENGINE})
add_oracle_test(NAME folders_and_names_on_engine ENGINE
  COMMAND ${SWARM}/folders_and_names_on_engine $<TARGET_FILE:swarmplan>)
set(CUT_OFF ${SWARM}/cut_off_on_engines $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME cut_off_on_engines ENGINE SLOW drills COMMAND ${CUT_OFF})
add_oracle_test(NAME cut_off_on_newer_engines NEWER COMMAND ${CUT_OFF} ${NEWER_ENGINE})
add_oracle_test(NAME deploy_on_engine ENGINE SLOW deploy COMMAND ${SWARM}/deploy_on_engine)
add_oracle_test(NAME deploy_on_newer_engine NEWER SLOW deploy COMMAND ${SWARM}/deploy_on_engine ${NEWER_ENGINE})
add_oracle_test(NAME deploy_differs_on_newer_engine NEWER COMMAND ${SWARM}/deploy_on_engine ${NEWER_ENGINE} differing)
add_oracle_test(NAME deploy_differs_on_engine ENGINE COMMAND ${SWARM}/deploy_on_engine system differing)
add_oracle_test(NAME simulate_on_engines ENGINE COST 2000
  COMMAND ${SWARM}/simulate_on_engines $<TARGET_FILE:swarmplan> ${SWARM}/simulate.toml)
# Requests to a real application while each zone fails.
set(REHEARSED ${CMAKE_SOURCE_DIR}/tests/engines/rehearsed)
set(IMAGES ${CMAKE_BINARY_DIR}/images.tar)
add_oracle_test(NAME saved_images ENGINE COST 4000 COMMAND ${REHEARSED}/fetch_and_save ${IMAGES} ${CMAKE_SOURCE_DIR}/build/traefik)
set_tests_properties(saved_images PROPERTIES FIXTURES_SETUP saved_images)
function(add_test_with_images name)
  add_oracle_test(NAME ${name} ${ARGN})
  set_property(TEST ${name} APPEND PROPERTY FIXTURES_REQUIRED saved_images)
endfunction()
set(APPLICATION ${SWARM}/application_on_engines $<TARGET_FILE:swarmplan> ${IMAGES})
add_test_with_images(application_on_engines ENGINE COST 1000 COMMAND ${APPLICATION})
add_test_with_images(application_on_newer_engines NEWER SLOW applications COST 1000 COMMAND ${APPLICATION} ${NEWER_ENGINE})
foreach(case pinned_database unpinned_database readme traefik_providers traefik_update one_connection disks spread_again
    virtual_address_returns deployed_again without_quorum separate_data never_up busy_machine unreadable_writes killed)
  set(words ${REHEARSED}/cases ${case} $<TARGET_FILE:swarmplan> ${IMAGES})
  add_test_with_images(rehearsed_${case} ENGINE SLOW applications COMMAND ${words})
  add_test_with_images(rehearsed_${case}_on_newer_engines NEWER SLOW applications COMMAND ${words} ${NEWER_ENGINE})
endforeach()
# The fixes need nodes that react within 2 s, which other engines would prevent.
set_tests_properties(rehearsed_traefik_update rehearsed_traefik_update_on_newer_engines PROPERTIES RUN_SERIAL ON)
# One makes the machine busy, and the others must find it idle.
add_oracle_test(NAME wordpress_images ENGINE SLOW applications COMMAND ${REHEARSED}/save_wordpress ${CMAKE_BINARY_DIR}/wordpress.tar)
add_oracle_test(NAME rehearsed_wordpress ENGINE SLOW applications
  COMMAND ${REHEARSED}/cases wordpress $<TARGET_FILE:swarmplan> ${CMAKE_BINARY_DIR}/wordpress.tar)
set_tests_properties(wordpress_images PROPERTIES FIXTURES_SETUP wordpress_images)
set_tests_properties(rehearsed_wordpress PROPERTIES FIXTURES_REQUIRED wordpress_images RUN_SERIAL ON)
foreach(case busy_machine traefik_providers one_connection)
  set_tests_properties(rehearsed_${case} rehearsed_${case}_on_newer_engines PROPERTIES RUN_SERIAL ON)
endforeach()
# On Debian's own kernel, with IPVS, AppArmor and cgroup v2.
set(DEBIAN_MACHINE ${CMAKE_SOURCE_DIR}/build/debian_machine)
add_oracle_test(NAME debian_machine ENGINE SLOW kernel COMMAND ${CMAKE_SOURCE_DIR}/tests/engines/kernel/make_machine ${DEBIAN_MACHINE})
set_tests_properties(debian_machine PROPERTIES FIXTURES_SETUP debian_machine)
foreach(case beside_docker without_docker)
  add_oracle_test(NAME debian_kernel_${case} ENGINE SLOW kernel
    COMMAND ${CMAKE_SOURCE_DIR}/tests/engines/kernel/on_debian_kernel ${case} $<TARGET_FILE:swarmplan> ${DEBIAN_MACHINE})
  set_tests_properties(debian_kernel_${case} PROPERTIES FIXTURES_REQUIRED debian_machine)
endforeach()
foreach(release 2.11.2 3.0.0 3.7.1)
  add_oracle_test(NAME routes_on_traefik_${release} SLOW applications COMMAND
    ${CMAKE_SOURCE_DIR}/tests/comparisons/routes/routes_on_traefik.py $<TARGET_FILE:swarmplan> ${CMAKE_SOURCE_DIR}/build/traefiks ${release})
endforeach()
include(tests/engines/recipes/recipes.cmake)
set(TIMES ${SWARM}/times_on_engines $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME times_on_engines ENGINE SLOW times COMMAND ${TIMES} 5 3)
add_oracle_test(NAME times_on_newer_engines NEWER SLOW times COMMAND ${TIMES} 5 3 ${NEWER_ENGINE})
add_oracle_test(NAME times_with_long_heartbeat_on_newer_engines NEWER SLOW times COMMAND ${TIMES} 10 2 ${NEWER_ENGINE})
add_oracle_test(NAME heartbeat_on_newer_engines NEWER SLOW times
  COMMAND ${SWARM}/heartbeat_on_engines $<TARGET_FILE:swarmplan> ${NEWER_ENGINE})
add_oracle_test(NAME local_data_on_engines ENGINE COST 500 COMMAND ${SWARM}/local_data_on_engines $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME images_on_engines ENGINE SLOW drills COMMAND ${SWARM}/images_on_engines $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME images_on_newer_engines NEWER SLOW drills
  COMMAND ${SWARM}/images_on_engines $<TARGET_FILE:swarmplan> ${NEWER_ENGINE})
add_oracle_test(NAME cluster_volume_on_newer_engines NEWER SLOW drills
  COMMAND ${SWARM}/cluster_volume_on_engines $<TARGET_FILE:swarmplan> ${NEWER_ENGINE})

# Running Swarms, damaged in many ways, as lint and report judge them.
add_oracle_test(NAME snapshot_on_engines ENGINE COST 2000 COMMAND ${SWARM}/snapshot_on_engines $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME snapshot_on_newer_engines NEWER COST 2000
  COMMAND ${SWARM}/snapshot_on_engines $<TARGET_FILE:swarmplan> ${NEWER_ENGINE})
# Between the two, the engine of Debian's stable release.
set(STABLE_ENGINE ${CMAKE_SOURCE_DIR}/build/stable_engine)
add_oracle_test(NAME stable_engine ENGINE COMMAND ${SWARM}/newer_engine ${STABLE_ENGINE} trixie 26)
add_oracle_test(NAME snapshot_on_stable_engines ENGINE COST 2000
  COMMAND ${SWARM}/snapshot_on_engines $<TARGET_FILE:swarmplan> ${STABLE_ENGINE})
set_tests_properties(stable_engine PROPERTIES FIXTURES_SETUP stable_engine)
set_tests_properties(snapshot_on_stable_engines PROPERTIES FIXTURES_REQUIRED stable_engine)
add_oracle_test(NAME trouble_on_engines ENGINE SLOW drills COMMAND ${SWARM}/trouble_on_engines $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME trouble_on_newer_engines NEWER
  COMMAND ${SWARM}/trouble_on_engines $<TARGET_FILE:swarmplan> ${NEWER_ENGINE})
add_oracle_test(NAME outage_on_engines ENGINE COST 500 COMMAND ${SWARM}/outage_on_engines $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME fix_on_engines ENGINE COST 500 COMMAND ${SWARM}/fix_on_engines $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME live_on_engine ENGINE COMMAND ${SWARM}/live_on_engine $<TARGET_FILE:swarmplan>)

add_oracle_test(NAME firewall_in_namespaces ENGINE
  COMMAND ${CMAKE_SOURCE_DIR}/tests/engines/network/firewall_in_namespaces $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME haproxy_in_namespaces ENGINE COMMAND ${CMAKE_SOURCE_DIR}/tests/engines/network/haproxy_in_namespaces
  $<TARGET_FILE:swarmplan> ${CMAKE_SOURCE_DIR}/examples/balanced.toml)
# Replicated stores. Servers from conda-forge, and cases that take long, are in the part stores.
set(SYSTEMS ${CMAKE_SOURCE_DIR}/tests/unit/input/systems)
add_oracle_test(NAME fetch_stores ENGINE SLOW stores COMMAND ${SYSTEMS}/fetch_stores)
set_tests_properties(fetch_stores PROPERTIES FIXTURES_SETUP stores)
foreach(name quorums_on_servers checks_on_lone_members)
  add_oracle_test(NAME ${name} ENGINE COST 1000 COMMAND ${SYSTEMS}/${name} $<TARGET_FILE:swarmplan> engines)
  add_oracle_test(NAME more_${name} ENGINE SLOW stores COMMAND ${SYSTEMS}/${name} $<TARGET_FILE:swarmplan> stores)
  set_tests_properties(more_${name} PROPERTIES FIXTURES_REQUIRED stores)
endforeach()
add_oracle_test(NAME returning_members ENGINE COMMAND ${SYSTEMS}/returning_members $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME dns_on_servers ENGINE COST 2000 COMMAND ${CMAKE_SOURCE_DIR}/tests/engines/dns/dns_on_servers
  $<TARGET_FILE:swarmplan> ${CMAKE_SOURCE_DIR}/tests/engines/dns/world.toml)

# Rehearsals, one of them with a prediction that is made wrong.
add_executable(wrong_prediction EXCLUDE_FROM_ALL tests/engines/swarm/wrong_prediction.cpp)
target_link_libraries(wrong_prediction PRIVATE cli own_warnings)
add_oracle_test(NAME rehearse_on_engines ENGINE COST 2000
  COMMAND ${SWARM}/rehearse_on_engines $<TARGET_FILE:swarmplan> $<TARGET_FILE:wrong_prediction>)

add_oracle_test(NAME rehearse_autolocked ENGINE SLOW recovery COMMAND $<TARGET_FILE:swarmplan> rehearse ${SWARM}/rehearse_locked.toml)

# The runbook's steps after a permanent loss, on locked managers and with expired certificates; random layouts. Two of these
# scripts continue from stored results, so a test begins without them.
set(ANEW ${CMAKE_SOURCE_DIR}/tests/support/without_results)
add_oracle_test(NAME recovery_on_engines ENGINE SLOW recovery COST 3000
  COMMAND env RUNS=1 ${ANEW} recovery ${SWARM}/recovery_on_engines recovery/results /)
add_oracle_test(NAME recovery_on_newer_engines NEWER SLOW recovery COST 3000
  COMMAND env RUNS=1 ${ANEW} newer_recovery ${SWARM}/recovery_on_engines newer_recovery/results ${NEWER_ENGINE})
foreach(trouble autolock promoted expired restored aged)
  add_oracle_test(NAME ${trouble}_on_newer_engines NEWER SLOW recovery
    COMMAND ${SWARM}/locked_on_engines ${CMAKE_SOURCE_DIR}/tests/data/golden/three-zones/RUNBOOK.md ${trouble} ${NEWER_ENGINE})
endforeach()
add_oracle_test(NAME rehearse_random ENGINE SLOW drills COST 3000
  COMMAND ${ANEW} rehearsed ${PYTHON} ${SWARM}/rehearse_random.py $<TARGET_FILE:swarmplan> rehearsed 4 1)

# For tests/engines/distance/measure.py.
add_executable(steered_switch EXCLUDE_FROM_ALL tests/engines/distance/steered_switch.cpp cli/rehearse/packet_switch.cpp)
target_include_directories(steered_switch PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(steered_switch PRIVATE planner third_party own_warnings)
add_oracle_test(NAME distance_on_engines ENGINE COST 2000
  COMMAND ${SWARM}/distance_on_engines $<TARGET_FILE:swarmplan> ${CMAKE_SOURCE_DIR}/schemas/rehearse.schema.json)

add_oracle_test(NAME rehearse_network ENGINE COST 2000 COMMAND ${CMAKE_SOURCE_DIR}/tests/engines/network/rehearse_network
  $<TARGET_FILE:swarmplan> $<TARGET_FILE:wrong_prediction>)

# The chance of a loss against SCRAM, a tool for fault trees.
add_planner_program(print_loss tests/comparisons/chance/print_loss.cpp)
add_oracle_test(NAME scram
  COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/chance/scram_test.py $<TARGET_FILE:print_loss>)

# Commands that follow each other, on random inputs: suggest, migrate and report; the advice of a report, and the next.
foreach(name random_moves random_advice)
  set(words ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/unit/analysis/distribution/${name}.py $<TARGET_FILE:swarmplan>)
  add_oracle_test(NAME ${name} COMMAND ${words} 200)
  add_oracle_test(NAME many_${name} SLOW tools COMMAND ${words} 2000)
endforeach()

# report --fix against `git apply`, PyYAML and docker's client.
set(words ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/advice/random_fixes.py $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME random_fixes COMMAND ${words} 150)
add_oracle_test(NAME random_fixes_against_client CLIENT COMMAND ${words} 100 1000 --client)
add_oracle_test(NAME many_random_fixes SLOW tools COMMAND ${words} 2000)
add_oracle_test(NAME random_comparisons
  COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/advice/random_comparisons.py $<TARGET_FILE:swarmplan> 200)
foreach(name known_fixes known_moves)
  add_oracle_test(NAME ${name} COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/unit/analysis/fixes/${name}.py $<TARGET_FILE:swarmplan>)
endforeach()

add_oracle_test(NAME follow_advice COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/advice/follow_advice.py $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME pull_requests COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/release/pull_requests.py $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME recipe_scripts COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/recipes/inline_scripts.py)

# The optimum of suggest against CBC, a solver for integer programs.
add_oracle_test(NAME suggest_against_cbc
  COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/bench/suggest_against_cbc.py $<TARGET_FILE:swarmplan> --check)

# The files for DNS providers before strict readers, and before models of how the providers answer.
add_oracle_test(NAME dns_provider_files COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/dns/provider_files_test.py
  $<TARGET_FILE:swarmplan> ${CMAKE_SOURCE_DIR}/tests/comparisons/dns/providers.toml)
# The same files, and the workflow of docs/ci.md, before their makers' own programs, which are installed once for all presets.
foreach(tool octodns cfn-lint)
  add_oracle_test(NAME dns_files_on_${tool} SLOW tools COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/dns/makers_accept.py
    $<TARGET_FILE:swarmplan> ${tool} ${CMAKE_SOURCE_DIR}/build/validators)
endforeach()
add_oracle_test(NAME workflow_on_actionlint SLOW tools
  COMMAND ${CMAKE_SOURCE_DIR}/tests/comparisons/release/workflow_on_actionlint ${CMAKE_SOURCE_DIR}/build/validators/actionlint)

# report.json against its schema.
add_planner_program(report_samples tests/support/layout.cpp tests/comparisons/schemas/report_samples.cpp)
add_oracle_test(NAME report_schema COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/schemas/report_schema_test.py
  $<TARGET_FILE:report_samples> ${CMAKE_SOURCE_DIR}/schemas/report.schema.json)
# Diagrams before an XML parser, a real font's metrics, and Graphviz.
add_oracle_test(NAME diagrams COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/diagram/diagrams_test.py
  $<TARGET_FILE:swarmplan> ${CMAKE_SOURCE_DIR}/examples)
# The HTML report against simulate: its script under Node.js, and the whole page in Chromium.
add_oracle_test(NAME page_under_node
  COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/page/page_under_node.py $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME page_in_browser SLOW tools
  COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/page/page_in_browser.py $<TARGET_FILE:swarmplan>)
add_planner_program(print_yaml tests/comparisons/yaml/print_yaml.cpp)
add_oracle_test(NAME yaml_readers
  COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/yaml/yaml_readers_test.py $<TARGET_FILE:print_yaml>)

# The table of compose keys before docker's own client.
add_planner_program(print_compose_keys EXCLUDE_FROM_ALL tests/comparisons/docker_client/print_compose_keys.cpp)
add_oracle_test(NAME compose_keys_on_client CLIENT
  COMMAND ${PYTHON} ${SWARM}/compose_keys_on_client.py $<TARGET_FILE:print_compose_keys>)

# What the scheduler's model foretells for a case: for tests on real engines, and for the eye.
add_planner_program(foretell EXCLUDE_FROM_ALL tests/engines/swarm/foretell.cpp)
# The same cases on a Swarm: a few random ones, and those made for a question. More, of another seed:
# tests/engines/swarm/scheduler_on_engines build/release/foretell system 100 7
set(SCHEDULER_ON_ENGINES ${SWARM}/scheduler_on_engines $<TARGET_FILE:foretell>)
add_oracle_test(NAME scheduler_on_engines_random ENGINE COST 1000 COMMAND ${SCHEDULER_ON_ENGINES} system 5 1)
add_oracle_test(NAME scheduler_on_newer_engines_random NEWER SLOW drills COST 1000
  COMMAND ${SCHEDULER_ON_ENGINES} ${NEWER_ENGINE} 8 2)
add_oracle_test(NAME scheduler_on_engines ENGINE SLOW drills COMMAND ${SCHEDULER_ON_ENGINES})
add_oracle_test(NAME scheduler_on_newer_engines NEWER COMMAND ${SCHEDULER_ON_ENGINES} ${NEWER_ENGINE})

# What lint calls refused before docker's own client.
add_oracle_test(NAME lint_against_client CLIENT
  COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/docker_client/lint_against_client.py $<TARGET_FILE:swarmplan> 300)
add_oracle_test(NAME lint_fixes_against_client CLIENT
  COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/docker_client/fixes_against_client.py $<TARGET_FILE:swarmplan> 100)
# The formats of code hosts; the schema is downloaded once for all presets.
add_oracle_test(NAME lint_published_schemas SLOW tools
  COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/schemas/lint_published_schemas_test.py $<TARGET_FILE:swarmplan>
  ${CMAKE_SOURCE_DIR}/examples ${CMAKE_SOURCE_DIR}/build/published_schemas)

# Compose files before the client, lint and conversion: what two take, the third takes.
add_oracle_test(NAME same_reading CLIENT
  COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/docker_client/same_reading.py $<TARGET_FILE:swarmplan> 100)

# Reports on random stack files with override files: in another order, and as the client merges them.
set(SAME_REPORT ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/docker_client/same_report.py $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME same_report_in_any_order COMMAND ${SAME_REPORT} order 100)
add_oracle_test(NAME same_report_on_client CLIENT COMMAND ${SAME_REPORT} client 500)

# Stacks made of compose files before it.
add_oracle_test(NAME compose_on_client CLIENT COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/docker_client/on_client.py
  $<TARGET_FILE:swarmplan> ${CMAKE_SOURCE_DIR}/tests/data/golden)

# The same texts before another parser of TOML, which Python has from 3.11 on.
add_planner_program(print_readings tests/comparisons/toml/print_readings.cpp tests/support/toml_generator.cpp)
add_oracle_test(NAME tomllib COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/toml/compare_with_tomllib.py $<TARGET_FILE:print_readings>)

# Fuzzers (preset fuzz): each tries one property of tests/support/fuzz on texts that libFuzzer makes.
option(SWARMPLAN_FUZZ "Build the fuzzers (clang only)" OFF)
if(SWARMPLAN_FUZZ)
  target_compile_options(planner PRIVATE -fsanitize=fuzzer-no-link)
  target_compile_options(cli PRIVATE -fsanitize=fuzzer-no-link)
  file(GLOB FUZZER_FILES CONFIGURE_DEPENDS tests/support/fuzz/*.cpp)
  list(FILTER FUZZER_FILES EXCLUDE REGEX "_test[.]cpp$")
  add_executable(fuzzer ${FUZZER_FILES} tests/support/outcome.cpp tests/support/compose_case.cpp tests/support/layout.cpp tests/support/dumps.cpp
    tests/support/brute_force.cpp tests/support/repository.cpp tests/support/yaml_at.cpp)
  target_compile_definitions(fuzzer PRIVATE DOCTEST_CONFIG_DISABLE)
  target_link_options(fuzzer PRIVATE -fsanitize=fuzzer)
  target_link_libraries(fuzzer PRIVATE cli own_warnings third_party nlohmann_json::nlohmann_json)
endif()

# Names that two rooms define differently.
if(CMAKE_CXX_FLAGS_DEBUG MATCHES "dwarf-4")
  add_test(NAME one_definition
    COMMAND ${CMAKE_SOURCE_DIR}/tests/support/one_definition ${CMAKE_BINARY_DIR} ${CMAKE_CXX_COMPILER})
endif()

# Plans made by the installed program, from an empty directory.
add_test(NAME plan_anywhere COMMAND ${CMAKE_SOURCE_DIR}/tests/comparisons/cli/plan_anywhere ${CMAKE_BINARY_DIR})

# Completion as real shells do it.
add_oracle_test(NAME completion_in_shells
  COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/cli/completion_in_shells.py $<TARGET_FILE:swarmplan>)

# The packages of a release, made of the program as it is shipped, and CI that uses them.
if(SWARMPLAN_STATIC)
  add_oracle_test(NAME packages SLOW tools COMMAND ${CMAKE_SOURCE_DIR}/tests/comparisons/release/packages ${CMAKE_BINARY_DIR})
  add_test(NAME memory_limits COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/cli/memory_limits.py $<TARGET_FILE:swarmplan>)
  set_tests_properties(memory_limits PROPERTIES LABELS "slow;tools")
  add_oracle_test(NAME images_on_engine ENGINE
    COMMAND ${CMAKE_SOURCE_DIR}/tests/engines/release/images_on_engine $<TARGET_FILE:swarmplan>)
endif()

# The program as it is shipped: goldens, and a smoke run of the benchmarks.
add_test(NAME golden COMMAND ${CMAKE_SOURCE_DIR}/tests/comparisons/golden/compare $<TARGET_FILE:swarmplan>)
add_oracle_test(NAME released_examples
  COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/compatibility/released_examples.py $<TARGET_FILE:swarmplan>)
add_test(NAME compatibility COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/compatibility/check.py $<TARGET_FILE:swarmplan>)
foreach(part capacity cuts dns edges loss partitions placement)
  add_planner_program(bench_${part} EXCLUDE_FROM_ALL tests/bench/bench_${part}.cpp)
endforeach()
add_test(NAME bench COMMAND ${CMAKE_SOURCE_DIR}/tests/bench/run $<TARGET_FILE:swarmplan> --smoke)
set_tests_properties(bench PROPERTIES LABELS "slow;tools")
add_oracle_test(NAME simulate_schema COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/schemas/simulate_schema_test.py
  $<TARGET_FILE:swarmplan> ${CMAKE_SOURCE_DIR}/schemas/simulate.schema.json ${CMAKE_SOURCE_DIR}/tests/data/golden/simulate)
add_oracle_test(NAME spec_schema COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/comparisons/schemas/schema_test.py $<TARGET_FILE:swarmplan>)
add_test(NAME new_files COMMAND ${PYTHON} ${CMAKE_SOURCE_DIR}/tests/support/linters/new_files_test.py)

# What the slower tiers need beside the target `all`.
add_custom_target(engine_programs DEPENDS wrong_prediction foretell print_compose_keys steered_switch)
add_custom_target(benchmarks
  DEPENDS swarmplan bench_capacity bench_cuts bench_dns bench_edges bench_loss bench_partitions bench_placement)
