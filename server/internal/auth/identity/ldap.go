package identity

import (
	"cmp"
	"context"
	"crypto/tls"
	"encoding/hex"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/go-ldap/ldap/v3"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/neterror"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// directory is the office's list of accounts. now decides which accounts have expired.
type directory interface {
	// list returns all accounts that the settings select, or an error. It never returns a partial list.
	list(ctx context.Context, now time.Time) ([]entry, error)
	// checkPassword returns account.ErrInvalidCredentials for a wrong password, and for a disabled or unknown account.
	checkPassword(ctx context.Context, id, password string, now time.Time) error
}

// entry is an account in the directory.
type entry struct {
	protocol.DirectoryAccount
	contact roster.Contact
}

const (
	passwordCheckTimeout  = 8 * time.Second
	maxPasswordChecks     = 16  // concurrent connections for sign-ins
	searchPageSize        = 500 // Active Directory returns at most 1,000 entries at once
	maxEntries            = 20_000
	activeDirectoryOID    = "1.2.840.113556.1.4.800"  // LDAP_CAP_ACTIVE_DIRECTORY_OID
	nestedMembershipOID   = "1.2.840.113556.1.4.1941" // LDAP_MATCHING_RULE_IN_CHAIN
	accountDisabledFlag   = 0x2                       // in userAccountControl
	windowsEpochToUnixSec = 11_644_473_600            // from 1601 to 1970
)

var (
	errServiceAccountRejected = errors.New("the directory refused the service account")
	errBadResponse            = errors.New("unusable response")
)

var entryAttributes = []string{
	"objectGUID", "entryUUID", "sAMAccountName", "uid", "displayName", "cn", "title", "department", "mail", "mobile",
	"userAccountControl", "accountExpires", "pwdAccountLockedTime", "nsAccountLock",
}

// ldapDirectory implements directory. Each call uses a new connection, so no state outlives an outage.
type ldapDirectory struct {
	settings protocol.LDAPSettings
	slots    chan struct{}
}

func newLDAPDirectory(settings protocol.LDAPSettings) directory {
	return &ldapDirectory{settings, make(chan struct{}, maxPasswordChecks)}
}

// ldapSession is a connection that is bound as the service account.
type ldapSession struct {
	*ldap.Conn
	settings          protocol.LDAPSettings
	isActiveDirectory bool
}

// withSession calls use with a new session. The connection is closed when ctx ends, which fails any pending request.
func (d *ldapDirectory) withSession(ctx context.Context, use func(*ldapSession) error) error {
	u, err := url.Parse(d.settings.URL)
	if err != nil {
		return err
	}

	implicitTLS := u.Scheme == "ldaps"
	port := ldap.DefaultLdapPort
	if implicitTLS {
		port = ldap.DefaultLdapsPort
	}

	address := net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), port))
	raw, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	if err != nil {
		return err
	}
	defer context.AfterFunc(ctx, func() { _ = raw.Close() })()

	conn, err := startTLS(ctx, raw, implicitTLS, newTLSConfig(u.Hostname(), d.settings.Certificate))
	if err != nil {
		_ = raw.Close()
		return redactLDAPError(err)
	}
	defer func() { _ = conn.Close() }() // nothing was written to the directory

	err = conn.Bind(d.settings.User, d.settings.Password)
	if ldap.IsErrorAnyOf(err, ldap.LDAPResultInvalidCredentials, ldap.LDAPResultInvalidDNSyntax) {
		return fmt.Errorf("%w: %w", errServiceAccountRejected, err)
	} else if err != nil {
		return redactLDAPError(err)
	}

	root, err := conn.Search(&ldap.SearchRequest{
		Scope:      ldap.ScopeBaseObject,
		Filter:     "(objectClass=*)",
		Attributes: []string{"supportedCapabilities"},
	})
	if err != nil {
		return err
	}

	isAD := len(root.Entries) == 1 && slices.Contains(root.Entries[0].GetAttributeValues("supportedCapabilities"), activeDirectoryOID)
	return use(&ldapSession{Conn: conn, settings: d.settings, isActiveDirectory: isAD})
}

// redactLDAPError keeps the text of a well-formed LDAP result. Other errors may quote a service of another kind.
func redactLDAPError(err error) error {
	if result, ok := errors.AsType[*ldap.Error](err); ok && result.ResultCode < ldap.ErrorNetwork {
		return err
	}
	return neterror.Redact(err)
}

// startTLS returns an encrypted LDAP connection. There is no unencrypted mode, because binds carry passwords.
func startTLS(ctx context.Context, raw net.Conn, implicit bool, config *tls.Config) (*ldap.Conn, error) {
	if implicit {
		secure := tls.Client(raw, config)
		if err := secure.HandshakeContext(ctx); err != nil {
			return nil, err
		}
		conn := ldap.NewConn(secure, true)
		conn.Start()
		return conn, nil
	}

	var verifyErr error // go-ldap keeps only the text of a handshake error
	verify := config.VerifyConnection
	config.VerifyConnection = func(state tls.ConnectionState) error {
		verifyErr = verify(state)
		return verifyErr
	}
	conn := ldap.NewConn(raw, false)
	conn.Start()

	if err := conn.StartTLS(config); err != nil {
		_ = conn.Close()
		return nil, cmp.Or(verifyErr, err)
	}

	return conn, nil
}

// search returns the selected accounts that also match the filter, which may be empty.
func (s *ldapSession) search(filter string) (found []*ldap.Entry, err error) {
	class := "(objectClass=inetOrgPerson)"
	memberOf := "memberOf"
	if s.isActiveDirectory {
		class = "(objectCategory=person)(objectClass=user)(!(isCriticalSystemObject=TRUE))"
		memberOf = "memberOf:" + nestedMembershipOID + ":"
	}

	if s.settings.Group != "" {
		filter += "(" + memberOf + "=" + ldap.EscapeFilter(s.settings.Group) + ")"
	}

	paging := ldap.NewControlPaging(searchPageSize)
	request := &ldap.SearchRequest{
		BaseDN:     s.settings.BaseDN,
		Scope:      ldap.ScopeWholeSubtree,
		Filter:     "(&" + class + filter + ")",
		Attributes: entryAttributes,
		Controls:   []ldap.Control{paging},
	}

	for {
		page, err := s.Search(request)
		if refusal, ok := errors.AsType[*ldap.Error](err); ok && refusal.ResultCode != ldap.ErrorNetwork {
			return nil, fmt.Errorf("%w: %w", errBadResponse, err)
		} else if err != nil {
			return nil, err
		}

		found = append(found, page.Entries...)
		if len(found) > maxEntries {
			return nil, fmt.Errorf("%w: more than %d accounts; set a group or a narrower base DN", errBadResponse, maxEntries)
		}

		next, _ := ldap.FindControl(page.Controls, ldap.ControlTypePaging).(*ldap.ControlPaging)
		if next == nil || len(next.Cookie) == 0 {
			return found, nil
		}

		paging.SetCookie(next.Cookie)
	}
}

func (d *ldapDirectory) list(ctx context.Context, now time.Time) (entries []entry, err error) {
	err = d.withSession(ctx, func(s *ldapSession) error {
		found, err := s.search("")
		for _, e := range found {
			if parsed := parseEntry(e, d.settings.BaseDN, now); parsed.ID != "" {
				entries = append(entries, parsed)
			}
		}
		return err
	})

	return entries, err
}

// checkPassword looks the account up first, because its DN changes when it is renamed or moved.
func (d *ldapDirectory) checkPassword(ctx context.Context, id, password string, now time.Time) error {
	ctx, cancel := context.WithTimeout(ctx, passwordCheckTimeout)
	defer cancel()

	select {
	case d.slots <- struct{}{}:
		defer func() { <-d.slots }()
	case <-ctx.Done():
		return ctx.Err()
	}

	return d.withSession(ctx, func(s *ldapSession) error {
		filter := "(entryUUID=" + ldap.EscapeFilter(id) + ")"
		if guid, err := hex.DecodeString(id); err == nil && s.isActiveDirectory {
			filter = "(objectGUID=" + ldap.EscapeFilter(string(guid)) + ")"
		}

		found, err := s.search(filter)
		if err != nil {
			return err
		}
		if len(found) != 1 || isDisabled(found[0], now) {
			return account.ErrInvalidCredentials
		}

		switch err := s.Bind(found[0].DN, password); {
		case err == nil, !isVerdict(err):
			return err
		// Active Directory gives the reason only in the text: 532 is an expired password, 773 one that must be changed.
		case strings.Contains(err.Error(), "data 532"), strings.Contains(err.Error(), "data 773"):
			return account.ErrExternalPasswordExpired
		}

		return account.ErrInvalidCredentials
	})
}

// isVerdict reports whether a bind failed because the server refused the user, rather than because of an outage.
func isVerdict(err error) bool {
	return ldap.IsErrorAnyOf(
		err,
		ldap.LDAPResultInvalidCredentials,
		ldap.LDAPResultInappropriateAuthentication,
		ldap.LDAPResultConstraintViolation,
		ldap.LDAPResultUnwillingToPerform,
	)
}

// parseEntry converts an entry. Text that the roster would refuse is dropped, so that the account can still be disabled.
func parseEntry(e *ldap.Entry, baseDN string, now time.Time) entry {
	line := func(maxRunes int, attributes ...string) string {
		for _, name := range attributes {
			if value, ok := text.CleanLine(e.GetEqualFoldAttributeValue(name), 1, maxRunes); ok {
				return value
			}
		}
		return ""
	}

	out := entry{DirectoryAccount: protocol.DirectoryAccount{
		ID:       cmp.Or(hex.EncodeToString(e.GetEqualFoldRawAttributeValue("objectGUID")), line(text.MaxID, "entryUUID")),
		Login:    line(roster.MaxName, "sAMAccountName", "uid"),
		Name:     line(roster.MaxName, "displayName", "cn", "sAMAccountName", "uid"),
		Position: line(roster.MaxPosition, "title"),
		Disabled: isDisabled(e, now),
	}}
	if department := line(org.MaxText, "department"); department != "" {
		out.UnitPath = []string{department}
	} else {
		out.UnitPath = organizationalUnits(e.DN, baseDN)
	}

	mail, _ := roster.Contact{Mail: line(roster.MaxMail, "mail")}.Normalize()
	phone, _ := roster.Contact{Phone: line(roster.MaxName, "mobile")}.Normalize()
	out.contact = roster.Contact{Mail: mail.Mail, Phone: phone.Phone}
	return out
}

// organizationalUnits returns the names of the OUs between the base and an entry, from the top down.
func organizationalUnits(entryDN, baseDN string) (names []string) {
	dn, errEntry := ldap.ParseDN(entryDN)
	base, errBase := ldap.ParseDN(baseDN)
	if errEntry != nil || errBase != nil {
		return nil
	}

	for _, rdn := range slices.Backward(dn.RDNs[:max(0, len(dn.RDNs)-len(base.RDNs))]) {
		for _, part := range rdn.Attributes {
			name, ok := text.CleanLine(part.Value, 1, org.MaxText)
			if ok && strings.EqualFold(part.Type, "ou") && len(names) < org.MaxUnitDepth {
				names = append(names, name)
			}
		}
	}

	return names
}

// isDisabled reports whether an account is disabled or expired. A temporary lockout after wrong passwords does not count:
// anybody can cause one, and it must not end the sessions of a person who is in a meeting.
func isDisabled(e *ldap.Entry, now time.Time) bool {
	flags, _ := strconv.ParseInt(e.GetEqualFoldAttributeValue("userAccountControl"), 10, 64)
	expires, _ := strconv.ParseInt(e.GetEqualFoldAttributeValue("accountExpires"), 10, 64) // in 100 ns since 1601; 0 means never
	hasExpired := expires > 0 && expires/1e7-windowsEpochToUnixSec <= now.Unix()
	if flags&accountDisabledFlag != 0 || hasExpired {
		return true
	}

	return e.GetEqualFoldAttributeValue("pwdAccountLockedTime") == "000001010000Z" || // OpenLDAP's permanent lock
		strings.EqualFold(e.GetEqualFoldAttributeValue("nsAccountLock"), "true") // 389 Directory Server
}
