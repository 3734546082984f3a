package main

import (
	"encoding/json"
	"fmt"
	"io"
	"os"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
	"phonghop/shared/secretballot"
	"phonghop/shared/text"
)

type verifyVoteCommand struct {
	BallotListFile string `name:"file" arg:"" help:"The ballot list of a secret vote, as saved from a member's device." type:"existingfile"`
}

// maxBallotListBytes limits the size of the input file. It allows more than 100,000 ballots.
const maxBallotListBytes = 128 << 20

// Run recounts a published ballot list. It needs no server and no network.
func (c verifyVoteCommand) Run(out io.Writer) (err error) {
	f, err := os.Open(c.BallotListFile)
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }() // only read

	data, err := io.ReadAll(io.LimitReader(f, maxBallotListBytes+1))
	if err != nil {
		return err
	}
	if len(data) > maxBallotListBytes {
		return fmt.Errorf("%s is too large to be a ballot list", c.BallotListFile)
	}

	var l protocol.BallotList
	if err := json.Unmarshal(data, &l); err != nil {
		return fmt.Errorf("%s is not a ballot list: %w", c.BallotListFile, err)
	}

	r, err := secretballot.Recount(l)
	if err != nil {
		return fmt.Errorf("the ballot list is NOT valid: %w", err)
	}

	question, _ := text.CleanParagraphs(l.Question, 0, meeting.MaxQuestion)
	_, err = fmt.Fprintf(out, "%s\n\nAll %d ballots are signed by the vote's key and counted once; %d people took part.\n\n",
		question, len(l.Ballots), l.Taken)
	if err != nil {
		return err
	}

	for i, o := range r.Options {
		name, _ := text.CleanLine(l.Poll.Options[i].Label, 0, poll.MaxOptionLabelLen)
		if name == "" {
			name = l.Poll.Options[i].Key
		}

		if len(o.Grades) > 0 {
			_, err = fmt.Fprintf(out, "%8v  %s\n", o.Grades, name)
		} else {
			_, err = fmt.Fprintf(out, "%8d  %s\n", o.Count, name)
		}

		if err != nil {
			return err
		}
	}

	_, err = fmt.Fprintf(
		out,
		"\nverdict   %s %s (needed %d of %d)\nSHA-256   %s\n\nCompare the SHA-256 with the one that the meeting shows: only then is this the list of that vote.\n",
		r.Verdict,
		r.Reason,
		r.Needed,
		r.Base,
		l.Digest,
	)

	return err
}
