# The recipes and the journey of the guide on real engines, with stand-ins for their images. Each rehearsal runs alone,
# because a busy machine makes the stores fail over.
set(RECIPES ${CMAKE_SOURCE_DIR}/tests/engines/recipes)
set(RECIPE_IMAGES ${CMAKE_BINARY_DIR}/recipe_images)
add_oracle_test(NAME recipe_images ENGINE COST 3000
  COMMAND ${RECIPES}/save_all ${RECIPE_IMAGES} ${CMAKE_SOURCE_DIR}/build/traefik)
set_tests_properties(recipe_images PROPERTIES FIXTURES_SETUP recipe_images)
set_property(TEST recipe_images APPEND PROPERTY DEPENDS saved_images)  # both may install Traefik
add_oracle_test(NAME mariadb_images ENGINE SLOW recipes COMMAND ${RECIPES}/save_mariadb ${RECIPE_IMAGES})
set_tests_properties(mariadb_images PROPERTIES FIXTURES_SETUP mariadb_images)

# add_recipe_test(NAME WORD…): the command on the system's engine, and with the folder of the newer one.
function(add_recipe_test name)
  add_oracle_test(NAME ${name} ENGINE SLOW recipes COMMAND ${ARGN})
  add_oracle_test(NAME ${name}_on_newer_engines NEWER SLOW newer-recipes COMMAND ${ARGN} ${NEWER_ENGINE})
  set_property(TEST ${name} ${name}_on_newer_engines APPEND PROPERTY FIXTURES_REQUIRED recipe_images)
  if(name MATCHES mariadb)
    set_property(TEST ${name} ${name}_on_newer_engines APPEND PROPERTY FIXTURES_REQUIRED mariadb_images)
  endif()
  set_tests_properties(${name} ${name}_on_newer_engines PROPERTIES RUN_SERIAL ON)
endfunction()

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${RECIPES}/cases.txt)
file(STRINGS ${RECIPES}/cases.txt RECIPE_CASES REGEX "^[^#]")
foreach(line ${RECIPE_CASES})
  separate_arguments(words UNIX_COMMAND ${line})
  list(POP_FRONT words name program)
  add_recipe_test(${name} ${CMAKE_SOURCE_DIR}/tests/engines/${program} ${words} $<TARGET_FILE:swarmplan> ${RECIPE_IMAGES})
endforeach()

add_oracle_test(NAME recipe_mariadb_founding COMMAND ${PYTHON} ${RECIPES}/mariadb/founding.py)

# `./dev test recipes ARCHIVE` runs the same cases with the images of an archive.
add_oracle_test(NAME given_images_refused COMMAND ${RECIPES}/given_images_refused at_once)
add_oracle_test(NAME given_images_refused_after_loading ENGINE COMMAND ${RECIPES}/given_images_refused after_loading)
add_oracle_test(NAME given_images_run ENGINE SLOW recipes
  COMMAND ${RECIPES}/given_images_run $<TARGET_FILE:swarmplan> ${RECIPE_IMAGES})
set_tests_properties(given_images_run PROPERTIES FIXTURES_REQUIRED "recipe_images;mariadb_images" RUN_SERIAL ON)

# add_redis_order(CASE [SLOW PART]): members that fail and return in a given order, without an engine. Valkey runs the same
# case among the slow tests.
function(add_redis_order case)
  add_oracle_test(NAME recipe_redis_${case} ENGINE ${ARGN} COMMAND ${RECIPES}/redis_in_namespaces ${case} ${RECIPE_IMAGES})
  add_oracle_test(NAME recipe_valkey_${case} ENGINE SLOW recipes
    COMMAND ${RECIPES}/redis_in_namespaces ${case} ${RECIPE_IMAGES} $<TARGET_FILE:swarmplan>)
  set_property(TEST recipe_redis_${case} recipe_valkey_${case} APPEND PROPERTY FIXTURES_REQUIRED recipe_images)
endfunction()

foreach(case late_replica no_known_replica absent_replica empty_primary passwords modules)
  add_redis_order(${case})
endforeach()
foreach(case former_addresses stale_member stale_and_empty stale_survivor isolated_primary count_goes_on)
  add_redis_order(${case} SLOW recipes)
endforeach()
