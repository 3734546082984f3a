#!/bin/sh
# Three hosts with automatic failover by Patroni and etcd. See docs/admin/high-availability.md.
#
#   three-hosts.sh setup      write this host's configuration of etcd, Patroni and phonghop-server
#   three-hosts.sh status     show the primary ("Leader") and the standbys
#   three-hosts.sh promote    choose a new primary when Patroni cannot do so safely by itself
set -eu
here=$(cd "$(dirname "$0")" && pwd)
. "$here/common.sh"
[ -n "$HOST3" ] || fail "$dir/ha.env lists two hosts: use two-hosts.sh"
config=/etc/patroni/config.yml

setup() {
    require_no_default_cluster
    case $(patroni --version) in
    'patroni 3.'*) DCS=etcd ;;
    'patroni 4.'*) DCS=etcd3 ;;
    *) fail "this recipe needs Patroni 3 or 4: apt-get install patroni python3-etcd etcd-server" ;;
    esac
    share_key etcd
    share_key postgres
    put three-hosts/etcd.env root 644 /etc/default/etcd
    put three-hosts/patroni.yml postgres 600 "$config"
    put create-database.sql postgres 600 "$dir/create-database.sql"
    configure_server
    echo "Configured $ME. Start it: systemctl enable etcd patroni && systemctl restart --no-block etcd patroni"
}

# Every acknowledged write is on at least one of the two standbys, so both must be asked, and
# the one that is further ahead has them all. "patronictl failover" alone accepts either one.
promote() {
    positions=''
    for address in $HOSTS; do
        ! is_primary "$address" || fail "$address is a running primary; nothing was changed"
        if answer=$(as_replica "$address" -d replication=true -c IDENTIFY_SYSTEM 2>/dev/null); then
            IFS='|/' read -r _ timeline high low _ <<END
$answer
END
            positions="$positions $(printf '%08X%08X%08X' "$timeline" "0x$high" "0x$low"):$address"
        fi
    done
    # shellcheck disable=SC2086 # one word for each standby
    set -- $positions
    [ $# -ge 2 ] || fail "fewer than two standbys answer, so acknowledged writes could be lost. Start another host first"
    best=$(printf '%s\n' "$@" | LC_ALL=C sort | tail -n 1)
    patronictl -c "$config" failover --force --candidate "$(member_name "${best#*:}")" phonghop
}

case ${1:-} in
setup | promote) "$1" ;;
status) patronictl -c "$config" list ;;
*) fail "use one of: setup, status, promote" ;;
esac
