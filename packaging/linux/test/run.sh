#!/bin/bash
# Tests installing, upgrading and removing the server's .deb and .rpm, each in a
# separate root directory, and checks that the room's data survives.
#
#   test-packages.sh SERVER
#
# NFPM is the nfpm command. systemd is not used: a fake systemctl records its
# arguments, and this script starts the server as the unit would.
set -euo pipefail
server=$1
cd "$(dirname "$0")/../.."
if [ "$(id -u)" -ne 0 ]; then exec unshare --map-root-user --fork "$0" "$@"; fi

work=$(mktemp -d)
server_pid=''
cleanup() {
    [ -z "$server_pid" ] || kill "$server_pid" 2>/dev/null || true
    rm -rf "$work"
}
trap cleanup EXIT
fail() {
    echo "test-packages.sh: $*" >&2
    cat "$work"/*.log >&2
    exit 1
}
use_root() { # use_root NAME
    root=$work/$1
    data=$root/var/lib/phonghop
}
use_root debian

# Programs that the package scripts call, and their libraries.
mkdir -p "$root"/{usr/bin,usr/lib,dev,etc,tmp,var/lib/dpkg/updates,run/systemd/system,var/backups}
for d in bin lib lib64 sbin; do ln -s "usr/$([ $d = sbin ] && echo bin || echo $d)" "$root/$d"; done
mkdir -p "$root/usr/lib64"
touch "$root/var/lib/dpkg/status" "$root/dev/null"
for tool in sh mkdir ln rm mv du df cut awk grep cat; do
    from=$(readlink -f "$(command -v $tool)")
    cp "$from" "$root/usr/bin/$tool"
    ldd "$from" 2>/dev/null | grep -o '/[^ ]*' | while read -r lib; do
        mkdir -p "$root$(dirname "$lib")"
        cp -nL "$lib" "$root$lib"
    done
done
cat >"$root/usr/bin/systemctl" <<'END'
#!/bin/sh
echo "$*" >>/run/systemctl-calls
on=/etc/systemd/system/multi-user.target.wants/phonghop.service
case $1 in
enable) mkdir -p "${on%/*}" && ln -s /usr/lib/systemd/system/phonghop.service $on ;;
disable) rm -f $on ;;
is-enabled) [ -e $on ] ;;
esac
END
chmod +x "$root/usr/bin/systemctl"
cp -a "$root" "$work/fedora"

expect_calls() { # expect_calls CALLS: asserts the exact systemctl calls since the last check
    [ "$(paste -sd, "$root/run/systemctl-calls")" = "$1" ] || fail "systemctl calls: got $(paste -sd, "$root/run/systemctl-calls"), want $1"
    rm "$root/run/systemctl-calls"
}
package() { # package VERSION
    packaging/linux/packages.sh server "$server" "$(go env GOARCH)" "$1" "$work" >"$work/nfpm.log"
}
dpkg_in() {
    dpkg --root="$root" --force-not-root --log=/dev/null "$@" >"$work/package.log" 2>&1 || fail "dpkg $*"
}
rpm_in() {
    rpm --root="$root" --force-debian "$@" >"$work/package.log" 2>&1 || fail "rpm $*"
}
expect_output() { grep -q "$1" "$work/package.log" || fail "the package output does not contain: $1"; }
start() { # start TEXT: starts the installed server and waits for TEXT in its output
    : >"$work/server.log" # the background job truncates it too late for the first grep
    PHONGHOP_DATA=$data PHONGHOP_FIRST_PAGE=true "$root/usr/bin/phonghop-server" serve --listen 127.0.0.1:0 --no-mdns --backups - >"$work/server.log" 2>&1 &
    server_pid=$!
    for _ in {1..3000}; do # startup can take minutes on a busy disk
        grep -q "$1" "$work/server.log" && return
        kill -0 "$server_pid" 2>/dev/null || {
            wait "$server_pid" && code=0 || code=$?
            fail "the server exited with $code before printing: $1"
        }
        sleep 0.1
    done
    fail "the server did not print: $1"
}
stop() {
    kill "$server_pid"
    wait "$server_pid" || fail 'the server did not exit cleanly'
    server_pid=''
}

# Creates a room with the installed version and checks that it survives an upgrade.
check_upgrade() { # check_upgrade UPGRADE_COMMAND...
    [ "$(stat -c %a "$root/etc/phonghop/server.env")" = 600 ] || fail 'the settings file does not have mode 600'
    grep -q '^ExecStart=/usr/bin/phonghop-server ' "$root/usr/lib/systemd/system/phonghop.service" || fail 'the unit starts the wrong binary'
    expect_output 'phonghop-server setup'
    expect_calls 'enable phonghop.service,daemon-reload,restart phonghop.service'
    echo '#mine' >>"$root/etc/phonghop/server.env"

    start 'no room yet'
    PHONGHOP_PIN=480263 "$root/usr/bin/phonghop-server" setup --at "$(grep -o 'http://[0-9.:]*' "$work/server.log")" \
        --room 'Phòng họp số 2' --secretary 'Trần Thị Thu Vân' >"$work/setup.log" || fail 'room setup failed'

    # Upgrade while the server is running, as in production.
    "$@"
    expect_calls 'daemon-reload,is-enabled --quiet phonghop.service,restart phonghop.service'
    "$root/usr/bin/phonghop-server" restore --check "$root/var/backups/phonghop-before-upgrade.backup" >"$work/restore.log" || fail 'no valid pre-upgrade backup'
    grep -q '#mine' "$root/etc/phonghop/server.env" || fail 'the upgrade lost the settings'
    stop
    start 'Phòng họp số 2'
    stop
}

package v0.1.0
package v0.1.1
dpkg_in -i "$work"/phonghop-server_0.1.0_*.deb
check_upgrade dpkg_in -i "$work"/phonghop-server_0.1.1_*.deb

dpkg_in -r phonghop-server
expect_output 'sudo rm -r /var/lib/phonghop'
expect_calls 'stop phonghop.service,daemon-reload'
grep -q '#mine' "$root/etc/phonghop/server.env" || fail 'the settings were deleted'

# A reinstalled server uses the existing data, as the removal message promises.
dpkg_in -i "$work"/phonghop-server_0.1.1_*.deb
expect_calls 'daemon-reload,is-enabled --quiet phonghop.service,restart phonghop.service'
dpkg_in -P phonghop-server
[ ! -e "$root/etc/phonghop/server.env" ] || fail 'the settings are still there after the purge'
[ -s "$data/phonghop.db" ] || fail 'the database was deleted'
[ ! -e "$root/usr/bin/phonghop-server" ] || fail 'the binary was not removed'
[ -z "$(ls "$root/etc/systemd/system/multi-user.target.wants")" ] || fail 'the service is still enabled'
rm "$root/run/systemctl-calls"

# The package replaces a server installed by install.sh and keeps its data.
mkdir -p "$root/etc/systemd/system" "$root/usr/local/bin"
cp packaging/linux/phonghop.service "$root/etc/systemd/system/"
touch "$root/usr/local/bin/phonghop-server"
dpkg_in -i "$work"/phonghop-server_0.1.1_*.deb
expect_output 'taken over'
[ ! -e "$root/etc/systemd/system/phonghop.service" ] || fail 'the old unit overrides the packaged one'
! grep -q 'setup' "$work/package.log" || fail 'setup is suggested although the room exists'

use_root fedora
rpm_in -i "$work"/phonghop-server-0.1.0*.rpm
check_upgrade rpm_in -U "$work"/phonghop-server-0.1.1*.rpm
rpm_in -V --noconfig phonghop-server
rpm_in -e phonghop-server
expect_output 'sudo rm -r /var/lib/phonghop'
expect_calls 'disable phonghop.service,stop phonghop.service,daemon-reload'
grep -q '#mine' "$root/etc/phonghop/server.env.rpmsave" || fail 'the settings were deleted'
[ -s "$data/phonghop.db" ] || fail 'the database was deleted'
[ ! -e "$root/usr/bin/phonghop-server" ] || fail 'the binary was not removed'
echo 'the packages were installed, upgraded and removed without data loss'
