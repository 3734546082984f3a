//go:build !mobile

package osfile

import (
	"errors"
	"runtime"

	"golang.org/x/sys/windows"
)

// Open opens a file or folder, given by its absolute path, in the default program.
func Open(path string) error { return shellExecute("open", path) }

// printFile asks the default PDF program to print a file. Some, such as Microsoft Edge, do not offer that.
func printFile(path string) error { return shellExecute("print", path) }

func shellExecute(verb, path string) error {
	verbText, verbErr := windows.UTF16PtrFromString(verb)
	pathText, pathErr := windows.UTF16PtrFromString(path)
	if err := errors.Join(verbErr, pathErr); err != nil {
		return err
	}

	// ShellExecute may call shell extensions, which need COM on the calling thread.
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()

	if windows.CoInitializeEx(0, windows.COINIT_APARTMENTTHREADED|windows.COINIT_DISABLE_OLE1DDE) == nil {
		defer windows.CoUninitialize()
	}

	return windows.ShellExecute(0, verbText, pathText, nil, nil, windows.SW_SHOWNORMAL)
}
