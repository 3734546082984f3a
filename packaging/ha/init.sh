#!/bin/sh
# Creates /etc/phonghop-ha: the list of hosts, random passwords, and the certificate with
# which the hosts recognise each other. Run it as root on ONE host, then copy the folder
# to the others. See docs/admin/high-availability.md.
#
#   init.sh ADDRESS1 ADDRESS2 [ADDRESS3]      the fixed IPv4 address of each host
set -eu
dir=/etc/phonghop-ha
fail() { echo "init.sh: $*" >&2; exit 1; }

[ $# -eq 2 ] || [ $# -eq 3 ] || fail "give the IPv4 addresses of two or three hosts"
[ ! -e "$dir" ] || fail "$dir exists already; new passwords would lock the other hosts out"
[ "$(printf '%s\n' "$@" | sort -u | wc -l)" -eq $# ] || fail "each host needs its own address"
names=''
for address; do
    echo "$address" | grep -Eqx '([0-9]{1,3}\.){3}[0-9]{1,3}' || fail "$address is not an IPv4 address"
    names="$names${names:+,}IP:$address"
done

umask 077
new=$(mktemp -d "$dir.XXXXXX")
trap 'rm -rf "$new"' EXIT
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 7300 -subj /CN=phonghop-ha \
    -addext "subjectAltName=$names" -addext extendedKeyUsage=serverAuth,clientAuth \
    -addext keyUsage=digitalSignature,keyCertSign -keyout "$new/ha.key" -out "$new/ha.crt"
cat >"$new/ha.env" <<END
HOSTS='$*'
ADMIN_PASSWORD=$(openssl rand -hex 24)
REPLICA_PASSWORD=$(openssl rand -hex 24)
APP_PASSWORD=$(openssl rand -hex 24)
SECRET_KEY=$(openssl rand -hex 32)
END
mv "$new" "$dir"
echo "Created $dir. Copy it to each other host: scp -rp $dir root@ADDRESS:/etc/"
