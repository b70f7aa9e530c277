#include "cli/rehearse/dns_message.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cli::inline rehearse {
namespace {

constexpr std::string_view question_head("\x12\x34\0\0\0\1\0\0\0\0\0\0", 12);  // a number, no flags, one question
constexpr std::string_view type_a("\0\1\0\1", 4);                              // and class IN
constexpr std::size_t kPointerMark = 0xC0;                                     // to the rest of a name

std::size_t number_at(std::string_view text, std::size_t at, std::size_t size) {
  std::size_t value = 0;
  for (std::size_t i = at; i < at + size; ++i)
    value = value << 8 | (i < text.size() ? static_cast<unsigned char>(text[i]) : 0U);
  return value;
}

/// Where the name ends.
std::size_t behind_name(std::string_view text, std::size_t at) {
  while (at < text.size()) {
    const std::size_t length = number_at(text, at, 1);
    if (length >= kPointerMark) return at + 2;
    at += 1 + length;
    if (length == 0) break;
  }
  return at;
}

}  // namespace

std::string dns_question(std::string_view name) {
  std::string question(question_head);
  while (!name.empty()) {
    const std::string_view label = name.substr(0, name.find('.'));
    question += static_cast<char>(label.size());
    question += label;
    name.remove_prefix(std::min(name.size(), label.size() + 1));
  }
  return question + '\0' + std::string(type_a);
}

std::vector<std::string> dns_addresses(std::string_view answer, std::size_t question_size) {
  std::vector<std::string> addresses;
  std::size_t at = question_size;
  for (std::size_t left = number_at(answer, 6, 2); left > 0 && at < answer.size(); --left) {
    at = behind_name(answer, at);
    const std::size_t size = number_at(answer, at + 8, 2), data = at + 10;
    if (answer.substr(std::min(at, answer.size()), 4) == type_a && size == 4 && data + size <= answer.size())
      addresses.push_back(fmt::format("{}.{}.{}.{}", number_at(answer, data, 1), number_at(answer, data + 1, 1),
                                      number_at(answer, data + 2, 1), number_at(answer, data + 3, 1)));
    at = data + size;
  }
  return addresses;
}

}  // namespace cli::inline rehearse
