//! Challenges and side-by-side comparisons.

use super::scenes::{LAPTOP, PHONE, SCRIPTED, add_guest, titles};
use crate::crdt::param;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::delay;
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "lose-a-title",
        title: "Lose a title",
        caption: "The laptop is naming the note “Party”. Give it a different title on another device before \
            that change arrives, so that one of the two titles is lost.",
        settings: &SCRIPTED,
        seed: 1,
        script: || vec![(30 * MS, titles(LAPTOP, "Party"))],
        aim: Aim::Reach("title lost"),
        par: 1,
        solution: || vec![(35 * MS, titles(PHONE, "Picnic"))],
    },
    Challenge {
        id: "one-guest-twice",
        title: "Count one guest twice",
        caption: "Here, a device applies an increment every time it arrives. The laptop adds one guest. Make \
            another device count that guest twice.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], SCRIPTED[3], param::once.off()],
        seed: 1,
        script: || vec![(30 * MS, add_guest(LAPTOP))],
        aim: Aim::Violate("Every Guest Once"),
        par: 1,
        solution: || vec![(35 * MS, delay(LAPTOP, PHONE, 1, 600 * MS))],
    },
    Challenge {
        id: "overbook",
        title: "Overbook the party",
        caption: "There's only one seat, and each device checks its own replica before it adds a guest. The \
            laptop is adding one now. Get the guest count to 2.",
        settings: &[
            SCRIPTED[0],
            SCRIPTED[1],
            SCRIPTED[2],
            SCRIPTED[3],
            param::seats.is(1),
            param::escrow.off(),
        ],
        seed: 1,
        script: || vec![(30 * MS, add_guest(LAPTOP))],
        aim: Aim::Violate("No Overbooking"),
        par: 1,
        solution: || vec![(35 * MS, add_guest(PHONE))],
    },
];

/// The comparisons, in display order.
pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "mark-or-no-mark",
        title: "With and without tombstones",
        about: "The phone types “!” after a letter that the laptop deletes at the same moment. On the left, \
            the laptop can't tell where “!” belongs. On the right, a tombstone marks the place.",
        scene: "lost-place-bug",
        with: None,
        right: &[param::marked.on()],
    },
    Comparison {
        id: "number-or-parts",
        title: "One total, or a count per device",
        about: "The laptop and the phone each add a guest at the same time. On the left, they share one \
            total, and a guest is lost. On the right, each device has its own count, and the sum is 2.",
        scene: "one-number-bug",
        with: None,
        right: &[param::once.on()],
    },
    Comparison {
        id: "check-or-escrow",
        title: "With and without escrow",
        about: "The laptop and the phone both try to fill the last seat. On the left, both succeed, and the \
            party is overbooked. On the right, that seat belongs to the phone, so the laptop rejects its guest.",
        scene: "overbooked",
        with: None,
        right: &[param::escrow.on()],
    },
];
