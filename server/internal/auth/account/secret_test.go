package account

import (
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/roster"
)

func TestValidateSecret(t *testing.T) {
	for secret, want := range map[string]WeakSecretReason{
		"493817": "", "49381720": "", "493817204915": "", "4938172049158": "",
		"mật mã riêng": "", "Thanh7hai": "", "mùa xuân": "", "135792": "", "700200": "",

		"100200": IsDate, "300475": IsDate, "02091945": IsDate,

		"": TooShort, "1": TooShort, "49381": TooShort, "abc1234": TooShort, "ếếếếế": TooShort, "49381a": TooShort,
		strings.Repeat("4938", 33): TooLong, strings.Repeat("ếử", 22): TooLong, strings.Repeat("ế9u", 100_000): TooLong,
		"000000": TooCommon, "111111": TooCommon, "999999999999": TooCommon, "123456": TooCommon, "654321": TooCommon,
		"234567890": TooCommon, "890123": TooCommon, "210987": TooCommon, "121212": TooCommon, "123123": TooCommon,
		"112233": TooCommon, "abcdefgh": TooCommon, "hgfedcba": TooCommon, "aaaaaaaa": TooCommon, "Password": TooCommon,
		"MatKhau123": TooCommon, "phonghop": TooCommon,
		"4938\n17": InvalidText, "mat\x00khau rieng": InvalidText, "\xff\xfe493817": InvalidText, "matkhau\u202erieng": InvalidText,
	} {
		got, err := normaliseAndValidate(secret)
		var weak *WeakSecretError
		switch {
		case want == "" && (err != nil || got != secret):
			t.Errorf("%q: %q, %v", secret, got, err)
		case want != "" && (!errors.As(err, &weak) || weak.Reason != want):
			t.Errorf("%.30q: %v, want %s", secret, err, want)
		}
	}
}

func FuzzAccept(f *testing.F) {
	f.Add("493817")
	f.Add("e\u0302\u0301e\u0302\u0301e\u0302\u0301e\u0302\u0301x")
	f.Fuzz(func(t *testing.T, s string) {
		out, err := normaliseAndValidate(s)
		if err != nil {
			return
		}
		if len(out) > maxSecretBytes || len(out) < minPINDigits {
			t.Errorf("%q has %d bytes", out, len(out))
		}
		if again, ok := normaliseSecret(s); !ok || again != out {
			t.Errorf("nobody can sign in with %q", s)
		}
		if again, err := normaliseAndValidate(out); err != nil || again != out {
			t.Errorf("%q is not stable: %q, %v", s, again, err)
		}
	})
}

func TestSecretHashing(t *testing.T) {
	h, err := newHasher(HashParams{MemoryKiB: 64, Iterations: 1}, rand.Reader)
	if err != nil {
		t.Fatal(err)
	}

	one, err := h.hashSecret(t.Context(), "493817")
	if err != nil {
		t.Fatal(err)
	}

	two, err := h.hashSecret(t.Context(), "493817")
	if err != nil || one == two {
		t.Errorf("two hashes of one PIN are equal, want different salts (error %v)", err)
	}

	read, err := parseHash(one)
	if err != nil || read.String() != one || !read.matches("493817") || read.matches("493818") || read.matches("") {
		t.Errorf("%s: %v", one, err)
	}
	if h.needsRehash(read) {
		t.Error("a new hash is outdated")
	}

	for _, p := range []HashParams{
		{MemoryKiB: 65, Iterations: 1},
		{MemoryKiB: 64, Iterations: 2},
		{MemoryKiB: 64, Iterations: 1, Threads: 2},
	} {
		other, err := newHasher(p, rand.Reader)
		if err != nil {
			t.Fatal(err)
		}
		if !other.needsRehash(read) {
			t.Errorf("with %+v it is not outdated", p)
		}
	}

	if h.dummyHash.String() == (argon2Hash{}).String() || h.needsRehash(h.dummyHash) {
		t.Error("dummy hash has other parameters than a real one, so timing reveals unknown accounts")
	}
}

// The expected hash comes from the tests of the argon2 reference implementation. This command produces it: echo -n
// password | argon2 somesalt -id -t 2 -m 16 -p 1 -l 32
func TestHashMatchesReferenceVector(t *testing.T) {
	h, err := parseHash("$argon2id$v=19$m=65536,t=2,p=1$c29tZXNhbHQ$CTFhFdXPJO1aFaMaO6Mm5c8y7cJHAph8ArZWb2GRPPc")
	if err != nil || !h.matches("password") {
		t.Errorf("not matched: %v", err)
	}
}

func TestParseHashRejectsInvalidInput(t *testing.T) {
	const good = "$argon2id$v=19$m=64,t=1,p=1$AAAAAAAAAAAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAA"
	if _, err := parseHash(good); err != nil {
		t.Fatal(err)
	}

	for _, change := range [][2]string{
		{"argon2id", "argon2i"}, {"v=19", "v=16"}, {"m=64", "m=4294967295"}, {"m=64", "m=4294967296"}, {"m=64", "m=0"},
		{"t=1", "t=0"}, {"t=1", "t=9999999"}, {"p=1", "p=0"}, {"p=1", "p=255"}, {"p=1", "p=1,x"}, {"m=64", "m=064"},
		{"m=64,", ""}, {"$AAAAAAAAAAAAAAAAAAAAAA", ""}, {"$AAAAAAAAAAAAAAAAAAAAAA", "$"}, {"AAA$", "AA=$"}, {"$AAAA", "$AA\nAA"},
	} {
		if bad := strings.Replace(good, change[0], change[1], 1); bad == good {
			t.Errorf("%v changes nothing", change)
		} else if _, err := parseHash(bad); !errors.Is(err, errInvalidHash) {
			t.Errorf("parseHash(%q) error = %v, want errInvalidHash", bad, err)
		}
	}
}

func FuzzParseHash(f *testing.F) {
	f.Add("$argon2id$v=19$m=64,t=1,p=1$AAAAAAAAAAAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAA")
	f.Fuzz(func(t *testing.T, s string) {
		h, err := parseHash(s)
		if err != nil {
			return
		}
		if h.String() != s {
			t.Errorf("%q became %q", s, h)
		}
		if h.memoryKiB < 1024 && h.iterations < 4 && h.threads < 4 {
			h.matches("493817") // does not panic
		}
	})
}

var testTime = time.Date(2026, 9, 14, 8, 0, 0, 0, time.UTC)

func TestBlockedAddressStaysBlockedWhenTableIsFull(t *testing.T) {
	th := newSignInRateLimiter()
	from := func(i int, address string) error {
		return th.countFailedGuess(
			signInAttempt{roster.PersonID(fmt.Sprint("p", i)), deviceIdentity{ID: fmt.Sprint("d", i)}, address, false},
			accountGuessLimit,
			testTime,
		)
	}

	for i := 0; from(i, "192.168.1.20") == nil; i++ {
	}

	for i := range maxRateLimiterEntries + 300 {
		if err := from(i, fmt.Sprintf("10.0.%d.%d", i/250, i%250)); err != nil {
			t.Fatal(err)
		}
	}

	if n := max(len(th.backoffs), len(th.bucketByDevice), len(th.bucketByNetwork)); n > maxRateLimiterEntries {
		t.Errorf("a table has %d entries", n)
	}
	if from(-1, "192.168.1.20") == nil {
		t.Error("the flood has refilled the address")
	}
}

func TestShortDeviceIDsAreNotRemembered(t *testing.T) {
	var st accountSignInState
	st.rememberDevice(deviceIdentity{ID: "1"}, false)
	if len(st.Devices) > 0 {
		t.Error("a device id that can be guessed is known")
	}
}

func TestEvictedSessionIsNotCachedAgainByStaleRead(t *testing.T) {
	c := newSessionCache()
	r := StoredSession{TokenHash: TokenHash{1}}
	_, _, evictions := c.get(r.TokenHash) // then it is read from the store
	c.evict(r.TokenHash)                  // and ended
	c.put(r, evictions)
	if _, ok, _ := c.get(r.TokenHash); ok {
		t.Error("a session that has ended is remembered")
	}

	for i := range maxCachedSessions + 100 {
		_, _, evictions := c.get(r.TokenHash)
		c.put(StoredSession{TokenHash: TokenHash{byte(i), byte(i >> 8), byte(i >> 16)}}, evictions)
	}

	if len(c.sessions) != maxCachedSessions {
		t.Errorf("%d sessions are remembered", len(c.sessions))
	}
}

func BenchmarkHash(b *testing.B) {
	h, err := newHasher(HashParams{}, rand.Reader)
	if err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		h.dummyHash.matches("493817")
	}
}
