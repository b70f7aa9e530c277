# What several commands need is in rooms below them, so that nothing in a folder includes a header of the folder around it.
room(console IN cli USES model)
room(process IN cli USES console)
room(rehearse IN cli USES process pipeline LIBRARIES nlohmann_json::nlohmann_json)

file(GLOB CLI_FILES CONFIGURE_DEPENDS cli/*.cpp)
list(REMOVE_ITEM CLI_FILES ${CMAKE_SOURCE_DIR}/cli/main.cpp)
add_library(cli STATIC ${CLI_FILES})
embed(cli cli/completion)
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/rooms/cli)
file(CREATE_LINK ${CMAKE_SOURCE_DIR}/cli ${CMAKE_BINARY_DIR}/rooms/cli/cli SYMBOLIC)
target_include_directories(cli PUBLIC ${CMAKE_BINARY_DIR}/rooms/cli)
target_compile_definitions(cli PRIVATE SWARMPLAN_VERSION="${PROJECT_VERSION}" SWARMPLAN_DATE="${SWARMPLAN_DATE}")
target_link_libraries(cli PUBLIC cli_rehearse PRIVATE own_warnings third_party CLI11::CLI11)
target_compile_options(cli PRIVATE "$<$<BOOL:${SWARMPLAN_STATIC}>:-ffunction-sections;-fdata-sections>")
precompile(cli ${PRECOMPILED})

add_executable(swarmplan cli/main.cpp)
target_link_libraries(swarmplan PRIVATE cli own_warnings)
if(CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  target_compile_definitions(swarmplan PRIVATE SWARMPLAN_SANITIZED)
endif()
if(SWARMPLAN_STATIC)
  target_link_options(swarmplan PRIVATE -static-pie -Wl,--gc-sections -Wl,-z,relro,-z,now -s)
endif()

get_property(ROOMS GLOBAL PROPERTY ROOMS)  # those of cli too
