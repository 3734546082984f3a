#!/bin/sh
# Starts the server after installation, or restarts it after an upgrade.
set -eu
case ${1:-} in
configure) first=$([ -n "${2:-}" ] && echo no || echo yes) ;; # Debian
[0-9]*) first=$([ "$1" -gt 1 ] && echo no || echo yes) ;;     # Fedora
*) exit 0 ;;                                                  # aborted upgrade
esac

# A server installed by install.sh uses the same data and settings. Remove its
# unit, which would override the packaged one.
old=/etc/systemd/system/phonghop.service
if [ -f "$old" ] && grep -qs '^ExecStart=/usr/local/bin/phonghop-server ' "$old"; then
    rm -f "$old" /usr/local/bin/phonghop-server
    echo "phonghop: this package has taken over the server that install.sh had installed."
fi

was_running=no
if [ -d /run/systemd/system ] && systemctl is-active --quiet phonghop.service; then
    was_running=yes
fi
/usr/lib/phonghop/prepare-service.sh

if command -v systemctl >/dev/null; then
    [ "$first" = no ] || systemctl enable phonghop.service
    if [ -d /run/systemd/system ]; then
        systemctl daemon-reload
        if [ "$first" = yes ] || [ "$was_running" = yes ] || systemctl is-enabled --quiet phonghop.service; then
            systemctl restart phonghop.service
        fi
    fi
fi

if [ ! -s /var/lib/phonghop/phonghop.db ]; then
    cat <<'END'

  Phòng họp chưa có tên. Mở http://127.0.0.1:8443 trên máy này, hoặc chạy: sudo phonghop-server setup
  (The room has no name yet: open that address on this machine, or run that command.)

END
fi
