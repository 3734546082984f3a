//go:build (linux || darwin || windows) && !android && !ios

package signkey

import (
	"fmt"
	"runtime"
	"slices"
	"sync"
	"unsafe"

	"github.com/ebitengine/purego"
)

// function is the position of a function in CK_FUNCTION_LIST (PKCS #11 version 2.40).
type function uintptr

const (
	cInitialize        function = 0
	cFinalize          function = 1
	cGetSlotList       function = 4
	cGetTokenInfo      function = 6
	cOpenSession       function = 12
	cLogin             function = 18
	cGetAttributeValue function = 24
	cFindObjectsInit   function = 26
	cFindObjects       function = 27
	cFindObjectsFinal  function = 28
	cSignInit          function = 42
	cSign              function = 43
)

// Constants of PKCS #11, under their names in the standard.
const (
	ckaClass              ulong = 0
	ckaValue              ulong = 0x11
	ckaID                 ulong = 0x102
	ckaAlwaysAuthenticate ulong = 0x202
	ckoCertificate        ulong = 1
	ckoPrivateKey         ulong = 3
	ckmRSAPKCS            ulong = 1
	ckmECDSA              ulong = 0x1041
	ckuUser               ulong = 1
	ckuContextSpecific    ulong = 2
	ckfSerialSession      ulong = 4
	ckfUserPINFinalTry    ulong = 0x20000
	ckfUserPINLocked      ulong = 0x40000
)

// errorByResult maps CK_RV values to errors. A nil error is a result that counts as success.
var errorByResult = map[ulong]error{
	0:     nil,             // CKR_OK
	0x100: nil,             // CKR_USER_ALREADY_LOGGED_IN
	0x191: nil,             // CKR_CRYPTOKI_ALREADY_INITIALIZED
	0xA0:  ErrWrongPIN,     // CKR_PIN_INCORRECT
	0xA1:  ErrWrongPIN,     // CKR_PIN_INVALID
	0xA2:  ErrWrongPIN,     // CKR_PIN_LEN_RANGE
	0xA4:  ErrPINLocked,    // CKR_PIN_LOCKED
	0x32:  ErrTokenRemoved, // CKR_DEVICE_REMOVED
	0x60:  ErrTokenRemoved, // CKR_KEY_HANDLE_INVALID
	0x82:  ErrTokenRemoved, // CKR_OBJECT_HANDLE_INVALID
	0xB0:  ErrTokenRemoved, // CKR_SESSION_CLOSED
	0xB3:  ErrTokenRemoved, // CKR_SESSION_HANDLE_INVALID
	0xE0:  ErrTokenRemoved, // CKR_TOKEN_NOT_PRESENT
}

// Limits on what a token returns.
const (
	maxSlots, maxObjects = 64, 64
	maxAttributeBytes    = 16 << 10
	maxSignatureBytes    = 1024
)

func callFunction(address uintptr, args ...uintptr) ulong {
	result, _, _ := purego.SyscallN(address, args...)
	return ulong(result) //nolint:unconvert // needed on Windows
}

// driverMu is held while a driver is open, because drivers have global state and are not initialized for threads.
var driverMu sync.Mutex

// driver is an initialized PKCS #11 library.
type driver struct {
	functions unsafe.Pointer // CK_FUNCTION_LIST
	pinned    runtime.Pinner // Go memory that the library may use until close
}

// openDriver loads and initializes a library. Initializing it for each use makes it notice newly inserted tokens. The
// library is never unloaded, because some drivers leave threads running.
func openDriver(library string) (*driver, error) {
	getFunctionList, err := loadSymbol(library, "C_GetFunctionList")
	if err != nil {
		return nil, err
	}

	d := &driver{}
	list := new(unsafe.Pointer)
	result := callFunction(getFunctionList, pin(d, list))
	d.pinned.Unpin()

	d.functions = *list
	if result != 0 || d.functions == nil {
		return nil, fmt.Errorf("signkey: %s has no function list", library)
	}

	driverMu.Lock()
	if err := d.call(cInitialize, 0); err != nil {
		driverMu.Unlock()
		return nil, err
	}

	return d, nil
}

// close ends all sessions, which also logs out.
func (d *driver) close() {
	_ = d.call(cFinalize, 0) // nothing can be done about a failure
	d.pinned.Unpin()
	driverMu.Unlock()
}

// pin returns the address of p, which stays valid until the driver is closed.
func pin[T any](d *driver, p *T) uintptr {
	d.pinned.Pin(p)
	return uintptr(unsafe.Pointer(p)) //nolint:gosec // pinned
}

// bytesOf returns the memory of a value.
func bytesOf[T uint32 | uintptr](value T) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(&value)), unsafe.Sizeof(value)) //nolint:gosec // the value's own size
}

// valueAt reads a value from memory that may be unaligned.
func valueAt[T uint32 | uintptr](memory []byte) (value T) {
	target := unsafe.Slice((*byte)(unsafe.Pointer(&value)), unsafe.Sizeof(value)) //nolint:gosec // the value's own size
	copy(target, memory)
	return value
}

const pointerSize = unsafe.Sizeof(uintptr(0))

func (d *driver) call(f function, args ...uintptr) error {
	offset := firstFunctionOffset + uintptr(f)*pointerSize
	entry := unsafe.Slice((*byte)(unsafe.Add(d.functions, offset)), pointerSize) //nolint:gosec // within CK_FUNCTION_LIST
	result := callFunction(valueAt[uintptr](entry), args...)
	if err, known := errorByResult[result]; known {
		return err
	}
	return fmt.Errorf("signkey: PKCS #11 function %d returned %#x", f, result)
}

// attribute encodes a CK_ATTRIBUTE or a CK_MECHANISM, which have the same layout.
func (d *driver) attribute(kind ulong, value []byte) []byte {
	var address uintptr
	if len(value) > 0 {
		address = pin(d, &value[0])
	}
	return slices.Concat(bytesOf(kind), bytesOf(address), bytesOf(ulong(len(value))))
}

// slots returns the slots that have a token.
func (d *driver) slots() []ulong {
	slots := make([]ulong, maxSlots)
	count := new(ulong(maxSlots))
	if d.call(cGetSlotList, 1, pin(d, &slots[0]), pin(d, count)) != nil {
		return nil
	}
	return slots[:min(*count, maxSlots)]
}

// tokenSession is a read-only session with a token.
type tokenSession struct {
	*driver
	slot, handle uintptr
}

func (d *driver) openSession(slot ulong) (tokenSession, error) {
	handle := new(ulong)
	err := d.call(cOpenSession, uintptr(slot), uintptr(ckfSerialSession), 0, 0, pin(d, handle)) //nolint:unconvert // ulong is uint32 on Windows
	return tokenSession{d, uintptr(slot), uintptr(*handle)}, err                                //nolint:unconvert // ulong is uint32 on Windows
}

// tokenFlags returns the flags of CK_TOKEN_INFO.
func (s tokenSession) tokenFlags() (ulong, error) {
	const infoSize, flagsOffset = 256, 96
	info := make([]byte, infoSize)
	err := s.call(cGetTokenInfo, s.slot, pin(s.driver, &info[0]))
	return valueAt[ulong](info[flagsOffset:]), err
}

// find returns the objects that have all the given attributes.
func (s tokenSession) find(attributes ...[]byte) ([]ulong, error) {
	template := slices.Concat(attributes...)
	if err := s.call(cFindObjectsInit, s.handle, pin(s.driver, &template[0]), uintptr(len(attributes))); err != nil {
		return nil, err
	}
	defer func() { _ = s.call(cFindObjectsFinal, s.handle) }() // the next call reports a broken session

	objects := make([]ulong, maxObjects)
	count := new(ulong)
	err := s.call(cFindObjects, s.handle, pin(s.driver, &objects[0]), maxObjects, pin(s.driver, count))
	return objects[:min(*count, maxObjects)], err
}

// read returns an attribute of an object, or nil if it cannot be read.
func (s tokenSession) read(object, kind ulong) []byte {
	value := make([]byte, maxAttributeBytes)
	template := s.attribute(kind, value)
	if s.call(cGetAttributeValue, s.handle, uintptr(object), pin(s.driver, &template[0]), 1) != nil { //nolint:unconvert // ulong is uint32 on Windows
		return nil
	}
	return value[:min(valueAt[ulong](template[unsafe.Sizeof(kind)+pointerSize:]), maxAttributeBytes)]
}
