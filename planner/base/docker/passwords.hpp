#pragma once
// Says where a text has passwords, tokens or keys. All code that must not show or share one asks here.
//
// A password is recognised by its name (DB_PASSWORD=x, --requirepass x), by the program that gets it (redis-cli -a x),
// or by its form (a URL, a hash, a private key). A variable, a path or a switch is none, but a variable's default is.
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace planner::docker {

/// The bytes of a password in a text. Lists of them are sorted, and their entries do not overlap.
struct Password {
  std::size_t at = 0;
  std::size_t size = 0;
  /// The name is a part of the input, such as "--requirepass", or words such as "a URL". A mere repeat has none.
  std::string_view name = {};
};

/// Searches the text of a file, which may be YAML, TOML, JSON, an env file or a program's settings, and may be invalid.
std::vector<Password> passwords_in_file(std::string_view text);

/// Searches the value of a variable, label or option. Without a name, it searches a command line or a message.
std::vector<Password> passwords_in_value(std::string_view name, std::string_view value);

inline bool holds_password(std::string_view name, std::string_view value) {
  return !passwords_in_value(name, value).empty();
}

/// Returns whatever stands between the user and the host in each URL, also a variable. A URL ends at one of `ends`.
std::vector<Password> passwords_of_urls(std::string_view text, std::string_view ends);

/// Returns whether the name alone says that its value is a password.
bool is_password_name(std::string_view name);

/// Also returns true for a name that announces a password only often, such as KEY or AUTH.
bool may_name_password(std::string_view name);

/// Returns whether a key on the path, such as "services.web.command", is one in which people write secrets.
bool may_hold_secret(std::string_view path);

/// Returns whether the file is a private key, or is named like a file that has only secrets.
bool is_private_file(std::string_view path, std::string_view content = {});

/// Returns whether the file is private, is a list of logins, or has a password among its settings.
bool file_holds_password(std::string_view path, std::string_view content = {});

/// This text stands in place of a password. Saved snapshots have it, so it never changes.
inline constexpr std::string_view kMask = "***masked***";

std::string masked(std::string_view text, std::span<const Password> passwords);

inline std::string masked_value(std::string_view name, std::string_view value) {
  return masked(value, passwords_in_value(name, value));
}

/// Masks the passwords in a program's name and its arguments.
std::vector<std::string> masked_arguments(std::span<const std::string> words);

/// Returns the texts of those passwords that are unusual enough to be recognised wherever else they occur.
std::vector<std::string> unusual_passwords(std::string_view text, std::span<const Password> passwords);

/// Masks each occurrence of one of the `known` texts.
std::string masked_repeats(std::string_view text, std::span<const std::string> known);

/// Returns whether the texts are equal, if each mask in `shown` may stand for any text.
bool matches_masked(std::string_view shown, std::string_view text);

// Hashes of passwords as htpasswd, mkpasswd and their kin print them: $apr1$SALT$HASH. Their dollar signs look like
// variables of a stack file.

/// The offsets of all dollar signs that belong to a whole hash. Doubled ones ($$) do not count.
std::vector<std::size_t> dollars_of_hashes(std::string_view text);

}  // namespace planner::docker
