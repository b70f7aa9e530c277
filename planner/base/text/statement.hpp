// A text for people that knows its parts, so that no code has to look for them in its words.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace planner::text {

/// The text is "head", or "head: tail". In a message, the head has the thing and its figures, and the tail has the
/// consequence. In a fix, the tail is a command. Text that is appended belongs to the last part.
class Statement : public std::string {
 public:
  Statement() = default;
  // NOLINTBEGIN(google-explicit-constructor): most statements have only one part.
  Statement(std::string whole) : std::string(std::move(whole)) {}
  Statement(const char* whole) : std::string(whole) {}
  // NOLINTEND(google-explicit-constructor)
  Statement(std::string head, std::string_view tail);

  /// Returns the text before the tail, which is all of it if there is none.
  std::string_view head() const { return std::string_view(*this).substr(0, head_size_); }
  std::string_view tail() const;
  /// Returns the statement as it follows the name of its service: "it has no image".
  std::string without_subject() const;
  /// Returns a copy whose head begins with `words`.
  Statement after(std::string_view words) const;
  /// Returns a copy that ends with "did you mean NAME?". With an empty name, it returns the same text.
  Statement with_guess(std::string_view name) const;
  /// Returns the name that with_guess has added, or an empty string.
  std::string_view guess() const { return guess_; }
  /// Returns the text before that question.
  std::string without_guess() const { return substr(0, guess_at_); }

 private:
  using std::string::erase, std::string::insert, std::string::replace;  // They would move the parts.
  friend Statement service_that(std::string_view key, const Statement& predicate);
  friend Statement in_service(std::string_view key, const Statement& clause);

  std::size_t head_size_ = npos;
  std::size_t subject_size_ = 0;
  const char* pronoun_ = "";
  std::string guess_;
  std::size_t guess_at_ = npos;
};

/// Returns "services.web has no image" for "web" and "has no image".
Statement service_that(std::string_view key, const Statement& predicate);

/// Returns "services.web: no node is left" for "web" and "no node is left".
Statement in_service(std::string_view key, const Statement& clause);

}  // namespace planner::text
