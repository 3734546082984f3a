package reader

import (
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// changesRetryDelay is the pause before a comparison that failed or is provisional is requested again.
const changesRetryDelay = 5 * time.Second

// changesLoad is the latest comparison. It quotes two files, so it is not stored in the cache of either.
type changesLoad struct {
	ref     session.DocumentRef
	oldHash string
	result  *protocol.Changes
	err     error
	isDue   bool // the next call of Changes asks the server
}

// refusal returns why the user may not see the comparison, or nil.
func (l *changesLoad) refusal(v session.View) error {
	m := v.Meetings[l.ref.Meeting]
	for _, hash := range []string{l.ref.Hash, l.oldHash} {
		if _, isOfficial := m.FindOfficialFile(v.Me.ID, l.ref.Item, hash); !isOfficial && !hasVersion(m, l.ref.Item, hash) {
			return device.NewError(protocol.CodeNotFound)
		}
		if code := v.FileStatesIn(l.ref.Meeting)(l.ref.Item, hash).Refusal(meeting.FormExact); code != "" {
			return device.NewError(string(code))
		}
	}

	return nil
}

// Changes returns the differences between two versions of a document, or nil, nil while they are loading. As long as it
// is called, it repeats a request that failed or had a provisional result, and the device notifies its subscribers. The
// caller must not modify the result.
func (svc *Service) Changes(meetingID string, item meeting.ItemID, oldHash, newHash string) (*protocol.Changes, error) {
	svc.mu.Lock()
	defer svc.mu.Unlock()

	login := svc.device.CurrentLogin()
	load := svc.changes

	ref := session.DocumentRef{Meeting: meetingID, Item: item, Hash: newHash}
	if load == nil || load.ref != ref || load.oldHash != oldHash {
		load = &changesLoad{ref: ref, oldHash: oldHash, isDue: true}
	}
	if err := load.refusal(svc.device.SessionView()); err != nil || login == nil {
		return nil, err
	}

	svc.changes = load
	if load.isDue {
		load.isDue = false
		svc.device.Go(func() { svc.fetchChanges(login, load) })
	}

	return load.result, load.err
}

func (svc *Service) fetchChanges(login *device.Login, load *changesLoad) {
	got, err := device.Fetch(
		login,
		protocol.GetChanges.At(load.ref.Meeting, string(load.ref.Item), load.ref.Hash).Query("from", load.oldHash),
	)

	svc.update(func() {
		if err == nil {
			load.result = &got
			load.err = nil
		} else if session.CodeOf(err) != protocol.CodeUnavailable { // which means that the server is still reading the pages
			load.result = nil
			load.err = err
		}
	})

	if err != nil || got.Provisional {
		markDue := func() { load.isDue = true }
		time.AfterFunc(changesRetryDelay, func() { svc.update(markDue) })
	}
}

// update makes a change under svc.mu, and notifies the device's subscribers.
func (svc *Service) update(change func()) {
	svc.mu.Lock()
	change()
	svc.mu.Unlock()
	svc.device.MarkChanged()
}

// VersionReadBefore returns the highest version of a document below the given one that the user has read on any device, or 0.
func (svc *Service) VersionReadBefore(meetingID string, doc meeting.LayerID, version int) int {
	p, _ := svc.device.SessionView().Notes[meetingID].ReadingPosition(doc)
	return p.VersionReadBefore(version)
}
