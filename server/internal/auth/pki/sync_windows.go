package pki

// syncDir does nothing, because NTFS journals directory entries.
func syncDir(string) error { return nil }
