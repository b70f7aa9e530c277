# The library: modules from the bottom up, each with the modules that it uses (modules.cmake).
include(planner/embed.cmake)
include(planner/modules.cmake)
include(planner/rules/registry.cmake)

add_library(planner STATIC $<TARGET_OBJECTS:rule_pages> ${CMAKE_BINARY_DIR}/rule_registry.cpp)

# Values and formats that everything else uses.
module(planner/base/text HOTTEST ascii visible_text)
module(planner/base/yaml USES text HOT yaml_edit yaml_nodes yaml_tree HOTTEST print_yaml)
module(planner/base/model USES text yaml)
module(planner/base/docker USES model HOT compose_keys HOTTEST template)
module(planner/base/toml_text USES text)
module(planner/base/catalogue USES model)
module(planner/base/graph USES text HOT shortest_paths)

# Specs, compose files, stack files and running Swarms become a Cluster.
module(planner/input/layout USES docker toml_text catalogue)
module(planner/input/tables USES toml_text HOT table)
module(planner/input/live USES layout tables HOT json_values)
module(planner/input/intake USES live HOT around_content encoding large_dump)
module(planner/input/stackfile USES docker catalogue HOT key_shapes)
module(planner/input/compose USES stackfile)
file(GLOB SYSTEM_FILES CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} planner/input/systems/known/*.cpp)
module(planner/input/systems USES stackfile HOTTEST nested_settings program_settings whole_words SOURCES ${SYSTEM_FILES})

# What is true of a Cluster: the facts.
module(planner/analysis/quorum USES model HOT counting overlap)
module(planner/analysis/roles USES text HOT role_order)
module(planner/analysis/drift USES live stackfile quorum roles)
module(planner/analysis/links USES docker graph quorum HOT cut_diagram cut_model cut_table frontier majority_tree partition_cuts sides single_cuts small_cuts)
module(planner/analysis/chance USES links HOT failure_tree state_table)
module(planner/analysis/placement USES docker HOT filters map_order state swarm_excerpt HOTTEST scheduler spread_tree)
module(planner/analysis/capacity USES graph stackfile HOT capacity_losses)
module(planner/analysis/application USES quorum capacity)
module(planner/analysis/failure USES chance placement capacity application HOTTEST zone_tally)
module(planner/analysis/availability USES chance application)
module(planner/analysis/distribution USES failure HOT distribution even_spread partial)
module(planner/analysis/edges USES failure HOT outage way_home)
module(planner/analysis/geodns USES edges)
module(planner/analysis/residency USES capacity)
module(planner/analysis/fixes USES availability distribution residency systems)
module(planner/analysis/migration USES drift failure)

# Facts become findings.
module(planner/rules USES fixes edges geodns live systems SOURCES ${RULE_FILES})

# Facts and findings become text.
module(planner/output/languages USES yaml)
module(planner/output/recipes USES stackfile)
module(planner/output/edits USES rules recipes)
module(planner/output/report USES languages edits drift)
module(planner/output/comparison USES report)
module(planner/output/findings USES report)
module(planner/output/diagram USES languages catalogue edges geodns)
module(planner/output/page USES report diagram)
module(planner/output/runbook USES page)
module(planner/output/deployment USES report)
module(planner/output/scripts USES deployment)
module(planner/output/machines USES scripts)
module(planner/output/changes USES scripts migration)
module(planner/output/dns USES report)
module(planner/output/reference USES languages layout)
module(planner/output/emit USES runbook deployment machines dns diagram)

# The steps of each command.
module(planner/commands/drills USES report)
module(planner/commands/pipeline USES intake compose findings reference recipes emit drills changes)
module(planner/commands/lint USES pipeline)
module(planner/commands/fix USES pipeline)
compile_modules(planner)
embed(planner schemas)
embed_recipes(planner examples/recipes)

set(LIBRARY_CODE planner/base/text/fmt_code.cpp planner/base/toml_text/toml_code.cpp)
target_sources(planner PRIVATE ${LIBRARY_CODE})
set_source_files_properties(${LIBRARY_CODE} PROPERTIES COMPILE_OPTIONS -w)
# Clang 20 and later refuse the format strings inside fmt before 11.1.
set_source_files_properties(planner/base/text/fmt_code.cpp PROPERTIES COMPILE_DEFINITIONS FMT_CONSTEVAL=)
target_include_directories(planner PUBLIC ${CMAKE_SOURCE_DIR})
target_compile_options(planner PRIVATE ${FEWER_PASSES})
target_link_libraries(planner PRIVATE own_warnings third_party nlohmann_json::nlohmann_json
  ${LIBYAML_LIBRARY} ${HOGWEED_LIBRARY} ${NETTLE_LIBRARY} ${GMP_LIBRARY})

if(HOT_FILES)
  add_library(planner_hot OBJECT)
  add_unit(planner_hot ${HOT_FILES})
  target_include_directories(planner_hot PRIVATE ${CMAKE_SOURCE_DIR})
  target_compile_options(planner_hot PRIVATE ${SWARMPLAN_OPTIMISE})
  target_link_libraries(planner_hot PRIVATE own_warnings third_party)
  target_sources(planner PRIVATE $<TARGET_OBJECTS:planner_hot>)
endif()
