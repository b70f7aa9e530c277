#include "planner/output/diagram/svg_sheet.hpp"

#include <fmt/format.h>

#include <cmath>

#include "planner/output/languages/languages.hpp"

namespace planner::diagram {
namespace {

constexpr double kBaseline = 0.36;  // from the middle of a text to its baseline, as a part of its size

/// At most one decimal.
std::string px(double length) { return fmt::format("{:g}", std::round(length * 10) / 10); }

/// From the shape's top left corner; 10 wide and high.
std::string_view outline_of(model::Role role) {
  switch (role) {
    case model::Role::manager: return "m2.5 0h5l2.5 5-2.5 5h-5l-2.5-5z";
    case model::Role::loadbalancer: return "m5 0 5 5-5 5-5-5z";
    case model::Role::worker: return "m1 1h8v8h-8z";
    case model::Role::service: return "m5 .5 5 9h-10z";
  }
  return "";
}

constexpr char kStyle[] = R"(
text{font-family:system-ui,-apple-system,"Segoe UI","DejaVu Sans",sans-serif;font-size:12px;fill:#1b2733}
.t{font-size:20px;font-weight:bold}.h{font-size:13px;font-weight:bold}.s{font-size:11px;fill:#52616f}
.a{font-weight:bold;fill:#a4161a}.e{text-anchor:end}.r{fill:#6637a8}
.sea{fill:#eaf1f7}.land{fill:#cdd7df}.link,.home{fill:none;stroke:#1f4e79;stroke-width:1.4}
.home{stroke:#c8751a;stroke-dasharray:5 3}.off{stroke:#a4161a;stroke-dasharray:2 5}.leader{stroke:#52616f;stroke-width:.7}
.cross{stroke:#a4161a;stroke-width:2.5}.dot{fill:#fff;stroke:#52616f}
.page{fill:#fff}.frame{fill:#f3f6f9;stroke:#b6c2cd}.card{fill:#fff;stroke:#8b9aa8}.station{fill:#e3edf7;stroke:#47698a}
.down,.hit{fill:#fdf0ef;stroke:#a4161a;stroke-width:2;stroke-dasharray:6 4}.arrow{fill:none;stroke:#47698a;stroke-width:1.5}
.manager{fill:#1f4e79}.loadbalancer{fill:#c8751a}.worker,.service{fill:none;stroke:#52616f;stroke-width:1.5}
@media(prefers-color-scheme:dark){
text{fill:#e2e9f0}.s{fill:#a3b1be}.a{fill:#ff8f8a}
.sea{fill:#131d27}.land{fill:#2f3b46}.link{stroke:#8cbcec}.home{stroke:#f0a95a}.off,.cross{stroke:#ff8f8a}
.leader{stroke:#a3b1be}.dot{fill:#10171e;stroke:#a3b1be}.r{fill:#c9a9f5}
.page{fill:#10171e}.frame{fill:#18212a;stroke:#3b4a58}.card{fill:#202b36;stroke:#5b6c7c}
.station{fill:#1c3147;stroke:#7fa6cc}.down,.hit{fill:#35201f;stroke:#ff8f8a}.arrow{stroke:#7fa6cc}
.manager{fill:#8cbcec}.loadbalancer{fill:#f0a95a}.worker,.service{stroke:#a3b1be}}
)";

}  // namespace

void Sheet::box(const Box& box, std::string_view look) {
  text += Xml("<rect class=\"{}\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" rx=\"6\"/>\n", look, px(box.x),
              px(box.y), px(box.width), px(box.height));
}

void Sheet::words(double x, double y, std::string_view words, const Look& look) {
  text +=
      Xml("<text class=\"{}\" x=\"{}\" y=\"{}\">{}</text>\n", look.name, px(x), px(y + kBaseline * look.size), words);
}

void Sheet::words_ending_at(double x, double y, std::string_view words, const Look& look) {
  text +=
      Xml("<text class=\"{} e\" x=\"{}\" y=\"{}\">{}</text>\n", look.name, px(x), px(y + kBaseline * look.size), words);
}

void Sheet::icon(double x, double y, model::Role role) {
  text += Xml("<path class=\"{}\" d=\"M{} {}{}\"/>\n", model::name_of(role), px(x), px(y - kIconSize / 2),
              outline_of(role));
}

void Sheet::path(std::string_view data, std::string_view look) {
  text += Xml("<path class=\"{}\" d=\"{}\"/>\n", look, data);
}

void Sheet::cross(double x, double y) { path(fmt::format("M{} {}l10 10m0-10-10 10", px(x - 5), px(y - 5)), "cross"); }

void Sheet::open_window(const Box& on_page, const Box& shown) {
  text +=
      Xml("<svg x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" viewBox=\"{} {} {} {}\">\n", px(on_page.x), px(on_page.y),
          px(on_page.width), px(on_page.height), px(shown.x), px(shown.y), px(shown.width), px(shown.height));
}

void Sheet::close_window() { text += "</svg>\n"; }

void Sheet::close_group() { text += "</g>\n"; }

void Sheet::arrow_down(double x, double from, double to) {
  text += Xml("<path class=\"arrow\" d=\"M{0} {1}V{2}m-4-6 4 6 4-6\"/>\n", px(x), px(from), px(to));
}

void Sheet::arrow_right(double from, double to, double y) {
  text += Xml("<path class=\"arrow\" d=\"M{0} {2}H{1}m-6-4 6 4-6 4\"/>\n", px(from), px(to), px(y));
}

Xml drawing_style() { return {kStyle}; }

Xml svg_file(const Sheet& sheet, double width, double height, std::string_view title, const Xml& more_style) {
  return Xml(
      "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{0}\" height=\"{1}\" viewBox=\"0 0 {0} {1}\">\n"
      "<title>{2}</title>\n<style>{3}</style>\n<rect class=\"page\" width=\"{0}\" height=\"{1}\"/>\n{4}</svg>\n",
      px(width), px(height), title, drawing_style() + more_style, sheet.text);
}

}  // namespace planner::diagram
