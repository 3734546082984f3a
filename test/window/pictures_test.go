package window

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"image"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/secretariat"
	"phonghop/test/harness"
)

// The pictures show the budget, which is the second item of the sample meeting.
const (
	sampleMeetingID = "thuong-ky-11-2026"
	budgetItem      = "item-2"
	budgetVote      = "item-2-vote"
)

// pictureTour plays a meeting in the sample room, and takes the pictures of the README and the guides.
type pictureTour struct {
	*scenario
	dir       string
	projector *harness.Window
	sessions  map[string]*harness.Client // by person
	members   []harness.Person           // those who attend, in order of precedence
	frames    []string                   // the files of the animation
}

// `make pictures` sets PICTURES_DIR to keep the pictures.
func TestPicturesOfTheSampleRoom(t *testing.T) {
	t.Setenv("TZ", "Asia/Ho_Chi_Minh")
	p := &pictureTour{
		scenario: &scenario{Env: newEnv(t), ctx: t.Context(), t: t, label: labelLookup(t)},
		dir:      cmp.Or(os.Getenv("PICTURES_DIR"), t.TempDir()),
		sessions: map[string]*harness.Client{},
	}

	p.run(
		step{"the room starts", p.startRoom},
		step{"the secretary prepares", p.showDesk},
		step{"a member prepares", p.showHome},
		step{"the sitting starts", p.startSitting},
		step{"a page turn and a note", p.turnAndWrite},
		step{"the vote", p.vote},
		step{"the conclusion and the minutes", p.conclude},
		step{"the animation", p.writeAnimation},
	)
}

func (p *pictureTour) startRoom() error {
	if err := p.CreateSampleData(p.ctx, "--history"); err != nil {
		return err
	}
	p.members = p.People[:18] // the 19th is absent
	return runAll(func() error { return p.StartServer(p.ctx, "127.0.0.1:0", false) },
		p.sendAsEach(p.members[:15], meeting.GiveRSVP{Reply: meeting.Coming}),
		p.open(&p.secretary, harness.WindowSpec{Name: "secretary", Role: "secretary", Width: 1366, Height: 768}),
		p.open(&p.delegate, harness.WindowSpec{Name: "delegate", Role: "delegate", Width: 1180, Height: 820}))
}

func (p *pictureTour) showDesk() error {
	s := p.secretary
	return runAll(
		p.openPlace(s, "admin.title"), p.save(s, "administration", p.label("admin.connect")),
		func() error { return s.Tap(p.ctx, p.label("admin.people"), "line") },
		p.tap(s, "Phùng Đình Trọng"), p.save(s, "person", p.label("desk.admit")), p.pressKeys(s, "Escape"),
		p.openPlace(s, "stats.title"), p.findYearWithFigures, p.save(s, "statistics", p.label("stats.by_poll")),
		p.openPlace(s, "place.documents"), p.save(s, "register", p.label("register.number")),
		p.openPlace(s, "place.tasks"), p.save(s, "tasks", p.label("task.title")),
		p.openPlace(s, "place.home"), p.openNextMeeting(s), p.save(s, "meeting-agenda", p.label("desk.paste_agenda")),
		p.openTab(s, "desk.people"), p.save(s, "meeting-participants", "Phùng Đình Trọng"),
		p.openTab(s, "desk.tab_invitation"), p.save(s, "meeting-invitation", p.label("desk.column_recipient")),
	)
}

// findYearWithFigures goes back a year in January, when all past meetings of the sample may be in the last one.
func (p *pictureTour) findYearWithFigures() error {
	s := p.secretary
	isEmpty := false

	err := p.WaitFor(p.ctx, "the statistics are loaded", func(ctx context.Context) (bool, error) {
		isEmpty = s.ShowsText(ctx, p.label("stats.none"))
		return isEmpty || s.ShowsText(ctx, p.label("stats.by_poll")), nil
	})
	if !isEmpty {
		return err
	}

	return s.PressButton(p.ctx, p.label("stats.last_year"))
}

func (p *pictureTour) showHome() error {
	d := p.delegate
	return runAll(
		p.tap(d, "Chương trình công tác tháng 12"), p.save(d, "written-opinion", "Thống nhất các nội dung"),
		p.openPlace(d, "library.title"), p.tap(d, "Kinh tế - xã hội, ngân sách"), p.save(d, "library", "13 trang"),
		p.openPlace(d, "place.home"), p.save(d, "home", p.label("home.open_documents")),
		p.openNextMeeting(d), p.tap(d, "Dự toán ngân sách"), p.save(d, "meeting-page", "Tờ trình về"),
	)
}

// moveMeetingIfTooEarly lets members check in during the night before the sample meeting, which starts at 08:00.
func (p *pictureTour) moveMeetingIfTooEarly() error {
	member := p.members[0].ID
	m, err := p.sessions[member].MeetingState(p.ctx, sampleMeetingID)
	if err != nil || m.MayCheckIn(meeting.PersonID(member), time.Now()) {
		return err
	}
	return p.send("van", meeting.Reschedule{Place: m.Place, Starts: time.Now().Truncate(time.Minute), Reason: "Trùng lịch công tác"})()
}

func (p *pictureTour) startSitting() error {
	return runAll(p.moveMeetingIfTooEarly,
		p.sendAsEach(p.members, meeting.RecordPresence{As: attendance.Present}),
		p.send("van", meeting.RecordPresence{As: attendance.Present}),
		p.send("tuong", meeting.OpenSitting{}, meeting.SetItemState{Item: budgetItem, To: meeting.Running},
			meeting.GivePresenter{Item: budgetItem, To: "tuong"}, meeting.GiveFloor{Item: budgetItem, To: "trach", Seconds: 600}),
		p.sendAsEach(p.members[13:16], meeting.RequestFloor{Item: budgetItem, Type: floor.NewPoint}),
		p.send("van", meeting.TakeNote{Item: budgetItem, Note: "n1", Text: "Dự toán thu năm 2027 là 48.350 tỷ đồng, tăng 6,1%."},
			meeting.TakeNote{
				Item: budgetItem,
				Note: "n2",
				Text: "Thu tiền sử dụng đất chưa đạt do hai khu đất phải điều chỉnh quy hoạch.",
			}),
		p.open(&p.chair, harness.WindowSpec{Name: "chair", Role: "chair", Width: 1180, Height: 820}),
		p.open(&p.projector, harness.WindowSpec{Name: "projector", Role: "projector", Width: 1280, Height: 720}),
		func() error { return p.delegate.PressButton(p.ctx, p.label("agenda.enter_presented")) },
	)
}

func (p *pictureTour) turnAndWrite() error {
	d := p.delegate
	draw := func(points ...image.Point) func() error { return func() error { return d.Drag(p.ctx, points...) } }
	return runAll(
		p.waitForText(d, p.label("reader.pen")), p.save(p.chair, "chair-console", "Trịnh Công Thước"), p.addFrame,
		p.tap(p.chair, p.label("reader.next")), p.waitForText(d, "2/"), p.addFrame,
		p.tap(d, p.label("reader.pen")), p.waitForText(d, p.label("ink.read")),
		draw(handDrawnRing(image.Pt(653, 291), 33, 15)...), draw(image.Pt(690, 277), image.Pt(790, 267), image.Pt(885, 284)), p.addFrame,
		p.tap(d, p.label("reader.highlighter")), draw(image.Pt(415, 527), image.Pt(800, 529)),
		p.tap(d, p.label("ink.note")), func() error { return d.Click(p.ctx, image.Pt(895, 270)) },
		p.waitForText(d, p.label("ink.note_text")),
		func() error {
			return d.SetClipboard(p.ctx, "Khi nào đấu giá hai khu đất? Đề nghị Sở Xây dựng nêu rõ thời hạn.")
		},
		p.pressKeys(d, "ctrl+v"),
		p.waitForText(d, "Khi nào"), p.tap(d, p.label("common.save")), p.waitUntilTextGone(d, p.label("ink.note_text")),
		p.tap(d, p.label("reader.pen")), p.save(d, "annotation", p.label("ink.read")), p.addFrame,
		p.tap(d, p.label("ink.read")), p.tap(d, p.label("reader.follow_again")),
	)
}

// handDrawnRing returns a tilted ellipse whose ends overlap.
func handDrawnRing(centre image.Point, radiusX, radiusY float64) (points []image.Point) {
	for angle := 0.0; angle < 7; angle += 0.3 {
		x := (radiusX + angle) * math.Cos(angle)
		y := (radiusY + angle/2) * math.Sin(angle)
		points = append(points, centre.Sub(image.Pt(int(x), int(y-x/15))))
	}
	return points
}

func (p *pictureTour) vote() error {
	d, c := p.delegate, p.chair
	ballot := func(mark int) meeting.Command {
		return meeting.CastVote{Item: budgetItem, Vote: budgetVote, Ballot: poll.Ballot{Marks: []int{mark}}}
	}

	speak := func(who meeting.PersonID, words string) func() error {
		turn := meeting.WriteNote{Item: budgetItem, Note: secretariat.NoteID(who), Placement: meeting.Placement{Speaker: who}, Text: words}
		return func() error {
			return runAll(p.send("tuong", meeting.GiveFloor{Item: budgetItem, To: who}), p.send("van", turn))
		}
	}

	return runAll(
		speak("uyen", "Thu tiền sử dụng đất mới đạt 95,7% dự toán. Đề nghị nêu rõ thời hạn đấu giá hai khu đất ven sông."),
		speak("hien", "Nhất trí với dự toán.\nCần bố trí thêm vốn sửa chữa trường mầm non."),
		speak("thuoc", "Quy hoạch phân khu điều chỉnh xong trong tháng 02; đấu giá được trong quý II."),
		p.send("tuong", meeting.EndSpeech{Item: budgetItem, Person: "thuoc"}),
		p.press(c, p.label("vote.chair.pose")), p.press(c, p.label("vote.chair.open")),
		p.save(d, "ballot", p.label("vote.option.approve")), p.addFrame,
		p.tap(c, p.label("vote.option.approve")), p.press(c, p.label("vote.send")),
		p.sendAsEach(p.members[2:15], ballot(0)),
		p.tap(d, p.label("vote.option.approve")), p.press(d, p.label("vote.send")), p.addFrame,
		p.tap(c, p.label("vote.have_voted")), p.save(c, "vote-in-progress", p.label("vote.chair.remind")), p.pressKeys(c, "Escape"),
		p.sendAsEach(p.members[15:17], ballot(0)), p.sendAsEach(p.members[17:], ballot(1)),
		p.press(c, p.label("vote.chair.close")), p.press(c, p.label("vote.chair.announce")),
		p.save(p.projector, "vote-result", p.label("vote.result")), p.addFrame,
	)
}

func (p *pictureTour) conclude() error {
	s, c := p.secretary, p.chair
	return runAll(
		p.send("van", meeting.RecordConclusion{Item: budgetItem, Text: "Thống nhất dự toán ngân sách năm 2027 như Sở Tài chính trình.\n" +
			"Giao Sở Tài chính tiếp thu ý kiến tại phiên họp, hoàn thiện hồ sơ trình Hội đồng nhân dân thành phố."}),
		p.openTab(s, "desk.tab_proceedings"), p.save(s, "proceedings", p.label("proceedings.who")),
		p.press(c, p.label("chair.review")), p.save(c, "conclusion", p.label("conclusion.approve")),
		p.send("tuong", meeting.ApproveConclusion{Item: budgetItem, Number: 1}, meeting.Close{}),
		p.openTab(s, "place.documents"),
		func() error {
			return p.WaitFor(p.ctx, "the page of the minutes is drawn", func(ctx context.Context) (bool, error) {
				img, err := s.Screenshot(ctx)
				return err == nil && hasPrintedPage(img, image.Rect(920, 120, 1340, 700)), err
			})
		},
		p.save(s, "meeting-records", p.label("issuer.issuer")),
	)
}

func (p *pictureTour) open(w **harness.Window, spec harness.WindowSpec) func() error {
	return func() (err error) {
		*w, err = p.OpenWindow(p.ctx, spec)
		return err
	}
}

func (p *pictureTour) openPlace(w *harness.Window, key string) func() error {
	return func() error { return w.Tap(p.ctx, p.label(key), "pane.NavigationItem") }
}

func (p *pictureTour) openTab(w *harness.Window, key string) func() error {
	return func() error { return w.Tap(p.ctx, p.label(key), "widget.Tab") }
}

// send returns a step that sends commands to the sample meeting as one person.
func (p *pictureTour) send(personID string, commands ...meeting.Command) func() error {
	i := slices.IndexFunc(p.People, func(person harness.Person) bool { return person.ID == personID })
	return p.sendAsEach(p.People[i:i+1], commands...)
}

func (p *pictureTour) sendAsEach(people []harness.Person, commands ...meeting.Command) func() error {
	return func() (err error) {
		for _, person := range people {
			if p.sessions[person.ID] == nil {
				p.sessions[person.ID] = p.API.NewSession()
				err = errors.Join(err, p.sessions[person.ID].SignIn(p.ctx, person))
			}
			err = errors.Join(err, p.sessions[person.ID].SendCommands(p.ctx, sampleMeetingID, commands...))
		}
		return err
	}
}

// capture saves a window once it has stopped changing, apart from its clocks, and returns the file's path.
func (p *pictureTour) capture(w *harness.Window) (path string, err error) {
	w.LastScreenshot = nil
	err = p.WaitFor(p.ctx, w.Spec.Name+" is still", func(ctx context.Context) (isStill bool, err error) {
		before := w.LastScreenshot
		if before != nil {
			time.Sleep(time.Second)
		}
		w.LastScreenshot, err = w.Screenshot(ctx)
		return harness.DiffRatio(before, w.LastScreenshot) < 0.002, err
	})
	if err != nil {
		return "", err
	}

	return filepath.Join(p.Dir, w.Spec.Name+".png"), w.SaveScreenshot(p.Dir, "")
}

// save returns a step that waits for a text and then writes NAME.png. A palette makes the file about a third as large.
func (p *pictureTour) save(w *harness.Window, name, text string) func() error {
	return func() error {
		var path string
		return runAll(p.waitForText(w, text), func() error { return w.MovePointerAway(p.ctx) },
			func() (err error) {
				path, err = p.capture(w)
				return err
			},
			func() error {
				return p.convert(path, "+dither", "-colors", "255", "-strip", "PNG8:"+filepath.Join(p.dir, name+".png"))
			})
	}
}

// addFrame puts the projector above the chair's and the member's tablets.
func (p *pictureTour) addFrame() error {
	projector, err1 := p.capture(p.projector)
	chair, err2 := p.capture(p.chair)
	member, err3 := p.capture(p.delegate)
	frame := filepath.Join(p.Dir, fmt.Sprintf("frame-%d.miff", len(p.frames)))
	p.frames = append(p.frames, frame)
	return errors.Join(err1, err2, err3, p.convert(projector, chair, member, "-resize", "50%",
		"-bordercolor", "#22303c", "-border", "6", "-bordercolor", "#e8edf1", "-border", "10", "-background", "#e8edf1",
		"(", "-clone", "1,2", "+append", ")", "-delete", "1,2", "-gravity", "center", "-append", "+repage", frame))
}

func (p *pictureTour) writeAnimation() error {
	return p.convert(slices.Concat([]string{"-delay", "170", "-loop", "0"}, p.frames,
		[]string{"+dither", "-layers", "OptimizeFrame", filepath.Join(p.dir, "meeting.gif")})...)
}

// convert runs ImageMagick.
func (p *pictureTour) convert(args ...string) error {
	if out, err := exec.CommandContext(p.ctx, "convert", args...).CombinedOutput(); err != nil { //nolint:gosec // the test's own files
		return fmt.Errorf("convert: %w: %s", err, out)
	}
	return nil
}
