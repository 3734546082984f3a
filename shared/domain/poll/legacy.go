package poll

// Release 0.1.0 called a vote tied whenever as many were in favour as against, however few, and did not count blank ballots.
// The results that it announced stay as they are. This file recognises them.

// PassedBelowHalf reports whether a motion passed with less than half of its base in favour, because the Chairman broke a
// tie. Only release 0.1.0 gave such a verdict.
func (r Result) PassedBelowHalf() bool {
	return r.Verdict == Passed && r.Reason == ChairmanVotedFor && 2*r.For < r.Base
}

// WithoutPassBelowHalf returns the result with the verdict that Tally gives, if PassedBelowHalf. Use it for a result that was
// counted before an upgrade and is announced afterwards.
func (r Result) WithoutPassBelowHalf() Result {
	if r.PassedBelowHalf() {
		r.setVerdict(Failed, TooFewVotes)
		r.NeedsConfirmation = false
	}
	return r
}

// LegacySecretResult converts the result of a secret poll to the one that release 0.1.0 computed from the same ballots. The
// two agree on whether the motion passed.
func (r Result) LegacySecretResult(p Poll) Result {
	r.BlankBallots = 0
	if p.Method != Approve || (r.Reason != TooFewVotes && !r.IsTie()) {
		return r
	}

	switch {
	case r.For != r.Against || r.For == 0:
		r.setVerdict(Failed, TooFewVotes)
	case r.Rule.ChairmanBreaksTie():
		r.setVerdict(Undecided, TiedSecret)
	case r.Reason == TooFewVotes:
		r.setVerdict(Failed, Tied)
	}

	return r
}
