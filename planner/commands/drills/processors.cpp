#include "planner/commands/drills/processors.hpp"

#include <algorithm>
#include <sstream>
#include <string_view>

#include "planner/base/docker/arch.hpp"

namespace planner::drills {
namespace {

struct ProcessorType {
  std::string_view name;         // Docker uses this name.
  std::string_view elf_machine;  // The two bytes of the ELF field e_machine are written as binfmt_misc prints them.
  std::string_view also_runs;
  bool has_64_bits;
};

constexpr ProcessorType kProcessorTypes[] = {
    {"amd64", "3e00", "386", true}, {"arm64", "b700", "arm", true}, {"386", "0300", "", false},
    {"arm", "2800", "", false},     {"ppc64le", "1500", "", true},  {"loong64", "0201", "", true},
    {"riscv64", "f300", "", true},  {"s390x", "0016", "", true},
};

/// `name` may be Docker's or the kernel's.
const ProcessorType* processor_type(std::string_view name) {
  for (const ProcessorType& type : kProcessorTypes)
    if (docker::reported_arch(name) == docker::reported_arch(type.name)) return &type;
  return nullptr;
}

/// Only with the flag F does the kernel keep the emulator open. Otherwise it looks for it inside the container.
/// Source: https://docs.kernel.org/admin-guide/binfmt-misc.html
bool emulates_in_containers(const std::string& entry, const ProcessorType& type) {
  constexpr std::size_t kPlaceOfMachine = 36;  // e_machine begins after 18 bytes, or 36 hexadecimal digits.
  bool is_enabled = false, is_kept_open = false, matches = false;
  std::istringstream lines(entry);
  for (std::string line; std::getline(lines, line);) {
    if (line == "enabled") is_enabled = true;
    if (line.starts_with("flags:")) is_kept_open = line.find('F') != std::string::npos;
    if (!line.starts_with("magic 7f454c46")) continue;
    const std::string magic = line.substr(line.find(' ') + 1);
    matches = magic.size() > kPlaceOfMachine && magic.substr(kPlaceOfMachine).starts_with(type.elf_machine);
  }
  return is_enabled && is_kept_open && matches;
}

}  // namespace

std::string docker_architecture(const Processor& processor) {
  const ProcessorType* type = processor_type(processor.architecture);
  return type != nullptr && type->has_64_bits ? std::string(type->name) : "";
}

Runs how_it_runs(const std::string& architecture, const Processor& processor) {
  const ProcessorType* image = processor_type(architecture);
  const ProcessorType* machine = processor_type(docker_architecture(processor));
  if (image == nullptr || machine == nullptr) return Runs::natively;
  if (image == machine || image->name == machine->also_runs) return Runs::natively;
  const auto emulates = [&](const std::string& entry) { return emulates_in_containers(entry, *image); };
  return std::ranges::any_of(processor.emulators, emulates) ? Runs::emulated : Runs::never;
}

}  // namespace planner::drills
