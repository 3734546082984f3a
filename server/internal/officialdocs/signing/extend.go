package signing

import (
	"cmp"
	"context"
	"slices"
	"time"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/signature/trust"
	"phonghop/server/internal/files/signature/tsa"
	"phonghop/server/internal/officialdocs/pades"
)

// renewalAge is the age from which a document timestamp is followed by a new one. Timestamp certificates last several years.
const renewalAge = 365 * 24 * time.Hour

// Extension is a signed file with the updates that keep its signatures verifiable (PAdES B-LT and B-LTA).
type Extension struct {
	File []byte
	// Timestamp is the certified time of the document timestamp at the end of File, or zero if it ends without one.
	Timestamp time.Time
	// TimestampErr says why Extend could not add a timestamp; see trust.Store.Timestamp.
	TimestampErr error
	// LacksValidationData is trust.ValidationData.Incomplete.
	LacksValidationData bool
	// Complete is as in official.Extension.
	Complete bool
}

// Extender extends signed files. Set the exported fields. After its timestamp server has failed once, it does not wait for it
// again. It is not safe for concurrent use.
type Extender struct {
	Worker document.JobRunner
	Trust  *trust.Store
	Now    time.Time
	// Offline makes it act as if the room had no timestamp server.
	Offline bool
	// Yield is called with each request to the timestamp server; see admission.Ticket.Yield. It must call wait.
	Yield func(ctx context.Context, wait func()) error

	timestampErr error
}

// Extend appends the room's certificates and revocation lists for the signatures of old.File, and a document timestamp. It
// returns the same file if that has all of them and a recent timestamp. A failing timestamp server is not an error: a file that
// never had a timestamp then gets only the validation data.
func (x *Extender) Extend(ctx context.Context, old Extension, signatures []document.Signature) (Extension, error) {
	set, err := x.Trust.CurrentAndAt(ctx, CertifiedTimes(signatures))
	if err != nil {
		return old, err
	}

	data := ValidationDataOf(set, signatures, x.Now, old.Complete)
	out := old
	isCertified := !slices.ContainsFunc(signatures, func(s document.Signature) bool { return !s.IsCertified() })

	// The second round adds the certificates of the first round's timestamp. B-LTA also needs it if that one stands in for a
	// signature's own timestamp.
	needsBothRounds := !isCertified && old.Timestamp.IsZero()
	wasInterrupted := !old.Timestamp.IsZero() && !old.Complete && !data.Incomplete
	for round := range 2 {
		out.LacksValidationData = data.Incomplete
		file, err := x.Worker.RunJob(ctx, ValidationDataJob, out.File, data)
		if err != nil {
			return out, err
		}

		isResuming := wasInterrupted && round == 0
		isDue := x.Now.Sub(out.Timestamp) >= renewalAge || needsBothRounds || isResuming
		if len(file) == len(out.File) && !isDue {
			return out, nil
		}

		stamped, token, err := x.addTimestamp(ctx, file)
		out.TimestampErr = x.timestampErr
		if x.timestampErr != nil {
			if out.Timestamp.IsZero() {
				out.File = file
				out.Complete = isCertified && !data.Incomplete
			} else if round > 0 {
				out.Complete = old.Complete // this attempt did not finish
			}
			return out, nil
		} else if err != nil {
			return out, err
		}

		if round == 0 { // the room's clock may be behind
			data = ValidationDataOf(set, signatures, token.Time, old.Complete)
		}

		set.AddValidationData(&data, token.Certificates, token.Time)
		out.File = stamped
		out.Timestamp = token.Time
		out.Complete = !data.Incomplete
	}

	return out, nil
}

// CertifiedTimes returns the times of all timestamps of the signatures.
func CertifiedTimes(signatures []document.Signature) (times []time.Time) {
	for _, s := range signatures {
		for _, t := range s.Timestamps {
			times = append(times, t.Time)
		}
	}
	return times
}

// ValidationDataOf returns what a set has for the signers and their timestamps. A signature whose time is not certified must be
// shown to be valid now. If the file isComplete, the set may lack the data: it does not keep all revocation lists.
func ValidationDataOf(set *trust.Set, signatures []document.Signature, now time.Time, isComplete bool) (data trust.ValidationData) {
	isInvalid := false
	for _, s := range signatures {
		at := cmp.Or(s.Certified.Time, now)
		set.AddValidationData(&data, s.Certificates, at)
		wasRevoked := !s.RevokedAt.IsZero() && !s.RevokedAt.After(at)
		isInvalid = isInvalid || at.After(s.ValidUntil) || wasRevoked
		for _, t := range s.Timestamps {
			set.AddValidationData(&data, t.Certificates, t.Time)
		}
	}

	data.Incomplete = isInvalid || (data.Incomplete && !isComplete)
	return data
}

func (x *Extender) addTimestamp(ctx context.Context, file []byte) (stamped []byte, token tsa.Token, err error) {
	if x.Offline {
		x.timestampErr = trust.ErrNoTimestampServer
	}
	if x.timestampErr != nil {
		return nil, token, x.timestampErr
	}

	prepared, err := x.Worker.RunJob(ctx, TimestampJob, file, nil)
	if err != nil {
		return nil, token, err
	}

	stamped, err = pades.AttachTimestamp(prepared, func(data []byte) (der []byte, _ error) {
		err := x.Yield(ctx, func() { token, der, x.timestampErr = x.Trust.Timestamp(ctx, data) })
		return der, cmp.Or(x.timestampErr, err)
	})

	return stamped, token, err
}
