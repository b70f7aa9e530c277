# A unit is a generated file that includes many source files, so that they are compiled together. Each unit instantiates
# the same templates again. Large units therefore make the first build faster, and small ones the build after an edit.
#
# CMake's own unity builds write absolute paths, with which the compiler cache serves only one checkout.
set(CMAKE_UNITY_BUILD OFF)
set(SWARMPLAN_UNIT_BYTES 300000 CACHE STRING "Files are compiled together until they have this much source")

# add_unit(TARGET FILE…) adds one unit, which is named after its first file. Paths start at the top of the checkout.
function(add_unit target first)
  set(lines ${first} ${ARGN})
  list(TRANSFORM lines REPLACE ".+" "#include \"\\0\"\n")
  list(JOIN lines "" text)
  set(unit ${CMAKE_BINARY_DIR}/units/${target}/${first})
  file(CONFIGURE OUTPUT ${unit} CONTENT "${text}")
  target_sources(${target} PRIVATE ${unit})
endfunction()

# add_units(TARGET FILE…) divides the files into units. A unit ends only with a folder, so that an edit rarely changes the
# other units.
function(add_units target)
  set(files)
  set(bytes 0)
  foreach(file ${ARGN})
    get_filename_component(folder ${file} DIRECTORY)
    if(bytes GREATER SWARMPLAN_UNIT_BYTES AND NOT folder STREQUAL last_folder)
      add_unit(${target} ${files})
      set(files)
      set(bytes 0)
    endif()
    list(APPEND files ${file})
    file(SIZE ${CMAKE_SOURCE_DIR}/${file} size)
    math(EXPR bytes "${bytes} + ${size}")
    set(last_folder ${folder})
  endforeach()
  add_unit(${target} ${files})
endfunction()
