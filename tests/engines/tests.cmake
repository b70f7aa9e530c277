# These tests start Docker engines or other servers, and need root. The first lines of each script say what it checks.
# A test runs on the system's engine unless its command names another one.
set(ENGINES ${CMAKE_CURRENT_LIST_DIR})

add_planner_program(foretell EXCLUDE_FROM_ALL ${ENGINES}/swarm/foretell.cpp)
add_planner_program(steered_switch EXCLUDE_FROM_ALL ${ENGINES}/distance/steered_switch.cpp cli/rehearse/packet_switch.cpp)
add_executable(wrong_prediction EXCLUDE_FROM_ALL ${ENGINES}/swarm/wrong_prediction.cpp)
target_link_libraries(wrong_prediction PRIVATE cli own_warnings third_party)
add_custom_target(engine_programs DEPENDS wrong_prediction foretell print_compose_keys steered_switch)

add_script_test(newer_engine PART engines FIXTURE COMMAND engines/swarm/newer_engine ${NEWER_ENGINE})

include(${ENGINES}/swarm/tests.cmake)
include(${ENGINES}/rehearsed/tests.cmake)
include(${ENGINES}/recipes/tests.cmake)
include(${ENGINES}/operation/tests.cmake)

# Firewalls, tunnels, load balancers, name servers and cloud-init run the files of a plan.
add_script_test(firewall_in_namespaces PART engines COMMAND engines/network/firewall_in_namespaces ${SWARMPLAN})
add_script_test(firewall_with_systemd PART engines COMMAND engines/network/firewall_with_systemd ${SWARMPLAN})
add_script_test(haproxy_in_namespaces PART engines
  COMMAND engines/network/haproxy_in_namespaces ${SWARMPLAN} ${TOP}/examples/balanced.toml)
add_script_test(client_address_in_namespaces PART engines
  COMMAND engines/network/client_address_in_namespaces ${SWARMPLAN} ${DOWNLOADS}/traefik)
set_tests_properties(client_address_in_namespaces PROPERTIES RESOURCE_LOCK traefik)
add_script_test(watch_connections PART engines COMMAND engines/swarm/watch_connections ${TOP}/examples/appwrite)
add_script_test(wireguard_in_namespaces PART engines
  COMMAND engines/network/wireguard_in_namespaces ${SWARMPLAN} ${ENGINES}/network/tunnels.toml ${NEWER_ENGINE})
add_script_test(rehearse_network PART engines MINUTES 5
  COMMAND engines/network/rehearse_network ${SWARMPLAN} $<TARGET_FILE:wrong_prediction>)
# Both create /dev/net/tun if it is absent, and then remove it.
set_tests_properties(wireguard_in_namespaces rehearse_network PROPERTIES RESOURCE_LOCK tun)
add_script_test(dns_on_servers PART engines MINUTES 5 COMMAND engines/dns/dns_on_servers ${SWARMPLAN} ${ENGINES}/dns/world.toml)
add_script_test(cloud_init_offline PART engines COMMAND engines/machines/cloud_init_offline ${SWARMPLAN})

# Replicated stores lose members. The part stores has the servers from conda-forge, and the cases that take long.
add_script_test(fetch_stores PART stores FIXTURE COMMAND engines/stores/fetch_stores)
foreach(name quorums_on_servers checks_on_lone_members)
  add_script_test(${name} PART engines MINUTES 5 COMMAND engines/stores/${name} ${SWARMPLAN} engines)
  add_script_test(more_${name} PART stores NEEDS fetch_stores MINUTES 20 COMMAND engines/stores/${name} ${SWARMPLAN} stores)
endforeach()
add_script_test(returning_members PART engines COMMAND engines/stores/returning_members ${SWARMPLAN})

# `rehearse` runs on Debian's own kernel, with IPVS, AppArmor and cgroup v2. The emulator keeps a processor busy.
add_script_test(debian_machine PART kernel FIXTURE COMMAND engines/kernel/make_machine ${DOWNLOADS}/debian_machine)
foreach(case beside_docker without_docker on_nfs)
  add_script_test(debian_kernel_${case} PART kernel NEEDS debian_machine
    COMMAND engines/kernel/on_debian_kernel ${case} ${SWARMPLAN} ${DOWNLOADS}/debian_machine)
  set_tests_properties(debian_kernel_${case} PROPERTIES PROCESSORS 2)
endforeach()

if(SWARMPLAN_STATIC)
  add_script_test(images_on_engine PART engines MINUTES 5 COMMAND engines/release/images_on_engine ${SWARMPLAN})
endif()
