// Gives the recipe for PostgreSQL the user, the password, the database, the port and the version of the old server.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>

#include "planner/base/yaml/yaml_edit.hpp"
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
    found = found || !value.value_or("").empty();
  }
  return found;
}

void fit_credentials(Fitting& fitting) {
  const bool env_file = move_key(fitting, "env_file", {"x-member"});
  move_key(fitting, "secrets", {"x-member"});
  for (const Credential& credential : kCredentials) {
    if (fit_credential(fitting, credential) || env_file || credential.name != "POSTGRES_PASSWORD") continue;
    fitting.lines.set({"x-settings"}, "POSTGRES_PASSWORD",
                      yaml::new_text("${POSTGRES_PASSWORD:?the recipe needs one}"));
    fitting.notes.push_back(fmt::format(
        "{} had no password, and the recipe needs one. Set POSTGRES_PASSWORD in your variables, and give it "
        "to the clients.",
        fitting.old.name()));
  }
}

int number_at(std::string_view text) {
  int number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

/// 16 for "16.4-alpine", "16-pgvectors0.2" and "2.17-pg16"; 0 if the tag does not say.
int major_in(std::string_view tag) {
  for (std::size_t at = tag.find("pg"); at != std::string_view::npos; at = tag.find("pg", at + 1))
    if (const int marked = number_at(tag.substr(at + 2)); marked > 0) return marked;
  return number_at(tag);
}

/// The version is always written, because a later image has another newest one, which cannot read the data.
void fit_image(Fitting& fitting) {
  const int written = major_in(tag_of(fitting.old));
  const int major = written == 0 ? kNewestMajor : std::clamp(written, kOldestMajor, kNewestMajor);
  fitting.lines.set({"x-settings"}, "POSTGRES_MAJOR", yaml::new_text(std::to_string(major)));
  if (major != written)
    fitting.notes.push_back(fmt::format(
        "The recipe runs PostgreSQL {}, {}. POSTGRES_MAJOR chooses one from {} to {}.", major,
        written == 0 ? "because your image does not show its version" : fmt::format("and you had {}", written),
        kOldestMajor, kNewestMajor));
  note_other_image(fitting, "it may lack extensions that you need. It has PostGIS and pgvector");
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
  if (!fitting.old.take_mounts([](auto target) { return target.starts_with("/docker-entrypoint-initdb.d"); }).empty())
    fitting.notes.emplace_back(
        "The recipe runs no script of /docker-entrypoint-initdb.d. The users, databases and tables that yours create "
        "will be missing until you restore a dump or run the scripts with psql.");
}

}  // namespace planner::recipes
