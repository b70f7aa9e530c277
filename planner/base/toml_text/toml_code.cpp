// The single compiled copy of toml++ in this program (TOML_HEADER_ONLY is 0 everywhere), with workarounds for its bugs.
//
// An assertion fails on `[=`, which the code after it would refuse correctly.
#define TOML_ASSERT(expr) static_cast<void>(0)
#define TOML_IMPLEMENTATION
// TOML 1.1 lets an inline table have several lines, comments and a last comma.
#define TOML_ENABLE_UNRELEASED_FEATURES 1

// Two workarounds need private headers, so the build asks for them only up to toml++ 3.4.0, which renamed those
// headers. The tests in tests/unit/base/toml_text run with every release.
//
// is_non_ascii_horizontal_whitespace marks U+00A1 to U+0499 as unreachable, though they do occur, for example "ü". A
// multi-line string with a backslash at the end of a line and such a letter after it is valid TOML, but undefined
// behaviour there. The workaround returns false.
//
// For each key with dots the parser searches a list of all such tables from the front, which takes quadratic time. The
// table is nearly always one of the first or one of the last, so the overload of find searches from both ends.
#ifdef SWARMPLAN_PATCHED_TOML_MINOR
#if SWARMPLAN_PATCHED_TOML_MINOR == 3
#include <toml++/impl/forward_declarations.h>
#else
#include <toml++/impl/forward_declarations.hpp>
#endif

#include <vector>

TOML_IMPL_NAMESPACE_START {
  inline table** find(std::vector<table*>::iterator first, std::vector<table*>::iterator end, table* wanted) noexcept {
    for (; first < end; ++first) {
      if (*first == wanted) return &*first;
      if (*--end == wanted) return &*end;
    }
    return nullptr;
  }
}
TOML_IMPL_NAMESPACE_END;

#undef TOML_UNREACHABLE
#define TOML_UNREACHABLE \
  return {}
#if SWARMPLAN_PATCHED_TOML_MINOR == 3
#include <toml++/impl/unicode.h>
#else
#include <toml++/impl/unicode.hpp>
#endif
#undef TOML_UNREACHABLE
#define TOML_UNREACHABLE __builtin_unreachable()
#endif

#include <toml++/toml.h>
