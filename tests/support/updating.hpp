#pragma once
// Rewriting golden files and generated pages is not a test run: `unit_tests --update`, called by `./dev update`, runs
// the tests that compare them and rewrites differences. It refuses if CI is set.

/// Returns whether this run rewrites files; false in every test run.
bool updating_goldens();
