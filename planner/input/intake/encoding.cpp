// UTF-16 follows RFC 2781, and Windows-1252 https://encoding.spec.whatwg.org/index-windows-1252.txt
#include "planner/input/intake/encoding.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "planner/base/text/byte_order_mark.hpp"
#include "planner/base/text/text_position.hpp"

namespace planner::intake {
namespace {

constexpr unsigned kFirstHalf = 0xD800, kSecondHalf = 0xDC00, kBeyondPlane = 0x10000;

unsigned byte_at(std::string_view bytes, std::size_t at) { return static_cast<unsigned char>(bytes[at]); }

unsigned unit_at(std::string_view bytes, std::size_t at, Encoding encoding) {
  const unsigned first = byte_at(bytes, at), second = byte_at(bytes, at + 1);
  return encoding == Encoding::utf16_big ? first << 8U | second : second << 8U | first;
}

void add_utf8(unsigned code, std::string& text) {
  if (code < 0x80) return text.push_back(static_cast<char>(code));
  const unsigned more = code < 0x800 ? 1 : code < kBeyondPlane ? 2 : 3;
  text += static_cast<char>((0xFF80U >> more | code >> 6 * more) & 0xFFU);
  for (unsigned i = more; i-- > 0;) text += static_cast<char>(0x80U | (code >> 6 * i & 0x3FU));
}

void add_unit(unsigned unit, Encoding encoding, std::string& bytes) {
  const char high = static_cast<char>(unit >> 8U), low = static_cast<char>(unit & 0xFFU);
  bytes += encoding == Encoding::utf16_big ? high : low;
  bytes += encoding == Encoding::utf16_big ? low : high;
}

bool is_mostly_ascii(std::string_view start, Encoding encoding) {
  const std::size_t units = std::min<std::size_t>(start.size() / 2, 512);
  std::size_t ascii = 0;
  for (std::size_t i = 0; i < units; ++i) {
    const unsigned unit = unit_at(start, 2 * i, encoding);
    if (unit < '\t') return false;
    if (unit < 0x80) ++ascii;
  }
  return units >= 2 && 2 * ascii > units;
}

}  // namespace

SavedAs encoding_of(std::string_view start) {
  if (start.starts_with(text::kByteOrderMark)) return {Encoding::utf8, true};
  if (start.starts_with(std::string_view("\xFF\xFE\0\0", 4))) return {};  // UTF-32 is not supported.
  if (start.starts_with("\xFF\xFE")) return {Encoding::utf16_little, true};
  if (start.starts_with("\xFE\xFF")) return {Encoding::utf16_big, true};
  for (const Encoding encoding : {Encoding::utf16_little, Encoding::utf16_big})
    if (is_mostly_ascii(start, encoding)) return {encoding};
  return {};
}

std::size_t mark_bytes(const SavedAs& saved) { return !saved.mark ? 0 : saved.encoding == Encoding::utf8 ? 3 : 2; }

std::size_t decode_piece(std::string_view bytes, Encoding encoding, std::string& text) {
  if (encoding == Encoding::utf8) {
    text += bytes;
    return bytes.size();
  }
  std::size_t at = 0;
  for (; at + 2 <= bytes.size(); at += 2) {
    unsigned code = unit_at(bytes, at, encoding);
    if ((code & 0xFC00U) == kFirstHalf) {
      if (at + 4 > bytes.size()) break;
      if (const unsigned second = unit_at(bytes, at + 2, encoding); (second & 0xFC00U) == kSecondHalf) {
        code = kBeyondPlane + ((code - kFirstHalf) << 10U) + (second - kSecondHalf);
        at += 2;
      }
    }
    add_utf8(code, text);
  }
  return at;
}

std::string decode(std::string bytes, SavedAs& saved) {
  saved = encoding_of(bytes);
  bytes.erase(0, mark_bytes(saved));
  std::string text;
  if (saved.encoding == Encoding::utf8)
    text = std::move(bytes);
  else
    text += std::string_view(bytes).substr(decode_piece(bytes, saved.encoding, text));
  saved.lone_returns = text.find('\n') == std::string::npos && text.find('\r') != std::string::npos;
  if (saved.lone_returns) std::ranges::replace(text, '\r', '\n');
  return text;
}

std::string encode(std::string text, const SavedAs& saved) {
  if (saved.lone_returns) std::ranges::replace(text, '\n', '\r');
  if (saved.mark) text.insert(0, text::kByteOrderMark);
  if (saved.encoding == Encoding::utf8) return text;
  std::string bytes;
  for (std::size_t at = 0; at < text.size();) {
    unsigned code = byte_at(text, at++);
    const unsigned more = code < 0xC0 ? 0 : code < 0xE0 ? 1 : code < 0xF0 ? 2 : 3;
    if (more > 0) code &= 0x3FU >> more;
    for (unsigned i = 0; i < more && at < text.size(); ++i) code = code << 6U | (byte_at(text, at++) & 0x3FU);
    if (code >= kBeyondPlane) add_unit(kFirstHalf + ((code - kBeyondPlane) >> 10U), saved.encoding, bytes);
    add_unit(code >= kBeyondPlane ? kSecondHalf + (code & 0x3FFU) : code, saved.encoding, bytes);
  }
  return bytes;
}

std::string from_windows_1252(std::string_view bytes) {
  constexpr std::u16string_view kFrom0x80 = u"€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8DŽ\x8F\x90‘’“”•–—˜™š›œ\x9DžŸ";
  static_assert(kFrom0x80.size() == 32);
  std::string text;
  while (const std::optional<std::size_t> at = text::first_byte_not_utf8(bytes)) {
    text += bytes.substr(0, *at);
    const unsigned byte = byte_at(bytes, *at);
    add_utf8(byte < 0xA0 ? kFrom0x80[byte - 0x80] : byte, text);
    bytes.remove_prefix(*at + 1);
  }
  return text += bytes;
}

}  // namespace planner::intake
