package session

// CodeErased is the server's error code for a file that was erased.
const CodeErased = "document_erased"

// isErased reports whether a file was erased. The caller holds s.mu.
func (s *Session) isErased(hash string) bool { return s.replica.Roster().ErasedFiles[hash] }
