"""Creates the certificates and the user of a secured server, without running any Java tool."""

import base64
import hashlib
import ipaddress
import os
import secrets
from datetime import UTC, datetime, timedelta
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from tests.elasticsearch_server.node import SecuritySettings

_USER = "tester"
_ROUNDS = 10_000  # of PBKDF2; the server's default
_SIGNS_CERTIFICATES = x509.KeyUsage(
    digital_signature=False,
    content_commitment=False,
    key_encipherment=False,
    data_encipherment=False,
    key_agreement=False,
    key_cert_sign=True,
    crl_sign=True,
    encipher_only=False,
    decipher_only=False,
)


def make_security_settings(folder: Path, *, has_key_usage: bool = True) -> SecuritySettings:
    """Return the settings of a secured server on 127.0.0.1. Writes the authority's certificate into *folder*.

    has_key_usage: False for an authority like those that older versions of Elasticsearch generated.
    """
    authority, authority_key = _make_certificate("authority", None, has_key_usage)
    certificate, key = _make_certificate("127.0.0.1", (authority, authority_key))
    ca = folder / "authority.pem"
    ca.write_bytes(authority.public_bytes(serialization.Encoding.PEM))
    password = secrets.token_urlsafe(16)
    private_key_pem = key.private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )
    return SecuritySettings(
        settings={
            "xpack.security.enabled": "true",
            "xpack.security.enrollment.enabled": "false",
            "xpack.security.http.ssl.enabled": "true",
            "xpack.security.http.ssl.key": "http.key",
            "xpack.security.http.ssl.certificate": "http.pem",
        },
        files={
            "http.key": private_key_pem.decode(),
            "http.pem": certificate.public_bytes(serialization.Encoding.PEM).decode(),
            "users": f"{_USER}:{_hash_password(password)}\n",
            "users_roles": f"superuser:{_USER}\n",
        },
        ca=str(ca),
        authorization=f"Basic {base64.b64encode(f'{_USER}:{password}'.encode()).decode()}",
    )


def _hash_password(password: str) -> str:
    salt = os.urandom(32)
    digest = hashlib.pbkdf2_hmac("sha512", password.encode(), salt, _ROUNDS, 32)
    return f"{{PBKDF2}}{_ROUNDS}${base64.b64encode(salt).decode()}${base64.b64encode(digest).decode()}"


def _make_certificate(
    name: str, issuer: tuple[x509.Certificate, ec.EllipticCurvePrivateKey] | None, has_key_usage: bool = False
) -> tuple[x509.Certificate, ec.EllipticCurvePrivateKey]:
    """Return a certificate and its key. Without an issuer, it is a self-signed authority."""
    key = ec.generate_private_key(ec.SECP256R1())
    subject = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, name)])
    signer, signer_key = (issuer[0].subject, issuer[1]) if issuer else (subject, key)
    now = datetime.now(UTC)
    builder = (
        x509.CertificateBuilder(signer, subject, key.public_key(), x509.random_serial_number())
        .not_valid_before(now - timedelta(days=1))
        .not_valid_after(now + timedelta(days=1))
        .add_extension(x509.BasicConstraints(ca=issuer is None, path_length=None), critical=True)
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), critical=False)
        .add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(signer_key.public_key()), critical=False)
    )
    if has_key_usage:
        builder = builder.add_extension(_SIGNS_CERTIFICATES, critical=True)
    if issuer:
        address = x509.IPAddress(ipaddress.ip_address(name))
        builder = builder.add_extension(x509.SubjectAlternativeName([address]), critical=False)
    return builder.sign(signer_key, hashes.SHA256()), key
