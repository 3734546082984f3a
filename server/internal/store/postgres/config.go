package postgres

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

const (
	// connectTimeout is the default and the maximum of the URL's connect_timeout. It
	// covers one attempt at one host, including TLS and authentication.
	connectTimeout = 5 * time.Second
	// dialTimeout limits the TCP handshake. The kernel retries a handshake at growing intervals. When a host comes
	// back, a new connection attempt therefore reaches it sooner than an old attempt that is still waiting.
	dialTimeout = 2 * time.Second
	// unresponsivePeerTimeout is how long a peer may send no TCP acknowledgement before the connection fails.
	unresponsivePeerTimeout = 5 * time.Second
)

// dialer uses TCP keepalives to detect an unresponsive peer. No keepalives are sent while data is unacknowledged. Linux
// handles that case with TCP_USER_TIMEOUT; other systems rely on their retransmission limit and on the callers'
// deadlines.
var dialer = net.Dialer{
	Timeout: dialTimeout,
	KeepAliveConfig: net.KeepAliveConfig{
		Enable:   true,
		Idle:     unresponsivePeerTimeout - 3*time.Second,
		Interval: time.Second,
		Count:    3,
	},
	Control: setTCPUserTimeout,
}

// sessionSettingsSQL runs on every connection. Session values take precedence over those of the URL, the role, the
// database and a later configuration reload.
//
// The TCP settings make PostgreSQL drop the session of a vanished node, with its locks and its open transaction, after
// about 10 seconds. client_min_messages lets the warning through that closeConnIfCommitNotReplicated needs.
const sessionSettingsSQL = `
	SET client_min_messages = warning;
	SET tcp_keepalives_idle = 4; SET tcp_keepalives_interval = 2; SET tcp_keepalives_count = 3; SET tcp_user_timeout = '10s';
	SELECT set_config('synchronous_commit',
		CASE current_setting('synchronous_commit') WHEN 'remote_apply' THEN 'remote_apply' ELSE 'on' END, false)`

// waitForReplicationSQL writes an empty WAL record, which makes the commit wait for the synchronous standby. A
// transaction that writes no WAL would not wait. WAL is replicated in order, so after this commit the standby also has
// all earlier commits.
const waitForReplicationSQL = `SELECT pg_logical_emit_message(true, 'phonghop', '')`

// parseConfig parses a database URL into a connection configuration. All database connections must use a configuration
// from this function.
func parseConfig(url string) (*pgxpool.Config, error) {
	config, err := pgxpool.ParseConfig(url)
	if err != nil {
		return nil, fmt.Errorf("open the database: %w", err) // pgx redacts the password
	}

	c := &config.ConnConfig.Config
	if c.ConnectTimeout == 0 || c.ConnectTimeout > connectTimeout {
		c.ConnectTimeout = connectTimeout
	}
	if _, named := c.RuntimeParams["application_name"]; !named {
		c.RuntimeParams["application_name"] = "phonghop"
	}

	c.DialFunc = dialer.DialContext
	c.OnNotice = closeConnIfCommitNotReplicated
	c.AfterConnect = func(ctx context.Context, conn *pgconn.PgConn) error {
		ctx, cancel := context.WithTimeout(ctx, connectTimeout)
		defer cancel()
		return conn.Exec(ctx, sessionSettingsSQL).Close()
	}

	if isMultiHost(c) {
		c.DialFunc = primaryTrackerFor(url, c).dial
	}

	return config, nil
}

// closeConnIfCommitNotReplicated closes the connection when PostgreSQL warns that a commit stopped waiting for the
// standby. PostgreSQL would report that commit as successful, although it may not be replicated. The caller instead
// sees a lost connection and treats the outcome as unknown.
func closeConnIfCommitNotReplicated(conn *pgconn.PgConn, n *pgconn.Notice) {
	if n.Routine == "SyncRepWaitForLSN" { // the message text depends on the locale
		slog.Warn("PostgreSQL stopped waiting for its synchronous standby; the commit is not acknowledged")
		_ = conn.Close(context.Background()) // the pending statement returns the error
	}
}
