package signinscreen

import (
	"cmp"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/account/settingsscreen"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// formWidth is the column width of the PIN form at 100 % scale.
const formWidth = 420

// maxNamesListed is the maximum number of names in the sign-in list. A user whose name is not shown must search for it.
const maxNamesListed = 80

// NewSignInPage returns the screen for choosing a name and entering the PIN.
func NewSignInPage(env shell.Env) pane.View {
	return &signInPage{Env: env, scroll: pane.NewScroll(), namesScroll: pane.NewScroll()}
}

// signInPage is the screen on which the user picks their name and enters the PIN. For a room that is new to the
// device, it first asks to verify the key fingerprint.
type signInPage struct {
	pane.BaseView
	shell.Env
	signInView            device.SignInView
	selectedPersonID      meeting.PersonID
	isLastUserPreselected bool         // the last user has been preselected
	usage                 device.Usage // chosen on this screen; "" means the remembered answer
	query                 string       // text in the name search field
	scroll                *widget.Scroll
	namesScroll           *widget.Scroll
	searchField           *input.TextField
	pinPad                *input.PINPad
	office                officeAccountForm
	language              i18n.Language
	// isWrongPINCleared is true once the digits of a failed attempt have been cleared.
	isWrongPINCleared bool
	typedName         string // replaces selectedPersonID if the room hides its names
	form              entryForm
	usesPassword      bool // the password field replaces the PIN pad
}

type signInModel struct {
	View            device.SignInView
	SelectedID      meeting.PersonID
	Query           string
	LockoutTimeText string // remaining lockout time, formatted
	Usage           device.Usage
}

func (v *signInPage) Model() any {
	v.signInView = v.Device.SignIn()
	if !v.isLastUserPreselected && len(v.signInView.People) > 0 {
		v.isLastUserPreselected = true
		if v.signInView.LastSignedInPerson != "" {
			v.selectedPersonID = v.signInView.LastSignedInPerson
		} else if len(v.signInView.People) == 1 { // a new room has only its first secretary
			v.selectedPersonID = v.signInView.People[0].ID
		}
		if who := v.Shell.Options.QRCodeTarget.Person; who != "" && who != v.selectedPersonID {
			v.selectedPersonID = who
		}
	}

	if o := &v.Shell.Options; o.TappedPerson != "" && len(v.signInView.People) > 0 {
		v.selectedPersonID = o.TappedPerson
		o.TappedPerson = ""
	}

	if v.signInView.NamesHidden && !v.isLastUserPreselected { // a seat card names its person by ID, which the server accepts as a name
		v.isLastUserPreselected = true
		v.typedName = string(v.Shell.Options.QRCodeTarget.Person)
	}

	if _, ok := v.selectedPerson(); !ok && len(v.signInView.People) > 0 {
		v.selectedPersonID = ""
	}

	return signInModel{
		View:            v.signInView,
		SelectedID:      v.selectedPersonID,
		Query:           v.query,
		LockoutTimeText: v.lockoutTimeText(),
		Usage:           v.usage,
	}
}

// lockoutTimeText formats the time until the next attempt is allowed. It returns "" if there is no wait.
func (v *signInPage) lockoutTimeText() string {
	d := time.Until(v.signInView.RetryAllowedAt)
	if v.signInView.RetryAllowedAt.IsZero() || d <= 0 {
		return ""
	}

	clock.UpdateAfter(min(d, time.Second))
	d = max(d.Round(time.Second), time.Second)
	if d < time.Minute {
		return i18n.N("signin.seconds", int(d/time.Second))
	}

	return i18n.FormatDuration(d)
}

func (v *signInPage) Title() string {
	if _, ok := v.selectedPerson(); ok && v.deviceUsage() == "" && !v.signInView.IsFirstVisit {
		return i18n.T("signin.usage_ask")
	}
	return i18n.T("signin.title")
}

// deviceUsage returns whether the device is personal or shared, or "" if the user must be asked. A projector's device
// is personal by default, so that it stays signed in after a restart.
func (v *signInPage) deviceUsage() device.Usage {
	if p, _ := v.selectedPerson(); p.IsProjector {
		return cmp.Or(v.usage, device.UsagePersonal)
	}
	return cmp.Or(v.usage, v.signInView.Usage)
}

func (v *signInPage) Close() {}

func (v *signInPage) selectedPerson() (device.PersonRow, bool) {
	if v.typedName != "" {
		return device.PersonRow{Name: v.typedName}, true
	}

	for _, p := range v.signInView.People {
		if p.ID == v.selectedPersonID {
			return p, true
		}
	}

	return device.PersonRow{}, false
}

func (v *signInPage) Back() bool {
	if v.signInView.Step.Kind != "" {
		v.cancelStep()
		return true
	}

	if _, ok := v.selectedPerson(); ok && !v.signInView.IsFirstVisit {
		v.selectPerson("")
		return true
	}

	leave := v.Shell.LeaveRoomAction()
	if leave != nil {
		leave()
	}

	return leave != nil
}

// selectPerson selects a person and shows the PIN pad, after the question about the device if that is unanswered.
func (v *signInPage) selectPerson(person meeting.PersonID) {
	v.selectedPersonID = person
	v.pinPad = nil
	v.typedName = ""
	v.usesPassword = false
	v.form = entryForm{}
	v.office = officeAccountForm{}
	v.Shell.Window.Canvas().Unfocus()
	v.Shell.Redraw()
}

// TypedKey forwards keys to the PIN pad. The pad does not get the keyboard focus, because it would then also receive
// the keys that go back to the previous screen.
func (v *signInPage) TypedKey(e *fyne.KeyEvent) {
	if v.pinPad != nil {
		v.pinPad.TypedKey(e)
	}
}

// TypedRune forwards digits to the PIN pad, or starts a search in the name list.
func (v *signInPage) TypedRune(r rune) {
	switch {
	case v.pinPad != nil:
		v.pinPad.TypedRune(r)
	case v.searchField != nil && !v.signInView.IsFirstVisit:
		v.Shell.Window.Canvas().Focus(v.searchField.Focusable())
		v.searchField.Focusable().TypedRune(r)
	}
}

func (v *signInPage) Draw() fyne.CanvasObject {
	settings := settingsscreen.SettingsButton(v.Env)
	if v.signInView.IsFirstVisit {
		top := widget.NewTopBar(i18n.T("join.rooms"), v.Shell.LeaveRoomAction(), "", settings)
		return widget.NewTopMiddleBottomLayout(top, v.drawFingerprintCheck(), nil)
	}

	if v.signInView.Step.Kind != "" {
		return v.drawStep()
	}

	if p, ok := v.selectedPerson(); ok {
		top := widget.NewTopBar(i18n.T("signin.not_me"), func() { v.selectPerson("") }, "", settings)
		if v.deviceUsage() == "" {
			return widget.NewTopMiddleBottomLayout(top, v.drawUsageQuestion(), nil)
		}
		return widget.NewTopMiddleBottomLayout(top, v.drawPINEntry(p), nil)
	}

	v.pinPad = nil
	top := widget.NewTopBar(i18n.T("join.rooms"), v.Shell.LeaveRoomAction(), "", settings)
	if v.signInView.NamesHidden {
		return widget.NewTopMiddleBottomLayout(top, v.drawNameField(), nil)
	}

	return widget.NewTopMiddleBottomLayout(top, v.drawNameList(), nil)
}

// drawFingerprintCheck asks the user to compare the room's key fingerprint.
func (v *signInPage) drawFingerprintCheck() fyne.CanvasObject {
	same := widget.NewButton(i18n.T("join.fingerprint_same"), widget.ButtonFilled, func() {
		v.Device.ConfirmKeyCode()
		v.Shell.Update()
	}).WithHeight(widget.ButtonHeightLarge).WithIcon(icons.ShieldCheck)
	differs := widget.NewButton(i18n.T("join.fingerprint_differs"), widget.ButtonTinted, func() { v.Back() }).
		WithHeight(widget.ButtonHeightLarge)

	objects := []fyne.CanvasObject{
		widget.NewText(v.signInView.RoomName, widget.StyleTitle),
		widget.NewText(i18n.T("join.secure_first"), widget.StyleBody),
		widget.NewPanel(widget.NewText(v.signInView.KeyCode, widget.StyleTitle.Centered())),
		same,
		differs,
		widget.NewText(i18n.T("join.secure_why"), widget.StyleSecondary),
	}

	return pane.FillScrollWithColumn(v.scroll, 560, objects...)
}

func (v *signInPage) drawNameList() fyne.CanvasObject {
	if v.searchField == nil || v.language != i18n.CurrentLanguage() {
		v.language = i18n.CurrentLanguage()
		v.searchField = input.NewSearchField("signin.search_name")
		if v.query != "" { // Fyne rebuilds the whole field even for empty text
			v.searchField.SetText(v.query)
		}

		v.searchField.OnCancelled = func() {
			v.searchField.SetText("")
			v.Shell.Window.Canvas().Unfocus()
		}
		v.searchField.OnChanged = func(text string) {
			v.query = text
			v.namesScroll.Offset = fyne.NewPos(0, 0)
			v.Shell.Refresh()
		}
	}

	head := []fyne.CanvasObject{
		widget.NewText(i18n.T("signin.choose_name"), widget.StyleTitle),
		widget.NewText(v.signInView.RoomName, widget.StyleSecondary),
	}
	head = append(head, v.errorBanner()...)
	head = append(head, v.searchField)

	cards := append(shell.UpdateBanners(v.signInView.UpdateURL), v.nameCards()...)
	list := widget.WithPadding(16, 12, widget.Column(theme.Gap, cards...))
	pane.SetScrollContent(v.namesScroll, widget.MaxWidth(pane.ListWidth, list))

	return widget.NewTopMiddleBottomLayout(
		widget.MaxWidth(pane.ListWidth, widget.WithPadding(16, 16, widget.Column(theme.Gap, head...))),
		v.namesScroll,
		nil,
	)
}

// errorBanner shows why the last attempt failed, unless the error is about the PIN.
func (v *signInPage) errorBanner() []fyne.CanvasObject {
	switch {
	case v.signInView.ErrorCode == "" && v.signInView.SetsProfile:
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerInfo, i18n.T("signin.sets_profile"), "", nil)}
	case v.signInView.ErrorCode == "", v.signInView.ErrorCode == "wrong_pin",
		v.signInView.ErrorCode == "too_many_attempts", len(v.signInView.People) == 0 && !v.signInView.NamesHidden:
		return nil
	case v.signInView.ErrorCode == "admission_accepted":
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerInfo, i18n.Refusal(v.signInView.ErrorCode), "", nil)}
	}

	return []fyne.CanvasObject{widget.NewBanner(widget.BannerError, i18n.Refusal(v.signInView.ErrorCode), "", nil)}
}

// accountsToList returns the accounts to choose from. A device that is started as the projector lists only the
// projector accounts, if the room has any; the others are found by searching.
func (v *signInPage) accountsToList() []device.PersonRow {
	projectors := slices.DeleteFunc(slices.Clone(v.signInView.People), func(p device.PersonRow) bool { return !p.IsProjector })
	if v.Shell.Options.ShowProjectorView && len(projectors) > 0 && v.query == "" {
		return projectors
	}
	return v.signInView.People
}

func (v *signInPage) nameCards() []fyne.CanvasObject {
	var people, screens []fyne.CanvasObject
	hidden := 0
	for _, p := range text.FilterByName(v.accountsToList(), v.query, personSearchText) {
		if len(people)+len(screens) == maxNamesListed {
			hidden++
			continue
		}

		mark := widget.Badge{Text: text.NameInitials(p.Name)}
		if p.IsProjector {
			mark = widget.Badge{Icon: icons.Tv}
		}

		card := widget.NewCard(widget.CardData{
			Badge:       mark,
			Title:       p.Name,
			Subtitle:    p.FullPosition(),
			ShowChevron: true,
		}, func() { v.selectPerson(p.ID) })
		if p.IsProjector {
			screens = append(screens, card)
		} else {
			people = append(people, card)
		}
	}

	out := append(people, screens...)
	switch {
	case len(v.signInView.People) == 0 && v.signInView.ErrorCode == "":
		out = append(out, widget.EmptyState(icons.Users, i18n.T("common.loading"), "", nil))
	case len(v.signInView.People) == 0:
		out = append(out, widget.EmptyState(icons.CloudOff, i18n.Refusal(v.signInView.ErrorCode), i18n.T("signin.retrying"), nil))
	case len(out) == 0:
		out = append(out, widget.EmptyState(icons.Search, i18n.T("signin.no_name"), i18n.T("signin.no_name_help"), nil))
	case hidden > 0:
		out = append(out, widget.NewText(
			i18n.N("signin.more_names", hidden),
			widget.StyleSecondary.Centered().Colored(theme.SecondaryTextColor),
		))
	}

	return out
}

func (v *signInPage) drawPINEntry(p device.PersonRow) fyne.CanvasObject {
	if v.usesPassword {
		return v.drawPasswordEntry(p)
	}

	if v.pinPad == nil || v.language != i18n.CurrentLanguage() {
		v.language = i18n.CurrentLanguage()
		v.pinPad = input.NewPINPad(v.submitSecret)
		v.searchField = nil
	}

	v.updatePINMessage()
	objects := []fyne.CanvasObject{widget.NewText(p.Name, widget.StyleHeading.Centered())}
	if sub := p.FullPosition(); sub != "" {
		objects = append(objects, widget.NewText(sub, widget.StyleSecondary.Centered().Colored(theme.SecondaryTextColor)))
	}

	objects = append(objects, v.errorBanner()...)
	objects = append(objects, v.withOfficeAccount(p, widget.MaxWidth(340, v.pinPad)), v.drawSharedDeviceChoice())
	if !v.office.chosen {
		objects = append(objects, secretKindButton(v.Env, &v.usesPassword))
	}

	return pane.FillScrollWithColumn(v.scroll, formWidth, objects...)
}

// submitSecret signs the selected person in with a PIN or a password.
func (v *signInPage) submitSecret(secret string) {
	v.isWrongPINCleared = false
	if shared := v.deviceUsage() == device.UsageShared; v.typedName != "" {
		v.Device.SignInWithName(v.typedName, secret, shared)
	} else {
		v.Device.SignInAs(v.selectedPersonID, secret, shared)
	}
	v.Shell.Update()
}

// updatePINMessage shows the outcome of the last attempt on the PIN pad.
func (v *signInPage) updatePINMessage() {
	left := v.lockoutTimeText()
	// Clear the error once the lockout has ended.
	over := left == "" && !v.signInView.RetryAllowedAt.IsZero()
	wrong := (v.signInView.ErrorCode == "wrong_pin" || v.signInView.ErrorCode == "too_many_attempts") && !over

	if !v.signInView.Busy && v.signInView.ErrorCode != "" && !v.isWrongPINCleared {
		v.isWrongPINCleared = true
		v.pinPad.Clear()
	}

	v.pinPad.SetBusy(v.signInView.Busy || left != "")
	switch {
	case v.signInView.Busy:
		v.pinPad.SetMessage(i18n.T("signin.checking"), false)
	case v.signInView.ErrorCode == "too_many_attempts" && left != "":
		v.pinPad.SetMessage(i18n.T("signin.too_often", left), true)
	case wrong && left != "":
		v.pinPad.SetMessage(i18n.Refusal(v.signInView.ErrorCode)+" "+i18n.T("signin.wait", left), true)
	case left != "":
		v.pinPad.SetMessage(i18n.T("signin.wait", left), true)
	case wrong && v.typedName != "":
		v.pinPad.SetMessage(i18n.T("signin.wrong_name_or_pin"), true)
	case wrong:
		v.pinPad.SetMessage(i18n.Refusal(v.signInView.ErrorCode), true)
	default:
		v.pinPad.SetMessage(i18n.T("signin.pin_prompt"), false)
	}
}

// drawUsageQuestion asks whether the device is personal or shared. Neither answer is preselected.
func (v *signInPage) drawUsageQuestion() fyne.CanvasObject {
	v.searchField = nil // typed keys must not go to the name list
	answer := func(usage device.Usage, icon icons.Name, title, help string) fyne.CanvasObject {
		return widget.NewCard(widget.CardData{
			Badge:       widget.Badge{Icon: icon},
			Title:       title,
			Subtitle:    help,
			ShowChevron: true,
		}, func() {
			v.usage = usage
			v.Shell.Window.Canvas().Unfocus()
			v.Shell.Refresh()
		})
	}

	person, _ := v.selectedPerson() // it may have been selected automatically
	return pane.FillScrollWithColumn(v.scroll, pane.ListWidth, widget.NewText(i18n.T("signin.usage_ask"), widget.StyleTitle),
		widget.NewText(i18n.T("signin.usage_as", person.Name)+" "+i18n.T("signin.usage_once"), widget.StyleSecondary),
		answer(device.UsagePersonal, icons.User, i18n.T("signin.own"), i18n.T("signin.own_help")),
		answer(device.UsageShared, icons.Users, i18n.T("signin.shared"), i18n.T("signin.shared_help")))
}

// drawSharedDeviceChoice shows whether the device is personal or shared, and lets the user change the answer.
func (v *signInPage) drawSharedDeviceChoice() fyne.CanvasObject {
	at := 0
	help := "signin.own_help"
	if v.deviceUsage() == device.UsageShared {
		at = 1
		help = "signin.shared_help"
	}

	choice := input.NewChoice([]string{i18n.T("signin.own"), i18n.T("signin.shared")}, at, func(i int) {
		v.usage = []device.Usage{device.UsagePersonal, device.UsageShared}[i]
		v.Shell.Refresh()
	})

	return widget.Column(8, choice, widget.NewText(i18n.T(help), widget.StyleSecondary.Centered().Colored(theme.SecondaryTextColor)))
}

// personSearchText returns the text against which a search for a person is matched.
func personSearchText(p device.PersonRow) string { return p.Name + " " + p.Position + " " + p.Unit }
