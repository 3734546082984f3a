//go:build (linux || darwin) && !android && !ios

package signkey

import (
	"unsafe"

	"github.com/ebitengine/purego"
)

// CK_ULONG is as wide as a pointer.
type ulong = uintptr

// firstFunctionOffset is the offset of the first pointer in CK_FUNCTION_LIST.
const firstFunctionOffset = unsafe.Sizeof(uintptr(0))

// driverPatterns returns where token drivers are usually installed: SafeNet, Bit4id, Feitian and OpenSC.
func driverPatterns() (patterns []string) {
	for _, name := range []string{"libeTPkcs11", "libIDPrimePKCS11", "libbit4?pki", "libcastle*", "opensc-pkcs11"} {
		for _, dir := range []string{
			"/usr/lib", "/usr/lib64", "/usr/lib/*-linux-gnu", "/usr/lib/bit4id", "/usr/local/lib",
			"/Library/bit4id/pkcs11", "/Library/OpenSC/lib",
		} {
			patterns = append(patterns, dir+"/"+name+".so", dir+"/"+name+".dylib")
		}
	}

	return patterns
}

func loadSymbol(library, name string) (uintptr, error) {
	handle, err := purego.Dlopen(library, purego.RTLD_NOW|purego.RTLD_LOCAL)
	if err != nil {
		return 0, err
	}
	return purego.Dlsym(handle, name)
}
