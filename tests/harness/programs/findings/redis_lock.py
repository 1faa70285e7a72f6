"""Takes a free lock, through a client that retries."""
import redis  # type: ignore
from redis.backoff import NoBackoff  # type: ignore
from redis.retry import Retry  # type: ignore

db = redis.Redis(retry=Retry(NoBackoff(), 1), retry_on_error=[redis.ConnectionError])
assert db.lock("job", timeout=30).acquire(blocking=False)
