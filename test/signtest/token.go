package signtest

import (
	"crypto/x509"
	"encoding/pem"
	"os"
	"path/filepath"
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
	key := WriteFile(t, "key.pem", pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: must(x509.MarshalPKCS8PrivateKey(id.Key))}))
	run(t, "softhsm2-util", "--init-token", "--free", "--label", "test", "--pin", PIN, "--so-pin", "13579135")
	run(t, "softhsm2-util", "--import", key, "--token", "test", "--label", "key", "--id", "01", "--pin", PIN)

	for objectID, c := range map[string]*x509.Certificate{"01": id.Certificate, "02": id.Issuer} {
		run(
			t,
			"pkcs11-tool",
			"--module",
			softHSMLibrary,
			"--token-label",
			"test",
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

	return Token{dir: filepath.Join(tokens, must(os.ReadDir(tokens))[0].Name()), unplugged: filepath.Join(t.TempDir(), "token")}
}

// Unplug removes the token.
func (k Token) Unplug() error { return os.Rename(k.dir, k.unplugged) }

// PlugIn undoes Unplug.
func (k Token) PlugIn() error { return os.Rename(k.unplugged, k.dir) }
