package android

/*
#include <stdint.h>

uintptr_t phonghop_acquire_lock(uintptr_t env, uintptr_t context, int kind);
void phonghop_release_lock(uintptr_t env, uintptr_t lock);
*/
import "C"

import (
	"errors"
	"log"

	"fyne.io/fyne/v2/driver"
)

// acquire takes a lock. If that fails, release does nothing.
func acquire(kind lockKind) (release func()) {
	var lock C.uintptr_t
	withJNI(func(c *driver.AndroidContext) {
		lock = C.phonghop_acquire_lock(C.uintptr_t(c.Env), C.uintptr_t(c.Ctx), C.int(kind))
	})

	if lock == 0 {
		log.Printf("android: cannot acquire lock %d", kind)
		return func() {}
	}

	return func() {
		withJNI(func(c *driver.AndroidContext) { C.phonghop_release_lock(C.uintptr_t(c.Env), lock) })
	}
}

// withJNI runs call on a thread that is attached to the Java VM, and waits for it.
func withJNI(call func(*driver.AndroidContext)) {
	err := driver.RunNative(func(context any) error {
		c, ok := context.(*driver.AndroidContext)
		if !ok {
			return errors.New("no Android context")
		}
		call(c)
		return nil
	})
	if err != nil {
		log.Printf("android: cannot call the Java VM: %v", err)
	}
}
