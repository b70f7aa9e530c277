# On macOS, ./dev sources this file and calls prepare_macos. It installs nothing, but prints one `brew install` line.
# shellcheck shell=bash

build_formulae=(cmake ninja boost cli11 fmt nlohmann-json tomlplusplus libyaml nettle gmp utf8proc libmaxminddb doctest)
# The generated scripts need a newer bash than 3.2. GNU's tools stay out, so that the tests run those scripts as users do.
test_formulae=(bash)

# These two replace the ones for Linux. macOS frees memory on demand, so the build counts on three quarters of it.
nproc() { sysctl -n hw.logicalcpu; }
available_kilobytes() { echo $(($(sysctl -n hw.memsize) * 3 / 4 / 1024)); }

# Sets `brew` to the command as the user must type it, and `prefix` to Homebrew's folder. An editor that runs a
# pre-commit hook may not have Homebrew in its PATH.
find_homebrew() {
  brew=brew prefix=/usr/local
  [ "$(uname -m)" != arm64 ] || prefix=/opt/homebrew
  prefix=${HOMEBREW_PREFIX:-$prefix}
  if command -v brew >/dev/null; then
    prefix=$(brew --prefix)
  elif [ -x "$prefix/bin/brew" ]; then
    brew=$prefix/bin/brew
  fi
  PATH=$PATH:$prefix/bin:/usr/sbin
}

# Homebrew links each installed formula in its folder opt. Looking there is faster than asking brew.
has_formula() {
  case $1 in
    cmake | ninja) command -v "$1" >/dev/null ;;
    *) [ -d "$prefix/opt/$1" ] ;;
  esac
}

# need_formulae FORMULA…: exits with 3 and names all that is missing, unless the Mac has these and a compiler.
need_formulae() {
  local formula missing='' steps=()
  for formula; do has_formula "$formula" || missing+=" $formula"; done
  [ -d "$(xcode-select --print-path 2>/dev/null)" ] ||
    steps+=("Apple's Command Line Tools are missing. Install them:" '  xcode-select --install')
  if [ -n "$missing" ]; then
    command -v "$brew" >/dev/null || steps+=('Homebrew is missing. Install it as https://brew.sh describes.')
    steps+=('Packages are missing. Install them:' "  $brew install$missing")
  fi
  [ ${#steps[@]} -gt 0 ] || return 0
  printf '%s\n' "${steps[@]}" 'Then try again.' >&2
  exit 3
}

# prepare_build FORMULA…: sets what ./dev gives to CMake.
# shellcheck disable=SC2034
prepare_build() {
  local formula
  find_homebrew
  need_formulae "$@"
  # Homebrew compiles fmt with Apple's Clang, and a program with GCC's C++ library cannot link with it.
  system_options=("-DCMAKE_PREFIX_PATH=$prefix" -DCMAKE_CXX_COMPILER=/usr/bin/clang++ -DSWARMPLAN_SLOW_TESTS=OFF)
  # CMake stores paths with version numbers, which `brew upgrade` removes.
  for formula in "${build_formulae[@]}"; do system_versions+=$(readlink "$prefix/opt/$formula" || true)$'\n'; done
}

prepare_tests() {
  prepare_build "${build_formulae[@]}" "${test_formulae[@]}"
  PATH=$prefix/opt/bash/bin:$PATH
  # The tests compare paths, and the usual temporary folder is behind a symbolic link.
  TMPDIR=$(cd "${TMPDIR:-/tmp}" && pwd -P)
  export TMPDIR
}

# prepare_macos ARGUMENT…: takes the arguments of ./dev.
prepare_macos() {
  case ${1-} in
    run | build | update) prepare_build "${build_formulae[@]}" ;;
    test)
      case ${2-} in
        '' | unit) prepare_tests ;;
        engines | full | recipes | release | systems) needs_linux "test $2" ;;
      esac ;;
    bench | coverage | docs | fuzz | lint | mutants | rehearse-documents | release) needs_linux "$1" ;;
  esac
}

needs_linux() {
  echo "./dev $1 needs Linux. Run it in a Linux virtual machine. On macOS, ./dev has run, build, test, test unit, update and new-rule." >&2
  exit 3
}
