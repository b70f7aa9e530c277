# These tests build the last commit on other systems. The first lines of each script say what it checks.
function(add_debian_test name suite user job)
  add_script_test(${name} PART systems COMMAND systems/in_fresh_debian ${suite} ${user} ${job} ${SWARMPLAN} ${DOWNLOADS}/systems)
endfunction()

add_debian_test(plans_on_debian_13 trixie root plans)
add_debian_test(readme_on_debian_12 bookworm root readme)
add_debian_test(readme_on_debian_13 trixie user readme)
add_debian_test(readme_on_debian_testing testing root readme)
add_debian_test(build_on_debian_13 trixie root build)
add_debian_test(cmake_on_debian_13 trixie root cmake)
add_debian_test(portable_on_debian_13 trixie root portable)
add_script_test(build_for_macos PART systems COMMAND systems/for_macos ${DOWNLOADS}/systems/macos)
add_script_test(cmake_on_conda_forge PART systems COMMAND systems/on_conda_forge ${SWARMPLAN})
