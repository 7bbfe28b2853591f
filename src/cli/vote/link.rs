//! A slip's link: `https://host/v/<poll>#<credential>.<serial>`.

use yepiao_election::credential::PrivateCredential;
use zeroize::Zeroizing;

/// The parts of a ballot link.
pub(in crate::cli) struct Link {
    /// `https://host[:port]`.
    pub(in crate::cli) origin: String,
    /// The poll's id.
    pub(in crate::cli) poll: String,
    /// The secret credential that authorises a vote.
    pub(in crate::cli) credential: PrivateCredential,
    /// The slip's serial number.
    pub(in crate::cli) serial: Zeroizing<String>,
}

impl Link {
    /// Returns `None` if the text is not a ballot link.
    pub(in crate::cli) fn parse(text: &str) -> Option<Self> {
        let (address, secret) = text.trim().split_once('#')?;
        let (credential, serial) = secret.split_once('.')?;
        let (origin, poll) = address.split_once("/v/")?;

        let scheme = origin.starts_with("https://") || origin.starts_with("http://");
        let id = poll.len() == 22 && poll.bytes().all(|byte| byte.is_ascii_alphanumeric());
        (scheme && id).then_some(())?;

        let credential = PrivateCredential::parse(credential).ok()?;
        Some(Self {
            origin: origin.to_owned(),
            poll: poll.to_owned(),
            credential,
            serial: Zeroizing::new(serial.to_owned()),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_ballot_link_and_rejects_malformed_links() {
        let link =
            "https://vote.example.cn/v/oX3JHbEwRLoXJh1oX3JHbE#My9nJ-ruuhJC-Dt8gP-ZhGg1C.K7P492XD";
        let read = Link::parse(link).unwrap();
        assert_eq!(
            (read.origin.as_str(), read.serial.as_str()),
            ("https://vote.example.cn", "K7P492XD")
        );
        for wrong in [
            "",
            "https://vote.example.cn/v/oX3JHbEwRLoXJh1oX3JHbE",
            "https://vote.example.cn/v/oX3JHbEwRLoXJh1oX3JHbE#K7P492XD",
            "https://vote.example.cn/v/../admin/1oX3JHbE3JHbE#My9nJ-ruuhJC-Dt8gP-ZhGg1C.K7P492XD",
            "ftp://vote.example.cn/v/oX3JHbEwRLoXJh1oX3JHbE#My9nJ-ruuhJC-Dt8gP-ZhGg1C.K7P492XD",
        ] {
            assert!(Link::parse(wrong).is_none(), "{wrong}");
        }
    }
}
