# These tests run the built program, and compare its answers with those of other programs, of earlier releases, or of its
# other commands. None starts a Docker engine. The first lines of each script say what it checks.
set(HERE ${CMAKE_CURRENT_LIST_DIR})

# add_random_test(NAME FEW MANY SCRIPT [PROGRAM name]) tries FEW random cases in `./dev test`, and MANY before a release.
function(add_random_test name few many script)
  add_script_test(${name} ${ARGN} COMMAND ${script} ${SWARMPLAN} ${few})
  add_script_test(many_${name} PART cases COMMAND ${script} ${SWARMPLAN} ${many})
endfunction()

# The program must print what it printed before, and accept what earlier releases wrote.
add_script_test(golden COMMAND comparisons/golden/compare ${SWARMPLAN})
add_script_test(stored_files COMMAND comparisons/compatibility/stored_files.py ${SWARMPLAN})
add_script_test(last_manual PROGRAM git COMMAND comparisons/compatibility/last_manual.py ${SWARMPLAN})

# Advice is followed, and then the program is asked again.
add_script_test(follow_advice COMMAND comparisons/advice/follow_advice.py ${SWARMPLAN})
foreach(name known_fixes known_moves known_questions known_recipe_files)
  add_script_test(${name} PROGRAM git COMMAND comparisons/advice/${name}.py ${SWARMPLAN})
endforeach()
foreach(name several_stacks named_stacks environments repositories second_plan one_answer first_day
    init_for_compose init_for_swarm init_with_files quiet_init first_week manual_tasks converted_stacks named_keys
    like_compose compose_host project_commands)
  add_script_test(${name} PROGRAM git COMMAND comparisons/advice/${name}.py ${SWARMPLAN})
endforeach()
add_random_test(agreement 40 1000 comparisons/advice/agreement.py)
add_script_test(request_path COMMAND comparisons/advice/request_path.py ${SWARMPLAN})
add_random_test(worse_files 120 1000 comparisons/advice/worse_files.py)
add_random_test(random_moves 200 2000 comparisons/advice/random_moves.py)
add_random_test(random_advice 200 2000 comparisons/advice/random_advice.py)
add_random_test(random_stops 130 2600 comparisons/advice/random_stops.py)
add_random_test(random_ingress 150 3000 comparisons/advice/random_ingress.py)
add_random_test(random_fixes 30 2000 comparisons/advice/random_fixes.py PROGRAM git)
add_script_test(all_random_fixes PART quick COMMAND comparisons/advice/random_fixes.py ${SWARMPLAN} 150)
add_script_test(random_comparisons COMMAND comparisons/advice/random_comparisons.py ${SWARMPLAN} 30)
add_script_test(all_random_comparisons PART quick COMMAND comparisons/advice/random_comparisons.py ${SWARMPLAN} 200)

# Scripts run with stand-ins for the programs that they call.
add_script_test(portable_scripts PROGRAM busybox COMMAND comparisons/deploy/portable_scripts.py ${SWARMPLAN})
add_script_test(recipe_scripts PROGRAM shellcheck COMMAND comparisons/recipes/inline_scripts.py)
add_script_test(recipe_mariadb_founding COMMAND comparisons/recipes/founding.py)

# SCRAM solves fault trees, and CBC solves integer programs.
add_planner_program(print_loss ${HERE}/chance/print_loss.cpp)
add_script_test(scram COMMAND comparisons/chance/scram_test.py $<TARGET_FILE:print_loss>)
add_script_test(suggest_against_cbc COMMAND bench/suggest_against_cbc.py ${SWARMPLAN} --check)

# Python's readers and validators check TOML, YAML and JSON.
add_planner_program(print_readings)
add_unit(print_readings tests/comparisons/toml/print_readings.cpp tests/support/toml_generator.cpp)
add_script_test(tomllib COMMAND comparisons/toml/compare_with_tomllib.py $<TARGET_FILE:print_readings>)
add_planner_program(print_yaml ${HERE}/yaml/print_yaml.cpp)
add_script_test(yaml_readers COMMAND comparisons/yaml/yaml_readers_test.py $<TARGET_FILE:print_yaml>)
add_planner_program(report_samples)
add_unit(report_samples tests/support/layout.cpp tests/comparisons/schemas/report_samples.cpp)
add_script_test(report_schema
  COMMAND comparisons/schemas/report_schema_test.py $<TARGET_FILE:report_samples> ${TOP}/schemas/report.schema.json)
add_script_test(simulate_schema COMMAND comparisons/schemas/simulate_schema_test.py ${SWARMPLAN}
  ${TOP}/schemas/simulate.schema.json ${TOP}/tests/data/golden/simulate)
add_script_test(spec_schema COMMAND comparisons/schemas/schema_test.py ${SWARMPLAN})
add_script_test(lint_published_schemas PART tools
  COMMAND comparisons/schemas/lint_published_schemas_test.py ${SWARMPLAN} ${TOP}/examples ${DOWNLOADS}/published_schemas)

# Docker's client reads the same stack files. It comes with the newer engine.
function(add_client_test name script)
  add_script_test(${name} PART engines CLIENT COMMAND comparisons/${script} ${ARGN})
endfunction()
add_planner_program(print_compose_keys EXCLUDE_FROM_ALL ${HERE}/docker_client/print_compose_keys.cpp)
add_client_test(compose_keys_on_client docker_client/compose_keys_on_client.py $<TARGET_FILE:print_compose_keys>)
add_client_test(compose_on_client docker_client/on_client.py ${SWARMPLAN} ${TOP}/tests/data/golden)
add_client_test(deploy_against_compose deploy/with_compose ${DOWNLOADS}/compose against_compose.py ${SWARMPLAN} 60)
add_client_test(spec_against_compose deploy/with_compose ${DOWNLOADS}/compose spec_as_override.py ${SWARMPLAN})
add_client_test(lint_against_client docker_client/lint_against_client.py ${SWARMPLAN} 300)
add_client_test(lint_fixes_against_client docker_client/fixes_against_client.py ${SWARMPLAN} 100)
add_client_test(random_fixes_against_client advice/random_fixes.py ${SWARMPLAN} 100 1000 --client)
add_client_test(same_reading docker_client/same_reading.py ${SWARMPLAN} 100)
add_client_test(same_report_on_client docker_client/same_report.py ${SWARMPLAN} client 500)
add_script_test(same_report_in_any_order COMMAND comparisons/docker_client/same_report.py ${SWARMPLAN} order 100)

# `swarmplan deploy` runs with Docker's client against a mock of the engine. The client converts the stacks, so each
# test is repeated with the system's client, which is 20.10 on Debian 12.
function(add_mock_test name)
  add_script_test(deploy_on_mock_${name} PART engines CLIENT PROGRAM git COMMAND ${ARGN})
  add_script_test(deploy_on_mock_${name}_with_system_client PART engines PROGRAM docker COMMAND ${ARGN})
endfunction()
add_mock_test(behaviour comparisons/deploy/mock_behaviour.py)
add_mock_test(changes comparisons/deploy/changes.py ${SWARMPLAN})
add_mock_test(drift comparisons/deploy/drift_cases.py ${SWARMPLAN})
add_mock_test(logins comparisons/deploy/login_cases.py ${SWARMPLAN})
add_mock_test(rollouts comparisons/deploy/rollouts.py ${SWARMPLAN})
add_mock_test(stops comparisons/deploy/stops.py ${SWARMPLAN})
add_script_test(plan_in_git PROGRAM git COMMAND comparisons/deploy/plan_in_git.py ${SWARMPLAN})
add_script_test(planted_passwords COMMAND comparisons/deploy/planted_passwords.py ${SWARMPLAN})
add_script_test(open_keys COMMAND comparisons/deploy/open_keys.py ${SWARMPLAN})
add_mock_test(guards comparisons/deploy/guards.py ${SWARMPLAN} --with-client)
foreach(name variables written_files as_configs projects)
  add_script_test(${name} PROGRAM git COMMAND comparisons/deploy/${name}.py ${SWARMPLAN} --without-client)
  add_mock_test(${name} comparisons/deploy/${name}.py ${SWARMPLAN} --with-client)
endforeach()

# The files of a plan go to the programs that they are written for.
add_script_test(diagrams COMMAND comparisons/diagram/diagrams_test.py ${SWARMPLAN} ${TOP}/examples)
add_script_test(page_under_node COMMAND comparisons/page/page_under_node.py ${SWARMPLAN})
add_script_test(ingress_agrees COMMAND comparisons/page/ingress_agrees.py ${SWARMPLAN})
add_script_test(state_words COMMAND comparisons/page/state_words.py ${SWARMPLAN})
add_script_test(page_in_browser PART tools COMMAND comparisons/page/page_in_browser.py ${SWARMPLAN})
add_script_test(page_in_use PART tools COMMAND comparisons/page/page_in_use.py ${SWARMPLAN})
add_script_test(manual_in_browser PART tools COMMAND comparisons/page/manual_in_browser.py)
add_script_test(dns_provider_files COMMAND comparisons/dns/provider_files_test.py ${SWARMPLAN} ${HERE}/dns/providers.toml)
foreach(tool octodns cfn-lint)
  add_script_test(dns_files_on_${tool} PART tools
    COMMAND comparisons/dns/makers_accept.py ${SWARMPLAN} ${tool} ${DOWNLOADS}/validators)
endforeach()
add_script_test(upgrade_on_apt COMMAND comparisons/machines/upgrade_on_apt)
add_script_test(logins_against_tools COMMAND comparisons/machines/logins_against_tools.py ${SWARMPLAN})
add_script_test(example_on_opentofu PART tools COMMAND comparisons/machines/example_on_opentofu ${SWARMPLAN})

# Traefik reads the labels and flags that the rules are about. The tests may run at once, so each installs its own.
foreach(release 2.11.2 3.0.0 3.7.1)
  add_script_test(routes_on_traefik_${release} PART tools
    COMMAND comparisons/routes/routes_on_traefik.py ${SWARMPLAN} ${DOWNLOADS}/traefiks ${release})
  add_script_test(trusted_ips_on_traefik_${release} PART tools
    COMMAND comparisons/routes/trusted_ips_on_traefik.py ${SWARMPLAN} ${DOWNLOADS}/traefiks/trusted_ips ${release})
endforeach()
add_script_test(downloads_on_traefik PART tools
  COMMAND comparisons/routes/downloads_on_traefik.py ${DOWNLOADS}/traefiks/downloads 3.7.1)

# The program is installed and called as users and their CI do it.
add_script_test(install_on_apt COMMAND comparisons/release/install_on_apt)
add_script_test(plan_anywhere COMMAND comparisons/cli/plan_anywhere ${CMAKE_BINARY_DIR})
add_script_test(plain_docker PROGRAM git COMMAND comparisons/cli/plain_docker.py ${SWARMPLAN})
add_script_test(completion_in_shells COMMAND comparisons/cli/completion_in_shells.py ${SWARMPLAN})
add_script_test(pull_requests PROGRAM git COMMAND comparisons/release/pull_requests.py ${SWARMPLAN})
if(CMAKE_SYSTEM_NAME STREQUAL Linux)  # The action runs nowhere else.
  add_script_test(action_on_runner PROGRAM curl COMMAND comparisons/release/action_on_runner.py ${SWARMPLAN})
endif()
add_script_test(dev_on_macos COMMAND comparisons/release/dev_on_macos.py)
add_script_test(tests_before_release COMMAND comparisons/release/tests_before_release.py)
add_script_test(publish_with_gh PART tools COMMAND comparisons/release/publish_with_gh.py ${SWARMPLAN})
add_script_test(workflow_on_actionlint PART tools
  COMMAND comparisons/release/workflow_on_actionlint ${DOWNLOADS}/validators/actionlint)
if(SWARMPLAN_STATIC)
  add_script_test(packages PART tools COMMAND comparisons/release/packages ${CMAKE_BINARY_DIR})
  add_script_test(memory_limits PART tools MINUTES 10 COMMAND comparisons/cli/memory_limits.py ${SWARMPLAN})
  add_script_test(all_memory_limits PART cases COMMAND comparisons/cli/memory_limits.py ${SWARMPLAN} --all)
endif()
