//! Level 2: the precedence graph of four transactions, its cycle if it has one, and a serial order.

use super::precedence::{
    Arrow, arrow_name, backwards, cycle_name, graph, on_cycles, shared_reads, why, why_not,
};
use super::{Observed, figure, random_schedule, setting};
use crate::practice::dice::Dice;
use crate::practice::figure::Graph;
use crate::practice::kinds::schedule::{Setup, Step, Tx, choosing, first_mistake, names, reordered, search};
use crate::practice::words::list;
use crate::practice::{Answer, Exercise, Figure, Form, Part};
use netsplit_text::t;
use std::rc::Rc;

const TRANSACTIONS: [Tx; 4] = [Tx(1), Tx(2), Tx(3), Tx(4)];

pub fn exercise(setup: Setup, dice: &mut Dice) -> Option<Exercise> {
    let cycle_lengths = dice.pick(&[0..=0, 0..=0, 0..=0, 2..=2, 3..=4, 3..=4, 3..=4])?;
    let steps = search(dice, |dice| {
        let steps = random_schedule(&[2, 2, 3, 3], dice)?;
        let arrows = graph(&steps);
        let cycle = on_cycles(&arrows);
        (cycle_lengths.contains(&cycle.len()) && is_instructive(&steps, &arrows, &cycle)).then_some(steps)
    })?;
    let observed = Rc::new(Observed::new(setup, &steps));
    Some(Exercise {
        setting: vec![setting()],
        figures: vec![
            figure(&steps),
            Figure::Graph(Graph { nodes: names(TRANSACTIONS), arrows: Vec::new() }),
        ],
        parts: vec![
            draw(&steps, observed.clone()),
            find_cycle(&steps, observed.clone()),
            find_order(&steps, observed),
        ],
    })
}

/// Whether the graph has at most one cycle, two reads suggest an arrow that it doesn't have, and the order in which the
/// transactions begin is no answer.
fn is_instructive(steps: &[Step], arrows: &[Arrow], cycle: &[Arrow]) -> bool {
    let unavoidable = usize::from(!cycle.is_empty());
    (4..=5).contains(&arrows.len())
        && TRANSACTIONS.iter().all(|tx| arrows.iter().any(|(from, to)| from == tx || to == tx))
        && on_cycles(cycle.get(1..).unwrap_or_default()).is_empty()
        && cycle.is_sorted_by(|a, b| a.0 < b.0)
        && shared_reads(steps).any(|(a, b)| !arrows.contains(&(a.tx, b.tx)))
        && backwards(arrows, &TRANSACTIONS).len() > unavoidable
}

fn draw(steps: &[Step], observed: Rc<Observed>) -> Part {
    let ends = |(from, to): (usize, usize)| (TRANSACTIONS[from], TRANSACTIONS[to]);
    let possible: Vec<Arrow> = Form::arrows(TRANSACTIONS.len()).into_iter().map(ends).collect();
    let arrows = graph(steps);
    Part {
        question: t!("Draw the precedence graph.").to_owned(),
        form: Form::Arrows(names(TRANSACTIONS)),
        focus: Vec::new(),
        points: 3,
        accepted: vec![choosing(possible.iter().map(|arrow| arrows.contains(arrow)))],
        reasoning: arrows.iter().map(|arrow| why(steps, *arrow)).collect(),
        judge: Rc::new(move |answer: &Answer| {
            let Observed { played, arrows, .. } = &*observed;
            let mistake =
                first_mistake(answer, possible.iter().map(|it| arrows.contains(it))).map(|at| possible[at]);
            let explanation = match mistake {
                None => t!("Every conflict has its arrow, and every arrow comes from a conflict.").to_owned(),
                Some(it) if arrows.contains(&it) => {
                    format!(
                        "{} {}",
                        t!("The arrow {arrow} is missing.", arrow = arrow_name(it)),
                        why(&played.steps, it)
                    )
                }
                Some(it) => {
                    format!(
                        "{} {}",
                        t!("The graph has no arrow {arrow}.", arrow = arrow_name(it)),
                        why_not(&played.steps, it)
                    )
                }
            };
            played.verdict(mistake.is_none(), explanation, None)
        }),
    }
}

fn find_cycle(steps: &[Step], observed: Rc<Observed>) -> Part {
    let members = |cycle: &[Arrow]| TRANSACTIONS.map(|tx| cycle.iter().any(|(from, _)| *from == tx));
    let cycle = on_cycles(&graph(steps));
    Part {
        question: t!(
            "Is the schedule conflict-serializable? If so, choose no transaction. If not, choose those that lie on a cycle."
        )
        .to_owned(),
        form: Form::Many(names(TRANSACTIONS)),
        focus: Vec::new(),
        points: 1,
        accepted: vec![choosing(members(&cycle))],
        reasoning: vec![conclusion(&cycle)],
        judge: Rc::new(move |answer: &Answer| {
            let (cycle, mistake) = (&observed.cycle, first_mistake(answer, members(&observed.cycle)));
            let explanation = match mistake.map(|at| TRANSACTIONS[at]) {
                None => conclusion(cycle),
                Some(tx) => match cycle.iter().find(|(from, _)| *from == tx) {
                    Some(it) => t!("{tx} lies on a cycle: follow the arrow {arrow}, and a path leads back to {tx}.", tx, arrow = arrow_name(*it)),
                    None => t!("{tx} isn't on a cycle: no path that follows the arrows leads from {tx} back to {tx}.", tx),
                },
            };
            observed.played.verdict(mistake.is_none(), explanation, None)
        }),
    }
}

fn conclusion(cycle: &[Arrow]) -> String {
    if cycle.is_empty() {
        return t!("The graph has no cycle, so the schedule is conflict-serializable.").to_owned();
    }
    t!(
        "The graph has the cycle {cycle}, so the schedule isn't conflict-serializable.",
        cycle = cycle_name(cycle)
    )
}

fn find_order(steps: &[Step], observed: Rc<Observed>) -> Part {
    let (form, arrows) = (Form::Order(names(TRANSACTIONS)), graph(steps));
    let against = |order: &Answer| backwards(&arrows, &reordered(&TRANSACTIONS, order));
    let fewest = form.answers().map(|order| against(&order).len()).min();
    let accepted: Vec<Answer> = form.answers().filter(|order| Some(against(order).len()) == fewest).collect();
    let criterion = if fewest == Some(0) {
        t!("An order is right if every arrow points forwards in it.")
    } else {
        t!("An order is right if only one arrow points backwards in it, which the cycle makes unavoidable.")
    };
    let all = t!("The arrows are {arrows}.", arrows = list(arrows.iter().copied().map(arrow_name)));
    Part {
        question: t!(
            "Give a conflict-equivalent serial order. If there is none, give an order in which as few arrows as \
             possible point backwards."
        )
        .to_owned(),
        form,
        focus: Vec::new(),
        points: 2,
        accepted,
        reasoning: vec![criterion.to_owned(), all],
        judge: Rc::new(move |answer: &Answer| {
            let Observed { played, arrows, cycle } = &*observed;
            let against = backwards(arrows, &reordered(&TRANSACTIONS, answer));
            let arrows = list(against.iter().copied().map(arrow_name));
            let (is_right, explanation) = match against[..] {
                [] => (true, t!("Every arrow points forwards, so this order is conflict-equivalent to the schedule.").to_owned()),
                [arrow, ..] if cycle.is_empty() => (false, why(&played.steps, arrow)),
                [_] => (true, t!("Only {arrows} points backwards. Because of the cycle, no order does better.", arrows)),
                _ => (false, t!("In this order, {arrows} point backwards. Another order has fewer such arrows.", arrows)),
            };
            played.verdict(is_right, explanation, None)
        }),
    }
}
