#include "planner/rules/built_image.hpp"

#include <fmt/format.h>

#include "planner/base/text/wording.hpp"

namespace planner::rules {

std::optional<text::Finding> built_without_registry(std::string_view path, const model::Text& image) {
  if (!image || image->find('/') != std::string_view::npos) return std::nullopt;
  return text::Finding{
      .severity = text::Severity::warning,
      .message = fmt::format("{} has no effect, and the image {} names no registry: nodes that did not build it "
                             "reject each task (No such image)",
                             path, text::shortened(*image)),
      .help = "build it, push it, and name it with its registry: image: registry.example/shop/api:1.4"};
}

}  // namespace planner::rules
