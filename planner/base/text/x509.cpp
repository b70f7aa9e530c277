// A certificate begins like this (RFC 5280, 4.1):
//
//   SEQUENCE { SEQUENCE { [0] version, INTEGER serial, SEQUENCE algorithm, SEQUENCE issuer,
//                         SEQUENCE { notBefore, notAfter }, … } … }
#include "planner/base/text/x509.hpp"

#include <nettle/asn1.h>

#include <cstdint>
#include <vector>

#include "planner/base/text/base64.hpp"

namespace planner::text {

std::string not_after(std::string_view base64) {
  const std::string decoded = from_base64(base64);
  const std::vector<std::uint8_t> der(decoded.begin(), decoded.end());

  asn1_der_iterator certificate, part, field, time;
  if (asn1_der_iterator_first(&certificate, der.size(), der.data()) != ASN1_ITERATOR_CONSTRUCTED ||
      asn1_der_decode_constructed(&certificate, &part) != ASN1_ITERATOR_CONSTRUCTED)
    return "";
  const asn1_iterator_result first = asn1_der_decode_constructed(&part, &field);
  // The version is optional.
  if ((first == ASN1_ITERATOR_CONSTRUCTED ? asn1_der_iterator_next(&field) : first) != ASN1_ITERATOR_PRIMITIVE)
    return "";
  for (int i = 0; i < 3; ++i)  // Step over the algorithm and the issuer to the two times.
    if (asn1_der_iterator_next(&field) != ASN1_ITERATOR_CONSTRUCTED) return "";
  if (asn1_der_decode_constructed(&field, &time) != ASN1_ITERATOR_PRIMITIVE ||
      asn1_der_iterator_next(&time) != ASN1_ITERATOR_PRIMITIVE)
    return "";
  return {time.data, time.data + time.length};
}

}  // namespace planner::text
