#pragma once
// Detects the encoding of an input file and converts it to UTF-8. It also converts back, so that an edited file can be
// saved in its original encoding.
#include <cstddef>
#include <string>
#include <string_view>

namespace planner::intake {

enum class Encoding { utf8, utf16_little, utf16_big };

struct SavedAs {
  Encoding encoding = Encoding::utf8;
  bool mark = false;          // The file begins with a byte order mark.
  bool lone_returns = false;  // Lines end with CR alone, as in the CSV of older spreadsheets on a Mac.

  bool operator==(const SavedAs&) const = default;
};

/// Detects the encoding from the first bytes of a file: by the byte order mark, or else by the zero bytes that UTF-16
/// gives to ASCII characters. It does not set `lone_returns`.
SavedAs encoding_of(std::string_view start);

/// Returns the length of the byte order mark, or 0 if there is none.
std::size_t mark_bytes(const SavedAs& saved);

/// Appends one chunk of a file to `text` as UTF-8, and returns how many bytes it consumed. An incomplete UTF-16
/// character at the end is left for the next call. An unpaired surrogate stays invalid, so that parsers report it.
std::size_t decode_piece(std::string_view bytes, Encoding encoding, std::string& text);

/// Returns a whole file as UTF-8 without a byte order mark, and stores its original format in `saved`. If lines end
/// with CR alone, they get LF instead. Invalid bytes stay invalid.
std::string decode(std::string bytes, SavedAs& saved);

/// Reverses `decode`.
std::string encode(std::string text, const SavedAs& saved);

/// Converts to UTF-8 by reading each byte that is not valid UTF-8 as Windows-1252, which includes Latin-1.
std::string from_windows_1252(std::string_view bytes);

}  // namespace planner::intake
