package drafts

import (
	"testing"
	"time"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/core/session"
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/task"
)

func TestTextOfARefusedCommandIsKeptUntilDiscarded(t *testing.T) {
	const text = "Đề nghị sửa số liệu ở mục 2."
	for command, isKept := range map[meeting.Command]bool{
		&meeting.CommentOnOfficial{Text: text}:                                  true,
		&meeting.ReturnOfficial{Reason: text}:                                   true,
		&meeting.RecordConclusion{Text: text}:                                   true,
		&meeting.CastVote{Ballot: poll.Ballot{Remark: text}}:                    true,
		&task.Submit{Message: task.Message{Text: text}}:                         true,
		&meeting.AnswerConsultation{Ballots: []poll.Ballot{{}, {Remark: text}}}: true,
		&task.Assign{Description: text}:                                         true,
		meeting.AskQuestion{Text: text}:                                         false,
		meeting.CancelVote{Reason: "Nhầm"}:                                      false,
		nil:                                                                     false,
	} {
		d := devicetest.New(t, session.View{}, time.Now())
		svc := New(d)
		d.SimulateSignIn()
		svc.onCommandRefused(replica.RefusedCommand{ID: "c", Command: command, Code: string(meeting.BadState)})
		svc.onLoginStart(d.CurrentLogin()) // as after a restart
		if got := svc.RefusedTexts(); (len(got) == 1 && got[0].Text == text) != isKept {
			t.Errorf("%T: %+v", command, got)
		}

		svc.DiscardRefusedText("c")
		if len(svc.RefusedTexts()) > 0 {
			t.Errorf("%T stays", command)
		}

		svc.onCommandRefused(replica.RefusedCommand{ID: "c", Command: command})
		d.SimulateSignIn()
		if len(svc.RefusedTexts()) > 0 {
			t.Errorf("the next user sees %T", command)
		}
	}
}
