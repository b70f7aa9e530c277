// Reports a flag of another major version, with which Traefik does not start.
#include <fmt/format.h>

#include "planner/base/catalogue/plain_image.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/traefik/traefik_dated_flags.hpp"
#include "planner/input/traefik/traefik_proxy.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::proxy_flag_refused {
namespace {

constexpr int kLatestMajor = 3;

text::Finding finding_on(const model::Service& proxy, const traefik::Flag& flag, const traefik::DatedFlag& row,
                         std::optional<int> major) {
  const std::string version = major ? fmt::format("Traefik {}", *major) : "the latest Traefik";
  const std::string why = fmt::format("{} does not start with the option {}, which belongs to version {}", version,
                                      text::shortened(text::lower_case(flag.name)), row.major);
  const std::string still_old = fmt::format("every node has Traefik {} as the image of {{}}", row.major);
  return {.severity = text::Severity::warning,
          .message = text::in_service(proxy.name, why),
          .where = flag.written->where,
          .help = major ? std::string(row.help) : fmt::format("give the image a tag of Traefik {}", row.major),
          .bearing = major ? text::Bearing{text::Bearing::Kind::certain, why}
                           : text::Bearing{text::Bearing::Kind::condition, still_old}};
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Service& proxy = in.service;
  if (!traefik::is_traefik(proxy) || traefik::may_have_static_file(proxy)) return {};
  const std::optional<docker::Releases> releases = traefik::tagged_releases_of(proxy);
  const std::string image = catalogue::plain_image(proxy);
  if (releases ? releases->from.major == 1 : image != "traefik" && image != "traefik:latest") return {};
  const std::optional<int> major = releases ? std::optional(releases->from.major) : std::nullopt;
  for (const traefik::Flag& flag : traefik::flags_of(proxy)) {
    const traefik::DatedFlag* row = traefik::refused_flag(flag.name, major.value_or(kLatestMajor));
    const bool is_default = flag.written->is_assumed() && flag.written->written.starts_with('$');
    if (row != nullptr)
      return {unless_set(is_default || proxy.image.is_assumed(), finding_on(proxy, flag, *row, major))};
  }
  return {};
}

}  // namespace

extern const RulePage page;  // proxy_flag_refused.md

extern const Rule rule{
    .name = "proxy-flag-refused",
    .severity = text::Severity::warning,
    .harm = model::Harm::start,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::proxy_flag_refused
