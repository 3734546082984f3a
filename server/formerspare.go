package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"time"
)

// Earlier versions could replicate a data folder to a "spare machine". This file
// handles what that feature left in data folders; see docs/admin/former-spare.md.

const (
	spareRemoved = "the spare machine is no longer supported; use backups, or PostgreSQL replication (docs/admin/high-availability.md)"

	// successorTimeout bounds the connection attempt to the machine that took a room over.
	successorTimeout = 3 * time.Second
)

// checkFormerSpare logs what the administrator must know about a data folder that was
// part of a primary/spare pair. It never changes the room's data.
//
// It reports stale if another machine may hold newer data. Such a room must not be
// announced, or devices would find two servers with one identity. It fails only if the
// machine that took this room over is reachable now.
func checkFormerSpare(ctx context.Context, dataDir string, log *slog.Logger) (stale bool, err error) {
	var peer struct{ Other string }
	if path := filepath.Join(dataDir, "spare.json"); readMarker(path, &peer) {
		log.Warn(spareRemoved+". Nothing is copied to the other machine any more: stop its service. "+
			"If it took over while this server was off, the data here is stale", "other", peer.Other)
		removeMarker(path, log)
	}
	removeMarker(filepath.Join(dataDir, "spare-code.json"), log)

	var replica struct{ Address string }
	if path := filepath.Join(dataDir, "following", "room.json"); readMarker(path, &replica) {
		log.Warn(spareRemoved+". This machine was the spare. Its copy may be stale and is neither updated nor served; "+
			"see docs/admin/former-spare.md", "copy", filepath.Dir(path), "primary", replica.Address)
		removeMarker(path, log) // it holds the pairing token; state.json still marks the copy
	}

	var state struct{ Whole time.Time }
	if path := filepath.Join(dataDir, "state.json"); readMarker(path, &state) && !state.Whole.IsZero() {
		log.Warn("this folder is a former spare's copy and may be stale; the room is not announced on the network. "+
			"If the primary is gone for good, delete the marker file", "last_in_sync", state.Whole, "marker", path)
		stale = true
	}

	var successor struct{ Address string }
	path := filepath.Join(dataDir, "elsewhere.json")
	if !readMarker(path, &successor) {
		return stale, nil
	}
	if reachable(ctx, successor.Address) {
		return true, fmt.Errorf("%s took this room over and is still running, so the data here is stale. "+
			"Use that server, or delete %s to serve this copy anyway. Note: %s", successor.Address, path, spareRemoved)
	}
	log.Warn("another machine took this room over, so the data here may be stale; the room is not announced on the network. "+
		"Restore a backup of that machine, or delete the marker file to accept this copy", "other", successor.Address, "marker", path)
	return true, nil
}

// readMarker reports whether the file exists and decodes what it can into v. The
// content only adds detail to a message, so a damaged file still counts.
func readMarker(path string, v any) bool {
	text, err := os.ReadFile(path) //nolint:gosec // in the data folder
	if err != nil {
		return false
	}
	_ = json.Unmarshal(text, v)
	return true
}

func removeMarker(path string, log *slog.Logger) {
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		log.Warn("cannot remove a file of the former spare machine; delete it by hand", "err", err)
	}
}

func reachable(ctx context.Context, hostPort string) bool {
	conn, err := (&net.Dialer{Timeout: successorTimeout}).DialContext(ctx, "tcp", hostPort)
	if err != nil {
		return false
	}
	_ = conn.Close()
	return true
}
