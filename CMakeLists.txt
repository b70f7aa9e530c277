cmake_minimum_required(VERSION 3.25)
set(CMAKE_CXX_FLAGS_RELEASE -O2 CACHE STRING "The compiler's flags for the build type Release")
project(swarmplan VERSION 0.11.0 DESCRIPTION "Plans Docker Swarm clusters across regions and zones" LANGUAGES CXX)
set(SWARMPLAN_DATE 2027-01-10)  # of this version, for the manual page

if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Debug, Release, RelWithDebInfo or MinSizeRel" FORCE)
endif()

option(BUILD_TESTING "Build the tests, which need doctest" ON)
option(SWARMPLAN_SLOW_TESTS "Also give CTest the tests that take hours, download programs or need root" OFF)
option(SWARMPLAN_WERROR "Treat warnings as errors" OFF)
option(SWARMPLAN_STATIC "Link one file that runs anywhere (static-pie)" OFF)
option(SWARMPLAN_QUICK "Compile through planner/cmake/quick_compile (Clang only)" OFF)
string(COMPARE NOTEQUAL ${CMAKE_SYSTEM_NAME} Linux OTHER_SYSTEM)
option(SWARMPLAN_PORTABLE "Use only POSIX, as on macOS, and leave out rehearse" ${OTHER_SYSTEM})

include(planner/cmake/compiler.cmake)
include(planner/cmake/libraries.cmake)
include(planner/CMakeLists.txt)
include(cli/CMakeLists.txt)

if(BUILD_TESTING)
  include(CTest)
  include(tests/CMakeLists.txt)
endif()

install(TARGETS swarmplan RUNTIME)
