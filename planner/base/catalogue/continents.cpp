// ISO 3166 says nothing of continents, so databases of addresses and providers have each their own list. `countries` is
// that of octoDNS, https://github.com/octodns/octodns/blob/main/octodns/record/geo_data.py; `also`: where others place
// them.
#include "planner/base/catalogue/continents.hpp"

#include <algorithm>
#include <array>

namespace planner::catalogue {
namespace {

struct Continent {
  std::string_view code, name, countries, also;
};

constexpr std::array<Continent, 7> kContinents{{
    {"AF", "africa",
     "AO BF BI BJ BW CD CF CG CI CM CV DJ DZ EG EH ER ET GA GH GM GN GQ GW KE KM LR LS LY MA MG ML MR MU MW MZ NA NE "
     "NG RE RW SC SD SH SL SN SO SS ST SZ TD TG TN TZ UG YT ZA ZM ZW",
     "IO"},
    {"AN", "antarctica", "AQ BV HM TF", "GS"},
    {"AS", "asia",
     "AE AF AM AZ BD BH BN BT CC CN CX CY GE HK ID IL IN IO IQ IR JO JP KG KH KP KR KW KZ LA LB LK MM MN MO MV MY NP "
     "OM PH PK PS QA SA SG SY TH TJ TL TM TR TW UZ VN YE",
     "EG RU"},
    {"EU", "europe",
     "AD AL AT AX BA BE BG BY CH CZ DE DK EE ES FI FO FR GB GG GI GR HR HU IE IM IS IT JE LI LT LU LV MC MD ME MK MT "
     "NL NO PL PT RO RS RU SE SI SJ SK SM UA VA",
     "AM AZ CY GE KZ TR"},
    {"NA", "north-america",
     "AG AI AW BB BL BM BQ BS BZ CA CR CU CW DM DO GD GL GP GT HN HT JM KN KY LC MF MQ MS MX NI PA PM PR SV SX TC TT "
     "US VC VG VI",
     "UM"},
    {"OC", "oceania", "AS AU CK FJ FM GU KI MH MP NC NF NR NU NZ PF PG PN PW SB TK TO TV UM VU WF WS", "CC CX ID TL"},
    {"SA", "south-america", "AR BO BR CL CO EC FK GF GS GY PE PY SR UY VE", "AW BQ CW TT"},
}};

constexpr std::array<std::string_view, 7> kCodes{"AF", "AN", "AS", "EU", "NA", "OC", "SA"};

bool lists(std::string_view countries, std::string_view country) {
  return country.size() == 2 && countries.find(country) != std::string_view::npos;
}

}  // namespace

std::span<const std::string_view> all_continents() { return kCodes; }

std::vector<std::string_view> continents_of(std::string_view country) {
  std::vector<std::string_view> continents;
  for (const Continent& continent : kContinents)
    if (lists(continent.countries, country)) continents.push_back(continent.code);
  for (const Continent& continent : kContinents)
    if (lists(continent.also, country)) continents.push_back(continent.code);
  return continents;
}

std::string_view continent_named(std::string_view name) {
  const auto found = std::ranges::find(kContinents, name, &Continent::name);
  return found == kContinents.end() ? "" : found->code;
}

std::vector<std::string> continent_names() {
  std::vector<std::string> names;
  for (const Continent& continent : kContinents) names.emplace_back(continent.name);
  return names;
}

}  // namespace planner::catalogue
