//go:build js || android || ios || mobile

package osfile

// HasDialogs returns false, because browsers and mobile systems have their own ways to choose files.
func HasDialogs() bool { return false }

// Show returns ErrUnavailable.
func (Dialog) Show() ([]string, error) { return nil, ErrUnavailable }

// Open returns ErrUnavailable.
func Open(string) error { return ErrUnavailable }

// Print returns ErrUnavailable.
func Print(string, []byte) (printed bool, err error) { return false, ErrUnavailable }

// RemovePrintFiles does nothing.
func RemovePrintFiles() {}

// ExpirePrintFiles does nothing.
func ExpirePrintFiles() {}
