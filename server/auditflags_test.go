package main

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/auth/audit/syslog"
	"phonghop/server/internal/jobs"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/protocol"
	"phonghop/test/prereq"
)

// writeSyslogCertificate writes a self-signed certificate for 127.0.0.1 and its key.
func writeSyslogCertificate(t *testing.T, name string) (certFile, keyFile string) {
	t.Helper()
	key, _ := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	template := &x509.Certificate{
		Subject:               pkix.Name{CommonName: name},
		IPAddresses:           []net.IP{net.IPv4(127, 0, 0, 1)},
		IsCA:                  true,
		BasicConstraintsValid: true,
		NotBefore:             time.Now().Add(-time.Hour),
		NotAfter:              time.Now().Add(time.Hour),
		KeyUsage:              x509.KeyUsageCertSign | x509.KeyUsageDigitalSignature,
	}

	certificate, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		t.Fatal(err)
	}

	keyBytes, _ := x509.MarshalPKCS8PrivateKey(key)
	certFile = filepath.Join(t.TempDir(), "cert.pem")
	keyFile = filepath.Join(t.TempDir(), "key.pem")
	for file, block := range map[string]*pem.Block{
		certFile: {Type: "CERTIFICATE", Bytes: certificate},
		keyFile:  {Type: "PRIVATE KEY", Bytes: keyBytes},
	} {
		if err := os.WriteFile(file, pem.EncodeToMemory(block), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	return certFile, keyFile
}

// startRsyslog starts an rsyslog that accepts only clients with a certificate from clientCAFile. It returns its address,
// and a function that reads the messages received so far, as rsyslog parsed them.
func startRsyslog(t *testing.T, certFile, keyFile, clientCAFile string) (address string, received func() string) {
	t.Helper()
	dir := t.TempDir()

	config := fmt.Sprintf(
		`global(workDirectory=%[1]q DefaultNetstreamDriverCAFile=%[2]q DefaultNetstreamDriverCertFile=%[3]q DefaultNetstreamDriverKeyFile=%[4]q)
module(load="imtcp" StreamDriver.Name="gtls" StreamDriver.Mode="1" StreamDriver.AuthMode="x509/certvalid")
template(name="parsed" type="string" string="%%pri-text%%|%%app-name%%|%%msgid%%|%%msg%%\n")
ruleset(name="remote") { action(type="omfile" file="%[1]s/out" template="parsed") }
input(type="imtcp" address="127.0.0.1" port="0" listenPortFileName="%[1]s/port" ruleset="remote")
action(type="omfile" file="%[1]s/own")
`,
		dir,
		clientCAFile,
		certFile,
		keyFile,
	)
	if err := os.WriteFile(filepath.Join(dir, "conf"), []byte(config), 0o600); err != nil {
		t.Fatal(err)
	}

	cmd := exec.CommandContext(
		t.Context(),
		"rsyslogd",
		"-n",
		"-f",
		filepath.Join(dir, "conf"),
		"-i",
		filepath.Join(dir, "pid"),
	) //nolint:gosec // the test's own files

	cmd.Stderr = t.Output()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() { _ = cmd.Wait() }) // the end of the test kills it
	read := func(name string) string {
		data, _ := os.ReadFile(filepath.Join(dir, name)) //nolint:gosec // the test's own files
		return string(data)
	}
	waitForSyslog(t, "rsyslog's port", func() bool { return read("port") != "" })

	return "127.0.0.1:" + strings.TrimSpace(read("port")), func() string { return read("out") }
}

func waitForSyslog(t *testing.T, what string, condition func() bool) {
	t.Helper()
	for deadline := time.Now().Add(time.Minute); !condition(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("timed out waiting for", what)
		}
	}
}

func TestAuditLogReachesRsyslogOverTLS(t *testing.T) {
	prereq.SkipInQuickTier(t, "rsyslog")
	prereq.RequirePrograms(t, "rsyslogd")
	serverCert, serverKey := writeSyslogCertificate(t, "rsyslog")
	clientCert, clientKey := writeSyslogCertificate(t, "room")
	address, received := startRsyslog(t, serverCert, serverKey, clientCert)
	log := audit.New(sqlitetest.New(t).AuditLog(), time.Now)

	forward := func(caFile string) *syslog.Forwarder {
		config, err := syslogFlags{Address: address, CAFile: caFile, CertFile: clientCert, KeyFile: clientKey}.syslogConfig()
		if err != nil {
			t.Fatal(err)
		}

		f := &syslog.Forwarder{
			Config: *config,
			Log:    log,
			KV:     sqlitetest.New(t).KVStore(),
			RoomID: "room-1",
		}

		var wait sync.WaitGroup
		wait.Go(func() { new(jobs.Runner).Run(t.Context(), f.Job()) })
		t.Cleanup(wait.Wait)
		return f
	}

	const downloads = 1200 // more than one batch
	ctx := audit.WithSource(context.Background(), &audit.Source{Account: "p-an", Address: "192.168.1.20:4000"})
	for i := range downloads {
		log.Enqueue(ctx, audit.Entry{Action: protocol.AuditDownloaded, Object: fmt.Sprint("file-", i), Title: "restricted title"})
	}

	if err := log.Close(); err != nil {
		t.Fatal(err)
	}

	distrustful := forward(clientCert)
	waitForSyslog(t, "the refusal of an unknown server", func() bool { return strings.Contains(distrustful.Status().Error, "certificate") })
	forward(serverCert)
	waitForSyslog(t, "all records and one alert", func() bool { return strings.Count(received(), "\n") == downloads+1 })

	for _, want := range []string{
		`.info|phonghop|downloaded|id=1 room="room-1" action="downloaded" category="document" account="p-an" src="192.168.1.20" object="file-0"`,
		`.warning|phonghop|bulk_download|id=31 `,
	} {
		if !strings.Contains(received(), want) {
			t.Errorf("rsyslog did not receive %s; its output starts with %.400s", want, received())
		}
	}

	if strings.Contains(received(), "restricted title") {
		t.Error("a document's title was forwarded")
	}
}

func TestSyslogFlagsAreChecked(t *testing.T) {
	_, keyFile := writeSyslogCertificate(t, "room")
	for want, flags := range map[string]syslogFlags{
		"HOST:PORT":      {Address: "siem"},
		"no certificate": {Address: "siem:6514", CAFile: keyFile},
	} {
		if _, err := flags.syslogConfig(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: error = %v, want one with %q", flags, err, want)
		}
	}
}
