// What counts as a password, and what does not. comparisons/deploy/planted_passwords.py tests the commands.
#include "planner/base/docker/passwords.hpp"

#include <doctest/doctest.h>

#include <random>
#include <string>
#include <vector>

namespace planner::test::passwords_test {
namespace {

using Words = std::vector<std::string>;

/// Returns the text with angle quotes around each password.
std::string bracketed(std::string text) {
  const std::vector<docker::Password> found = docker::passwords_in_file(text);
  for (auto each = found.rbegin(); each != found.rend(); ++each)
    text.insert(each->at + each->size, "»").insert(each->at, "«");
  return text;
}

void check_marks(const Words& texts) {
  for (const std::string& expected : texts) {
    std::string text = expected;
    for (const std::string mark : {"«", "»"})
      while (text.find(mark) != std::string::npos) text.erase(text.find(mark), mark.size());
    CHECK(bracketed(text) == expected);
  }
}

TEST_CASE("a name announces a password in any spelling, and with a version") {
  for (const char* name : {"DB_PASSWORD", "db.password", "clientSecret", "_APP_OPENSSL_KEY_V1", "ENCRYPTION_KEY_2",
                           "NONCE_SALT", "API_TOKEN_OLD", "PASSWORD2", "STRIPE_KEY", "RABBITMQ_ERLANG_COOKIE"})
    CHECK_MESSAGE(docker::holds_password(name, "word"), name);
  for (const char* name : {"DB_PASSWORD_FILE", "PROXY_PASS", "VAPID_PUBLIC_KEY", "CACHE_KEY", "AWS_ACCESS_KEY_ID",
                           "PASSWORD_ENCRYPTION", "traefik.http.routers.secret.rule", "CACHE_BYPASS", "V1", ""})
    CHECK_MESSAGE(!docker::holds_password(name, "word1234"), name);
  CHECK(docker::holds_password("PASSWORD_ADMIN", "word1234"));
  CHECK_FALSE(docker::holds_password("TOKEN_LIFETIME", "86400"));
}

TEST_CASE("a variable, a path or a switch is no password") {
  for (const char* value : {"", "${P}", "${P:?set it}", "${P:-}", "$DB_PW", "$$DB_PW", "$$(cat /run/secrets/p)",
                            "{{.Task.ID}}", "/run/secrets/p", "yes", "Bearer ${TOKEN}", "***masked***"})
    CHECK_MESSAGE(!docker::holds_password("PASSWORD", value), value);
  for (const char* value : {"${P:-word}", "pa$word", "$ecret", "/Qm9hcmQ+a2V5=", "123456"})
    CHECK_MESSAGE(docker::holds_password("PASSWORD", value), value);
}

TEST_CASE("only the password is masked, so that the other arguments can be read") {
  check_marks({"redis-server --requirepass «a;b» --appendonly yes", "url: postgres://app:«p@ss»@db:5432/app",
               "test: [CMD, redis-cli, -h, cache, -a, «word», ping]", "run: mysql -uroot -p«word» -h db",
               "o: addr=nas,password=«a,b»,vers=3.0", "run: curl -u admin:«word» http://web/",
               "URL: db://${USER:-app}:${PW:-«word»}@db", "a: &pw «word»\nb:\n  PASSWORD: «*pw»\n",
               "TOKEN: «word1234»\nrun: login «word1234»\n", "DB_PASSWORD: «word» # a comment"});
  CHECK(docker::masked_arguments(Words{"sh", "-c", "PGPASSWORD=a psql -h db", "", "--token", "a b", "--port"}) ==
        Words{"sh", "-c", "PGPASSWORD=***masked*** psql -h db", "", "--token", "***masked***", "--port"});
}

TEST_CASE("names of secrets, hosts and images are no passwords") {
  check_marks({"secrets:\n  db_password:\n    file: ./a\n  api_token: {external: true}\n", "image: team/secret:1.2",
               R"(secrets: ["db_password", "other"])", "secrets:\n  - db_password\n  - other\n", "user: 1000:1000",
               "run: mongod --auth --port 27017", "run: psql --no-password shop", "run: mysql -p -h db",
               "run: mysql -V && mkdir -pv /a", "run: echo $1$2", "url: http://web:80/a@b", "X_AUTH: login:3000",
               "proxy_pass http://api;", "tls-key: !override {external: true}", "key = base64.b64encode(name)",
               "run: ping host; set -e -o pipefail -u x", "failed to fetch the token: access denied"});
}

TEST_CASE("a mask matches any text") {
  CHECK(docker::matches_masked("a ***masked*** b ***masked***", "a one b two"));
  CHECK_FALSE(docker::matches_masked("a ***masked*** b", "a one c"));
  CHECK_FALSE(docker::matches_masked("ab***masked***bc", "abc"));
}

TEST_CASE("in any text, the passwords are sorted and lie inside it") {
  const Words pieces{"password", "--token", "-p", "mysql", "curl", "-u",  "mongo", "=",  ":",      ": ",    " ",
                     "\n",       "\"",      "'",  "\\",    "${",   "}",   ":-",    "- ", "://",    "@",     "x",
                     "|",        "*",       "&",  ",",     "<",    ">",   "(",     "$",  "$6$",    "@tcp(", "Bearer ",
                     "\r",       "#",       "on", "alias", "set",  "key", "]",     "X-", {"\0", 1}};
  std::mt19937 random(1);
  for (int round = 0; round < 5000; ++round) {
    Words words(1 + random() % 12);
    std::string text;
    for (std::string& word : words) text += word = pieces[random() % pieces.size()];
    std::size_t end = 0;
    for (const docker::Password& each : docker::passwords_in_file(text)) {
      REQUIRE_MESSAGE((each.at >= end && each.at <= text.size() && each.size <= text.size() - each.at), text);
      end = each.at + each.size;
    }
    REQUIRE(docker::masked_arguments(words).size() == words.size());
  }
}

}  // namespace
}  // namespace planner::test::passwords_test
