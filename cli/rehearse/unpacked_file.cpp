#include "cli/rehearse/unpacked_file.hpp"

#include <fcntl.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <fstream>

#include "cli/console/error.hpp"
#include "cli/process/memory_limit.hpp"
#include "cli/process/process.hpp"

namespace cli {
inline namespace rehearse {
namespace {

/// Returns the name of the program that compressed the file, or an empty string for an uncompressed file.
std::string compressor_of(const std::string& path) {
  std::array<char, 6> bytes{};
  std::ifstream(path, std::ios::binary).read(bytes.data(), bytes.size());
  const std::string_view start(bytes.data(), bytes.size());
  if (start.starts_with("\x1f\x8b")) return "gzip";
  if (start.starts_with("BZh")) return "bzip2";
  if (start.starts_with("\3757zXZ")) return "xz";
  const bool is_skippable_frame = start.substr(1).starts_with("\x2a\x4d\x18");  // pzstd writes such a frame first.
  if (start.starts_with("\x28\xb5\x2f\xfd") || is_skippable_frame) return "zstd";
  return "";
}

[[noreturn]] void exec_unpacker(const std::string& program, int file, int pipe) {
  lift_memory_limit();
  dup2(file, STDIN_FILENO);
  dup2(pipe, STDOUT_FILENO);
  dup2(open("/dev/null", O_WRONLY | O_CLOEXEC), STDERR_FILENO);
  const std::array<const char*, 3> argv{program.c_str(), "-dc", nullptr};
  const std::array<char*, 1> environment{};
  execve(argv[0], const_cast<char* const*>(argv.data()), environment.data());
  _exit(kCannotStart);
}

}  // namespace

UnpackedFile::UnpackedFile(const std::string& path) {
  const std::string compressor = compressor_of(path);
  const std::string program = compressor.empty() ? "" : find_program("/usr/bin:/bin:/usr/local/bin", compressor);
  if (!compressor.empty() && program.empty())
    throw Error(ExitCode::machine, Message("{} is compressed, and the program {} cannot be found", path, compressor));
  source_ = open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (source_ < 0) throw Error(ExitCode::bad_input, Message("{} cannot be read", path));
  if (program.empty()) return;
  std::array<int, 2> ends{-1, -1};
  if (pipe2(ends.data(), O_CLOEXEC) == 0) unpacker_ = fork();
  if (unpacker_ == 0) exec_unpacker(program, source_, ends[1]);
  close(source_);
  close(ends[1]);
  source_ = ends[0];
  if (unpacker_ > 0) return;
  close(source_);
  throw Error(ExitCode::machine, Message("{} cannot be started", program));
}

UnpackedFile::~UnpackedFile() {
  close(source_);
  if (!is_compressed()) return;
  kill(unpacker_, SIGKILL);
  waitpid(unpacker_, nullptr, 0);
}

std::string UnpackedFile::read(std::size_t bytes) {
  std::string data(bytes, '\0');
  std::size_t filled = 0;
  while (filled < bytes) {
    const ssize_t got = ::read(source_, data.data() + filled, bytes - filled);
    if (got < 0 && errno == EINTR) continue;
    if (got <= 0) break;
    filled += static_cast<std::size_t>(got);
  }
  data.resize(filled);
  return data;
}

bool UnpackedFile::skip(std::uint64_t bytes) {
  constexpr std::uint64_t kChunk = 1 << 16;
  if (bytes == 0) return true;
  // A seek succeeds beyond the end too, so the last byte is read.
  if (!is_compressed()) return lseek(source_, static_cast<off_t>(bytes - 1), SEEK_CUR) >= 0 && !read(1).empty();
  while (bytes > 0) {
    const std::size_t got = read(std::min(bytes, kChunk)).size();
    if (got == 0) return false;
    bytes -= got;
  }
  return true;
}

}  // namespace rehearse
}  // namespace cli
