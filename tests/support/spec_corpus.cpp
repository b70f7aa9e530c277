#include "tests/support/spec_corpus.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>

#include "tests/support/repository.hpp"

namespace planner::test {
namespace {

const std::filesystem::path corpus = repository("tests/data/specs");

}  // namespace

std::vector<CorpusText> corpus_file(const std::string& name) {
  const std::string content = read_file(corpus / name);
  std::vector<CorpusText> texts;
  for (std::size_t at = content.find("=== "); at < content.size();) {
    const std::size_t title_end = content.find('\n', at);
    const std::size_t next = std::min(content.find("\n=== ", title_end), content.size() - 1);
    texts.push_back({content.substr(at + 4, title_end - at - 4), content.substr(title_end + 1, next - title_end)});
    at = next + 1;
  }
  return texts;
}

std::vector<CorpusText> corpus_specs() {
  std::vector<std::filesystem::path> paths;
  for (const auto& entry : std::filesystem::directory_iterator(corpus))
    if (entry.path().extension() == ".toml") paths.push_back(entry.path());
  std::sort(paths.begin(), paths.end());
  std::vector<CorpusText> texts;
  for (const auto& path : paths) texts.push_back({path.stem().string(), read_file(path)});
  return texts;
}

}  // namespace planner::test
