use crate::atomic_commit::{Body, Decision, Message, State};
use netsplit_sim::{InspectorField, Label, MessageRole, MessageStyle, Tone, Value};
use netsplit_text::{msg, tr};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self.body {
            Body::VoteReq(_) => (Label::untranslated("VOTE-REQ"), MessageRole::Request, Tone::Lead),
            Body::Vote(true) | Body::Prepared(_) => {
                (Label::untranslated("YES"), MessageRole::Reply, Tone::Good)
            }
            Body::Vote(false) => (Label::untranslated("NO"), MessageRole::Rejection, Tone::Bad),
            Body::PreCommit => (Label::untranslated("PRE-COMMIT"), MessageRole::Request, Tone::Lead),
            Body::Ack => (Label::untranslated("ACK"), MessageRole::Reply, Tone::Good),
            Body::Decision(Decision::Commit) => {
                (Label::untranslated("COMMIT"), MessageRole::Request, Tone::Good)
            }
            Body::Decision(Decision::Abort) => {
                (Label::untranslated("ABORT"), MessageRole::Request, Tone::Bad)
            }
            Body::DecisionReq => (Label::untranslated("DECISION-REQ"), MessageRole::Request, Tone::Candidate),
            Body::UrElected => (Label::untranslated("UR-ELECTED"), MessageRole::Request, Tone::Candidate),
            Body::StateReq => (Label::untranslated("STATE-REQ"), MessageRole::Request, Tone::Candidate),
            Body::State(_) => (Label::untranslated("STATE"), MessageRole::Reply, Tone::Follow),
            Body::PreAbort => (Label::untranslated("PRE-ABORT"), MessageRole::Request, Tone::Bad),
            Body::TakeOver(_) => (Label::untranslated("TAKE-OVER"), MessageRole::Request, Tone::Candidate),
            Body::Phase1a(_) => (Label::untranslated("PHASE-1A"), MessageRole::Request, Tone::Candidate),
            Body::Phase1b(_) => (Label::untranslated("PHASE-1B"), MessageRole::Reply, Tone::Follow),
            Body::Phase2a(_) => (Label::untranslated("PHASE-2A"), MessageRole::Request, Tone::Lead),
            Body::Phase2b(_) => (Label::untranslated("PHASE-2B"), MessageRole::Reply, Tone::Good),
        };
        MessageStyle { kind, form, tone, routine: false }
    }

    fn label(&self) -> String {
        match self.body {
            Body::State(state) => format!("{} · {}", tr(word(state)), self.tx),
            _ => format!("{} {}", self.style().kind.text(), self.tx),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let field = |name, value| InspectorField { name, value, disk: false };
        let mut fields = vec![field(msg!("transaction"), self.tx.into())];
        match self.body {
            Body::VoteReq(transfer) => {
                fields.push(field(msg!("from"), transfer.from.into()));
                fields.push(field(msg!("to"), transfer.to.into()));
                fields.push(field(msg!("amount"), Value::Text(format!("€{}", transfer.amount))));
            }
            Body::State(state) => fields.push(field(msg!("state"), tr(word(state)).into())),
            Body::Phase1a(ballot) | Body::Phase2b(ballot) => {
                fields.push(field(msg!("ballot"), ballot.into()));
            }
            Body::Phase1b(acceptor) => {
                fields.push(field(msg!("promised ballot"), acceptor.promised.into()));
                fields.push(field(msg!("accepted ballot"), acceptor.accepted.ballot.into()));
                fields.push(field(msg!("Yes votes"), acceptor.accepted.yes.into()));
            }
            Body::Phase2a(proposal) => {
                fields.push(field(msg!("ballot"), proposal.ballot.into()));
                fields.push(field(msg!("Yes votes"), proposal.yes.into()));
            }
            _ => {}
        }
        fields
    }
}

pub fn word(state: State) -> &'static str {
    match state {
        State::Aborted => msg!("aborted"),
        State::Uncertain => msg!("uncertain"),
        State::Committable => msg!("committable"),
        State::Committed => msg!("committed"),
        State::Recovering => msg!("recovering"),
        State::Abortable => msg!("abortable"),
    }
}
