package session

import (
	"encoding/json"
	"slices"
	"strconv"

	"phonghop/shared/protocol"
	"phonghop/shared/textrun"
)

// Page texts are prefetched and cached in runs (textrun.Run), which are stored as they arrive. A page's text is a part
// of its own only if the user needed it before its run, or if it was pending in that run.

// textRuns is the value of prefetchItem.width for the runs. The item's page is the number of a run, from 1.
const textRuns = -3

// textRunNumber returns the number of the run that contains a page.
func textRunNumber(page int) int { return (page + protocol.TextRunPages - 1) / protocol.TextRunPages }

func textRunPart(r DocumentRef, number int) documentPart {
	first := (number-1)*protocol.TextRunPages + 1
	call := protocol.GetTextRun.At(r.Meeting, string(r.Item), r.Hash, strconv.Itoa(first)).Call
	return documentPart{
		ref:              r,
		cacheBaseName:    "r" + strconv.Itoa(number),
		mayBeProvisional: true,
		isTextRun:        true,
		page:             first,
		call:             call,
		validate: func(data []byte) error {
			_, err := textrun.Parse(data)
			return err
		},
	}
}

func pageTextPart(r DocumentRef, page int) documentPart {
	call := documentRequest(r, protocol.GetPageText, protocol.GetTaskPageText, strconv.Itoa(page)).Call
	return documentPart{
		ref:              r,
		cacheBaseName:    "x" + strconv.Itoa(page),
		mayBeProvisional: true,
		page:             page,
		call:             call,
		validate: func(data []byte) error {
			return json.Unmarshal(data, new(protocol.PageText))
		},
	}
}

func hasPendingPage(encodedRun []byte) bool {
	run, _ := textrun.Parse(encodedRun) // it has been validated
	return slices.ContainsFunc(run, func(page textrun.Page) bool { return page.Pending })
}
