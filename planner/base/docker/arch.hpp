#pragma once
// Translates names of processor architectures from those of images to those that engines report.
#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace planner::docker {

/// Returns the value of `node.platform.arch`: the kernel's name (uname -m), which Swarm does not translate. `arch` is a
/// GOARCH or Docker platform name, with or without a variant: amd64/v3 is x86_64. Source: github.com/moby/moby
/// pkg/platform/architecture_unix.go and github.com/moby/swarmkit manager/constraint/constraint.go. Other names are
/// returned unchanged.
constexpr std::string_view reported_arch(std::string_view arch) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 12> kNames = {{{"amd64", "x86_64"},
                                                                                     {"x86-64", "x86_64"},
                                                                                     {"arm64", "aarch64"},
                                                                                     {"arm", "armv7l"},
                                                                                     {"arm/v7", "armv7l"},
                                                                                     {"armhf", "armv7l"},
                                                                                     {"arm/v6", "armv6l"},
                                                                                     {"armel", "armv6l"},
                                                                                     {"386", "i686"},
                                                                                     {"i386", "i686"},
                                                                                     {"loong64", "loongarch64"},
                                                                                     {"mips64le", "mips64"}}};
  for (const auto& [name, reported] : kNames)
    if (name == arch) return reported;
  const std::size_t slash = arch.find('/');
  return slash == std::string_view::npos ? arch : reported_arch(arch.substr(0, slash));
}

/// A platform as images name it, in the words of `node.platform`. Empty: not said.
struct Platform {
  std::string os{}, arch{};
};

/// OS, ARCH, OS/ARCH or OS/ARCH/VARIANT. Returns nullopt for a word that is neither. Source:
/// github.com/containerd/platforms Parse
inline std::optional<Platform> parse_platform(std::string_view text) {
  constexpr std::array<std::string_view, 5> systems{"darwin", "freebsd", "linux", "macos", "windows"};
  constexpr std::array<std::string_view, 18> machines{"386",     "aarch64", "amd64",   "arm",      "arm64",  "armel",
                                                      "armhf",   "i386",    "loong64", "mips64le", "ppc64",  "ppc64le",
                                                      "riscv64", "s390x",   "wasm",    "x86-64",   "x86_64", "mips64"};
  const std::size_t slash = text.find('/');
  if (slash != std::string_view::npos)
    return Platform{std::string(text.substr(0, slash)), std::string(reported_arch(text.substr(slash + 1)))};
  if (std::ranges::find(systems, text) != systems.end()) return Platform{std::string(text), {}};
  if (std::ranges::find(machines, text) != machines.end()) return Platform{{}, std::string(reported_arch(text))};
  return std::nullopt;
}

}  // namespace planner::docker
