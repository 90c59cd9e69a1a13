"""Measures the commands whose cost grows fastest with the requests or the nodes.

usage: commands.py SPLITBRAIN...

Prints CPU times and peak memory for each program, so that two builds can be compared.
"""

import os
import re
import subprocess
import sys
import tempfile
from dataclasses import dataclass

PBFT_REQUESTS = 500
PAXOS = "paxos?n=5&p=2&q=0-0-blue.0-1-green"
PAXOS_STATES = 100_000
# A sweep is repeated with more runs until it takes this long.
SWEEP_SECONDS_MIN = 2


@dataclass
class Measured:
    seconds: float
    megabytes: int
    last_line: str


def measure(command: list[str]) -> Measured:
    with tempfile.TemporaryFile() as output:
        with subprocess.Popen(command, stdout=output, stderr=subprocess.DEVNULL) as process:
            _, status, usage = os.wait4(process.pid, 0)
        if os.waitstatus_to_exitcode(status) != 0:
            sys.exit(f"{' '.join(command)[:100]} failed")
        # A child's peak memory is at least that of this process, which therefore reads little.
        output.seek(max(output.tell() - 200, 0))
        last_line = output.read().decode(errors="replace").splitlines()[-1]
    megabytes = usage.ru_maxrss >> (20 if sys.platform == "darwin" else 10)
    return Measured(usage.ru_utime + usage.ru_stime, megabytes, last_line)


def ms_per_run(splitbrain: str, protocol: str) -> float:
    runs = 1
    while True:
        link = f"{protocol}?load=10&runs={runs}"
        seconds = measure([splitbrain, "sweep", link, "--threads", "1"]).seconds
        if seconds >= SWEEP_SECONDS_MIN:
            return 1000 * seconds / runs
        runs *= 4


def sweep(splitbrain: str) -> str:
    commit, raft = (ms_per_run(splitbrain, protocol) for protocol in ("commit", "raft"))
    return f"{commit:.1f} ms per run, {commit / raft:.1f} times Raft's {raft:.1f} ms"


def run(splitbrain: str) -> str:
    requests = ".".join(f"{nth * 100}-0-wx{nth}" for nth in range(1, PBFT_REQUESTS + 1))
    ran = measure([splitbrain, "run", f"pbft?until={PBFT_REQUESTS * 100 + 1000}&q={requests}"])
    return f"{ran.megabytes} MB, {ran.seconds:.2f} s, {ran.last_line}"


def explore(splitbrain: str) -> str:
    options = ["--safety", "--threads", "1", "--limit", str(PAXOS_STATES)]
    explored = measure([splitbrain, "explore", PAXOS, *options])
    states = int(re.findall(r"distinct (\d+)", explored.last_line)[0])
    return f"{states / explored.seconds:,.0f} states per second, {explored.last_line}"


def main(*programs: str) -> None:
    for title, part in [
        ("sweep of two-phase commit under load", sweep),
        (f"run of PBFT with {PBFT_REQUESTS} requests", run),
        ("explore of Paxos with five acceptors", explore),
    ]:
        print(title)
        for splitbrain in programs:
            print(f"  {splitbrain}: {part(splitbrain)}", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
