#include "cli/console/streams.hpp"

#include <ostream>

namespace cli::inline console {

bool Stream::flush() { return static_cast<bool>(to_.flush()); }

void Stream::put(std::string_view bytes) { to_ << bytes; }

}  // namespace cli::inline console
