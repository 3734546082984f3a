package android.net.wifi;

/** A stub with the signatures of the Android SDK. */
public class WifiManager {
    public boolean permitted = true;

    public MulticastLock createMulticastLock(String tag) {
        return new MulticastLock();
    }

    public class MulticastLock {
        public void acquire() {
            if (!permitted) {
                throw new SecurityException("CHANGE_WIFI_MULTICAST_STATE");
            }
            System.out.println("multicast acquired");
        }

        public void release() {
            System.out.println("multicast released");
        }
    }
}
