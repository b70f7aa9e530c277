# What several commands need is in modules below them, so that nothing in a folder includes a header of the folder around it.
add_library(cli STATIC)
module(cli/console USES model)
if(SWARMPLAN_PORTABLE)
  module(cli/platform SOURCES cli/platform/portable/portable_calls.cpp)
  target_compile_definitions(cli PUBLIC SWARMPLAN_PORTABLE)
  set(LEFT_OUT "^cli/(rehearse/|commands/command_rehearse)")
else()
  module(cli/platform SOURCES cli/platform/linux/give_up_rights.cpp cli/platform/linux/linux_calls.cpp)
endif()
module(cli/process USES console platform)
module(cli/docker ALONE USES process runbook intake)  # From here on, `docker` names this module, which includes the planner's.
module(cli/deploying ALONE USES docker deploy)
module(cli/applying ALONE USES docker apply)
module(cli/rehearse USES deploying pipeline)
compile_modules(cli)  # the namespaces above are inline in cli, so their names would collide with its own
module(cli/arguments USES applying lint)
module(cli/files USES arguments replan)
module(cli/commands USES files deploying rehearse init report_fix comparison)
module(cli USES commands)
compile_modules(cli)
embed(cli cli/arguments/completion)
check_includes(cli)

target_compile_definitions(cli PRIVATE SWARMPLAN_VERSION="${PROJECT_VERSION}" SWARMPLAN_DATE="${SWARMPLAN_DATE}")
target_link_libraries(cli PUBLIC planner PRIVATE own_warnings third_party c_libraries CLI11::CLI11 nlohmann_json::nlohmann_json)

add_executable(swarmplan cli/main.cpp)
target_link_libraries(swarmplan PRIVATE cli own_warnings third_party)
# The installed program still finds shared libraries outside the system's folders.
set_target_properties(swarmplan PROPERTIES INSTALL_RPATH_USE_LINK_PATH ON)
if(CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  target_compile_definitions(swarmplan PRIVATE SWARMPLAN_SANITIZED)
endif()
if(SWARMPLAN_STATIC)
  target_link_options(swarmplan PRIVATE -static-pie -Wl,--gc-sections -Wl,-z,relro,-z,now -s)
  # Only a function of libmaxminddb that we never call resolves names. glibc's resolver would need shared libraries.
  target_link_options(swarmplan PRIVATE -Wl,--defsym=getaddrinfo=abort,--defsym=freeaddrinfo=abort)
endif()
