// Package bundle defines the layout of a data export, which docs/admin/export.md describes. [Writer] streams one, and
// [Verify] checks one without a server.
package bundle

import (
	"crypto/sha256"
	_ "embed" // for the README
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"path"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/export/hashzip"
	"phonghop/shared/protocol"
)

// Format names the version of the layout.
const Format = "phonghop-export/1"

// Names of the files at the root, and of the files and folders of a meeting.
const (
	checksumsName = "SHA256SUMS"
	manifestName  = "manifest.json"
	eventsName    = "events.jsonl"

	StateName       = "meeting.json"
	TasksFolder     = "tasks"
	BallotsFolder   = "ballots"
	DocumentsFolder = "documents"
	OfficialFolder  = "official"
	// OriginalsFolder holds the uploads that were converted to PDF. Events have only the hash of the PDF.
	OriginalsFolder = "originals"
)

//go:embed README.txt
var readme []byte

// Manifest is the content of manifest.json.
type Manifest struct {
	Format     string    `json:"format"`
	Program    string    `json:"program"`
	Room       string    `json:"room"`
	ExportedBy string    `json:"exported_by"` // a person's ID
	ExportedAt time.Time `json:"exported_at"`
	Logs       []Log     `json:"logs"`
	// Omitted lists the paths of the files that the server could not read.
	Omitted []string `json:"omitted,omitempty"`
}

// Log describes the events.jsonl of a folder.
type Log struct {
	Folder   string `json:"folder"`
	Events   int    `json:"events"`
	Withheld int    `json:"withheld"` // events of the same streams that the exporter may not read
	Head     string `json:"head"`     // hash of the last line
}

// State is the content of meeting.json.
type State struct {
	ID string `json:"id"`
	// Reducer is the meeting.ReducerVersion that computed Streams, which maps stream names to snapshots.
	Reducer int                        `json:"reducer"`
	Streams map[string]json.RawMessage `json:"streams"`
}

// logLine is a line of events.jsonl. Hash is chainHash of the previous line's hash and the bytes of Event.
//
// The hashes of the room's own chain are not exported. They also cover the events that the exporter may not read, so two
// of them would be enough to find a hidden ballot between them by trying each choice.
type logLine struct {
	Hash  string          `json:"hash"`
	Event json.RawMessage `json:"event"`
}

type loggedEvent struct {
	Stream string `json:"stream"`
	protocol.Event
}

func chainHash(previous string, event []byte) string {
	sum := sha256.Sum256(append([]byte(previous), event...))
	return hex.EncodeToString(sum[:])
}

// Writer writes an export as a stream. It shortens the paths that are too long for Windows. It is not safe for
// concurrent use.
type Writer struct {
	zip *hashzip.Writer
	// Manifest is written by Close.
	Manifest Manifest
}

// NewWriter starts an export. It sets the manifest's Format and Logs itself.
func NewWriter(w io.Writer, m Manifest) *Writer {
	m.Format = Format
	m.Logs = []Log{}
	return &Writer{hashzip.NewWriter(w, m.ExportedAt), m}
}

// Add writes a file with the content that write produces.
func (w *Writer) Add(file string, write func(io.Writer) error) error {
	_, err := w.zip.Add(shortenPath(file), write)
	return err
}

// Omit lists a file as omitted in the manifest, and returns the path that it would have had.
func (w *Writer) Omit(file string) string {
	file = shortenPath(file)
	w.Manifest.Omitted = append(w.Manifest.Omitted, file)
	return file
}

// AddJSON writes v as an indented JSON file.
func (w *Writer) AddJSON(file string, v any) error {
	return w.Add(file, func(out io.Writer) error {
		e := json.NewEncoder(out)
		e.SetIndent("", " ")
		return e.Encode(v)
	})
}

// AddLog writes the events.jsonl of a folder.
func (w *Writer) AddLog(folder string, entries []engine.LogEntry, withheld int) error {
	file := shortenPath(folder + "/" + eventsName)
	log := Log{Folder: path.Dir(file), Events: len(entries), Withheld: withheld}
	err := w.Add(file, func(out io.Writer) error {
		for _, e := range entries {
			event, err := json.Marshal(loggedEvent{e.Stream, protocol.Event{
				Seq:  e.Seq,
				At:   e.At,
				By:   e.By,
				For:  e.For,
				Body: e.Body,
			}})
			if err != nil {
				return err
			}

			log.Head = chainHash(log.Head, event)
			if _, err := fmt.Fprintf(out, "{\"hash\":%q,\"event\":%s}\n", log.Head, event); err != nil {
				return err
			}
		}

		return nil
	})

	w.Manifest.Logs = append(w.Manifest.Logs, log)
	return err
}

// Close writes the README, the manifest and the checksums, and ends the ZIP file.
func (w *Writer) Close() error {
	if _, err := w.zip.AddBytes("README.txt", readme); err != nil {
		return err
	}
	if err := w.AddJSON(manifestName, w.Manifest); err != nil {
		return err
	}

	var sums []byte
	for _, f := range w.zip.Files {
		sums = fmt.Appendf(sums, "%s  %s\n", f.SHA256, f.Path)
	}

	if _, err := w.zip.AddBytes(checksumsName, sums); err != nil {
		return err
	}

	return w.zip.Close()
}
