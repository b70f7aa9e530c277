#include "planner/base/text/statement.hpp"

namespace planner::text {
namespace {

constexpr std::string_view kBeforeTail = ": ";

}  // namespace

Statement::Statement(std::string head, std::string_view tail) : std::string(std::move(head)), head_size_(size()) {
  append(kBeforeTail).append(tail);
}

std::string_view Statement::tail() const {
  return head_size_ >= size() ? std::string_view() : std::string_view(*this).substr(head_size_ + kBeforeTail.size());
}

std::string Statement::without_subject() const { return pronoun_ + substr(subject_size_); }

Statement Statement::after(std::string_view words) const {
  Statement longer(std::string(words).append(*this));
  if (head_size_ != npos) longer.head_size_ = words.size() + head_size_;
  return longer;
}

Statement Statement::with_guess(std::string_view name) const {
  if (name.empty()) return *this;
  Statement asked = *this;
  asked.guess_ = name;
  asked.guess_at_ = size();
  asked.append(empty() ? "" : "; ").append("did you mean ").append(name).append("?");
  return asked;
}

Statement service_that(std::string_view key, const Statement& predicate) {
  Statement whole = predicate.after("services." + std::string(key) + " ");
  whole.subject_size_ = whole.size() - predicate.size();
  whole.pronoun_ = "it ";
  return whole;
}

Statement in_service(std::string_view key, const Statement& clause) {
  Statement whole = clause.tail().empty() ? Statement("", clause) : clause.after(kBeforeTail);
  whole = whole.after("services." + std::string(key));
  whole.subject_size_ = whole.size() - clause.size();
  return whole;
}

}  // namespace planner::text
