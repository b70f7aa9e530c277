#pragma once
// These functions produce the variants of a text that result from saving it with another encoding or line ending, or
// from copying it out of a terminal or a web page. Tests use them to check that swarmplan reads all variants alike.
#include <iconv.h>

#include <cassert>
#include <map>
#include <string>

namespace cli::test {

/// Converts UTF-8 to `encoding` with the C library, so that swarmplan's decoder is not tested against itself.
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

/// Returns the variants that Docker accepts as a stack file: UTF-8, and UTF-16 with a byte order mark (BOM).
inline SavedForms marked_forms(const std::string& text) {
  const std::string mark = "\xEF\xBB\xBF", windows = with_ends(text, "\r\n");
  return {{"plain", text},
          {"CRLF", windows},
          {"CR", with_ends(text, "\r")},
          {"BOM", mark + text},
          {"BOM and CRLF", mark + windows},
          {"UTF-16LE and CRLF", converted(mark + windows, "UTF-16LE")},
          {"UTF-16BE", converted(mark + text, "UTF-16BE")}};
}

/// Returns the variants of `marked_forms`, plus UTF-16 without a BOM.
inline SavedForms encoded_forms(const std::string& text) {
  SavedForms forms = marked_forms(text);
  forms["UTF-16LE without BOM"] = converted(text, "UTF-16LE");
  forms["UTF-16BE without BOM"] = converted(with_ends(text, "\r\n"), "UTF-16BE");
  return forms;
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
          {"PowerShell", converted("\xEF\xBB\xBFPS C:\\ops> type file\n" + text + "PS C:\\ops>\n", "UTF-16LE")},
          {"colours", "\x1b]0;me@m1\a\x1b[1;32mme@m1\x1b[0m:~$ cat file\n" + with_ends(text, "\x1b[0m\n")}};
}

inline SavedForms all_forms(const std::string& text) {
  SavedForms forms = encoded_forms(text);
  forms.merge(pasted_forms(text));
  return forms;
}

}  // namespace cli::test
