// Package gate is the only way to the content of a stored file. [Gate.Open] decides for a person, a place and a form, records
// the delivery, and returns a [File], whose methods read the content. The Gate also tells each device the states of its files,
// and keeps the register of state secrets.
//
// The record of a file has three parts: what it was made from (sources.go), its state (engine.FileRecords), and the devices that
// received it (deliveries.go). See docs/adr/0014-file-gate.md, and SPEC [A20] to [A27].
package gate

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"runtime"
	"slices"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/confidential"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/ops/restorestate"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Config holds the dependencies of a Gate. All fields are required.
type Config struct {
	Registry   *engine.Registry
	Documents  *document.Service
	Deliveries DeliveryStore
	KV         kvstore.Store
	AuditLog   *audit.Log
	LAN        *confidential.LAN
	Restore    *restorestate.State
	Now        func() time.Time
	Log        *slog.Logger
}

// Gate decides who gets which file in which form. It is safe for concurrent use.
type Gate struct {
	// LAN is the room's independent LAN mode.
	LAN *confidential.LAN

	registry   *engine.Registry
	records    *engine.FileRecords
	documents  *document.Service
	deliveries *deliveryLog
	sources    *sourceTable
	texts      compressedTextCache
	restore    *restorestate.State
	now        func() time.Time
	markSlots  chan struct{} // semaphore for drawing watermarks, so that page turns and votes keep a core
}

// New loads the records of a room's files. For data of an earlier release, it first creates them.
func New(ctx context.Context, config Config) (*Gate, error) {
	g := &Gate{
		LAN:       config.LAN,
		registry:  config.Registry,
		records:   config.Registry.FileRecords(),
		documents: config.Documents,
		restore:   config.Restore,
		now:       config.Now,
		markSlots: make(chan struct{}, max(runtime.GOMAXPROCS(0)-1, 1)),
	}

	var err error
	if g.deliveries, err = openDeliveryLog(ctx, config); err != nil {
		return nil, err
	}
	if g.sources, err = openSourceTable(ctx, config.KV, g.records); err != nil {
		return nil, err
	}
	if err := g.addEarlierSources(ctx, config); err != nil {
		return nil, fmt.Errorf("find the sources of earlier files: %w", err)
	}

	g.HoldRestoredFiles()
	return g, nil
}

// Recipient is a person on a device. The zero Device means that no content leaves the server with this request.
type Recipient struct {
	Person roster.Person
	Device protocol.Device
}

// Request asks for a file in a place.
type Request struct {
	protocol.FileRef
	To   Recipient
	Form meeting.FileForm // FormExact, FormCopy or FormPages
	// IsSaved is true if the content becomes a file outside the app, where a recall cannot delete it.
	IsSaved bool
	// LacksHandlingParam is true if the client did not state that it enforces the rules, for example because it has not yet
	// learned that the document became confidential. See [A21].
	LacksHandlingParam bool
}

// Open returns a file if the person may read it in that place and form, and records that their device gets it. A refusal is a
// *meeting.Refusal, with meeting.NotFound if they may not read the file at all. For an erased file it is a *document.Refusal.
func (g *Gate) Open(ctx context.Context, r Request) (File, error) {
	found, ok, err := g.find(ctx, r.To.Person.ID, r.FileRef)
	if err != nil || !ok {
		return File{}, cmp.Or(err, refuse(meeting.NotFound, ""))
	}

	f, err := g.OpenListed(ctx, r)
	f.Name = found.Name
	f.Title = found.Title
	f.checksPermission = true
	return f, err
}

// OpenListed is like Open for a caller that has its own rule about who may read the file, as the API for other systems and the export
// of the office have. The File has no Name or Title.
func (g *Gate) OpenListed(ctx context.Context, r Request) (File, error) {
	version := g.records.Version()
	rules, err := g.decide(r)
	if err != nil {
		return File{}, err
	}

	f := File{Hash: r.Hash, Rules: rules, gate: g, request: r}
	if r.To.Device.ID == "" {
		return f, nil
	}

	delivery := newDelivery(r.To, protocol.FileCopy{FileRef: r.FileRef, Kind: protocol.CopyKindUnder(rules)}, g.now())
	delivery.Downloaded = r.IsSaved
	if err := g.deliveries.record(ctx, delivery, version); err != nil {
		return File{}, err
	}

	// The device may have asked for its states before the delivery was recorded.
	if err := f.checkUnchanged(); err != nil {
		return File{}, err
	}

	return f, nil
}

// OpenOrdinary returns a file in meeting.FormExact for the server's own work, such as making a fair copy or attaching it to an e-mail. It
// refuses a confidential file with meeting.ConfidentialElsewhere. The caller has checked the permissions.
func (g *Gate) OpenOrdinary(ctx context.Context, hash string) (File, error) {
	return g.OpenListed(ctx, Request{FileRef: protocol.FileRef{Hash: hash}})
}

// find reports whether a person may read a file in a place, whatever its state.
func (g *Gate) find(ctx context.Context, person roster.PersonID, ref protocol.FileRef) (found engine.FoundFile, ok bool, err error) {
	if ref.Task != "" {
		found.Name, ok, err = g.registry.Tasks().MayReadFile(ctx, string(person), ref.Task, ref.Hash)
		return found, ok && ref.Meeting == "" && ref.Item == "", err
	}

	found, ok, err = g.registry.FileAccess().FindFile(ctx, string(person), ref.Meeting, string(ref.Item), ref.Hash)
	// An earlier draft has much of the content of the later ones, but not their rules or their erasure.
	isProtected := func(hash string) bool { return !g.records.MayExport(hash) }
	return found, ok && !slices.ContainsFunc(found.LaterDrafts, isProtected), err
}

// decide returns the rules under which a file may be sent in a form to someone who may read it.
func (g *Gate) decide(r Request) (meeting.Handling, error) {
	state := g.records.State(r.FileRef)
	rules := state.Handling

	code := state.Refusal(min(r.Form, meeting.FormPages))
	switch {
	case state.IsOrdinary():
		return rules, nil
	case state.IsErased():
		return rules, document.Refuse(document.CodeErased, "%s", r.Hash)
	case state.Withheld != "":
	case rules.Grade != "" && !g.LAN.IsActive():
		code = meeting.NeedsIndependentLAN
	case r.LacksHandlingParam:
		code = protocol.CodeHandlingNotConfirmed
	case code == "":
		return rules, nil
	}

	return rules, refuse(code, "document")
}

func refuse(code meeting.Code, what string) error { return &meeting.Refusal{Code: code, What: what} }

// Refusal returns why a file is not available in a place and a form, or "" if it is. It is for deciding what to list, name or offer,
// and checks no permissions. Without a place, a confidential file is refused with meeting.ConfidentialElsewhere.
func (g *Gate) Refusal(ref protocol.FileRef, form meeting.FileForm) meeting.Code {
	return g.records.State(ref).Refusal(form)
}

// Allows reports whether Refusal returns "".
func (g *Gate) Allows(ref protocol.FileRef, form meeting.FileForm) bool {
	return g.Refusal(ref, form) == ""
}

// MayExport reports whether a file may go into an e-mail, an archive package or another system. That does not depend on the place.
// Callers also ask it before they name a document of an agenda there.
func (g *Gate) MayExport(hash string) bool { return g.records.MayExport(hash) }

// Version returns protocol.FileStates.Version.
func (g *Gate) Version() string { return g.records.Version() }
