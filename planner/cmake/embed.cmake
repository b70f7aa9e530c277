# embed(TARGET FOLDER) makes the shell, JSON, HTML, CSS and JavaScript files of FOLDER available to the sources of TARGET as string literals.
# It also embeds the Markdown files of FOLDER/templates.
#
#   #include "embedded/report.schema.json.hpp"  // defines embedded::report_schema_json
#   #include "embedded/haproxy.sh.hpp"          // defines embedded::haproxy_sh::head and its other parts
#
# The build writes a header again when its file changes. embed_file.cmake describes the notes and parts of a file.
add_custom_target(embedded)

function(embed target folder)
  set(patterns *.sh *.bash *.zsh *.fish *.json *.html *.css *.js templates/*.md)
  list(TRANSFORM patterns PREPEND ${CMAKE_SOURCE_DIR}/${folder}/)
  file(GLOB files CONFIGURE_DEPENDS ${patterns})
  if(NOT files)
    return()
  endif()
  set(script ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/embed_file.cmake)
  set(headers ${CMAKE_BINARY_DIR}/generated)
  set(outputs)
  foreach(file ${files})
    get_filename_component(name ${file} NAME)
    set(header ${headers}/embedded/${name}.hpp)
    add_custom_command(OUTPUT ${header} DEPENDS ${file} ${script} COMMENT "Embedding ${folder}/${name}"
      COMMAND ${CMAKE_COMMAND} -DINPUT=${file} -DOUTPUT=${header} -P ${script} VERBATIM)
    list(APPEND outputs ${header})
  endforeach()
  # As sources of TARGET the headers would wait until all libraries that it uses are linked.
  string(MAKE_C_IDENTIFIER embedded/${folder} step)
  add_custom_target(${step} DEPENDS ${outputs})
  add_dependencies(${target} ${step})
  add_dependencies(embedded ${step})
  target_include_directories(${target} PRIVATE ${headers})
endfunction()

# embed_recipes(TARGET FOLDER): "embedded/recipe_files.hpp" has the files that `init --recipe` writes.
function(embed_recipes target folder)
  set(folder ${CMAKE_SOURCE_DIR}/${folder})
  file(GLOB files CONFIGURE_DEPENDS ${folder}/*/*.yml ${folder}/*/*.md ${folder}/*/*.sh)
  set(script ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/embed_recipes.cmake)
  set(header ${CMAKE_BINARY_DIR}/generated/embedded/recipe_files.hpp)
  add_custom_command(OUTPUT ${header} DEPENDS ${files} ${script} COMMENT "Embedding the recipes"
    COMMAND ${CMAKE_COMMAND} -DFOLDER=${folder} -DOUTPUT=${header} -P ${script} VERBATIM)
  add_custom_target(embedded_recipes DEPENDS ${header})
  add_dependencies(${target} embedded_recipes)
  add_dependencies(embedded embedded_recipes)
endfunction()

# embed_tables(TARGET NAME TYPE PATTERN): "embedded/NAME.hpp" has the tables of these TOML files as structs; see embed_tables.cmake.
function(embed_tables target name type pattern)
  file(GLOB files CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/${pattern})
  set(script ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/embed_tables.cmake)
  set(header ${CMAKE_BINARY_DIR}/generated/embedded/${name}.hpp)
  add_custom_command(OUTPUT ${header} DEPENDS ${files} ${script} COMMENT "Embedding the ${name}"
    COMMAND ${CMAKE_COMMAND} "-DINPUTS=${files}" -DTYPE=${type} -DOUTPUT=${header} -P ${script}
    WORKING_DIRECTORY ${CMAKE_SOURCE_DIR} VERBATIM)
  add_custom_target(embedded_${name} DEPENDS ${header})
  add_dependencies(${target} embedded_${name})
  add_dependencies(embedded embedded_${name})
endfunction()
