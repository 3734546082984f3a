package android.os;

/** A stub with the signatures of the Android SDK. */
public final class PowerManager {
    public WakeLock newWakeLock(int levelAndFlags, String tag) {
        System.out.printf("wake lock %#x %s%n", levelAndFlags, tag);
        return new WakeLock();
    }

    public final class WakeLock {
        public void acquire() {
            System.out.println("screen acquired");
        }

        public void release() {
            System.out.println("screen released");
            throw new RuntimeException("WakeLock under-locked");
        }
    }
}
