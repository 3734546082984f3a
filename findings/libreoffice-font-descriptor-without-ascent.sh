#!/usr/bin/env bash
# LibreOffice 7.4.7 (Debian 12): the descriptor of an embedded TrueType font states an ascent and a descent of 0.
#
# Seen: a table in Tinos, which has the metrics of Times New Roman, and in DejaVu Serif is exported as PDF. Both descriptors have
# "/Ascent 0 /Descent 0", although ISO 32000-1, 9.8.1, defines these as the heights above and below the baseline.
# What follows: a reader cannot take the height of a line from the file, and falls back on a guess or on the glyphs' outlines. A word's
# box may then end at its baseline, and miss its underline.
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
    fonts-croscore fonts-dejavu-core \
    libuno-{sal3,cppu3,cppuhelpergcc3-3,purpenvhelpergcc3-3,salhelpergcc3-3} >/dev/null 2>&1
for package in packages/*.deb; do dpkg -x "$package" root; done
office=root/usr/lib/libreoffice
sed -i "s#file:///\(usr/lib\|etc\)/libreoffice#file://$dir/root/\1/libreoffice#g" "$office/program/fundamentalrc"
cp -r "$office/share/.registry/." root/etc/libreoffice/registry # as its installation does
LD_LIBRARY_PATH=$dir/$office/program:$dir/root/usr/lib/x86_64-linux-gnu
export LD_LIBRARY_PATH
run() { "$office/program/soffice" "-env:UserInstallation=file://$dir/profile" --headless --norestore "$@" >/dev/null 2>&1; }

echo "<fontconfig><dir>$dir/root/usr/share/fonts</dir><cachedir>$dir/cache</cachedir></fontconfig>" >fonts.conf
export FONTCONFIG_FILE=$dir/fonts.conf
echo '<html><meta charset="utf-8"><table><tr><td><font face="Tinos">Nghị quyết</font></td></tr>
<tr><td><font face="DejaVu Serif">Nghị quyết</font></td></tr></table></html>' >table.html
run --infilter='calc_HTML_WebQuery' --convert-to pdf table.html
python3 - <<'PYTHON'
import re, sys

data = open('table.pdf', 'rb').read().decode('latin-1')
seen = sorted(re.findall(r'/FontName/\w+\+(\S+).*?/Ascent (\S+)\s+/Descent (\S+)', data, re.S))
for font in seen:
    print('%s: ascent %s, descent %s' % font)
if not {('DejaVuSerif', '0', '0'), ('Tinos', '0', '0')} <= set(seen):
    sys.exit('CHANGED: both fonts had an ascent and a descent of 0')
print('as described')
PYTHON
