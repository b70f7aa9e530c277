# Fails if a file of planner/ or cli/ includes a header of a module that its own module does not use (modules.cmake).
#
#   cmake -DTOP=FOLDER -DMODULES=FILE -P check_includes.cmake
#
# MODULES sets VISIBLE_FROM_folder, for the folder of each module, to the folders that it may include.
cmake_minimum_required(VERSION 3.25)
include(${MODULES})

# The innermost module that contains the path; empty if there is none.
function(module_of path out)
  while(path AND NOT DEFINED "VISIBLE_FROM_${path}")
    get_filename_component(path "${path}" DIRECTORY)
  endwhile()
  set(${out} "${path}" PARENT_SCOPE)
endfunction()

file(GLOB_RECURSE files RELATIVE ${TOP} ${TOP}/planner/*.?pp ${TOP}/cli/*.?pp)
foreach(file ${files})
  module_of(${file} module)
  if(NOT module)
    message(SEND_ERROR "${file} is not in a module. Declare its folder in planner/CMakeLists.txt.")
    continue()
  endif()
  file(STRINGS ${TOP}/${file} headers REGEX "^#include (\"|<planner/|<cli/|<tests/)")
  list(TRANSFORM headers REPLACE "^#include .([^\">]*).*" "\\1")
  list(FILTER headers EXCLUDE REGEX "^embedded/")
  foreach(header ${headers})
    module_of(${header} used)
    if(header MATCHES "[.][.]/" OR NOT used IN_LIST "VISIBLE_FROM_${module}")
      message(SEND_ERROR "${file} includes ${header}, which is not in a module that ${module} uses.")
    endif()
  endforeach()
endforeach()
