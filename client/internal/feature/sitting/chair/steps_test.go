//go:build !js

package chair

import "testing"

func TestBigButtonFollowsTheItem(t *testing.T) {
	prepared := Step{Kind: StepShowVoteQuestion}
	for name, c := range map[string]struct {
		progress          itemProgress
		next, alternative StepKind
		stage             Stage
	}{
		"only a report": {itemProgress{}, StepNextItem, "", StagePresenting},
		"first request": {itemProgress{nextSpeaker: "a", vote: prepared}, StepCallSpeaker, StepShowVoteQuestion, StagePresenting},
		"others wait": {
			itemProgress{speaker: "a", nextSpeaker: "b", hasDraft: true},
			StepCallSpeaker,
			StepReviewConclusion,
			StageDiscussion,
		},
		"last speaker":    {itemProgress{speaker: "a"}, StepEndSpeech, StepNextItem, StageDiscussion},
		"speaker is next": {itemProgress{speaker: "a", nextSpeaker: "a"}, StepEndSpeech, StepNextItem, StageDiscussion},
		"all have spoken": {
			itemProgress{hadSpeeches: true, vote: prepared, hasDraft: true},
			StepShowVoteQuestion,
			StepReviewConclusion,
			StageDiscussion,
		},
		"question is put": {itemProgress{nextSpeaker: "a", vote: Step{Kind: StepOpenVote}}, StepOpenVote, "", StageVote},
		"vote is open":    {itemProgress{nextSpeaker: "a", hasDraft: true, vote: Step{Kind: StepCloseVote}}, StepCloseVote, "", StageVote},
		"vote is counted": {itemProgress{vote: Step{Kind: StepAnnounceResult}}, StepAnnounceResult, "", StageVote},
		"second vote":     {itemProgress{isDecided: true, vote: prepared}, StepShowVoteQuestion, StepNextItem, StageVote},
		"draft":           {itemProgress{hasDraft: true}, StepReviewConclusion, StepNextItem, StageConclusion},
		"concluded": {
			itemProgress{isDecided: true, isConcluded: true, nextSpeaker: "a"},
			StepNextItem,
			StepCallSpeaker,
			StageConclusion,
		},
		"approved": {itemProgress{isDecided: true}, StepNextItem, "", StageConclusion},
	} {
		c.progress.leave = Step{Kind: StepNextItem}
		if next, alternative, stage := c.progress.steps(); next.Kind != c.next || alternative.Kind != c.alternative || stage != c.stage {
			t.Errorf("%s: %q or %q in stage %d", name, next.Kind, alternative.Kind, stage)
		}
	}
}
