// The connection to an engine, which is a shell script here.
#include "cli/docker/engine.hpp"

#include <doctest/doctest.h>

#include "cli/docker/dial.hpp"
#include "tests/support/scripted_engine.hpp"

namespace cli::test::engine_test {
namespace {

using docker_api::Engine;
using Requests = std::vector<HttpRequest>;

/// Returns what the user is told if the client prints this and fails.
std::string told_after(const std::string& error) {
  const ScriptedEngine script("", "printf '" + error + "' >&2; exit 1");
  Engine engine("");
  CHECK(engine.ask({"/nodes"}).refused);
  try {
    return engine.api_version();
  } catch (const Error& thrown) {
    CHECK(thrown.exit_code == ExitCode::machine);
    return thrown.what();
  }
}

}  // namespace

TEST_CASE("requests have the engine's version, and share a connection that outlasts errors") {
  const ScriptedEngine script(R"(/a) reply '{"message":"no \"a\""}' 404;; /b) reply two;;)");
  Engine engine("");
  CHECK(engine.api_version() == "1.44");
  const std::vector<HttpReply> replies = engine.ask(Requests{{"/a"}, {"/b"}});
  REQUIRE(replies.size() == 2);
  CHECK(replies[0].status == 404);
  CHECK(message_of(replies[0]) == "no \"a\"");
  CHECK(replies[1].body == "two");
  CHECK(engine.ask({"/c", "DELETE"}).ok());
  CHECK(script.noted("requests") == "GET /_ping\nGET /v1.44/a\nGET /v1.44/b\nDELETE /v1.44/c\n");
  CHECK(script.noted("connections") == "system dial-stdio\n");
}

TEST_CASE("a reply is read in whatever pieces it arrives") {
  const std::string sent =
      "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\none\r\n4\r\n two\r\n0\r\n\r\n"
      "HTTP/1.1 204 No Content\r\n\r\n";
  for (std::size_t size = 1; size <= sent.size(); ++size) {
    std::string bytes, seen;
    std::optional<ReplyReader> reader(HttpRequest{});
    for (std::size_t at = 0; at < sent.size(); at += size) {
      bytes += sent.substr(at, size);
      while (const std::optional<HttpReply> reply = reader->read(bytes)) {
        REQUIRE(reply->ok());
        seen += std::to_string(reply->status) + ": " + reply->body + ";";
        reader.emplace(HttpRequest{});
      }
    }
    CHECK(seen == "200: one two;204: ;");
  }
}

TEST_CASE("the status of a careless server is enough for a probe") {
  std::string bytes = "HTTP/1.0 200\n";
  CHECK(ReplyReader({.path = "/", .status_only = true}).read(bytes).value().status == 200);
}

TEST_CASE("large requests and replies do not wait for each other") {
  // This engine answers before it reads the body, so both pipes are full at once.
  const ScriptedEngine script(R"(/large)
    printf 'HTTP/1.1 200 OK\r\nContent-Length: 9000000\r\n\r\n'; head -c 9000000 /dev/zero
    read -r body; echo "${#body} $length" >>"$folder/bodies";;)");
  const HttpRequest request{"/large", "POST", std::string(200'000, 'x') + "\n"};
  for (const HttpReply& reply : Engine("").ask(Requests{request, request, {"/last"}}))
    CHECK((reply.body.size() == 9'000'000 || reply.body == "[]"));
  CHECK(script.noted("bodies") == "200000 200001\n200000 200001\n");
}

TEST_CASE("after a lost connection, only GET is repeated, and only once") {
  const ScriptedEngine script(R"(/dies) exit;; /once) mkdir "$folder/died" 2>/dev/null && exit; reply again;;)");
  Engine engine("");
  const std::vector<HttpReply> replies =
      engine.ask(Requests{{"/a"}, {"/dies", "POST", std::string(1'000'000, 'x')}, {"/b"}});
  CHECK(replies.at(0).ok());
  CHECK(replies.at(1).status == 0);
  CHECK_FALSE(replies.at(1).refused);
  CHECK(message_of(replies.at(2)) == "the connection was closed without an answer");
  CHECK(engine.ask({"/once"}).body == "again");
  CHECK(engine.ask({"/dies"}).status == 0);
  CHECK(script.noted("requests") ==
        "GET /_ping\nGET /v1.44/a\nPOST /v1.44/dies\n"
        "GET /_ping\nGET /v1.44/once\n"
        "GET /_ping\nGET /v1.44/once\nGET /v1.44/dies\n"
        "GET /_ping\nGET /v1.44/dies\n");
}

TEST_CASE("a silent engine times out, and the next call connects again") {
  const ScriptedEngine script("/silent) exec sleep 1000;;");
  Engine engine("");
  const HttpReply reply = engine.ask({.path = "/silent", .limit = 0.1});
  CHECK(reply.timed_out);
  CHECK_THROWS_WITH(engine.refuse(reply), doctest::Contains("no answer within 0.1 seconds"));
  CHECK(engine.ask({"/nodes"}).ok());
}

TEST_CASE("garbage and half a reply are no answer") {
  const ScriptedEngine script(R"(/garbage) printf 'Welcome to this host\r\n\r\n';;
    /half) printf 'HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n[]'; exit;;)");
  Engine engine("");
  CHECK(engine.ask({"/garbage"}).failure == "the answer is not HTTP");
  CHECK(engine.ask({"/half"}).failure == "the connection was closed in the middle of the answer");
  CHECK(engine.ask({"/nodes"}).ok());
}

TEST_CASE("a server without a version of the API is no engine") {
  const ScriptedEngine script(R"(/_ping) printf 'HTTP/1.0 403 Forbidden\r\n\r\nnot for you\n'; exit;;)");
  CHECK_THROWS_WITH(Engine("").api_version(), doctest::Contains("403 and without a version of the API: not for you"));
}

TEST_CASE("the reason for a missing connection reaches the user") {
  CHECK(told_after("dial unix /x.sock: connect: no such file or directory").starts_with("no Docker Engine answers"));
  CHECK(told_after("dial unix /x.sock: connect: permission denied").starts_with("this user has no access"));
  CHECK(told_after("A banner\\r\\nme@far: Permission denied (publickey).\\r\\n") ==
        "cannot connect to the Docker Engine: A banner me@far: Permission denied (publickey).");
}

TEST_CASE("ssh logs in once, whether DOCKER_HOST or a context names it") {
  const ScriptedEngine script("");
  script.add_program("ssh", R"(echo "$*" >>"$folder/logins"; printf 'HTTP/1.1 200 OK\r\nApi-Version: 1.50\r\n\r\n')");
  script.add_program("docker", R"(case $* in '--context far context inspect '*) echo ssh://far ;; *) exit 1 ;; esac)");
  const SetVariable host("DOCKER_HOST", "ssh://me@near.example:2222"), context("DOCKER_CONTEXT", nullptr);
  CHECK(Engine("").api_version() == "1.50");
  CHECK(Engine("far").api_version() == "1.50");
  CHECK(script.noted("logins") ==
        "-l me -p 2222 -T -- near.example docker system dial-stdio\n-T -- far docker system dial-stdio\n");
}

TEST_CASE("other forms of a host are left to the client") {
  for (const char* host : {"", "unix:///x.sock", "tcp://far:2376", "ssh://", "ssh://far/run/x.sock", "ssh://[::1]:22",
                           "ssh://me:password@far", "ssh://a%40b@far", "ssh://far:", "ssh://far?x"})
    CHECK_MESSAGE(!ssh_arguments(host), host);
}

TEST_CASE("a filter is escaped for a query") {
  CHECK(url_encoded(R"({"a b":"é+&"})") == "%7B%22a%20b%22%3A%22%C3%A9%2B%26%22%7D");
  CHECK(url_decoded("a+%c3%A9%2B%zz%4") == "a é+%zz%4");
  CHECK(url_decoded("%41") == "A");
}

}  // namespace cli::test::engine_test
