package official

import (
	"testing"
)

func TestSignerIsAnAccountAndNotAName(t *testing.T) {
	v := Version{Signers: Signers{Chair: Signer{Person: "hung", Name: "Hùng"}}}
	for w, want := range map[Viewer]bool{{Person: "hung"}: true, {Person: "namesake", IsChair: true, IsSecretary: true}: false, {}: false} {
		if w.IsSigner(v, ChairSigner) != want || w.IsSigner(v, SecretarySigner) || w.IsSigner(v, Seal) != w.IsSecretary {
			t.Errorf("%+v: want signer %t", w, want)
		}
	}
}
