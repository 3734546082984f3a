#!/usr/bin/env bash
# pyHanko 0.17.1 (conda-forge): a revocation list that is newer than a signature's timestamp does not show the signer as valid.
#
# Seen: a file is signed and timestamped, and a list that revokes nobody is embedded. If the list was issued a day before the
# signature, long-term validation says trusted. If it was issued a day after, it says untrusted, although that list is the better
# evidence. With retroactive_revinfo, it says trusted again. The certificate must name a distribution point: without one, the
# file is trusted in all three cases, despite force_revinfo.
# What follows: embed the lists of the day of signing. Those that are current when the file is archived are not enough.
# Needs micromamba. Nothing is installed outside the temporary folder.
set -euo pipefail
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
micromamba create -q -y -p "$dir/env" -c conda-forge pyhanko=0.17.1 >/dev/null
"$dir/env/bin/python" -W ignore - <<'PYTHON'
import io, logging, sys
from datetime import datetime, timedelta, timezone
from asn1crypto import crl, keys, x509 as asn1
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import rsa
from pyhanko.pdf_utils import generic, reader, writer
from pyhanko.sign import fields, signers, timestamps, validation
from pyhanko_certvalidator.registry import SimpleCertificateStore

logging.disable()
DER, day = serialization.Encoding.DER, timedelta(days=1)
signed_at = datetime.now(timezone.utc) - 3 * day
name = lambda text: x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, text)])
root_key = rsa.generate_private_key(65537, 2048)

def issue(subject, *extensions):
    is_root = subject == 'Root'
    key = root_key if is_root else rsa.generate_private_key(65537, 2048)
    builder = x509.CertificateBuilder(name('Root'), name(subject), key.public_key(), x509.random_serial_number(),
                                      signed_at - 99 * day, signed_at + 99 * day)
    for extension in x509.BasicConstraints(is_root, None), x509.KeyUsage(True, True, *[False] * 3, is_root, is_root, False, False), *extensions:
        builder = builder.add_extension(extension, True)
    point = x509.DistributionPoint([x509.UniformResourceIdentifier('http://ca.example/list.crl')], None, None, None)
    if subject == 'Signer':
        builder = builder.add_extension(x509.CRLDistributionPoints([point]), False)
    return (asn1.Certificate.load(builder.sign(root_key, hashes.SHA256()).public_bytes(DER)),
            keys.PrivateKeyInfo.load(key.private_bytes(DER, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())))

root, signer = issue('Root')[0], issue('Signer')
authority = issue('Timestamps', x509.ExtendedKeyUsage([x509.ExtendedKeyUsageOID.TIME_STAMPING]))
pdf = writer.PdfFileWriter()
pdf.insert_page(writer.PageObject(pdf.add_object(generic.StreamObject(stream_data=b'')), (0, 0, 595, 842)))
signed = signers.sign_pdf(pdf, signers.PdfSignatureMetadata('A', subfilter=fields.SigSeedSubFilter.PADES),
                          signers.SimpleSigner(*signer, SimpleCertificateStore()),
                          timestamps.DummyTimeStamper(*authority, fixed_dt=signed_at)).getvalue()

def is_trusted(issued_at, **options):
    file = io.BytesIO(signed)
    empty_list = x509.CertificateRevocationListBuilder(name('Root'), issued_at, issued_at + 30 * day).sign(root_key, hashes.SHA256())
    validation.DocumentSecurityStore.add_dss(file, None, certs=[root], crls=[crl.CertificateList.load(empty_list.public_bytes(DER))])
    return validation.validate_pdf_ltv_signature(reader.PdfFileReader(file).embedded_signatures[0], validation.RevocationInfoValidationType.PADES_LT,
                                                 dict(trust_roots=[root], **options), force_revinfo=True).trusted

seen = is_trusted(signed_at - day), is_trusted(signed_at + day), is_trusted(signed_at + day, retroactive_revinfo=True)
print('trusted with an older list: %s; with a newer one: %s; with a newer one and retroactive_revinfo: %s' % seen)
if seen != (True, False, True):
    sys.exit('CHANGED: only the newer list without the option was not trusted')
print('as described')
PYTHON
