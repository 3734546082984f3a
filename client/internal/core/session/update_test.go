package session

import "testing"

func TestIsOlderRelease(t *testing.T) {
	for _, c := range []struct {
		client, server string
		want           bool
	}{
		{"phonghop v1.9.0 (android)", "phonghop-server v1.10.0", true},
		{"phonghop 0.1.0-dev (windows)", "0.1.1", true},
		{"phonghop v1.2.0 (android)", "phonghop-server v1.2.0-5-gabc1234", false},
		{"phonghop v2.0.0 (linux)", "phonghop-server v1.9.9", false},
		{"phonghop 9f01f10f (linux)", "phonghop-server v1.0.0", false},
		{"phonghop v1.0.0 (linux)", "", false},
	} {
		if got := IsOlderRelease(c.client, c.server); got != c.want {
			t.Errorf("IsOlderRelease(%q, %q) = %v", c.client, c.server, got)
		}
	}
}
