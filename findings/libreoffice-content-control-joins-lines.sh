#!/usr/bin/env bash
# LibreOffice 7.4.7 (Debian 12): a line break in a Word content control is dropped, so two figures become one.
#
# Seen: "Tổ 1", a w:br and "20.000 đồng" are two lines in a plain paragraph. In a text control that allows several lines
# (w:text with w:multiLine, ECMA-376, Part 1, 17.5.2.44), the PDF has "Tổ 120.000 đồng". There is no error.
# What follows: replace each w:sdt by its content before LibreOffice reads the file.
# Needs apt-get of Debian 12, as root, python3, pdftotext, and the libraries that LibreOffice Writer depends on. Nothing is
# installed outside the temporary folder.
set -euo pipefail
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
chmod 755 "$dir"
cd "$dir"
mkdir -p packages/partial
apt-get install --yes --no-install-recommends --reinstall --download-only -o Debug::NoLocking=1 -o "Dir::Cache::archives=$dir/packages" \
    libreoffice-{writer-nogui,core-nogui,common,base-core} ure uno-libs-private \
    libuno-{sal3,cppu3,cppuhelpergcc3-3,purpenvhelpergcc3-3,salhelpergcc3-3} >/dev/null 2>&1
for package in packages/*.deb; do dpkg -x "$package" root; done
office=root/usr/lib/libreoffice
sed -i "s#file:///\(usr/lib\|etc\)/libreoffice#file://$dir/root/\1/libreoffice#g" "$office/program/fundamentalrc"
cp -r "$office/share/.registry/." root/etc/libreoffice/registry # as its installation does
LD_LIBRARY_PATH=$dir/$office/program:$dir/root/usr/lib/x86_64-linux-gnu
export LD_LIBRARY_PATH
run() { "$office/program/soffice" "-env:UserInstallation=file://$dir/profile" --headless --norestore "$@" >/dev/null 2>&1; }

python3 - <<'PYTHON'
import zipfile
schemas = 'http://schemas.openxmlformats.org'
lines = '<w:r><w:t>Tổ 1</w:t><w:br/><w:t>20.000 đồng</w:t></w:r>'
control = f'<w:sdt><w:sdtPr><w:text w:multiLine="1"/></w:sdtPr><w:sdtContent>{lines}</w:sdtContent></w:sdt>'
for name, content in ('plain', lines), ('control', control):
    with zipfile.ZipFile(name + '.docx', 'w') as z:
        z.writestr('[Content_Types].xml', f'<Types xmlns="{schemas}/package/2006/content-types">'
            '<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>'
            '<Override PartName="/word/document.xml" '
            'ContentType="application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml"/></Types>')
        z.writestr('_rels/.rels', f'<Relationships xmlns="{schemas}/package/2006/relationships"><Relationship Id="r" '
            f'Type="{schemas}/officeDocument/2006/relationships/officeDocument" Target="word/document.xml"/></Relationships>')
        z.writestr('word/document.xml', f'<w:document xmlns:w="{schemas}/wordprocessingml/2006/main"><w:body>'
            f'<w:p><w:r><w:t xml:space="preserve">Nơi: </w:t></w:r>{content}</w:p><w:p/></w:body></w:document>')
PYTHON
run --convert-to pdf plain.docx control.docx
plain=$(pdftotext plain.pdf - | tr -d '\f' | xargs)
control=$(pdftotext control.pdf - | tr -d '\f' | xargs)
echo "plain: $plain; in a control: $control"
if [ "$plain" != 'Nơi: Tổ 1 20.000 đồng' ] || [ "$control" != 'Nơi: Tổ 120.000 đồng' ]; then
    echo 'CHANGED: the break was dropped, and only in the control' && exit 1
fi
echo 'as described'
