## bootstrap.sh tests with these functions whether an address lies in a network.
# shellcheck shell=bash
## [functions]

# hex_of ADDRESS: sets `hex` to 8 digits for IPv4, 32 for IPv6, and to nothing for other text.
hex_of() {
  local left right part missing
  hex=''
  if [[ $1 =~ ^([0-9]{1,3})\.([0-9]{1,3})\.([0-9]{1,3})\.([0-9]{1,3})$ ]]; then
    printf -v hex '%02x' "$((10#${BASH_REMATCH[1]}))" "$((10#${BASH_REMATCH[2]}))" \
      "$((10#${BASH_REMATCH[3]}))" "$((10#${BASH_REMATCH[4]}))"
  elif [[ $1 == *:* && $1 != *[!0-9a-fA-F:]* ]]; then
    left=${1%%::*} right=''
    [[ $1 != *::* ]] || right=${1#*::}
    IFS=: read -ra left <<<"$left"
    IFS=: read -ra right <<<"$right"
    missing=$((8 - ${#left[@]} - ${#right[@]}))
    for part in "${left[@]}"; do printf -v part '%04x' "$((16#${part:-0}))" && hex+=$part; done
    while ((missing-- > 0)); do hex+=0000; done
    for part in "${right[@]}"; do printf -v part '%04x' "$((16#${part:-0}))" && hex+=$part; done
  fi
}

# in_network ADDRESS CIDR
in_network() {
  local address network bits=${2##*/} digits rest
  hex_of "$1"
  address=$hex
  hex_of "${2%/*}"
  network=$hex
  [[ $address && ${#address} == "${#network}" && $bits =~ ^[0-9]{1,3}$ ]] || return 1
  digits=$((10#$bits / 4)) rest=$((4 - 10#$bits % 4))
  [[ ${address:0:digits} == "${network:0:digits}" ]] || return 1
  ((rest == 4 || 16#${address:digits:1} >> rest == 16#${network:digits:1} >> rest))
}
