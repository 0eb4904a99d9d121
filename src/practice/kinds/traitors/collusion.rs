//! Level 3: the reader plays the commander and an accomplice, one traitor more than OM(1) and SM(1) can
//! tolerate.

use super::rule::{self, Army};
use super::siege::{COMMANDER, Siege, lieutenants, name, names};
use crate::labs::Lab;
use crate::practice::dice::Dice;
use crate::practice::kinds::selection::{sample, selected, verdict};
use crate::practice::words::list;
use crate::practice::{Answer, Exercise, Form, Part, Verdict};
use crate::sim::NodeId;
use netsplit_text::{t, tn};
use std::rc::Rc;

/// A message's sender and receiver.
type Message = (NodeId, NodeId);

struct Conspiracy {
    army: Army,
    accomplice: NodeId,
    loyal: Vec<NodeId>,
    /// The loyal lieutenants that are meant to retreat while the others attack.
    targets: Vec<NodeId>,
}

pub fn exercise(lab: &'static Lab, dice: &mut Dice) -> Option<Exercise> {
    let oral = Conspiracy::new(dice.pick(&[5, 6, 6])?, false, dice)?;
    let signed = Conspiracy::new(5, true, dice)?;
    let setting = vec![
        t!("You control two traitors: the commander, C, and one lieutenant. In the first round, C sends \
         each lieutenant one order. In the second, the loyal lieutenants relay their orders to all the \
         others.")
        .to_owned(),
        t!("In OM(1), a lieutenant follows the majority and retreats on a tie. In SM(1), it retreats if it \
         has seen two different orders. No general can forge a signature, not even another traitor's.")
        .to_owned(),
    ];
    Some(Exercise { setting, figures: Vec::new(), parts: vec![oral.part(lab), signed.part(lab)] })
}

impl Conspiracy {
    fn new(generals: u32, is_signed: bool, dice: &mut Dice) -> Option<Self> {
        let mut loyal = lieutenants(generals);
        let accomplice = dice.pick(&loyal)?;
        loyal.retain(|lieutenant| *lieutenant != accomplice);
        let targets = sample(&loyal, dice.number(1..=generals - 3), dice);
        Some(Conspiracy {
            army: Army { generals, traitors: 2, is_signed, rounds: 2 },
            accomplice,
            loyal,
            targets,
        })
    }

    /// The traitors' messages that matter. With oral messages, what C tells its accomplice doesn't.
    fn messages(&self) -> Vec<Message> {
        let ordered = if self.army.is_signed { lieutenants(self.army.generals) } else { self.loyal.clone() };
        let orders = ordered.into_iter().map(|to| (COMMANDER, to));
        orders.chain(self.loyal.iter().map(|to| (self.accomplice, *to))).collect()
    }

    /// The textbook's decision of a loyal lieutenant if these messages say “retreat”.
    fn retreats(&self, lieutenant: NodeId, retreats: &[Message]) -> bool {
        let ordered = self.loyal.iter().filter(|to| retreats.contains(&(COMMANDER, **to))).count() as u32;
        let is_tipped = retreats.contains(&(self.accomplice, lieutenant));
        if self.army.is_signed {
            ordered > 0 || is_tipped && retreats.contains(&(COMMANDER, self.accomplice))
        } else {
            let values = self.army.generals - 1;
            !rule::is_majority(values - ordered - u32::from(is_tipped), self.army.generals)
        }
    }

    fn part(self, lab: &'static Lab) -> Part {
        let messages = self.messages();
        let form = Form::Many(
            messages.iter().map(|(from, to)| format!("{} → {}", name(*from), name(*to))).collect(),
        );
        let succeeds = |answer: &Answer| {
            let retreats = selected(&messages, answer);
            self.loyal.iter().all(|it| self.retreats(*it, &retreats) == self.targets.contains(it))
        };
        Part {
            question: self.question(),
            accepted: form.answers().filter(succeeds).collect(),
            form,
            focus: Vec::new(),
            points: 4,
            reasoning: if self.army.is_signed { self.signed_reasoning() } else { self.oral_reasoning() },
            judge: Rc::new(move |answer| self.judge(lab, &selected(&messages, answer))),
        }
    }

    fn question(&self) -> String {
        let (generals, accomplice) = (self.army.generals, name(self.accomplice));
        let premise = if self.army.is_signed {
            t!(
                "In SM(1) with {generals} generals, your lieutenant is {accomplice}. C's messages say \
                 “attack” unless you choose them, and {accomplice} sends only those that you choose.",
                generals,
                accomplice
            )
        } else {
            t!(
                "In OM(1) with {generals} generals, your lieutenant is {accomplice}. Your messages say \
                 “attack” unless you choose them.",
                generals,
                accomplice
            )
        };
        let task = tn!(
            self.targets.len() as u64,
            "Choose the messages that say “retreat”, so that {targets} is the only loyal lieutenant to \
             retreat.",
            "Choose the messages that say “retreat”, so that {targets} are the only loyal lieutenants to \
             retreat.",
            targets = list(names(&self.targets))
        );
        [premise, task].join(" ")
    }

    fn oral_reasoning(&self) -> Vec<String> {
        let (accomplice, values) = (name(self.accomplice), self.army.generals - 1);
        let (needed, targets) = (values / 2 + 1, list(names(&self.targets)));
        vec![
            tn!(
                (values - needed).into(),
                "A choice is right if C says “retreat” to exactly one loyal lieutenant, and {accomplice} \
                 says it to {targets} only.",
                "A choice is right if C says “retreat” to exactly {n} loyal lieutenants, and \
                 {accomplice} says it to {targets} only.",
                accomplice,
                targets
            ),
            t!(
                "The loyal lieutenants share their orders, so their values differ only in what \
                 {accomplice} says.",
                accomplice
            ),
            t!(
                "An attack takes {needed} of the {values} values, so C has to leave the count one short \
                 of that.",
                needed,
                values
            ),
            t!("Then each loyal lieutenant does what {accomplice} tells it.", accomplice),
        ]
    }

    fn signed_reasoning(&self) -> Vec<String> {
        let (accomplice, targets) = (name(self.accomplice), list(names(&self.targets)));
        vec![
            t!("A loyal lieutenant would relay a “retreat” from C to all the others, so none of them must \
             get one.")
            .to_owned(),
            t!("{accomplice} can't forge that order, so C signs it for {accomplice} alone.", accomplice),
            t!(
                "{accomplice} relays it to {targets} in the last round, when it's too late to pass it on.",
                accomplice,
                targets
            ),
        ]
    }

    fn judge(&self, lab: &Lab, retreats: &[Message]) -> Verdict {
        let told =
            |from: NodeId| retreats.iter().filter(|it| it.0 == from).map(|it| it.1).collect::<Vec<_>>();
        let (ordered, tipped) = (told(COMMANDER), told(self.accomplice));
        let is_forged = self.army.is_signed && !tipped.is_empty() && !ordered.contains(&self.accomplice);
        // With signatures, the accomplice's only way to lie is to withhold the order.
        let withheld = self.loyal.iter().copied().filter(|to| is_forged || !tipped.contains(to));
        let victims = if self.army.is_signed { withheld.collect() } else { tipped.clone() };
        let siege = Siege::play(lab, self.army, true, &[(COMMANDER, ordered), (self.accomplice, victims)]);
        let mistake = self.loyal.iter().find(|it| siege.attacks(**it) == self.targets.contains(it));
        let sentences = match mistake {
            Some(_) if is_forged => vec![t!(
                "{accomplice} can't relay “retreat”: C has only signed “attack” for it.",
                accomplice = name(self.accomplice)
            )],
            Some(lieutenant) if self.army.is_signed => vec![signed_decision(&siege, *lieutenant)],
            Some(lieutenant) => siege.decision(*lieutenant),
            None => vec![t!(
                "Only {accomplice} tells the loyal lieutenants different things in the last round, and \
                 that decides which of them retreat. IC1 is violated.",
                accomplice = name(self.accomplice)
            )],
        };
        verdict(mistake.is_none(), &sentences, |text| siege.link(text))
    }
}

fn signed_decision(siege: &Siege, lieutenant: NodeId) -> String {
    let (sender, lieutenant) = (siege.heard(lieutenant).find(|told| !told.1), name(lieutenant));
    match sender {
        Some((sender, _)) => {
            t!(
                "{lieutenant} gets a signed “retreat” from {sender}, so it retreats.",
                lieutenant,
                sender = name(sender)
            )
        }
        None => t!("{lieutenant} only ever sees the order “attack”, so it attacks.", lieutenant),
    }
}
