#pragma once
// The image that replaces every service's own: busybox with a default command that waits for SIGTERM.
#include <string>

#include "cli/rehearse/rehearsal_context.hpp"

namespace cli::inline rehearse {

/// An archive for `docker import`: /bin/busybox, with links such as /bin/sh.
std::string placeholder_archive(const std::string& busybox);

/// Imports it on every running engine, under the name of every image of the plan. Throws Error.
void import_placeholder(RehearsalContext& context);

}  // namespace cli::inline rehearse
