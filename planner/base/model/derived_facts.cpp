// Lists the fields that facts are derived from, and stores the facts.
#include "planner/base/model/derived_facts.hpp"

#include <cstdint>
#include <cstring>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/service.hpp"

namespace planner::model {

struct FieldHead {
  int number = 0;
  std::uint32_t size = 0;  // of the text

  bool operator==(const FieldHead&) const = default;
};

struct StoredFields {
  std::vector<FieldHead> heads;
  std::string texts;

  void add(int number, std::string_view text) {
    heads.push_back({number, static_cast<std::uint32_t>(text.size())});
    texts += text;
  }
};

namespace {

/// Passes the fields to `Sink` as numbers and texts, where each list begins with its size. It leaves out positions,
/// Value::written, and all that concerns placement and updates.
template <class Sink>
class SourceFields {
 public:
  explicit SourceFields(Sink& sink) : sink_(sink) {}

  void add_all(const Service& service) {
    sink_.add(service.placeholder ? 1 : 0, service.declared_name());
    sink_.add(service.healthcheck ? 1 : 0, service.stack);
    sink_.add(service.other_keys.get("env_file") != nullptr ? 1 : 0, {});
    add(service.image, service.entrypoint, service.command, service.env, service.working_dir, service.labels);
    add(service.volumes, service.configs, service.secrets, service.ports, service.mode, service.restart_condition());
    if (service.healthcheck) add(service.healthcheck->test);
  }

 private:
  void add(const auto&... fields) { (add_one(fields), ...); }

  void add_one(const Text& text) { sink_.add(2 * static_cast<int>(text.how()) + (text.withheld ? 1 : 0), *text); }
  void add_one(const Pair& pair) { add(pair.name, pair.value); }
  void add_one(const FileGrant& grant) { add(grant.source, grant.source_before_join, grant.target); }
  void add_one(const PortMapping& port) { sink_.add(*port.target, {}); }
  void add_one(const Mount& mount) {
    add(mount.type, mount.source, mount.source_before_join, mount.target);
    sink_.add(*mount.read_only ? 1 : 0, {});
  }
  template <class T>
  void add_one(const std::vector<T>& list) {
    sink_.add(static_cast<int>(list.size()), {});
    for (const T& each : list) add_one(each);
  }

  Sink& sink_;
};

/// Compares the fields that it is given with the stored ones.
class FieldComparison {
 public:
  explicit FieldComparison(const StoredFields& stored)
      : head_(stored.heads.data()), end_(head_ + stored.heads.size()), text_(stored.texts.data()) {}

  void add(int number, std::string_view text) {
    same_ = same_ && head_ != end_ && *head_++ == FieldHead{number, static_cast<std::uint32_t>(text.size())} &&
            (text.empty() || std::memcmp(text_, text.data(), text.size()) == 0);
    if (same_) text_ += text.size();
  }

  bool found_all_same() const { return same_ && head_ == end_; }

 private:
  const FieldHead *head_, *end_;
  const char* text_;
  bool same_ = true;
};

StoredFields source_fields_of(const Service& service) {
  StoredFields fields;
  SourceFields{fields}.add_all(service);
  fields.heads.shrink_to_fit();
  fields.texts.shrink_to_fit();
  return fields;
}

bool has_source_fields(const Service& service, const StoredFields& fields) {
  FieldComparison comparison(fields);
  SourceFields{comparison}.add_all(service);
  return comparison.found_all_same();
}

}  // namespace

struct DerivedFacts::Table {
  explicit Table(const Service& service) : source_fields(source_fields_of(service)) {}

  const StoredFields source_fields;
  std::recursive_mutex mutex;  // It guards `facts`. One derivation may ask for another.
  std::map<Derivation, std::shared_ptr<const void>> facts;
};

DerivedFacts::DerivedFacts(const DerivedFacts& other) : table_(other.shared_table()) {}

DerivedFacts& DerivedFacts::operator=(const DerivedFacts& other) {
  if (this != &other) table_ = other.shared_table();
  return *this;
}

DerivedFacts& DerivedFacts::operator=(DerivedFacts&& other) noexcept {
  table_ = std::move(other.table_);
  return *this;
}

std::shared_ptr<DerivedFacts::Table> DerivedFacts::shared_table() const {
  const std::scoped_lock lock(mutex_);
  return table_;
}

const void* DerivedFacts::find_or_derive(const Service& service, Derivation derivation) const {
  Table& table = [&]() -> Table& {
    const std::scoped_lock lock(mutex_);
    if (table_ == nullptr || !has_source_fields(service, table_->source_fields))
      table_ = std::make_shared<Table>(service);
    return *table_;
  }();
  const std::scoped_lock lock(table.mutex);
  std::shared_ptr<const void>& fact = table.facts[derivation];
  if (fact == nullptr) fact = derivation(service);
  return fact.get();
}

}  // namespace planner::model
