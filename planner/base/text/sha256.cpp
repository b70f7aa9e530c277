// Computes SHA-256 with Nettle.
#include "planner/base/text/sha256.hpp"

#include <nettle/base64.h>
#include <nettle/sha2.h>
#include <nettle/version.h>

#include <array>
#include <cstdint>

namespace planner::text {

std::string sha256_in_base64(std::string_view content) {
  sha256_ctx sha{};
  sha256_init(&sha);
  sha256_update(&sha, content.size(), reinterpret_cast<const std::uint8_t*>(content.data()));
  std::array<std::uint8_t, SHA256_DIGEST_SIZE> digest{};
#if NETTLE_VERSION_MAJOR >= 4
  sha256_digest(&sha, digest.data());
#else
  sha256_digest(&sha, digest.size(), digest.data());
#endif
  std::string encoded(BASE64_ENCODE_RAW_LENGTH(SHA256_DIGEST_SIZE), '=');
  base64_encode_raw(encoded.data(), digest.size(), digest.data());
  return encoded;
}

}  // namespace planner::text
