# Writes the tables of the TOML files INPUTS into the header OUTPUT, as the array kTYPEs of the struct TYPE. The build runs it.
#
#   [redis]                  constexpr std::string_view kProductList1[] = {"redis"};
#   role = "cache"           constexpr Product kProducts[] = {
#   images = ["redis"]           {.id = "redis", .role = Role::cache, .images = kProductList1}};
#
# The program then has nothing to parse when it starts, and the compiler refuses an unknown key with its line in the TOML
# file. A string needs double quotes and has no square brackets, and a comment needs a line of its own. A unit test compares
# the result with what toml++ reads.
cmake_minimum_required(VERSION 3.25)

set(enumerations Role Twice Network Sqlite Holds)  # Each is the type of the key of its name.
set(item_of_layouts Layout)                  # Any other array holds strings.
set(item_of_passwords Passwords)

set(rows "")
foreach(input ${INPUTS})
  file(READ ${input} text)
  string(REGEX REPLACE "\n *#[^\n]*" "\n" text "\n${text}")
  foreach(type ${enumerations})
    string(TOLOWER ${type} key)
    string(REGEX REPLACE "\n${key} = \"([a-z_]+)\"" "\n${key} = ${type}::\\1" text "${text}")
  endforeach()
  string(REGEX REPLACE "([{,] )([a-z_]+ = )" "\\1.\\2" text "${text}")
  string(REGEX REPLACE "\n([a-z_]+ = )" "\n, .\\1" text "${text}")
  string(REGEX REPLACE "\n\\[([a-z0-9-]+)\\]" "\n}, {.id = \"\\1\"" text "${text}")
  string(REGEX REPLACE "^(\n+)}, (.*)" "\\1\\2" text "${text}")  # The first table ends no other.
  string(APPEND rows "#line 1 \"${input}\"${text}},\n")
endforeach()

# The innermost arrays come first, so that each is declared before its use. GCC 12 has no constant initializer_list of them.
string(REPLACE " = []" " = {}" rows "${rows}")
set(arrays "")
set(count 0)
while(rows MATCHES "[.]([a-z_]+) = \\[([^][]*)\\]")
  set(whole "${CMAKE_MATCH_0}")
  set(key ${CMAKE_MATCH_1})
  set(items "${CMAKE_MATCH_2}")
  set(item std::string_view)
  if(DEFINED item_of_${key})
    set(item ${item_of_${key}})
  endif()
  math(EXPR count "${count} + 1")
  string(APPEND arrays "constexpr ${item} k${TYPE}List${count}[] = {${items}};\n")
  string(REGEX REPLACE "[^\n]" "" line_breaks "${items}")
  string(REPLACE "${whole}" ".${key} = k${TYPE}List${count}${line_breaks}" rows "${rows}")
endwhile()
file(WRITE ${OUTPUT} "#pragma once\nnamespace planner::catalogue {\n${arrays}constexpr ${TYPE} k${TYPE}s[] = {\n${rows}};\n}\n")
