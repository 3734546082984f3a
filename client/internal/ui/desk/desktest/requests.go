package desktest

import (
	"maps"
	"net/http"
	"reflect"
	"slices"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

// Send implements pane.Sender with the fake's fields and ErrToReturn. It appends each request to Requests, and leaves the
// answer to the test if HoldRequests is set. Otherwise it answers a read at once. It records a change in RecordedCalls,
// and answers it through PendingCallbacks, or at once if it is about invitations or the LAN mode.
func (r *Fake) Send(call protocol.Call, reply any, done func(error)) {
	request := uitest.Request{Call: call, Reply: reply, Done: done}
	r.Requests = append(r.Requests, request)
	switch {
	case r.HoldRequests: // the test responds later
	case call.Template.Method() == http.MethodGet:
		request.Respond(r.read(request))
	case request.Is(protocol.MailInvitations), request.Is(protocol.AddInvitationCopy), request.Is(protocol.DeclareIndependentLAN):
		request.Respond(r.change(request), r.recordCommand("%s", request))
	default:
		r.recordAsync(func(err error) {
			var value any
			if err == nil {
				value = r.change(request)
			}
			request.Respond(value, err)
		}, "%s", request)
	}
}

// read returns the reply to a GET request.
func (r *Fake) read(request uitest.Request) (any, error) {
	switch {
	case request.Is(protocol.SearchDirectory) && r.PeopleOfOtherRooms == nil:
		return nil, device.NewError(protocol.CodeNotFound)
	case request.Is(protocol.GetTaskStats) && (request.Query("review") == "" || request.Query("kind") != r.View.Form.Kind):
		return nil, nil
	}

	if _, ok := request.Reply.(*protocol.File); ok {
		return protocol.File{Name: request.LastSegment(), Data: []byte(request.Path)}, r.ErrToReturn
	}

	return r.stateOf(request), r.ErrToReturn
}

// stateOf returns the part of the fake's state that has the type of the request's reply, or nil.
func (r *Fake) stateOf(request uitest.Request) any {
	for _, value := range []any{r.AuditLog, r.Backups, r.RoomDevices, r.ServerLogResult, r.Trust, r.Mail, r.MailTest, r.SecuritySettings,
		r.IntegrationList, r.Identity, r.Health, r.InvitationEmails, r.Handling.LAN, r.Erasures, r.ErasableFiles, r.Templates,
		protocol.Deliveries{Devices: r.Handling.Devices}, protocol.SecretRegister{Entries: r.Handling.Register},
		protocol.Directory{People: r.PeopleOfOtherRooms}, protocol.Devices{Devices: r.PersonDevices},
		protocol.Contacts{Contacts: r.ContactsByPerson, HomeRooms: r.HomeRooms},
		protocol.TaskStats{Stats: r.TaskStats}, protocol.SignInUnblockCode{Code: "480263917"},
	} {
		if reflect.TypeOf(request.Reply) == reflect.PointerTo(reflect.TypeOf(value)) {
			return value
		}
	}

	return nil
}

// change applies a successful request to the fake's state, and returns the reply.
func (r *Fake) change(request uitest.Request) any {
	switch body := request.Body.(type) {
	case roster.Person:
		r.setPerson(body)
	case protocol.TimestampServer:
		r.Trust.TimestampServer = body.URL
		return protocol.TimestampServerStatus{Error: "no route"}
	case roster.SetRoomName:
		r.Roster.RoomName = body.Name
	case protocol.SuggestionList:
		lists := map[roster.ListName][]string{}
		name := roster.ListName(request.LastSegment())
		maps.Copy(lists, r.Roster.SuggestionLists)
		lists[name] = body.Entries
		if body.Defaults {
			delete(lists, name)
		}
		r.Roster.SuggestionLists = lists
	case protocol.MailSettings:
		r.Mail.Password = ""
		r.Mail = body
	case protocol.LANDeclaration:
		r.Handling.LAN.Declared = body.Declared
	case protocol.SendInvitations:
		r.sendInvitations(body)
	}

	return r.stateOf(request)
}

func (r *Fake) setPerson(p roster.Person) {
	r.Roster.People = slices.Clone(r.Roster.People)
	for n, q := range r.Roster.People {
		if q.ID == p.ID {
			q.Name = p.Name
			q.Position = p.Position
			q.Unit = p.Unit
			q.Precedence = p.Order
			q.IsAdmin = p.Admin
			q.IsProjector = p.Kind == roster.KindProjector
			q.Roles = p.WithRoles(p.HeldRoles()...).Roles
			q.Honorific = p.Honorific
			r.Roster.People[n] = q
		}
	}
}

func (r *Fake) sendInvitations(request protocol.SendInvitations) {
	r.InvitationEmails.Due = 0
	r.InvitationEmails.Withdrawn = request.Withdraw

	r.InvitationEmails.People = slices.Clone(r.InvitationEmails.People)
	for i, p := range r.InvitationEmails.People {
		isOutdated := p.State == protocol.EmailSent && p.Outdated
		isDue := p.Mail != "" && (p.State == "" || isOutdated)
		switch {
		case request.Withdraw && p.State == protocol.EmailSent:
			r.InvitationEmails.People[i].State = protocol.EmailWithdrawn
			r.InvitationEmails.People[i].Outdated = false
		case !request.Withdraw && (isDue || slices.Contains(request.People, p.Person)):
			r.InvitationEmails.People[i] = protocol.Invitee{
				Person: p.Person,
				Name:   p.Name,
				Mail:   p.Mail,
				Phone:  p.Phone,
				State:  protocol.EmailSent,
				At:     SampleMeetingStartTime.AddDate(0, 0, -4),
			}
		}
	}
}

// AddSignatureTrust records the call. Its pending callback responds with the fake's Trust.
func (r *Fake) AddSignatureTrust(file desk.File, done func(protocol.SignatureTrust, error)) {
	r.recordAsync(func(err error) { done(r.Trust, err) }, "add trust %s", file.Name)
}

// SignInAgainToSetProfile records the call.
func (r *Fake) SignInAgainToSetProfile(p security.Profile) { r.record("sign in again for %s", p) }

// Save stands in for pane.Host.Save.
func (r *Fake) Save(name string, data []byte, done func(error)) {
	r.SavedFile = name + ": " + string(data)
	done(nil)
}

// RequestsTo returns the requests that an endpoint has received.
func (r *Fake) RequestsTo(endpoint interface{ Pattern() string }) []uitest.Request {
	return slices.DeleteFunc(slices.Clone(r.Requests), func(request uitest.Request) bool { return !request.Is(endpoint) })
}
