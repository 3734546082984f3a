// JNI calls for Android's multicast lock and wake lock. No function leaves a Java exception pending.

#include <jni.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

enum { MULTICAST_LOCK, SCREEN_LOCK }; // lockKind in android.go

// Constants of android.os.PowerManager. ON_AFTER_RELEASE restarts the display's timeout, so that it does not go dark at once.
enum { SCREEN_BRIGHT_WAKE_LOCK = 0xa, ON_AFTER_RELEASE = 0x20000000 };

// failed logs and clears a pending exception, and reports whether there was one.
static int failed(JNIEnv *env) {
	if (!(*env)->ExceptionCheck(env)) {
		return 0;
	}
	(*env)->ExceptionDescribe(env);
	(*env)->ExceptionClear(env);
	return 1;
}

// find_method returns NULL if object is NULL or lacks the method.
static jmethodID find_method(JNIEnv *env, jobject object, const char *name, const char *signature) {
	if (object == NULL) {
		return NULL;
	}
	jclass class = (*env)->GetObjectClass(env, object);
	jmethodID method = (*env)->GetMethodID(env, class, name, signature);
	(*env)->DeleteLocalRef(env, class);
	return failed(env) ? NULL : method;
}

// call_object calls a method that returns an object. It returns NULL if object is NULL or the call fails.
static jobject call_object(JNIEnv *env, jobject object, const char *name, const char *signature, ...) {
	jmethodID method = find_method(env, object, name, signature);
	if (method == NULL) {
		return NULL;
	}
	va_list args;
	va_start(args, signature);
	jobject result = (*env)->CallObjectMethodV(env, object, method, args);
	va_end(args);
	return failed(env) ? NULL : result;
}

// call_void calls a method without arguments or result, and reports whether it succeeded.
static int call_void(JNIEnv *env, jobject object, const char *name) {
	jmethodID method = find_method(env, object, name, "()V");
	if (method == NULL) {
		return 0;
	}
	(*env)->CallVoidMethod(env, object, method);
	return !failed(env);
}

static jstring new_string(JNIEnv *env, const char *text) {
	jstring string = (*env)->NewStringUTF(env, text);
	return failed(env) ? NULL : string;
}

static jobject create_lock(JNIEnv *env, jobject activity, int kind) {
	// The application's context outlives the activity, which Android may recreate.
	jobject context = call_object(env, activity, "getApplicationContext", "()Landroid/content/Context;");
	jstring service = new_string(env, kind == MULTICAST_LOCK ? "wifi" : "power");
	jobject manager = call_object(env, context, "getSystemService", "(Ljava/lang/String;)Ljava/lang/Object;", service);
	if (kind == MULTICAST_LOCK) {
		return call_object(env, manager, "createMulticastLock", "(Ljava/lang/String;)Landroid/net/wifi/WifiManager$MulticastLock;",
			new_string(env, "phonghop:discovery"));
	}
	return call_object(env, manager, "newWakeLock", "(ILjava/lang/String;)Landroid/os/PowerManager$WakeLock;",
		(jint)(SCREEN_BRIGHT_WAKE_LOCK | ON_AFTER_RELEASE), new_string(env, "phonghop:sitting"));
}

// phonghop_acquire_lock returns a global reference to a held lock, or 0 if the service or the permission is missing.
uintptr_t phonghop_acquire_lock(uintptr_t jni_env, uintptr_t activity, int kind) {
	JNIEnv *env = (JNIEnv *)jni_env;
	if ((*env)->PushLocalFrame(env, 16) != 0) {
		failed(env);
		return 0;
	}
	jobject lock = create_lock(env, (jobject)activity, kind);
	jobject held = call_void(env, lock, "acquire") ? (*env)->NewGlobalRef(env, lock) : NULL;
	(*env)->PopLocalFrame(env, NULL);
	return (uintptr_t)held;
}

// phonghop_release_lock releases a result of phonghop_acquire_lock. Any thread may call it.
void phonghop_release_lock(uintptr_t jni_env, uintptr_t lock) {
	JNIEnv *env = (JNIEnv *)jni_env;
	call_void(env, (jobject)lock, "release");
	(*env)->DeleteGlobalRef(env, (jobject)lock);
}
