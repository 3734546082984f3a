package identity_test

import (
	"cmp"
	"crypto/tls"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/go-ldap/ldap/v3"
	"golang.org/x/text/encoding/unicode"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/test/prereq"
)

const (
	officeDN       = "OU=UBND,DC=ubnd,DC=test"
	officePassword = "Ma\u0302t-khẩu 1" // not in NFC
)

// ldapServer is a real directory, with a connection of its administrator.
type ldapServer struct {
	t    *testing.T
	conn *ldap.Conn
	stop func()
}

func (s ldapServer) add(dn, class string, attributes map[string]string) string {
	s.t.Helper()
	request := ldap.NewAddRequest(dn, nil)
	request.Attribute("objectClass", []string{class})
	for name, value := range attributes {
		request.Attribute(name, []string{value})
	}
	must(s.t, s.conn.Add(request))
	return dn
}

func (s ldapServer) set(dn, attribute string, values ...string) {
	s.t.Helper()
	request := ldap.NewModifyRequest(dn, nil)
	request.Replace(attribute, values)
	must(s.t, s.conn.Modify(request))
}

func (s ldapServer) addADUser(login, parent string, attributes map[string]string) string {
	s.t.Helper()
	attributes["sAMAccountName"] = login
	attributes["userAccountControl"] = "512"
	attributes["unicodePwd"], _ = unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM).NewEncoder().String(`"` + officePassword + `"`)
	return s.add("CN="+login+","+parent, "user", attributes)
}

// startSamba provisions a domain controller that serves only LDAP. Its ports are fixed, so it gets a loopback address
// of its own.
func startSamba(t *testing.T) (_ ldapServer, host string) {
	prereq.SkipInQuickTier(t, "root and a Samba domain controller")
	prereq.RequirePrograms(t, "samba-tool", "/usr/sbin/samba")
	if os.Geteuid() != 0 {
		prereq.SkipOrFailIfMissing(t, errors.New("a domain controller needs root"))
	}

	dir := t.TempDir()
	host = fmt.Sprintf("127.89.%d.%d", rand.N(256), 1+rand.N(254)) //nolint:gosec // not a secret
	empty := filepath.Join(dir, "empty.conf")
	must(t, os.WriteFile(empty, nil, 0o600))

	args := []string{
		"domain",
		"provision",
		"-s",
		empty,
		"--targetdir=" + dir,
		"--realm=UBND.TEST",
		"--domain=UBND",
		"--server-role=dc",
		"--dns-backend=NONE",
		"--adminpass=Thu-nghiem-1",
		"--host-name=dc1",
		"--host-ip=" + host,
	}

	for _, option := range []string{
		"interfaces=" + host + "/8",
		"bind interfaces only=yes",
		"server services=ldap",
		"pid directory=" + dir,
		"log file=" + dir + "/log",
		"ncalrpc dir=" + dir + "/rpc",
		"vfs objects=dfs_samba4 acl_xattr xattr_tdb",
		"xattr_tdb:file=" + dir + "/xattr.tdb",
	} {
		args = append(args, "--option="+option)
	}

	runProgram(t, "samba-tool", args...)
	stop := startProgram(
		t,
		acceptsConnections(host+":636"),
		"/usr/sbin/samba",
		"--foreground",
		"--debug-stdout",
		"--model=single",
		"-s",
		dir+"/etc/smb.conf",
	)

	conn, err := ldap.DialURL("ldaps://"+host, ldap.DialWithTLSConfig(&tls.Config{InsecureSkipVerify: true})) //nolint:gosec // a test server on loopback
	must(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	must(t, conn.Bind("Administrator@ubnd.test", "Thu-nghiem-1"))

	return ldapServer{t, conn, stop}, host
}

func accountWithLogin(t *testing.T, state protocol.IdentityProvider, login string) protocol.DirectoryAccount {
	t.Helper()
	i := slices.IndexFunc(state.Accounts, func(a protocol.DirectoryAccount) bool { return a.Login == login })
	if i < 0 {
		t.Fatalf("no account %s in %+v", login, state)
	}
	return state.Accounts[i]
}

// wantAccess runs a check, and compares whether a device's session is still valid.
func (r room) wantAccess(device *client, want bool, after string) {
	r.t.Helper()
	state := r.provider("POST", "/check", nil)
	if status, reply := device.do("GET", "/v1/meetings", nil); (status == http.StatusOK) != want {
		r.t.Errorf("after %s: %d %s; check: %+v", after, status, reply, state.LDAPCheck)
	}
}

func TestSignInWithSamba(t *testing.T) { // [G20] [G22] [G23] [G24]
	dc, host := startSamba(t)
	dc.add(officeDN, "organizationalUnit", nil)
	department := dc.add("OU=Phòng Kinh tế,"+officeDN, "organizationalUnit", nil)
	dc.addADUser("reader", officeDN, map[string]string{})
	duc := dc.addADUser("duc", department, map[string]string{
		"displayName": "Nguyễn Văn Đức",
		"title":       "Trưởng phòng",
		"mail":        "duc@ubnd.test",
	})

	tuong := dc.addADUser("tuong", officeDN, map[string]string{"displayName": "Do Khac Tuong"})
	inner := dc.add("CN=Lãnh đạo,"+officeDN, "group", map[string]string{"member": tuong})
	group := dc.add("CN=Họp (UBND),"+officeDN, "group", nil)
	dc.set(group, "member", inner, duc)

	r := newRoom(t)
	settings := protocol.IdentitySettings{
		LDAP: protocol.LDAPSettings{URL: "ldap://" + host, User: "reader@ubnd.test", Password: officePassword, BaseDN: "DC=ubnd,DC=test"},
	}
	if state := r.configure(settings); len(state.Accounts) != 3 {
		t.Errorf("with StartTLS and no group: %+v", state.Accounts)
	}

	settings.LDAP.URL = "ldaps://" + host
	settings.LDAP.Group = group
	state := r.configure(settings)

	chair := accountWithLogin(t, state, "tuong")
	if len(state.Accounts) != 2 || len(chair.Candidates) != 1 || chair.Candidates[0].ID != servertest.Chair {
		t.Fatalf("accounts %+v", state.Accounts)
	}

	state = r.provider("POST", "/links", protocol.IdentityLinks{
		Links: []protocol.IdentityLink{{Account: chair.ID, Person: servertest.Chair}, {Account: accountWithLogin(t, state, "duc").ID}},
	})
	people := r.Services().Registry.Roster().State()
	id := accountWithLogin(t, state, "duc").Person

	p := people.People[id]
	if p.Name != "Nguyễn Văn Đức" || p.Position != "Trưởng phòng" || len(people.Org.Path(people.Org.PositionsOf(id)[0].Unit)) != 2 {
		t.Errorf("imported %+v into %+v", p, people.Org)
	}

	r.signIn(string(id), "", protocol.CodeWrongPIN)
	r.signIn(string(id), "Thu-nghiem-1", protocol.CodeWrongPIN)
	r.signIn(servertest.Delegate, officePassword, protocol.CodeWrongPIN)
	device := r.signIn(string(id), officePassword, "")

	for _, c := range []struct {
		dn, attribute, disabled string
		enabled                 []string
	}{
		{duc, "userAccountControl", "514", []string{"512"}},
		{duc, "accountExpires", "132000000000000000", []string{"0"}},
		{group, "member", inner, []string{inner, duc}},
	} {
		dc.set(c.dn, c.attribute, c.disabled)
		r.signIn(string(id), officePassword, protocol.CodeWrongPIN)
		r.wantAccess(device, false, "disabling through "+c.attribute)
		dc.set(c.dn, c.attribute, c.enabled...)
		r.wantAccess(device, true, "restoring "+c.attribute)
	}

	must(t, dc.conn.ModifyDN(ldap.NewModifyDNRequest(duc, "CN=Đức", true, officeDN)))
	r.signIn(string(id), officePassword, "")
	dc.set("CN=Đức,"+officeDN, "pwdLastSet", "0")
	r.signIn(string(id), officePassword, protocol.CodePasswordExpired)

	checkWrongSettings(r, state.Settings, device)
	checkOutage(r, dc)
}

// checkWrongSettings checks that each mistake in the settings is reported and locks nobody.
func checkWrongSettings(r room, correct protocol.IdentitySettings, device *client) {
	wrongPassword := correct
	wrongBase := correct
	wrongGroup := correct
	wrongPassword.LDAP.Password = "wrong"
	wrongBase.LDAP.BaseDN = "OU=None," + officeDN
	wrongGroup.LDAP.Group = "CN=None," + officeDN

	for want, settings := range map[string]protocol.IdentitySettings{
		protocol.IdentityRejected:    wrongPassword,
		protocol.IdentityBadResponse: wrongBase,
		protocol.IdentityManyMissing: wrongGroup,
		"":                           correct,
	} {
		settings.LDAP.Password = cmp.Or(settings.LDAP.Password, officePassword)
		if got := r.provider("PUT", "", settings).LDAPCheck; got.Problem != want || strings.Contains(got.Detail, officePassword) {
			r.t.Errorf("check %+v, want the problem %q", got, want)
		}
		r.wantAccess(device, true, "the problem "+want)
	}

	correct.LDAP.Password = officePassword
	r.provider("PUT", "", correct)
}

// checkOutage kills the directory, restarts the room, and lets a chair who signed in earlier open a meeting.
func checkOutage(r room, dc ldapServer) {
	chair := r.signIn(servertest.Chair, officePassword, "")
	dc.stop()
	r.Stop()
	r.Start()
	r.signIn(servertest.Chair, officePassword, protocol.CodeProviderUnavailable)
	r.wantAccess(chair, true, "an outage")
	r.runCommand(meeting.Create{Description: meeting.Description{Title: "Phiên họp", Starts: r.Now()}})
	r.runCommand(meeting.SetParticipant{Participant: meeting.Participant{Person: servertest.Chair, Roles: []meeting.Role{meeting.Chair}}})
	r.runCommand(meeting.AddItem{ID: "i", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}})
	r.runCommand(meeting.Publish{})
	chair.runCommand(meeting.OpenSitting{})
	r.SignIn(servertest.Chair) // with the PIN
}

func (c *client) runCommand(command meeting.Command) {
	c.t.Helper()
	body, err := meeting.EncodeCommand(command)
	must(c.t, err)

	c.call(
		"POST",
		"/v1/meetings/m/commands",
		protocol.CommandRequest{Client: "test", Command: strings.ReplaceAll(command.Kind(), ".", "-"), Body: body},
		nil,
	)
}
