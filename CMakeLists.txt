cmake_minimum_required(VERSION 3.25)
project(swarmplan VERSION 0.6.0 DESCRIPTION "Plans Docker Swarm clusters across regions and zones" LANGUAGES CXX)
set(SWARMPLAN_DATE 2026-12-31)  # of this version, for the manual page

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

option(SWARMPLAN_WERROR "Treat warnings as errors" OFF)
option(SWARMPLAN_STATIC "Link one file that runs anywhere (static-pie)" OFF)
option(SWARMPLAN_QUICK "Compile through planner/quick_compile (Clang only)" OFF)

find_package(CLI11 2.1 CONFIG REQUIRED)
find_package(nlohmann_json 3.11 CONFIG REQUIRED)
find_package(Boost 1.74 CONFIG REQUIRED)
find_package(doctest 2.4 CONFIG REQUIRED)
find_package(fmt 9 CONFIG REQUIRED)
find_package(tomlplusplus 3.3 CONFIG REQUIRED)
find_path(LIBYAML_INCLUDE yaml.h REQUIRED)
find_library(LIBYAML_LIBRARY NAMES libyaml.a yaml REQUIRED)
find_path(NETTLE_INCLUDE nettle/sha1.h REQUIRED)
find_library(NETTLE_LIBRARY NAMES libnettle.a nettle REQUIRED)
find_library(HOGWEED_LIBRARY NAMES libhogweed.a hogweed REQUIRED)  # the part of Nettle that reads DER; it needs GMP
find_library(GMP_LIBRARY NAMES libgmp.a gmp REQUIRED)

# The compiler cache serves other checkouts too, because it makes paths relative (https://ccache.dev/manual/4.7.5.html,
# "base_dir"). It runs quick_compile as a "prefix_command", and hashes that script.
set(QUICK_COMPILE ${CMAKE_SOURCE_DIR}/planner/quick_compile)
find_program(CCACHE ccache)
if(CCACHE)
  set(settings CCACHE_BASEDIR=${CMAKE_SOURCE_DIR} CCACHE_NOHASHDIR=1 CCACHE_DEPEND=1)
  if(SWARMPLAN_QUICK)
    set(SWARMPLAN_PATH "$ENV{PATH}" CACHE STRING "Where ccache looks for the compiler")
    list(APPEND settings CCACHE_PATH=${CMAKE_SOURCE_DIR}/planner:${SWARMPLAN_PATH} CCACHE_PREFIX=quick_compile
      CCACHE_EXTRAFILES=${QUICK_COMPILE})
  endif()
  set(CMAKE_CXX_COMPILER_LAUNCHER env ${settings} ${CCACHE})
elseif(SWARMPLAN_QUICK)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${QUICK_COMPILE})
endif()
add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=600000>)  # kB that GCC uses before it collects garbage

# LLVM's linker, where there is one, takes a tenth of the time on debug information.
include(CheckLinkerFlag)
check_linker_flag(CXX -fuse-ld=lld HAS_LLD)
if(HAS_LLD AND (SWARMPLAN_QUICK OR NOT SWARMPLAN_STATIC))
  add_link_options(-fuse-ld=lld)
endif()

if(SWARMPLAN_STATIC AND NOT SWARMPLAN_QUICK)  # asserts name their file, and a release has the same bytes whatever folder it was built in
  add_compile_options(-ffile-prefix-map=${CMAKE_SOURCE_DIR}/= -ffile-prefix-map=${CMAKE_BINARY_DIR}/=)
  add_compile_options(-ffunction-sections -fdata-sections)
endif()

# Outside the hot files (planner/modules.cmake) the program spends its time in the C library and in calls, so inlining matters
# and these passes of -O1 do not. They cost about a fifth of the compile time.
set(FEWER_PASSES)
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_BUILD_TYPE STREQUAL Release)
  set(FEWER_PASSES -fno-lifetime-dse -fno-tree-pta -fno-tree-dominator-opts -fno-ipa-modref -fno-tree-loop-optimize
    -fno-tree-dse -fno-dse -fno-tree-sink -fno-move-loop-invariants -fno-tree-bit-ccp -fno-tree-reassoc -fno-tree-slsr
    -fno-if-conversion -fno-if-conversion2 -fno-cprop-registers -fno-forward-propagate -fno-thread-jumps -fno-shrink-wrap
    -Wno-maybe-uninitialized)  # without them it reports every std::optional
endif()

if(NOT CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)  # the same last digits as there
  add_compile_options(-ffp-contract=off)
endif()

add_library(own_warnings INTERFACE)
target_compile_options(own_warnings INTERFACE
  -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wsign-conversion -Wold-style-cast -Wcast-align
  -Woverloaded-virtual -Wnon-virtual-dtor -Wdouble-promotion -Wformat=2 -Wimplicit-fallthrough
  $<$<CXX_COMPILER_ID:GNU>:-Wduplicated-cond -Wlogical-op>
  $<$<CXX_COMPILER_ID:Clang>:-Wno-overlength-strings>  # The embedded schemas exceed 64 KiB.
  $<$<BOOL:${SWARMPLAN_WERROR}>:-Werror>)

# Debian has fmt and toml++ as shared libraries, and a static program needs their code: planner/base/text/fmt_code.cpp and
# planner/base/toml_text/toml_code.cpp compile it. Only the headers are taken from the packages.
add_library(third_party INTERFACE)
target_compile_definitions(third_party INTERFACE TOML_HEADER_ONLY=0)
target_link_libraries(third_party INTERFACE Boost::headers)
target_include_directories(third_party SYSTEM INTERFACE
  $<TARGET_PROPERTY:fmt::fmt,INTERFACE_INCLUDE_DIRECTORIES>
  $<TARGET_PROPERTY:tomlplusplus::tomlplusplus,INTERFACE_INCLUDE_DIRECTORIES>)

include(planner/CMakeLists.txt)
include(cli/CMakeLists.txt)

include(CTest)
if(BUILD_TESTING)
  include(tests/CMakeLists.txt)
endif()

install(TARGETS swarmplan RUNTIME)
