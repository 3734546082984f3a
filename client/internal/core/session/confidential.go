package session

import (
	"context"
	"errors"
	"maps"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// CodeOnlineOnly means that a document may be shown only while the device is connected.
const CodeOnlineOnly = "online_only"

// fileRules says how the device treats a file. The zero value is for an ordinary file.
type fileRules struct {
	isConfidential bool
	mustNotStore   bool // it may not be kept offline, or has been recalled
}

// rulesOf returns the rules of a file, as the server has confirmed them. It does not block.
func (s *Session) rulesOf(hash string) fileRules {
	if all := s.rulesByHash.Load(); all != nil {
		return (*all)[hash]
	}
	return fileRules{}
}

// IsConfidential reports whether any known document with this file is confidential. It does not block.
func (s *Session) IsConfidential(hash string) bool { return s.rulesOf(hash).isConfidential }

// cacheKey returns the name under which a file's parts are cached. Watermarked parts have their own name, so the clean
// ones are deleted when a document becomes confidential.
func (r fileRules) cacheKey(hash string) string {
	if r.isConfidential {
		return hash + "-marked"
	}
	return hash
}

func (s *Session) cacheKey(hash string) string { return s.rulesOf(hash).cacheKey(hash) }

// cacheKeys returns the cache names of the files that may be stored.
func (s *Session) cacheKeys(hashes []string) (keys []string) {
	for _, hash := range hashes {
		if rules := s.rulesOf(hash); !rules.mustNotStore {
			keys = append(keys, rules.cacheKey(hash))
		}
	}
	return keys
}

// updateFileRules derives the rules from all known meetings. If a file has different rules in several documents, the
// strictest apply. The caller holds s.mu.
func (s *Session) updateFileRules() {
	all := map[string]fileRules{}
	for id := range s.knownMeetingIDs {
		m, _ := s.replica.ConfirmedMeeting(id)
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

	old := s.rulesByHash.Swap(&all)
	if old == nil || maps.Equal(*old, all) {
		return
	}

	for _, hash := range slices.AppendSeq(slices.Collect(maps.Keys(all)), maps.Keys(*old)) {
		if all[hash] != (*old)[hash] {
			s.documentDownloads.removeDocument(hash)
			delete(s.documentDownloads.failedPDFs, hash)
		}
	}

	s.cacheSaveState.saveImmediately = true // so that the rules hold after a restart without a connection
	s.closePDFs()
}

// withHandlingParam adds the statement that this client enforces a confidential document's rules, if the endpoint
// asks for it.
func withHandlingParam(call protocol.Call) protocol.Call {
	if slices.Contains(call.Template.QueryNames(), protocol.HandlingParam) {
		return call.WithQuery(protocol.HandlingParam, "1")
	}
	return call
}

// deleteRecalledFiles deletes files from the cache, and then confirms that to the server. It also works for meetings
// that the device is not subscribed to.
func (s *Session) deleteRecalledFiles(ctx context.Context, hashes []string) (errs error) {
	var deleted []string
	for _, hash := range hashes {
		if err := s.deleteCachedFile(hash, true); err != nil {
			errs = errors.Join(errs, err)
		} else {
			deleted = append(deleted, hash)
		}
	}

	if len(deleted) == 0 {
		return errs
	}

	return errors.Join(errs, s.opt.Server.Send(ctx, protocol.ConfirmRecall.With(protocol.RecallConfirmation{Hashes: deleted}).Call, nil))
}

// deleteCachedFile deletes the clean parts of a file from the cache, and optionally the watermarked ones.
func (s *Session) deleteCachedFile(hash string, withWatermarked bool) error {
	err := s.opt.UserCache.DeleteDocuments(hash, fileRules{isConfidential: withWatermarked}.cacheKey(hash))
	s.closePDFs()
	s.mu.Lock()
	s.documentDownloads.removeDocument(hash)
	s.mu.Unlock()
	trySignal(s.wakePrefetchLoop)
	return err
}

// MeetingListFetchCount returns how often the server has sent the meeting list. It does so after each connection, and
// after each change of handling rules anywhere in the room. It does not block.
func (s *Session) MeetingListFetchCount() int64 { return s.meetingListFetchCount.Load() }

// CheckRules asks the server whether a file is confidential in another place, which the device may not see, and updates
// View.WithheldDocuments ([A23]). Without an answer nothing changes, and MeetingListFetchCount increases after a delay or
// after the next connection, so that the caller checks again.
func (s *Session) CheckRules(ctx context.Context, r DocumentRef) {
	if s.checkRulesOnce(ctx, r) != nil && s.isConnected() {
		trySignal(s.retryMeetingList)
	}
}

// checkRulesOnce returns an error only if the failure is temporary.
func (s *Session) checkRulesOnce(ctx context.Context, r DocumentRef) error {
	part := documentInfoPart(r) // not downloaded as a part, which may share the request of another place
	part.rules = s.rulesOf(r.Hash)

	_, err := s.opt.Server.fetchRange(ctx, part.callFor(s.rendererVersions.current.Load()), "")
	switch {
	case isTemporary(err):
		return err
	case CodeOf(err) == string(meeting.ConfidentialElsewhere):
		s.withholdDocument(r)
	case s.View().WithheldDocuments[r]:
		s.setWithheld(r, false)
	}

	return nil
}

// withholdDocument deletes a file that the server refuses. It keeps a watermarked copy that belongs to another place.
func (s *Session) withholdDocument(r DocumentRef) {
	v := s.View()
	if v.WithheldDocuments[r] {
		return
	}

	hasOwnRules := slices.ContainsFunc(v.Meetings[r.Meeting].Contents[r.Item].Documents, func(d meeting.Document) bool {
		return d.Handling.IsConfidential() && slices.ContainsFunc(d.Versions, func(v meeting.Version) bool { return v.Hash == r.Hash })
	})
	_ = s.deleteCachedFile(r.Hash, hasOwnRules) // it must close even if the disk fails; the cache retries
	s.setWithheld(r, true)
	s.RefreshMeetingList() // the rules may have been lifted since the refusal
}

func (s *Session) setWithheld(r DocumentRef, isWithheld bool) {
	s.update(func(*followUpActions) {
		s.withheldDocuments = copyMapWithEntry(s.withheldDocuments, r, true)
		if !isWithheld {
			delete(s.withheldDocuments, r)
			s.documentDownloads.removeDocument(r.Hash)
		}
	})
	trySignal(s.wakePrefetchLoop)
}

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
	case v.Meetings[meetingID].IsRecalled(item, rules):
		return protocol.CodeRecalled
	case rules.NoOffline && (v.ConnState == ConnOffline || v.ConnState == ConnEnded):
		return CodeOnlineOnly
	}
	return ""
}
