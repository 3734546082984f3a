package screentest

import (
	"fmt"

	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/protocol"
)

// Send implements pane.Sender, and answers at once. It records changes and downloads in RecordedCommands, and answers
// them with CommandErr. A downloaded file holds the request's path.
func (f *Fake) Send(call protocol.Call, reply any, done func(error)) {
	request := uitest.Request{Call: call, Reply: reply, Done: done}
	switch reply.(type) {
	case *protocol.File:
		request.Respond(protocol.File{Name: request.LastSegment(), Data: []byte(call.Path)}, f.recordCommand("%s", request))
	case *protocol.NumberRegister:
		request.Respond(f.Official.register())
	case *protocol.DraftPage:
		request.Respond(f.Official.draftPage(request))
	case *protocol.ArchiveStatus:
		request.Respond(f.Archive, nil)
	case *protocol.ArchiveContents:
		request.Respond(f.ArchiveContents, nil)
	case *protocol.Bindings:
		if request.Is(protocol.ListBindings) {
			request.Respond(f.Bindings, nil)
		} else {
			request.Respond(f.Bindings, f.recordCommand("%s", request))
		}
	case *protocol.ErasableFiles:
		request.Respond(f.ErasableFiles, nil)
	case *protocol.Erasures:
		if request.Is(protocol.ListErasures) {
			request.Respond(f.Erasures, nil)
		} else {
			request.Respond(f.Erasures, f.recordCommand("%s", request))
		}
	case *protocol.ConnectedPeople:
		request.Respond(protocol.ConnectedPeople{People: f.ConnectedPeople}, nil)
	case *protocol.TaskCalendar:
		if request.Is(protocol.ReplaceTaskCalendar) && f.CommandErr == nil {
			f.calendarRenewalCount++
			f.CalendarPath = fmt.Sprintf("/v1/calendars/0193a5c2-7d1e-7c3a-9b54-3f1f6a2f0c11/%d7QXN2K4MZP5RTVW6YABCDEFGH",
				f.calendarRenewalCount)
		}
		request.Respond(protocol.TaskCalendar{Path: f.CalendarPath}, f.CommandErr)
	case *protocol.OfficialText:
		if request.Is(protocol.GetOfficialText) {
			request.Respond(f.OfficialText, nil)
		} else {
			request.Respond(f.OfficialText, f.recordCommand("%s", request))
		}
	default:
		request.Respond(nil, f.recordCommand("%s", request))
	}
}

// CalendarURL puts a sample address before the path.
func (*Fake) CalendarURL(feed protocol.TaskCalendar) string {
	if feed.Path == "" {
		return ""
	}
	return "https://192.168.1.10:8443" + feed.Path
}

// SeatCards returns the request without the room's address.
func (*Fake) SeatCards(id string) protocol.Request[protocol.File] {
	return protocol.GetSeatCards.At(id)
}
