"""Lists routes with a mistake, each with the fix that `lint` prints, and routes that only look wrong."""
from dataclasses import dataclass, field

V2, V30, V37 = "2.11.2", "3.0.0", "3.7.1"
V3, ALL = (V30, V37), (V2, V30, V37)

# In a label, PORT is the port of the tasks. A label that begins with a dot is below traefik.http.
ENABLE = "traefik.enable=true"
RULE = ".routers.web.rule=Host(`shop.example`)"
PORT = ".services.web.loadbalancer.server.port=PORT"
ZIP = ".middlewares.zip.compress=true"
SOUND = [ENABLE, RULE, PORT]


@dataclass
class Case:
    name: str
    releases: tuple[str, ...]
    labels: list[str]  # The labels belong to the service web.
    rule: str = ""  # This lint rule reports the mistake. It is empty if the route works.
    says: str = ""  # The printed fix must contain this text.
    # The pair (old, new) applies the fix to the labels and flags. With None, the printed routing rule is used.
    fix: tuple[str, str] | None = None
    other: list[str] = field(default_factory=list)  # These labels belong to a second service.
    flags: list[str] = field(default_factory=list)
    request: str = "shop.example/api/7?page=2"
    entry_point: str = "web"
    on_containers: bool = False


def with_rule(releases: tuple[str, ...], rule: str, request: str = Case.request) -> Case:
    return Case(rule, releases, [ENABLE, f".routers.web.rule={rule}", PORT], "proxy-rule-refused", request=request)


def sound_rule(releases: tuple[str, ...], rule: str) -> Case:
    return Case(rule, releases, [ENABLE, f".routers.web.rule={rule}", PORT])


def with_middleware(name: str) -> list[str]:
    return [*SOUND, f".routers.web.middlewares={name}"]


TWO_NAMES = ".routers.web.rule=Host(`www.shop.example`, `shop.example`)"
TCP = [ENABLE, "traefik.tcp.services.web.loadbalancer.server.port=PORT", "traefik.tcp.routers.web.entrypoints=side"]

RULES = [
    with_rule(V3, "Host(`www.shop.example`, `shop.example`)"),
    with_rule(V3, "Host(`shop.example`) && PathPrefix(`/docs`,`/api`)"),
    with_rule(V3, "Path(`/docs`, `/api/7`) && Method(`GET`, `POST`)"),
    with_rule(V3, "HostHeader(`shop.example`)"),
    with_rule(V3, "Headers(`X-Team`, `blue`)"),
    with_rule(V3, "HeadersRegexp(`X-Team`, `bl.+`)"),
    with_rule(V3, "HostRegexp(`{name:[a-z]{2,8}}.example`)"),
    with_rule(V3, "HostRegexp(`{host:.+}`)"),
    with_rule(ALL, "HostRegexp(`*.example`)"),
    with_rule(V3, "Path(`/api/{id:[0-9]+}`)"),
    with_rule(V3, "PathPrefix(`/{part}/7`)"),
    with_rule(V3, "Query(`page=2`)"),
    with_rule(V3, "ClientIP(`192.0.2.0/24`, `127.0.0.0/8`)"),
    with_rule((V2,), "Header(`X-Team`, `blue`)"),
    with_rule((V2, V30), "Host(`*.shop.example`)", "www.shop.example/"),
    with_rule(ALL, "Host(`{any:.+}`)"),
    with_rule(ALL, "Host('shop.example')"),
    with_rule(ALL, "Host(shop.example)"),
    with_rule(ALL, "Host(\\`shop.example\\`)"),
    with_rule(ALL, '"Host(`shop.example`)"'),
    with_rule(ALL, "Host(`www.shop.example,shop.example`)"),
    with_rule(ALL, "Host(`https://shop.example`)"),
    with_rule(ALL, "Host(`shop.example:8080`)", "shop.example:8080/"),
    with_rule(ALL, "Host(`shop.example`) && PathPrefix(`api`)"),
    with_rule(ALL, "pathPrefix(`/api`)"),
    *(Case(rule, releases, [ENABLE, f".routers.web.rule={rule}", PORT], "proxy-rule-refused",
           "Host(`shop.example`) && PathPrefix(`/api`)", (rule, "Host(`shop.example`) && PathPrefix(`/api`)"))
      for releases, rule in [(ALL, "Host:shop.example"), (ALL, "Host(`shop.example`) && PathPrefix(`/api`))"),
                             (ALL, "Host(`shop.example`) & PathPrefix(`/api`)"), (ALL, "PathPrefixStrip(`/api`)"),
                             ((V2,), "PathRegexp(`^/api`)"), ((V2,), "HostRegexp(`.+`)")]),
    Case("a name without TLS", ALL, [*TCP, "traefik.tcp.routers.web.rule=HostSNI(`shop.example`)"],
         "proxy-rule-refused", "HostSNI(`*`)", ("`shop.example`", "`*`"), entry_point="side"),
    Case("two addresses of TCP", V3, [*TCP, "traefik.tcp.routers.web.rule=ClientIP(`192.0.2.1`, `127.0.0.1`)"],
         "proxy-rule-refused", entry_point="side"),
    Case("two names", (V2,), [ENABLE, TWO_NAMES, PORT]),
    Case("the old syntax for a router", V3, [ENABLE, TWO_NAMES, PORT, ".routers.web.ruleSyntax=v2"]),
    Case("the old syntax for all", V3, [ENABLE, TWO_NAMES, PORT], flags=["--core.defaultRuleSyntax=v2"]),
    sound_rule(ALL, 'host("shop.example") && !(Pathprefix(`/admin`) || METHOD(`POST`))'),
    sound_rule(V3, "HostRegexp(`^[a-z]{4}\\.example$$`) && Query(`page`, `2`)"),
    sound_rule((V37,), "Host(`*.example`)"),
]

UNRESOLVED = "proxy-name-unresolved"
UNLIKE = ".services.web.loadbalancer.passHostHeader=false"
NAMES = [
    Case("@docker", V3, [*with_middleware("zip@docker"), ZIP], UNRESOLVED, "zip@swarm", ("@docker", "@swarm")),
    Case("@swarm", (V2,), [*with_middleware("zip@swarm"), ZIP], UNRESOLVED, "zip@docker", ("@swarm", "@docker")),
    Case("@file", ALL, with_middleware("zip@file"), UNRESOLVED, "define zip in labels", ("zip@file", f"zip\n{ZIP}")),
    Case("no such middleware", ALL, [*with_middleware("gzip"), ZIP], UNRESOLVED, "correct the name", ("gzip", "zip")),
    Case("another case", ALL, [*with_middleware("Zip"), ZIP], UNRESOLVED, "correct the name", ("Zip", "zip")),
    Case("a chain", V3, [*with_middleware("all"), ZIP, ".middlewares.all.chain.middlewares=zip@docker"], UNRESOLVED,
         "zip@swarm", ("@docker", "@swarm")),
    Case("a middleware beside no port", ALL, with_middleware("zip"), UNRESOLVED, "server.port=PORT",
         (ZIP, f"{ZIP}\n.services.other.loadbalancer.server.port=PORT"), other=[ENABLE, ZIP]),
    Case("two middlewares of one name", ALL, [*with_middleware("to"), ".middlewares.to.addprefix.prefix=/a"],
         UNRESOLVED, "another name", ("to.addprefix.prefix=/b", "own.addprefix.prefix=/b"),
         other=[ENABLE, ".middlewares.to.addprefix.prefix=/b", ".services.other.loadbalancer.server.port=PORT"]),
    Case("an option of one middleware", ALL, [*with_middleware("zip"), ZIP], UNRESOLVED, "another name",
         ("zip.compress.ex", "own.compress.ex"),
         other=[ENABLE, ".middlewares.zip.compress.excludedContentTypes=text/css",
                ".services.other.loadbalancer.server.port=PORT"]),
    Case("two services of one name", ALL, SOUND, UNRESOLVED, "another name",
         (f"{PORT}\n{UNLIKE}", f"{PORT}\n{UNLIKE}".replace(".web.", ".own.")), other=[ENABLE, PORT, UNLIKE]),
    Case("a default of one service", ALL, SOUND, other=[ENABLE, PORT, UNLIKE.replace("false", "true")]),
    Case("@internal", ALL, [*with_middleware("zip@internal"), ZIP], UNRESOLVED, "remove @internal", ("@internal", "")),
    Case("a middleware of an entry point", V3, [*SOUND, ZIP], UNRESOLVED, "zip@swarm", ("@docker", "@swarm"),
         flags=["--entrypoints.side.http.middlewares=zip@docker"], entry_point="side"),
    Case("no such service", ALL, [*SOUND, ".routers.web.service=shop_web"], UNRESOLVED, "write web",
         ("shop_web", "web")),
    Case("two services", ALL, [*SOUND, ".services.admin.loadbalancer.server.port=PORT"], UNRESOLVED,
         "traefik.http.routers.web.service", (RULE, f"{RULE}\n.routers.web.service=web")),
    Case("two routers of one name", ALL, SOUND, "proxy-router-defined-twice", "no other service",
         ("web.rule=Host(`b", "other.rule=Host(`b"),
         other=[ENABLE, ".routers.web.rule=Host(`blog.example`)", ".services.other.loadbalancer.server.port=PORT"]),
    Case("no such entry point", ALL, [*SOUND, ".routers.web.entrypoints=plain"], "proxy-entry-point-unknown",
         "same name", ("plain", "web")),
    Case("one router of two services", ALL, SOUND, other=SOUND),
    Case("a middleware of another service", ALL, with_middleware("zip"),
         other=[ENABLE, ZIP, ".services.other.loadbalancer.server.port=PORT"]),
    Case("deprecated options", ALL, [*with_middleware("near,safe"), ".middlewares.safe.headers.sslRedirect=false",
                                     ".middlewares.safe.headers.featurePolicy=camera 'none'",
                                     ".middlewares.near.ipWhiteList.sourceRange=127.0.0.0/8"]),
]

UNREAD = "proxy-labels-unread"
LABELS = [
    Case("on containers", ALL, SOUND, UNREAD, "deploy.labels", ("", ""), on_containers=True),
    Case("not enabled", ALL, [RULE, PORT], UNREAD, ENABLE, (RULE, f"{RULE}\n{ENABLE}")),
    Case("enabled in quotes", ALL, ['traefik.enable="true"', RULE, PORT], UNREAD, ENABLE, ('"true"', "true")),
    Case("no port", ALL, [ENABLE, RULE], UNREAD, "services.web.loadbalancer.server.port", (RULE, f"{RULE}\n{PORT}")),
    Case("the port of version 1", ALL, [ENABLE, RULE, "traefik.port=PORT"], UNREAD, "loadbalancer.server.port",
         ("traefik.port=PORT", PORT)),
    Case("a service without a port", ALL,
         [*SOUND, ".routers.web.service=web", ".services.www.loadbalancer.sticky.cookie=true"],
         UNREAD, "services.www.loadbalancer.server.port",
         (PORT, f"{PORT}\n.services.www.loadbalancer.server.port=PORT")),
    Case("labels of version 1", ALL, [ENABLE, "traefik.frontend.rule=Host:shop.example", "traefik.port=PORT"], UNREAD,
         "routers.NAME.rule", ("traefik.frontend.rule=Host:shop.example", f"{RULE}\n{PORT}")),
    Case("a misspelled option", ALL, [*SOUND, ".routers.web.entrypoint=web"], UNREAD, "write entrypoints",
         ("entrypoint=", "entrypoints=")),
    Case("a word as priority", ALL, [*SOUND, ".routers.web.priority=high"], UNREAD, "a number", ("high", "10")),
    Case("a port on the wrong level", ALL, [ENABLE, RULE, ".services.web.loadbalancer.port=PORT"], UNREAD,
         "loadbalancer.server.port", ("loadbalancer.port", "loadbalancer.server.port")),
    Case("a removed option", ALL, [*SOUND, ".middlewares.cors.headers.accessControlAllowOrigin=*"], UNREAD,
         "accessControlAllowOriginList", ("AllowOrigin", "AllowOriginList")),
    Case("an option of version 3", (V2,), [*SOUND, ".routers.web.ruleSyntax=v2"], UNREAD, "remove the label",
         (".routers.web.ruleSyntax=v2", "")),
    Case("a URL", (V2, V30), [ENABLE, RULE, ".services.web.loadbalancer.server.url=http://127.0.0.1:PORT"], UNREAD,
         "server.port", ("url=http://127.0.0.1:", "port=")),
    Case("a URL", (V37,), [ENABLE, RULE, ".services.web.loadbalancer.server.url=http://127.0.0.1:PORT"]),
    Case("both families", (V37,), [*SOUND, "traefik.docker.lbswarm=true", "traefik.swarm.lbswarm=true"], UNREAD,
         "only traefik.swarm.", ("traefik.docker.lbswarm=true", "")),
    Case("both families", (V2, V30), [*SOUND, "traefik.docker.lbswarm=true", "traefik.swarm.lbswarm=true"]),
    Case("constraints", V3, SOUND, UNREAD, "add the label side=public", (RULE, f"{RULE}\nside=public"),
         flags=["--providers.swarm.constraints=Label(`side`, `public`)"]),
    Case("alternative constraints", V3, SOUND, UNREAD, "add the label side=public", (RULE, f"{RULE}\nside=public"),
         flags=["--providers.swarm.constraints=(Label(`side`, `public`)) || Label(`team`, `shop`)"]),
    Case("the second alternative", V3, [*SOUND, "team=shop"],
         flags=["--providers.swarm.constraints=(Label(`side`, `public`)) || Label(`team`, `shop`)"]),
]

FLAGS = [
    Case(flag, releases, SOUND, "proxy-flag-refused", fix=(flag, ""), flags=[flag])
    for releases, flag in [(V3, "--providers.docker.swarmMode=true"), (V3, "--experimental.http3=true"),
                           (V3, "--providers.docker.swarmModeRefreshSeconds=5"), (V3, "--pilot.dashboard=false"),
                           (V3, "--tracing.jaeger=true"), (V3, "--tracing.zipkin=true"), (V3, "--tracing.datadog=true"),
                           (V3, "--tracing.instana=true"), (V3, "--tracing.haystack=true"),
                           (V3, "--tracing.elastic=true"), (V3, "--tracing.spanNameLimit=99"),
                           (V3, "--providers.marathon=true"), (V3, "--providers.rancher=true"),
                           (V3, "--metrics.influxdb=true"),
                           ((V2,), "--providers.swarm=true"), (ALL, "--docker.watch")]
]

CASES = RULES + NAMES + LABELS + FLAGS
