# These tests run the recipes and the journey of the guide on real engines, with stand-ins for their images.
set(RECIPE_IMAGES ${CMAKE_BINARY_DIR}/recipe_images)
add_script_test(recipe_images PART engines FIXTURE COMMAND engines/recipes/save_all ${RECIPE_IMAGES} ${DOWNLOADS}/traefik)
set_tests_properties(recipe_images saved_images PROPERTIES RESOURCE_LOCK traefik)  # Each may install Traefik.
add_script_test(mariadb_images PART recipes FIXTURE COMMAND engines/recipes/save_mariadb ${RECIPE_IMAGES})

set(NEED_IDLE_MACHINE
  recipe_traefik_updates recipe_traefik_renewal     # No request may fail.
  recipe_redis_power_cuts recipe_redis_network_cut  # No write may be lost, although the replication is asynchronous.
  recipe_redis_reboots                              # The same holds here.
  recipe_mariadb_wordpress journey)                 # These run a whole application.

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/cases.txt)
file(STRINGS ${CMAKE_CURRENT_LIST_DIR}/cases.txt RECIPE_CASES REGEX "^[^#]")
foreach(line ${RECIPE_CASES})
  separate_arguments(words UNIX_COMMAND ${line})
  list(POP_FRONT words name program)
  set(options PART recipes MINUTES 5 NEEDS recipe_images)
  if(name MATCHES mariadb)
    list(APPEND options mariadb_images)
  endif()
  if(name IN_LIST NEED_IDLE_MACHINE)
    list(APPEND options ALONE)
  endif()
  add_test_on_both_engines(${name} ${options} COMMAND engines/${program} ${words} ${SWARMPLAN} ${RECIPE_IMAGES})
endforeach()

add_script_test(recipe_valkey_reboots PART recipes MINUTES 5 NEEDS recipe_images ALONE
  COMMAND engines/recipes/redis/reboots valkey ${SWARMPLAN} ${RECIPE_IMAGES})

# `./dev test recipes ARCHIVE` runs the same cases with the images of an archive, on the system's engine.
add_script_test(given_images_refused COMMAND engines/recipes/given_images_refused at_once)
add_script_test(given_images_refused_after_loading PART engines COMMAND engines/recipes/given_images_refused after_loading)
add_script_test(given_images_run PART second-engine MINUTES 15 NEEDS recipe_images mariadb_images
  COMMAND engines/recipes/given_images_run ${SWARMPLAN} ${RECIPE_IMAGES})

# add_redis_order(CASE PART) lets members fail and return in a given order, without an engine. Valkey runs the same case.
function(add_redis_order case part)
  set(words engines/recipes/redis_in_namespaces ${case} ${RECIPE_IMAGES})
  add_script_test(recipe_redis_${case} PART ${part} NEEDS recipe_images COMMAND ${words})
  add_script_test(recipe_valkey_${case} PART recipes NEEDS recipe_images COMMAND ${words} ${SWARMPLAN})
endfunction()

foreach(case late_replica no_known_replica slow_start absent_replica empty_primary passwords modules)
  add_redis_order(${case} engines)
endforeach()
foreach(case former_addresses stale_member stale_and_empty stale_survivor isolated_primary count_goes_on)
  add_redis_order(${case} recipes)
endforeach()
