# These tests compare what swarmplan says of Swarm with real engines, and run the scripts that it writes.
set(SWARM ${CMAKE_CURRENT_LIST_DIR})

# CI runs this one.
add_script_test(one_drill PART engines COMMAND engines/swarm/one_drill ${SWARMPLAN})

foreach(name fix_on_engines folders_and_names_on_engine live_on_engine local_data_on_engines outage_on_engines
    tmpfs_on_engine)
  add_script_test(${name} PART engines COMMAND engines/swarm/${name} ${SWARMPLAN})
endforeach()
foreach(name conversion_on_engine cut_off_on_engines restart_attempts_on_engine snapshot_on_engines trouble_on_engines
    zones_on_engines)
  add_test_on_both_engines(${name} PART engines MINUTES 3 COMMAND engines/swarm/${name} ${SWARMPLAN})
endforeach()
add_test_on_both_engines(updates_on_engine PART engines COMMAND engines/swarm/updates_on_engine)
add_test_on_both_engines(images_on_engines PART drills COMMAND engines/swarm/images_on_engines ${SWARMPLAN})
add_script_test(cluster_volume_on_engines PART drills COMMAND engines/swarm/cluster_volume_on_engines ${SWARMPLAN} ${NEWER_ENGINE})
add_script_test(simulate_on_engines PART engines MINUTES 5
  COMMAND engines/swarm/simulate_on_engines ${SWARMPLAN} ${SWARM}/simulate.toml)

# The engine of Debian's stable release lies between the other two.
add_script_test(stable_engine PART second-engine FIXTURE COMMAND engines/swarm/newer_engine ${DOWNLOADS}/stable_engine trixie 26)
add_script_test(snapshot_on_stable_engines PART second-engine NEEDS stable_engine
  COMMAND engines/swarm/snapshot_on_engines ${SWARMPLAN} ${DOWNLOADS}/stable_engine)

# A script builds a Swarm, and the program changes it.
add_script_test(bootstrap_on_engines PART engines COMMAND engines/swarm/bootstrap_on_engines ${SWARMPLAN} ${SWARM}/bootstrap.toml)
foreach(name migrate_on_engines maintain_on_engines moves_on_engines)
  add_script_test(${name} PART engines MINUTES 5 COMMAND engines/swarm/${name} ${SWARMPLAN} ${NEWER_ENGINE})
endforeach()
# This test measures pauses, which other engines would cause.
# Docker 20.10 does not start a task that has both a generic resource and an overlay network.
add_script_test(generic_on_engine PART engines COMMAND engines/swarm/generic_on_engine ${SWARMPLAN} ${NEWER_ENGINE})
add_script_test(etcd_on_engines PART engines ALONE COMMAND engines/swarm/etcd_on_engines ${SWARMPLAN} ${NEWER_ENGINE})

# Stacks are deployed. The system's engine also gets the rows in which the engines differ.
add_test_on_both_engines(stack_on_engine PART engines COMMAND engines/swarm/stack_on_engine ${SWARMPLAN} ${TOP}/examples)
add_script_test(request_path_on_engines PART engines COMMAND engines/swarm/request_path_on_engines ${SWARMPLAN})
# The example has a job, which the client 20.10 cannot deploy.
add_script_test(appwrite_on_engine PART engines
  COMMAND engines/swarm/appwrite_on_engine ${SWARMPLAN} ${TOP}/examples/appwrite ${NEWER_ENGINE})
add_test_on_both_engines(plain_commands_on_engines PART engines COMMAND engines/swarm/plain_commands_on_engines ${SWARMPLAN})
add_script_test(services_on_hosts PART engines MINUTES 4
  COMMAND engines/swarm/services_on_hosts ${SWARMPLAN} ${NEWER_ENGINE})
add_script_test(appwrite_on_hosts PART engines
  COMMAND engines/swarm/appwrite_on_hosts ${SWARMPLAN} ${TOP}/examples/appwrite ${NEWER_ENGINE})
add_test_on_both_engines(deploy_on_engine PART deploy MINUTES 5 COMMAND engines/swarm/deploy_on_engine)
add_test_on_both_engines(deploy_like_docker PART engines MINUTES 4 COMMAND engines/swarm/deploy_like_docker ${SWARMPLAN})
add_script_test(deploy_differs_on_engine PART engines COMMAND engines/swarm/deploy_on_engine system differing)

# The model of the scheduler predicts fixed and random cases. The fixed ones include a hang that only old engines have.
# For more cases, from another seed: tests/engines/swarm/scheduler_on_engines build/quick/foretell system 100 7
set(SCHEDULER engines/swarm/scheduler_on_engines $<TARGET_FILE:foretell>)
add_script_test(scheduler_on_engines PART engines COMMAND ${SCHEDULER} ${NEWER_ENGINE})
add_script_test(scheduler_on_old_engines PART drills COMMAND ${SCHEDULER})
add_script_test(scheduler_random PART engines MINUTES 4 COMMAND ${SCHEDULER} ${NEWER_ENGINE} 8 2)
add_script_test(scheduler_random_on_second_engine PART second-engine COMMAND ${SCHEDULER} system 5 1)

# The bounds on a restart have only 3 s to spare.
set(TIMES engines/swarm/times_on_engines ${SWARMPLAN})
add_test_on_both_engines(times_on_engines PART times ALONE COMMAND ${TIMES} 5 worker,workers,zone,leader)
add_script_test(times_with_long_heartbeat PART times ALONE COMMAND ${TIMES} 10 worker,zone ${NEWER_ENGINE})

# `rehearse` runs without the user's images.
add_script_test(rehearse_on_engines PART engines MINUTES 6
  COMMAND engines/swarm/rehearse_on_engines ${SWARMPLAN} $<TARGET_FILE:wrong_prediction>)
# Three Swarms must each keep their first leader.
add_script_test(distance_on_engines PART engines ALONE
  COMMAND engines/swarm/distance_on_engines ${SWARMPLAN} ${TOP}/schemas/rehearse.schema.json)
add_script_test(rehearse_autolocked PART recovery COMMAND ${SWARMPLAN} rehearse ${SWARM}/rehearse_locked.toml)

# The next two scripts continue from stored results, so each test begins without them.
set(RANDOM_LAYOUTS ${PYTHON} ${SWARM}/rehearse_random.py ${SWARMPLAN})
add_script_test(rehearse_random PART drills MINUTES 10 COMMAND support/without_results layout ${RANDOM_LAYOUTS} layout 1 1)
add_script_test(rehearse_many_random PART second-engine MINUTES 35 COMMAND support/without_results layouts ${RANDOM_LAYOUTS} layouts 4 1)

# add_recovery_test(NAME PART ENGINE SHAPES) follows the runbook after a permanent loss. A shape is MANAGERS-SURVIVORS.
function(add_recovery_test name part engine shapes)
  add_script_test(${name} PART ${part} MINUTES 10 COMMAND support/without_results ${name}
    env RUNS=1 "SHAPES=${shapes}" ${SWARM}/recovery_on_engines ${name}/results ${engine})
endfunction()
# A run of 5-2 ends with a loss of the shape 3-1, so the full tier has one, two and three survivors.
add_recovery_test(recovery_on_engines recovery ${NEWER_ENGINE} "5-2 7-3")
add_recovery_test(recovery_on_old_engines recovery / 5-2)  # Old engines need one more restart.
add_recovery_test(recovery_of_more_shapes second-engine ${NEWER_ENGINE} "7-2 5-1 3-1 7-1")
add_recovery_test(recovery_on_second_engine second-engine / "7-3 7-2 5-1 3-1 7-1")
foreach(trouble autolock promoted expired restored aged)
  add_script_test(${trouble}_on_engines PART recovery
    COMMAND engines/swarm/locked_on_engines ${TOP}/tests/data/golden/three-zones/RUNBOOK.md ${trouble} ${NEWER_ENGINE})
endforeach()

foreach(case stacks failures jobs interruptions data overlays)
  add_test_on_both_engines(deploy_${case} PART engines MINUTES 4 COMMAND engines/swarm/deploy_on_engines ${case} ${SWARMPLAN})
endforeach()
