//! The cookies that let a community's page recognise a returning owner, a registered phone or
//! a petition initiator. The service sets them, because browsers soon discard data stored by scripts. Each is limited to one
//! path of one community, and to requests from the service's own pages.

use yepiao_flows::owners::remembered::{NewCookie, SEPARATOR};

use crate::prelude::*;

/// A request's cookies of one kind, with what is needed to set one inside a transaction.
pub struct VisitorCookie {
    /// Part of the name, and the last segment of the path.
    kind: &'static str,
    is_https: bool,
    /// The joined values of all such cookies. Empty if the browser sent none.
    pub value: Zeroizing<String>,
}

impl VisitorCookie {
    pub fn of_owner(call: &Call) -> Self {
        Self::read(call, "owner")
    }

    pub fn of_registrations(call: &Call) -> Self {
        Self::read(call, "registrations")
    }

    pub fn of_initiator(call: &Call) -> Self {
        Self::read(call, "initiator")
    }

    fn read(call: &Call, kind: &'static str) -> Self {
        // Check `Sec-Fetch-Site`, because `SameSite` still allows requests from sibling subdomains.
        // Old browsers do not send this header.
        let is_own_page = call.header("sec-fetch-site").is_none_or(|site| site == "same-origin");

        let prefix = format!("yepiao_{kind}");
        let cookies = call.cookies().filter(|_| is_own_page);
        let values: Vec<&str> =
            cookies.filter(|(name, _)| name.starts_with(&prefix)).map(|(_, value)| value).collect();

        Self {
            kind,
            is_https: call.service().is_https(),
            value: Zeroizing::new(values.join(SEPARATOR)),
        }
    }

    /// Adds the header that replaces the cookie. `community` must be the id of a community that
    /// exists.
    pub fn set(
        &self,
        response: Reply,
        community: &CommunityId,
        cookie: &NewCookie,
        now: Timestamp,
    ) -> Reply {
        // Use `Max-Age` instead of `Expires`, because the browser's clock may differ from the
        // service's.
        let seconds = (cookie.until - now).max(TimeDelta::ZERO).as_seconds();
        let kind = self.kind;
        let value = cookie.value.as_str();
        let secure = if self.is_https { "; Secure" } else { "" };
        let path = format!("/api/v1/public/communities/{community}/{kind}");
        let name = format!("yepiao_{kind}{}", cookie.name_end);

        let header = format!(
            "{name}={value}; Path={path}; Max-Age={seconds}; HttpOnly; SameSite=Strict{secure}"
        );
        reply::with_header(response, "Set-Cookie", header)
    }
}
