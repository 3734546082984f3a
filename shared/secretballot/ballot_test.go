package secretballot_test

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"errors"
	"fmt"
	"sync"
	"testing"

	"github.com/cloudflare/circl/blindsign/blindrsa"

	"phonghop/shared/secretballot"
)

var testKey = sync.OnceValue(func() *rsa.PrivateKey { return generateKey(2048) })

func generateKey(bits int) *rsa.PrivateKey {
	k, err := rsa.GenerateKey(rand.Reader, bits)
	if err != nil {
		panic(err)
	}
	return k
}

func publicKeyDER(t testing.TB, k any) []byte {
	t.Helper()
	der, err := x509.MarshalPKIXPublicKey(k)
	if err != nil {
		t.Fatal(err)
	}
	return der
}

func newSeed(b byte) []byte { return bytes.Repeat([]byte{b}, secretballot.SeedSize) }

func signToken(t testing.TB, k *rsa.PrivateKey, voteName string, s []byte) (secretballot.Token, []byte) {
	t.Helper()
	r, err := secretballot.NewBlindSignatureRequest(voteName, publicKeyDER(t, &k.PublicKey), s)
	if err != nil {
		t.Fatal(err)
	}

	blindSig, err := blindrsa.NewSigner(k).BlindSign(r.BlindedToken())
	if err != nil {
		t.Fatal(err)
	}

	signature, err := r.UnblindSignature(blindSig)
	if err != nil {
		t.Fatal(err)
	}

	return r.Token(), signature
}

func TestBlindSignatureVerifies(t *testing.T) {
	token, signature := signToken(t, testKey(), "m/i/v", newSeed(1))
	c, err := secretballot.NewVerifier("m/i/v", publicKeyDER(t, &testKey().PublicKey))
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Verify(token, signature); err != nil {
		t.Error(err)
	}

	other := token
	other[0] ^= 1
	bent := bytes.Clone(signature)
	bent[9] ^= 1

	for name, err := range map[string]error{
		"another token":    c.Verify(other, signature),
		"a bent signature": c.Verify(token, bent),
		"half a signature": c.Verify(token, signature[:100]),
		"none":             c.Verify(token, nil),
		"zeros":            c.Verify(token, make([]byte, c.SignatureSize())),
		"too large":        c.Verify(token, bytes.Repeat([]byte{0xff}, c.SignatureSize())),
	} {
		if !errors.Is(err, secretballot.ErrForgedSignature) {
			t.Errorf("%s: %v", name, err)
		}
	}

	elsewhere, err := secretballot.NewVerifier("m/i/w", publicKeyDER(t, &testKey().PublicKey))
	if err != nil {
		t.Fatal(err)
	}
	if err := elsewhere.Verify(token, signature); !errors.Is(err, secretballot.ErrForgedSignature) {
		t.Errorf("the signature of another vote: %v", err)
	}
}

// For one vote, a seed always produces an identical request, even after a restart. For another vote, that seed produces
// a different request.
func TestRequestIsDeterministic(t *testing.T) {
	pub := publicKeyDER(t, &testKey().PublicKey)
	make := func(vote string, k []byte, s []byte) string {
		r, err := secretballot.NewBlindSignatureRequest(vote, k, s)
		if err != nil {
			t.Fatal(err)
		}
		return fmt.Sprintf("%x %x", r.Token(), r.BlindedToken())
	}

	first := make("m/i/v", pub, newSeed(1))
	if again := make("m/i/v", pub, newSeed(1)); again != first {
		t.Errorf("%s\n%s", first, again)
	}

	for name, other := range map[string]string{
		"vote": make("m/i/w", pub, newSeed(1)), "seed": make("m/i/v", pub, newSeed(2)),
		"key": make("m/i/v", publicKeyDER(t, &generateKey(2048).PublicKey), newSeed(1)),
	} {
		if other == first || other[:64] == first[:64] {
			t.Errorf("another %s makes the same token", name)
		}
	}
}

func TestUnblindRejectsInvalidSignature(t *testing.T) {
	r, err := secretballot.NewBlindSignatureRequest("m/i/v", publicKeyDER(t, &testKey().PublicKey), newSeed(1))
	if err != nil {
		t.Fatal(err)
	}

	for name, blindSig := range map[string][]byte{
		"nothing":     nil,
		"zeros":       make([]byte, 256),
		"the request": r.BlindedToken(),
		"more":        make([]byte, 257),
	} {
		if _, err := r.UnblindSignature(blindSig); !errors.Is(err, secretballot.ErrForgedSignature) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestInvalidKeysAreRejected(t *testing.T) {
	curve, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}

	odd := testKey().PublicKey
	odd.E = 3
	for name, der := range map[string][]byte{
		"none": nil, "noise": []byte("key"), "a curve": publicKeyDER(t, &curve.PublicKey), "exponent 3": publicKeyDER(t, &odd),
	} {
		if _, err := secretballot.NewBlindSignatureRequest("v", der, newSeed(1)); err == nil {
			t.Errorf("%s is taken for a key", name)
		}
		if _, err := secretballot.NewVerifier("v", der); err == nil {
			t.Errorf("%s is taken for a key", name)
		}
	}

	if _, err := secretballot.NewBlindSignatureRequest("v", publicKeyDER(t, &testKey().PublicKey), []byte("short")); err == nil {
		t.Error("a short seed is taken")
	}
}

// BenchmarkKeySizes measures the ballot operations for each RSA key size: key generation, blinding on a device, and
// signing and verifying on the server.
func BenchmarkKeySizes(b *testing.B) {
	for _, bits := range []int{2048, 3072, 4096} {
		k := generateKey(bits)
		pub := publicKeyDER(b, &k.PublicKey)
		token, signature := signToken(b, k, "m/i/v", newSeed(1))

		c, err := secretballot.NewVerifier("m/i/v", pub)
		if err != nil {
			b.Fatal(err)
		}

		r, err := secretballot.NewBlindSignatureRequest("m/i/v", pub, newSeed(1))
		if err != nil {
			b.Fatal(err)
		}

		signer := blindrsa.NewSigner(k)
		for name, f := range map[string]func() error{
			"make": func() error {
				generateKey(bits)
				return nil
			},
			"blind": func() error {
				_, err := secretballot.NewBlindSignatureRequest("m/i/v", pub, newSeed(1))
				return err
			},
			"sign": func() error {
				_, err := signer.BlindSign(r.BlindedToken())
				return err
			},
			"check": func() error { return c.Verify(token, signature) },
		} {
			b.Run(fmt.Sprint(name, "/", bits), func(b *testing.B) {
				for b.Loop() {
					if err := f(); err != nil {
						b.Fatal(err)
					}
				}
			})
		}
	}
}

func TestParsePublicKeyAcceptsOnlyWhatX509Accepts(t *testing.T) {
	valid := publicKeyDER(t, &generateKey(2048).PublicKey)
	inputs := [][]byte{valid, append(bytes.Clone(valid), 0)}
	for bit := range 8 * len(valid) {
		changed := bytes.Clone(valid)
		changed[bit/8] ^= 1 << (bit % 8)
		inputs = append(inputs, changed, valid[:bit/8])
	}

	for i, der := range inputs {
		got, err := secretballot.ParsePublicKey(der)
		if want, _ := x509.ParsePKIXPublicKey(der); (err == nil && !got.Equal(want)) || (err != nil && i == 0) {
			t.Errorf("%x: got %v, %v, want %v", der, got, err, want)
		}
	}
}
