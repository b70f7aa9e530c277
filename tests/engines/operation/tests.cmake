# These tests run the scripts over real ssh and with a real registry.
set(IN_LAB engines/operation/in_lab)
set(MONTHS ${PYTHON} ${CMAKE_CURRENT_LIST_DIR}/months.py ${SWARMPLAN})
set(CASES ${PYTHON} ${CMAKE_CURRENT_LIST_DIR}/cases.py ${SWARMPLAN})
set(FIRST ${PYTHON} ${CMAKE_CURRENT_LIST_DIR}/first_deploy.py ${SWARMPLAN})

# CI runs this one.
add_script_test(week_of_operation PART engines MINUTES 8 COMMAND ${IN_LAB} system ${MONTHS} 1
  retry tag_pushed_again bad_image edit_without_plan moved_label split_stack registry_down node_down interrupted_run drift
  change_by_hand second_clone two_deploys rollback_during_rollout prune)

add_script_test(operation_cases PART engines MINUTES 8 NEEDS newer_engine COMMAND ${IN_LAB} ${NEWER_ENGINE} ${CASES})
add_script_test(operation_cases_on_second_engine PART second-engine MINUTES 8 COMMAND ${IN_LAB} system ${CASES})
add_script_test(first_deploy PART engines MINUTES 4 NEEDS newer_engine COMMAND ${IN_LAB} ${NEWER_ENGINE} ${FIRST})
add_script_test(first_deploy_on_second_engine PART second-engine MINUTES 4 COMMAND ${IN_LAB} system ${FIRST})
add_script_test(tasks_of_manual PART engines MINUTES 8 NEEDS newer_engine
  COMMAND ${IN_LAB} ${NEWER_ENGINE} ${PYTHON} ${CMAKE_CURRENT_LIST_DIR}/tasks_of_manual.py ${SWARMPLAN})
set(UPGRADE ${PYTHON} ${CMAKE_CURRENT_LIST_DIR}/upgrade.py ${SWARMPLAN})
function(add_upgrade_test name)
  add_script_test(${name} PART engines MINUTES 3 NEEDS newer_engine COMMAND ${IN_LAB} ${NEWER_ENGINE} ${UPGRADE} ${ARGN})
  add_script_test(${name}_on_second_engine PART second-engine MINUTES 3 COMMAND ${IN_LAB} system ${UPGRADE} ${ARGN})
endfunction()
add_upgrade_test(upgrade_from_0_7 526428cc 8)
add_upgrade_test(upgrade_from_0_8 14a2ae35 10)
foreach(seed 1 2 3 4)
  add_script_test(months_of_operation_${seed} PART second-engine MINUTES 25 NEEDS newer_engine
    COMMAND ${IN_LAB} ${NEWER_ENGINE} ${MONTHS} ${seed} 50)
endforeach()
add_script_test(months_of_operation_on_second_engine PART second-engine MINUTES 25 COMMAND ${IN_LAB} system ${MONTHS} 5 50)
