#include "cli/files/geoip_database.hpp"

#include <fmt/format.h>
#include <maxminddb.h>
#include <netinet/in.h>

#include <array>
#include <cstring>
#include <filesystem>
#include <memory>

#include "cli/console/error.hpp"

namespace cli {
namespace {

MMDB_lookup_result_s entry_of_address(const MMDB_s& database, const planner::docker::Subnet& address) {
  sockaddr_in v4{};
  v4.sin_family = AF_INET;
  std::memcpy(&v4.sin_addr, address.address.data(), sizeof v4.sin_addr);
  sockaddr_in6 v6{};
  v6.sin6_family = AF_INET6;
  std::memcpy(&v6.sin6_addr, address.address.data(), sizeof v6.sin6_addr);
  int error = MMDB_SUCCESS;  // After an error, the result has no entry.
  return MMDB_lookup_sockaddr(&database,
                              address.v4 ? reinterpret_cast<sockaddr*>(&v4) : reinterpret_cast<sockaddr*>(&v6), &error);
}

}  // namespace

void require_database_file(const std::string& path) {
  std::error_code failed;
  if (path != "-" && std::filesystem::is_regular_file(path, failed)) return;
  const char* cause = path == "-" || std::filesystem::exists(path, failed)
                          ? "must be a regular file, not a folder or a pipe"
                          : "there is no such file";
  throw Error(ExitCode::bad_input,
              fmt::format("--database {}: {}; name one such as GeoLite2-Country.mmdb", path, cause));
}

std::string country_of_address(const std::string& path, const planner::docker::Subnet& address) {
  MMDB_s database{};
  const int status = MMDB_open(path.c_str(), MMDB_MODE_MMAP, &database);
  if (status == MMDB_FILE_OPEN_ERROR)
    throw Error(ExitCode::bad_input, fmt::format("--database {}: cannot be read; check its permissions", path));
  if (status != MMDB_SUCCESS)
    throw Error(ExitCode::bad_input, fmt::format("--database {}: is not a database in MaxMind's format", path));
  const std::unique_ptr<MMDB_s, void (*)(MMDB_s*)> closer(&database, MMDB_close);

  MMDB_lookup_result_s found = entry_of_address(database, address);
  constexpr std::array<const char*, 3> kKeys{"country", "iso_code", nullptr};
  MMDB_entry_data_s code{};
  if (!found.found_entry || MMDB_aget_value(&found.entry, &code, kKeys.data()) != MMDB_SUCCESS) return "";
  return code.has_data && code.type == MMDB_DATA_TYPE_UTF8_STRING ? std::string(code.utf8_string, code.data_size) : "";
}

}  // namespace cli
