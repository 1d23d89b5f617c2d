"""Runs a cluster of three data centres for the walks of the console, until its input ends.

It prints one line of JSON that says where the cluster is. Each line that it reads, `["kill", "dc1"]`, `["start", "dc1"]`,
`["owner", SHARD, "dc1"]` (as that node sees it) or `["ledgerctl", WORD...]`, is answered by one more.
"""
import json
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "tests", "integration"))
from cluster import KEY, Cluster, until  # noqa: E402
from takeover import shards_seen_by  # noqa: E402


def obey(cluster, verb, *words):
    if verb == "kill":
        return cluster.kill(*words)
    if verb == "owner":
        return shards_seen_by(cluster, words[1])[words[0]][0]
    if verb == "start":
        cluster.start(*words)
        return cluster.wait_ready(*words)
    done = cluster.ledgerctl(*words, check=False)
    return {"code": done.returncode, "stdout": done.stdout, "stderr": done.stderr}


def main():
    options = json.loads(sys.argv[1])
    with Cluster(shards=options["shards"], extra_config=options["config"]) as cluster:
        for name in cluster.names:
            https = cluster.config(name)["https"] | options["config"].get("https", {})
            cluster.write_config(name, https=https | {"advertise": https["listen"]})
        cluster.start()
        cluster.wait_ready()
        for name in cluster.names:
            until(lambda: all("url" in endpoint for endpoint in cluster.call(name, "GET", "/v1/doors")[1]["data"]), 60, f"{name} knows all endpoints")
        urls = {name: f"https://127.0.0.1:{port}" for name, port in cluster.https.items()}
        print(json.dumps({"urls": urls, "ca": cluster.ca, "key": KEY, "folder": cluster.folder}), flush=True)
        for line in sys.stdin:
            print(json.dumps(obey(cluster, *json.loads(line))), flush=True)


if __name__ == "__main__":
    main()
