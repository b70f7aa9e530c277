// --apply reaches the machines through the shell functions of bootstrap.sh. A stand-in for ssh notes its arguments.
#include <doctest/doctest.h>

#include "tests/support/scripted_engine.hpp"
#include "tests/unit/cli/applying/model_machines.hpp"

namespace cli::swarm_model {
namespace {

/// The context's manager is a1. Any other use of ssh fails with an unknown host key.
class SshLab {
 public:
  SshLab()
      : engine_("/nodes) reply '" + nodes_json(swarm_) + "' ;;\n/info) reply '" + info_json(swarm_.node("a1")) +
                "' ;;\n") {
    engine_.add_program("logins", "");
    engine_.add_program("ssh", R"sh(
case $* in
  -V* | -G*) exit 1 ;;
  *' -T -- '*) exec docker system dial-stdio ;;
esac
echo "$*" >>"$folder/logins"
echo 'Host key verification failed.' >&2
exit 255
)sh");
  }

  test::Outcome run(const Words& options = {}) const {
    Words arguments{"maintain", "--apply", "--reboot"};
    arguments.insert(arguments.end(), options.begin(), options.end());
    return test::run(arguments);
  }
  bool has_logged_in_with(const std::string& words) const {
    return engine_.noted("logins").find(words) != std::string::npos;
  }

  test::TemporaryFolder folder;

 private:
  Swarm swarm_{nodes("a1* b1* c1*"), {}};
  test::ScriptedEngine engine_;
  test::WorkingFolder working_{folder.path};
  test::SetVariable host_{"DOCKER_HOST", "ssh://admin@10.1.0.1"}, context_{"DOCKER_CONTEXT", nullptr};
  test::SetVariable program_{"SWARMPLAN_ON", nullptr};
};

}  // namespace

TEST_CASE("the user for ssh comes from the options, or else the spec, or else DOCKER_HOST") {
  const SshLab lab;
  const test::Outcome first = lab.run();
  CHECK(first.code == 1);
  CHECK_MESSAGE(first.err.find("--trust-new-hosts accepts their host keys") != std::string::npos, first.err);
  CHECK(lab.has_logged_in_with("-l admin "));
  CHECK(lab.has_logged_in_with("-- 10.1.1.1 'docker' 'info'"));

  lab.folder.write("cluster.toml", spec_of(nodes("a1* b1* c1*"), "[network]\nssh_user = \"planned\"\n"));
  lab.run();
  CHECK(lab.has_logged_in_with("-l planned "));

  lab.folder.write("hosts.txt", "b1 192.0.2.7\n");
  lab.run({"--user", "given", "--addresses", "hosts.txt", "--trust-new-hosts"});
  CHECK(lab.has_logged_in_with("-o StrictHostKeyChecking=accept-new -l given "));
  CHECK(lab.has_logged_in_with("-- 192.0.2.7 "));
}

TEST_CASE("wrong addresses and an old bash stop --apply before any login") {
  const SshLab lab;
  lab.folder.write("hosts.txt", "b1 192.0.2.777\n");
  const test::Outcome wrong = lab.run({"--addresses", "hosts.txt"});
  CHECK(wrong.code == 2);
  CHECK_MESSAGE(wrong.err.find("192.0.2.777 is not the address of a machine") != std::string::npos, wrong.err);

  const test::SetVariable start("BASH_ENV", lab.folder.write("old.sh", "BASH_VERSION=3.2.57\n").c_str());
  const test::Outcome old = lab.run();
  CHECK(old.code == 2);
  CHECK_MESSAGE(old.err.find("brew install bash") != std::string::npos, old.err);
  CHECK_FALSE(lab.has_logged_in_with("--"));
}

}  // namespace cli::swarm_model
