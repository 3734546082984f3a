package session

import "testing"

func TestProvisionalPartIsPolledUntilItIsFinal(t *testing.T) {
	parts := newProvisionalParts(newSignal())
	ref := DocumentRef{Meeting: "m", Item: "i", Hash: fakeHash(1)}
	text := pageTextPart(ref, 1)
	if parts.markFinal(text, false) {
		t.Error("a part that was never provisional counts as replaced")
	}

	parts.track(text)
	parts.setPaused(ref, true)
	if len(parts.unpaused()) != 0 {
		t.Error("a paused document is polled")
	}

	parts.resumeAll()
	if len(parts.unpaused()[ref]) != 1 {
		t.Error("the document is not polled after a new connection")
	}
	if !parts.markFinal(text, false) || !parts.wasReplaced(text) || len(parts.unpaused()) != 0 {
		t.Error("the final part has not replaced the provisional one")
	}
}
