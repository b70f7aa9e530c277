#pragma once
// Keeps what is derived from the program of a service, such as its product or its flags. Hundreds of checks ask for
// these facts, and each derivation may search a script of many pages.
//
// The facts are stored with the fields that they were derived from, and each question compares those with the service.
// So any code may copy or edit a Service: a copy shares the facts, and an edited service derives its own.
#include <memory>
#include <mutex>

namespace planner::model {

struct Service;

class DerivedFacts {
 public:
  DerivedFacts() = default;
  DerivedFacts(const DerivedFacts& other);
  DerivedFacts(DerivedFacts&& other) noexcept : table_(std::move(other.table_)) {}
  DerivedFacts& operator=(const DerivedFacts& other);
  DerivedFacts& operator=(DerivedFacts&& other) noexcept;
  ~DerivedFacts() = default;

  /// Returns `Derive(service)`, and calls it only the first time. `service` must be the owner of this object. Several
  /// threads may ask at once. The result is valid until the service is edited or destroyed.
  ///
  /// `Derive` may read only the fields that derived_facts.cpp lists, and its result must not point into the service.
  template <auto Derive>
  const auto& of(const Service& service) const {
    using Fact = decltype(Derive(service));
    constexpr Derivation kDerivation = [](const Service& from) -> std::shared_ptr<const void> {
      return std::make_shared<const Fact>(Derive(from));
    };
    return *static_cast<const Fact*>(find_or_derive(service, kDerivation));
  }

 private:
  using Derivation = std::shared_ptr<const void> (*)(const Service&);
  struct Table;

  const void* find_or_derive(const Service& service, Derivation derivation) const;
  std::shared_ptr<Table> shared_table() const;

  mutable std::mutex mutex_;  // It guards the pointer.
  mutable std::shared_ptr<Table> table_;
};

}  // namespace planner::model
