# A rule is a page, planner/rules/checks/GROUP/NAME.md, and a function `check` in the namespace planner::rules::NAME, in any
# source file of that folder. This makes rule_pages.cpp, which has the rules by group in the order below, then by name.

# A folder, then what its rules are about: the heading of the group in `explain` and docs/rules.md.
set(RULE_GROUPS
  "quorum|The quorum: managers and where they are"
  "goals|Goals that the spec states"
  "live|The Swarm that runs"
  "placement|Where tasks run"
  "traffic|Ports, networks and load balancers"
  "network|Edges and their homes"
  "dns|Where DNS sends clients"
  "data|Databases, storage, volumes, secrets and configs"
  "engine|What depends on the release of Docker Engine"
  "stackfile|What docker stack deploy makes of a file"
  "practice|Advice on stack files, only with lint --select practice"
  "comments|Comments that allow a finding")

file(GLOB RULE_FILES CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/planner/rules/checks/*/*.cpp)
file(GLOB pages CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/planner/rules/checks/*/*.md)
add_custom_command(OUTPUT ${CMAKE_BINARY_DIR}/rule_pages.cpp
  COMMAND ${CMAKE_COMMAND} "-DPAGES=${pages}" "-DGROUPS=${RULE_GROUPS}" -DOUTPUT=${CMAKE_BINARY_DIR}/rule_pages.cpp
    -DCHECK_IDS=ON -P ${CMAKE_CURRENT_LIST_DIR}/embed_pages.cmake
  DEPENDS ${pages} planner/rules/checks/by_hand.md planner/rules/rule.hpp planner/base/model/rule_id.hpp
    ${CMAKE_CURRENT_LIST_DIR}/embed_pages.cmake
  WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
  COMMENT "Embedding the pages of the rules"
  VERBATIM)
# A library of its own: a target that generates a source waits for all its dependencies before it compiles anything, and
# a change to a page recompiles nothing else.
add_library(rule_pages OBJECT ${CMAKE_BINARY_DIR}/rule_pages.cpp)
target_include_directories(rule_pages PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(rule_pages PRIVATE own_warnings third_party)
