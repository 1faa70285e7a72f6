// A client of failover_test.py, which explains it. Jedis, through Sentinel or as a cluster client.
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.JedisSentinelPool;
import redis.clients.jedis.exceptions.JedisException;

public class Client {
    static Consumer<String> connect(String mode, Set<String> nodes) {
        if (mode.equals("cluster")) {
            JedisCluster cluster =
                new JedisCluster(nodes.stream().map(HostAndPort::from).collect(Collectors.toSet()));
            return key -> cluster.set(key, "1");
        }
        JedisSentinelPool pool = new JedisSentinelPool("mymaster", nodes);
        return key -> {
            try (Jedis jedis = pool.getResource()) {
                jedis.set(key, "1");
            }
        };
    }

    public static void main(String[] words) throws InterruptedException {
        Set<String> nodes = new LinkedHashSet<>(List.of(System.getenv("DUNLIN_NODES").split(",")));
        Consumer<String> write = connect(words[0], nodes);
        for (int number = 0;; number++) {
            try {
                write.accept("jedis:" + number % 1000);
                System.out.println("ok");
            } catch (JedisException error) {
                System.out.println("failed: " + error);
            }
            Thread.sleep(5);
        }
    }
}
