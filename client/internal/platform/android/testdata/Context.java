package android.content;

/** A stub with the signatures of the Android SDK. */
public abstract class Context {
    public abstract Context getApplicationContext();

    public abstract Object getSystemService(String name);
}
