//! Validates certificate files before they are given to Caddy. With bad files Caddy fails to start,
//! and reports the reason only in its log.

use rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::sign::CertifiedKey;
use rustls::{CertificateError, Error, RootCertStore};

use crate::cli::files;
use crate::cli::prelude::*;
use crate::cli::service::setup::typed::{Domain, unquote};

/// A currently valid certificate for the domain, with its intermediate certificates.
pub(super) struct CertificateChain {
    pub(super) pem: Zeroizing<String>,
    /// Whether the chain ends at a certificate authority that browsers trust.
    pub(super) is_trusted: bool,
    certificates: Vec<CertificateDer<'static>>,
}

fn read_pem(typed_path: &str, lang: Language) -> Result<Zeroizing<String>, CommandError> {
    let path =
        if Path::new(typed_path).exists() { typed_path.to_owned() } else { unquote(typed_path) };
    if path.is_empty() {
        let fault = lang.pick(
            "请先把文件传到服务器上，再填它的完整路径",
            "copy the file to the server, then enter its full path",
        );
        return Err(CommandError::new(fault));
    }
    files::read_text(Path::new(&path), lang)
}

pub(super) fn read_chain(
    typed_path: &str,
    domain: &Domain,
    lang: Language,
) -> Result<CertificateChain, CommandError> {
    let fault =
        |zh, en| CommandError(format!("{}: {}", printable(typed_path, 200), lang.pick(zh, en)));
    let pem = read_pem(typed_path, lang)?;
    let certificates: Vec<_> = CertificateDer::pem_slice_iter(pem.as_bytes())
        .collect::<Result<_, _>>()
        .unwrap_or_default();
    let parsed_chain = certificates
        .split_first()
        .and_then(|(leaf, issuers)| Some((ParsedCertificate::try_from(leaf).ok()?, issuers)));
    let Some((leaf, issuers)) = parsed_chain else {
        return Err(fault(
            "这不是证书。请下载 Nginx 格式的证书，解压，用里面 .pem 或 .crt 结尾的文件",
            "this is not a certificate. Download the Nginx version, unpack it, and use the .pem \
             or .crt file",
        ));
    };

    if !ServerName::try_from(domain.name.as_str())
        .is_ok_and(|name| verify_server_name(&leaf, &name).is_ok())
    {
        return Err(fault(
            "这是别的域名的证书。请用上面填的域名申请",
            "this certificate does not cover the domain you entered",
        ));
    }

    let roots = RootCertStore { roots: webpki_roots::TLS_SERVER_ROOTS.to_vec() };
    let algorithms = yepiao_store::tls_provider().signature_verification_algorithms.all;
    let now = UnixTime::now();
    let verdict =
        verify_server_cert_signed_by_trust_anchor(&leaf, &roots, issuers, now, algorithms);
    if let Err(Error::InvalidCertificate(
        CertificateError::Expired
        | CertificateError::ExpiredContext { .. }
        | CertificateError::NotValidYet
        | CertificateError::NotValidYetContext { .. },
    )) = verdict
    {
        return Err(fault(
            "证书已经过期，或者还没有生效。请换一张，或者核对服务器的时间",
            "the certificate has expired or is not valid yet. Get another, or check the server's clock",
        ));
    }

    Ok(CertificateChain { pem, is_trusted: verdict.is_ok(), certificates })
}

impl CertificateChain {
    /// Whether the PEM file also contains the private key. The copy saved by a previous setup does.
    pub(super) fn has_key(&self) -> bool {
        find_key_fault(&self.pem, self).is_none()
    }
}

/// Reads the private key of a chain.
pub(super) fn read_key(
    typed_path: &str,
    chain: &CertificateChain,
    lang: Language,
) -> Result<Zeroizing<String>, CommandError> {
    let pem = read_pem(typed_path, lang)?;
    match find_key_fault(&pem, chain) {
        None => Ok(pem),
        Some(text) => {
            Err(CommandError(format!("{}: {}", printable(typed_path, 200), lang.select(text))))
        }
    }
}

fn find_key_fault(pem: &str, chain: &CertificateChain) -> Option<Text> {
    let key = PrivateKeyDer::from_pem_slice(pem.as_bytes()).ok();
    // Caddy supports more key types than rustls, so an unsupported type is accepted. Only a
    // definite mismatch is an error.
    match key.map(|key| {
        CertifiedKey::from_der(chain.certificates.clone(), key, &yepiao_store::tls_provider())
    }) {
        None => Some([
            "这不是私钥，或者私钥带密码。请用和证书一起下载的 .key 结尾的文件",
            "this is not a private key, or it is password-protected. Use the .key file that came \
             with the certificate",
        ]),
        Some(Err(Error::InconsistentKeys(_))) => Some([
            "这个私钥和证书不是一对。请用和证书一起下载的那个",
            "this key does not match the certificate",
        ]),
        Some(_) => None,
    }
}
