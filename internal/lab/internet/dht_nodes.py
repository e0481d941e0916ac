"""Runs a libtorrent DHT node on each address in the arguments, until standard input ends.

The nodes know only each other. The line "ready" says that each has enough others in its routing table.
"""

import sys
import time

import libtorrent

PORT = 6881
BUCKET = 8  # the nodes in one bucket of a routing table


def start(ip: str) -> libtorrent.session:
    return libtorrent.session({
        "listen_interfaces": f"{ip}:{PORT}",
        "dht_bootstrap_nodes": "",  # the default is a public name
        "dht_ignore_dark_internet": False,  # it would ignore 11.0.0.0/8
        "enable_lsd": False,
        "enable_natpmp": False,
        "enable_upnp": False,
    })


def count_known(node: libtorrent.session) -> int:
    node.post_dht_stats()
    while node.wait_for_alert(1000):
        for alert in node.pop_alerts():
            if isinstance(alert, libtorrent.dht_stats_alert):
                return sum(bucket["num_nodes"] for bucket in alert.routing_table)
    return 0


def main(ips: list[str]) -> None:
    nodes = [start(ip) for ip in ips]
    enough = min(BUCKET, len(ips) - 1)
    for _ in range(120):
        lonely = [node for node in nodes if count_known(node) < enough]
        if not lonely:
            print("ready", flush=True)
            sys.stdin.read()
            return
        for node in lonely:
            for ip in ips:
                node.add_dht_node((ip, PORT))
        time.sleep(1)
    sys.exit("the nodes did not find each other")


main(sys.argv[1:])
