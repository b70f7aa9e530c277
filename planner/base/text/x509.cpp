// A certificate begins like this (RFC 5280, 4.1):
//
//   SEQUENCE { SEQUENCE { [0] version, INTEGER serial, SEQUENCE algorithm, SEQUENCE issuer,
//                         SEQUENCE { notBefore, notAfter }, … } … }
#include "planner/base/text/x509.hpp"

#include <nettle/asn1.h>
#include <nettle/base64.h>

#include <cstdint>
#include <vector>

namespace planner::text {

std::string not_after(std::string_view base64) {
  std::vector<std::uint8_t> der(BASE64_DECODE_LENGTH(base64.size()));
  std::size_t size = der.size();
  base64_decode_ctx decoder;
  base64_decode_init(&decoder);
  if (base64_decode_update(&decoder, &size, der.data(), base64.size(), base64.data()) == 0) return "";

  asn1_der_iterator certificate, part, field, time;
  if (asn1_der_iterator_first(&certificate, size, der.data()) != ASN1_ITERATOR_CONSTRUCTED ||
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
