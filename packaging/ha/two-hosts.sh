#!/bin/sh
# Two hosts with synchronous streaming replication and manual failover.
# See docs/admin/high-availability.md.
#
#   two-hosts.sh primary           create the database on this host (once, on one host)
#   two-hosts.sh standby           make this host a fresh copy of the other; old data is moved aside
#   two-hosts.sh start             start PostgreSQL after a reboot; it never starts by itself
#   two-hosts.sh status            show this host's role, and whether writes are replicated
#   two-hosts.sh alone             on the primary: accept writes without a standby
#   two-hosts.sh sync              on the primary: require the standby again
#   two-hosts.sh promote --fenced  on the standby: become the primary; the old one must be switched off
set -eu
here=$(cd "$(dirname "$0")" && pwd)
. "$here/common.sh"
[ -z "$HOST3" ] || fail "$dir/ha.env lists three hosts: use three-hosts.sh"

# An existing cluster keeps its version when a newer PostgreSQL is installed beside it.
for found in /etc/postgresql/*/phonghop; do
    [ ! -d "$found" ] || PG_VERSION=$(echo "$found" | cut -d/ -f4)
done
config=/etc/postgresql/$PG_VERSION/phonghop
data=/var/lib/postgresql/$PG_VERSION/phonghop
override=$config/conf.d/without-standby.conf # sorts after phonghop.conf

control() { pg_ctlcluster "$PG_VERSION" phonghop "$@"; }
sql() { runuser -u postgres -- psql -XAtq -v ON_ERROR_STOP=1 --cluster "$PG_VERSION/phonghop" "$@"; }
require_primary() { is_primary "$ME" || fail "this host is not a running primary"; }

# wait_for QUERY MESSAGE waits up to two minutes for a query to return true.
wait_for() {
    for _ in $(seq 120); do
        [ "$(sql -c "$1")" != t ] || return 0
        sleep 1
    done
    fail "$2"
}

# The cluster does not start at boot: an old primary must not come back as a primary.
create() {
    require_no_default_cluster
    share_key postgres
    pg_createcluster "$PG_VERSION" phonghop --port 5432 --start-conf manual --locale C.UTF-8 -- --data-checksums >/dev/null
    put two-hosts/postgresql.conf postgres 644 "$config/conf.d/phonghop.conf"
    put two-hosts/pg_hba.conf postgres 640 "$config/pg_hba.conf"
    configure_server
}

primary() {
    [ ! -d "$config" ] || fail "this host has a database already"
    ! is_primary "$OTHERS" || fail "$OTHERS is the primary: run \"two-hosts.sh standby\" here"
    create
    control start
    { render create-database.sql && echo "CREATE ROLE replica LOGIN REPLICATION PASSWORD '$REPLICA_PASSWORD';"; } | sql
    echo "This host is the primary. Writes wait until you run \"two-hosts.sh standby\" on $OTHERS."
}

standby() {
    is_primary "$OTHERS" || fail "$OTHERS is not a running primary; nothing was changed"
    old=$data.old-$(date +%Y%m%d-%H%M%S)
    [ -d "$config" ] || { create && old=''; }
    ! control status >/dev/null || control stop -m fast
    rm -rf "$data.new"
    PGPASSWORD=$REPLICA_PASSWORD runuser -u postgres -- pg_basebackup --pgdata "$data.new" --checkpoint fast \
        --write-recovery-conf --dbname "host=$OTHERS user=replica sslmode=verify-full sslrootcert=$dir/ha.crt"
    if [ -n "$old" ] && [ -d "$data" ]; then
        mv "$data" "$old"
        echo "The old data is in $old. Delete it when all is well."
    fi
    rm -rf "$data" "$override"
    mv "$data.new" "$data"
    control start
    echo "This host is the standby. Now run \"two-hosts.sh sync\" on $OTHERS."
}

start() {
    if [ ! -e "$data/standby.signal" ]; then
        ! is_primary "$OTHERS" || fail "$OTHERS is the primary now: run \"two-hosts.sh standby\" here"
        # The other host may have been promoted and be unreachable.
        [ "${1:-}" = --fenced ] || as_replica "$OTHERS" -d postgres -c '' 2>/dev/null ||
            fail "start the standby $OTHERS first. If it is switched off and was never promoted: two-hosts.sh start --fenced"
    fi
    control start
}

status() {
    sql -c "SELECT CASE
        WHEN pg_is_in_recovery() THEN 'standby, ' || coalesce((SELECT status FROM pg_stat_wal_receiver), 'NOT CONNECTED')
        WHEN current_setting('synchronous_standby_names') = '' THEN 'primary, ALONE: writes do not wait for the standby'
        WHEN EXISTS (SELECT FROM pg_stat_replication WHERE sync_state = 'sync') THEN 'primary, synchronous'
        ELSE 'primary, NO STANDBY: writes are stopped' END"
}

alone() {
    require_primary
    ! is_primary "$OTHERS" || fail "$OTHERS is a primary, too: run \"two-hosts.sh standby\" on the host that was NOT promoted last"
    echo "synchronous_standby_names = ''" | install -m 644 /dev/stdin "$override"
    control reload
    echo "Writes are no longer replicated. DO NOT promote $OTHERS until \"two-hosts.sh sync\" has succeeded here."
}

sync() {
    require_primary
    wait_for "SELECT EXISTS (SELECT FROM pg_stat_replication WHERE state = 'streaming')" \
        "no standby is connected: run \"two-hosts.sh start\" or \"two-hosts.sh standby\" on $OTHERS"
    rm -f "$override"
    control reload
    wait_for "SELECT EXISTS (SELECT FROM pg_stat_replication WHERE sync_state = 'sync')" "the standby did not become synchronous"
    position=$(sql -c 'SELECT pg_current_wal_flush_lsn()')
    wait_for "SELECT bool_or(flush_lsn >= '$position') FROM pg_stat_replication" "the standby has not caught up: run this again"
    echo "The standby has every write, and may be promoted."
}

promote() {
    ! is_primary "$OTHERS" || fail "$OTHERS is still running as the primary. Switch it off first"
    [ "${1:-}" = --fenced ] || fail "switch $OTHERS off, or unplug all its network cables. Then run: two-hosts.sh promote --fenced"
    control promote
    wait_for 'SELECT NOT pg_is_in_recovery()' "the promotion has not finished: see /var/log/postgresql, then run \"two-hosts.sh alone\""
    alone
}

case ${1:-} in
primary | standby | start | status | alone | sync | promote) "$@" ;;
*) fail "use one of: primary, standby, start, status, alone, sync, promote" ;;
esac
