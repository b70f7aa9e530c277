#pragma once
// Namespaces for a whole rehearsal: process ids, mounts, network, host name. They end with their first process, and
// that one ends with the program that opened them, even by kill -9. The kernel then removes every process, mount,
// network and address in them.
#include <sys/types.h>

#include <functional>
#include <string>
#include <vector>

namespace cli::inline rehearse {

struct Sandbox {
  pid_t first = -1;   // its first process, as seen from outside
  int messages = -1;  // the output of the work; ends when the work does

  Sandbox() = default;
  ~Sandbox();
  Sandbox(const Sandbox&) = delete;
  Sandbox& operator=(const Sandbox&) = delete;
};

/// Runs `work` inside, with the write end of the pipe. Inside, `/run` is an empty tmpfs and `/proc` is separate. Throws
/// Error if namespaces cannot be created. The files and folders of `inputs` keep their paths, wherever they are.
void open_sandbox(Sandbox& sandbox, const std::function<void(int messages)>& work,
                  const std::vector<std::string>& inputs = {});

/// Ends all its processes and waits until they are gone.
void close_sandbox(Sandbox& sandbox) noexcept;

/// Forks a child into new namespaces: CLONE_NEWPID and others.
pid_t fork_into(int namespaces);

}  // namespace cli::inline rehearse
