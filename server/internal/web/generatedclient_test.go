package web_test

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"phonghop/server/servertest"
	"phonghop/test/prereq"
)

const (
	clientGenerator = "github.com/oapi-codegen/oapi-codegen/v2/cmd/oapi-codegen@v2.9.0"
	clientModule    = "module client\n\ngo 1.26\n\nrequire github.com/oapi-codegen/runtime v1.10.1\n"
)

// The OpenAPI document must be enough to write a working client.
func TestGeneratedClient(t *testing.T) {
	prereq.SkipInQuickTier(t, "oapi-codegen, which it downloads")
	r := servertest.New(t)
	dir := t.TempDir()
	f, _ := holdMeetingWithSecrets(t, r)
	s := newOtherSystem(f.secretary, "a")

	err := errors.Join(os.CopyFS(dir, os.DirFS("testdata/generatedclient")),
		os.WriteFile(filepath.Join(dir, "go.mod"), []byte(clientModule), 0o600),
		os.WriteFile(filepath.Join(dir, "openapi.json"), []byte(s.fetchBody("/api/v1/openapi.json")), 0o600))
	if err != nil {
		t.Fatal(err)
	}

	for _, args := range [][]string{
		{"run", clientGenerator, "-package", "client", "-generate", "types,client", "-o", "client.go", "openapi.json"},
		{"mod", "tidy"},
		{"test", "-count=1", "."},
	} {
		cmd := exec.CommandContext(t.Context(), "go", args...)
		cmd.Dir = dir
		cmd.Env = append(cmd.Environ(),
			"GOFLAGS=-trimpath",
			"GOWORK=off",
			"SERVER_URL="+r.URL,
			"API_KEY="+s.token,
			"MEETING="+testMeetingID,
			"PDF="+string(servertest.PDF("first", 2)),
		)

		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("go %v: %v\n%s", args, err, out)
		}
	}
}
