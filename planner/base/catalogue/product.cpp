#include "planner/base/catalogue/product.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "embedded/products.hpp"
#include "embedded/publishers.hpp"
#include "planner/base/text/ascii.hpp"

namespace planner::catalogue {
namespace {

bool fits_image(std::string_view pattern, std::string_view owner, std::string_view name) {
  if (pattern.ends_with('*')) return name.starts_with(pattern.substr(0, pattern.size() - 1));
  if (pattern.size() <= name.size()) return pattern == name;
  return pattern.size() == owner.size() + 1 + name.size() && pattern[owner.size()] == '/' &&
         pattern.starts_with(owner) && pattern.ends_with(name);
}

/// Lists the patterns of images by the first letter after their owner, in the order of the products.
using PatternsByLetter = std::array<std::vector<std::pair<std::string_view, const Product*>>, 256>;

PatternsByLetter patterns_by_letter() {
  PatternsByLetter patterns;
  for (const Product& product : kProducts)
    for (const std::string_view pattern : product.images)
      patterns[static_cast<unsigned char>(pattern[pattern.rfind('/') + 1])].emplace_back(pattern, &product);
  return patterns;
}

}  // namespace

std::span<const Product> products() { return kProducts; }

std::span<const Publisher> publishers() { return kPublishers; }

bool has_name(Names names, std::string_view name) { return std::ranges::find(names, name) != names.end(); }

const Product* find_product(std::string_view word) {
  const auto joined = [](std::string_view words) {
    std::string letters = text::lower_case(words);
    std::erase_if(letters, [](char c) { return c == ' ' || c == '-'; });
    return letters;
  };
  const std::string wanted = joined(word);
  for (const Product& product : kProducts)
    if (text::same_word(word, product.id)) return &product;
  for (const Product& product : kProducts)
    if (wanted == joined(product.name)) return &product;
  return product_of_image("", text::lower_case(word));
}

const Product* product_of_image(std::string_view owner, std::string_view name) {
  static const PatternsByLetter kPatterns = patterns_by_letter();
  if (name.empty()) return nullptr;
  for (const auto& [pattern, product] : kPatterns[static_cast<unsigned char>(name.front())])
    if (fits_image(pattern, owner, name)) return product;
  return nullptr;
}

const Publisher* find_publisher(std::string_view owner) {
  for (const Publisher& publisher : kPublishers)
    if (has_name(publisher.owners, owner)) return &publisher;
  return nullptr;
}

bool is_public_owner(std::string_view owner) {
  return find_publisher(owner) != nullptr ||
         std::ranges::any_of(kProducts, [&](const Product& product) { return has_name(product.makers, owner); });
}

}  // namespace planner::catalogue
