"""worse_files.py SWARMPLAN COUNT [FIRST]: checks that a worse file never gets a better answer. The first seeds take the
catalogue's products in turn, each alone, and the later ones put a random product into a random stack."""
import copy
import pathlib
import random
import tomllib

import yaml

from spec_files import run_json, run_seeds

CATALOGUE = pathlib.Path(__file__).resolve().parents[3] / "planner/base/catalogue/products"
STORES = ("database", "store", "object_store")
ALL = {key: table for file in sorted(CATALOGUE.glob("*.toml"))
       for key, table in tomllib.loads(file.read_text()).items()}
PRODUCTS = [(key, table) for key, table in ALL.items() if "layouts" in table or "no_layout" in table]
HELPER_NAMES = ["admin-db", "client-db", "db-backup", "init", "ui", "cache", "proxy", "cron", "exporter"]
LAYOUT = "[goals]\napplication = { zone = 1 }\n[fra]\n" + "".join(
    f"{zone} = {{ managers = 1, workers = 1 }}\n" for zone in "abc")


def usual_service(product, row=None):
    """Returns the makers' image, or that of a row, with its data in a local volume, and the folder of that volume."""
    rows = [row for row in product.get("layouts", [{}]) if not {"owners", "variant", "rare"} & set(row)]
    row = row or next((each for each in rows if "images" not in each), (rows or product["layouts"])[0])
    taken = [name for each in rows for name in each.get("images", [])]
    image = row.get("images", [name for name in product["images"] if name not in taken])[0]
    if "owners" in row:
        image = f"{row['owners'][0]}/{image.split('/')[-1]}"
    if "/" not in image and product.get("makers"):
        image = f"{product['makers'][0]}/{image}"
    major = row.get("since", row.get("until", 10) - 1)
    folder = row.get("volume", row.get("folder", "/data")).replace("{major}", str(major))
    service = {"image": f"{image}:{major}", "volumes": [f"data:{folder}"]}
    if "also" in row and not row["also"].startswith(folder + "/"):
        service["volumes"].append(f"more:{row['also']}")
    if row.get("settings") and "folder" not in row:
        service["command"] = [row["settings"][0], folder]
    if "variant" in row:
        service["command"] = [row["variant"]]
    if product.get("passwords"):
        service["environment"] = {product["passwords"][0]["variables"][0]: "${PASSWORD}"}
    return service, folder


def judge(services, volumes):
    pathlib.Path("stack.yml").write_text(yaml.safe_dump({"services": services, "volumes": volumes}))
    pathlib.Path("cluster.toml").write_text(LAYOUT)
    application = run_json("report", "cluster.toml", "stack.yml")["application"]
    for part in application["parts"]:
        is_promised = part["required"] and part["states"]["node"] in ("works", "recovers")
        if is_promised and part.get("data_lost", {}).get("node") == "all":
            assert any(part["id"] in each for each in application["assumed"]), f"{part['id']} loses all without a word"
    return application


def is_green(application):
    return all(state in ("works", "recovers") for state in application["verdict"].values())


def has_reservation(application, name):
    """Shared storage is a condition also with the right folder, so it does not count."""
    conditions = [each["part"] for each in application["only_if"] if each["kind"] != "shared-storage"]
    return name in conditions or any(each.startswith(name + " ") for each in application["assumed"])


def worse_forms(service, folder):
    without = {key: value for key, value in service.items() if key != "volumes"}
    yield "no mount", without
    for mount in service["volumes"] if len(service["volumes"]) > 1 else []:
        yield "one of two mounts", {**without, "volumes": ["/mnt/nfs/" + mount]}
    yield "no mount and a script", {**without, "entrypoint": "/start.sh"}
    yield "an anonymous volume", {**without, "volumes": [folder]}
    yield "a tmpfs", {**without, "volumes": [{"type": "tmpfs", "target": folder}]}
    yield "a read-only mount", {**without, "volumes": [f"data:{folder}:ro"]}
    yield "a mount for logs", {**without, "volumes": ["data:/var/log/server"]}
    yield "a wrong folder", {**without, "volumes": ["data:/srv/elsewhere"]}
    yield "a wrong folder on NFS", {**without, "volumes": ["/mnt/nfs/data:/srv/elsewhere"]}


def others_in_stack(chance, name):
    others = {"web": {"image": "example/shop:1", "ports": ["80:80"], "depends_on": [name],
                      "deploy": {"replicas": chance.choice([1, 3])}}}
    if chance.random() < 0.5:
        others["sessions"] = {"image": "redis:7"}
    if chance.random() < 0.5:
        others["agent"] = {"image": "example/agent:1", "volumes": ["state:/state"], "deploy": {"mode": "global"}}
    return others


def check_mounts(key, product, name, service, folder, others):
    volumes = {"data": {}, "more": {}, "state": {}}
    is_store = product["role"] in STORES and product.get("holds") != "nothing"
    shared = copy.deepcopy(service)
    shared["volumes"] = ["/mnt/nfs/" + each for each in service["volumes"]]
    right = judge({name: shared, **others}, volumes)
    part = next(each for each in right["parts"] if each["id"] == name)
    assert "data_without_volume" not in part, f"{key} has no volume although its own folder is mounted"
    if not part["required"]:
        return False
    for what, worse in worse_forms(service, folder):
        application = judge({name: worse, **others}, volumes)
        if key == "appwrite" and "entrypoint" in worse:  # That is one of its workers, which has no uploads.
            continue
        knows_no_folder = what.endswith("on NFS") and "no_layout" in product
        may_be_green = not is_store or knows_no_folder
        if knows_no_folder and not is_store:
            continue
        assert not is_green(application) or (may_be_green and has_reservation(application, name)), f"{key} with {what}"
    return is_green(right)


def check_names(key, product, service):
    """A custom image with the folder and the variable of a database is that database, whatever its name."""
    custom = {"image": f"registry.example/shop-{product['words'][0]}:1", "environment": {product["signs"][0]: "${X}"},
              "volumes": ["/mnt/nfs/" + service["volumes"][0]], "deploy": {"replicas": 2}}
    verdicts = {name: judge({name: custom}, {})["verdict"] for name in ["orders", *HELPER_NAMES]}
    assert all(each == verdicts["orders"] for each in verdicts.values()), f"{key}: {verdicts}"
    assert verdicts["orders"]["node"] not in ("works", "recovers"), f"{key} runs twice on the same files"


def one_run(seed):
    chance = random.Random(seed)
    is_alone = seed < len(PRODUCTS)
    key, product = PRODUCTS[seed] if is_alone else chance.choice(PRODUCTS)
    service, folder = usual_service(product)
    name = "subject" if is_alone else chance.choice(["subject", *HELPER_NAMES])
    if is_alone and "signs" in product:
        check_names(key, product, service)
    for row in product.get("layouts", []) if is_alone else []:
        if "owners" in row:
            check_mounts(key, product, name, *usual_service(product, row), {})
    if not is_alone and chance.random() < 0.5:
        service["deploy"] = {"placement": {"constraints": ["node.labels.region == fra"]}}
    others = {} if is_alone else others_in_stack(chance, name)
    return {"green with the right mount": check_mounts(key, product, name, service, folder, others)}


if __name__ == "__main__":
    run_seeds(one_run, {"green with the right mount": 0.6})
