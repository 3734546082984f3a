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
			return isSecretary || !c.isConfidential && !hasRules(s.Contents[i], c.hash)
		}
	}

	return isSecretary && slices.ContainsFunc(c.itemsWithFile, func(i meeting.ItemID) bool { return s.MaySeeItem(person, i) })
}

// findReasonsPersonMayUseFile collects the evidence that the person may use the file that a command refers to. It does
// not check the person's access to the file in the command's target meeting. That meeting's actor checks this later,
// when it executes the command.
func (reg *Registry) findReasonsPersonMayUseFile(
	ctx context.Context,
	person meeting.PersonID,
	id string,
	cmd meeting.Command,
) (*fileAccessProof, error) {
	hash := hashOfAddedFile(cmd)
	if hash == "" {
		return nil, nil //nolint:nilnil // the command names no file
	}

	c := &fileAccessProof{hash: hash, isConfidential: reg.IsConfidential(hash)}
	attach, ok := cmd.(meeting.AttachDocument)
	if ok && reg.isParticipant(string(person), attach.Source) && reg.mayCopyFrom(string(person), attach.Source, hash) {
		_, ok, err := reg.MayReadFile(ctx, string(person), attach.Source, "", hash)
		c.isUploadedOrReadableElsewhere = ok
		if ok || err != nil {
			return c, err
		}
	}

	c.isUploadedOrReadableElsewhere = !c.isConfidential && reg.isIssuedSummaryOf(string(person), c.hash)
	if c.isUploadedOrReadableElsewhere {
		return c, nil
	}

	var err error
	c.isUploadedOrReadableElsewhere, err = reg.options.Files.WasUploadedBy(ctx, c.hash, string(person))
	if err != nil || c.isUploadedOrReadableElsewhere {
		return c, err
	}

	streams, err := reg.options.Log.StreamsWithFile(ctx, c.hash)
	if err != nil {
		return nil, err
	}

	for _, stream := range streams {
		name, _ := protocol.ParseStream(stream)
		if name.Meeting == id {
			c.itemsWithFile = append(c.itemsWithFile, name.Item)
			continue
		}

		if !reg.isSharedShelfOrParticipant(string(person), name.Meeting) || !reg.mayCopyFrom(string(person), name.Meeting, c.hash) {
			continue
		}

		_, c.isUploadedOrReadableElsewhere, err = reg.MayReadFile(ctx, string(person), name.Meeting, string(name.Item), c.hash)
		if err != nil || c.isUploadedOrReadableElsewhere {
			return c, err
		}
	}

	return c, nil
}

// hashOfAddedFile returns the hash of the file that a command adds to a meeting, or "".
func hashOfAddedFile(cmd meeting.Command) string {
	switch c := cmd.(type) {
	case meeting.AttachDocument:
		return c.Hash
	case meeting.ReplaceDocument:
		return c.Hash
	case meeting.Submit:
		return c.Hash
	case meeting.AnswerConsultation:
		return c.File.Hash
	}

	return ""
}

func (reg *Registry) isSharedShelfOrParticipant(person, id string) bool {
	return id == meeting.SharedShelfID || reg.isParticipant(person, id)
}

// isParticipant reports whether a person is in a meeting, without loading the meeting.
func (reg *Registry) isParticipant(person, id string) bool {
	reg.mu.Lock()
	defer reg.mu.Unlock()
	_, ok := reg.summaryByMeeting[id].body.RolesByPerson[person]
	return ok
}
