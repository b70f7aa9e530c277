// The file is a binary tree over the bits of an address, a section with the values, and a description of both. A record
// of a node is the next node, or the number of nodes for "unknown", or beyond that the position of a value.
#include "planner/analysis/geodns/country_database.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "planner/base/catalogue/continents.hpp"

namespace planner::geodns {
namespace {

constexpr std::size_t kBehindTree = 16;  // zero bytes between tree and values
constexpr int kBitsBeforeIpv4 = 96;      // an IPv4 address is ::a.b.c.d
constexpr int kBitsOfNetwork = 16;       // 20.i.0.0/16
constexpr std::uint32_t kTwenty = 20;

enum class ValueType { text = 2, uint16 = 5, uint32 = 6, map = 7, uint64 = 9, array = 11 };

std::string control_of(ValueType type, std::size_t size) {
  const auto number = static_cast<unsigned>(type);
  const auto low = static_cast<unsigned>(size);
  if (number <= 7) return {static_cast<char>(number << 5 | low)};
  return {static_cast<char>(low), static_cast<char>(number - 7)};
}

std::string text_value(std::string_view text) { return control_of(ValueType::text, text.size()) + std::string(text); }

std::string number_value(ValueType type, std::uint32_t number) {
  std::string bytes;
  for (; number > 0; number >>= 8) bytes.insert(bytes.begin(), static_cast<char>(number & 0xff));
  return control_of(type, bytes.size()) + bytes;
}

std::string country_value(std::string_view country) {
  return control_of(ValueType::map, 2) + text_value("continent") + control_of(ValueType::map, 1) + text_value("code") +
         text_value(catalogue::continents_of(country).front()) + text_value("country") + control_of(ValueType::map, 1) +
         text_value("iso_code") + text_value(country);
}

std::string database_facts(std::size_t nodes) {
  return "\xAB\xCD\xEF"
         "MaxMind.com" +
         control_of(ValueType::map, 9) + text_value("node_count") +
         number_value(ValueType::uint32, static_cast<std::uint32_t>(nodes)) + text_value("record_size") +
         number_value(ValueType::uint16, 24) + text_value("ip_version") + number_value(ValueType::uint16, 6) +
         text_value("database_type") + text_value("GeoLite2-Country") + text_value("languages") +
         control_of(ValueType::array, 0) + text_value("binary_format_major_version") +
         number_value(ValueType::uint16, 2) + text_value("binary_format_minor_version") +
         number_value(ValueType::uint16, 0) + text_value("build_epoch") + number_value(ValueType::uint64, 1) +
         text_value("description") + control_of(ValueType::map, 0);
}

using TreeNode = std::array<std::uint32_t, 2>;  // 0: unknown; the root is nobody's child

}  // namespace

std::string country_database(std::span<const std::string_view> countries) {
  std::vector<TreeNode> tree(1);
  std::vector<std::pair<std::size_t, std::size_t>> leaves;  // node and side of each country
  for (std::uint32_t i = 0; i < countries.size(); ++i) {
    const std::uint32_t network = kTwenty << 8 | i;
    std::size_t node = 0;
    for (int bit = 0; bit < kBitsBeforeIpv4 + kBitsOfNetwork - 1; ++bit) {
      const int shift = kBitsBeforeIpv4 + kBitsOfNetwork - 1 - bit;
      const std::size_t side = shift < kBitsOfNetwork ? network >> shift & 1 : 0;
      if (tree[node][side] == 0) {
        tree[node][side] = static_cast<std::uint32_t>(tree.size());
        tree.emplace_back();
      }
      node = tree[node][side];
    }
    leaves.emplace_back(node, network & 1);
  }
  const auto unknown = static_cast<std::uint32_t>(tree.size());
  for (TreeNode& node : tree)
    for (std::uint32_t& record : node)
      if (record == 0) record = unknown;
  std::string values;
  for (std::size_t i = 0; i < countries.size(); ++i) {
    tree[leaves[i].first][leaves[i].second] = static_cast<std::uint32_t>(unknown + kBehindTree + values.size());
    values += country_value(countries[i]);
  }
  std::string file;
  for (const TreeNode& node : tree)
    for (const std::uint32_t record : node)
      for (const int shift : {16, 8, 0}) file += static_cast<char>(record >> shift & 0xff);
  return file + std::string(kBehindTree, '\0') + values + database_facts(tree.size());
}

}  // namespace planner::geodns
