import android.content.Context;
import android.net.wifi.WifiManager;
import android.os.PowerManager;
import java.util.HashMap;
import java.util.Map;

/** Takes and releases the locks through JNI. The arguments are the library and the two kinds of lock. */
public class LockTest extends Context {
    static native long acquire(Context activity, int kind);

    static native void release(long lock);

    final Map<String, Object> services = new HashMap<>();

    public Context getApplicationContext() {
        return this;
    }

    public Object getSystemService(String name) {
        return services.get(name);
    }

    public static void main(String[] args) throws Exception {
        System.load(args[0]);
        int multicast = Integer.parseInt(args[1]), screen = Integer.parseInt(args[2]);
        LockTest activity = new LockTest();
        System.out.println("without Wi-Fi: " + acquire(activity, multicast));

        WifiManager wifi = new WifiManager();
        activity.services.put("wifi", wifi);
        activity.services.put("power", new PowerManager());
        long first = acquire(activity, multicast), second = acquire(activity, screen);
        System.gc();
        Thread other = new Thread(() -> {
            release(first);
            release(second);
            System.out.println("no pending exception");
        });
        other.start();
        other.join();

        wifi.permitted = false;
        System.out.println("without permission: " + acquire(activity, multicast));
    }
}
