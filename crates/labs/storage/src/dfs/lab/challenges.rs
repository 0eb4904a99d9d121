use super::scenes::{ANN, BEN, EVEN, V1, append};
use crate::dfs::param;
use crate::dfs::parameters::System;
use netsplit_kit::lab::{Aim, Challenge, Comparison};
use netsplit_kit::script::kill;
use netsplit_sim::MS;

pub static CHALLENGES: &[Challenge] = &[
    Challenge {
        id: "one-line-twice",
        title: "A duplicate line",
        caption: "Ann is appending her second line. In one action, get that line into the file twice.",
        settings: &EVEN,
        seed: 1,
        script: || vec![(60 * MS, append(ANN)), (300 * MS, append(ANN))],
        aim: Aim::Reach("twice"),
        par: 1,
        solution: || vec![(375 * MS, kill(V1))],
    },
    Challenge {
        id: "one-line-gone",
        title: "A lost line",
        caption: "The file is on an NFS server, and Ann appends a line. Get her line overwritten without \
            touching the server or the network.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], param::system.is(System::OneServer)],
        seed: 1,
        script: || vec![(60 * MS, append(ANN))],
        aim: Aim::Reach("overwritten"),
        par: 1,
        solution: || vec![(65 * MS, append(BEN))],
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "nfs-or-gfs",
        title: "NFS or GFS?",
        about: "Ann and Ben append at nearly the same time. On the left (NFS), both clients pick the same \
            offset, and one line is lost. On the right (GFS), the primary picks the offsets, and both lines \
            survive.",
        scene: "one-server",
        with: None,
        right: &[param::system.is(System::ManyServers)],
    },
    Comparison {
        id: "one-rack-or-two",
        title: "Rack-aware or not?",
        about: "The same rack loses power in both runs. On the left (rack-aware), one replica is left. On \
            the right, two are, but they share a rack, so one more outage could take both down.",
        scene: "rack-burns",
        with: None,
        right: &[param::spread.off()],
    },
];
