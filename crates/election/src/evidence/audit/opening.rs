//! Checks a consultation's opening against its wording, and derives the labels and scope for other
//! checks.

use std::collections::HashSet;

use crate::evidence::list::{Opening, Purpose, QuestionShape, QuestionWording, Wording};
use crate::evidence::question::Question;
use crate::package::ask::FAVOUR_AGAINST_ABSTAIN;
use crate::roll::UnitAddress;

const TITLE_TAKEN_DOWN: &str = "（标题已撤下）";

pub(super) fn is_possible_opening(opening: &Opening, wording: Option<&Wording>) -> bool {
    let questions = opening.questions.as_slice();
    let fits_purpose = match opening.purpose {
        Purpose::SignedVote => {
            matches!(questions, [QuestionShape { options: 3, allows_several: false }])
        }
        Purpose::Opinion => {
            !questions.is_empty() && questions.iter().all(|question| question.options >= 2)
        }
        Purpose::Comments => questions.is_empty(),
        Purpose::Petition => questions.is_empty() && opening.scope.is_empty(),
    };

    fits_purpose
        && opening.subject.is_some() == (opening.purpose == Purpose::SignedVote)
        && opening.opens_at < opening.closes_at
        && wording.is_none_or(|wording| fits_wording(opening, wording))
}

fn fits_wording(opening: &Opening, wording: &Wording) -> bool {
    let option_counts = wording.questions.iter().map(|question| question.options.len());
    // The verdict treats the first option as approval, so the labels must be in the standard order.
    let is_motion = |question: &QuestionWording| {
        question.text == wording.title && question.options == FAVOUR_AGAINST_ABSTAIN
    };

    option_counts.eq(opening.questions.iter().map(|shape| shape.options))
        && (opening.purpose != Purpose::SignedVote || wording.questions.iter().all(is_motion))
}

/// The title and questions quoted in a consultation's table and posted result.
pub(super) struct Labels {
    pub(super) title: String,
    pub(super) questions: Vec<Question>,
}

impl Labels {
    pub(super) fn published(opening: &Opening, wording: &Wording) -> Self {
        let questions =
            wording.questions.iter().zip(&opening.questions).map(|(words, shape)| Question {
                text: words.text.clone(),
                options: words.options.clone(),
                allows_several: shape.allows_several,
            });
        Self { title: wording.title.clone(), questions: questions.collect() }
    }

    /// The labels used if the consultation ended while its title was taken down. Validate the
    /// option counts first, because a forged opening could make them arbitrarily large.
    pub(super) fn placeholders(opening: &Opening) -> Self {
        let questions = opening.questions.iter().zip(1_usize..).map(|(shape, number)| {
            let allows_several = shape.allows_several;
            if opening.purpose == Purpose::SignedVote {
                let options = FAVOUR_AGAINST_ABSTAIN.map(str::to_owned).into();
                Question { text: TITLE_TAKEN_DOWN.to_owned(), options, allows_several }
            } else {
                let options = (1..=shape.options).map(|option| format!("选项 {option}")).collect();
                Question { text: format!("问题 {number}"), options, allows_several }
            }
        });
        Self { title: TITLE_TAKEN_DOWN.to_owned(), questions: questions.collect() }
    }
}

/// The consultation's scope, indexed so that each flat can be checked in constant time.
pub(super) struct Scope<'o>(HashSet<(&'o str, Option<&'o str>)>);

impl<'o> Scope<'o> {
    pub(super) fn new(opening: &'o Opening) -> Self {
        let parts = opening.scope.iter();
        Self(parts.map(|part| (part.building.as_str(), part.stair.as_deref())).collect())
    }

    pub(super) fn covers(&self, unit: &UnitAddress) -> bool {
        let building = unit.building.as_str();
        self.0.is_empty()
            || self.0.contains(&(building, None))
            || self.0.contains(&(building, Some(unit.stair.as_str())))
    }
}
