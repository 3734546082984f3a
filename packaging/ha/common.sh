# Shared by three-hosts.sh and two-hosts.sh, which set $here to this folder.
# shellcheck shell=sh
dir=/etc/phonghop-ha
fail() { echo "${0##*/}: $*" >&2; exit 1; }

[ "$(id -u)" -eq 0 ] || fail "run this as root"
[ -f "$dir/ha.env" ] || fail "$dir is missing: run init.sh on one host and copy the folder to the others"
. "$dir/ha.env"
cd / # the account postgres may not be able to enter the caller's folder

# ME is this host's address, OTHERS the rest, HOST1 to HOST3 all of them in order.
ME='' OTHERS=''
for address in $HOSTS; do
    if ip -o -4 address | grep -qF " $address/"; then ME=$address; else OTHERS="$OTHERS${OTHERS:+ }$address"; fi
done
[ -n "$ME" ] || fail "this host has none of the addresses $HOSTS"
read -r HOST1 HOST2 HOST3 <<END
$HOSTS
END

PG_VERSION=$(find /usr/lib/postgresql -path '*/bin/initdb' | cut -d/ -f5 | sort -n | tail -n 1)
[ -n "$PG_VERSION" ] || fail "PostgreSQL is not installed: apt-get install postgresql"

# member_name ADDRESS prints the name of a host in etcd and Patroni.
member_name() { echo "h$1" | tr . _; }

# render TEMPLATE prints a file of this folder with its @NAMES@ filled in. The script goes
# through a pipe because other users can read a command line.
render() {
    sed -f - "$here/$1" <<END
s/@ME@/$ME/g
s/@NAME@/$(member_name "$ME")/g
s/@HOSTS@/$(echo "$HOSTS" | tr ' ' ,)/g
s/@HOST1@/$HOST1/g
s/@HOST2@/$HOST2/g
s/@HOST3@/$HOST3/g
s/@NAME1@/$(member_name "$HOST1")/g
s/@NAME2@/$(member_name "$HOST2")/g
s/@NAME3@/$(member_name "$HOST3")/g
s/@PG_VERSION@/$PG_VERSION/g
s/@DCS@/${DCS:-}/g
s/@ADMIN_PASSWORD@/$ADMIN_PASSWORD/g
s/@REPLICA_PASSWORD@/$REPLICA_PASSWORD/g
s/@APP_PASSWORD@/$APP_PASSWORD/g
s/@SECRET_KEY@/$SECRET_KEY/g
END
}

# put TEMPLATE OWNER MODE PATH installs a rendered template.
put() {
    text=$(render "$1")
    install -o "$2" -m "$3" /dev/null "$4"
    printf '%s\n' "$text" >"$4"
}

# share_key ACCOUNT gives a service its own copy of the private key.
share_key() {
    chmod 755 "$dir"
    chmod 644 "$dir/ha.crt"
    chmod 600 "$dir/ha.env" "$dir/ha.key"
    install -o "$1" -m 600 "$dir/ha.key" "$dir/$1.key"
}

# configure_server sets the cluster's settings in the server's file and keeps the others.
configure_server() {
    file=/etc/phonghop/server.env
    mkdir -p /etc/phonghop
    touch "$file"
    chmod 600 "$file"
    sed -i -E '/^PHONGHOP_(DATABASE|CLUSTER|SECRET_KEY)=/d' "$file"
    [ -z "$(tail -c 1 "$file")" ] || echo >>"$file"
    render server.env >>"$file"
}

# require_no_default_cluster refuses to go on while Debian's own cluster can take the port.
require_no_default_cluster() {
    [ ! -d "/etc/postgresql/$PG_VERSION/main" ] ||
        fail "the cluster $PG_VERSION/main would take port 5432. If it holds no data: pg_dropcluster --stop $PG_VERSION main"
}

# as_replica ADDRESS PSQL_ARGUMENTS... runs psql on a host with the replication account.
as_replica() {
    address=$1
    shift
    PGPASSWORD=$REPLICA_PASSWORD PGHOST=$address PGUSER=replica PGCONNECT_TIMEOUT=5 \
        PGSSLMODE=verify-full PGSSLROOTCERT=$dir/ha.crt psql -XAtq "$@"
}

# is_primary ADDRESS succeeds if PostgreSQL answers there and is not a standby.
is_primary() { [ "$(as_replica "$1" -d postgres -c 'SELECT pg_is_in_recovery()' 2>/dev/null)" = f ]; }
