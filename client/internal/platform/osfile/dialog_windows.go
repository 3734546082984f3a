//go:build !mobile

package osfile

import (
	"fmt"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"unicode/utf16"
	"unsafe"

	"golang.org/x/sys/windows"
)

var (
	comdlg32 = windows.NewLazySystemDLL("comdlg32.dll")
	shell32  = windows.NewLazySystemDLL("shell32.dll")
)

// openFileName is OPENFILENAMEW.
type openFileName struct {
	size                         uint32
	owner, instance              uintptr
	filter, customFilter         *uint16
	maxCustomFilter, filterIndex uint32
	file                         *uint16
	maxFile                      uint32
	fileTitle                    *uint16
	maxFileTitle                 uint32
	initialDir, title            *uint16
	flags                        uint32
	fileOffset, fileExtension    uint16
	defaultExtension             *uint16
	_                            [4]uintptr // lCustData, lpfnHook, lpTemplateName, pvReserved
	_                            [2]uint32  // dwReserved, FlagsEx
}

// browseInfo is BROWSEINFOW.
type browseInfo struct {
	owner, root        uintptr
	displayName, title *uint16
	flags              uint32
	_                  [2]uintptr // lpfn, lParam
	_                  int32      // iImage
}

// Flags of openFileName and browseInfo.
const (
	ofnOverwritePrompt  = 0x2
	ofnHideReadOnly     = 0x4
	ofnNoChangeDir      = 0x8
	ofnAllowMultiSelect = 0x200
	ofnPathMustExist    = 0x800
	ofnFileMustExist    = 0x1000
	ofnExplorer         = 0x80000
	bifReturnOnlyFSDirs = 0x1
	bifNewDialogStyle   = 0x40
)

// selectionLength is the size of the buffer for the chosen names, in UTF-16 code units.
const selectionLength = 1 << 16

func canShowDialogs() bool { return comdlg32.Load() == nil && shell32.Load() == nil }

// wide returns text as a NUL-terminated UTF-16 string, or nil if it is empty. text may contain NULs.
func wide(text string) *uint16 {
	if text == "" {
		return nil
	}
	return &utf16.Encode([]rune(text + "\x00"))[0]
}

// show returns no paths if the user cancels.
func (d Dialog) show() ([]string, error) {
	// The dialogs need COM on the calling thread.
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()

	if windows.CoInitializeEx(0, windows.COINIT_APARTMENTTHREADED|windows.COINIT_DISABLE_OLE1DDE) == nil {
		defer windows.CoUninitialize()
	}

	buffer := make([]uint16, selectionLength)
	if d.Kind == Folder {
		return d.chooseFolder(buffer)
	}

	return d.chooseFiles(buffer)
}

func (d Dialog) chooseFiles(buffer []uint16) ([]string, error) {
	copy(buffer[:len(buffer)-1], utf16.Encode([]rune(d.Name)))
	request := openFileName{
		owner:      d.Parent,
		file:       &buffer[0],
		maxFile:    selectionLength,
		initialDir: wide(filepath.FromSlash(d.Folder)),
		title:      wide(d.Title),
		flags:      ofnExplorer | ofnHideReadOnly | ofnNoChangeDir | ofnPathMustExist,
	}

	request.size = uint32(unsafe.Sizeof(request))
	if len(d.Extensions) > 0 {
		request.filter = wide(d.FilterName + "\x00*" + strings.Join(d.Extensions, ";*") + "\x00")
	}

	function := "GetOpenFileNameW"
	switch d.Kind {
	case Save:
		function = "GetSaveFileNameW"
		request.defaultExtension = wide(strings.TrimPrefix(filepath.Ext(d.Name), "."))
		request.flags |= ofnOverwritePrompt
	case OpenMany:
		request.flags |= ofnFileMustExist | ofnAllowMultiSelect
	default:
		request.flags |= ofnFileMustExist
	}

	if ok, _, _ := comdlg32.NewProc(function).Call(uintptr(unsafe.Pointer(&request))); int32(ok) == 0 {
		if code, _, _ := comdlg32.NewProc("CommDlgExtendedError").Call(); uint32(code) != 0 {
			return nil, fmt.Errorf("%s failed with code %#x", function, uint32(code))
		}
		return nil, nil
	}

	first := windows.UTF16ToString(buffer)
	// Several files come as the folder and their names, each followed by a NUL. An empty name ends the list.
	rest := buffer[slices.Index(buffer, 0)+1:]

	if d.Kind != OpenMany || request.fileOffset == 0 || buffer[request.fileOffset-1] != 0 {
		return []string{first}, nil
	}

	var paths []string
	for end := slices.Index(rest, 0); end > 0; end = slices.Index(rest, 0) {
		paths = append(paths, filepath.Join(first, windows.UTF16ToString(rest)))
		rest = rest[end+1:]
	}

	return paths, nil
}

func (d Dialog) chooseFolder(buffer []uint16) ([]string, error) {
	request := browseInfo{
		owner:       d.Parent,
		displayName: &buffer[0],
		title:       wide(d.Title),
		flags:       bifReturnOnlyFSDirs | bifNewDialogStyle,
	}

	item, _, _ := shell32.NewProc("SHBrowseForFolderW").Call(uintptr(unsafe.Pointer(&request)))
	if item == 0 {
		return nil, nil
	}
	defer func() { _, _, _ = shell32.NewProc("ILFree").Call(item) }()

	if ok, _, _ := shell32.NewProc("SHGetPathFromIDListW").Call(item, uintptr(unsafe.Pointer(&buffer[0]))); int32(ok) == 0 {
		return nil, ErrUnavailable
	}

	return []string{windows.UTF16ToString(buffer)}, nil
}
