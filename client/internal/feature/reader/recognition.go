package reader

import (
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Delays before Recognition asks the server again.
const (
	recognitionRunningDelay = 3 * time.Second
	recognitionStoppedDelay = time.Minute // after an error, or while the server cannot read the pending pages
)

// recognitionLoad is the last known progress of a document's text recognition.
type recognitionLoad struct {
	progress protocol.Recognition
	isDue    bool // the next call of Recognition asks the server
}

// Recognition returns how far the server is with the scanned pages of a document version, as last known. As long as it
// is called and pages are pending, it asks the server regularly, and the device notifies its subscribers.
func (svc *Service) Recognition(meetingID string, item meeting.ItemID, hash string) protocol.Recognition {
	login := svc.device.CurrentLogin()
	allowed := hasVersion(svc.device.SessionView().Meetings[meetingID], item, hash)
	if login == nil || !allowed {
		return protocol.Recognition{}
	}

	svc.mu.Lock()
	defer svc.mu.Unlock()

	load := svc.recognitionsByHash[hash]
	if load == nil {
		load = &recognitionLoad{isDue: true}
		svc.recognitionsByHash[hash] = load
	}

	if load.isDue {
		load.isDue = false
		svc.device.Go(func() {
			progress, err := device.Fetch(login, session.DocumentRef{Meeting: meetingID, Item: item, Hash: hash}.Recognition())
			svc.onRecognitionLoaded(load, progress, err)
		})
	}

	return load.progress
}

func (svc *Service) onRecognitionLoaded(load *recognitionLoad, progress protocol.Recognition, err error) {
	if err == nil {
		svc.update(func() { load.progress = progress })
	}

	delay := recognitionStoppedDelay
	// A document that was just attached is not found until the server has the command.
	if progress.Running || session.CodeOf(err) == protocol.CodeNotFound {
		delay = recognitionRunningDelay
	} else if err == nil && len(progress.Pending) == 0 {
		return
	}

	markDue := func() { load.isDue = true }
	time.AfterFunc(delay, func() { svc.update(markDue) })
}
