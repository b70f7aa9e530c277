# Turns the Markdown pages of the rules into constants of the type Rule (rule.hpp), and lists them.
#
#   cmake -DPAGES=FILE;FILE… -DGROUPS=FOLDER|TITLE;… -DOUTPUT=FILE [-DCHECK_IDS=ON] -P embed_pages.cmake
#
# A page has the parts of planner/rules/checks/new_rule.md.in, in that order. The lines of a paragraph are joined, an example is taken as it
# is, and a comment on a line of its own before an example is skipped. Anything else stops the build.
#
# Texts contain semicolons, so they are always quoted and never put into a list.
cmake_minimum_required(VERSION 3.25)

function(refuse problem)
  message(FATAL_ERROR "${page}: ${problem}")
endfunction()

# Moves what comes before END from `rest` into the variable OUT. Of END, only the last character stays in `rest`: a line
# break there can begin the next heading.
function(take_until end out problem)
  string(FIND "${rest}" "${end}" at)
  if(at EQUAL -1)
    refuse("${problem}")
  endif()
  string(SUBSTRING "${rest}" 0 ${at} taken)
  string(LENGTH "${taken}${end}" length)
  math(EXPR length "${length} - 1")
  string(SUBSTRING "${rest}" ${length} -1 rest)
  set(${out} "${taken}" PARENT_SCOPE)
  set(rest "${rest}" PARENT_SCOPE)
endfunction()

function(literal text out)
  if(text MATCHES "\\)page\"")
    refuse("the text )page\" cannot be embedded")
  endif()
  set(${out} "R\"page(${text})page\"" PARENT_SCOPE)
endfunction()

# The text of a section as a C++ literal, with each paragraph on one line.
function(prose title text out)
  string(STRIP "${text}" text)
  if(text STREQUAL "")
    refuse("the section \"${title}\" is empty")
  elseif(text MATCHES "(^|\n)(#|```|<!--|[-*] )")
    refuse("the section \"${title}\" can only have paragraphs, but a line begins with ${CMAKE_MATCH_2}")
  endif()
  string(ASCII 30 break)
  string(REGEX REPLACE "\n\n+" "${break}" text "${text}")
  string(REPLACE "\n" " " text "${text}")
  string(REPLACE "${break}" "\n" text "${text}")
  literal("${text}" text)
  set(${out} "${text}" PARENT_SCOPE)
endfunction()

# The files of a section as the elements of a C++ array.
function(examples title rest out)
  set(files "")
  while(files STREQUAL "" OR NOT rest MATCHES "^\n*$")
    if(NOT rest MATCHES "^\n*(<!--[^\n]*-->\n+)?`([A-Za-z0-9_./-]+)`:\n\n```[a-z]+\n")
      refuse("the section \"${title}\" must consist of files, each a line `NAME`: and a fenced block with a language")
    endif()
    set(name "${CMAKE_MATCH_2}")
    string(LENGTH "${CMAKE_MATCH_0}" length)
    string(SUBSTRING "${rest}" ${length} -1 rest)
    string(PREPEND rest "\n")  # so that an empty block ends like any other
    take_until("\n```\n" text "the block of ${name} in the section \"${title}\" is not closed")
    string(SUBSTRING "${text}\n" 1 -1 text)
    if(text MATCHES "(^|\n)```")
      refuse("the block of ${name} in the section \"${title}\" is not closed")
    endif()
    literal("${text}" text)
    string(APPEND files "    {\"${name}\", ${text}},\n")
  endwhile()
  set(${out} "${files}" PARENT_SCOPE)
endfunction()

# Replaces a link to a section of by_hand.md with the text of that section.
function(follow_link variable)
  if(NOT "${${variable}}" MATCHES "by_hand\\.md")
    return()
  elseif(NOT "${${variable}}" MATCHES "^\n*Nothing; see \\[the reason\\]\\(\\.\\./by_hand\\.md#([a-z-]+)\\)\\.\n*$")
    refuse("a link to a shared reason must read: Nothing; see [the reason](../by_hand.md#SECTION).")
  endif()
  set(section "${CMAKE_MATCH_1}")
  set(rest "${BY_HAND}\n## ")
  take_until("\n## ${section}\n" skipped "by_hand.md has no section \"${section}\"")
  take_until("\n## " reason "")
  set(${variable} "${reason}" PARENT_SCOPE)
endfunction()

# Moves the line "- KEY: VALUE" from the start of `rest` into the variable OUT, which stays empty if another line is there.
macro(take_field key out)
  set(${out} "")
  if(rest MATCHES "^- ${key}: ([^\n]+)\n(.*)$")
    set(${out} "${CMAKE_MATCH_1}")
    set(rest "${CMAKE_MATCH_2}")
  endif()
endmacro()

# The list in the head of a page as statements that set the fields of `rule`, and as declarations of its checks.
function(fields rest statements_out declarations_out)
  take_field(severity severity)
  take_field(reads reads)
  take_field(harm harm)
  take_field("only if" only_if)
  take_field(flags flags)
  take_field(mend mend)
  if(NOT severity MATCHES "^(error|warning|info)$" OR NOT reads MATCHES "^[A-Za-z]+(, [A-Za-z]+)?$" OR
     NOT harm MATCHES "^[a-z_]+$" OR NOT rest MATCHES "^\n*$")
    refuse("the summary must be followed by a list of severity, reads and harm, and then only if, flags and mend where they apply")
  endif()
  set(statements "  rule.severity = text::Severity::${severity};\n  rule.harm = model::Harm::${harm};\n")
  set(declarations "")
  set(field check)
  string(REPLACE ", " ";" reads "${reads}")
  foreach(input IN LISTS reads)
    string(APPEND declarations "std::vector<text::Finding> check(const ${input}&);\n")
    string(APPEND statements "  rule.${field} = Check(CheckOf<${input}>{check});\n")
    set(field also)
  endforeach()
  string(REPLACE ", " ";" flags "${flags}")
  foreach(flag IN LISTS flags)
    if(NOT RULE_HEADER MATCHES "\nstruct Rule {.* bool ${flag} = false")
      refuse("planner/rules/rule.hpp has no flag \"${flag}\"")
    endif()
    string(APPEND statements "  rule.${flag} = true;\n")
  endforeach()
  if(NOT only_if STREQUAL "")
    literal("${only_if}" only_if)
    string(APPEND statements "  rule.only_if = ${only_if};\n")
  endif()
  if(NOT mend STREQUAL "")
    string(APPEND statements "  rule.mend = ${mend};\n")
  endif()
  set(${statements_out} "${statements}" PARENT_SCOPE)
  set(${declarations_out} "${declarations}" PARENT_SCOPE)
endfunction()

# The definition of the constant `kRule` in the namespace of the rule.
function(embed page out)
  get_filename_component(space "${page}" NAME_WE)
  string(REPLACE "_" "-" name "${space}")
  file(READ "${page}" rest)
  take_until("\n## Why\n" head "the heading \"## Why\" is missing")
  take_until("\n## Bad\n" why "the heading \"## Bad\" must follow \"## Why\"")
  take_until("\n## Good\n" bad "the heading \"## Good\" must follow \"## Bad\"")
  take_until("\n## Fix\n" good "the heading \"## Fix\" must follow \"## Good\"")
  take_until("\n## lint --fix\n" fix "the heading \"## lint --fix\" must follow \"## Fix\"")
  if(NOT head MATCHES "^# ${name}\n\n> ([^\n]+)\n\n(.*)$")
    refuse("the page must begin with \"# ${name}\", an empty line, and a summary of one line after \"> \"")
  endif()
  set(list "${CMAKE_MATCH_2}")
  literal("${CMAKE_MATCH_1}" summary)
  fields("${list}" statements declarations)
  if(space IN_LIST RULE_IDS)
    string(APPEND statements "  rule.id = RuleId::${space};\n")
  endif()
  prose(Why "${why}" why)
  examples(Bad "${bad}" bad)
  examples(Good "${good}" good)
  prose(Fix "${fix}" fix)
  follow_link(rest)
  prose("lint --fix" "${rest}" automatic)
  set(${out} "
namespace ${space} {
${declarations}constexpr text::SourceFile kBad[] = {\n${bad}};
constexpr text::SourceFile kGood[] = {\n${good}};
constexpr Rule kRule = [] {
  Rule rule;
  rule.name = \"${name}\";
  rule.page = {${summary}, ${why}, ${fix}, ${automatic}, kBad, kGood};
${statements}  return rule;
}();
}
" PARENT_SCOPE)
endfunction()

file(READ "${CMAKE_CURRENT_LIST_DIR}/../rules/checks/by_hand.md" BY_HAND)
file(READ "${CMAKE_CURRENT_LIST_DIR}/../rules/rule.hpp" RULE_HEADER)
file(STRINGS "${CMAKE_CURRENT_LIST_DIR}/../base/model/rule_id.hpp" RULE_IDS REGEX "^  [a-z_]+,$")
list(TRANSFORM RULE_IDS REPLACE "[ ,]" "")
list(REMOVE_ITEM RULE_IDS other)
set(ids_without_page ${RULE_IDS})
set(definitions "")
set(pointers "")
set(rows "")
set(first 0)
foreach(group IN LISTS GROUPS)
  string(REGEX MATCH "^(.*)[|](.*)$" group "${group}")
  set(folder "${CMAKE_MATCH_1}")
  set(title "${CMAKE_MATCH_2}")
  set(pages ${PAGES})
  list(FILTER pages INCLUDE REGEX "(^|/)${folder}/[^/]+$")
  list(FILTER PAGES EXCLUDE REGEX "(^|/)${folder}/[^/]+$")
  foreach(page IN LISTS pages)
    embed("${page}" definition)
    get_filename_component(space "${page}" NAME_WE)
    list(REMOVE_ITEM ids_without_page ${space})
    string(APPEND definitions "${definition}")
    string(APPEND pointers "    &${space}::kRule,\n")
  endforeach()
  list(LENGTH pages count)
  string(APPEND rows "    RuleGroup{\"${folder}\", \"${title}\", std::span(kRules).subspan(${first}, ${count})},\n")
  math(EXPR first "${first} + ${count}")
endforeach()
foreach(page IN LISTS PAGES)
  refuse("its folder is not in RULE_GROUPS of planner/cmake/rule_registry.cmake")
endforeach()
if(ids_without_page AND CHECK_IDS)
  message(FATAL_ERROR "planner/base/model/rule_id.hpp: there is no rule for ${ids_without_page}")
endif()

file(WRITE "${OUTPUT}" "// Written by planner/cmake/embed_pages.cmake from planner/rules/checks/*/*.md.
#include <array>

#include \"planner/rules/lint_fix/mend.hpp\"
#include \"planner/rules/rule.hpp\"

namespace planner::rules {
using live::Swarm;
using stackfile::StackFile;
${definitions}
constexpr std::array kRules{\n${pointers}};
constexpr std::array kGroups{\n${rows}};

std::span<const Rule* const> all_rules() { return kRules; }
std::span<const RuleGroup> rule_groups() { return kGroups; }
}
")
