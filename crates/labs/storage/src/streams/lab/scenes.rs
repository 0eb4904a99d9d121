//! In all scenes, a message takes 30 ms unless the script delays it. Source 1 reads at 5, 85, 165… ms, and Source 2
//! at 45, 125, 205… ms.

use crate::streams::input::{Minute, clock};
use crate::streams::parameters::Order;
use crate::streams::{OPERATOR, SINK, SOURCES, param};
use netsplit_kit::lab::{Aim, Comparison, Scene};
use netsplit_kit::script::{delay, kill, restart, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

pub(super) const MIN: Setting = param::delay_min.ms(30);
pub(super) const MAX: Setting = param::delay_max.ms(30);
pub(super) const BY_HAND: Setting = param::every.ms(0);

/// The lab's scenes, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "windows",
        title: "Windows and watermarks",
        about: "Ten events arrive out of order, and each event is assigned to a window by its event time. \
            When the watermark reaches the end of a window, the window fires and emits its sum. Is that sum \
            final?",
        settings: &[MIN, MAX, param::every.ms(450)],
        seed: 1,
        script: Vec::new,
        until: 590 * MS,
        point: Aim::Reach("window fires"),
        opens: 110 * MS,
    },
    Scene {
        id: "late-event",
        title: "The watermark was wrong",
        about: "The first window has already emitted a sum of 5. Now an event that happened at 12:01 arrives \
            with the value 9. A watermark is only an estimate, so the operator sends a corrected sum.",
        settings: &[MIN, MAX],
        seed: 1,
        script: Vec::new,
        until: 390 * MS,
        point: Aim::Reach("late event"),
        opens: 235 * MS,
    },
    Scene {
        id: "reversed",
        title: "The same events, backwards",
        about: "The newest events arrive first, so the watermark races ahead and most of the other events \
            are late. There are more corrections, but the final sums are the same: 14, 22, 3 and 12.",
        settings: &[MIN, MAX, param::order.is(Order::Reversed)],
        seed: 1,
        script: Vec::new,
        until: 590 * MS,
        point: Aim::Reach("late event"),
        opens: 40 * MS,
    },
    Scene {
        id: "alignment",
        title: "One barrier is slow",
        about: "Source 2's barrier is delayed. The operator holds back Source 1's next event until both \
            barriers have arrived, so that the checkpoint matches the offsets that the sources have saved.",
        settings: &[MIN, MAX, BY_HAND],
        seed: 1,
        script: || slow_barrier_and_crash().into_iter().take(2).collect(),
        until: 270 * MS,
        point: Aim::Reach("event held back"),
        opens: 120 * MS,
    },
    Scene {
        id: "recovery",
        title: "The operator crashes",
        about: "The operator loses the state of its windows. The job rolls back to checkpoint 1, and the \
            sources replay the events that came after that checkpoint. Some events are processed twice, but \
            each event is counted only once.",
        settings: &[MIN, MAX],
        seed: 1,
        script: || vec![(240 * MS, kill(OPERATOR)), (244 * MS, restart(OPERATOR))],
        until: 870 * MS,
        point: Aim::Reach("job rolled back"),
        opens: 200 * MS,
    },
    Scene {
        id: "processing-time-bug",
        title: "Bug: windows by arrival",
        about: "The sources stamp each event with the processing time. The events land in the wrong windows, \
            so the sums reflect when the events arrived, not when they happened.",
        settings: &[MIN, MAX, param::event_time.off()],
        seed: 1,
        script: Vec::new,
        until: 590 * MS,
        point: Aim::Reach("window fires"),
        opens: 180 * MS,
    },
    Scene {
        id: "dropped-bug",
        title: "Bug: the watermark is trusted",
        about: "The operator drops any event that is older than the watermark. The late event with the value \
            9 is never counted, so the first window's sum is 5 instead of 14.",
        settings: &[MIN, MAX, param::late.off()],
        seed: 1,
        script: Vec::new,
        until: 590 * MS,
        point: Aim::Reach("late event dropped"),
        opens: 235 * MS,
    },
    Scene {
        id: "unaligned-bug",
        title: "Bug: the barriers aren't aligned",
        about: "While the operator waits for the slow barrier, it counts an event that arrived after the \
            other input's barrier. The checkpoint therefore contains that event, but after a crash the \
            source replays the event too.",
        settings: &[MIN, MAX, BY_HAND, param::align.off()],
        seed: 1,
        // The sink publishes the wrong sum only after another checkpoint.
        script: || [slow_barrier_and_crash(), vec![(480 * MS, checkpoint())]].concat(),
        until: 590 * MS,
        point: Aim::Reach("streams.saves"),
        opens: 150 * MS,
    },
    Scene {
        id: "eager-sink-bug",
        title: "Bug: the sink doesn't wait",
        about: "The sink publishes the first sum before any checkpoint covers it. After a crash, the job computes \
            that sum again, and the sink publishes it a second time.",
        settings: &[MIN, MAX, BY_HAND, param::transactional.off()],
        seed: 1,
        script: early_crash,
        until: 430 * MS,
        point: Aim::Reach("sum published"),
        opens: 130 * MS,
    },
];

pub static COMPARISONS: &[Comparison] = &[
    Comparison {
        id: "time",
        title: "Processing time or event time?",
        about: "Both sides get the same ten events. On the left, each event is assigned to a window \
            according to when it arrives. On the right, each event is assigned according to when it \
            happened.",
        scene: "processing-time-bug",
        with: None,
        right: &[param::event_time.on()],
    },
    Comparison {
        id: "lag",
        title: "Early results or complete results?",
        about: "Both sides drop late events. On the left, the first window fires early and misses an event \
            with the value 9. On the right, the watermark lags by four minutes, so the sum is correct but is \
            published much later.",
        scene: "dropped-bug",
        with: None,
        right: &[param::lag.is(4)],
    },
];

pub(super) fn add(source: NodeId, value: u32, time: Minute) -> Input {
    run_command(source, "add", &[("value", &value.to_string()), ("time", &clock(time))])
}

pub(super) fn checkpoint() -> Input {
    run_command(SINK, "checkpoint", &[])
}

pub(super) fn early_crash() -> Vec<(Micros, Input)> {
    vec![(170 * MS, kill(OPERATOR)), (180 * MS, restart(OPERATOR))]
}

pub(super) fn slow_barrier_and_crash() -> Vec<(Micros, Input)> {
    vec![
        (100 * MS, checkpoint()),
        (135 * MS, delay(SOURCES[1], OPERATOR, 4, 55 * MS)),
        (250 * MS, kill(OPERATOR)),
        (260 * MS, restart(OPERATOR)),
    ]
}
