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
	spareUnsupportedMessage = "the spare machine is no longer supported; use backups, or PostgreSQL replication (docs/admin/high-availability.md)"

	// replacementServerDialTimeout limits the attempt to connect to the successor, which is the standby machine that
	// took over from this server.
	replacementServerDialTimeout = 3 * time.Second
)

// checkDataDirForOldStandbySetup logs advice for the administrator if the data folder belonged to a primary server or
// to its spare (a standby machine of earlier versions). It never changes the room's data.
//
// stale is true if another machine may have newer data. The caller must not announce a stale room, or devices would
// find two servers with one identity. An error is returned only if the machine that replaced this server is reachable
// now.
func checkDataDirForOldStandbySetup(ctx context.Context, dataDir string, log *slog.Logger) (stale bool, err error) {
	var peer struct{ Other string }
	if path := filepath.Join(dataDir, "spare.json"); readMarkerFile(path, &peer) {
		log.Warn(spareUnsupportedMessage+". Nothing is copied to the other machine any more: stop its service. "+
			"If it took over while this server was off, the data here is stale", "other", peer.Other)
		removeMarkerFile(path, log)
	}
	removeMarkerFile(filepath.Join(dataDir, "spare-code.json"), log)

	var replica struct{ Address string }
	if path := filepath.Join(dataDir, "following", "room.json"); readMarkerFile(path, &replica) {
		log.Warn(spareUnsupportedMessage+". This machine was the spare. Its copy may be stale and is neither updated nor served; "+
			"see docs/admin/former-spare.md", "copy", filepath.Dir(path), "primary", replica.Address)
		removeMarkerFile(path, log) // it holds the pairing token; state.json still marks the copy
	}

	var state struct{ Whole time.Time }
	if path := filepath.Join(dataDir, "state.json"); readMarkerFile(path, &state) && !state.Whole.IsZero() {
		log.Warn("this folder is a former spare's copy and may be stale; the room is not announced on the network. "+
			"If the primary is gone for good, delete the marker file", "last_in_sync", state.Whole, "marker", path)
		stale = true
	}

	var successor struct{ Address string }
	path := filepath.Join(dataDir, "elsewhere.json")
	if !readMarkerFile(path, &successor) {
		return stale, nil
	}
	if isReachable(ctx, successor.Address) {
		return true, fmt.Errorf("%s took this room over and is still running, so the data here is stale. "+
			"Use that server, or delete %s to serve this copy anyway. Note: %s", successor.Address, path, spareUnsupportedMessage)
	}
	log.Warn("another machine took this room over, so the data here may be stale; the room is not announced on the network. "+
		"Restore a backup of that machine, or delete the marker file to accept this copy", "other", successor.Address, "marker", path)
	return true, nil
}

// readMarkerFile reports whether the file exists, and decodes its content into v if possible. It returns true for a
// damaged file too, because the content only adds detail to a message.
func readMarkerFile(path string, v any) bool {
	text, err := os.ReadFile(path) //nolint:gosec // in the data folder
	if err != nil {
		return false
	}
	_ = json.Unmarshal(text, v)
	return true
}

func removeMarkerFile(path string, log *slog.Logger) {
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		log.Warn("cannot remove a file of the former spare machine; delete it by hand", "err", err)
	}
}

func isReachable(ctx context.Context, hostPort string) bool {
	conn, err := (&net.Dialer{Timeout: replacementServerDialTimeout}).DialContext(ctx, "tcp", hostPort)
	if err != nil {
		return false
	}
	_ = conn.Close()
	return true
}
