#pragma once
// A question for the addresses of a name, and what a DNS server answers.
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace cli::inline rehearse {

/// Asks for A records: RFC 1035, section 4.1.
std::string dns_question(std::string_view name);

/// The IPv4 addresses in an answer to a question of this size. Never reads past the end of the answer.
std::vector<std::string> dns_addresses(std::string_view answer, std::size_t question_size);

}  // namespace cli::inline rehearse
