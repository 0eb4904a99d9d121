use crate::clock_sync::{Adjustment, FALSETICKER, Method, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{byzantine, delay, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

/// The first time server, or the first computer if there are no time servers.
pub(super) const TIME: NodeId = NodeId(0);
pub(super) const N1: NodeId = NodeId(1);
const N2: NodeId = NodeId(2);

/// Settings with one drift-free computer and a fixed message delay of 20 ms, which isolate the effect of the
/// network.
pub(super) const EVEN: [Setting; 4] =
    [param::computers.is(1), param::drift.percent(0), param::delay_min.ms(20), param::delay_max.ms(20)];

/// Two computers that correct their clocks like NTP: n1 is 120 ms behind, and n2 is 160 ms ahead.
const LIKE_NTP: [Setting; 2] = [param::computers.is(2), param::adjust.is(Adjustment::Ntp)];

/// Starts a job on n2 shortly before n2 corrects its clock.
fn job_at_n2() -> Vec<(Micros, Input)> {
    vec![(50 * MS, run_command(N2, "job", &[]))]
}

/// Makes a time server report the wrong time.
pub(super) fn make_falseticker(server: NodeId) -> Input {
    byzantine(server, &FALSETICKER, &[FALSETICKER])
}

/// The lab's scenes, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "drift",
        title: "Clocks drift apart",
        about: "All three clocks start out correct, but no two run at the same speed. Without \
            synchronisation, they are 600 ms apart after 3 s.",
        settings: &[param::every.ms(0), param::off.ms(0), param::drift.percent(10)],
        seed: 1,
        script: Vec::new,
        until: 3_000 * MS,
        point: Aim::Reach("apart"),
        opens: 0,
    },
    Scene {
        id: "again",
        title: "Drift, correct, repeat",
        about: "One clock runs too fast and the other too slowly. Once a second, each computer asks the time \
            server and corrects its clock, which then starts to drift again.",
        settings: &[
            param::computers.is(2),
            param::drift.percent(10),
            param::off.ms(0),
            param::delay_min.ms(30),
            param::delay_max.ms(40),
        ],
        seed: 1,
        script: Vec::new,
        until: 6_000 * MS,
        point: Aim::Reach("clock set"),
        opens: 2_900 * MS,
    },
    Scene {
        id: "ask",
        title: "Cristian's algorithm",
        about: "Computer 1 asks the time server for the time. When the reply arrives, the time in it is \
            already out of date, so Computer 1 adds half the round trip.",
        settings: &[param::computers.is(1)],
        seed: 1,
        script: Vec::new,
        until: 1_500 * MS,
        point: Aim::Reach("clock set"),
        opens: 40 * MS,
    },
    Scene {
        id: "ahead",
        title: "A clock that is ahead",
        about: "Computer 2's clock is ahead. Instead of setting it back, Computer 2 slews it: the clock \
            runs at half speed until it is correct, so it never shows the same time twice.",
        settings: &[param::computers.is(2)],
        seed: 1,
        script: Vec::new,
        until: 1_500 * MS,
        point: Aim::Reach("runs slower"),
        opens: 40 * MS,
    },
    Scene {
        id: "slow-back",
        title: "Replies slower than requests",
        about: "Requests take 20 ms, replies 60 ms. Computer 1 only knows the round trip, so it assumes 40 \
            ms each way, and its clock ends up 20 ms off.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], EVEN[3], param::back.ms(60)],
        seed: 1,
        script: Vec::new,
        until: 1_500 * MS,
        point: Aim::Reach("off after all"),
        opens: 40 * MS,
    },
    Scene {
        id: "best-of-eight",
        title: "NTP's clock filter",
        about: "Messages take 10 to 200 ms. Of the last eight replies, Computer 1 uses the one with the \
            smallest error bound, which is usually the one with the shortest round trip.",
        settings: &[
            param::computers.is(1),
            param::drift.basis_points(20),
            param::delay_min.ms(10),
            param::delay_max.ms(200),
            param::samples.is(8),
            param::every.ms(300),
        ],
        seed: 12,
        script: Vec::new,
        until: 3_000 * MS,
        point: Aim::Reach("clock set"),
        opens: 40 * MS,
    },
    Scene {
        id: "wrong-server",
        title: "The time server is wrong",
        about: "The time server is 400 ms ahead. With no other server to compare it with, the computers set \
            their clocks 400 ms ahead, too.",
        settings: &[param::drift.percent(0)],
        seed: 1,
        script: || vec![(10 * MS, make_falseticker(TIME))],
        until: 1_500 * MS,
        point: Aim::Violate("Within Its Bound"),
        opens: 40 * MS,
    },
    Scene {
        id: "one-of-four",
        title: "One falseticker among four",
        about: "Time server 1 is 400 ms ahead: it is a falseticker. Computer 1 asks all four servers and \
            trusts the three that agree.",
        settings: &[param::method.is(Method::Ntp), param::computers.is(1)],
        seed: 1,
        script: || vec![(10 * MS, make_falseticker(TIME))],
        until: 1_500 * MS,
        point: Aim::Reach("left out"),
        opens: 40 * MS,
    },
    Scene {
        id: "each-other",
        title: "The Berkeley algorithm",
        about: "No computer here knows the true time. The master, Computer 1, asks the others what their \
            clocks show. It averages all four clocks and tells each computer how much to adjust its clock.",
        settings: &[param::method.is(Method::Berkeley), param::computers.is(4)],
        seed: 1,
        script: Vec::new,
        until: 2_500 * MS,
        point: Aim::Reach("average"),
        opens: 40 * MS,
    },
    Scene {
        id: "broken-clock",
        title: "A broken clock",
        about: "Computer 4's clock is about 3 s ahead. The master, Computer 1, leaves it out of the \
            average, but still sends Computer 4 a correction.",
        settings: &[param::method.is(Method::Berkeley), param::computers.is(4)],
        seed: 1,
        script: || vec![(10 * MS, Input::Skew { node: NodeId(3), offset: 3_000_000, drift: 0 })],
        until: 2_500 * MS,
        point: Aim::Reach("left out"),
        opens: 40 * MS,
    },
    Scene {
        id: "old-answer-bug",
        title: "The reply is out of date",
        about: "Here, Computer 1 sets its clock to the time in the reply and ignores how long the reply \
            took. Its clock ends up 30 ms behind.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], EVEN[3], param::halfway.off(), param::back.ms(30)],
        seed: 1,
        script: Vec::new,
        until: 1_000 * MS,
        point: Aim::Violate("Within Its Bound"),
        opens: 40 * MS,
    },
    Scene {
        id: "wrong-question-bug",
        title: "A reply to an earlier request",
        about: "The reply to Computer 1's first request arrives just after Computer 1 has sent a second \
            one. Computer 1 mistakes it for the reply to the second request and trusts a time that is 200 \
            ms old.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], EVEN[3], param::origin.off()],
        seed: 1,
        script: || vec![(90 * MS, delay(TIME, N1, 1, 180 * MS)), (280 * MS, run_command(N1, "ask", &[]))],
        until: 1_000 * MS,
        point: Aim::Violate("Within Its Bound"),
        opens: 60 * MS,
    },
    Scene {
        id: "back-in-time-bug",
        title: "Back in time",
        about: "Computer 2's clock is ahead, and here it is set back instead of slewed. A file saved \
            afterwards can seem older than one saved before.",
        settings: &[param::computers.is(2), param::slew.off()],
        seed: 1,
        script: Vec::new,
        until: 1_000 * MS,
        point: Aim::Violate("Time Goes Forward"),
        opens: 40 * MS,
    },
    Scene {
        id: "average-bug",
        title: "Misled by an average",
        about: "Time server 1 is 400 ms ahead. Here, Computer 1 averages the times of all four servers \
            instead of trusting the majority, so its clock ends up 100 ms ahead.",
        settings: &[param::method.is(Method::Ntp), param::computers.is(1), param::majority.off()],
        seed: 1,
        script: || vec![(10 * MS, make_falseticker(TIME))],
        until: 1_000 * MS,
        point: Aim::Violate("Agreed Time"),
        opens: 40 * MS,
    },
    Scene {
        id: "step",
        title: "NTP steps a clock back",
        about: "Computer 1 is 120 ms behind, so it slews its clock. Computer 2 is 160 ms ahead, more than \
            NTP's threshold of 128 ms, so it steps its clock back. Its second log entry now seems older \
            than its first.",
        settings: &[LIKE_NTP[0], LIKE_NTP[1], EVEN[1], EVEN[2], EVEN[3]],
        seed: 1,
        script: job_at_n2,
        until: 800 * MS,
        point: Aim::Reach("log out of order"),
        opens: 40 * MS,
    },
    Scene {
        id: "wall-clock-lease-bug",
        title: "A lease that lasts too long",
        about: "Here, Computer 2 times its 500 ms lease with the wall clock, which is then stepped back by \
            160 ms. Computer 2 keeps working after the lease has expired, even though another computer \
            could hold it by then.",
        settings: &[LIKE_NTP[0], LIKE_NTP[1], EVEN[1], EVEN[2], EVEN[3], param::monotonic.off()],
        seed: 1,
        script: job_at_n2,
        until: 800 * MS,
        point: Aim::Violate("No Work After Expiry"),
        opens: 40 * MS,
    },
];
