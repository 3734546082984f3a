package projectorscreen_test

import (
	"bytes"
	"image"
	"image/png"
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/seating"
)

func TestNextSpeakerAndClockAreShown(t *testing.T) {
	run(t, func(w *apptest.Window) {
		w.Do(apptest.Member, meeting.RequestFloor{Item: budgetItem, Type: floor.NewPoint})
		w.Do(apptest.Chair, meeting.SetSpeakerClock{On: true}, meeting.GiveFloor{Item: budgetItem, To: apptest.Reporter, Seconds: 200})
		expectOnScreen(w, i18n.T("projector.speaks", "Lê Thu Hà"), i18n.T("projector.next_speaker", "Phạm Văn Bình"), "3:19")

		show(w.Room, meeting.ProjectorAgenda)
		expectOnScreen(w, i18n.T("projector.speaks", "Lê Thu Hà"), i18n.T("projector.next_speaker", "Phạm Văn Bình"), "3:18")
	})
}

func TestQuestionReplacesAnEarlierResultWhileItIsAnswered(t *testing.T) {
	run(t, func(w *apptest.Window) {
		const text = "Tuyến đường liên xã đã chậm hai năm so với kế hoạch. Đề nghị cho biết nguyên nhân, trách nhiệm và thời hạn hoàn thành."
		w.SetProposalHandling(meeting.Handling{Recall: meeting.RecallNow}) // a question is shown only in the place of a page
		w.Do(apptest.Chair, meeting.EnableQuestions{On: true})
		w.Do(apptest.Member, meeting.AskQuestion{Item: budgetItem, Question: "q", To: apptest.Reporter, Text: text})
		openVote(w.Room)
		announceResult(w.Room)
		w.ExpectText(motion)

		w.Do(apptest.Chair, meeting.CallQuestion{Item: budgetItem, Question: "q"})
		expectOnScreen(w, text, i18n.T("question.of", "Phạm Văn Bình"), i18n.T("projector.speaks", "Lê Thu Hà"))

		w.Do(apptest.Chair, meeting.MarkQuestionAnswered{Item: budgetItem, Question: "q"})
		expectOnScreen(w, budgetTitle)
		w.ExpectNoText(text, motion)
	})
}

func TestSeatingPlanNamesEverybodyWithoutATap(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingOn(proposal(), 6)
		names := append(addMembers(r, 24), "Đỗ Khắc Tường", "Lưu Thị Hoài Ngân", "Lê Thu Hà", "Phạm Văn Bình")
		r.Do(apptest.Secretary, meeting.RecordPresence{People: []meeting.PersonID{"p0"}, As: attendance.Absent})
		r.Do(apptest.Chair, meeting.GiveFloor{Item: budgetItem, To: apptest.Member})
		w := openProjector(r)

		for _, shape := range seating.Shapes() {
			r.Do(apptest.Secretary, meeting.ArrangeSeats{Shape: shape, Seats: 30, ByPrecedence: true})
			show(r, meeting.ProjectorSeats)
			for _, size := range []fyne.Size{{Width: 1024, Height: 768}, {Width: 1280, Height: 720}} {
				w.Resize(size.Width, size.Height)
				expectOnScreen(w, names...)
				w.ExpectNoText("Châu Bảo Toàn") // a guest
			}
		}

		w.ExpectSnapshot("wall-seats")
	})
}

func TestEmblemIsShown(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		emblem := image.NewNRGBA(image.Rect(0, 0, 40, 40))
		var data bytes.Buffer
		r.Must(png.Encode(&data, emblem))
		r.ChangeRoster(roster.SetEmblem{PNG: data.Bytes()})
		r.PublishMeeting()

		w := openProjector(r)
		expectEmblemWith := func(key string) {
			r.T.Helper()
			w.ExpectText(i18n.T(key))
			isEmblem := func(i *canvas.Image) bool { return i.Image != nil && i.Image.Bounds() == emblem.Rect }
			if !slices.ContainsFunc(apptest.FindAll[*canvas.Image](w), isEmblem) {
				r.T.Errorf("no emblem with %q", i18n.T(key))
			}
		}
		expectEmblemWith("projector.expected")

		r.Do(apptest.Chair, meeting.OpenSitting{}, meeting.PauseSitting{})
		expectEmblemWith("projector.paused")

		r.Do(apptest.Chair, meeting.Close{})
		expectEmblemWith("projector.closed")
	})
}
