//! Path parameters that many routes share.

use yepiao_election::roll::UnitAddress;
use yepiao_flows::voting::convening::polls::Poll;

use crate::prelude::*;
use crate::state::urls::percent_encode;

/// Path parameters of a community.
#[path_params]
pub struct CommunityPath {
    /// The community's id.
    pub community: CommunityId,
}

/// Path parameters of a subdistrict office or a district.
#[path_params]
pub struct OfficePath {
    /// The office's id.
    pub office: OfficeId,
}

/// Path parameters of a poll.
#[path_params]
pub struct PollPath {
    /// The community's id.
    pub community: CommunityId,
    /// The poll's id.
    pub poll: PollId,
}

/// Path parameters of a public poll.
#[path_params]
pub struct PublicPollPath {
    /// The poll's id.
    pub poll: PollId,
}

/// Path parameters of a staff account.
#[path_params]
pub struct AccountPath {
    /// The account's id.
    pub account: AccountId,
}

/// Path parameters of an invitation.
#[path_params]
pub struct InvitationPath {
    /// The invitation's id.
    pub invitation: InvitationId,
}

/// Path parameters of a voter in a poll.
#[path_params]
pub struct VoterPath {
    /// The voter's number on the roll.
    pub number: i64,
}

/// Path parameters of a flat.
#[path_params]
pub struct FlatPath {
    /// The building (楼栋), or `-` if there is none.
    building: String,
    /// The stairwell (单元), or `-` if there is none.
    stair: String,
    /// The room number (房号). Percent-encode each part, including any `/`.
    room: String,
}

impl FlatPath {
    pub fn to_address(&self) -> UnitAddress {
        let read = |segment: &str| {
            let escaped = segment.strip_prefix('-').filter(|part| needs_dash(part));
            escaped.unwrap_or(segment).to_owned()
        };

        UnitAddress {
            building: read(&self.building),
            stair: read(&self.stair),
            room: read(&self.room),
        }
    }
}

/// The path at which staff can read a poll.
pub fn build_poll_link(poll: &Poll) -> String {
    format!("/api/v1/communities/{}/polls/{}", poll.row.community_id, poll.row.id)
}

/// The path at which a flat can be read, saved and removed.
pub fn build_flat_link(community: &CommunityId, address: &UnitAddress) -> String {
    let [building, stair, room] = [&address.building, &address.stair, &address.room]
        .map(|part| if needs_dash(part) { format!("-{part}") } else { percent_encode(part) });

    format!("/api/v1/communities/{community}/roll/flats/{building}/{stair}/{room}")
}

/// Clients and proxies drop path segments that are empty, `.` or `..`. These get a leading dash,
/// and so do the names that would then be ambiguous.
fn needs_dash(part: &str) -> bool {
    part.chars().all(|character| matches!(character, '-' | '.'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_part_of_dashes_or_dots_survives_a_flats_link() {
        for (part, segment) in [("", "-"), ("-", "--"), ("..", "-.."), ("-1", "-1")] {
            let address =
                UnitAddress { building: "3".into(), stair: part.into(), room: "1".into() };
            let link = build_flat_link(&CommunityId::new("c"), &address);
            assert!(link.ends_with(&format!("/3/{segment}/1")), "{link}");

            let path = FlatPath { building: "3".into(), stair: segment.into(), room: "1".into() };
            assert_eq!(path.to_address(), address);
        }
    }
}
