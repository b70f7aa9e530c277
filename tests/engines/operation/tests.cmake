# These tests deploy over real ssh and with a real registry.
set(IN_LAB engines/operation/in_lab)
set(IN_LARGE_LAB engines/operation/in_lab --three-managers)
set(MONTHS ${PYTHON} ${CMAKE_CURRENT_LIST_DIR}/months.py ${SWARMPLAN})

# CI runs this one.
add_script_test(week_of_operation PART engines MINUTES 8 COMMAND ${IN_LAB} system ${MONTHS} 1
  retry tag_pushed_again bad_image new_build_of_database moved_label split_stack registry_down node_down killed_run drift
  change_by_hand second_clone two_deploys rollback_during_rollout prune)

# add_lab_test(NAME MINUTES LAB SCRIPT ARGUMENT...) runs the script on both engines.
function(add_lab_test name minutes lab script)
  set(command ${PYTHON} ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/${script} ${SWARMPLAN} ${ARGN})
  add_script_test(${name} PART engines MINUTES ${minutes} NEEDS newer_engine COMMAND ${${lab}} ${NEWER_ENGINE} ${command})
  add_script_test(${name}_on_second_engine PART second-engine MINUTES ${minutes} COMMAND ${${lab}} system ${command})
endfunction()
add_lab_test(operation_cases 10 IN_LAB cases.py)
add_lab_test(image_cases 6 IN_LAB image_cases.py)
add_lab_test(release_cases 10 IN_LAB release_cases.py)
add_lab_test(foreseen_cases 6 IN_LAB foreseen_cases.py)
add_lab_test(desk_cases 6 IN_LAB desk_cases.py)
add_lab_test(compose_cases 8 IN_LAB compose_cases.py)
add_lab_test(each_setting 5 IN_LAB each_setting.py)
add_lab_test(first_deploy 4 IN_LAB first_deploy.py)
add_lab_test(upgrade_from_0_7 3 IN_LAB upgrade.py 0.7.0)
add_lab_test(upgrade_from_0_8 3 IN_LAB upgrade.py 0.8.0)
add_lab_test(upgrade_from_0_9 4 IN_LARGE_LAB upgrade.py 0.9.0-deploy)
add_lab_test(upgrade_from_0_9_with_values 4 IN_LARGE_LAB upgrade.py 0.9.0-plan)
add_script_test(tasks_of_manual PART engines MINUTES 8 NEEDS newer_engine
  COMMAND ${IN_LAB} ${NEWER_ENGINE} ${PYTHON} ${CMAKE_CURRENT_LIST_DIR}/tasks_of_manual.py ${SWARMPLAN})
add_script_test(from_compose PART applications MINUTES 8 NEEDS newer_engine saved_images
  COMMAND ${IN_LAB} --no-swarm ${NEWER_ENGINE} ${PYTHON} ${CMAKE_CURRENT_LIST_DIR}/from_compose.py ${SWARMPLAN} ${IMAGES})
set(PAGE ${PYTHON} ${CMAKE_CURRENT_LIST_DIR}/pages_in_lab.py ${SWARMPLAN})
add_script_test(manual_readme PART engines COMMAND ${IN_LAB} ${NEWER_ENGINE} ${PAGE} readme)
add_script_test(manual_data PART engines MINUTES 3 NEEDS saved_images COMMAND ${IN_LAB} ${NEWER_ENGINE} ${PAGE} data ${IMAGES})
foreach(page add_region without_swarm)
  add_script_test(manual_${page} PART engines COMMAND ${IN_LAB} --no-swarm ${NEWER_ENGINE} ${PAGE} ${page})
endforeach()
add_script_test(clashes_on_host PART engines
  COMMAND ${IN_LAB} --no-swarm ${NEWER_ENGINE} ${PYTHON} ${CMAKE_CURRENT_LIST_DIR}/clashes_on_host.py ${SWARMPLAN})
foreach(seed 1 2 3 4)
  add_script_test(months_of_operation_${seed} PART second-engine MINUTES 35 NEEDS newer_engine
    COMMAND ${IN_LARGE_LAB} ${NEWER_ENGINE} ${MONTHS} ${seed} 50)
endforeach()
add_script_test(months_of_operation_on_second_engine PART second-engine MINUTES 35
  COMMAND ${IN_LARGE_LAB} system ${MONTHS} 5 50)
