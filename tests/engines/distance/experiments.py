"""experiments.py STEERED_SWITCH CASE: runs one case of measure.py, given as JSON, within with_engines. Prints it with its results."""
import contextlib
import itertools
import json
import os
import pathlib
import random
import subprocess
import sys
import threading
import time

from far_swarm import Refused, Swarm, address_of, ask, change, ip, log_of, now, socket_of, wait_for


def summary(times):
    done = sorted(round(ms, 1) for ms in times if ms is not None)
    figures = {"best": done[0], "median": done[len(done) // 2], "p95": done[len(done) * 95 // 100]} if done else {}
    return {"count": len(times), "refused": len(times) - len(done), **figures}


def series(act, count, limit, pause=lambda: 0):
    times, start = [], now()
    while len(times) < count and now() - start < limit:
        time.sleep(pause())
        times.append(act())
    return summary(times)


def service_update(engine):
    start = now()
    done = subprocess.run(["docker", "-H", "unix://" + socket_of(engine), "service", "update", "--detach", "--label-add",
                           f"at={start}", "idle"], capture_output=True)
    return (now() - start) * 1000 if done.returncode == 0 else None


def rest_for(swarm):
    """A pause until the queues are empty, and then to any moment between two heartbeats."""
    commit = sorted(swarm.rtt[0][:len(swarm.managers)])[len(swarm.managers) // 2] / 1000
    return lambda: 0.02 + commit / max(0.2, 1 - commit) * random.uniform(2, 4.5)


def in_turn(swarm, first, act):
    """Managers that are equally far from the leader share a series."""
    turn = itertools.cycle([i for i in swarm.managers[1:] if swarm.rtt[0][i] == swarm.rtt[0][first]] if first else [0])
    return lambda: act(next(turn))


@contextlib.contextmanager
def every(seconds, act):
    over = threading.Event()

    def repeat():
        while not over.wait(seconds):
            with contextlib.suppress(Refused):
                act()

    threading.Thread(target=repeat, daemon=True).start()
    yield
    over.set()


@contextlib.contextmanager
def false_alarms(swarm, case):
    """Notes all leaders, and the nodes that are not Ready at some time."""
    down = set()
    with every(3, lambda: down.update(i for i, state in swarm.states(0).items() if state != "ready")):
        yield
    case.update(leaders=swarm.leaders(), down=sorted(down))


def form(swarm, case):
    swarm.spread(**case.get("line", {}))
    case["formed_s"] = swarm.form()
    case["joined_s"] = swarm.joined_s


def lose_leader(swarm, case):
    time.sleep(20 + random.random())
    term, leader = swarm.terms()[-1]
    ip(f"link set p{leader} down\n")
    start = now()
    case["elected_s"] = wait_for(200, lambda: swarm.terms()[-1][0] != term, 0.25)
    if case["elected_s"] and wait_for(120, lambda: change(swarm.leaders()[-1])) is not None:
        case.update(led_s=round(now() - start, 1), terms=swarm.terms()[-1][0] - term, new_leader=swarm.leaders()[-1])


def changes(swarm, case):
    """Forms at distance; times changes alone, by the client, and in a row; then n0, the leader, is lost."""
    form(swarm, case)
    rest = rest_for(swarm)
    swarm.create_service("idle", {"Replicated": {"Replicas": 0}})
    time.sleep(5 + 10 * rest())
    asked, count, limit = case["asked"], case["count"], case["limit_s"]
    with false_alarms(swarm, case):
        case["alone"] = [series(in_turn(swarm, i, change), count, limit, rest) for i in asked]
        case["update"] = [series(in_turn(swarm, i, service_update), 5, limit, lambda: 3 * rest()) for i in asked]
        case["row"] = [series(in_turn(swarm, i, change), 21, limit) for i in asked]
    lose_leader(swarm, case)


def rolling(swarm, case):
    """Times changes while a service of 100 replicas rolls. The Swarm forms and starts it nearby."""
    swarm.form()
    swarm.run_service({"Replicated": {"Replicas": 100}}, 100)
    swarm.spread()
    time.sleep(5)
    old = {task["ID"] for task in ask(0, "/tasks")}
    swarm.keep_rolling()
    start = now()
    with false_alarms(swarm, case), every(3, swarm.keep_rolling):
        case["rolling"] = [series(in_turn(swarm, i, change), case["count"], case["limit_s"], lambda: random.uniform(0, 0.4))
                           for i in case["asked"]]
    new = [(task["Slot"], task["Spec"]["ForceUpdate"]) for task in ask(0, "/tasks") if task["ID"] not in old]
    planned = {each for each in new if each[1] > 0}
    case.update(rolled=len(planned), restarted=len(new) - len(planned), rolled_s=round(now() - start))


def watch(swarm, seconds):
    """Who leads and who is Down, with a change every few seconds."""
    start, before, ever, down, times = now(), len(swarm.leaders()), set(), [], []
    while now() - start < seconds:
        leader = swarm.leaders()[-1]
        for _ in range(8):
            time.sleep(0.5)
            try:
                down = sorted(i for i, state in swarm.states(leader).items() if state == "down")
            except Refused:
                down = None
                break
            ever.update(down)
        times.append(change(leader, 20))
    return {"leaders": swarm.leaders()[before - 1:], "ever_down": sorted(ever), "down": down, "changes": summary(times)}


def heartbeat(swarm, case):
    """One manager, and workers that join nearby and then move away. Each has a task."""
    swarm.form(case["heartbeat_s"])
    swarm.run_service({"Global": {}}, len(swarm.rtt))
    host = {node["ID"]: int(node["Description"]["Hostname"][1:]) for node in ask(0, "/nodes")}
    case["seen"] = []
    for loss in case["losses"]:
        old = {task["ID"] for task in ask(0, "/tasks") if task["DesiredState"] == "running"}
        swarm.spread(loss)
        down = watch(swarm, case["limit_s"])["ever_down"]
        kept = {host[task["NodeID"]] for task in ask(0, "/tasks") if task["ID"] in old and task["DesiredState"] == "running"}
        case["seen"].append({"loss": loss, "ever_down": down, "restarted": sorted(set(swarm.engines) - kept)})
        swarm.spread(share=0)
        wait_for(200, swarm.is_whole)
        time.sleep(15)


def troubled_pairs(swarm, where):
    """Engine i is in zone i % 3."""
    leader = swarm.leaders()[-1]
    near, far = sorted(set(swarm.managers) - {leader}, key=swarm.rtt[leader].__getitem__)
    zones = {"from leader": [(leader, near)], "to leader": [(near, leader)], "leader": [(leader, near), (near, leader)],
             "followers": [(near, far), (far, near)], "all": list(itertools.permutations(range(3), 2))}[where]
    return zones, [(a, b) for a, b in itertools.permutations(swarm.engines, 2) if (a % 3, b % 3) in zones]


def links(swarm, case):
    """One trouble after another on the links between three zones."""
    swarm.spread()
    swarm.form()
    for trouble in case["troubles"]:
        time.sleep(10)
        trouble["zones"], pairs = troubled_pairs(swarm, trouble["where"])
        over = threading.Event()

        def disturb():
            for loss in itertools.cycle([1, 0]) if "flap_s" in trouble else [trouble.get("loss", 0)]:
                for a, b in pairs:
                    swarm.steer(a, b, trouble.get("rtt", swarm.rtt[a][b]), loss)
                if over.wait(trouble.get("flap_s")):
                    break

        thread = threading.Thread(target=disturb, daemon=True)
        thread.start()
        trouble.update(watch(swarm, case["limit_s"]))
        over.set()
        thread.join()
        before = len(swarm.leaders())
        swarm.spread()
        trouble["whole_s"] = wait_for(300, swarm.is_whole)
        trouble["elections_after"] = len(swarm.leaders()) - before


def switch(swarm, case):
    """What ping says of the delay, with more and more packets under way."""
    swarm.spread(**case.get("line", {}))
    ping = subprocess.run(["chrt", "1", "nsenter", "--net=/run/netns/e0", "ping", "-n", *case["ping"].split(), address_of(1)],
                          capture_output=True, text=True)
    times = sorted(float(rest.split()[0]) for rest in ping.stdout.split("time=")[1:])
    case.update(answers=len(times), best=times[0], median=times[len(times) // 2], p99=times[len(times) * 99 // 100])


def main(program, text):
    case = json.loads(text)
    swarm = Swarm(program, case["rtt"], case["managers"])
    case["engine"] = ask(0, "/version")["Version"].split("+")[0]
    try:
        {each.__name__: each for each in (form, changes, rolling, heartbeat, links, switch)}[case["experiment"]](swarm, case)
    except Refused as error:
        case["failed"] = str(error)
    case["switch"] = swarm.steer(0, 0, 0)
    for engine in swarm.engines if "LOGS" in os.environ else []:
        pathlib.Path(os.environ["LOGS"], f"{case['case']}-{case['engine']}-n{engine}.log").write_text(log_of(engine))
    print(json.dumps(case, separators=(",", ":")))


main(*sys.argv[1:])
