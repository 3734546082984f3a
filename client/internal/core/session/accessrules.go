package session

import (
	"context"
	"errors"
	"slices"
	"sync"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// CodeOnlineOnly means that a document may be shown only while the device is connected.
const CodeOnlineOnly = "online_only"

// AccessRules enforces on this device which documents are recalled, online only or withheld.
type AccessRules struct {
	server      *Server
	replica     *localReplica
	rules       *fileRuleTable
	parts       *partCache
	pdfs        *DevicePDFs
	downloads   *downloadCoordinator
	meetingList *MeetingList
	update      updateFunc

	mu       *sync.Mutex          // the session lock
	withheld map[DocumentRef]bool // replaced, not modified; see View.WithheldDocuments
}

// IsConfidential reports whether any known document with this file is confidential. It does not block.
func (a *AccessRules) IsConfidential(hash string) bool { return a.rules.of(hash).isConfidential }

// deriveFromReplica derives the rules from all known meetings. If a file has different rules in several documents, the
// strictest apply. It reports whether the rules changed. The caller holds the session lock.
func (a *AccessRules) deriveFromReplica() (changed bool) {
	all := map[string]fileRules{}
	for id := range a.replica.knownMeetingIDs() {
		m, _ := a.replica.ConfirmedMeeting(id)
		for item, content := range m.Contents {
			for _, d := range content.Documents {
				if !d.Handling.IsConfidential() {
					continue
				}
				for _, v := range d.Versions {
					all[v.Hash] = fileRules{true, all[v.Hash].mustNotStore || d.Handling.NoOffline || m.IsRecalled(item, d.Handling)}
				}
			}
		}
	}

	hashes := a.rules.replace(all)
	if len(hashes) == 0 {
		return false
	}

	for _, hash := range hashes {
		a.downloads.forgetFile(hash)
		a.pdfs.forgetFailure(hash)
	}

	a.pdfs.closeAll()
	return true
}

// deleteRecalledFiles deletes files from the cache, and then confirms that to the server. It also works for meetings
// that the device is not subscribed to.
func (a *AccessRules) deleteRecalledFiles(ctx context.Context, hashes []string) (errs error) {
	var deleted []string
	for _, hash := range hashes {
		if err := a.deleteCachedFile(hash, true); err != nil {
			errs = errors.Join(errs, err)
		} else {
			deleted = append(deleted, hash)
		}
	}

	if len(deleted) == 0 {
		return errs
	}

	return errors.Join(errs, a.server.Send(ctx, protocol.ConfirmRecall.With(protocol.RecallConfirmation{Hashes: deleted}).Call, nil))
}

// deleteCachedFile deletes the clean parts of a file from the cache, and optionally the watermarked ones.
func (a *AccessRules) deleteCachedFile(hash string, withWatermarked bool) error {
	err := a.parts.deleteFile(hash, withWatermarked)
	a.pdfs.closeAll()
	a.mu.Lock()
	a.downloads.forgetFile(hash)
	a.mu.Unlock()
	a.downloads.wakePrefetcher()
	return err
}

// CheckRules asks the server whether a file is confidential in another place, which the device may not see, and updates
// View.WithheldDocuments ([A23]). Without an answer nothing changes, and MeetingList.FetchCount increases after a delay or
// after the next connection, so that the caller checks again.
func (a *AccessRules) CheckRules(ctx context.Context, r DocumentRef) {
	if a.checkRulesOnce(ctx, r) != nil {
		a.meetingList.refreshLater()
	}
}

// recheckWithheld asks the server about each withheld document again. It returns the temporary failures.
func (a *AccessRules) recheckWithheld(ctx context.Context) (errs error) {
	for r := range a.withheldDocuments() {
		errs = errors.Join(errs, a.checkRulesOnce(ctx, r))
	}
	return errs
}

// checkRulesOnce returns an error only if the failure is temporary.
func (a *AccessRules) checkRulesOnce(ctx context.Context, r DocumentRef) error {
	part := documentInfoPart(r) // not downloaded as a part, which may share the request of another place
	part.rules = a.rules.of(r.Hash)

	_, err := a.server.fetchRange(ctx, part.callFor(a.parts.rendererVersion()), "")
	switch {
	case isTemporary(err):
		return err
	case CodeOf(err) == string(meeting.ConfidentialElsewhere):
		a.withholdDocument(r)
	case a.withheldDocuments()[r]:
		a.setWithheld(r, false)
	}

	return nil
}

// withholdDocument deletes a file that the server refuses. It keeps a watermarked copy that belongs to another place.
func (a *AccessRules) withholdDocument(r DocumentRef) {
	var m meeting.State
	a.mu.Lock()
	wasWithheld := a.isWithheld(r)
	if a.replica.isSubscribed(r.Meeting) {
		m, _ = a.replica.Meeting(r.Meeting)
	}
	a.mu.Unlock()

	if wasWithheld {
		return
	}

	hasOwnRules := slices.ContainsFunc(m.Contents[r.Item].Documents, func(d meeting.Document) bool {
		return d.Handling.IsConfidential() && d.HasFile(r.Hash)
	})
	_ = a.deleteCachedFile(r.Hash, hasOwnRules) // it must close even if the disk fails; the cache retries
	a.setWithheld(r, true)
	a.meetingList.Refresh() // the rules may have been lifted since the refusal
}

func (a *AccessRules) setWithheld(r DocumentRef, isWithheld bool) {
	a.update(func(*followUpActions) {
		a.withheld = copyMapWithEntry(a.withheld, r, true)
		if !isWithheld {
			delete(a.withheld, r)
			a.downloads.forgetFile(r.Hash)
		}
	})
	a.downloads.wakePrefetcher()
}

func (a *AccessRules) withheldDocuments() map[DocumentRef]bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.withheld
}

// isWithheld reports whether the server refuses a document. The caller holds the session lock.
func (a *AccessRules) isWithheld(r DocumentRef) bool { return a.withheld[r] }

// addToView fills in the withheld documents. The caller holds the session lock.
func (a *AccessRules) addToView(v *View) { v.WithheldDocuments = a.withheld }

// IsFileWithheld reports whether a file is in WithheldDocuments, in any place. Its text and cover must not be shown.
func (v View) IsFileWithheld(hash string) bool {
	for r := range v.WithheldDocuments {
		if r.Hash == hash {
			return true
		}
	}
	return false
}

// WithheldCode returns why a document with these rules cannot be shown now: protocol.CodeRecalled or CodeOnlineOnly. It
// returns "" if it can be shown.
func (v View) WithheldCode(meetingID string, item meeting.ItemID, rules meeting.Handling) string {
	switch {
	case !rules.IsConfidential():
		return ""
	case v.Meetings[meetingID].IsRecalled(item, rules):
		return protocol.CodeRecalled
	case rules.NoOffline && (v.ConnState == ConnOffline || v.ConnState == ConnEnded):
		return CodeOnlineOnly
	}
	return ""
}
