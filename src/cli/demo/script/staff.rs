//! Creates a community and its staff.

use rand_core::Rng as _;
use serde_json::json;
use yepiao_election::language::{Language, Text};

use super::api::{Person, list, secret_of, text};
use super::stage::Stage;
use crate::cli::{CommandError, random};

#[derive(Clone, Copy)]
pub(crate) struct StaffMember {
    /// The role's name in the API.
    pub(crate) role: &'static str,
    pub(crate) login: &'static str,
    pub(crate) name: Text,
    /// How the terminal describes the role.
    pub(crate) title: Text,
    /// The end of a phone number that is not on the roll.
    extension: u8,
}

pub(crate) const fn member(
    role: &'static str,
    login: &'static str,
    name: Text,
    title: Text,
    extension: u8,
) -> StaffMember {
    StaffMember { role, login, name, title, extension }
}

/// The operator and the chair come first, because they invite the others.
pub(crate) const STAFF: [StaffMember; 9] = [
    member("operator", "yunwei", ["高志远", "Gao Zhiyuan"], ["系统管理员", "operator"], 1),
    member("chair", "zuzhang", ["周淑华", "Zhou Shuhua"], ["筹备组组长", "chair"], 2),
    member("member", "chengyuan1", ["孙立新", "Sun Lixin"], ["筹备组成员", "member"], 3),
    member("member", "chengyuan2", ["马晓燕", "Ma Xiaoyan"], ["筹备组成员", "member"], 4),
    member("supervisor", "jiedao", ["郑文博", "Zheng Wenbo"], ["街道社区监督", "supervisor"], 5),
    member("teller", "jianpiao1", ["吴秀兰", "Wu Xiulan"], ["计票人", "teller"], 6),
    member("teller", "jianpiao2", ["韩建民", "Han Jianmin"], ["计票人", "teller"], 7),
    member(
        "canvasser",
        "louzhang",
        ["赵玉珍", "Zhao Yuzhen"],
        ["三长（1、2 栋）", "canvasser, buildings 1, 2"],
        8,
    ),
    member("auditor", "shenji", ["林思齐", "Lin Siqi"], ["审计人", "auditor"], 9),
];

/// The canvasser's buildings.
const CANVASSED: [&str; 2] = ["1栋", "2栋"];

pub(crate) struct Community {
    pub(crate) name: Text,
    pub(crate) address: Text,
    /// The ID of its rule set.
    pub(crate) rules: &'static str,
}

/// The community of both demos. It is not in Changchun, whose law prescribes its own platform.
pub(crate) const HUGUANG: Community = Community {
    name: ["湖光示范小区", "Huguang Estate"],
    address: ["吉林省示范市湖光路", "Huguang Road, Demo City, Jilin"],
    rules: "jilin",
};

/// Generates a readable password.
pub(crate) fn generate_password(lang: Language) -> Result<String, CommandError> {
    let mut rng = random(lang)?;
    let letters = b"23456789abcdefghjkmnpqrstuvwxyz";
    let mut letter = || {
        letters
            .get(usize::from(rng.next_u32().to_le_bytes()[0] % 31))
            .map_or('x', |letter| char::from(*letter))
    };

    let groups: Vec<String> = (0..3).map(|_| (0..4).map(|_| letter()).collect()).collect();
    Ok(groups.join("-"))
}

/// Sets up an empty service. The first of `staff` is the operator, who accepts `invitation`.
pub(crate) fn set_up(
    stage: &mut Stage,
    invitation: &str,
    community: &Community,
    staff: &[StaffMember],
    password: &str,
) -> Result<(), CommandError> {
    let Some((operator, others)) = staff.split_first() else { return Ok(()) };

    create_account(stage, operator, &secret_of(invitation), password)?;
    create_community(stage, community, others, password)
}

/// Creates a community with accounts for its staff, and makes it the stage's community.
pub(crate) fn create_community(
    stage: &mut Stage,
    community: &Community,
    staff: &[StaffMember],
    password: &str,
) -> Result<(), CommandError> {
    let details = json!({
        "name": stage.write(community.name),
        "address": stage.write(community.address),
        "rules": community.rules,
    });
    stage.community = text(&stage.operator.post("api/v1/communities", &details)?, "id");

    for member in staff {
        create_account(stage, member, &invite(stage, member.role)?, password)?;
    }
    Ok(())
}

fn create_account(
    stage: &Stage,
    member: &StaffMember,
    secret: &str,
    password: &str,
) -> Result<(), CommandError> {
    let account = json!({
        "secret": secret,
        "login": member.login,
        "name": stage.write(member.name),
        "phone": format!("1999999{:04}", member.extension),
        "password": password,
    });
    stage.post("api/v1/invitations/accept", &account)?;
    Ok(())
}

/// Creates an invitation, and returns its secret.
fn invite(stage: &Stage, role: &str) -> Result<String, CommandError> {
    let host = if matches!(role, "chair" | "supervisor") { &stage.operator } else { &stage.chair };
    let buildings: &[&str] = if role == "canvasser" { &CANVASSED } else { &[] };

    let invitation = json!({ "role": role, "buildings": buildings });
    let created = host.post(&stage.in_community("invitations"), &invitation)?;
    Ok(secret_of(&text(&created, "link")))
}

/// Restores these people's roles if a visitor has revoked them.
pub(crate) fn reinstate<'s>(
    stage: &Stage,
    people: impl IntoIterator<Item = &'s Person>,
) -> Result<(), CommandError> {
    for person in people {
        let account = person.get("api/v1/me")?;
        let has_role = list(&account, "roles").iter().any(|held| {
            text(held, "role") == person.role && text(held, "community") == stage.community
        });

        if !has_role {
            let invitation = json!({ "secret": invite(stage, person.role)? });
            person.post("api/v1/invitations/join", &invitation)?;
        }
    }
    Ok(())
}

/// Appoints tellers or canvassers for the poll, unless they are already appointed.
pub(crate) fn appoint<'s>(
    stage: &Stage,
    people: impl IntoIterator<Item = &'s Person>,
) -> Result<(), CommandError> {
    for person in people {
        let role = format!("staff/{}/roles/{}", person.fetch_account_id()?, person.role);
        stage.chair.request("PUT", &stage.in_poll(&role), "", None)?;
    }
    Ok(())
}
