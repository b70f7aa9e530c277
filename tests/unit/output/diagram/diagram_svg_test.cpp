#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>

#include "planner/commands/pipeline/draw_diagram.hpp"
#include "planner/output/diagram/diagram_formats.hpp"
#include "planner/output/diagram/svg_sheet.hpp"
#include "planner/output/diagram/part_graph.hpp"
#include "planner/output/emit/emitter.hpp"
#include "planner/output/languages/languages.hpp"
#include "tests/support/outcome.hpp"
#include "tests/unit/output/diagram/svg_boxes.hpp"
#include "tests/support/hostile_strings.hpp"
#include "tests/support/random_cases.hpp"
#include "tests/support/random_spec.hpp"
#include "tests/support/report_fixture.hpp"

namespace planner::test::diagram_svg_test {

namespace {

std::string svg_of(const std::string& spec, const std::vector<std::string>& fail = {},
                   const model::InputFiles& inputs = {}) {
  const pipeline::DrawnDiagram drawn = pipeline::draw_diagram(spec, "cluster.toml", fail, "svg", inputs);
  REQUIRE(drawn.valid);
  REQUIRE(drawn.errors.empty());
  return drawn.content;
}

bool has_text(const std::string& svg, const std::string& text) {
  return std::ranges::any_of(boxes_in(svg), [&](const DrawnBox& box) { return box.text == text; });
}

bool has_look(const std::string& svg, const std::string& look) {
  return std::ranges::any_of(boxes_in(svg), [&](const DrawnBox& box) { return box.look == look; });
}

void check_drawing(const std::string& svg) {
  const std::vector<std::string> found = overlaps_in(svg);
  CHECK_MESSAGE(found.empty(), fmt::format("{}", fmt::join(found, "\n")));
  CHECK(svg.size() < 300'000);
}

constexpr const char* kWorld = R"([cluster]
name = "cdn"
[dns]
zone = "cdn.example"
[fra]
location = { lat = 50.1, lon = 8.7 }
a = { managers = 1, loadbalancer = 1, workers = 3 }
[iad]
location = { lat = 39.0, lon = -77.5 }
a = { managers = 1, loadbalancer = 1, workers = 3 }
[sin]
location = { lat = 1.35, lon = 103.8 }
a = { managers = 1, loadbalancer = 1, workers = 3 }
[ams]
kind = "edge"
home = ["fra", "iad"]
location = { lat = 52.3, lon = 4.8 }
a = { loadbalancer = 1, services = 2 }
[[links]]
between = ["fra", "iad", "sin"]
rtt_ms = 180
[[links]]
from = "ams"
to = ["fra", "iad"]
rtt_ms = [7, 95]
)";

}  // namespace

TEST_CASE("nothing overlaps in the pictures of all examples, also while a place is down") {
  int drawn = 0;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(cli::test::repository("examples"))) {
    if (entry.path().extension() != ".toml") continue;
    if (entry.path().parent_path().filename() == "stacks") continue;  // None of these files is whole by itself.
    CAPTURE(entry.path().string());
    const std::string spec = cli::test::read_file(entry.path());
    model::InputFiles beside;
    beside.read = [&](const std::string& name) {
      const std::filesystem::path path = entry.path().parent_path() / name;
      return std::filesystem::is_regular_file(path) ? model::FileReading{cli::test::read_file(path), ""}
                                                    : model::FileReading{{}, "there is no such file"};
    };
    check_drawing(svg_of(spec, {}, beside));
    const model::Cluster cluster = *pipeline::open_layout(spec, "x.toml", {}).cluster;
    check_drawing(svg_of(spec, {cluster.topology.places.front().id}, beside));
    ++drawn;
  }
  CHECK(drawn > 10);
}

TEST_CASE("nothing overlaps in pictures of random layouts") {
  std::mt19937 random(11);
  for (int round = 0; round < test::cases(200); ++round) {
    SpecWish wish{.links = draw(random, 2) == 0,
                  .groups = draw(random, 2) == 0,
                  .racks = draw(random, 2) == 0,
                  .edges = draw(random, 2) == 0,
                  .domains = draw(random, 2) == 0,
                  .locations = draw(random, 2) == 0,
                  .rtts = true,
                  .most_regions = 2 + draw(random, 20)};
    const RandomSpec spec = random_spec(random, wish);
    CAPTURE(spec.text);
    check_drawing(svg_of(spec.text));
    check_drawing(svg_of(spec.text, {spec.cluster.topology.places.back().id}));
  }
}

TEST_CASE("large layouts are counted, not drawn node by node") {
  std::vector<ZoneLine> zones;
  for (int i = 0; i < 1000; ++i) zones.push_back({fmt::format("g{}.r{}.z{}", i / 100, i / 4, i), 0, 0, 1000});
  zones.front().managers = 3;
  const std::string svg = emit::emit_diagram_svg(report_of(layout(zones)));
  check_drawing(svg);
  CHECK(has_text(svg, "r0") == false);
  CHECK(has_text(svg, "g0.r0"));
  CHECK(has_text(svg, "4000"));
  std::vector<ZoneLine> regions;
  for (int i = 0; i < 1000; ++i) regions.push_back({fmt::format("r{}.z", i), 1, 0, 0});
  const std::string many = emit::emit_diagram_svg(report_of(layout(regions)));
  check_drawing(many);
  CHECK(many.find("more locations, not drawn") != std::string::npos);
}

TEST_CASE("regions with locations are on a map, others in a tree alone") {
  const std::string world = svg_of(kWorld);
  CHECK(has_look(world, "sea"));
  CHECK(has_text(world, "Users"));
  CHECK(has_text(world, "www.cdn.example, TTL 60 s"));
  CHECK(has_text(world, "served by fra\u00A07\u00A0ms"));
  std::string one_missing = kWorld;
  one_missing.erase(one_missing.find("location"), 36);
  CHECK(has_text(svg_of(one_missing), "Not on the map, because the spec gives no location: fra"));
  CHECK_FALSE(has_look(svg_of("[fra]\na = { managers = 1 }\n"), "sea"));
  CHECK(has_text(svg_of(one_missing), "fra"));
}

TEST_CASE("a failure shows what is down and who serves then") {
  const std::string svg = svg_of(kWorld, {"fra"});
  CHECK(has_text(svg, "fra is down. THE QUORUM IS KEPT: 2 of 3 managers left, 2 needed."));
  CHECK(has_text(svg, "fra DOWN"));
  CHECK(has_look(svg, "card down"));
  CHECK(has_text(svg, "NOW SERVED BY iad\u00A095\u00A0ms"));
  CHECK(has_text(svg, "links: fra\u00A0(down), sin\u00A0180\u00A0ms"));
  CHECK(svg.find("before the failure: ") != std::string::npos);
  CHECK(svg_of(kWorld).find("before the failure: ") == std::string::npos);
  CHECK(has_text(svg_of(kWorld, {"fra", "iad", "ams"}), "gets 100% of the users"));
  const std::string lost = svg_of(kWorld, {"fra", "iad"});
  CHECK(has_text(lost, "fra, iad are down. THE QUORUM IS LOST: 1 of 3 managers left, 2 needed."));
  CHECK(has_text(lost, "DARK: no home serves it"));
}

TEST_CASE("each located zone has its dot, and a failure marks the zone and names what stops") {
  const std::string spec = R"([eu.fsn1]
location = { lat = 50.48, lon = 12.37 }
managers = 1
nodes = [{ hostname = "db-1", role = "worker" }]
[eu.nbg1]
location = { lat = 50.48, lon = 12.38 }
managers = 1
[eu.hel1]
location = { lat = 60.3, lon = 25 }
managers = 1
[quorums.galera]
members = ["eu.fsn1", "db-1", "eu.hel1"]
[services.db]
image = "postgres:16"
replicas = 1
where = ["node.hostname == db-1"]
)";
  const std::string svg = svg_of(spec, {"fsn1"});
  check_drawing(svg);
  for (const char* words : {"eu.fsn1 DOWN", "eu.nbg1", "eu.hel1", "fsn1 DOWN", "galera ×2, db", "galera"})
    CHECK_MESSAGE(has_text(svg, words), words);
  CHECK(has_text(svg, "This stops galera, db."));
  const auto boxes = boxes_in(svg);
  const auto kept =
      std::ranges::find_if(boxes, [](const DrawnBox& box) { return box.text.find("KEPT") != std::string::npos; });
  REQUIRE(kept != boxes.end());
  CHECK(kept->look == diagram::kPlainLook.name);
}

TEST_CASE("a service that may run on every worker is not pinned, although a witness is elsewhere") {
  const std::string spec = R"([eu]
a = { managers = 1, workers = 2 }
b = { managers = 1, workers = 2 }
[us]
a = { managers = 1 }
[services.web]
image = "nginx:1.27"
replicas = 2
where = ["node.role == worker"]
[services.cache]
image = "memcached:1.6"
replicas = 2
where = ["node.labels.zone == eu.b"]
)";
  const std::string svg = svg_of(spec);
  CHECK(has_text(svg, "cache ×2"));
  REQUIRE(has_text(svg, "losing \"eu\" stops web"));
  const std::string mark = "losing &quot;eu&quot; stops web";
  CHECK(std::string(svg).replace(svg.find(mark), mark.size(), mark.size(), ' ').find("web") > svg.find(diagram::kGraphTitle));
}

TEST_CASE("diagram -o writes the format of the file's ending, and never over the spec") {
  const cli::test::TemporaryFolder folder;
  const cli::test::WorkingFolder here(folder.path);
  REQUIRE(cli::test::run({"init"}).code == 0);
  for (const auto& [file, format] :
       {std::pair("a.svg", "svg"), std::pair("a.dot", "dot"), std::pair("a.md", "mermaid")}) {
    CHECK(cli::test::run({"diagram", "cluster.toml", "-o", file}).out.empty());
    CHECK(cli::test::read_file(file) == cli::test::run({"diagram", "cluster.toml", "--format", format}).out);
  }
  const std::string spec = cli::test::read_file("cluster.toml");
  CHECK(cli::test::run({"diagram", "cluster.toml", "-o", "./cluster.toml"}).code == 2);
  CHECK(cli::test::read_file("cluster.toml") == spec);
}

TEST_CASE("what stops the Swarm is said in words") {
  const std::string svg = emit::emit_diagram_svg(report_of(documents_layout()));
  const auto boxes = boxes_in(svg);
  CHECK(std::ranges::count(boxes, "no quorum without it", &DrawnBox::text) == 2);
  CHECK(std::ranges::count(boxes, "10", &DrawnBox::text) == 8);
}

TEST_CASE("no name ends a text or an attribute") {
  CHECK(Xml::of("a<b> & \"c\" 'd'") == "a&lt;b&gt; &amp; &quot;c&quot; &apos;d&apos;");
  CHECK(Xml::of("]]>\x01\xEF\xBF\xBF") == "]]&gt;&lt;U+0001&gt;&lt;U+FFFF&gt;");
  for (const std::string& hostile : hostile_strings()) {
    report::Report report = report_of(layout({{"r.a", 1, 1, 1}}));
    model::Cluster& cluster = report.facts.cluster;
    cluster.name = hostile;
    for (model::Place& place : cluster.topology.places) place.id = place.name = hostile + "</text><script>";
    cluster.dns.emplace();
    cluster.dns->names = {hostile + "\"><script>"};
    const std::string svg = emit::emit_diagram_svg(report);
    CHECK(svg.find("<script") == std::string::npos);
    check_drawing(svg);
  }
}

TEST_CASE("an empty layout gives a valid picture") {
  check_drawing(emit::emit_diagram_svg(report_of(model::Cluster{})));
}

}  // namespace planner::test::diagram_svg_test
