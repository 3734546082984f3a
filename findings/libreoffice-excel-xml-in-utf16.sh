#!/usr/bin/env bash
# LibreOffice 7.4.7 (Debian 12): an Excel 2003 XML file in UTF-16 loses its Vietnamese letters.
#
# Seen: the same workbook is read correctly in UTF-8. In UTF-16 with a byte order mark and a matching declaration, which every
# XML processor must accept (XML 1.0, 4.3.3), "Dự toán" loses "ự" and gets another character for "á". There is no error.
# What follows: convert such a file to UTF-8 before LibreOffice reads it.
# Needs apt-get of Debian 12, as root, and the libraries that LibreOffice Calc depends on. Nothing is installed outside the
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

for encoding in UTF-8 UTF-16; do
    iconv -f UTF-8 -t "$encoding" >"$encoding.xls" <<XML
<?xml version="1.0" encoding="$encoding"?>
<?mso-application progid="Excel.Sheet"?>
<Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet" xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet">
<Worksheet ss:Name="A"><Table><Row><Cell><Data ss:Type="String">Dự toán</Data></Cell></Row></Table></Worksheet></Workbook>
XML
done
run --convert-to 'csv:Text - txt - csv (StarCalc):44,34,76' UTF-8.xls UTF-16.xls
utf8=$(cat UTF-8.csv) utf16=$(cat UTF-16.csv)
echo "UTF-8: $utf8; UTF-16: $utf16"
if [ "$utf8" != 'Dự toán' ] || [ "$utf16" = "$utf8" ] || [[ $utf16 != D*to*n ]]; then echo 'CHANGED: only the accented letters in UTF-16 were wrong' && exit 1; fi
echo 'as described'
