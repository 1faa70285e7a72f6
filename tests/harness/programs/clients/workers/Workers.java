import java.net.Socket;
import java.util.Collections;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;

/** Four threads each sleep for ten seconds, and then append a random digit. */
public class Workers {
    static int work() throws Exception {
        Thread.sleep(10000);
        System.gc();
        try (var socket = new Socket("localhost", Integer.parseInt(System.getenv("REDIS_PORT")))) {
            char digit = UUID.randomUUID().toString().charAt(0);
            socket.setSoTimeout(2000);
            socket.getOutputStream().write(("APPEND cas:log " + digit + "\r\n").getBytes());
            return socket.getInputStream().readNBytes(4)[1] - '0';
        }
    }

    public static void main(String[] unused) throws Exception {
        var pool = Executors.newFixedThreadPool(4);
        int sum = 0;
        for (var size : pool.invokeAll(Collections.<Callable<Integer>>nCopies(4, Workers::work))) {
            sum += size.get();
        }
        pool.shutdown();
        System.out.println("sum " + sum);
    }
}
