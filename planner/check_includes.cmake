# Fails if a file of planner/ or cli/ includes a header of a room that its own room does not use (rooms.cmake).
#
#   cmake -DTOP=FOLDER -DROOMS=FILE -P check_includes.cmake
#
# ROOMS sets VISIBLE_FROM_folder, for the folder of each room, to the folders that it may include.
cmake_minimum_required(VERSION 3.25)
include(${ROOMS})

# The innermost room that contains the path; empty if there is none.
function(room_of path out)
  while(path AND NOT DEFINED "VISIBLE_FROM_${path}")
    get_filename_component(path "${path}" DIRECTORY)
  endwhile()
  set(${out} "${path}" PARENT_SCOPE)
endfunction()

file(GLOB_RECURSE files RELATIVE ${TOP} ${TOP}/planner/*.?pp ${TOP}/cli/*.?pp)
foreach(file ${files})
  room_of(${file} room)
  if(NOT room)
    message(SEND_ERROR "${file} is not in a room. Declare its folder in planner/CMakeLists.txt.")
    continue()
  endif()
  file(STRINGS ${TOP}/${file} headers REGEX "^#include (\"|<planner/|<cli/|<tests/)")
  list(TRANSFORM headers REPLACE "^#include .([^\">]*).*" "\\1")
  list(FILTER headers EXCLUDE REGEX "^embedded/")
  foreach(header ${headers})
    room_of(${header} used)
    if(header MATCHES "[.][.]/" OR NOT used IN_LIST "VISIBLE_FROM_${room}")
      message(SEND_ERROR "${file} includes ${header}, which is not in a room that ${room} uses.")
    endif()
  endforeach()
endforeach()
