#!/bin/sh
# Removing the package keeps the data, and the user who owns it. This script only prints how to delete the data.
set -eu
case ${1:-} in
remove | purge | 0) ;;
*) exit 0 ;;
esac
on=/etc/systemd/system/multi-user.target.wants/phonghop.service
[ "$1" != purge ] || [ -e "$on" ] || rm -f "$on" # dangling symlink
if [ -d /run/systemd/system ] && command -v systemctl >/dev/null; then
    systemctl daemon-reload || true
fi
if [ -d /var/lib/phonghop ]; then
    cat <<'END'

  Dữ liệu phòng họp vẫn còn trong /var/lib/phonghop. Cài lại máy chủ thì dùng tiếp được.
  (The room's data was kept. A reinstalled server will use it.)
  Xóa hẳn (to delete it permanently): sudo rm -r /var/lib/phonghop /var/backups/phonghop-before-upgrade.backup

END
fi
