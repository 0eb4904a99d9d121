//! One-click scenarios.

use crate::crdt::param;
use crate::crdt::parameters::ReplicationMethod;
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{cut, delay, duplicate, heal, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const LAPTOP: NodeId = NodeId(0);
pub(super) const PHONE: NodeId = NodeId(1);
pub(super) const TABLET: NodeId = NodeId(2);

/// Devices make only scripted edits, every message takes 20 ms, and anti-entropy is rare.
pub(super) const SCRIPTED: [Setting; 4] =
    [param::rate.per_second(0), param::delay_min.ms(20), param::delay_max.ms(20), param::catch_up.ms(500)];

fn types(device: NodeId, at: u32, text: &str) -> Input {
    run_command(device, "insert", &[("at", &at.to_string()), ("text", text)])
}

fn deletes(device: NodeId, at: u32, letters: u32) -> Input {
    run_command(device, "delete", &[("at", &at.to_string()), ("letters", &letters.to_string())])
}

pub(super) fn add_guest(device: NodeId) -> Input {
    run_command(device, "guests", &[("guests", "1")])
}

pub(super) fn titles(device: NodeId, title: &str) -> Input {
    run_command(device, "title", &[("title", title)])
}

pub(super) fn list(device: NodeId, command: &str, thing: &str) -> Input {
    run_command(device, command, &[("thing", thing)])
}

/// Cuts and pastes the line `eggs` to move it above the line `milk`.
fn moves_up(device: NodeId, at: Micros) -> [(Micros, Input); 2] {
    [(at, deletes(device, 5, 5)), (at + 2 * MS, types(device, 0, "eggs\n"))]
}

/// Two devices concurrently type in front of `cake`.
fn same_place() -> Vec<(Micros, Input)> {
    vec![
        (10 * MS, types(LAPTOP, 0, "cake")),
        (60 * MS, types(LAPTOP, 0, "big ")),
        (65 * MS, types(PHONE, 0, "red ")),
    ]
}

/// The laptop deletes the last letter of `cakes` while the phone types after it.
fn after_a_deleted_letter() -> Vec<(Micros, Input)> {
    vec![
        (10 * MS, types(LAPTOP, 0, "cakes, tea")),
        (60 * MS, deletes(LAPTOP, 4, 1)),
        (65 * MS, types(PHONE, 5, "!")),
    ]
}

/// One device removes an item while another adds it again.
fn off_and_on() -> Vec<(Micros, Input)> {
    vec![
        (10 * MS, list(LAPTOP, "add", "juice")),
        (60 * MS, list(PHONE, "remove", "juice")),
        (65 * MS, list(TABLET, "add", "juice")),
    ]
}

/// Two devices each add a guest concurrently.
fn two_guests() -> Vec<(Micros, Input)> {
    vec![(30 * MS, add_guest(LAPTOP)), (35 * MS, add_guest(PHONE))]
}

/// Two of the three seats are taken. The laptop and the phone each try to fill the third during a partition.
fn last_seat() -> Vec<(Micros, Input)> {
    vec![
        (5 * MS, add_guest(LAPTOP)),
        (5 * MS, add_guest(TABLET)),
        (40 * MS, cut(&[&[PHONE], &[LAPTOP, TABLET]])),
        (60 * MS, add_guest(LAPTOP)),
        (65 * MS, add_guest(PHONE)),
        (120 * MS, heal()),
    ]
}

/// The scenarios, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "same-place",
        title: "Typing in the same place",
        about: "At the same time, the laptop types “big” in front of “cake” and the phone types “red”. The \
            text, a Replicated Growable Array (RGA), becomes “red big cake” everywhere.",
        settings: &SCRIPTED,
        seed: 1,
        script: same_place,
        until: 250 * MS,
        point: Aim::Reach("merged"),
        opens: 40 * MS,
    },
    Scene {
        id: "two-edits",
        title: "Two edits, one text",
        about: "The laptop and the phone are disconnected, and each adds to the same note. Once they're connected \
            again, each merges in the other's edit, and both show the same text.",
        // The lab opens on this scene, so devices keep making random edits afterwards. At this rate, the
        // first random edit comes no earlier than 333 ms.
        settings: &[
            param::rate.per_100_seconds(150),
            SCRIPTED[1],
            SCRIPTED[2],
            param::catch_up.ms(100),
            param::devices.is(2),
        ],
        seed: 1,
        script: || {
            vec![
                (10 * MS, types(LAPTOP, 0, "Please bring cake ")),
                (90 * MS, cut(&[&[PHONE], &[LAPTOP]])),
                (95 * MS, types(LAPTOP, 13, "lemon ")),
                (95 * MS, types(PHONE, 18, "plus tea")),
                (125 * MS, heal()),
                // The two edits then travel one after the other, instead of hiding each other.
                (155 * MS, delay(PHONE, LAPTOP, 3, 22 * MS)),
            ]
        },
        until: 230 * MS,
        point: Aim::Reach("merged"),
        opens: 90 * MS,
    },
    Scene {
        id: "no-connection",
        title: "Editing offline",
        about: "A network partition cuts off the phone, but both it and the laptop go on editing. When the \
            partition heals, they merge their changes, and all replicas converge on “big cake, tea” and 2 \
            guests.",
        // At this rate, the first random edit comes no earlier than 333 ms.
        settings: &[param::rate.per_100_seconds(150), SCRIPTED[1], SCRIPTED[2], param::catch_up.ms(100)],
        seed: 1,
        script: || {
            vec![
                (10 * MS, types(LAPTOP, 0, "cake")),
                (60 * MS, cut(&[&[PHONE], &[LAPTOP, TABLET]])),
                (70 * MS, types(PHONE, 4, ", tea")),
                (75 * MS, types(LAPTOP, 0, "big ")),
                (80 * MS, add_guest(PHONE)),
                (85 * MS, add_guest(LAPTOP)),
                (140 * MS, heal()),
            ]
        },
        until: 330 * MS,
        point: Aim::Reach("merged"),
        opens: 60 * MS,
    },
    Scene {
        id: "moved-twice",
        title: "Two people move the same line",
        about: "The laptop and the phone both move “eggs” to the top. In this text CRDT, a move is a \
            deletion and an insertion. The old line can only be deleted once, but a new one is inserted \
            twice, so “eggs” appears twice.",
        settings: &SCRIPTED,
        seed: 1,
        script: || {
            let mut script = vec![(10 * MS, types(LAPTOP, 0, "milk\neggs\n"))];
            script.extend(moves_up(LAPTOP, 60 * MS));
            script.extend(moves_up(PHONE, 65 * MS));
            script
        },
        until: 250 * MS,
        point: Aim::Reach("deleted twice"),
        opens: 40 * MS,
    },
    Scene {
        id: "lines-mixed",
        title: "Interleaved lines",
        about: "The phone is offline. It adds “cups” and then “forks” at the top of a list, while the \
            laptop adds “milk” and then “eggs”. The replicas converge, but the two lists are interleaved: \
            forks, eggs, cups, milk.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], param::catch_up.ms(100)],
        seed: 1,
        script: || {
            vec![
                (10 * MS, cut(&[&[PHONE], &[LAPTOP, TABLET]])),
                (30 * MS, types(LAPTOP, 0, "milk\n")),
                (35 * MS, types(PHONE, 0, "cups\n")),
                (40 * MS, types(LAPTOP, 0, "eggs\n")),
                (45 * MS, types(PHONE, 0, "forks\n")),
                (80 * MS, heal()),
            ]
        },
        until: 400 * MS,
        point: Aim::Reach("merged"),
        opens: 0,
    },
    Scene {
        id: "left-over",
        title: "A letter left over",
        about: "The laptop corrects “chery” to “cherry” while the phone deletes the word. The phone hasn't \
            seen the new “r”, so that letter survives: “rcake”.",
        settings: &SCRIPTED,
        seed: 1,
        script: || {
            vec![
                (10 * MS, types(LAPTOP, 0, "chery cake")),
                (60 * MS, types(LAPTOP, 4, "r")),
                (65 * MS, deletes(PHONE, 0, 6)),
            ]
        },
        until: 250 * MS,
        point: Aim::Reach("left over"),
        opens: 40 * MS,
    },
    Scene {
        id: "own-undo",
        title: "Undo only your own changes",
        about: "The laptop undoes its last change after the phone has typed “cheese”. Only the laptop's own \
            “cake” is removed, although “cheese” is newer.",
        settings: &SCRIPTED,
        seed: 1,
        script: || {
            vec![
                (10 * MS, types(LAPTOP, 0, "cake")),
                (50 * MS, types(PHONE, 0, "cheese")),
                (90 * MS, run_command(LAPTOP, "undo", &[])),
            ]
        },
        until: 250 * MS,
        point: Aim::Reach("undone"),
        opens: 30 * MS,
    },
    Scene {
        id: "on-and-off",
        title: "Removed and added concurrently",
        about: "The phone removes juice from the list while the tablet adds it again. The list is an \
            observed-remove set (OR-set), so the addition wins.",
        settings: &SCRIPTED,
        seed: 1,
        script: off_and_on,
        until: 250 * MS,
        point: Aim::Reach("stays on the list"),
        opens: 40 * MS,
    },
    Scene {
        id: "two-titles",
        title: "Two titles, one winner",
        about: "The laptop names the note “Party” while the phone names it “Picnic”. The title is a \
            last-writer-wins (LWW) register, so “Party” is lost.",
        settings: &SCRIPTED,
        seed: 1,
        script: || vec![(30 * MS, titles(LAPTOP, "Party")), (35 * MS, titles(PHONE, "Picnic"))],
        until: 250 * MS,
        point: Aim::Reach("title lost"),
        opens: 0,
    },
    Scene {
        id: "reply-first",
        title: "The reply arrives first",
        about: "The phone answers the laptop's “cake” with “?”, which reaches the tablet first. With causal \
            delivery, “?” has to wait for “cake”.",
        settings: &SCRIPTED,
        seed: 1,
        script: || {
            vec![
                (10 * MS, types(LAPTOP, 0, "cake")),
                (15 * MS, delay(LAPTOP, TABLET, 1, 100 * MS)),
                (50 * MS, types(PHONE, 4, "?")),
            ]
        },
        until: 300 * MS,
        point: Aim::Reach("held back"),
        opens: 0,
    },
    Scene {
        id: "sent-twice",
        title: "A message arrives twice",
        about: "The network duplicates the message “guests +1”. The phone has already applied this \
            operation, so it ignores the copy. This makes delivery idempotent.",
        settings: &SCRIPTED,
        seed: 1,
        script: || vec![(30 * MS, add_guest(LAPTOP)), (35 * MS, duplicate(LAPTOP, PHONE, 1))],
        until: 200 * MS,
        point: Aim::Reach("ignored"),
        opens: 0,
    },
    Scene {
        id: "whole-copies",
        title: "State-based replication",
        about: "Here, devices send their whole state. The guest counter (a PN-counter) has an entry for each \
            device. Merging keeps the larger value of each entry, which gives a total of 2 guests.",
        settings: &[
            SCRIPTED[0],
            SCRIPTED[1],
            SCRIPTED[2],
            SCRIPTED[3],
            param::sends.is(ReplicationMethod::State),
        ],
        seed: 1,
        script: two_guests,
        until: 300 * MS,
        point: Aim::Reach("merged"),
        opens: 0,
    },
    Scene {
        id: "overbooked",
        title: "The last seat, given away twice",
        about: "Two of three seats are taken. During a partition, the laptop and the phone each see a free seat \
            and add a guest. The replicas converge, but on 4 guests: merging doesn't preserve the invariant.",
        settings: &[
            SCRIPTED[0],
            SCRIPTED[1],
            SCRIPTED[2],
            param::catch_up.ms(100),
            param::seats.is(3),
            param::escrow.off(),
        ],
        seed: 1,
        script: last_seat,
        until: 300 * MS,
        point: Aim::Violate("No Overbooking"),
        opens: 30 * MS,
    },
    Scene {
        id: "escrow",
        title: "Escrow: a share for each device",
        about: "Each device owns one of the three seats. The laptop has used its seat, so it rejects a second \
            guest, although a seat is still free. The phone can fill that seat even while it's offline.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], param::catch_up.ms(100), param::seats.is(3)],
        seed: 1,
        script: last_seat,
        until: 300 * MS,
        point: Aim::Reach("guest rejected"),
        opens: 0,
    },
    Scene {
        id: "lost-place-bug",
        title: "Bug: no tombstones",
        about: "The phone types “!” after the “s” that the laptop deletes from “cakes”. The laptop has kept \
            no tombstone, so “!” lands at the end of the laptop's text, and the replicas diverge.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], SCRIPTED[3], param::marked.off()],
        seed: 1,
        script: after_a_deleted_letter,
        until: 250 * MS,
        point: Aim::Violate("Strong Convergence"),
        opens: 40 * MS,
    },
    Scene {
        id: "red-or-big-bug",
        title: "Bug: ordered by arrival",
        about: "The laptop and the phone type in the same place, and each device inserts the other's word \
            before its own. The laptop ends up with “red big cake”, the phone with “big red cake”.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], SCRIPTED[3], param::by_stamp.off()],
        seed: 1,
        script: same_place,
        until: 250 * MS,
        point: Aim::Violate("Strong Convergence"),
        opens: 40 * MS,
    },
    Scene {
        id: "off-for-some-bug",
        title: "Bug: a set without tags",
        about: "The phone removes juice while the tablet adds it again. Here, a removal also cancels \
            additions that it hasn't seen, so the tablet loses the juice, while the other two devices keep \
            it.",
        settings: &[SCRIPTED[0], SCRIPTED[1], SCRIPTED[2], SCRIPTED[3], param::by_tag.off()],
        seed: 1,
        script: off_and_on,
        until: 250 * MS,
        point: Aim::Violate("Strong Convergence"),
        opens: 40 * MS,
    },
    Scene {
        id: "one-number-bug",
        title: "Bug: one shared total",
        about: "The laptop and the phone each add a guest to the same total. Both now show 1, and merging \
            keeps the larger number, which is still 1. One guest is lost.",
        settings: &[
            SCRIPTED[0],
            SCRIPTED[1],
            SCRIPTED[2],
            SCRIPTED[3],
            param::sends.is(ReplicationMethod::State),
            param::once.off(),
        ],
        seed: 1,
        script: two_guests,
        until: 250 * MS,
        point: Aim::Violate("Every Guest Once"),
        opens: 0,
    },
];
