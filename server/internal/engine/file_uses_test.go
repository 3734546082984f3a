package engine_test

import (
	"testing"
	"testing/synctest"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// submitFileAndAssignTask lets "member" submit file e to item i1 as h1, and gives them a task.
func (fx *fixture) submitFileAndAssignTask() {
	fx.t.Helper()
	fx.openSitting()
	fx.files[fakeHash("e")] = engine.FileInfo{PageCount: 3, SizeBytes: 300}
	fx.mustSubmit("desk", "m1", meeting.RequestSubmission{Item: "i1", From: "member", Due: "2026-11-20"})
	fx.mustSubmit("member", "m1", meeting.Submit{Item: "i1", Submission: "h1", Hash: fakeHash("e"), Name: "a.pdf"})
	fx.mustDoTasks("head", assignTaskCommand("member"))
}

var (
	acceptSubmittedFile = meeting.AcceptSubmission{Item: "i1", Submission: "h1", Document: "d9"}
	messageWithFile     = task.Message{Step: "s1", Text: "Xong", Files: []task.File{{Hash: fakeHash("e"), Name: "a.pdf"}}}
)

// The file store still has the file here, as it does between an erasure's event and the deletion.
func TestCommandsSeeAnErasureThatOvertookThem(t *testing.T) { // [H60]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.submitFileAndAssignTask()
		resume := make(chan struct{})
		must(t, fx.registry.Submit(t.Context(), "m1", engine.Command{
			Key:      fx.nextCommandKey("head"),
			Actor:    meeting.Actor{Person: "head"},
			Payload:  showPageCommand(2),
			OnResult: func(engine.CommandResult) { <-resume },
		}))

		synctest.Wait()
		resultByKind := map[string]<-chan engine.CommandResult{}
		for _, c := range []meeting.Command{
			acceptSubmittedFile,
			meeting.AttachDocument{Item: "i3", Document: "d8", Hash: fakeHash("e"), Name: "a.pdf"},
		} {
			resultByKind[c.Kind()] = fx.send(fx.nextCommandKey("desk"), "m1", c)
		}

		must(t, fx.registry.Roster().Do(t.Context(), roster.Actor{IsOwner: true}, roster.EraseFile{Hash: fakeHash("e")}))
		close(resume)
		for kind, result := range resultByKind {
			assertEqual(t, kind, (<-result).Code, protocol.CodeNotFound)
		}

		for _, c := range []task.Command{
			task.Report{Ref: firstTaskRef, Message: messageWithFile},
			task.Submit{Ref: firstTaskRef, Message: messageWithFile},
		} {
			assertEqual(t, c.Kind(), fx.doTask(fx.nextCommandKey("member"), c).Code, protocol.CodeNotFound)
		}
	})
}

func TestWaitForCommitsIncludesDecidedCommands(t *testing.T) { // [H60]
	for name, run := range map[string]func(*fixture){
		"meeting": func(fx *fixture) { fx.submitAndWait("desk", "m1", acceptSubmittedFile) },
		"task": func(fx *fixture) {
			fx.doTask(fx.nextCommandKey("member"), task.Submit{Ref: firstTaskRef, Message: messageWithFile})
		},
	} {
		t.Run(name, func(t *testing.T) {
			withFixture(t, func(t *testing.T, fx *fixture) {
				fx.submitFileAndAssignTask()
				before, err := fx.registry.FileUsage().FileUses(t.Context())
				must(t, err)
				release := fx.log.blockAppends()
				waited := make(chan error, 1)
				go run(fx)
				synctest.Wait()
				go func() { waited <- fx.registry.FileUsage().WaitForCommits(t.Context()) }()
				synctest.Wait()
				if len(waited) > 0 {
					t.Error("WaitForCommits returned during a commit")
				}

				release()
				must(t, <-waited)
				if after, err := fx.registry.FileUsage().FileUses(t.Context()); err != nil || len(after) <= len(before) {
					t.Errorf("%d uses after the commit, %d before: %v", len(after), len(before), err)
				}
			})
		})
	}
}
