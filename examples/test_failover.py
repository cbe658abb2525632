"""Two blog servers on three Riak nodes, under a partition, a killed node and a lost response.

Run `python3 test_failover.py` where `npx ringpost` works, or set RINGPOST to another command.
"""

import json, os, re, secrets, shlex, subprocess, tempfile, time, unittest
from pathlib import Path
from urllib.error import HTTPError
from urllib.request import Request, urlopen

RINGPOST = shlex.split(os.environ.get("RINGPOST", "npx ringpost"))


def wait_for(description, condition):
    deadline = time.monotonic() + 60
    while not (result := condition()):
        assert time.monotonic() < deadline, f"timed out waiting for {description}"
        time.sleep(0.1)
    return result


class Failover(unittest.TestCase):
    def test_writes_survive_faults(self):
        a, b = self.servers  # A uses node 1, and B uses nodes 2 and 3.
        boats = {"title": "Boats", "body": "Red boats sail at dawn.", "status": "published"}
        _, post = self.request("POST", f"{a}/api/posts", boats)
        path = f"/api/posts/{post['id']}"
        read_body = lambda server: self.request("GET", server + path)[1].get("body")

        def edit(server, **fields):
            base = {"If-Match": f'"{post["revision"]}"'}
            self.assertEqual(self.request("PATCH", server + path, fields, base)[0], 200)

        # Both sides of a partition accept an edit, and the edits merge afterwards.
        self.riak("partition", "1", "2,3")
        edit(a, body="Blue boats sail at dawn.")
        edit(b, body="Red boats sail at noon.")
        self.assertEqual(read_body(a), "Blue boats sail at dawn.")
        self.riak("heal", "--wait")
        wait_for("the merge", lambda: read_body(a) == read_body(b) == "Blue boats sail at noon.")

        # B fails over to its other node.
        self.riak("kill", "3")
        edit(b, title="Ships")
        self.assertEqual(self.request("GET", a + path)[1]["title"], "Ships")
        self.riak("restart", "3")

        # Riak stores a post, but its response is lost, so the request fails.
        once = {"title": "Once", "body": "Sent twice.", "status": "published"}
        key = {"Idempotency-Key": secrets.token_hex(16)}
        self.riak("drop-responses", "1", "--type", "posts")
        self.assertEqual(self.request("POST", f"{a}/api/posts", once, key)[0], 503)
        self.assertGreater(json.loads(self.riak("status", "--json"))["nodes"][0]["droppedResponses"], 0)
        self.riak("heal", "--wait")
        self.assertEqual(self.count_stored_posts(), 2)

        # The retry finds that post, even on the other server. Without the key, it would create a third.
        self.assertEqual(self.request("POST", f"{b}/api/posts", once, key)[0], 201)
        self.assertEqual(self.count_stored_posts(), 2)

        # Ten seconds after the last fault, an unknown URL gets 404 again instead of 503.
        wait_for("a 404", lambda: self.request("GET", f"{a}/posts/unknown")[0] == 404)

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.ready_file = self.folder / "riak.json"
        self.env = {
            **os.environ,
            "PORT": "0",
            "SESSION_SECRET": secrets.token_hex(32),
            "RINGPOST_TEST_SETTLE_SECONDS": "10",
        }
        options = ["--in-memory", "--blog", "--nodes", "3", "--port", "0", "--ready-file", self.ready_file]
        self.start("riak", ["riak", "start", *options])
        ready = json.loads(self.ready_file.read_text())
        self.riak_url = "http://{host}:{port}".format(**ready["http"])
        one, two, three = ["{host}:{port}".format(**node["pb"]) for node in ready["nodes"]]
        self.token = self.run_command(["token", "create", "--name", "test", "--scope", "write"], RIAK_NODES=one)
        self.servers = [
            self.start("a", ["serve"], RIAK_NODES=one),
            self.start("b", ["serve"], RIAK_NODES=f"{two},{three}"),
        ]

    def start(self, name, args, **env):
        """Starts a process, and returns the URL that it prints when it is ready."""
        log = self.folder / f"{name}.log"
        env = {**self.env, **env, "RINGPOST_DATA": str(self.folder / name)}
        with log.open("w") as output:
            process = subprocess.Popen([*RINGPOST, *args], env=env, stdout=output, stderr=output)
        self.addCleanup(process.wait)
        self.addCleanup(process.terminate)

        def find_url():
            assert process.poll() is None, log.read_text()
            return re.search(r"http://127\.0\.0\.1:[1-9]\d*", log.read_text())

        return wait_for(f"the process {name}", find_url)[0]

    def run_command(self, args, **env):
        return subprocess.check_output([*RINGPOST, *args], env={**self.env, **env}, text=True).strip()

    def riak(self, *args):
        return self.run_command(["riak", *args, "--ready-file", self.ready_file])

    def count_stored_posts(self):
        with urlopen(f"{self.riak_url}/types/posts/buckets/blog/keys?keys=true") as response:
            return len(json.load(response)["keys"])

    def request(self, method, url, body=None, headers={}):
        headers = {**headers, "Authorization": f"Bearer {self.token}", "Content-Type": "application/json"}
        try:
            response = urlopen(Request(url, body and json.dumps(body).encode(), headers, method=method), timeout=60)
        except HTTPError as error:
            response = error
        with response:
            return response.status, json.load(response) if "json" in response.headers["Content-Type"] else {}


if __name__ == "__main__":
    unittest.main()
