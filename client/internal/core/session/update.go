package session

import (
	"fmt"
	"runtime"
	"slices"
	"strings"

	"phonghop/shared/protocol"
)

// UpdateURL returns the page on which the room offers the client's installers. It returns "" in a browser, which updates
// the client by reloading.
func (s *Server) UpdateURL() string {
	if runtime.GOOS == "js" {
		return ""
	}
	return s.BaseURL() + "/join"
}

// NeedsClientUpdate reports whether a newer client may resolve the error code.
func NeedsClientUpdate(code string) bool {
	return code == CodeClientTooOld || code == protocol.CodeVersionMismatch
}

// IsOlderRelease reports whether the client's release precedes the server's. The arguments are program names with
// versions, such as "phonghop v1.2.0 (android)". It returns false if either has no release number.
func IsOlderRelease(client, server string) bool {
	a := releaseNumbers(client)
	b := releaseNumbers(server)
	return a != nil && b != nil && slices.Compare(a, b) < 0
}

// releaseNumbers returns the major, minor and patch numbers in a program name, or nil.
func releaseNumbers(program string) []int {
	for word := range strings.FieldsSeq(program) {
		n := make([]int, 3)
		if _, err := fmt.Sscanf(strings.TrimPrefix(word, "v"), "%d.%d.%d", &n[0], &n[1], &n[2]); err == nil {
			return n
		}
	}
	return nil
}
