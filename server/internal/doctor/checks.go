package doctor

import (
	"context"
	"crypto/x509"
	"net"
	"os"
	"path/filepath"
	"sync"
	"time"

	"phonghop/server/internal/backup"
	"phonghop/server/internal/office"
	"phonghop/server/internal/pki"
	"phonghop/server/internal/sqlite"
	"phonghop/shared/pin"
	"phonghop/shared/protocol"
)

// checks are all, in the order in which they are to be read.
func (c Config) checks() []check {
	answered := sync.OnceValue(func() answer { return ask(context.Background(), c.Listen) })
	const quiet, lost = protocol.CheckUnknown, protocol.CheckBad
	return []check{
		{"port", func(context.Context) Finding { return port(answered()) }, lost},
		{"version", func(context.Context) Finding { return version(c.Program, answered()) }, quiet},
		{"network", func(context.Context) Finding {
			places, _ := pki.Addresses()
			return network(places, lent)
		}, quiet},
		{"firewall", func(context.Context) Finding { return c.firewall() }, quiet},
		{"multicast", func(ctx context.Context) Finding {
			return multicast(c.Announce, answered(), func(room string) bool {
				ctx, cancel := context.WithTimeout(ctx, hearWithin)
				defer cancel()
				return hears(ctx, room)
			})
		}, quiet},
		{"wifi", func(context.Context) Finding { return wifi() }, quiet},
		{"disk", func(context.Context) Finding { return spaceOf(c.Data) }, lost},
		{"writing", func(context.Context) Finding {
			took, err := write(c.Data)
			return writing(took, err, c.Inside != nil)
		}, lost},
		{"database", func(ctx context.Context) Finding { return database(c.databaseOf(ctx), c.damaged()) }, lost},
		{"backup", func(ctx context.Context) Finding { return backups(c.backupsOf(ctx)) }, lost},
		{"recovery_sheet", func(context.Context) Finding { return recoverySheet(backup.Unconfirmed(c.Data)) }, quiet},
		{"plain_backups", func(context.Context) Finding { return plainBackups(backup.Unencrypted(c.backupFolders()...)) }, quiet},
		{"certificate", func(context.Context) Finding { return c.certificate(answered()) }, quiet},
		{"clock", func(context.Context) Finding {
			set, known := clockSet()
			return clock(c.Now(), c.written(), set, known)
		}, quiet},
		{"office", func(context.Context) Finding { return files(c.office()) }, quiet},
	}
}

// hearWithin is how long a room's announcement may take to be heard: the question is
// asked twice meanwhile.
const hearWithin = 3 * time.Second

func (c Config) firewall() Finding {
	_, port, _ := net.SplitHostPort(c.Listen)
	return firewall(c.Inside != nil && c.Inside.Reached(), firewallTool(os.DirFS("/")), port)
}

func (c Config) damaged() int {
	if c.Inside == nil {
		return 0
	}
	return c.Inside.Damaged()
}

func (c Config) certificate(a answer) Finding {
	// The institution's beside the room's own is what somebody has to see to.
	if chain, by := c.beside(); len(chain) > 0 {
		f := certificate(chain, false, nil, nil, c.Now())
		f.by = by
		return f
	}
	if n := len(a.chain); n > 0 && a.ours() {
		return certificate(a.chain, pin.IsRoomCA(a.chain[n-1]), nil, c.Names, c.Now())
	}
	chain, err := c.chainOf()
	return certificate(chain, c.Cert == "", err, c.Names, c.Now())
}

// beside is the institution's certificate that stands beside the room's own, and how it
// came. What the running server shows counts: a file may be left from before.
func (c Config) beside() (chain []*x509.Certificate, by string) {
	if c.Cert != "" {
		return nil, ""
	}
	if c.Inside == nil || c.Inside.Institution == nil {
		chain, _ = chainIn(filepath.Join(c.Data, "tls", pki.InstitutionFile)) // a damaged one is not shown
		return chain, "uploaded"
	}
	one, renews := c.Inside.Institution()
	switch {
	case one == nil:
		return nil, ""
	case renews:
		by = "renewed"
	default:
		by = "uploaded"
	}
	return []*x509.Certificate{one}, by
}

// written is when the room's database was, as its file says.
func (c Config) written() time.Time {
	info, err := os.Stat(filepath.Join(c.Data, sqlite.FileName))
	if err != nil {
		return time.Time{}
	}
	return info.ModTime()
}

func (c Config) office() office.Capabilities {
	if c.Inside == nil {
		return office.DetectCapabilities()
	}
	return c.Inside.Office()
}
