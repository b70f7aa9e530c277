#pragma once
// This code reads a file sequentially, and decompresses it with the program gzip, bzip2, xz or zstd if necessary. It is
// used to read the archives of `docker save`.
#include <sys/types.h>

#include <cstdint>
#include <string>

namespace cli {
inline namespace rehearse {

class UnpackedFile {
 public:
  /// Throws Error if the file cannot be opened, or if the program that unpacks it is missing.
  explicit UnpackedFile(const std::string& path);
  ~UnpackedFile();
  UnpackedFile(const UnpackedFile&) = delete;
  UnpackedFile& operator=(const UnpackedFile&) = delete;

  bool is_compressed() const { return unpacker_ > 0; }

  /// Returns the next `bytes` decompressed bytes. Returns fewer only at the end of the file or at damaged compressed
  /// data.
  std::string read(std::size_t bytes);

  /// Skips `bytes` bytes, and returns false if fewer were left. In an uncompressed file it seeks instead of reading.
  bool skip(std::uint64_t bytes);

 private:
  /// The descriptor refers to the file itself, or to a pipe from the decompressing process.
  int source_ = -1;
  pid_t unpacker_ = -1;
};

}  // namespace rehearse
}  // namespace cli
