package meeting

import (
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"strings"
)

// The library consists of shelves: one that the room shares, and a private one per person. A shelf is a State that
// stays in the Draft phase. Its items are the folders, so its documents are read, annotated, searched and cached like
// those of a meeting. It has no secretary, and so nobody can take it over. See SPEC.md, [C41a] to [C41c].

// SharedShelfID is the meeting ID of the shared shelf.
const SharedShelfID = "library"

const (
	privateShelfIDPrefix = SharedShelfID + "-"
	privateShelfIDBytes  = 16 // of the hash of the owner's ID
)

// Limits of a shelf. A device subscribes to every folder that it may read, so the number of folders must stay well
// below the number of subscriptions that a connection may have.
const (
	MaxSharedFolders     = 100
	MaxPrivateFolders    = 30
	MaxSharedShelfBytes  = 10_000_000_000
	MaxPrivateShelfBytes = 500_000_000
)

// PrivateShelfID returns the meeting ID of a person's private shelf. It uses a hash because a person's ID may already
// have the maximum length of an ID.
func PrivateShelfID(owner PersonID) string {
	sum := sha256.Sum256([]byte(owner))
	return privateShelfIDPrefix + hex.EncodeToString(sum[:privateShelfIDBytes])
}

// IsShelfID reports whether a meeting ID is reserved for a shelf.
func IsShelfID(id string) bool {
	return id == SharedShelfID ||
		(strings.HasPrefix(id, privateShelfIDPrefix) && len(id) == len(privateShelfIDPrefix)+2*privateShelfIDBytes)
}

// FitsID reports whether the actor may create an entry with this purpose under the meeting ID. The server checks it,
// because Decide does not know the ID.
func (p Purpose) FitsID(id string, actor PersonID) bool {
	switch p {
	case ForLibrary:
		return id == SharedShelfID
	case ForPrivateLibrary:
		return id == PrivateShelfID(actor)
	}
	return !IsShelfID(id)
}

// IsShelf reports whether the purpose is that of the shared shelf or of a private one.
func (p Purpose) IsShelf() bool { return p == ForLibrary || p == ForPrivateLibrary }

// QuotaBytes returns the maximum total size of the files on a shelf with this purpose.
func (p Purpose) QuotaBytes() int64 {
	if p == ForLibrary {
		return MaxSharedShelfBytes
	}
	return MaxPrivateShelfBytes
}

// UsedBytes returns the total size of all versions of the documents in the loaded items. A file that is there twice
// counts once.
func (s State) UsedBytes() (total int64) {
	for _, size := range s.fileSizesByHash() {
		total += size
	}
	return total
}

func (s State) fileSizesByHash() map[string]int64 {
	sizes := map[string]int64{}
	for id := range s.Items {
		for _, d := range s.Contents[id].Documents {
			for _, v := range d.Versions {
				sizes[v.Hash] = v.Bytes
			}
		}
	}

	return sizes
}

// maySeeShelf implements MaySeeMeeting. The only participant of a private shelf is its owner.
func (s State) maySeeShelf(who PersonID) bool {
	if s.Purpose == ForLibrary {
		return who != "" && !slices.Contains(s.RoomProjectors, who) && !slices.Contains(s.ExcludedFromLibrary, who)
	}
	_, isOwner := s.People[who]
	return isOwner
}

// createShelf decides Create for a shelf. Several devices may send it, so it succeeds if the shelf exists.
func (d *decision) createShelf(c Create) error {
	if c.Purpose == ForLibrary && !d.actor.IsRoomSecretary {
		return newRefusal(NotAllowed, c.Kind())
	}

	if d.state.Exists() {
		if d.state.Purpose != c.Purpose || !d.state.MaySeeMeeting(d.actor.Person) {
			return newRefusal(IDAlreadyUsed, "meeting")
		}
		return nil
	}

	desc, err := Description{Title: c.Title, Purpose: c.Purpose}.normalize()
	if err != nil {
		return err
	}

	d.emit("", Created{Description: desc})
	if c.Purpose == ForPrivateLibrary {
		owner, err := Participant{Person: d.actor.Person, Name: c.Creator.Name}.normalize()
		d.emit("", ParticipantSet{owner})
		return err
	}

	return nil
}

// requireShelfEditor admits the owner of a private shelf, and the room's secretaries to the shared shelf. They edit only the
// folders that they may read.
func (d *decision) requireShelfEditor(c Command) error {
	if !d.state.MaySeeMeeting(d.actor.Person) {
		return newRefusal(NotFound, "meeting")
	}
	if d.state.Purpose == ForLibrary && !d.actor.IsRoomSecretary {
		return newRefusal(NotAllowed, c.Kind())
	}
	return nil
}

func (d *decision) reassignFolders(c Reassign) error {
	if d.state.Purpose == ForLibrary {
		d.reassignItems(c.Successor.Person, slices.Collect(maps.Keys(d.actor.Roster.RemovedPersonIDs)))
	}
	return nil
}

func (d *decision) renameFolder(c ChangeItem) error {
	return d.changeItem(ChangeItem{ID: c.ID, Type: ItemOther, Details: ItemDetails{Title: c.Details.Title}})
}

// addFolder adds a folder. Only a top-level folder of the shared shelf has its own audience.
func (d *decision) addFolder(c AddItem) error {
	limit := MaxPrivateFolders
	if d.state.Purpose == ForLibrary {
		limit = MaxSharedFolders
	}

	if _, isRetry := d.state.Items[c.ID]; isRetry && !d.state.MaySeeItem(d.actor.Person, c.ID) {
		return newRefusal(IDAlreadyUsed, "id") // whatever the title, so that it cannot be guessed
	} else if !isRetry && len(d.state.Items) >= limit {
		return newRefusal(TooMany, "items")
	}

	folder := AddItem{ID: c.ID, Parent: c.Parent, Type: ItemOther, Details: ItemDetails{Title: c.Details.Title}}
	if c.Restricted {
		if !d.mayHaveOwnAudience(c.Parent) {
			return newRefusal(Invalid, "restricted")
		}
		folder.Restricted = true
		folder.Audience = c.Audience
	}

	return d.addItem(folder)
}

func (d *decision) mayHaveOwnAudience(parent ItemID) bool {
	return d.state.Purpose == ForLibrary && parent == ""
}

// removeFolder removes a folder only if it is empty, because the removal cannot be undone.
func (d *decision) removeFolder(c RemoveItem) error {
	if d.state.MaySeeItem(d.actor.Person, c.ID) && len(d.state.Contents[c.ID].Documents)+len(d.state.SubItems(c.ID)) > 0 {
		return newRefusal(FolderNotEmpty, "id")
	}
	return d.removeItem(c)
}

// setFolderAudience sets the audience of a top-level folder and its subfolders.
func (d *decision) setFolderAudience(c SetAudience) error {
	folder, err := d.findItemVisibleToActor(c.ID)
	if err != nil {
		return err
	}
	if !d.mayHaveOwnAudience(folder.Parent) {
		return newRefusal(Invalid, "id")
	}

	var audience []PersonID
	if c.Restricted {
		if audience, err = d.normalizeAudience(true, c.Audience, ""); err != nil {
			return err
		}
	}

	if folder.Restricted == c.Restricted && slices.Equal(folder.Audience, audience) {
		return nil
	}

	for _, id := range d.state.itemWithSubItems(c.ID) {
		e := AudienceSet{ID: id, Restricted: c.Restricted, Audience: audience}
		if !c.Restricted {
			e.Details = d.state.ItemDetails(id)
		}
		d.emit("", e)
	}

	return nil
}

// moveToFolder moves a document in one step, so that a refusal cannot leave it in neither folder.
func (d *decision) moveToFolder(c MoveDocument) error {
	if c.To == "" {
		return newRefusal(BadState, "purpose") // a folder has no order
	}
	if _, err := d.findItemVisibleToActor(c.To); err != nil {
		return err
	}

	_, doc, err := d.findDocument(c.Item, c.Document)
	_, isThere := d.state.Contents[c.To].Document(c.Document)
	switch {
	case isThere && (err != nil || c.To == c.Item):
		return nil //nolint:nilerr // the document has already been moved
	case err != nil:
		return err
	case isThere:
		return newRefusal(IDAlreadyUsed, "document")
	case len(d.state.Contents[c.To].Documents) >= MaxDocuments:
		return newRefusal(TooMany, "documents")
	}

	for n, v := range doc.Versions {
		if n == 0 {
			d.emit(c.To, DocumentAttached{
				Document: doc.ID,
				Title:    doc.Title,
				Type:     doc.Kind,
				Hash:     v.Hash,
				Name:     v.Name,
				Pages:    v.Pages,
				Bytes:    v.Bytes,
			})
		} else {
			d.emit(c.To, DocumentReplaced{
				Document: doc.ID,
				Hash:     v.Hash,
				Name:     v.Name,
				Pages:    v.Pages,
				Bytes:    v.Bytes,
				Secret:   SecretPosition{},
			})
		}
	}

	d.emit(c.Item, doc.removal())
	return nil
}

func (d *decision) attachToShelf(c AttachDocument) error {
	if err := d.attachDocument(c); err != nil {
		return err
	}
	return d.checkQuota(c.Hash, c.Bytes)
}

func (d *decision) replaceOnShelf(c ReplaceDocument) error {
	if err := d.replaceDocument(c); err != nil {
		return err
	}
	return d.checkQuota(c.Hash, c.Bytes)
}

// checkQuota refuses a file that does not fit on the shelf.
func (d *decision) checkQuota(hash string, sizeBytes int64) error {
	if _, isCounted := d.state.fileSizesByHash()[hash]; !isCounted && d.state.UsedBytes()+sizeBytes > d.state.Purpose.QuotaBytes() {
		return newRefusal(QuotaExceeded, "bytes")
	}
	return nil
}
