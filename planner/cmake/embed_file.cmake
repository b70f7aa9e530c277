# Writes the text of the file INPUT as string literals into the header OUTPUT. The build runs it: see embed.cmake.
#
# A line that starts with `##` is a note for maintainers, and is left out. A note that starts with `## [NAME]` begins a
# part, which becomes a literal of its own, so that C++ can put data between parts. The text before the first part is left
# out too: it holds the directives that shellcheck needs only for the file by itself.
cmake_minimum_required(VERSION 3.25)

# Appends a literal to `code`. Here and below, a text begins with the line break before its first line. Texts are always
# quoted, because CMake would split them at semicolons.
function(add_literal name text)
  string(REGEX REPLACE "\n##[^\n]*" "" text "${text}")
  string(SUBSTRING "${text}" 1 -1 text)
  set(code "${code}inline constexpr char ${name}[] = R\"embedded(${text})embedded\";\n" PARENT_SCOPE)
endfunction()

get_filename_component(file_name "${INPUT}" NAME)
string(MAKE_C_IDENTIFIER "${file_name}" identifier)
file(READ "${INPUT}" rest)
string(PREPEND rest "\n")
set(code "")
set(namespace embedded)

string(FIND "${rest}" "\n## [" next)
if(next EQUAL -1)
  add_literal(${identifier} "${rest}")
else()
  string(APPEND namespace ::${identifier})
endif()
while(NOT next EQUAL -1)
  string(SUBSTRING "${rest}" ${next} -1 rest)
  if(NOT rest MATCHES "^\n## \\[([a-z_]+)\\][^\n]*(.*)")
    message(FATAL_ERROR "${INPUT}: the name of a part must consist of lowercase letters and underscores")
  endif()
  set(part ${CMAKE_MATCH_1})
  set(rest "${CMAKE_MATCH_2}")
  string(FIND "${rest}" "\n## [" next)
  string(SUBSTRING "${rest}" 0 ${next} text)
  if(NOT next EQUAL -1)
    string(APPEND text "\n")
  endif()
  add_literal(${part} "${text}")
endwhile()

file(WRITE "${OUTPUT}" "#pragma once\n// Generated from ${file_name}.\nnamespace ${namespace} {\n${code}}\n")
