#pragma once
// These functions produce the variants of a text that result from saving it with another encoding or line ending, or
// from copying it out of a terminal or a web page. Tests check that swarmplan reads them alike, or refuses them.
#include <iconv.h>

#include <cassert>
#include <map>
#include <string>

namespace cli::test {

/// Converts UTF-8 to `encoding` with the C library.
inline std::string converted(std::string text, const char* encoding) {
  std::string bytes(4 * text.size(), '\0');
  char *from = text.data(), *to = bytes.data();
  std::size_t unread = text.size(), free = bytes.size();
  const iconv_t converter = iconv_open(encoding, "UTF-8");
  iconv(converter, &from, &unread, &to, &free);
  iconv_close(converter);
  assert(unread == 0);
  bytes.resize(bytes.size() - free);
  return bytes;
}

/// Replaces each newline with `end`.
inline std::string with_ends(const std::string& text, const std::string& end) {
  std::string result;
  for (const char c : text) result += c == '\n' ? end : std::string(1, c);
  return result;
}

/// Maps the name of each variant to its bytes.
using SavedForms = std::map<std::string, std::string>;

/// Returns the variants in UTF-8, with or without a byte order mark (BOM).
inline SavedForms utf8_forms(const std::string& text) {
  const std::string mark = "\xEF\xBB\xBF", windows = with_ends(text, "\r\n");
  return {{"plain", text}, {"CRLF", windows}, {"BOM", mark + text}, {"BOM and CRLF", mark + windows}};
}

/// Returns the variants that swarmplan refuses. The text must have a letter such as ü, and none beyond Windows-1252.
inline SavedForms refused_forms(const std::string& text) {
  const std::string mark = "\xEF\xBB\xBF", windows = with_ends(text, "\r\n");
  return {{"CR", with_ends(text, "\r")},
          {"Windows-1252", converted(windows, "CP1252")},
          {"UTF-16LE and CRLF", converted(mark + windows, "UTF-16LE")},
          {"UTF-16BE", converted(mark + text, "UTF-16BE")},
          {"UTF-16LE without BOM", converted(text, "UTF-16LE")},
          {"UTF-16BE without BOM", converted(windows, "UTF-16BE")},
          {"UTF-32LE", converted(mark + text, "UTF-32LE")}};
}

/// Returns variants with the clutter of a copy and paste, such as Markdown fences, shell prompts and colour codes.
inline SavedForms pasted_forms(const std::string& text) {
  const std::string banner = "Welcome to Ubuntu 24.04 LTS\n\n * Support:  https://example.org\n  System load:  0.1\n";
  return {{"fence", "```\n" + text + "```\n"},
          {"fence in a message", "Here is ours:\n\n```text\n" + text + "```\n\nThanks!\n"},
          {"name of the language", "toml\n" + text},
          {"prompts", "me@m1:~$ cat file\n" + text + "me@m1:~$ "},
          {"banner", banner + "[root@m1 ~]# cat file\n" + text + "[root@m1 ~]# exit\nlogout\n"},
          {"ssh -t", with_ends("[sudo] password for me: \n" + text + "Connection to m1 closed.\n", "\r\n")},
          {"warning", "WARNING: Error loading config file: permission denied\n" + text},
          {"Ansible", "m1 | CHANGED | rc=0 >>\n" + text},
          {"PowerShell", "\xEF\xBB\xBFPS C:\\ops> type file\n" + text + "PS C:\\ops>\n"},
          {"colours", "\x1b]0;me@m1\a\x1b[1;32mme@m1\x1b[0m:~$ cat file\n" + with_ends(text, "\x1b[0m\n")}};
}

inline SavedForms all_forms(const std::string& text) {
  SavedForms forms = utf8_forms(text);
  forms.merge(pasted_forms(text));
  return forms;
}

}  // namespace cli::test
