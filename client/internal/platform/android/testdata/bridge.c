// Lets LockTest.java call the functions of locks_android.c.
#include "../locks_android.c"

JNIEXPORT jlong JNICALL Java_LockTest_acquire(JNIEnv *env, jclass class, jobject activity, jint kind) {
	return phonghop_acquire_lock((uintptr_t)env, (uintptr_t)activity, kind);
}

JNIEXPORT void JNICALL Java_LockTest_release(JNIEnv *env, jclass class, jlong lock) {
	phonghop_release_lock((uintptr_t)env, lock);
}
