# A module is a folder and a namespace. Its files may include the headers of the modules that it USES, of the modules that those
# use, and no others. A module can only use one that was declared before it, so every arrow points the same way.
# check_includes.cmake fails the build where a file breaks this.
#
#   module(FOLDER [USES MODULE…] [HOT FILE…] [SOURCES FILE…])
#
# HOT names the files where the benchmarks spend their time. They are compiled with SWARMPLAN_OPTIMISE (CMakePresets.json),
# which also lifts GCC's limit on inlining in a large unit.
# SOURCES names files that are not directly in the folder.

# Each unit of a unity build instantiates the same templates again, so large units make the first build faster, and small
# units make the build after an edit faster.
set(SWARMPLAN_UNIT_BYTES 0 CACHE STRING "In a unity build, modules are compiled together until they have this much source")

set(unit_number 0)
set(unit_bytes 0)

macro(end_unit)
  math(EXPR unit_number "${unit_number} + 1")
  set(unit_bytes 0)
endmacro()

# Puts the files into the current unit, and begins the next unit if this one is full.
macro(compile_together)
  set_source_files_properties(${ARGN} PROPERTIES UNITY_GROUP ${unit_number})
  foreach(file ${ARGN})
    get_filename_component(path ${file} ABSOLUTE)
    file(SIZE ${path} size)
    math(EXPR unit_bytes "${unit_bytes} + ${size}")
  endforeach()
  if(unit_bytes GREATER SWARMPLAN_UNIT_BYTES)
    end_unit()
  endif()
endmacro()

macro(module folder)
  cmake_parse_arguments(MODULE "" "" "USES;HOT;SOURCES" ${ARGN})
  get_filename_component(name ${folder} NAME)
  set(VISIBLE_${name} ${folder})
  foreach(used ${MODULE_USES})
    if(NOT VISIBLE_${used})
      message(FATAL_ERROR "The module ${name} uses ${used}, which is not a module that was declared before it.")
    endif()
    list(APPEND VISIBLE_${name} ${VISIBLE_${used}})
  endforeach()
  list(REMOVE_DUPLICATES VISIBLE_${name})
  string(APPEND MODULE_TABLE "set(\"VISIBLE_FROM_${folder}\" ${VISIBLE_${name}})\n")

  string(REGEX REPLACE "/.*" "" library ${folder})
  file(GLOB files CONFIGURE_DEPENDS ${folder}/*.cpp)
  list(FILTER files EXCLUDE REGEX "/cli/main[.]cpp$")
  if(MODULE_HOT AND SWARMPLAN_OPTIMISE)
    list(TRANSFORM MODULE_HOT REPLACE ".+" "${CMAKE_SOURCE_DIR}/${folder}/\\0.cpp")
    list(REMOVE_ITEM files ${MODULE_HOT})
    list(APPEND HOT_FILES ${MODULE_HOT})
  endif()
  list(APPEND files ${MODULE_SOURCES})
  target_sources(${library} PRIVATE ${files})
  compile_together(${files})
  embed(${library} ${folder})
endmacro()

# Makes the build of TARGET check the includes of all modules that were declared so far.
function(check_includes target)
  set(script ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/check_includes.cmake)
  file(GLOB_RECURSE files CONFIGURE_DEPENDS planner/*.?pp cli/*.?pp)
  file(CONFIGURE OUTPUT modules.cmake CONTENT "${MODULE_TABLE}")
  add_custom_command(OUTPUT includes_checked DEPENDS ${files} ${script} ${CMAKE_BINARY_DIR}/modules.cmake
    COMMAND ${CMAKE_COMMAND} -DTOP=${CMAKE_SOURCE_DIR} -DMODULES=${CMAKE_BINARY_DIR}/modules.cmake -P ${script}
    COMMAND ${CMAKE_COMMAND} -E touch includes_checked
    COMMENT "Checking the includes of each module" VERBATIM)
  add_custom_target(check_includes DEPENDS includes_checked)
  add_dependencies(${target} check_includes)
endfunction()
