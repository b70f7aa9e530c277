# Writes the text of the file INPUT as string literals into the header OUTPUT. The build runs it: see embed.cmake.
#
# A line that starts with `##` is a note for maintainers, and is left out. A note that starts with `## [NAME]` begins a
# part, which becomes a literal of its own, so that C++ can put data between parts. The text before the first part is left
# out too: it holds the directives that shellcheck needs only for the file by itself.
#
# In Markdown `##` is a heading, so a note is an HTML comment at the start of a line. Each part becomes a MarkdownPart
# (planner/output/languages/markdown_part.hpp), and `{name}` in it is a placeholder:
#
#   <!-- [NAME] A note. -->    The part is the lines up to the next part, including the blank ones.
#   <!-- [NAME] -->a phrase    The part is the rest of this line, including a leading space, without the line break.
cmake_minimum_required(VERSION 3.25)

# Appends a literal to `code`. Here and below, a text begins with the line break before its first line. Texts are always
# quoted, because CMake would split them at semicolons.
function(add_literal name text)
  string(REGEX REPLACE "\n##[^\n]*" "" text "${text}")
  string(SUBSTRING "${text}" 1 -1 text)
  set(code "${code}inline constexpr char ${name}[] = R\"embedded(${text})embedded\";\n" PARENT_SCOPE)
endfunction()

# Appends a MarkdownPart to `code`. Its type lists the placeholders, so that the compiler can demand their values.
function(add_markdown_part name text)
  string(REGEX REPLACE "\n<!--[^>]*-->" "" text "${text}")
  if(text MATCHES "^([^\n]+)\n*$")
    set(text "${CMAKE_MATCH_1}")
  elseif(text MATCHES "^\n")
    string(SUBSTRING "${text}" 1 -1 text)
  else()
    message(FATAL_ERROR "${INPUT}: the part ${name} must be either a phrase after its name, or lines below it")
  endif()
  set(placeholder "{([a-z_]+)}")
  set(docker_format "{{[.][^{}]*}}")
  string(REGEX REPLACE "${placeholder}|${docker_format}" "" prose "${text}")
  if(prose MATCHES "[{}]")
    message(FATAL_ERROR "${INPUT}: the part ${name} has a brace that belongs to neither {a_name} nor {{.DockerFormat}}")
  endif()
  string(REGEX REPLACE "${docker_format}" "{{\\0}}" text "${text}")  # fmt prints one brace for two.
  string(REGEX MATCHALL "${placeholder}" names "${text}")
  list(REMOVE_DUPLICATES names)
  list(SORT names)
  list(TRANSFORM names REPLACE "${placeholder}" "planner::Placeholder<\"\\1\">")
  list(JOIN names ", " names)
  set(code "${code}inline constexpr planner::MarkdownPart<${names}> ${name}{R\"embedded(${text})embedded\"};\n" PARENT_SCOPE)
endfunction()

get_filename_component(file_name "${INPUT}" NAME)
string(MAKE_C_IDENTIFIER "${file_name}" identifier)
file(READ "${INPUT}" rest)
string(PREPEND rest "\n")
set(code "")
set(namespace embedded)

if(file_name MATCHES "[.]md$")
  set(marker "\n<!-- [")
  set(head "^\n<!-- \\[([a-z_]+)\\][^>]*-->(.*)")
  set(add_part add_markdown_part)
  set(includes "#include \"planner/output/languages/markdown_part.hpp\"\n")
else()
  set(marker "\n## [")
  set(head "^\n## \\[([a-z_]+)\\][^\n]*(.*)")
  set(add_part add_literal)
  set(includes "")
endif()

string(FIND "${rest}" "${marker}" next)
if(next EQUAL -1)
  cmake_language(CALL ${add_part} ${identifier} "${rest}")
else()
  string(APPEND namespace ::${identifier})
endif()
while(NOT next EQUAL -1)
  string(SUBSTRING "${rest}" ${next} -1 rest)
  if(NOT rest MATCHES "${head}")
    message(FATAL_ERROR "${INPUT}: the name of a part must consist of lowercase letters and underscores")
  endif()
  set(part ${CMAKE_MATCH_1})
  set(rest "${CMAKE_MATCH_2}")
  string(FIND "${rest}" "${marker}" next)
  string(SUBSTRING "${rest}" 0 ${next} text)
  if(NOT next EQUAL -1)
    string(APPEND text "\n")
  endif()
  cmake_language(CALL ${add_part} ${part} "${text}")
endwhile()

file(WRITE "${OUTPUT}" "#pragma once\n// Generated from ${file_name}.\n${includes}namespace ${namespace} {\n${code}}\n")
