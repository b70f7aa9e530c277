// These tests distinguish image archives that cannot work from archives that only look faulty.
#include "planner/commands/drills/archive_faults.hpp"

#include <doctest/doctest.h>

namespace planner::test::archive_faults_test {
namespace {

using drills::ImageWriter;
using drills::SavedArchive;
using drills::SavedImage;
using Words = std::vector<std::string>;

SavedImage image(const Words& names, const std::vector<drills::SavedLayer>& layers = {}) {
  SavedImage saved{{}, ImageWriter::other, "{}", "linux", "amd64", layers};
  for (const std::string& name : names) saved.names.push_back(drills::full_name(name));
  return saved;
}

SavedImage image_for(const std::string& architecture, const std::string& name) {
  SavedImage saved = image({name});
  saved.architecture = architecture;
  return saved;
}

/// The last name is the one that `podman save` was given first.
SavedImage of_podman(const Words& names, const std::string& config) {
  SavedImage saved = image(names);
  saved.writer = ImageWriter::podman;
  saved.config = config;
  return saved;
}

/// Returns the refusal or the warnings, or an empty string if the archives are accepted silently.
std::string said_of(const std::vector<SavedArchive>& archives, const Words& used,
                    const drills::Processor& processor = {"amd64", {}}) {
  drills::GivenArchives given{archives, {}, processor, {"new.tar", "new-2.tar", "new-3.tar"}};
  for (const std::string& name : used) given.wanted.push_back(drills::wanted_image(name));
  const drills::ArchiveVerdict verdict = drills::judge_archives(given);
  if (verdict.refusal) return "refused: " + verdict.refusal->text + "\n" + verdict.refusal->commands;
  std::string said;
  for (const drills::ArchiveFault& warning : verdict.warnings) said += "warning: " + warning.text + "\n";
  return said;
}

bool says(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

std::string emulator(const std::string& state, const std::string& flags) {
  return state + "\ninterpreter /usr/libexec/qemu-binfmt/aarch64-binfmt-P\nflags: " + flags +
         "\noffset 0\nmagic 7f454c460201010000000000000000000200b700\nmask ffffffffffffff00fffffffffffffffffeffffff\n";
}

}  // namespace

TEST_CASE("a layer may be missing only if it was loaded before, on top of the same layers") {
  const SavedImage base = image({"base:1"}, {{"a", true}, {"b", true}});
  const SavedImage thin = image({"app:1"}, {{"a", false}, {"b", false}, {"c", true}});
  CHECK(said_of({{"base.tar", {base}}, {"app.tar", {thin}}}, {"app:1"}).empty());
  CHECK(said_of({{"both.tar", {base, thin}}}, {"app:1"}).empty());
  CHECK(said_of({{"app.tar", {thin}}, {"base.tar", {base}}}, {"app:1"}) ==
        "refused: --images app.tar: Docker cannot load it, because a layer of app:1 is missing. Run this, and give "
        "--images new.tar in its place\ndocker save -o new.tar app:1");
  const SavedImage other_base = image({"app:1"}, {{"c", true}, {"b", false}});
  CHECK(says(said_of({{"both.tar", {base, other_base}}}, {"app:1"}), "a layer of app:1 is missing"));
}

TEST_CASE("an image that Docker cannot load spoils its archive, even if the stack does not use it") {
  SavedImage without_files = image({"old:1"});
  without_files.config.reset();
  SavedImage windows = image({});
  windows.os = "windows";
  const std::string said = said_of({{"a.tar", {image({"app:1"}), without_files, windows}}}, {"app:1"});
  CHECK(says(said, "the files of old:1 are missing and an image without a name is an image for windows"));
  CHECK(said.ends_with("in its place\ndocker save -o new.tar app:1"));
  CHECK(says(said_of({{"a.tar", {image({"app:1"})}}, {"b.tar", {without_files}}}, {"app:1"}), "so leave it out"));
}

TEST_CASE("skopeo gets a digest without the tag, and writes the tag") {
  SavedImage without_files = image({"db:1"});
  without_files.config.reset();
  without_files.writer = ImageWriter::containerd_store;
  const std::string digest = "@sha256:" + std::string(64, 'a');
  CHECK(said_of({{"a.tar", {without_files}}}, {"db:1" + digest})
            .ends_with("\nskopeo --override-os linux --override-arch amd64 copy 'docker://docker.io/library/db" +
                       digest + "' docker-archive:new.tar:db:1"));
}

TEST_CASE("an image for another processor is refused if the stack would run it") {
  const SavedArchive arm{"arm.tar", {image_for("arm64", "db:1"), image({"web:1"})}};
  const SavedArchive own{"own.tar", {image({"db:1"})}};
  const std::string said = said_of({arm}, {"db:1", "web:1"});
  CHECK(said.starts_with("refused: --images arm.tar: db:1 is for arm64, and this machine is amd64"));
  CHECK(
      said.ends_with("\ndocker pull --platform linux/amd64 db:1\ndocker save -o new.tar --platform linux/amd64 db:1"));
  CHECK(said_of({arm}, {"web:1"}).empty());
  CHECK(said_of({arm, own}, {"db:1"}).empty());
  CHECK(said_of({own, arm}, {"db:1"}).starts_with("refused: --images arm.tar"));
  SavedImage podman = of_podman({"db:1"}, "{}");
  podman.architecture = "arm64";
  CHECK(said_of({{"a.tar", {podman}}}, {"db:1"})
            .ends_with("\npodman pull --platform linux/amd64 docker.io/library/db:1\n"
                       "podman save -m -o new.tar docker.io/library/db:1"));
}

TEST_CASE("a processor runs its own images and those of its smaller kin, and an unknown type is not evaluated") {
  const auto runs = [](const char* architecture, const char* machine) {
    return drills::how_it_runs(architecture, {machine, {}}) == drills::Runs::natively;
  };
  CHECK(runs("386", "amd64"));
  CHECK(runs("x86_64", "amd64"));
  CHECK(runs("arm", "arm64"));
  CHECK(runs("loong64", "loongarch64"));
  CHECK(runs("", "amd64"));
  CHECK(runs("amd64", "i686"));  // A 64-bit kernel may report itself as i686.
  CHECK_FALSE(runs("arm", "amd64"));
  CHECK_FALSE(runs("386", "arm64"));
  CHECK_FALSE(runs("amd64", "riscv64"));
}

TEST_CASE("an emulator that containers can use turns the refusal into a warning") {
  const auto said_with = [](const char* architecture, const std::string& entry) {
    return said_of({{"a.tar", {image_for(architecture, "db:1")}}}, {"db:1"}, {"amd64", {"enabled\n", entry}});
  };
  CHECK(said_with("arm64", emulator("enabled", "POF"))
            .starts_with("warning: --images a.tar: db:1 is for arm64, and this machine is amd64. It runs emulated"));
  CHECK(said_with("arm64", emulator("enabled", "PO")).starts_with("refused"));
  CHECK(said_with("arm64", emulator("disabled", "POF")).starts_with("refused"));
  CHECK(said_with("s390x", emulator("enabled", "POF")).starts_with("refused"));
}

TEST_CASE("the name of an official image on another product is refused in an archive of Podman") {
  const SavedArchive two{"a.tar", {of_podman({"nginx:1", "postgres:17"}, R"({"Cmd": ["postgres"]})")}};
  const std::string said = said_of({two}, {"nginx:1", "postgres:17"});
  CHECK(said.starts_with("refused: --images a.tar: nginx:1 is the same image as postgres:17. Without -m,"));
  CHECK(said.ends_with("\npodman save -m -o new.tar docker.io/library/nginx:1"));
  CHECK(said_of({two}, {"nginx:1"}).starts_with("refused"));
  CHECK(said_of({two}, {"postgres:17"}).empty());
  CHECK(said_of({two, {"new.tar", {of_podman({"nginx:1"}, "{}")}}}, {"nginx:1", "postgres:17"}).empty());
  const SavedArchive own{"a.tar", {of_podman({"redis:8", "ghcr.io/shop/api:1"}, "{}")}};
  CHECK(said_of({own}, {"redis:8", "ghcr.io/shop/api:1"}).starts_with("refused"));
  const Words database_first{"ghcr.io/shop/api:1", "postgres:17"};
  CHECK(said_of({{"a.tar", {of_podman(database_first, R"({"Cmd": ["postgres"]})")}}}, database_first)
            .starts_with("refused"));
}

TEST_CASE("several names that may be meant are never refused") {
  const auto said_with = [](const Words& names, const char* config, const Words& used) {
    return said_of({{"a.tar", {of_podman(names, config)}}}, used);
  };
  const Words built{"shop/worker:1", "shop/app:1"};
  CHECK(says(said_with(built, "{}", built), "warning: --images a.tar: shop/worker:1 is the same image as shop/app:1"));
  const Words kin{"mysql:8", "mariadb:11"};
  CHECK(said_with(kin, R"({"Cmd": ["mariadbd"], "Volumes": {"/var/lib/mysql": {}}})", kin).starts_with("warning"));
  CHECK(said_with({"redis:8", "valkey/valkey:8"}, "{}", {"redis:8"}).starts_with("warning"));
  const Words derived{"postgres:17", "shop/db:1"};
  CHECK(said_with(derived, R"({"Env": ["POSTGRES_DB=shop"]})", derived).starts_with("warning"));
  const Words versions{"postgres:16", "postgres:17"};
  CHECK(said_with(versions, "{}", versions).starts_with("warning"));
  CHECK(said_with({"shop/app:1", "shop/app:latest"}, "{}", {"shop/app:1"}).empty());
  const Words backup{"shop/postgres-backup:1", "postgres:17"};
  CHECK(said_with(backup, R"({"Cmd": ["postgres"]})", backup).starts_with("warning"));
}

TEST_CASE("tags that somebody gave with Docker get a warning, and are refused only for two official products") {
  const auto said_with = [](const Words& names, const char* config) {
    SavedImage tagged = of_podman(names, config);
    tagged.writer = ImageWriter::other;
    return said_of({{"a.tar", {tagged}}}, names);
  };
  const char* postgres = R"({"Cmd": ["postgres"]})";
  CHECK(
      said_with({"nginx:1", "postgres:17"}, postgres) ==
      "refused: --images a.tar: nginx:1 is the same image as postgres:17. Pull or build the right image, run this, and "
      "add --images new.tar after the others\ndocker save -o new.tar nginx:1");
  CHECK(said_with({"nginx:1", "postgres:17"}, "{}").starts_with("refused"));
  CHECK(says(said_with({"shop/web:1", "postgres:17"}, postgres),
             "warning: --images a.tar: shop/web:1 is the same image as postgres:17"));
  CHECK(said_with({"shop/app:1", "shop/worker:1"}, "{}").starts_with("warning"));
  CHECK(said_with({"shop/app:1", "shop/app:latest"}, "{}").empty());
}

TEST_CASE("the names that Podman puts under localhost get the commands of Podman") {
  const SavedArchive archive{"a.tar", {of_podman({"localhost/shop/api:1", "postgres:17"}, "{}")}};
  const std::string said = said_of({archive}, {"postgres:17", "shop/api:1"});
  CHECK(said.starts_with("refused: --images a.tar: Podman has saved shop/api:1 with localhost/ in front"));
  CHECK(said.ends_with("\npodman tag shop/api:1 docker.io/shop/api:1\npodman save -m -o new.tar docker.io/shop/api:1"));
}

}  // namespace planner::test::archive_faults_test
