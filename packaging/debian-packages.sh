#!/bin/sh
# Installs the missing Debian packages for one or more groups of tasks.
#
#   debian-packages.sh build        to build the client (C compiler, OpenGL, X11)
#   debian-packages.sh demo         to run the demo headless and take screenshots
#   debian-packages.sh bench        to compare with other PDF programs
#   debian-packages.sh browser      to test the client in browsers
#   debian-packages.sh typing       to test Vietnamese input methods
#   debian-packages.sh package      to build installers for Windows, and the client for arm64
#   debian-packages.sh documents    to convert Word, Excel and PowerPoint files, and to recognise text in scans
#   debian-packages.sh office       the same, and the programs that the tests check documents and signatures with
#   debian-packages.sh database     to test with PostgreSQL
#   debian-packages.sh proxy        to test the nginx configuration
#   debian-packages.sh mail         to test with Postfix, Kannel and rsyslog
#   debian-packages.sh directory    to test sign-in with Samba, OpenLDAP and the OpenID provider Glewlwyd
#   debian-packages.sh backup       to test that the age program opens backups
#   debian-packages.sh failover     to test the recipes of packaging/ha in network namespaces
#   debian-packages.sh service      to test the .deb and .rpm under systemd, in a container
#   debian-packages.sh discovery    to test mDNS with Avahi and dig in network namespaces
#   debian-packages.sh mobile       to run Fyne's mobile driver in a window
#   debian-packages.sh android      to check the Android app without the SDK and NDK
#
# With --list before the groups, it only prints the names of the missing packages.
#
# The script checks for the programs, headers and libraries, not for the packages.
# If all are present it does nothing, so it also succeeds on other distributions.
set -eu

headers='X11/Xlib.h X11/Xcursor/Xcursor.h X11/extensions/Xrandr.h X11/extensions/Xinerama.h
X11/extensions/XInput2.h X11/extensions/xf86vmode.h GL/gl.h'

missing=''
need() { # need PACKAGE COMMAND...: the package is missing if the command fails
    package=$1
    shift
    if ! "$@" >/dev/null 2>&1; then
        case " $missing " in *" $package "*) ;; *) missing="$missing $package" ;; esac
    fi
}

has() { command -v "$1"; }

compiles() { # compiles HEADER
    echo "#include <$1>" | gcc -E -
}

has_software_gl() {
    for f in /usr/lib/dri/swrast_dri.so /usr/lib/*/dri/swrast_dri.so /usr/lib64/dri/swrast_dri.so \
        /usr/lib/*/libgallium-*.so /usr/lib64/libgallium-*.so; do
        [ -e "$f" ] && return 0
    done
    return 1
}

group_build() {
    need make has make
    need gcc has gcc
    need libc6-dev compiles stdlib.h
    need pkg-config has pkg-config
    need libgl1-mesa-dev pkg-config --exists gl
    for h in $headers; do
        case $h in
        GL/*) need libgl1-mesa-dev compiles "$h" ;;
        *) need xorg-dev compiles "$h" ;;
        esac
    done
}

group_demo() {
    need xvfb has Xvfb
    need openbox has openbox
    need imagemagick has import
    need xdotool has xdotool
    need xclip has xclip
    need libgl1-mesa-dri has_software_gl
}

group_bench() {
    need poppler-utils has pdftoppm
}

group_browser() {
    need chromium has_chromium
    need chromium-headless-shell has_shell
    need libnss3-tools has certutil
    need npm has npm
    need firefox-esr has_firefox
    need webkit2gtk-driver has WebKitWebDriver
    need xvfb has Xvfb
    need libgl1-mesa-dri has_software_gl
    need libegl1 has_library libEGL.so.1
    need libegl-mesa0 has_library libEGL_mesa.so.0
    need libgles2 has_library libGLESv2.so.2
}

group_documents() {
    need libreoffice-writer-nogui [ -e /usr/lib/libreoffice/program/libswlo.so ]
    need libreoffice-calc-nogui [ -e /usr/lib/libreoffice/program/libsclo.so ]
    need libreoffice-impress-nogui [ -e /usr/lib/libreoffice/program/libsdlo.so ]
    need bubblewrap has bwrap
    need fonts-crosextra-carlito [ -e /usr/share/fonts/truetype/crosextra/Carlito-Regular.ttf ]
    need libheif-examples has heif-convert
    need tesseract-ocr has tesseract
    need tesseract-ocr-vie [ -e /usr/share/tesseract-ocr/5/tessdata/vie.traineddata ]
}

group_office() {
    group_documents
    need faketime has faketime
    need poppler-utils has pdftotext
    need qpdf has qpdf
    need oathtool has oathtool
    need libxml2-utils has xmllint
    need python3-icalendar /usr/bin/python3 -c 'import icalendar'
    need libnss3-tools has certutil
    need softhsm2 has softhsm2-util
    need opensc has pkcs11-tool
}

group_database() {
    need postgresql has_postgresql
}

group_proxy() {
    need nginx [ -x /usr/sbin/nginx ]
}

group_mail() {
    need postfix [ -x /usr/sbin/postfix ]
    need kannel [ -x /usr/sbin/bearerbox ]
    need kannel-extras [ -x /usr/lib/kannel/test/fakesmsc ]
    need rsyslog [ -x /usr/sbin/rsyslogd ]
    need rsyslog-gnutls [ -d /usr/share/doc/rsyslog-gnutls ]
    need sasl2-bin [ -x /usr/sbin/saslpasswd2 ]
    need libsasl2-modules sh -c 'ls /usr/lib*/sasl2/libplain.so* || ls /usr/lib/*/sasl2/libplain.so*'
}

group_directory() {
    need samba-ad-dc [ -e /usr/share/doc/samba-ad-dc ]
    need samba-ad-provision [ -d /usr/share/samba/setup ]
    need slapd [ -x /usr/sbin/slapd ]
    need glewlwyd has glewlwyd
    need sqlite3 has sqlite3
    case " $missing " in *" glewlwyd "*) need dbconfig-no-thanks [ -e /usr/share/doc/dbconfig-no-thanks ] ;; esac
}

group_backup() {
    need age has age
}

group_failover() {
    group_database
    need patroni has patroni
    need python3-etcd /usr/bin/python3 -c 'import etcd'
    need etcd-server has etcd
    need nftables [ -x /usr/sbin/nft ]
    need iproute2 has ip
    need openssl has openssl
    need vde-switch has vde_switch
    need vde-wirefilter has wirefilter
}

group_package() {
    need gcc-mingw-w64-x86-64-win32 has x86_64-w64-mingw32-gcc
    [ "$(uname -m)" = aarch64 ] || need gcc-aarch64-linux-gnu has aarch64-linux-gnu-gcc
    need nsis has makensis
    need wixl has wixl
    need imagemagick has convert
}

group_service() {
    need mmdebstrap has mmdebstrap
    need systemd-container has systemd-nspawn
}

group_discovery() {
    need avahi-daemon [ -x /usr/sbin/avahi-daemon ]
    need avahi-utils has avahi-resolve
    need dbus-daemon has dbus-run-session
    need bind9-dnsutils has dig
    need nftables [ -x /usr/sbin/nft ]
    need iproute2 has ip
}

group_mobile() {
    need libegl-dev compiles EGL/egl.h
    need libgles-dev compiles GLES2/gl2.h
    need libegl-mesa0 has_library libEGL_mesa.so.0
}

group_android() {
    group_mobile
    need aapt has aapt2
    need apksigner has apksigner
    need zipalign has zipalign
    need zip has zip
    need unzip has unzip
    need g++ has g++
    need default-jdk-headless has javac
    need android-framework-res [ -e /usr/share/android-framework-res/framework-res.apk ]
    need android-libandroidfw-dev [ -e /usr/include/android/androidfw/AssetManager2.h ]
    need android-libbase-dev [ -e /usr/include/android/android-base/macros.h ]
    need android-libutils-dev [ -e /usr/include/android/utils/String8.h ]
    need android-liblog-dev [ -e /usr/include/android/android/log.h ]
    need android-libnativehelper-dev [ -e /usr/include/android/nativehelper/jni.h ]
    need android-platform-frameworks-native-headers [ -e /usr/include/android/android/native_activity.h ]
}

group_typing() {
    need dbus-daemon has dbus-daemon
    need x11-utils has xprop
    need ibus has ibus-daemon
    need ibus-unikey [ -e /usr/share/ibus/component/unikey.xml ]
    need fcitx5 has fcitx5
    need fcitx5-unikey [ -e /usr/share/fcitx5/addon/unikey.conf ]
}

has_library() { # has_library NAME
    ls /usr/lib/*/"$1" || ls /usr/lib64/"$1" || ls /usr/lib/"$1"
}

has_postgresql() {
    ls /usr/lib/postgresql/*/bin/initdb || has initdb
}

has_firefox() {
    has firefox-esr || has firefox
}

# Optional: the headless shell is faster than full Chromium, but only Debian packages it.
has_shell() {
    has chromium-headless-shell || ! grep -qx ID=debian /etc/os-release
}

has_chromium() {
    has chromium || has chromium-browser || has google-chrome
}

only_list=''
if [ "${1:-}" = --list ]; then only_list=yes && shift; fi
[ $# -gt 0 ] || set -- build
for group in "$@"; do
    case $group in
    build | demo | bench | browser | typing | package | documents | office | backup | database | failover | proxy | mail | directory | discovery | mobile | android | service) "group_$group" ;;
    *)
        echo "debian-packages.sh: unknown group \"$group\"; use build, demo, bench, browser, typing, package, documents, office, backup, proxy, mail, directory, database, discovery, mobile, android, failover or service" >&2
        exit 2
        ;;
    esac
done

[ -n "$missing" ] || exit 0
[ -z "$only_list" ] || { echo "$missing" && exit; }

echo "Missing packages:$missing"
if ! has apt-get >/dev/null; then
    echo "apt-get was not found. Install the equivalents of these Debian packages, then try again." >&2
    exit 1
fi

sudo=''
if [ "$(id -u)" -ne 0 ]; then
    if ! has sudo >/dev/null; then
        echo "sudo was not found. Run as root: apt-get install --no-install-recommends$missing" >&2
        exit 1
    fi
    sudo=sudo
    echo "Installation requires root; sudo may ask for your password."
fi

# Word splitting is intended: package names contain no spaces.
# shellcheck disable=SC2086
install() {
    $sudo env DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends $missing
}

# The package lists may be missing or outdated. Update them, and continue if that fails.
$sudo apt-get update -q || echo "Cannot update the package lists; using the existing ones." >&2
# Without these answers, Glewlwyd's installation fails for lack of a database, and slapd creates one.
case "$missing " in *" glewlwyd "*) echo 'glewlwyd glewlwyd/config_type select No configuration' | $sudo debconf-set-selections ;; esac
case "$missing " in *" slapd "*) echo 'slapd slapd/no_configuration boolean true' | $sudo debconf-set-selections ;; esac
install

disable_service() {
    if has systemctl >/dev/null && $sudo systemctl --quiet disable "$service"; then
        [ ! -d /run/systemd/system ] || $sudo systemctl stop "$service"
        echo "The new service $service is disabled; the tests do not need it. To use it: systemctl enable --now $service"
    else
        echo "The package $package may have started the service $service. The tests do not need it." >&2
    fi
}

# These packages enable a service that listens on a port. The tests start their own instances,
# so a service that this run has installed is stopped and disabled.
for package in $missing; do
    case $package in
    postgresql | patroni | etcd-server | glewlwyd | slapd | avahi-daemon) services=${package%-server} ;;
    samba-ad-dc) services='smbd nmbd winbind samba-ad-dc' ;;
    *) continue ;;
    esac
    for service in $services; do disable_service; done
done
