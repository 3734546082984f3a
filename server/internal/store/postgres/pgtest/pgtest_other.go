//go:build !unix

package pgtest

import "testing"

// Main runs the tests of a package that call Database.
func Main(m *testing.M) int { return m.Run() }

// Database skips the test: there is no PostgreSQL for tests on this system.
func Database(t testing.TB) string {
	t.Helper()
	t.Skip("PostgreSQL is started for tests on Unix only")
	return ""
}

// Server is a PostgreSQL server started for a test.
type Server struct{}

// Start skips the test.
func Start(t testing.TB, _ ...string) *Server {
	t.Skip("PostgreSQL is started for tests on Unix only")
	return nil
}

// Database is a stub for unsupported platforms. It is never called, because Start skips the test.
func (*Server) Database(testing.TB) string { return "" }

// Kill is a stub for unsupported platforms. It is never called, because Start skips the test.
func (*Server) Kill() {}

// Run is a stub for unsupported platforms. It is never called, because Start skips the test.
func (*Server) Run() error { return nil }
