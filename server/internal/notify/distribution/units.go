package distribution

import (
	"context"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/workday"
)

// unitInvitationDeliveryPeriod is short, because a queued e-mail is not withdrawn if the meeting is moved or cancelled.
const unitInvitationDeliveryPeriod = 24 * time.Hour

// queueUnitInvitation asks the administrators of an invited unit, once per meeting and date, to name who attends.
func (s Service) queueUnitInvitation(ctx context.Context, invitation engine.OpenUnitInvitation) error {
	m := invitation.Meeting
	room := s.Registry.Roster().State()
	r := request{
		people:  room.UnitRecipients(invitation.Unit, s.today()),
		subject: "Đề nghị cử người dự họp: " + m.Title,
		expires: s.Mail.Now().Add(unitInvitationDeliveryPeriod),
	}

	r.Topic = m.ID + "/" + string(invitation.Unit)
	r.Occasion = m.Starts.Unix()

	r.text = room.Org.Units[invitation.Unit].Name + " được mời dự: " + m.Title + ".\n"
	if !m.Starts.IsZero() {
		r.text += "Thời gian: " + datefmt.LongTimeAndDate(m.Starts.In(workday.VietnamTimeZone)) + ".\n"
	}
	if m.Place != "" {
		r.text += "Địa điểm: " + m.Place + ".\n"
	}

	r.text += "Đề nghị cử người dự trong ứng dụng Phòng họp không giấy."
	return s.sendOnce(ctx, r)
}
