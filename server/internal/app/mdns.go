package app

import (
	"context"
	"time"

	"phonghop/server/internal/jobs"
	"phonghop/shared/discovery"
	"phonghop/shared/protocol"
)

// roomNamePollInterval bounds how long a renamed room announces its old name.
const roomNamePollInterval = 2 * time.Second

// announceOverMDNS announces the room under its current name until ctx ends.
func (s *Server) announceOverMDNS(ctx context.Context) error {
	warn := func(err error) {
		s.options.Log.Warn("the room is not announced on the network; devices can still join by QR code or address",
			"err", err,
			"port", s.Port(),
		)
	}

	currentName := func() string {
		name := []rune(s.dataDir.Registry.Roster().State().Name)
		return string(name[:min(len(name), discovery.MaxNameRunes)])
	}

	return followRoomName(ctx, currentName, func(ctx context.Context, name string) error {
		service := discovery.Service{
			ID:          s.dataDir.RoomID,
			Name:        name,
			Version:     protocol.Version,
			Fingerprint: s.Fingerprint(),
			Port:        uint16(s.Port()), //nolint:gosec // a port has 16 bits
		}
		return discovery.Advertise(ctx, service, warn)
	})
}

// followRoomName runs announce until ctx ends. When the name changes, it cancels announce, waits for its goodbye, and
// runs it again. It returns as soon as announce fails.
func followRoomName(ctx context.Context, currentName func() string, announce func(ctx context.Context, name string) error) error {
	poll := time.NewTicker(roomNamePollInterval)
	defer poll.Stop()

	for ctx.Err() == nil {
		var running jobs.Group
		var announceErr error
		name := currentName()
		untilRenamed, cancel := context.WithCancel(ctx)
		running.Go(func() {
			defer cancel()
			announceErr = announce(untilRenamed, name)
		})

		for untilRenamed.Err() == nil && currentName() == name {
			select {
			case <-untilRenamed.Done():
			case <-poll.C:
			}
		}

		cancel()
		if err := running.Wait(); err != nil {
			return err
		}
		if announceErr != nil {
			return announceErr
		}
	}

	return nil
}
