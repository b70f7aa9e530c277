# Finds the libraries, and names all that are missing in one message. The target third_party has those that any module may use.
set(MISSING_LIBRARIES)

# need_package(NAME VERSION DEBIAN_PACKAGE) accepts every later release. The libraries' own checks refuse another major version.
macro(need_package name version package)
  find_package(${name} CONFIG QUIET)
  if(NOT ${name}_FOUND OR ${name}_VERSION VERSION_LESS ${version})
    string(APPEND MISSING_LIBRARIES "  ${name} ${version} or later (on Debian: ${package})\n")
    unset(${name}_DIR CACHE)
  else()
    message(STATUS "Found ${name} ${${name}_VERSION}")
  endif()
endmacro()

# need_c_library(NAME HEADER DEBIAN_PACKAGE) adds a library without CMake files to the target c_libraries.
# The variables NAME_INCLUDE and NAME_SHARED or NAME_STATIC can say where it is.
add_library(c_libraries INTERFACE)
macro(need_c_library name header package)
  find_path(${name}_INCLUDE ${header})
  if(SWARMPLAN_STATIC)
    find_library(${name}_STATIC lib${name}.a)
    set(found ${${name}_STATIC})
    set(wanted lib${name}.a)
  else()
    find_library(${name}_SHARED ${name})
    set(found ${${name}_SHARED})
    set(wanted lib${name})
  endif()
  if(${name}_INCLUDE AND found)
    target_include_directories(c_libraries SYSTEM INTERFACE ${${name}_INCLUDE})
    target_link_libraries(c_libraries INTERFACE ${found})
  else()
    string(APPEND MISSING_LIBRARIES "  ${wanted} with ${header} (on Debian: ${package})\n")
  endif()
endmacro()

need_package(Boost 1.74 libboost-dev)
need_package(CLI11 2.1 libcli11-dev)
need_package(fmt 9 libfmt-dev)
need_package(nlohmann_json 3.11 nlohmann-json3-dev)
need_package(tomlplusplus 3.3 libtomlplusplus-dev)
need_c_library(yaml yaml.h libyaml-dev)
need_c_library(utf8proc utf8proc.h libutf8proc-dev)
need_c_library(maxminddb maxminddb.h libmaxminddb-dev)
if(NOT SWARMPLAN_PORTABLE)  # Only rehearse reads archives.
  need_c_library(archive archive.h libarchive-dev)
  if(SWARMPLAN_STATIC)  # libarchive needs these for the compressions in cli/rehearse/tar_contents.cpp.
    need_c_library(bz2 bzlib.h libbz2-dev)
    need_c_library(lzma lzma.h liblzma-dev)
    need_c_library(z zlib.h zlib1g-dev)
    need_c_library(zstd zstd.h libzstd-dev)
  endif()
endif()
need_c_library(hogweed nettle/asn1.h nettle-dev)  # the part of Nettle that reads DER; it needs the next two
need_c_library(nettle nettle/sha1.h nettle-dev)
need_c_library(gmp gmp.h libgmp-dev)
if(BUILD_TESTING)
  need_package(doctest 2.4 "doctest-dev, not needed with -DBUILD_TESTING=OFF")
endif()
if(MISSING_LIBRARIES)
  message(FATAL_ERROR "These libraries are missing. Install their development packages, or name their folder in CMAKE_PREFIX_PATH:\n"
    "${MISSING_LIBRARIES}")
endif()

add_library(third_party INTERFACE)
target_link_libraries(third_party INTERFACE Boost::headers)

# Distributions have fmt only as a shared library, so a static program takes its code from the headers. So does the
# portable one, which then outlives an upgrade of fmt, and can use another C++ library than fmt was built with.
if(SWARMPLAN_STATIC OR SWARMPLAN_PORTABLE)
  target_link_libraries(third_party INTERFACE fmt::fmt-header-only)
  if(fmt_VERSION VERSION_LESS 11.1 AND CMAKE_CXX_COMPILER_ID STREQUAL Clang AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 20)
    target_compile_definitions(third_party INTERFACE FMT_CONSTEVAL=)  # That Clang refuses the format strings inside that fmt.
  endif()
else()
  target_link_libraries(third_party INTERFACE fmt::fmt)
endif()

# The shared library of toml++ has bugs that a spec can reach, so toml_code.cpp compiles the code from the headers.
target_compile_definitions(third_party INTERFACE TOML_HEADER_ONLY=0)
target_include_directories(third_party SYSTEM INTERFACE $<TARGET_PROPERTY:tomlplusplus::tomlplusplus,INTERFACE_INCLUDE_DIRECTORIES>)
set(TOML_CODE planner/base/toml_text/toml_code.cpp)
set_source_files_properties(${TOML_CODE} PROPERTIES COMPILE_OPTIONS -w)
if(tomlplusplus_VERSION VERSION_LESS_EQUAL 3.4.0)
  set_source_files_properties(${TOML_CODE} PROPERTIES COMPILE_DEFINITIONS SWARMPLAN_PATCHED_TOML_MINOR=${tomlplusplus_VERSION_MINOR})
endif()
