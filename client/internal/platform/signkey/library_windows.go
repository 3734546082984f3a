package signkey

import (
	"os"
	"path/filepath"

	"golang.org/x/sys/windows"
)

// On Windows, CK_ULONG has 32 bits and structures have no padding.
type ulong = uint32

// firstFunctionOffset is the offset of the first pointer in CK_FUNCTION_LIST.
const firstFunctionOffset = 2

// driverPatterns returns where token drivers are usually installed.
func driverPatterns() []string {
	patterns := []string{filepath.Join(os.Getenv("ProgramFiles"), `OpenSC Project\OpenSC\pkcs11\opensc-pkcs11.dll`)}
	system, err := windows.GetSystemDirectory()
	if err != nil {
		return patterns
	}

	// SafeNet, Bit4id, Feitian, and the builds that Vietnamese certificate authorities distribute.
	for _, name := range []string{
		"eTPKCS11.dll", "IDPrimePKCS11*.dll", "bit4?pki.dll", "*csp11*.dll", "vnptca_p11*.dll", "viettel-ca*.dll",
		"fptca*.dll", "BkavCA*.dll",
	} {
		patterns = append(patterns, filepath.Join(system, name))
	}

	return patterns
}

func loadSymbol(library, name string) (uintptr, error) {
	handle, err := windows.LoadLibraryEx(library, 0, windows.LOAD_WITH_ALTERED_SEARCH_PATH) // its dependencies are next to it
	if err != nil {
		return 0, err
	}
	return windows.GetProcAddress(handle, name)
}
