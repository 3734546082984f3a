package session

import (
	"testing"
	"testing/synctest"

	"phonghop/client/internal/core/cache"
	"phonghop/client/internal/core/memo"
	"phonghop/client/internal/platform/pdfrender"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

var constant = memo.New("constant", func(int) int { return 0 })

func TestMemoisedResultsGoWithAccess(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newServerWithPDF(100)
		s := startWithEngine(t, f, cache.NewMemory(8<<20).Area("a"), newFakeEngine(pdfrender.Ready))
		builds := func() int {
			synctest.Wait()
			constant.Get(s.View().Memo, "", 0)
			return s.View().Memo.Builds()["constant"]
		}

		builds()
		if err := s.Submit(testMeetingID, meeting.OpenSitting{}); err != nil || builds() != 1 {
			t.Errorf("an ordinary command dropped the results, or failed: %v", err)
		}

		f.configure(func() {
			f.broadcast(protocol.Message{
				Type:   protocol.TypeStreamAccessLost,
				Stream: protocol.MeetingStream(testMeetingID),
				Code:   protocol.CodeNotAllowed,
			})
		})

		if builds() != 2 {
			t.Error("the results are kept after the loss of access")
		}
	})
}
