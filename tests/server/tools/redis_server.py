"""A real redis-server, for tests that compare Dunlin with it."""
from real_cluster import ClusterTest, ask, free_ports, wait_until


def start_redis(test: ClusterTest, *options: str) -> int:
    """Returns its port. It ends with the test."""
    port = free_ports(1)[0]
    test.servers.spawn(f"redis-{port}", "redis-server", "--port", str(port), "--bind", "127.0.0.1",
                       "--save", "", "--dir", test.directory, *options)
    wait_until(lambda: ask(port, "PING"), "Redis answers")
    return port
