// Package confidential enforces the handling rules of documents (meeting.Handling). [Service.Check] decides in which
// form a file may leave the server. The Service also applies the watermark, records which devices must confirm a
// recall, keeps the register of state secrets, and checks that the server is on an independent LAN.
//
// Rules belong to a file's content, not to one document: a file that is confidential in one agenda item is protected
// wherever else it is attached.
package confidential

import (
	"runtime"
	"slices"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Service enforces the rules of a room's confidential documents. It is safe for concurrent use.
type Service struct {
	// LAN is the room's independent LAN mode.
	LAN *LAN

	registry   *engine.Registry
	documents  *document.Service
	deliveries *deliveryLog
	now        func() time.Time
	markSlots  chan struct{} // semaphore for drawing watermarks, so that page turns and votes keep a core
}

// New creates the service. Call LoadDeliveries before any other method.
func New(registry *engine.Registry, documents *document.Service, kv kvstore.Store, lan *LAN, now func() time.Time) *Service {
	return &Service{
		LAN:        lan,
		registry:   registry,
		documents:  documents,
		now:        now,
		deliveries: &deliveryLog{kv: kv, byHolder: map[holder]map[place]delivery{}},
		markSlots:  make(chan struct{}, max(runtime.GOMAXPROCS(0)-1, 1)),
	}
}

// Form is a form in which a file's content leaves the server.
type Form int

// Forms.
const (
	// FormExact is the stored file, its original or its text. A confidential file is never available in this form, so
	// search, the API, e-mail, data exports and archive packages need only ask engine.ConfidentialFiles.
	FormExact Form = iota
	// FormCopy is a PDF to save or print, alone or in a meeting pack.
	FormCopy
	// FormPages is page images, and the page sizes and other data that a reader needs to show them.
	FormPages
)

// Request asks for a file. Meeting and Item are empty if the file is not requested through an agenda item.
type Request struct {
	Meeting string
	Item    meeting.ItemID
	Hash    string
	Form    Form
	// HasRules is true if the caller found the file in a confidential document; see engine.FoundFile.
	HasRules bool
	// LacksHandlingParam is true if the client did not state that it enforces the rules, for example because it has
	// not yet learned that the document became confidential.
	LacksHandlingParam bool
}

// Check decides whether a file may be sent in a form to someone who may read it. It returns the rules that apply, and the
// zero value for an ordinary file. Otherwise the caller must send only what MarkImage or WriteMarkedCopy return. The error
// is a *meeting.Refusal.
func (s *Service) Check(r Request) (rules meeting.Handling, err error) {
	uses := s.registry.Confidential().ConfidentialUses(r.Hash)
	if len(uses) == 0 && r.HasRules { // it is being added or has just been removed
		return rules, &meeting.Refusal{Code: meeting.ChangedSinceRead, What: "document"}
	} else if len(uses) == 0 {
		return rules, nil
	}

	var own engine.ConfidentialFile
	for _, f := range uses {
		rules = rules.Merge(f.Handling)
		if f.Meeting == r.Meeting && f.Item == r.Item && f.Hash == r.Hash {
			own = f
		}
	}

	var code meeting.Code
	switch {
	case own.Hash == "" || rules.NoOffline != own.Handling.NoOffline || rules.Grade != own.Handling.Grade:
		// the device would not know the rules
		code = meeting.ConfidentialElsewhere
	case own.Recalled:
		code = protocol.CodeRecalled
	case rules.Grade != "" && !s.LAN.IsActive():
		code = meeting.NeedsIndependentLAN
	case r.LacksHandlingParam:
		code = protocol.CodeHandlingNotConfirmed
	case r.Form == FormPages, r.Form == FormCopy && !rules.NoDownload:
		return rules, nil
	default:
		code = protocol.CodeConfidential
	}

	return rules, &meeting.Refusal{Code: code, What: "document"}
}

// isReadable reports whether a file is still confidential, and not recalled, in an agenda item.
func (s *Service) isReadable(at place) bool {
	return slices.ContainsFunc(s.registry.Confidential().ConfidentialUses(at.Hash), func(f engine.ConfidentialFile) bool {
		return f.Meeting == at.Meeting && f.Item == at.Item && f.Hash == at.Hash && !f.Recalled
	})
}
