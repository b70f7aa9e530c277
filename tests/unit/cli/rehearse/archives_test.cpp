// These tests check how image archives are read. They write the archives with tar, in the layouts of Docker and Podman.
#include "cli/rehearse/archives.hpp"

#include <doctest/doctest.h>

#include <sstream>

#include "cli/console/error.hpp"
#include "cli/process/process.hpp"
#include "cli/rehearse/estimate.hpp"
#include "cli/rehearse/programs.hpp"
#include "planner/commands/drills/saved_images.hpp"
#include "tests/support/given_stack.hpp"

namespace cli::test::archives_test {
namespace {

using Json = nlohmann::json;

constexpr const char* kPath = "/usr/bin:/bin";

void shell(const std::string& script) {
  const process::Outcome outcome = run_program({{"/bin/sh", "-ec", script}, {std::string("PATH=") + kPath}});
  REQUIRE_MESSAGE(outcome.ok(), outcome.err);
}

/// Provides a stack with the images web:1 and db:1, and the folder `in`, from which a test makes its archives.
struct Unpacked {
  GivenStack given{"  web: {image: 'web:1'}\n  db: {image: 'db:1'}\n"};
  Json manifest = Json::array();

  /// Lists an image with one layer, but does not write the layer's file. `more` goes into the image's configuration.
  void list(const Names& tags, const std::string& config, const std::string& layer, Json more = Json::object()) {
    more["rootfs"]["diff_ids"] = {"sha256:of-" + layer};
    given.folder.write("in/" + config, more.dump());
    manifest.push_back({{"Config", config}, {"RepoTags", tags}, {"Layers", {layer}}});
    given.folder.write("in/manifest.json", manifest.dump());
  }

  void add(const Names& tags, const std::string& config, const std::string& layer, const Json& more = Json::object()) {
    list(tags, config, layer, more);
    given.folder.write("in/" + layer, std::string(3000, 'x'));
  }
};

/// Returns the refusal or the warnings, or an empty string if the archives are accepted silently.
std::string said_of(const Names& archives) {
  std::istringstream in;
  std::ostringstream out, err;
  Streams streams{in, out, err};
  try {
    check_archives(archives, {planner::drills::wanted_image("db:1"), planner::drills::wanted_image("web:1")}, streams);
  } catch (const Error& error) {
    CHECK(error.exit_code == ExitCode::bad_input);
    return std::string("refused: ") + error.what();
  }
  return err.str();
}

}  // namespace

TEST_CASE("an archive is read in each format of tar, with or without ./ before its names") {
  Unpacked unpacked;
  const std::string long_layer = std::string(60, 'a') + "/" + std::string(60, 'b') + "/layer.tar";
  unpacked.add({"web:1"}, "blobs/sha256/1", "blobs/sha256/2");
  unpacked.add({"db:1"}, "./db.json", long_layer);
  for (const std::string format : {"ustar", "gnu", "pax"}) {
    CAPTURE(format);
    shell("cd in; tar --format=" + format + " -cf ../dot.tar .; tar --format=" + format + " -cf ../bare.tar *");
    CHECK(said_of({"dot.tar"}).empty());
    CHECK(said_of({"bare.tar"}).empty());
    shell("tar --format=" + format + " -C in --exclude=layer.tar -cf lacking.tar .");
    CHECK(has(said_of({"lacking.tar"}), "a layer of db:1 is missing"));
  }
}

TEST_CASE("a layer may be a link, if that leads to a file") {
  Unpacked unpacked;
  const std::string first(110, 'a');
  unpacked.add({"web:1"}, "web.json", first + "/layer.tar");
  unpacked.list({"db:1"}, "db.json", "b/layer.tar");
  const auto said_with = [&](const std::string& link, const std::string& format) {
    shell("cd in; rm -rf b; A=" + first + "; " + link + "; tar --format=" + format + " -cf ../a.tar $A b *.json");
    return said_of({"a.tar"});
  };
  for (const char* format : {"gnu", "pax"}) {
    CAPTURE(format);
    CHECK(said_with("mkdir b; ln -s ../$A/layer.tar b", format).empty());
    CHECK(said_with("mkdir b; ln -s /$A/layer.tar b", format).empty());
    CHECK(said_with("mkdir b; ln $A/layer.tar b", format).empty());
    CHECK(said_with("ln -s $A b", format).empty());
    CHECK(has(said_with("mkdir b; ln -s ../c/layer.tar b", format), "a layer of db:1 is missing"));
    CHECK(has(said_with("mkdir b; ln -s layer.tar b/layer.tar", format), "a layer of db:1 is missing"));
  }
}

TEST_CASE("a compressed archive is read, and one that is cut off after its manifest is refused") {
  Unpacked unpacked;
  unpacked.add({"web:1"}, "web.json", "a/layer.tar");
  unpacked.add({"db:1"}, "db.json", "a/layer.tar");
  const std::string cut_off = "refused: --images cut: is not a whole archive of docker save, because it is cut off";
  for (const std::string size : {"100K", "5M"}) {  // A small layer is read, and a large one is skipped.
    CAPTURE(size);
    shell("truncate -s " + size + " in/a/layer.tar; tar -C in -cf a.tar manifest.json web.json db.json a");
    for (const std::string program : {"cat", "gzip", "bzip2", "xz", "zstd"}) {
      if (find_program(kPath, program).empty()) continue;
      CAPTURE(program);
      shell(program + " <a.tar >whole; head -c -20000 a.tar | " + program + " >cut");
      CHECK(said_of({"whole"}).empty());
      CHECK(said_of({"cut"}).starts_with(cut_off));
    }
  }
  shell("gzip <a.tar | head -c 1000 >cut");
  CHECK(said_of({"cut"}).starts_with(cut_off));
  CHECK(said_of({"cut"}).ends_with(":\ndocker save -o images.tar db:1 web:1"));
}

TEST_CASE("an archive may have names that are not ASCII, and be compressed in several pieces") {
  Unpacked unpacked;
  unpacked.add({"web:1"}, "wéb.json", "東京/layer.tar");
  unpacked.add({"db:1"}, "db.json", "東京/layer.tar");
  for (const std::string format : {"gnu", "pax"}) {
    CAPTURE(format);
    shell("tar --format=" + format + " -C in -cf a.tar .");
    shell("(head -c 1000 a.tar | gzip; tail -c +1001 a.tar | gzip) >pieces");
    CHECK(said_of({"a.tar"}).empty());
    CHECK(said_of({"pieces"}).empty());
  }
}

TEST_CASE("a folder is refused, with a command that writes to another name") {
  Unpacked unpacked;
  unpacked.add({"web:1"}, "web.json", "a/layer.tar");
  CHECK(said_of({"in"}).starts_with("refused: --images in: is a folder"));
  CHECK(said_of({"in"}).ends_with(":\ndocker save -o images.tar db:1 web:1"));
}

TEST_CASE("what follows the last file of an archive does not matter, as for Docker") {
  Unpacked unpacked;
  unpacked.add({"web:1"}, "web.json", "a/layer.tar");
  unpacked.add({"db:1"}, "db.json", "a/layer.tar");
  shell("tar -C in -b 1 -cf a.tar .; head -c -1024 a.tar >short.tar; (cat a.tar; echo done) >long.tar");
  CHECK(said_of({"short.tar"}).empty());
  CHECK(said_of({"long.tar"}).empty());
}

TEST_CASE("an image that the containerd store saved without its files is refused before root is needed") {
  Unpacked unpacked;
  unpacked.add({"web:1"}, "blobs/sha256/1", "blobs/sha256/2");
  unpacked.list({"db:1"}, "blobs/sha256/3", "blobs/sha256/4");
  shell("rm in/blobs/sha256/3; tar -C in -cf images.tar .");
  const Outcome outcome = run({"rehearse", "stack.yml", "--images", "images.tar"});
  CHECK(outcome.code == 2);
  CHECK(has(outcome.err, "--images images.tar: Docker cannot load it, because the files of db:1 are missing."));
  CHECK(has(outcome.err, "give --images images-2.tar --images images-3.tar in its place:\nskopeo "));
  CHECK(has(outcome.err, " copy docker://docker.io/library/db:1 docker-archive:images-2.tar:db:1\n"));
  CHECK(has(outcome.err, "\ndocker save -o images-3.tar web:1\n"));
}

TEST_CASE("an image is compared with the processor of this machine") {
  Unpacked unpacked;
  const std::string own = this_machine().arch;
  const std::string other = own == "amd64" ? "arm64" : "amd64";
  unpacked.add({"web:1"}, "web.json", "a/layer.tar", {{"os", "linux"}, {"architecture", own}});
  unpacked.add({"db:1"}, "db.json", "b/layer.tar", {{"os", "linux"}, {"architecture", other}});
  shell("tar -C in -cf a.tar .");
  // The message is a refusal, or a warning if an emulator is installed.
  CHECK(has(said_of({"a.tar"}), "--images a.tar: db:1 is for " + other + ", and this machine is " + own));
}

TEST_CASE("one image under two names draws a warning, which speaks of Podman only for its layout") {
  const std::string digest(64, 'a');
  for (const std::string& layer : {digest + "/layer.tar", "blobs/sha256/" + digest, digest + ".tar"}) {
    Unpacked unpacked;
    unpacked.add({"web:1", "db:1"}, "web.json", layer);
    shell("tar -C in -cf a.tar .");
    const std::string said = said_of({"a.tar"});
    CHECK(said.starts_with("swarmplan: --images a.tar: "));
    CHECK(has(said, ":1 is the same image as "));
    CHECK(has(said, "podman save") == (layer == digest + ".tar"));
  }
}

TEST_CASE("the package of Docker's client is that of the system") {
  const auto package = [](const char* os, const char* version) { return std::string(package_of_client(os, version)); };
  CHECK(package("ID=debian\n", "12.11\n") == "docker.io");
  CHECK(package("ID=debian\n", "13.1\n") == "docker-cli");
  CHECK(package("ID=debian\n", "forky/sid\n") == "docker-cli");
  CHECK(package("ID=ubuntu\nID_LIKE=debian\n", "trixie/sid\n") == "docker.io");
  CHECK(package("ID=linuxmint\nID_LIKE=\"ubuntu debian\"\n", "trixie/sid\n") == "docker.io");
}

}  // namespace cli::test::archives_test
