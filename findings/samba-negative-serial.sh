#!/usr/bin/env bash
# Samba 4.17.12 (Debian 12): the TLS certificate that a domain controller makes for itself has a negative serial number
# half of the time, and Go refuses to parse it.
#
# Seen: Samba uses the bytes of the current time, least significant first, as the serial number. So its sign changes
# every 128 seconds. RFC 5280 requires a positive number. Since Go 1.23, crypto/x509 fails with "negative serial number",
# also with InsecureSkipVerify, so the certificate cannot even be pinned. Two servers that were set up alike differ.
# What follows: put "godebug x509negativeserial=1" in go.mod, or give Samba a certificate.
# Needs apt-get of Debian 12, Go 1.23 or later, and root, for a temporary overlay file system: nothing is installed outside it.
set -euo pipefail
if [ "${1:-}" != inside ]; then
    dir=$(mktemp -d)
    trap 'rm -rf "$dir"' EXIT
    cp "$0" "$dir/script"
    cat >"$dir/parse.go" <<'GO'
package main

import (
	"crypto/x509"
	"fmt"
	"io"
	"os"
)

func main() {
	der, _ := io.ReadAll(os.Stdin)
	_, err := x509.ParseCertificate(der)
	fmt.Println(err)
}
GO
    (cd "$dir" && go build parse.go)
    unshare --mount --pid --fork --kill-child bash -euo pipefail -c '
        mkdir "$1/own"; mount -t tmpfs tmpfs "$1/own"; mkdir "$1/own/"{upper,work,root}
        mount -t overlay overlay -o "lowerdir=/,upperdir=$1/own/upper,workdir=$1/own/work" "$1/own/root"
        mount -t proc proc "$1/own/root/proc"; mount --rbind /dev "$1/own/root/dev"; mount -t tmpfs tmpfs "$1/own/root/tmp"
        cp "$1/script" "$1/parse" "$1/own/root/tmp/"
        exec chroot "$1/own/root" bash /tmp/script inside' - "$dir"
    exit
fi

export DEBIAN_FRONTEND=noninteractive TZ=UTC
apt-get update -qq
apt-get install -y -qq --no-install-recommends --allow-downgrades {samba,samba-ad-provision,samba-dsdb-modules,samba-vfs-modules}=2:4.17.12+dfsg-0+deb12u4 \
    faketime openssl >/dev/null 2>&1
cd /tmp
touch empty.conf
samba-tool domain provision -s empty.conf --targetdir=/tmp/dc --realm=UBND.TEST --domain=UBND --server-role=dc --dns-backend=NONE \
    --adminpass=Thu-nghiem-1 --host-name=dc1 --option=interfaces=127.88.0.1/8 --option='bind interfaces only=yes' \
    --option='server services=ldap' --option='pid directory=/tmp' --option='vfs objects=dfs_samba4 acl_xattr xattr_tdb' \
    --option=xattr_tdb:file=/tmp/xattr.tdb >/dev/null 2>&1
# Starts Samba for the first time, with the clock stopped at a Unix time, and prints Go's error for its certificate.
parse_certificate_made_at() {
    rm -f dc/private/tls/*.pem samba.pid
    DONT_FAKE_MONOTONIC=1 faketime -f "$(date -d "@$1" '+%F %T')" samba --foreground --no-process-group --model=single -s dc/etc/smb.conf >/dev/null 2>&1 &
    until [ -s dc/private/tls/cert.pem ]; do kill -0 $! && sleep 0.2 || exit 1; done
    kill -KILL "$(cat samba.pid)"
    wait
    openssl x509 -in dc/private/tls/cert.pem -noout -serial >&2
    openssl x509 -in dc/private/tls/cert.pem -outform DER | ./parse
}
first=$(parse_certificate_made_at $((0x6b000010)))
second=$(parse_certificate_made_at $((0x6b000010 + 128)))
echo "Go's error: $first; 128 seconds later: $second"
if [ "$first" != '<nil>' ] || [ "$second" != 'x509: negative serial number' ]; then echo 'CHANGED: only the second was refused' && exit 1; fi
echo 'as described'
