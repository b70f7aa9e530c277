// Gives the recipe for PostgreSQL the user, the password, the database, the port and the version of the old server.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>

#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/stackfile/plain_image.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/output/recipes/fitting.hpp"

namespace planner::recipes {
namespace {

constexpr int kOldestMajor = 14, kNewestMajor = 18;  // in the image of the recipe

struct Credential {
  std::string_view name;     // in the official image, and in the recipe
  std::string_view bitnami;  // in the image of Bitnami
};

constexpr std::array<Credential, 3> kCredentials{{
    {"POSTGRES_USER", "POSTGRESQL_USERNAME"},
    {"POSTGRES_PASSWORD", "POSTGRESQL_PASSWORD"},
    {"POSTGRES_DB", "POSTGRESQL_DATABASE"},
}};

/// Returns false if the old server has it neither as a value nor as a file.
bool fit_credential(Fitting& fitting, const Credential& credential) {
  bool found = false;
  for (const std::string_view ending : {"", "_FILE"}) {
    const std::string name = fmt::format("{}{}", credential.name, ending);
    std::optional<std::string> value = fitting.old.take_variable(name);
    if (!value) value = fitting.old.take_variable(fmt::format("{}{}", credential.bitnami, ending));
    if (value)
      fitting.lines.set({"x-settings"}, name, yaml::new_text(*value));
    else
      fitting.lines.remove({"x-settings"}, name);  // so that an env file or the default decides, as before
    found = found || value;
  }
  return found;
}

void fit_credentials(Fitting& fitting) {
  const bool env_file = move_key(fitting, "env_file", {"x-member"});
  move_key(fitting, "secrets", {"x-member"});
  for (const Credential& credential : kCredentials) {
    if (fit_credential(fitting, credential) || env_file || credential.name != "POSTGRES_PASSWORD") continue;
    fitting.lines.set({"x-settings"}, "POSTGRES_PASSWORD", yaml::new_text("${POSTGRES_PASSWORD:-}"));
    fitting.notes.push_back(
        fmt::format("{} had no password, and the recipe needs one. Set POSTGRES_PASSWORD when you deploy, and give it "
                    "to the clients.",
                    fitting.old.name()));
  }
}

/// 16 for "postgres:16.4-alpine", "postgis:16-3.4" and "timescaledb:2.17-pg16"; 0 if the tag does not say.
int major_in(const std::string& image) {
  const std::size_t colon = image.find(':', image.rfind('/') + 1);
  if (colon == std::string::npos) return 0;
  std::string_view tag = std::string_view(image).substr(colon + 1);
  if (const std::size_t marked = tag.find("pg"); marked != std::string_view::npos) tag.remove_prefix(marked + 2);
  int major = 0;
  std::from_chars(tag.data(), tag.data() + tag.size(), major);
  return major;
}

/// The version is always written, because a later image has another newest one, which cannot read the data.
void fit_image(Fitting& fitting) {
  const model::Service service = stackfile::read_service({fitting.old.name(), {}, fitting.old.keys()});
  const int written = major_in(stackfile::plain_image(service));
  const int major = written == 0 ? kNewestMajor : std::clamp(written, kOldestMajor, kNewestMajor);
  fitting.lines.set({"x-settings"}, "POSTGRES_MAJOR", yaml::new_text(std::to_string(major)));
  if (major != written)
    fitting.notes.push_back(fmt::format(
        "The recipe runs PostgreSQL {}, {}. POSTGRES_MAJOR chooses one from {} to {}.", major,
        written == 0 ? "because your image does not show its version" : fmt::format("and you had {}", written),
        kOldestMajor, kNewestMajor));
  if (const std::string image = stackfile::image_word(service); image != "postgres" && image != "postgresql")
    fitting.notes.emplace_back(
        "The recipe does not use your image. Check that its own has the extensions that you need.");
}

void fit_port(Fitting& fitting) {
  std::optional<std::string> port = fitting.old.take_variable("PGPORT");
  const std::vector<std::string> words = fitting.old.take_command();
  std::vector<std::string> others;
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (words[i] == "-p" && i + 1 < words.size())
      port = words[++i];
    else if (words[i].starts_with("port=") || words[i].starts_with("--port="))
      port = words[i].substr(words[i].find('=') + 1);
    else if (words[i] != "postgres" && words[i] != "-c")
      others.push_back(words[i]);
  }
  if (port) listen_on(fitting, "5432", *port);
  if (!others.empty()) fitting.old.pass_over(fmt::format("the options {} of the command", fmt::join(others, " ")));
}

bool is_postgres_data(std::string_view target) {
  return target.starts_with("/var/lib/postgresql") || target.starts_with("/bitnami/postgresql") || target == "/dev/shm";
}

}  // namespace

void fit_postgres(Fitting& fitting) {
  fit_image(fitting);
  fit_credentials(fitting);
  fit_port(fitting);
  fitting.old.take_variable("PGDATA");
  fitting.old.take_mounts(is_postgres_data);
}

}  // namespace planner::recipes
