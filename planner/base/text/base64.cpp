#include "planner/base/text/base64.hpp"

#include <nettle/base64.h>

#include <cstdint>
#include <vector>

namespace planner::text {
namespace {

std::string decode_base64(std::string_view text, void (*choose_alphabet)(base64_decode_ctx*)) {
  std::vector<std::uint8_t> bytes(BASE64_DECODE_LENGTH(text.size()));
  std::size_t size = bytes.size();
  base64_decode_ctx decoder{};
  choose_alphabet(&decoder);
  if (base64_decode_update(&decoder, &size, bytes.data(), text.size(), text.data()) == 0) return "";
  if (base64_decode_final(&decoder) == 0) return "";
  bytes.resize(size);
  return {bytes.begin(), bytes.end()};
}

}  // namespace

std::string to_base64(std::string_view bytes) {
  std::string text(BASE64_ENCODE_RAW_LENGTH(bytes.size()), '\0');
  base64_encode_raw(text.data(), bytes.size(), reinterpret_cast<const std::uint8_t*>(bytes.data()));
  return text;
}

std::string from_base64(std::string_view text) { return decode_base64(text, base64_decode_init); }

std::string from_base64url(std::string_view text) { return decode_base64(text, base64url_decode_init); }

}  // namespace planner::text
