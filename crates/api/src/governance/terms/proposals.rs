//! Committee changes that need a second approver.

use yepiao_assembly::term::proposal::{Change, Side};
use yepiao_assembly::term::{Term, notices};
use yepiao_flows::governance::terms::{self, OpenProposal};
use yepiao_server::Callers;
use yepiao_server::prelude::*;
use yepiao_store::accounts::account;
use yepiao_store::accounts::membership::Role;

/// Path parameters of a proposal.
#[path_params]
struct ProposalPath {
    /// The proposal's id.
    proposal: String,
}

/// The changes to the current committee that are awaiting approval.
#[response]
struct TermProposals {
    /// Oldest first.
    proposals: Vec<TermProposal>,
}

/// A committee change that is awaiting approval.
#[response]
struct TermProposal {
    id: String,
    /// A description of the change in Chinese, with one paragraph per line.
    text: String,
    /// The name and login of the account that would get a seat.
    account: Option<String>,
    /// Whether it is a new committee that would replace the current one.
    replaces_term: bool,
    /// The name of the person who entered it.
    proposed_by: String,
    #[schema(format = Date)]
    proposed_on: String,
    /// The role that must approve the change. `chair` means the operator or a chair who is not a
    /// caretaker. `supervisor` means a supervisor, or the operator if there is no supervisor other
    /// than the author.
    waits_for: Role,
    /// The last day on which the proposal can be confirmed. Missing if the change has already taken
    /// effect because the community had no supervisor. In that case, confirming it clears the
    /// term's `unconfirmed` flag.
    #[schema(format = Date)]
    until: Option<String>,
    /// Whether the caller can confirm it.
    may_confirm: bool,
    /// Whether the caller can reject the proposal, or withdraw it as its author.
    may_reject: bool,
}

impl TermProposal {
    fn load(ctx: &mut Context<'_>, term: &Term, open: OpenProposal) -> Result<Self, Error> {
        let OpenProposal { proposal, may_confirm, may_reject } = open;
        let linked_account = match &proposal.change {
            Change::Details(details) => details
                .account
                .as_deref()
                .map(|id| account::by_id(ctx.conn, &AccountId::new(id)))
                .transpose()?
                .flatten(),
            _ => None,
        };

        Ok(Self {
            text: notices::describe_proposal(term, &proposal.change),
            account: linked_account.map(|row| format!("{} ({})", row.name, row.login)),
            replaces_term: matches!(proposal.change, Change::NewTerm(_)),
            proposed_by: account::by_id(ctx.conn, &AccountId::new(&proposal.by))?
                .map_or_default(|row| row.name),
            proposed_on: proposal.on.to_string(),
            waits_for: if proposal.waits_for == Side::Committee {
                Role::Chair
            } else {
                Role::Supervisor
            },
            until: proposal.last_day().map(|day| day.to_string()),
            may_confirm,
            may_reject,
            id: proposal.id,
        })
    }
}

pub(super) fn routes(router: &mut Router) {
    add_routes!(router, "terms", {
        list_term_proposals: Access::community(Permission::See).described_as(Callers::with_or_operator(Permission::SeeTerm)).read_only(),
        confirm_term_proposal: Access::community(Permission::See).described_as(Callers::with_or_operator(Permission::KeepTerm)),
        reject_term_proposal: Access::community(Permission::See).described_as(Callers::with_or_operator(Permission::KeepTerm)),
    });
}

/// List the committee changes that are awaiting approval.
///
/// A request to change a term returns 202 if the change needs approval.
#[route(GET, "/api/v1/communities/{community}/term-proposals")]
#[responds(200, "The open proposals", TermProposals)]
fn list_term_proposals(call: StaffCall) -> PendingAnswer {
    call.query(move |ctx, access| {
        let mut proposals = Vec::new();
        if let Some(stored_term) = terms::find_term_for_proposals(ctx, access)? {
            for open in terms::list_open_proposals(ctx, access, &stored_term)? {
                proposals.push(TermProposal::load(ctx, &stored_term.term, open)?);
            }
        }
        reply::json(200, &TermProposals { proposals })
    })
}

/// Confirm a committee change.
///
/// It takes effect and is posted on the community's board. Nobody can confirm their own proposal.
#[route(POST, "/api/v1/communities/{community}/term-proposals/{proposal}/confirm")]
#[responds(204, "Confirmed")]
fn confirm_term_proposal(call: StaffCall, path: PathParams<ProposalPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        terms::confirm_proposal(ctx, access, &path.proposal)?;
        Ok(reply::no_content())
    })
}

/// Reject a committee change, or withdraw your own.
#[route(POST, "/api/v1/communities/{community}/term-proposals/{proposal}/reject")]
#[responds(204, "Rejected")]
fn reject_term_proposal(call: StaffCall, path: PathParams<ProposalPath>) -> PendingAnswer {
    call.write(NO_BODY, move |ctx, access| {
        terms::reject_proposal(ctx, access, &path.proposal)?;
        Ok(reply::no_content())
    })
}
