package screen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/shared/domain/meeting"
)

// screenCase describes one screen in one state, for screenshot and layout tests.
type screenCase struct {
	name    string
	fake    func() *fakeActions
	options Options
	size    fyne.Size
	setup   func(*harness) // navigates to the state; may be nil
}

// screenCases returns the cases that have a golden image.
func screenCases(t *testing.T) []screenCase {
	t.Helper()
	rooms := func() *fakeActions { return &fakeActions{stage: device.StageRooms, rooms: sampleRooms()} }
	noRooms := func() *fakeActions {
		return &fakeActions{stage: device.StageRooms, rooms: device.RoomsView{Code: session.CodeNetwork}}
	}
	changed := func() *fakeActions {
		f := rooms()
		f.rooms.Code = session.CodeKeyChanged
		return f
	}
	names := func() *fakeActions { return &fakeActions{stage: device.StageSignIn, signIn: sampleSignIn()} }
	code := func() *fakeActions {
		f := names()
		f.signIn.FirstTime, f.signIn.KeyCode = true, "KH7Q-2M4T-XW9P"
		return f
	}
	setBack := func() *fakeActions {
		f := signedInFake()
		f.meetings.Status.Restored, f.meetings.Status.Lacks = 12, "Đề án chuyển đổi số; Phụ lục 1 Thu ngân sách"
		f.meetings.Status.More = 4
		return f
	}
	with := func(v reader.ReaderView) func() *fakeActions {
		return func() *fakeActions {
			f := signedInFake()
			f.reader = v
			return f
		}
	}
	toMeeting := func(s *harness) { s.pop(); s.push(newAgendaPage(s.Shell, "m")) }
	toReader := func(s *harness) { s.push(newReaderPage(s.Shell, "m")) }
	looked := func(v reader.SearchView) func() *fakeActions {
		return func() *fakeActions {
			f := signedInFake()
			f.found = v
			return f
		}
	}
	onTab := func(tab pageTab) func(*harness) {
		return func(s *harness) {
			r := newReaderPage(s.Shell, "m")
			s.push(r)
			r.pages.tab = tab
			r.togglePanel(pagesPanel)
		}
	}
	marked := func() *fakeActions {
		f := signedInFake()
		f.reader.Bookmarked = true
		for i, page := range []int{6, 14} {
			f.marks = append(f.marks, reader.Bookmark{Position: f.reader.Position, Number: "2", Title: f.meeting.Items[1].Documents[0].Title})
			f.marks[i].Position.Place.Page, f.marks[i].OnOldVersion = page, page > 10
		}
		return f
	}
	paper := func(p pageview.ColorMode) Options {
		o := viOptions(1)
		o.Preferences.Paper = p
		return o
	}
	layout := func(l pageview.PageLayout) Options {
		o := viOptions(1)
		o.Preferences.Layout = l
		return o
	}
	wandered := func() reader.ReaderView {
		v := followingView()
		v.CanGoBack = true
		return v
	}
	readerPanel := func(p panel) func(*harness) {
		return func(s *harness) {
			r := newReaderPage(s.Shell, "m")
			s.push(r)
			r.togglePanel(p)
		}
	}
	invited := func(i agenda.Invitation) func() *fakeActions {
		return func() *fakeActions {
			f := signedInFake()
			f.meetings.Running = nil
			f.meetings.Coming[0].Invitation = i
			f.meeting.Phase, f.meeting.PhaseKey, f.meeting.Presenting, f.meeting.Current = meeting.Published, "meetings.published", agenda.PresentingView{}, ""
			f.meeting.IsChair, f.meeting.IsSecretary, f.meeting.Me.Roles, f.meeting.Invitation = false, false, nil, i
			return f
		}
	}
	informed := func() *fakeActions {
		f := invited(agenda.Invitation{Asks: true, Answer: meeting.RSVP{Reply: meeting.Coming}})()
		f.toRead = sampleToRead()
		f.meetings.Coming[0].Today = true
		f.meeting.Items[0].Documents[0].ReadPage, f.meeting.Items[0].Documents[0].ReadVersion = 12, 0
		f.meeting.Items[1].Documents[1].ReadPage, f.meeting.Items[1].Documents[1].ReadVersion = 4, 1
		f.meeting.Items[2].New, f.meeting.Items[2].AddedLate = true, true
		return f
	}
	unsaid, gone := agenda.Invitation{Asks: true, Reminded: true}, agenda.Invitation{Asks: true, Answer: meeting.RSVP{Reply: meeting.StandsIn, Name: "Phạm Thị Chi", Position: "Phó Chánh Văn phòng", Reason: "Đi công tác"}}
	return append(seatStates(), []screenCase{
		{"join-vi", rooms, viOptions(1), tablet, nil},
		{"join-en-phone", rooms, enOptions(theme.Light), phone, nil},
		{"join-none-vi-phone", noRooms, viOptions(1), phone, nil},
		{"join-changed-en", changed, enOptions(theme.Light), tablet, nil},
		{"code-vi", code, viOptions(1), tablet, nil},
		{"code-en-phone", code, enOptions(theme.Dark), phone, nil},
		{"names-vi", names, viOptions(1), tablet, nil},
		{"names-en-phone", names, enOptions(theme.Light), phone, nil},
		{"pin-en", names, enOptions(theme.Light), tablet, func(s *harness) { s.top().(*signInPage).choose("hoa") }},
		{"pin-blocked-vi-phone", func() *fakeActions {
			f := names()
			f.signIn.Code, f.signIn.Last = "blocked", "hoa"
			return f
		}, viOptions(1), phone, nil},
		{"pin-wrong-vi-phone", func() *fakeActions {
			f := names()
			f.signIn.Code, f.signIn.Last = "wrong_pin", "hoa"
			return f
		}, viOptions(1), phone, nil},
		{"meetings-vi", signedInFake, viOptions(1), tablet, nil},
		{"meetings-en-phone", signedInFake, enOptions(theme.Light), phone, nil},
		{"meetings-many-vi", fakeWithManyMeetings, viOptions(1), tablet, nil},
		{"finding-vi", fakeWithSearchResults, viOptions(1), tablet, nil},
		{"finding-vi-200", fakeWithSearchResults, viOptions(2), tablet, nil},
		{"finding-en-phone-dark", fakeWithSearchResults, enOptions(theme.Dark), phone, nil},
		{"finding-units-vi-phone", fakeWithManyMeetings, viOptions(1), phone, func(s *harness) { s.tap(i18n.T("finding.any_unit")) }},
		{"takeover-vi", fakeWithColleagueMeetings, viOptions(1), tablet, func(s *harness) { s.tap(i18n.T("takeover.title")) }},
		{"takeover-ask-en-phone", fakeWithColleagueMeetings, enOptions(theme.Light), phone, func(s *harness) {
			s.tap(i18n.T("takeover.title"))
			s.tap("Giao ban tuần")
		}},
		{"handin-vi", fakeWithSubmissions, viOptions(1), tablet, nil},
		{"handin-vi-phone", fakeWithSubmissions, viOptions(1), phone, nil},
		{"handin-vi-200", fakeWithSubmissions, viOptions(2), tablet, nil},
		{"handin-en-phone-dark", fakeWithUpload, enOptions(theme.Dark), phone, nil},
		{"meetings-restored-vi", setBack, viOptions(1), tablet, nil},
		{"meetings-restored-en-phone", setBack, enOptions(theme.Dark), phone, nil},
		{"meetings-news-vi", informed, viOptions(1), tablet, nil},
		{"meetings-news-en-phone", informed, enOptions(theme.Light), phone, nil},
		{"errands-vi-200", informed, viOptions(2), tablet, func(s *harness) {
			s.push(&toReadPage{shell: s.Shell, scroll: newScroll(), key: "toread.news", all: func(r agenda.ToReadView) []agenda.ToReadEntry { return r.Updates }})
		}},
		{"agenda-news-vi", informed, viOptions(1), tablet, toMeeting},
		{"meetings-invited-vi", invited(unsaid), viOptions(1), tablet, nil},
		{"meetings-invited-en-phone", invited(unsaid), enOptions(theme.Dark), phone, nil},
		{"agenda-invited-vi", invited(unsaid), viOptions(1), tablet, toMeeting},
		{"agenda-invited-vi-phone", invited(unsaid), viOptions(1), phone, toMeeting},
		{"agenda-answered-en", invited(gone), enOptions(theme.Light), tablet, toMeeting},
		{"answer-absent-vi", invited(unsaid), viOptions(1), tablet, func(s *harness) { s.push(newAnswerForm(s.Shell, "m", meeting.Absent, nil)) }},
		{"answer-stand-in-vi-phone", invited(unsaid), viOptions(1), phone, func(s *harness) { s.push(newAnswerForm(s.Shell, "m", meeting.StandsIn, nil)) }},
		{"agenda-here-vi-phone", func() *fakeActions { return fakeWithAttendance(false) }, viOptions(1), phone, toMeeting},
		{"attendance-vi", func() *fakeActions { return fakeWithAttendance(true) }, viOptions(1), tablet, func(s *harness) { s.openAttendance("m") }},
		{"attendance-phone-en-dark", func() *fakeActions { return fakeWithAttendance(true) }, enOptions(theme.Dark), phone, func(s *harness) { s.openAttendance("m") }},
		{"papers-vi", fakeClosedMeeting, viOptions(1), fyne.NewSize(800, 1280), openReports},
		{"papers-en-phone", fakeClosedMeeting, enOptions(theme.Dark), phone, openReports},
		{"handin-read-phone", fakeWithSubmittedPages, viOptions(1), phone, func(s *harness) { s.tapIcon(i18n.T("handin.read")) }},
		{"papers-text", fakeWithMinutesText, viOptions(1), fyne.NewSize(800, 1280), openReportPreview},
		{"papers-text-en-phone-200", fakeWithMinutesText, Options{Preferences: Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 2}}, phone, openReportPreview},
		{"papers-passage-phone", fakeWithMinutesText, viOptions(1), phone, openPassageEditor},
		{"papers-forms", fakeClosedMeeting, viOptions(1), fyne.NewSize(800, 1280), openTemplates},
		{"agenda-vi", signedInFake, viOptions(1), tablet, toMeeting},
		{"agenda-en-dark", signedInFake, enOptions(theme.Dark), tablet, toMeeting},
		{"agenda-vi-200", signedInFake, viOptions(2), tablet, toMeeting},
		{"agenda-offline-vi-phone", func() *fakeActions {
			f := signedInFake()
			f.meeting.Status = agenda.Status{Link: session.Offline, Pending: 2, Documents: 5, Ready: 5}
			f.meeting.RestrictedNow = true
			return f
		}, viOptions(1), phone, toMeeting},
		{"item-en", signedInFake, enOptions(theme.Light), tablet, func(s *harness) { s.push(newItemPage(s.Shell, "m", "i2")) }},
		{"reader-left-hand-vi", with(readingAloneView()), leftHandOptions(), tablet, readerPanel(pagesPanel)},
		{"agenda-left-hand-vi", signedInFake, leftHandOptions(), tablet, toMeeting},
		{"reader-vi", signedInFake, viOptions(1), tablet, toReader},
		{"reader-apart-en", with(readingAloneView()), enOptions(theme.Light), tablet, toReader},
		{"reader-pages-vi", with(readingAloneView()), viOptions(1), tablet, readerPanel(pagesPanel)},
		{"reader-presenting-en", with(presenterView()), enOptions(theme.Dark), tablet, readerPanel(presentPanel)},
		{"search-vi", looked(sampleSearchResults()), viOptions(1), tablet, func(s *harness) { s.push(newSearchScreen(s.Shell, "m")) }},
		{"search-offline-en-phone", looked(offlineSearchResults()), enOptions(theme.Dark), phone, func(s *harness) { s.push(newSearchScreen(s.Shell, "m")) }},
		{"search-none-vi", looked(reader.SearchView{Phrase: "đâu tư", Exact: true}), viOptions(1), tablet, func(s *harness) { s.push(newSearchScreen(s.Shell, "m")) }},
		{"reader-search-vi", looked(sampleSearchResults()), viOptions(1), tablet, func(s *harness) {
			r := newReaderPage(s.Shell, "m")
			s.push(r)
			r.togglePanel(searchPanel)
			r.finder.step(1)
		}},
		{"reader-hit-vi-phone", looked(sampleSearchResults()), viOptions(1), phone, func(s *harness) {
			r := newReaderPage(s.Shell, "m")
			s.push(r)
			r.finder.step(1)
		}},
		{"reader-outline-en", signedInFake, enOptions(theme.Light), tablet, onTab(outlineTab)},
		{"reader-marks-vi", marked, viOptions(1), tablet, onTab(bookmarksTab)},
		{"reader-tools-cream-vi", with(wandered()), paper(pageview.ColorModeSepia), tablet, readerPanel(morePanel)},
		{"reader-night-vi", with(readingAloneView()), paper(pageview.ColorModeNight), tablet, toReader},
		{"help-vi", signedInFake, viOptions(1), tablet, func(s *harness) { s.openHelp() }},
		{"help-en-phone", signedInFake, enOptions(theme.Dark), phone, func(s *harness) { s.openHelp() }},
		{"reader-vi-200", with(readingAloneView()), viOptions(2), tablet, toReader},
		{"reader-phone-vi", with(readingAloneView()), viOptions(1), phone, toReader},
		{"reader-phone-tools-en", with(readingAloneView()), enOptions(theme.Light), phone, readerPanel(morePanel)},
		{"reader-bare-vi-phone", signedInFake, viOptions(1), phone, func(s *harness) {
			toReader(s)
			s.top().(*readerPage).page.OnTapped()
		}},
		{"reader-phone-vi-200", with(readingAloneView()), viOptions(2), phone, toReader},
		{"agenda-phone-vi-200", signedInFake, viOptions(2), phone, toMeeting},
		{"pages-phone-vi-200", with(readingAloneView()), viOptions(2), phone, readerPanel(pagesPanel)},
		{"projector-long-en", func() *fakeActions {
			f := signedInFake()
			f.projector.Item = f.meeting.Items[2]
			f.projector.Status.Link = session.Offline
			return f
		}, Options{Preferences: enOptions(theme.Dark).Preferences, Projector: true}, projectorSize, nil},
		{"agenda-before-vi", func() *fakeActions {
			f := signedInFake()
			f.meeting.Phase, f.meeting.PhaseKey, f.meeting.Presenting, f.meeting.Current = meeting.Published, "meetings.published", agenda.PresentingView{}, ""
			return f
		}, viOptions(1), tablet, toMeeting},
		{"reader-ended-vi", with(reader.ReaderView{Phase: meeting.Closed}), viOptions(1), tablet, toReader},
		{"reader-wishes-vi-phone", func() *fakeActions {
			f := signedInFake()
			f.reader.PresenterRequests, f.reader.CanWithdrawRequest = 2, true
			return f
		}, viOptions(1), phone, toReader},
		{"reader-two-vi", func() *fakeActions {
			f := fakeWithAnnotations(t) // on page 6, which is not the current page
			f.reader.Page, f.reader.Position.Place.Page, f.ink.Target.Page = 5, 5, 5
			return f
		}, layout(pageview.TwoPages), fyne.NewSize(1280, 800), func(s *harness) {
			r := newReaderPage(s.Shell, "m")
			r.projectorHintShown = true // the toast would disappear after a while
			s.push(r)
			r.fit(pageview.FitPage)
		}},
		{"reader-turned-vi", func() *fakeActions {
			f := fakeWithAnnotations(t)
			f.rotation = 1
			return f
		}, viOptions(1), fyne.NewSize(1280, 800), readerPanel(presentPanel)},
		{"reader-part-vi", with(followingView()), viOptions(1), tablet, func(s *harness) {
			r := newReaderPage(s.Shell, "m")
			s.push(r)
			for s.runPending(100 * time.Millisecond) {
			}
			s.fake.reader.Viewport = &session.Viewport{Place: s.fake.reader.Position.Place, Top: 0.6, Height: 0.3}
			r.movedByUser = true
			s.refresh()
		}},
		{"reader-rolling-vi", with(followingView()), layout(pageview.Continuous), fyne.NewSize(1280, 800), func(s *harness) {
			r := newReaderPage(s.Shell, "m")
			s.push(r)
			for s.runPending(100 * time.Millisecond) {
			}
			r.page.ScrollTo(700)
		}},
		{"reader-tools-two-vi", with(followingView()), layout(pageview.TwoPages), fyne.NewSize(1280, 800), readerPanel(morePanel)},
		{"reader-together-vi", func() *fakeActions {
			f := signedInFake()
			f.reader.FollowersHeld, f.reader.MaxPage = true, 6
			return f
		}, viOptions(1), tablet, toReader},
		{"reader-together-en-phone", func() *fakeActions {
			f := signedInFake()
			f.reader = readingAloneView()
			f.reader.FollowersHeld, f.reader.MaxPage = true, 6
			return f
		}, enOptions(theme.Dark), phone, toReader},
		{"reader-hold-vi", func() *fakeActions {
			f := signedInFake()
			f.reader = presenterView()
			f.reader.CanHoldFollowers = true
			return f
		}, viOptions(1), tablet, readerPanel(presentPanel)},
		{"join-other-key-vi", func() *fakeActions {
			f := rooms()
			f.rooms.Rooms[0].KeyMismatch = true
			return f
		}, viOptions(1), tablet, nil},
		{"settings-vi-phone", signedInFake, viOptions(1), phone, func(s *harness) { s.push(newSettingsPage(s.Shell)) }},
		{"own-pin-vi", signedInFake, viOptions(1), tablet, func(s *harness) { s.push(newChangePINPage(s.Shell)) }},
		{"own-pin-en-200-phone", signedInFake, Options{Preferences: Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 2}}, phone, func(s *harness) { s.push(newChangePINPage(s.Shell)) }},
		{"settings-contrast-vi", signedInFake, Options{Preferences: Preferences{Mode: theme.Light, Scale: 1, Contrast: true}}, tablet, func(s *harness) { s.push(newSettingsPage(s.Shell)) }},
		{"agenda-contrast-vi-dark", signedInFake, Options{Preferences: Preferences{Mode: theme.Dark, Scale: 1, Contrast: true}}, tablet, toMeeting},
		{"settings-vi", signedInFake, viOptions(1), tablet, func(s *harness) { s.push(newSettingsPage(s.Shell)) }},
		{"settings-en-200-phone", signedInFake, Options{Preferences: Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 2}}, phone, func(s *harness) { s.push(newSettingsPage(s.Shell)) }},
	}...)
}
