// Looks up the country of an address in a database that the user has.
//
// The file begins with a binary tree over the bits of addresses. A record of a node is the next node, or the number of
// nodes for "unknown", or beyond that the position of a value in the section behind the tree. A map at the end of the
// file tells the sizes. Source: https://maxmind.github.io/MaxMind-DB/
#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "planner/analysis/geodns/country_database.hpp"

namespace planner::geodns {
namespace {

constexpr std::string_view kMarker = "\xAB\xCD\xEFMaxMind.com";
constexpr std::size_t kSeparator = 16;  // zero bytes behind the tree
constexpr int kDeepest = 16;            // of nested values, for a file that points in circles

enum class Type { extended = 0, pointer = 1, text = 2, map = 7, array = 11, boolean = 14 };

/// A value in a section of the file. Positions beyond the section read as zeros.
struct Value {
  Type type = Type::extended;  // which no value has
  std::size_t size = 0;        // bytes, or entries of a map or array
  std::size_t at = 0;          // where the content begins; of a pointer what it points to
  std::size_t next = 0;        // behind the type and size, and behind a pointer
};

struct ValueSection {
  std::string_view bytes;

  std::size_t number(std::size_t at, std::size_t size) const {
    std::size_t value = 0;
    for (std::size_t i = at; i < at + size; ++i)
      value = value << 8 | (i < bytes.size() ? static_cast<unsigned char>(bytes[i]) : 0U);
    return value;
  }
  Value read(std::size_t at) const;
  std::size_t behind(std::size_t at, int depth) const;
  /// The value of a key; of type extended if there is none.
  Value find(const Value& in, std::string_view key) const;
  std::string_view text_of(const Value& value) const {
    return value.type == Type::text && value.at < bytes.size() ? bytes.substr(value.at, value.size) : "";
  }
};

Value ValueSection::read(std::size_t at) const {
  const std::size_t control = number(at++, 1);
  Value value{static_cast<Type>(control >> 5), control & 31, at, at};
  if (value.type == Type::pointer) {
    const std::size_t bytes_more = (control >> 3 & 3) + 1;
    constexpr std::size_t before[] = {0, 2048, 526336, 0};
    const std::size_t high = bytes_more == 4 ? 0 : (control & 7) << 8 * bytes_more;
    value.at = (high | number(at, bytes_more)) + before[bytes_more - 1];
    value.next = at + bytes_more;
    return value;
  }
  if (value.type == Type::extended) value.type = static_cast<Type>(7 + number(at++, 1));
  if (value.size >= 29) {
    constexpr std::size_t before[] = {29, 285, 65821};
    const std::size_t bytes_more = value.size - 28;
    value.size = number(at, bytes_more) + before[bytes_more - 1];
    at += bytes_more;
  }
  value.at = value.next = at;
  return value;
}

std::size_t ValueSection::behind(std::size_t at, int depth) const {
  const Value value = read(at);
  if (value.type == Type::pointer || value.type == Type::boolean) return value.next;
  if (value.type != Type::map && value.type != Type::array) return value.next + value.size;
  at = value.next;
  const std::size_t entries = value.type == Type::map ? 2 * value.size : value.size;
  for (std::size_t i = 0; i < entries && at < bytes.size() && depth < kDeepest; ++i) at = behind(at, depth + 1);
  return at;
}

Value ValueSection::find(const Value& in, std::string_view key) const {
  const auto followed = [&](std::size_t at) {
    const Value value = read(at);
    return value.type == Type::pointer ? read(value.at) : value;
  };
  std::size_t at = in.next;
  for (std::size_t i = 0; in.type == Type::map && i < in.size && at < bytes.size(); ++i) {
    const std::size_t value = behind(at, 0);
    if (text_of(followed(at)) == key) return followed(value);
    at = behind(value, 0);
  }
  return {};
}

}  // namespace

AddressCountry country_of_address(std::string_view database, const docker::Subnet& address) {
  const std::size_t end = database.rfind(kMarker);
  if (end == database.npos) return {};
  const ValueSection facts{database.substr(end + kMarker.size())};
  const Value all = facts.read(0);
  const auto fact = [&](std::string_view key) {
    const Value value = facts.find(all, key);
    return facts.number(value.at, std::min<std::size_t>(value.size, 4));
  };
  const std::size_t nodes = fact("node_count"), bits = fact("record_size"), version = fact("ip_version");
  const bool known_size = bits == 24 || bits == 28 || bits == 32;
  if (!known_size || nodes == 0 || nodes > end || nodes * bits / 4 + kSeparator > end) return {};
  if (version == 4 && !address.v4) return {true, ""};
  const ValueSection tree{database.substr(0, nodes * bits / 4)};
  std::size_t record = 0;
  const int before = address.v4 && version == 6 ? 96 : 0;  // an IPv4 address is ::a.b.c.d
  for (int bit = 0; bit < before + (address.v4 ? 32 : 128) && record < nodes; ++bit) {
    const auto place = static_cast<std::size_t>(std::max(0, bit - before));
    const bool right = bit >= before && (address.address[place / 8] >> (7 - place % 8) & 1) != 0;
    const std::size_t node = record * bits / 4;
    if (bits == 28) {  // the byte in the middle has the highest bits of both
      const std::size_t middle = tree.number(node + 3, 1);
      record = right ? (middle & 15) << 24 | tree.number(node + 4, 3) : (middle >> 4) << 24 | tree.number(node, 3);
    } else {
      record = tree.number(node + (right ? bits / 8 : 0), bits / 8);
    }
  }
  if (record <= nodes) return {true, ""};
  const ValueSection values{database.substr(nodes * bits / 4 + kSeparator, end - nodes * bits / 4 - kSeparator)};
  Value value = values.read(record - nodes - kSeparator);
  if (value.type == Type::pointer) value = values.read(value.at);
  return {true, std::string(values.text_of(values.find(values.find(value, "country"), "iso_code")))};
}

}  // namespace planner::geodns
