package admin

import (
	"context"
	"strings"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// BulkPINChangeProgress is the progress of setting new PINs for many people. The PINs exist only in this value and are
// never saved.
type BulkPINChangeProgress struct {
	DoneCount, TotalCount int
	// FailedPeople lists the people whose PIN could not be set. ErrorCode is the last such error, or the error from
	// generating the handouts.
	FailedPeople []meeting.PersonID
	ErrorCode    string
	// HandoutPDF has one handout for each person whose PIN was set.
	HandoutPDF []byte
	// Finished means that no more progress updates follow. If DoneCount > 0 but HandoutPDF is nil, generating the
	// handouts failed, and the caller can try again with RetryPINHandouts.
	Finished bool
	// Handouts has the PINs that were set.
	Handouts []protocol.PINHandout
}

// Limits on the attempts to set one person's PIN. If the server rejects a PIN as weak, the next attempt uses a newly
// generated PIN. After a network error, the next attempt resends the unchanged PIN.
const (
	maxWeakPINRetries = 8
	maxNetworkRetries = 3
)

// SetPINs sets new PINs one by one and then generates the printable handouts. onProgress is called on a background
// goroutine after each person and at the end. If a request fails, the person usually keeps the old PIN. However, if the
// server accepted the PIN and only its response was lost, the old PIN no longer works and a PIN must be set again.
func (svc *RoomService) SetPINs(people []meeting.PersonID, newPIN func() string, onProgress func(BulkPINChangeProgress)) {
	all := append([]meeting.PersonID(nil), people...)
	svc.device.RunRequest(func(ctx context.Context, s *session.Server) {
		p := BulkPINChangeProgress{TotalCount: len(all)}
		for _, who := range all {
			pin, err := setPIN(ctx, s, who, newPIN)
			if err != nil {
				p.FailedPeople = append(p.FailedPeople, who)
				p.ErrorCode = device.ErrorCode(err)
			} else {
				p.DoneCount++
				p.Handouts = append(p.Handouts, protocol.PINHandout{Person: string(who), PIN: pin})
			}

			if ctx.Err() != nil {
				return
			}

			onProgress(p)
		}

		svc.generateHandouts(ctx, s, p, onProgress)
	}, func(err error) {
		onProgress(BulkPINChangeProgress{
			TotalCount:   len(all),
			FailedPeople: all,
			ErrorCode:    device.ErrorCode(err),
			Finished:     true,
		})
	})
}

// setPIN sets one person's PIN. If the server rejects the PIN as weak, setPIN retries with a new PIN. After a network
// error, it retries with the same PIN.
func setPIN(ctx context.Context, s *session.Server, person meeting.PersonID, newPIN func() string) (pin string, err error) {
	pin = newPIN()
	for weak, net := 0, 0; ; {
		err = s.Send(ctx, protocol.SetPIN.With(protocol.ChangePINRequest{New: pin}, string(person)).Call, nil)
		switch code := session.CodeOf(err); {
		case code == protocol.CodeWeakPIN && weak < maxWeakPINRetries:
			weak++
			pin = newPIN()
		case (code == session.CodeNetwork || code == protocol.CodeUnavailable) && net < maxNetworkRetries:
			net++
		default:
			return pin, err
		}
	}
}

// RetryPINHandouts generates the handouts for the PINs of a batch, which are already set.
func (svc *RoomService) RetryPINHandouts(batch BulkPINChangeProgress, onProgress func(BulkPINChangeProgress)) {
	svc.device.RunRequest(func(ctx context.Context, s *session.Server) { svc.generateHandouts(ctx, s, batch, onProgress) },
		func(err error) {
			batch.ErrorCode = device.ErrorCode(err)
			onProgress(batch)
		})
}

func (svc *RoomService) generateHandouts(
	ctx context.Context,
	s *session.Server,
	batch BulkPINChangeProgress,
	onProgress func(BulkPINChangeProgress),
) {
	batch.Finished = true
	if batch.DoneCount > 0 {
		request := protocol.PINHandoutRequest{Address: strings.TrimPrefix(svc.device.JoinInfo().URL, "https://"), Handouts: batch.Handouts}
		pdf, err := session.Fetch(ctx, s, protocol.PrintPINHandouts.With(request))
		if err != nil {
			batch.ErrorCode = device.ErrorCode(err)
		} else {
			batch.HandoutPDF = pdf.Data
		}
	}

	onProgress(batch)
}
