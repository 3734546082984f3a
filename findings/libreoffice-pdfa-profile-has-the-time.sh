#!/usr/bin/env bash
# LibreOffice 7.4.7 (Debian 12): each PDF/A export has another colour profile.
#
# Seen: the same table is exported twice as PDF/A-2b. The sRGB profiles of the output intents differ, and only in the creation time
# in their headers (ICC.1:2010, 7.2.8). The profile is compressed, so a search for dates in the file does not find it.
# What follows: an archive that recognises a conversion by its hash must also rewrite that stream and the offsets after it.
# Needs apt-get of Debian 12, as root, python3, and the libraries that LibreOffice Calc depends on. Nothing is installed outside the
# temporary folder.
set -euo pipefail
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
chmod 755 "$dir"
cd "$dir"
mkdir -p packages/partial
apt-get install --yes --no-install-recommends --reinstall --download-only -o Debug::NoLocking=1 -o "Dir::Cache::archives=$dir/packages" \
    libreoffice-{calc-nogui,core-nogui,common,base-core} ure uno-libs-private \
    libuno-{sal3,cppu3,cppuhelpergcc3-3,purpenvhelpergcc3-3,salhelpergcc3-3} >/dev/null 2>&1
for package in packages/*.deb; do dpkg -x "$package" root; done
office=root/usr/lib/libreoffice
sed -i "s#file:///\(usr/lib\|etc\)/libreoffice#file://$dir/root/\1/libreoffice#g" "$office/program/fundamentalrc"
cp -r "$office/share/.registry/." root/etc/libreoffice/registry # as its installation does
LD_LIBRARY_PATH=$dir/$office/program:$dir/root/usr/lib/x86_64-linux-gnu
export LD_LIBRARY_PATH
run() { "$office/program/soffice" "-env:UserInstallation=file://$dir/profile" --headless --norestore "$@" >/dev/null 2>&1; }

echo 'Total,275' >table.csv
for folder in first second; do
    run --convert-to 'pdf:calc_pdf_Export:{"SelectPdfVersion":{"type":"long","value":"2"}}' --outdir "$folder" table.csv
    sleep 1
done
python3 - <<'PYTHON'
import re, struct, sys, zlib

def profile(folder):
    data = open(folder + '/table.pdf', 'rb').read()
    start = data.index(b'\n%s 0 obj' % re.search(rb'/DestOutputProfile (\d+)', data)[1])
    return zlib.decompressobj().decompress(data[data.index(b'stream\n', start) + 7:])

a, b = profile('first'), profile('second')
print('created:', *('%d-%02d-%02dT%02d:%02d:%02d' % struct.unpack('>6H', p[24:36]) for p in (a, b)))
if a == b or a[:24] + a[36:] != b[:24] + b[36:]:
    sys.exit('CHANGED: the profiles differed, and only in their creation time')
print('as described')
PYTHON
