// Measures text for SVG, which does not wrap it. Uses the widths of DejaVu Sans, the widest common font, so that text
// in other fonts fits too.
#include <algorithm>
#include <array>

#include "planner/base/text/index.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/output/diagram/svg_sheet.hpp"

namespace planner::diagram {
namespace {

using Widths = std::array<int, 95>;

// Advance widths of the characters from space to ~, in thousandths of the size, from DejaVu Sans 2.37 and its bold
// face.
constexpr Widths kRegular = {318,  401, 460, 838, 637, 951, 780, 275, 391, 391, 500, 838, 318, 361, 318, 337,
                             637,  637, 637, 637, 637, 637, 637, 637, 637, 637, 337, 337, 838, 838, 838, 531,
                             1000, 685, 687, 699, 771, 632, 576, 775, 752, 295, 295, 656, 558, 863, 749, 788,
                             604,  788, 695, 635, 611, 732, 685, 989, 686, 611, 686, 391, 337, 391, 838, 500,
                             500,  613, 635, 550, 635, 616, 353, 635, 634, 278, 278, 580, 278, 975, 634, 612,
                             635,  635, 412, 521, 393, 634, 592, 818, 592, 592, 525, 637, 337, 637, 838};
constexpr Widths kBold = {349,  457, 521, 838, 696, 1002, 873, 307,  458, 458, 523, 838, 380, 416,  380, 366,
                          696,  696, 696, 696, 696, 696,  696, 696,  696, 696, 400, 400, 838, 838,  838, 581,
                          1000, 774, 763, 734, 831, 684,  684, 821,  837, 373, 373, 775, 638, 996,  837, 851,
                          733,  851, 771, 721, 683, 813,  774, 1104, 771, 725, 726, 458, 366, 458,  838, 500,
                          500,  675, 716, 593, 716, 679,  436, 716,  712, 343, 343, 666, 343, 1042, 712, 688,
                          716,  716, 494, 596, 479, 712,  652, 924,  646, 652, 583, 712, 366, 712,  838};
constexpr int kOther = 1000;  // no letter of another script is wider, except the wide ones, which are as wide

double width_of(const text::VisibleCharacter& character, const Look& look) {
  int width = 0;
  if (character.text.size() == 1)
    width = (look.bold ? kBold : kRegular)[at(character.text.front() - ' ')];
  else if (character.text == "\u00A0")
    width = kRegular.front();
  else if (character.columns > 0)
    width = kOther;
  return width * look.size / 1000;
}

}  // namespace

double text_width(std::string_view text, const Look& look) {
  const std::string shown = text::visible_text(text);
  double width = 0;
  for (std::size_t at = 0; at < shown.size();) {
    const text::VisibleCharacter character = text::visible_character(shown, at);
    width += width_of(character, look);
    at += character.bytes;
  }
  return width;
}

std::string fitted(std::string_view text, double width, const Look& look) {
  const std::string shown = text::visible_text(text);
  double used = look.size;  // of "…"
  std::size_t fits = 0;
  for (std::size_t at = 0; at < shown.size();) {
    const text::VisibleCharacter character = text::visible_character(shown, at);
    used += width_of(character, look);
    at += character.bytes;
    if (used <= width) fits = at;
    if (used - look.size > width) return shown.substr(0, fits) + "\u2026";
  }
  return shown;
}

std::vector<std::string> wrapped(std::string_view text, double width, const Look& look) {
  std::vector<std::string> lines(1);
  while (!text.empty()) {
    const std::size_t space = std::min(text.find(' '), text.size());
    const std::string word = fitted(text.substr(0, space), width, look);
    text.remove_prefix(std::min(space + 1, text.size()));
    const std::string longer = lines.back().empty() ? word : lines.back() + " " + word;
    if (text_width(longer, look) <= width)
      lines.back() = longer;
    else
      lines.push_back(word);
  }
  return lines;
}

}  // namespace planner::diagram
