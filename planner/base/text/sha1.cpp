#include "planner/base/text/sha1.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nettle/sha1.h>
#include <nettle/version.h>

#include <array>
#include <cstdint>

namespace planner::text {

std::string sha1_of(std::string_view content) {
  sha1_ctx sha;
  sha1_init(&sha);
  sha1_update(&sha, content.size(), reinterpret_cast<const std::uint8_t*>(content.data()));
  std::array<std::uint8_t, SHA1_DIGEST_SIZE> digest;
#if NETTLE_VERSION_MAJOR >= 4
  sha1_digest(&sha, digest.data());
#else
  sha1_digest(&sha, digest.size(), digest.data());
#endif
  return fmt::format("{:02x}", fmt::join(digest, ""));
}

}  // namespace planner::text
