//! Loads the elected members' personal details for the official filing.

use yepiao_assembly::nomination::Sex;
use yepiao_assembly::term::{Office, Standing};

use crate::accounts::committee;
use crate::voting::convening::nominations;
use crate::voting::convening::prelude::*;

/// An elected person's details. Unknown values are `None`.
#[derive(Default)]
pub struct ElectedPerson {
    /// Known once the committee has chosen its chair.
    pub office: Option<Office>,
    pub unit: Option<UnitAddress>,
    pub sex: Option<Sex>,
    pub phone: Option<Zeroizing<String>>,
}

/// Loads the candidates at these positions of the published list. The caller must check the
/// permission and log the access.
pub fn load_elected_people(
    ctx: &mut Context<'_>,
    poll: &Poll,
    positions: &[usize],
) -> Result<Vec<ElectedPerson>> {
    let mut terms = committee::list_terms(ctx, &poll.row.community_id, i64::MAX, 2)?;
    terms.retain(|stored_term| {
        stored_term.term.members.iter().any(|member| member.office == Office::Director)
    });

    let mut people = Vec::new();
    for &position in positions {
        let member =
            terms.iter().flat_map(|stored_term| &stored_term.term.members).find(|member| {
                member.candidacy.as_ref().is_some_and(|candidacy| {
                    candidacy.poll == poll.row.id.as_str() && candidacy.position == position
                })
            });
        let office = member
            .filter(|member| member.standing() == Standing::Sitting)
            .map(|member| member.office);

        let mut person = ElectedPerson { office, ..ElectedPerson::default() };
        if let Some(content) = nominations::find_published_content(ctx, poll, position)? {
            let form = content.nomination.form();
            person.unit = Some(form.unit.clone());
            person.sex = Some(form.sex);
            person.phone.clone_from(&content.phone);
        }
        people.push(person);
    }

    Ok(people)
}
