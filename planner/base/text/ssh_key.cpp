// The Base64 of a key holds fields, each after its length in four bytes. The first repeats the type, and the type says
// which follow: RFC 4253, 6.6; RFC 5656, 3.1; RFC 8709, 4; PROTOCOL.u2f of OpenSSH.
#include "planner/base/text/ssh_key.hpp"

#include <nettle/bignum.h>
#include <nettle/ecc-curve.h>
#include <nettle/ecc.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <span>
#include <vector>

#include "planner/base/text/base64.hpp"
#include "planner/base/text/trim.hpp"

namespace planner::text {
namespace {

using KeyBytes = std::span<const std::uint8_t>;
using KeyFields = std::vector<KeyBytes>;

bool spells(KeyBytes field, std::string_view word) { return std::ranges::equal(field, word); }

bool is_ed25519_key(const KeyFields& fields) { return fields[1].size() == 32; }

/// A number whose first bit is set is negative.
bool is_positive_number(KeyBytes number) { return !number.empty() && number.front() < 0x80; }

bool is_dsa_key(const KeyFields& fields) { return std::ranges::all_of(fields, is_positive_number); }

/// OpenSSH takes a modulus of 1024 to 16384 bits.
bool is_rsa_key(const KeyFields& fields) {
  if (!is_positive_number(fields[1]) || !is_positive_number(fields[2])) return false;
  const std::size_t bits = 8 * fields[2].size() - static_cast<std::size_t>(std::countl_zero(fields[2].front()));
  return bits >= 1024 && bits <= 16384;
}

/// The point is the byte 4, and then two coordinates.
bool lies_on(const ecc_curve* curve, KeyBytes point) {
  const std::size_t size = (ecc_bit_size(curve) + 7) / 8;
  if (point.size() != 1 + 2 * size || point.front() != 4) return false;
  mpz_t x, y;
  nettle_mpz_init_set_str_256_u(x, size, &point[1]);
  nettle_mpz_init_set_str_256_u(y, size, &point[1 + size]);
  ecc_point checked;
  ecc_point_init(&checked, curve);
  const bool is_on_curve = ecc_point_set(&checked, x, y) != 0;
  ecc_point_clear(&checked);
  mpz_clear(x);
  mpz_clear(y);
  return is_on_curve;
}

bool is_nistp256_key(const KeyFields& fields) {
  return spells(fields[1], "nistp256") && lies_on(nettle_get_secp_256r1(), fields[2]);
}
bool is_nistp384_key(const KeyFields& fields) {
  return spells(fields[1], "nistp384") && lies_on(nettle_get_secp_384r1(), fields[2]);
}
bool is_nistp521_key(const KeyFields& fields) {
  return spells(fields[1], "nistp521") && lies_on(nettle_get_secp_521r1(), fields[2]);
}

struct SshKeyType {
  std::string_view name;
  std::size_t fields;  // The count includes the field with the type.
  bool (*is_key)(const KeyFields&);
};

constexpr auto kSshKeyTypes = std::to_array<SshKeyType>({
    {"ssh-ed25519", 2, is_ed25519_key},
    {"sk-ssh-ed25519@openssh.com", 3, is_ed25519_key},
    {"ssh-rsa", 3, is_rsa_key},
    {"ssh-dss", 5, is_dsa_key},
    {"ecdsa-sha2-nistp256", 3, is_nistp256_key},
    {"sk-ecdsa-sha2-nistp256@openssh.com", 4, is_nistp256_key},
    {"ecdsa-sha2-nistp384", 3, is_nistp384_key},
    {"ecdsa-sha2-nistp521", 3, is_nistp521_key},
});

/// Splits the bytes into fields. Returns no fields if the bytes end inside one.
KeyFields key_fields(KeyBytes bytes) {
  KeyFields fields;
  while (!bytes.empty()) {
    if (bytes.size() < 4) return {};
    std::size_t size = 0;
    for (const std::uint8_t byte : bytes.first(4)) size = size << 8U | byte;
    if (size > bytes.size() - 4) return {};
    fields.push_back(bytes.subspan(4, size));
    bytes = bytes.subspan(4 + size);
  }
  return fields;
}

}  // namespace

std::string ssh_key_fault(std::string_view line) {
  const std::string_view name = line.substr(0, line.find_first_of(" \t"));
  const std::string_view rest = trim(line.substr(name.size()));
  if (name.ends_with("-cert-v01@openssh.com")) return "is a certificate, which sshd does not take in place of its key";
  const auto* const type = std::ranges::find(kSshKeyTypes, name, &SshKeyType::name);
  if (type == kSshKeyTypes.end()) return "begins with a type that OpenSSH does not have";
  const std::string decoded = from_base64(rest.substr(0, rest.find_first_of(" \t")));
  const std::vector<std::uint8_t> bytes(decoded.begin(), decoded.end());
  const KeyFields fields = key_fields(bytes);
  if (!fields.empty() && !spells(fields.front(), name)) return "is not of the type that its first word names";
  if (fields.size() != type->fields) return "is cut off, or has a blank or a wrong character in it";
  if (!type->is_key(fields)) return "is damaged, or of a size that OpenSSH refuses";
  return "";
}

}  // namespace planner::text
