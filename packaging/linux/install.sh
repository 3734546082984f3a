#!/bin/sh
# Installs or upgrades the server on a Linux host with systemd.
# Run it as root in the unpacked archive:
#
#   ./install.sh            install, set up the room on the first run, and start
#   ./install.sh remove     stop and remove the server; the data is kept
set -eu
cd "$(dirname "$0")"

program=/usr/local/bin/phonghop-server
unit=/etc/systemd/system/phonghop.service
settings=/etc/phonghop/server.env
data=/var/lib/phonghop
made=/etc/phonghop/room-made # created after the first successful start

if [ "$(id -u)" -ne 0 ]; then
    echo "Run as root: sudo ./install.sh" >&2
    exit 1
fi
if ! command -v systemctl >/dev/null; then
    echo "systemd was not found. Start the server manually: ./phonghop-server serve --data FOLDER" >&2
    exit 1
fi

if [ "${1:-}" = remove ]; then
    systemctl disable --now phonghop.service 2>/dev/null || true
    rm -f "$unit" "$program"
    systemctl daemon-reload
    echo "Removed. The data remains in $data and the settings in $settings."
    exit 0
fi

ask() { # ask VARIABLE QUESTION
    answer=''
    while [ -z "$answer" ]; do
        printf '%s: ' "$2"
        IFS= read -r answer || {
            echo "No input received; nothing was installed." >&2
            exit 1
        }
    done
    eval "$1=\$answer"
}

quote() { # quote TEXT: quotes a value for a systemd EnvironmentFile
    printf '"%s"' "$(printf '%s' "$1" | sed 's/[\\"$`]/\\&/g')"
}

# Ask all questions before changing anything.
first=no
if [ ! -e "$made" ]; then
    first=yes
    ask room "Tên phòng họp (name of the room)"
    ask secretary "Họ tên thư ký đầu tiên (full name of the first secretary)"
    [ ! -t 0 ] || trap 'stty echo' EXIT
    [ ! -t 0 ] || stty -echo
    ask pin "Mã PIN của thư ký, từ 6 chữ số (the secretary's PIN)"
    [ ! -t 0 ] || { stty echo && trap - EXIT; }
    echo
fi

./prepare-service.sh
install -m 0755 phonghop-server "$program.new"
mv -f "$program.new" "$program"
install -m 0644 phonghop.service "$unit"
install -d -m 0755 /etc/phonghop
[ -e "$settings" ] || install -m 0600 server.env "$settings"
systemctl daemon-reload

if [ "$first" = yes ]; then
    # The answers are needed only for the first start. They are stored in a
    # root-only file that is deleted once the room has been created.
    answers=/run/systemd/system/phonghop.service.d
    secrets=/run/phonghop-first.env
    trap 'rm -rf "$answers" "$secrets"; systemctl daemon-reload' EXIT
    mkdir -p "$answers"
    printf '[Service]\nEnvironmentFile=%s\n' "$secrets" >"$answers/first.conf"
    (umask 077 && printf 'PHONGHOP_ROOM=%s\nPHONGHOP_SECRETARY=%s\nPHONGHOP_PIN=%s\n' \
        "$(quote "$room")" "$(quote "$secretary")" "$(quote "$pin")" >"$secrets")
    systemctl daemon-reload
fi
since=$(date '+%Y-%m-%d %H:%M:%S')
systemctl enable phonghop.service
systemctl restart phonghop.service

# A server that cannot start exits quickly, so check that it keeps running.
tries=0
until journalctl -u phonghop.service --since "$since" -o cat --no-pager 2>/dev/null | grep -q 'key fingerprint'; do
    tries=$((tries + 1))
    if [ "$tries" -gt 30 ] || systemctl is-failed --quiet phonghop.service; then
        echo "The server did not start:" >&2
        journalctl -u phonghop.service -n 20 --no-pager >&2
        systemctl stop phonghop.service
        exit 1
    fi
    sleep 1
done
: >"$made"
journalctl -u phonghop.service --since "$since" -o cat --no-pager -n 12
echo "Installed. The room's data is in $data: back up this folder."
command -v bwrap >/dev/null || echo "Office files are refused until bubblewrap is installed and the service is restarted."
