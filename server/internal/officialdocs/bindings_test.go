package officialdocs

import (
	"slices"
	"testing"

	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func TestACertificateIsProposedOncePerHolder(t *testing.T) {
	proposal := func(holder, by roster.PersonID) protocol.Binding {
		return protocol.Binding{Certificate: roster.Certificate{Fingerprint: "f", Person: holder, By: by}, Own: by == "me"}
	}

	got := withoutRepeatedProposals([]protocol.Binding{
		proposal("me", "b"),
		proposal("me", "me"),
		proposal("other", "c"),
		proposal("me", "a"),
	})
	if want := []protocol.Binding{proposal("me", "me"), proposal("other", "c")}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
