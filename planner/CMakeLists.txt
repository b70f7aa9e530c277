# The library: rooms from the bottom up, each with the rooms that it uses (rooms.cmake).
include(planner/embed.cmake)
include(planner/rooms.cmake)
include(planner/rules/registry.cmake)

add_library(planner STATIC $<TARGET_OBJECTS:rule_pages>)

# Values and formats that everything else uses.
room(planner/base/text)
room(planner/base/yaml USES text HOT print_yaml yaml_edit yaml_nodes yaml_tree)
room(planner/base/model USES text yaml)
room(planner/base/docker USES model HOT compose_keys)
room(planner/base/toml_text USES text)
room(planner/base/catalogue USES model)
room(planner/base/graph USES text HOT shortest_paths)

# Specs, compose files, stack files and running Swarms become a Cluster.
room(planner/input/layout USES docker toml_text catalogue)
room(planner/input/tables USES toml_text HOT table)
room(planner/input/live USES layout tables HOT json_values)
room(planner/input/intake USES live HOT around_content encoding large_dump)
room(planner/input/stackfile USES docker catalogue HOT key_shapes)
room(planner/input/compose USES stackfile)
file(GLOB SYSTEM_FILES CONFIGURE_DEPENDS planner/input/systems/known/*.cpp)
room(planner/input/systems USES stackfile SOURCES ${SYSTEM_FILES})

# What is true of a Cluster: the facts.
room(planner/analysis/quorum USES model HOT counting overlap)
room(planner/analysis/roles USES text HOT role_order)
room(planner/analysis/drift USES live stackfile quorum roles)
room(planner/analysis/links USES docker graph quorum HOT cut_diagram cut_model cut_table frontier majority_tree partition_cuts sides single_cuts small_cuts)
room(planner/analysis/chance USES links HOT failure_tree state_table)
room(planner/analysis/placement USES docker HOT filters map_order scheduler spread_tree state swarm_excerpt)
room(planner/analysis/capacity USES graph stackfile HOT capacity_losses)
room(planner/analysis/application USES quorum capacity)
room(planner/analysis/failure USES chance placement capacity application HOT zone_tally)
room(planner/analysis/availability USES chance application)
room(planner/analysis/distribution USES failure HOT distribution even_spread partial)
room(planner/analysis/edges USES failure HOT outage way_home)
room(planner/analysis/geodns USES edges)
room(planner/analysis/residency USES capacity)
room(planner/analysis/fixes USES availability distribution residency systems)
room(planner/analysis/migration USES drift failure)

# Facts become findings.
room(planner/rules USES fixes edges geodns live systems SOURCES ${RULE_FILES} ${CMAKE_BINARY_DIR}/rule_registry.cpp)

# Facts and findings become text.
room(planner/output/languages USES yaml)
room(planner/output/recipes USES stackfile)
room(planner/output/edits USES rules recipes)
room(planner/output/report USES languages edits drift)
room(planner/output/comparison USES report)
room(planner/output/findings USES report)
room(planner/output/diagram USES languages catalogue edges geodns)
room(planner/output/page USES report diagram)
room(planner/output/runbook USES page)
room(planner/output/deployment USES report)
room(planner/output/scripts USES deployment)
room(planner/output/machines USES scripts)
room(planner/output/changes USES scripts migration)
room(planner/output/dns USES report)
room(planner/output/reference USES languages layout)
room(planner/output/emit USES runbook deployment machines dns diagram)

# The steps of each command.
room(planner/commands/drills USES report)
room(planner/commands/pipeline USES intake compose findings reference recipes emit drills changes)
room(planner/commands/lint USES pipeline)
room(planner/commands/fix USES pipeline)
embed(planner schemas)
embed_recipes(planner examples/recipes)

set_source_files_properties(planner/base/text/fmt_code.cpp planner/base/toml_text/toml_code.cpp PROPERTIES
  COMPILE_OPTIONS -w SKIP_PRECOMPILE_HEADERS ON SKIP_UNITY_BUILD_INCLUSION ON)
set_target_properties(planner PROPERTIES UNITY_BUILD_MODE GROUP)
target_include_directories(planner PUBLIC ${CMAKE_SOURCE_DIR})
target_compile_options(planner PRIVATE ${QUICK_OPTIONS})
target_link_libraries(planner PRIVATE own_warnings third_party nlohmann_json::nlohmann_json
  ${LIBYAML_LIBRARY} ${HOGWEED_LIBRARY} ${NETTLE_LIBRARY} ${GMP_LIBRARY})
precompile(planner ${PRECOMPILED})

if(HOT_FILES)
  add_library(planner_hot OBJECT ${HOT_FILES})
  target_include_directories(planner_hot PRIVATE ${CMAKE_SOURCE_DIR})
  target_compile_options(planner_hot PRIVATE ${SWARMPLAN_OPTIMISE})
  target_link_libraries(planner_hot PRIVATE own_warnings third_party)
  target_sources(planner PRIVATE $<TARGET_OBJECTS:planner_hot>)
endif()
