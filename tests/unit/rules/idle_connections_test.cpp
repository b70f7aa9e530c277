// These tests cover the hint on databases behind a virtual IP, and the settings that silence the hint.
#include <doctest/doctest.h>

#include "tests/support/given_stack.hpp"

namespace planner::test::idle_connections_test {
namespace {

using cli::test::GivenStack;
using cli::test::has;

const std::string kClient = "environment: {URL: 'postgresql://db:5432/orders'}";
const std::string kDatabase = "image: 'postgres:17'";

std::string advice_on(const std::string& client, const std::string& database) {
  const GivenStack stack("  api: {image: 'api:1', " + client + "}\n  db: {" + database + "}\n");
  return GivenStack::words({"lint", "--select", "idle-connections-behind-vip", "stack.yml"});
}

bool is_hinted(const std::string& client, const std::string& database) {
  return has(advice_on(client, database), "[idle-connections-behind-vip]");
}

TEST_CASE("a database that another service reaches by its name gets the hint, on request") {
  CHECK(is_hinted(kClient, kDatabase));
  CHECK(is_hinted("environment: {DB_HOST: db}", "image: 'mariadb:11'"));
  CHECK(is_hinted("depends_on: [db]", "image: 'mysql:8'"));
  CHECK_FALSE(is_hinted("environment: {MODE: fast}", kDatabase));
  CHECK_FALSE(is_hinted("environment: {URL: 'redis://db:6379'}", "image: 'redis:7'"));
  const GivenStack stack("  api: {image: 'api:1', " + kClient + "}\n  db: {" + kDatabase + "}\n");
  CHECK_FALSE(has(GivenStack::words({"lint", "--fail-on", "info", "stack.yml"}), "idle-connections"));
}

TEST_CASE("each fix silences the hint on idle connections") {
  for (const std::string fix :
       {"deploy: {endpoint_mode: dnsrr}", "command: 'postgres -c tcp_keepalives_idle=600'",
        "command: [postgres, -c, tcp_keepalives_idle=5min]", "sysctls: {net.ipv4.tcp_keepalive_time: 600}",
        "sysctls: [net.ipv4.tcp_keepalive_time=600]", "environment: {POSTGRESQL_TCP_KEEPALIVES_IDLE: 300}"})
    CHECK_MESSAGE(!is_hinted(kClient, kDatabase + ", " + fix), fix);
  for (const std::string& client :
       cli::test::Names{"environment: {URL: 'postgresql://tasks.db:5432/orders'}", "environment: {DB_HOST: tasks.db}",
                        "environment: {URL: 'postgresql://db/orders?keepalives=1&keepalives_idle=60'}",
                        "environment: {DB_HOST: db, SPRING_DATASOURCE_HIKARI_KEEPALIVE_TIME: 300000}",
                        kClient + ", sysctls: {net.ipv4.tcp_keepalive_time: 600}"})
    CHECK_MESSAGE(!is_hinted(client, kDatabase), client);
}

TEST_CASE("a keepalive that begins too late is not a fix") {
  for (const std::string late :
       {"command: 'postgres -c tcp_keepalives_idle=0'", "sysctls: [net.ipv4.tcp_keepalive_time=900]",
        "sysctls: [net.ipv4.tcp_keepalive_intvl=30]"})
    CHECK_MESSAGE(is_hinted(kClient, kDatabase + ", " + late), late);
  CHECK(is_hinted("environment: {URL: 'jdbc:postgresql://db/orders?tcpKeepAlive=true'}", kDatabase));
}

TEST_CASE("dnsrr is not advised for a database on the routing mesh") {
  CHECK(has(advice_on(kClient, kDatabase), "dnsrr"));
  CHECK_FALSE(has(advice_on(kClient, kDatabase + ", ports: ['5432:5432']"), "dnsrr"));
}

}  // namespace
}  // namespace planner::test::idle_connections_test
