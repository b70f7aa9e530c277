#pragma once
// The languages that emitters print, each a type that takes no plain string: see text/quoted.hpp.
#include <functional>
#include <string>

#include "planner/text/quoted.hpp"
#include "planner/text/terminal_text.hpp"

namespace planner::emit {

using text::Quoted;
using text::Terminal;
using text::terminal_lines;

using Csv = Quoted<struct CsvLanguage>;            // csv_text.hpp
using Dot = Quoted<struct DotLanguage>;            // dot_text.hpp
using Gdnsd = Quoted<struct GdnsdLanguage>;        // dns_text.hpp
using JsonText = Quoted<struct JsonLanguage>;      // json_text.hpp
using Markdown = Quoted<struct MarkdownLanguage>;  // markdown_text.hpp
using Mermaid = Quoted<struct MermaidLanguage>;    // mermaid_text.hpp
using Shell = Quoted<struct ShellLanguage>;        // shell.hpp
using Workflow = Quoted<struct WorkflowLanguage>;  // lint_github.cpp
using Xml = Quoted<struct XmlLanguage>;            // xml_text.hpp
using Yaml = Quoted<struct YamlLanguage>;          // yaml_file.hpp
using Zone = Quoted<struct ZoneLanguage>;          // dns_text.hpp

/// A function in a table of formats. It must return quoted text, of any language.
template <class Input>
class Printer {
 public:
  template <class Language>
  Printer(Quoted<Language> (*print)(const Input&))
      : print_([print](const Input& input) { return print(input).text(); }) {}

  std::string operator()(const Input& input) const { return print_(input); }

 private:
  std::function<std::string(const Input&)> print_;
};

}  // namespace planner::emit
