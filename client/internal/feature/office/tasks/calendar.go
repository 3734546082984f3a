package tasks

import "phonghop/shared/protocol"

// CalendarURL returns the URL of the user's calendar feed of deadlines, or "" if there is none.
func (svc *Service) CalendarURL(feed protocol.TaskCalendar) string {
	if login := svc.device.CurrentLogin(); login != nil && feed.Path != "" {
		return login.Session.Server().BaseURL() + feed.Path
	}
	return ""
}
