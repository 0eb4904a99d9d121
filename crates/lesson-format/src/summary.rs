//! The summary at the end of a lesson. Its sections are parsed as steps, but may contain only prose.

use crate::{Action, Block, Inline, Problem, ProblemKind, Section, Step};

/// Builds the summary from the steps that were parsed for it, starting at its heading.
pub fn from_steps(steps: Vec<Step>, problems: &mut Vec<Problem>) -> Option<[Section; 3]> {
    let place = steps.first()?.place;
    let sections: Vec<Section> = steps.into_iter().map(|step| section(step, problems)).collect();
    let summary = sections.try_into().ok();
    if summary.is_none() {
        problems.push(Problem { place, wrong: ProblemKind::SummaryParts });
    }
    summary
}

fn section(step: Step, problems: &mut Vec<Problem>) -> Section {
    let mut section = Section { heading: step.heading.unwrap_or_default(), blocks: Vec::new() };
    if step.moves.is_empty() {
        problems
            .push(Problem { place: step.place, wrong: ProblemKind::EmptySection(section.heading.clone()) });
    }
    for one in step.moves {
        match prose(one.what) {
            Ok(block) => section.blocks.push(block),
            Err(wrong) => problems.push(Problem { place: one.place, wrong }),
        }
    }
    section
}

fn prose(what: Action) -> Result<Block, ProblemKind> {
    let Action::Say(block @ (Block::Paragraph(_) | Block::List(_))) = what else {
        return Err(ProblemKind::InSummary);
    };
    if block.lines().iter().flatten().any(|piece| matches!(piece, Inline::Role(_))) {
        return Err(ProblemKind::RoleInSummary);
    }
    Ok(block)
}
