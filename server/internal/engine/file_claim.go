package engine

import (
	"context"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// fileAccessProof is the evidence that a user may add a file to a meeting by its hash. Knowing the hash is not enough:
// the user must have uploaded the file, be allowed to read it now, or be a secretary restoring a removed document.
type fileAccessProof struct {
	hash string
	// isUploadedOrReadableElsewhere is true if the user uploaded the file or may read it in another meeting.
	isUploadedOrReadableElsewhere bool
	// isConfidential is true if the file has handling rules. Then reading it in this meeting is enough only for a secretary.
	isConfidential bool
	// itemsWithFile lists the items of this meeting that have or once had the file.
	itemsWithFile []meeting.ItemID
}

// isValid reports whether the proof allows the person to add the file to a meeting in state s.
func (c *fileAccessProof) isValid(s meeting.State, person meeting.PersonID) bool {
	if c.isUploadedOrReadableElsewhere {
		return true
	}

	isSecretary := s.People[person].HasRole(meeting.Secretary)
	for _, i := range s.Agenda {
		if s.MaySeeItem(person, i) && findDocumentVersionByHash(s.Contents[i], c.hash).Hash != "" {
			return isSecretary || (!c.isConfidential && s.FileState(i, c.hash).IsOrdinary())
		}
	}

	return isSecretary && slices.ContainsFunc(c.itemsWithFile, func(i meeting.ItemID) bool { return s.MaySeeItem(person, i) })
}

// findReasonsPersonMayUseFile collects the evidence that the person may use the file that a command refers to. It does
// not check the person's access to the file in the command's target meeting. That meeting's actor checks this later,
// when it executes the command.
func (a *FileAccess) findReasonsPersonMayUseFile(
	ctx context.Context,
	person meeting.PersonID,
	id string,
	cmd meeting.Command,
) (*fileAccessProof, error) {
	hash, _ := meeting.AddedFile(cmd)
	if hash == "" {
		return nil, nil //nolint:nilnil // the command names no file
	}

	proof := &fileAccessProof{hash: hash, isConfidential: a.records.IsConfidential(hash)}
	attach, ok := cmd.(meeting.AttachDocument)
	if ok && a.catalog.isParticipant(string(person), attach.Source) && a.mayCopyFrom(string(person), attach.Source, hash) {
		_, ok, err := a.MayReadFile(ctx, string(person), attach.Source, "", hash)
		proof.isUploadedOrReadableElsewhere = ok
		if ok || err != nil {
			return proof, err
		}
	}

	proof.isUploadedOrReadableElsewhere = !proof.isConfidential && a.catalog.isIssuedSummaryOf(string(person), proof.hash)
	if proof.isUploadedOrReadableElsewhere {
		return proof, nil
	}

	var err error
	proof.isUploadedOrReadableElsewhere, err = a.files.WasUploadedBy(ctx, proof.hash, string(person))
	if err != nil || proof.isUploadedOrReadableElsewhere {
		return proof, err
	}

	streams, err := a.log.StreamsWithFile(ctx, proof.hash)
	if err != nil {
		return nil, err
	}

	for _, stream := range streams {
		name, _ := protocol.ParseStream(stream)
		if name.Meeting == id {
			proof.itemsWithFile = append(proof.itemsWithFile, name.Item)
			continue
		}

		if !a.catalog.isSharedShelfOrParticipant(string(person), name.Meeting) || !a.mayCopyFrom(string(person), name.Meeting, proof.hash) {
			continue
		}

		_, proof.isUploadedOrReadableElsewhere, err = a.MayReadFile(ctx, string(person), name.Meeting, string(name.Item), proof.hash)
		if err != nil || proof.isUploadedOrReadableElsewhere {
			return proof, err
		}
	}

	return proof, nil
}

// mayCopyFrom reports whether a person who may read a file in a meeting may also add it to another one. Only the
// meeting's secretaries may do so with a confidential file, because a copy has its own audience and recall.
// The same holds for a file that is held after a restore, whose rules are not in force yet.
func (a *FileAccess) mayCopyFrom(person, id, hash string) bool {
	if !a.records.IsConfidential(hash) {
		return true
	}

	uses := a.records.ConfidentialUses(hash)
	hasRulesThere := slices.ContainsFunc(uses, func(f ConfidentialFile) bool { return f.Meeting == id })
	return (hasRulesThere || len(uses) == 0) && a.catalog.isSecretaryOf(person, id)
}
