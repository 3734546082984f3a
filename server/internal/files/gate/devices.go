package gate

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// mustDelete reports whether a device has a copy that the gate would no longer send. A copy from stricter rules must go too,
// so that a later recall finds no copy that the device has forgotten.
func (g *Gate) mustDelete(d Delivery) bool {
	state := g.records.State(d.FileRef)
	return d.Deleted.IsZero() && (state.Withheld != "" || protocol.CopyKindUnder(state.Handling) != d.Kind)
}

// FileStates tells a device the states of the files that it has received or may read, and which copies it must delete. It records
// the copies that the device reports. See [A25].
func (g *Gate) FileStates(ctx context.Context, to Recipient, r protocol.FileStatesRequest) (out protocol.FileStates, err error) {
	out.Version = g.records.Version() // first, so that the device asks again after any later change
	if out.Delete, err = g.recordStored(ctx, to, r.Stored); err != nil {
		return out, err
	}

	var received []Delivery
	if r.Version != out.Version || len(r.Stored) > 0 {
		if received, err = g.deliveries.undeleted(ctx, to); err != nil {
			return out, err
		}
	}

	isAnswered := map[protocol.FileRef]bool{}
	for _, d := range received {
		if g.mustDelete(d) && len(out.Delete) < protocol.MaxFilesPerRequest {
			out.Delete = append(out.Delete, d.FileCopy)
		}
		if state := g.records.State(d.FileRef); !state.IsOrdinary() && !isAnswered[d.FileRef] {
			out.States = append(out.States, protocol.FileState{FileRef: d.FileRef, FileState: state})
			isAnswered[d.FileRef] = true
		}
	}

	for _, ref := range r.Files {
		state := g.records.State(ref)
		if state.IsOrdinary() || isAnswered[ref] {
			continue
		}

		isAnswered[ref] = true
		if _, mayRead, err := g.find(ctx, to.Person.ID, ref); err != nil {
			return out, err
		} else if mayRead {
			out.States = append(out.States, protocol.FileState{FileRef: ref, FileState: state})
		}
	}

	return out, nil
}

// recordStored records the copies that a device reports, and returns those that the person may not read. They are not recorded,
// because the answers about them would reveal the state of any hash.
func (g *Gate) recordStored(ctx context.Context, to Recipient, stored []protocol.FileCopy) (unreadable []protocol.FileCopy, err error) {
	var deliveries []Delivery
	for _, c := range stored {
		_, mayRead, err := g.find(ctx, to.Person.ID, c.FileRef)
		switch {
		case err != nil:
			return nil, err
		case c.Kind != protocol.CopyClean && c.Kind != protocol.CopyWatermarked:
			return nil, refuse(meeting.Invalid, "kind")
		case mayRead:
			deliveries = append(deliveries, newDelivery(to, c, g.now()))
		default:
			unreadable = append(unreadable, c)
		}
	}

	return unreadable, g.deliveries.store.PutDeliveries(ctx, deliveries...)
}

// ConfirmDeletion records that a device has deleted copies. It ignores those that the device may have received again since.
func (g *Gate) ConfirmDeletion(ctx context.Context, to Recipient, deleted []protocol.FileCopy) error {
	received, err := g.deliveries.undeleted(ctx, to)
	if err != nil {
		return err
	}

	var confirmed []Delivery
	for _, d := range received {
		if slices.Contains(deleted, d.FileCopy) && g.mustDelete(d) {
			d.Deleted = g.now().UTC().Truncate(time.Second)
			confirmed = append(confirmed, d)
		}
	}

	return g.deliveries.put(ctx, confirmed...)
}

// Deliveries lists the devices that received a confidential or erased document, which may have been removed. It includes the copies
// of its files in other places, except the watermarked ones that those places still have rules for. The person must be a secretary or
// chair who sees the item. A refusal is a *meeting.Refusal. See [A25].
func (g *Gate) Deliveries(
	ctx context.Context,
	person meeting.PersonID,
	meetingID string,
	item meeting.ItemID,
	id meeting.DocumentID,
) (out protocol.Deliveries, err error) {
	s, err := g.registry.Meetings().UnfilteredState(ctx, meetingID)
	if err != nil {
		return out, err
	}

	hashes, addedAt, err := filesOfDocument(s, person, item, id)
	if err != nil {
		return out, err
	}

	var all []Delivery
	for _, hash := range hashes {
		own := protocol.FileRef{Meeting: meetingID, Item: item, Hash: hash}
		ofFile, err := g.deliveriesOfCopies(ctx, own)
		if err != nil {
			return out, err
		}
		all = append(all, ofFile...)
	}

	out.Devices = g.byDevice(all)
	if complete := slices.MaxFunc([]time.Time{g.deliveries.since, g.restore.RestoredAt()}, time.Time.Compare); addedAt.Before(complete) {
		out.IncompleteBefore = complete
	}

	return out, nil
}

// filesOfDocument returns the hashes of a document whose deliveries the person may list, and a time before which nobody received it.
func filesOfDocument(
	s meeting.State,
	person meeting.PersonID,
	item meeting.ItemID,
	id meeting.DocumentID,
) (hashes []string, addedAt time.Time, err error) {
	me := s.People[person]
	switch {
	case !s.MaySeeMeeting(person):
		return nil, addedAt, refuse(meeting.NotFound, "")
	case !me.HasRole(meeting.Secretary) && !me.HasRole(meeting.Chair):
		return nil, addedAt, refuse(meeting.NotAllowed, "")
	}

	if doc, ok := s.Contents[item].Document(id); ok && s.MaySeeItem(person, item) {
		for _, v := range doc.Versions {
			hashes = append(hashes, v.Hash)
		}
		return hashes, doc.Versions[0].At, nil
	}

	for f := range s.ConfidentialFiles(item) {
		if f.Document == id && s.ManagesConfidentialFile(person, item, f) {
			hashes = append(hashes, f.Hash)
			addedAt = cmp.Or(addedAt, f.At)
		}
	}
	if len(hashes) == 0 {
		return nil, addedAt, refuse(meeting.NotFound, "")
	}

	return hashes, addedAt, nil
}

// deliveriesOfCopies returns the deliveries that the rules or the erasure of a file in one place affect. An ordinary file has none,
// because who reads it is only for the auditor to know.
func (g *Gate) deliveriesOfCopies(ctx context.Context, own protocol.FileRef) (out []Delivery, err error) {
	state := g.records.State(own)
	hashes := []string{own.Hash}
	switch {
	case state.IsOrdinary():
		return nil, nil
	case state.Handling.IsConfidential():
		hashes = g.records.LinkedFiles(own.Hash)
	}

	for _, hash := range hashes {
		all, err := g.deliveries.of(ctx, hash)
		if err != nil {
			return nil, err
		}

		for _, d := range all {
			isUnprotected := d.Kind == protocol.CopyClean || !g.records.State(d.FileRef).Handling.IsConfidential()
			isErasedCopy := state.IsErased() && d.Hash == own.Hash
			if d.FileRef == own || isErasedCopy || (state.Handling.IsConfidential() && isUnprotected) {
				out = append(out, d)
			}
		}
	}

	return out, nil
}

// byDevice returns one entry for each person's device. Those that have not confirmed come first.
func (g *Gate) byDevice(all []Delivery) []protocol.Delivery {
	slices.SortStableFunc(all, func(a, b Delivery) int { return a.At.Compare(b.At) })

	entries := map[[2]string]protocol.Delivery{}
	for _, d := range all {
		key := [2]string{d.Person, d.Device}
		entry, ok := entries[key]
		if !ok {
			device := protocol.Device{ID: d.Device, Name: d.DeviceName}
			entry = protocol.Delivery{Person: d.Person, Name: d.Name, Device: device, At: d.At, Deleted: d.Deleted}
		}

		entry.Downloaded = entry.Downloaded || d.Downloaded
		entry.Unconfirmed = entry.Unconfirmed || g.mustDelete(d)
		if !entry.Deleted.IsZero() && (d.Deleted.IsZero() || d.Deleted.After(entry.Deleted)) {
			entry.Deleted = d.Deleted
		}
		entries[key] = entry
	}

	rank := map[bool]int{true: 0, false: 1}
	out := slices.AppendSeq([]protocol.Delivery{}, maps.Values(entries))
	slices.SortFunc(out, func(a, b protocol.Delivery) int {
		return cmp.Or(
			rank[a.Unconfirmed]-rank[b.Unconfirmed],
			a.Deleted.Compare(b.Deleted),
			a.At.Compare(b.At),
			cmp.Compare(a.Person, b.Person),
			cmp.Compare(a.Device.ID, b.Device.ID),
		)
	})

	return out
}
