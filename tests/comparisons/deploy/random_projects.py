"""Draws small projects whose variables come from every source, and edits them."""
import yaml
from deploy_runs import AT_DEPLOY, LAYOUT, read, write

TEXTS = ["one", "two words", "pa$word", "a#b", "é", "x=y", "{{ title }}", "a\\b", ""]
CHOICES = {"TAG": ["1.0", "1.1", "2"], "PORT": ["8080", "8081"], "BIND": ["0.0.0.0", "127.0.0.1"],
           "COUNT": ["1", "2", "4"], "DATA": ["./rows", "/srv/rows", "rows"],
           "DB_PASSWORD": ["first-secret", "second$secret"], "MODE": TEXTS, "EXTRA": TEXTS, "lower": TEXTS}
ALWAYS_SET = ("DB_PASSWORD", "MODE")
FORMS = ["${MODE}", "a $MODE b", "${EXTRA:-none}", "${EXTRA-none}", "${lower:-}", "$$MODE", "fixed", "",
         "${DB_PASSWORD:?set it}", "db://app:${DB_PASSWORD}@db/${TAG:-0}"]
COMPOSE_FORMS = ["${EXTRA:+yes}", "${EXTRA:-${MODE}}", "${EXTRA:-${lower:-${TAG:-0}}}/x", "$MODE-x",
                 "${lower+is ${MODE}}", "${EXTRA:-a$$b}", '${EXTRA:-{"a": 1}}', "${DB_PASSWORD:?must-be-set}"]
LINES = ["plain", "'pa$word'", '"two\\nlines"', "${MODE}/x", "${EXTRA:-none}", "${FIRST}!", "x # note", ""]


class Project:
    def __init__(self, chance):
        self.chance = chance
        self.names = list(CHOICES)
        self.at_deploy, self.as_written = chance.random() < 0.5, chance.random() < 0.25
        self.is_plain = chance.random() < 0.4  # Docker alone can read most such projects.
        self.folder = chance.choice(["", "app/"])
        self.files = [self.folder + name for name in ["compose.yml", "prod.yml"][:chance.randint(1, 2)]]
        self.env_files = sorted(chance.sample(["1-all.env", "2-stack.env", "3-option.env"], chance.randint(1, 3)))
        self.shell = {}
        for name in self.env_files:
            write(name, "# values\n")
        for name in self.names:
            for _ in range(chance.randint(name in ALWAYS_SET, 2)):
                self.set_in_file(name)
        if chance.random() < 0.3:
            self.set_in_shell(chance.choice(self.names))
        self.write_service_file(["FIRST", "ONE", "OWN", "TOKEN"])
        self.write_files()
        self.write_spec()

    def options(self):
        return ["--env-file", "3-option.env"] * ("3-option.env" in self.env_files)

    def set_in_file(self, name):
        file, value = self.chance.choice(self.env_files), self.chance.choice(CHOICES[name])
        helper = f"H{self.chance.randrange(10 ** 6)}"
        line = self.chance.choice([f"{name}='{value}'", f"export {name}={value.replace('$', '$$')}",
                                   f"{helper}='{value}'\n{name}=${{{helper}}}"])
        write(file, f"{read(file)}{line}\n")

    def set_in_shell(self, name):
        self.shell[name] = self.chance.choice(CHOICES[name])

    def write_service_file(self, names):
        self.service_names = names
        lines = [f"{name}={self.chance.choice(LINES[:3] if name == 'FIRST' else LINES)}\n" for name in names]
        write(self.folder + "web.env", "".join(lines) + "COUNT\n")

    def environment(self):
        forms = FORMS if self.as_written or self.is_plain else FORMS + COMPOSE_FORMS
        pairs = {name: self.chance.choice(forms) for name in self.chance.sample(["ONE", "TWO", "API_KEY", "lower"], 2)}
        pairs[self.chance.choice(self.names)] = None
        if self.chance.random() < 0.5:
            return pairs
        return [name if value is None else f"{name}={value}" for name, value in pairs.items()]

    def service(self, name):
        pick = self.chance.choice
        ports = ["${PORT:-80}:80", "${BIND:-0.0.0.0}:${PORT:-80}:80", {"target": 80, "published": "${PORT:-80}"}]
        keys = {"environment": self.environment(),
                "command": pick([["run", pick(FORMS)], "run --tag ${TAG:-0} '${MODE}'"]),
                "ports": [pick(ports) if name == "web" else "9000:${PORT:-90}"],
                "volumes": [pick(["${DATA:-./rows}:/var/log/rows", "${DATA:-rows}:/data:ro", "./logs:/logs"])],
                "deploy": {"replicas": pick([2, "${COUNT:-3}"])},
                "env_file": [] if self.is_plain else ["web.env"]}
        kept = {key: value for key, value in keys.items() if self.chance.random() < 0.7}
        return {"image": name + pick([":${TAG:-latest}", ":${TAG-1}-slim", ":7"]), **kept}

    def write_files(self):
        services = {name: self.service(name) for name in ("web", "api")}
        top = {"services": services, "volumes": {"rows": {}}}
        if not self.as_written and self.chance.random() < 0.5:
            self.move_into_other_files(top)
        write(self.files[0], yaml.safe_dump(top))
        for name in self.files[1:]:
            override = {key: value for key, value in self.service("web").items() if key != "ports"}
            write(name, yaml.safe_dump({"services": {"web": override}}))

    def move_into_other_files(self, top):
        """The service web extends one in another folder, and an included project with its own .env has api."""
        base = {key: value for key, value in self.service("web").items() if key != "ports"}
        write(self.folder + "common/base.yml", yaml.safe_dump({"services": {"base": base}}))
        top["services"]["web"]["extends"] = {"file": "common/base.yml", "service": "base"}
        write(self.folder + "api/compose.yml", yaml.safe_dump({"services": {"api": top["services"].pop("api")}}))
        top["include"] = ["api/compose.yml"]
        names = self.chance.sample(["TAG", "COUNT", "EXTRA", "lower"], 2)
        write(self.folder + "api/.env", "".join(f"{name}='{self.chance.choice(CHOICES[name])}'\n" for name in names))
        for folder in "common", "api":
            write(f"{self.folder}{folder}/web.env", f"FOLDER={folder}\nOWN=${{MODE}}/x\n")

    def write_spec(self):
        spec = LAYOUT + "[stack]\n" + AT_DEPLOY * self.at_deploy
        spec += 'env_file = "1-all.env"\n' * ("1-all.env" in self.env_files)
        if self.as_written or "2-stack.env" in self.env_files:
            spec += "[stacks.shop]\n" + 'env_file = "2-stack.env"\n' * ("2-stack.env" in self.env_files)
        write("cluster.toml", f"{spec}{'files' if self.as_written else 'compose'} = {self.files}\n")

    def edit(self):
        kind = self.chance.choice(["env file", "env file", "shell", "shell", "service's value", "service's names",
                                   "compose file", "comment"])
        name = self.chance.choice(self.names)
        if kind == "env file":
            self.set_in_file(name)
        elif kind == "shell":
            self.set_in_shell(name)
        elif kind == "service's value":
            self.write_service_file(self.service_names)
        elif kind == "service's names":
            self.write_service_file(["FIRST", *self.chance.sample(["ONE", "OWN", "TOKEN", "NEW"], 2)])
        elif kind == "compose file":
            self.write_files()
        else:
            for file in [*self.files, *self.env_files, "cluster.toml"]:
                text = "# a note\n\n" + read(file).replace("services:", "services:  # it's \"all\"")
                write(file, text.replace("\r", "").replace("\n", "\r\n"))
