// A certificate is DER in Base64. In DER each value is a tag, a length and the content. The start of a certificate:
//
//   SEQUENCE { SEQUENCE { [0] version, INTEGER serial, SEQUENCE algorithm, SEQUENCE issuer,
//                         SEQUENCE { notBefore, notAfter }, … } … }
//
// Source: RFC 5280, 4.1; X.690, 8.1
#include "planner/live/certificate.hpp"

#include <algorithm>
#include <cstdio>
#include <string>

#include "planner/live/moment.hpp"

namespace planner::live {
namespace {

constexpr std::string_view kPemBegin = "-----BEGIN CERTIFICATE-----", pem_end = "-----END CERTIFICATE-----";

std::string from_base64(std::string_view text) {
  constexpr std::string_view digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  std::string bytes;
  unsigned bits = 0;
  int count = 0;
  for (const char c : text) {
    const std::size_t digit = digits.find(c);
    if (digit == std::string_view::npos) continue;  // a line break, or the padding at the end
    bits = (bits << 6 | static_cast<unsigned>(digit)) & 0xFFFFU;
    count += 6;
    if (count < 8) continue;
    count -= 8;
    bytes.push_back(static_cast<char>(bits >> count & 0xFFU));
  }
  return bytes;
}

struct DerValue {
  unsigned char tag = 0;  // 0: there is none
  std::string_view content;
};

/// Takes the first value from the front of `der`.
DerValue take_value(std::string_view& der) {
  if (der.size() < 2) return {};
  const auto byte = [&](std::size_t at) { return static_cast<unsigned char>(der[at]); };
  std::size_t size = byte(1), start = 2;
  if (size >= 0x80) {  // the length has as many bytes of its own
    const std::size_t bytes = size & 0x7FU;
    if (bytes > 4 || der.size() < start + bytes) return {};
    size = 0;
    for (; start < 2 + bytes; ++start) size = size << 8 | byte(start);
  }
  if (der.size() - start < size) return {};
  const DerValue value{byte(0), der.substr(start, size)};
  der.remove_prefix(start + size);
  return value;
}

/// "270301102030Z" or, from 2050 on, "20500301102030Z".
std::int64_t moment_in(const DerValue& value) {
  constexpr unsigned char short_time = 0x17, long_time = 0x18;
  std::string text(value.content);
  if (value.tag == short_time) text.insert(0, text < "50" ? "20" : "19");
  if (value.tag != short_time && value.tag != long_time) return 0;
  int year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0;
  if (std::sscanf(text.c_str(), "%4d%2d%2d%2d%2d%2d", &year, &month, &day, &hour, &minute, &second) != 6) return 0;
  return seconds_since_1970(year, month, day, hour, minute, second);
}

std::int64_t end_of_one(std::string_view der) {
  constexpr unsigned char version = 0xA0;
  std::string_view certificate = take_value(der).content;
  std::string_view signed_part = take_value(certificate).content;
  if (!signed_part.empty() && static_cast<unsigned char>(signed_part.front()) == version) take_value(signed_part);
  for (int skipped = 0; skipped < 3; ++skipped) take_value(signed_part);  // serial, algorithm, issuer
  std::string_view validity = take_value(signed_part).content;
  take_value(validity);
  return moment_in(take_value(validity));
}

}  // namespace

std::int64_t certificate_end(std::string_view pem) {
  std::int64_t latest = 0;
  for (std::size_t from = pem.find(kPemBegin); from != std::string_view::npos; from = pem.find(kPemBegin, from)) {
    from += kPemBegin.size();
    latest = std::max(latest, end_of_one(from_base64(pem.substr(from, pem.find(pem_end, from) - from))));
  }
  return latest;
}

}  // namespace planner::live
