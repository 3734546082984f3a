package identity_test

import (
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/go-ldap/ldap/v3"

	"phonghop/shared/protocol"
	"phonghop/test/prereq"
)

// The size limit applies to each page, so that a list of more than 500 accounts needs paging.
const slapdConfig = `include /etc/ldap/schema/core.schema
include /etc/ldap/schema/cosine.schema
include /etc/ldap/schema/inetorgperson.schema
modulepath /usr/lib/ldap
moduleload back_mdb
moduleload ppolicy
TLSCertificateFile %[1]s/cert.pem
TLSCertificateKeyFile %[1]s/key.pem
sizelimit size.soft=500 size.hard=500 size.prtotal=unlimited
database mdb
dbnosync
suffix "dc=test"
rootdn "cn=admin,dc=test"
rootpw secret
directory %[1]s
overlay ppolicy
`

func startOpenLDAP(t *testing.T) (_ ldapServer, url string) {
	prereq.SkipInQuickTier(t, "OpenLDAP")
	prereq.RequirePrograms(t, "/usr/sbin/slapd")
	dir := t.TempDir()
	address := freeAddress(t)
	certificates := newTLSServer(t, nil)
	certificates.StartTLS()
	key, err := x509.MarshalPKCS8PrivateKey(certificates.TLS.Certificates[0].PrivateKey)
	must(t, err)

	for name, data := range map[string][]byte{
		"conf": fmt.Appendf(nil, slapdConfig, dir), "key.pem": pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}),
		"cert.pem": pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificates.Certificate().Raw}),
	} {
		must(t, os.WriteFile(filepath.Join(dir, name), data, 0o600))
	}

	url = "ldap://" + address
	stop := startProgram(t, acceptsConnections(address), "/usr/sbin/slapd", "-d", "none", "-f", filepath.Join(dir, "conf"), "-h", url)
	conn, err := ldap.DialURL(url)
	must(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	must(t, conn.Bind("cn=admin,dc=test", "secret"))

	return ldapServer{t, conn, stop}, url
}

func TestSignInWithOpenLDAP(t *testing.T) { // [G20] [G23] [G24]
	server, url := startOpenLDAP(t)
	server.add("dc=test", "domain", nil)

	unit := server.add("ou=Văn phòng,dc=test", "organizationalUnit", nil)
	const accounts = 600
	for i := range accounts {
		server.add(fmt.Sprintf("uid=u%d,%s", i, unit), "inetOrgPerson", map[string]string{
			"cn":           fmt.Sprint("Cán bộ ", i),
			"sn":           "x",
			"userPassword": officePassword,
		})
	}

	r := newRoom(t)
	state := r.configure(protocol.IdentitySettings{
		LDAP: protocol.LDAPSettings{URL: url, User: "uid=u0," + unit, Password: officePassword, BaseDN: "dc=test"},
	})
	if len(state.Accounts) != accounts {
		t.Fatalf("%d accounts were found", len(state.Accounts))
	}

	state = r.provider("POST", "/links", protocol.IdentityLinks{
		Links: []protocol.IdentityLink{{Account: accountWithLogin(t, state, "u599").ID}},
	})

	person := r.Services().Registry.Roster().State().People[accountWithLogin(t, state, "u599").Person]
	if person.Name != "Cán bộ 599" || person.Unit != "Văn phòng" {
		t.Errorf("imported %+v", person)
	}

	r.signIn(string(person.ID), "wrong", protocol.CodeWrongPIN)
	device := r.signIn(string(person.ID), officePassword, "")
	server.set("uid=u599,"+unit, "pwdAccountLockedTime", "20260101000000Z")
	r.wantAccess(device, true, "a temporary lockout")
	server.set("uid=u599,"+unit, "pwdAccountLockedTime", "000001010000Z")
	r.wantAccess(device, false, "a permanent lock")
}
