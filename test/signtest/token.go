package signtest

import (
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"phonghop/test/prereq"
)

const softHSMLibrary = "/usr/lib/softhsm/libsofthsm2.so"

// Token is a SoftHSM2 token.
type Token struct{ dir, unplugged string }

// NewToken creates a token that holds the identity, and makes it the only token that the client finds. It sets
// environment variables, so the test cannot be parallel.
func NewToken(t testing.TB, id Identity) Token {
	t.Helper()
	prereq.RequirePrograms(t, "softhsm2-util", "pkcs11-tool")
	tokens := t.TempDir()
	t.Setenv("SOFTHSM2_CONF", WriteFile(t, "softhsm2.conf", []byte("directories.tokendir = "+tokens+"\n")))
	t.Setenv("PHONGHOP_PKCS11_LIBRARY", softHSMLibrary)

	return addToken(t, tokens, id)
}

// NewAnother creates one more token that the client finds.
func (k Token) NewAnother(t testing.TB, id Identity) Token {
	t.Helper()
	return addToken(t, filepath.Dir(k.dir), id)
}

// addToken creates a token in the folder that SOFTHSM2_CONF names.
func addToken(t testing.TB, tokens string, id Identity) Token {
	t.Helper()
	pattern := filepath.Join(tokens, "*")
	others := must(filepath.Glob(pattern))
	label := rand.Text()

	key := WriteFile(t, "key.pem", pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: must(x509.MarshalPKCS8PrivateKey(id.Key))}))
	run(t, "softhsm2-util", "--init-token", "--free", "--label", label, "--pin", PIN, "--so-pin", "13579135")
	run(t, "softhsm2-util", "--import", key, "--token", label, "--label", "key", "--id", "01", "--pin", PIN)

	for objectID, c := range map[string]*x509.Certificate{"01": id.Certificate, "02": id.Issuer} {
		run(
			t,
			"pkcs11-tool",
			"--module",
			softHSMLibrary,
			"--token-label",
			label,
			"--pin",
			PIN,
			"--type",
			"cert",
			"--id",
			objectID,
			"--write-object",
			WriteFile(t, "c.der", c.Raw),
		)
	}

	created := slices.DeleteFunc(must(filepath.Glob(pattern)), func(dir string) bool { return slices.Contains(others, dir) })
	return Token{dir: created[0], unplugged: filepath.Join(t.TempDir(), "token")}
}

// Unplug removes the token.
func (k Token) Unplug() error { return os.Rename(k.dir, k.unplugged) }

// PlugIn undoes Unplug.
func (k Token) PlugIn() error { return os.Rename(k.unplugged, k.dir) }
