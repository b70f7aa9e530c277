#pragma once
// Reads the expiry time of an X.509 certificate with Nettle's Base64 and DER decoders.
#include <string>
#include <string_view>

namespace planner::text {

/// Returns notAfter as the certificate has it: "270301102030Z" or, from 2050 on, "20500301102030Z". `base64` is the
/// text between the first and the last line of a PEM block. Returns an empty text if it cannot be read.
std::string not_after(std::string_view base64);

}  // namespace planner::text
