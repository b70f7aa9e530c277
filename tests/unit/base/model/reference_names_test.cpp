#include "planner/base/model/reference_names.hpp"

#include <doctest/doctest.h>

namespace planner::test::reference_names_test {

using planner::model::ReferenceNames;

namespace {

const ReferenceNames kNames({"eu", "eu.fsn1", "eu.nbg1", "us", "us.iad", "us.iad.az-1", "eu.fsn1.az-1",
                             "us.iad.eu-west-1a", "hetzner", "provider.ovh"},
                            {"fsn1-mgr-1", "fsn1-mgr-2", "db.example.com"});

}  // namespace

TEST_CASE("a reference may be the end of one id") {
  CHECK(kNames.full_name("fsn1") == "eu.fsn1");
  CHECK(kNames.full_name("ovh") == "provider.ovh");
  CHECK(kNames.full_name("iad.az-1") == "us.iad.az-1");
  CHECK(kNames.full_name("fsn1:worker") == "eu.fsn1:worker");
  CHECK(kNames.full_name("eu.fsn1:worker") == "eu.fsn1:worker");
  CHECK(kNames.full_name("hetzner") == "hetzner");
  for (const char* none : {"az-1", "az-1:worker", "1a", "com", "mgr-1", "sn1", "", ":worker", "fsn"}) {
    CAPTURE(none);
    CHECK(kNames.full_name(none).empty());
  }
}

TEST_CASE("what is no reference gets the name that was meant") {
  CHECK(kNames.hint("az-1") == "; did you mean eu.fsn1.az-1 or us.iad.az-1?");
  CHECK(kNames.hint("1a") == "; did you mean us.iad.eu-west-1a?");
  CHECK(kNames.hint("fsn1-mgr1") == "; did you mean fsn1-mgr-1?");
  CHECK(kNames.hint("fsn2") == "; did you mean eu.fsn1?");
  CHECK(kNames.hint("eu.fsn1:workers") == "; did you mean eu.fsn1:worker?");
  CHECK(kNames.hint("fsn1:wroker") == "; did you mean eu.fsn1:worker?");
  CHECK(kNames.hint("hezner") == "; did you mean hetzner?");
  CHECK(kNames.hint("elsewhere-entirely").empty());
  CHECK(kNames.hint("").empty());
}

}  // namespace planner::test::reference_names_test
