package httpx

import (
	"slices"
	"strings"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// An outsider may use only the routes that serve their own account and their meetings (SPEC [U15]). A new route is closed
// to them unless it is below one of these paths.
var (
	outsiderPaths  = []string{"/v1/meetings", "/v1/sessions", "/v1/exports", "/v1/uploads"}
	outsiderRoutes = []string{
		protocol.GetMe.Pattern(), protocol.SetPIN.Pattern(), protocol.IssueSocketTicket.Pattern(), protocol.Upload.Pattern(),
		protocol.SearchAllMeetings.Pattern(), protocol.ListNotes.Pattern(), protocol.ListMeetingTasks.Pattern(),
		protocol.SendDeviceReport.Pattern(), protocol.ConfirmRecall.Pattern(), protocol.ReportActivities.Pattern(),
		protocol.GetFileStates.Pattern(),
	}
)

// isOpenToOutsiders reports whether an outsider may use the route with an http.ServeMux pattern.
func isOpenToOutsiders(pattern string) bool {
	_, path, _ := strings.Cut(pattern, " ")
	return slices.Contains(outsiderRoutes, pattern) ||
		slices.ContainsFunc(outsiderPaths, func(prefix string) bool { return strings.HasPrefix(path+"/", prefix+"/") })
}

// ExpiryDay returns the day against which accounts expire. A clock that may be ahead ends none.
func (a *Authenticator) ExpiryDay() org.Date { return org.DateOf(a.Registry.Clock().Earliest()) }

// HasAccountExpired reports whether the last day of a person's account has passed.
func (a *Authenticator) HasAccountExpired(person roster.PersonID) bool {
	return a.Registry.Roster().StatePointer().StandingOn(person, a.ExpiryDay()).HasExpired
}
