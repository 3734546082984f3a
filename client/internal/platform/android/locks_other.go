//go:build !android

package android

func acquire(lockKind) (release func()) { return func() {} }
