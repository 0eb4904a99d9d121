use crate::tracing::{CUSTOMER, Times, WEB, param};
use netsplit_kit::lab::{Aim, Scene};
use netsplit_kit::script::{kill, restart, run_command};
use netsplit_sim::{Input, MS, Micros, NodeId, Setting};

/// Settings with no random orders, no slow orders and a fixed message delay of 10 ms.
pub(super) const EVEN: [Setting; 4] =
    [param::rate.per_second(0), param::delay_min.ms(10), param::delay_max.ms(10), param::slow.is(0)];

pub(super) const PAYMENT: NodeId = NodeId(WEB.0 + 5);

pub(super) fn order() -> Input {
    run_command(CUSTOMER, "order", &[])
}

fn one() -> Vec<(Micros, Input)> {
    vec![(60 * MS, order())]
}

/// The lab's scenes, in display order.
pub static SCENES: &[Scene] = &[
    Scene {
        id: "order",
        title: "An order becomes a trace",
        about: "Ann orders a lamp. Every call carries the same trace ID, and every service reports a \
            span. In the waterfall, each span is nested under the span of the service that made the call.",
        settings: &EVEN,
        seed: 1,
        script: one,
        until: 1_200 * MS,
        point: Aim::Reach("tracing.begins"),
        opens: 55 * MS,
    },
    Scene {
        id: "who-is-slow",
        title: "Which service is slow?",
        about: "Every third order is slow. Follow the longest spans down the waterfall to find the service \
            to blame. Amber spans are still running, and blue ones have ended and reached the collector.",
        settings: &[],
        seed: 1,
        script: Vec::new,
        until: 6_000 * MS,
        point: Aim::Reach("bottleneck"),
        opens: 1_830 * MS,
    },
    Scene {
        id: "before-its-cause",
        title: "A child older than its parent",
        about: "The services' clocks differ by up to 100 ms. This is called clock skew. The web service \
            calls the cart service, but the timestamps say that the cart's span started 20 ms before the web \
            service's.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], EVEN[3], param::off.ms(100)],
        seed: 1,
        script: one,
        until: 1_200 * MS,
        point: Aim::Reach("before its cause"),
        opens: 55 * MS,
    },
    Scene {
        id: "mended",
        title: "Adjusting for clock skew",
        about: "The services' clocks disagree, so some spans seem to start before their parents. Like the \
            tracing tool Jaeger, the waterfall shifts them into place, but the new times are only estimates.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], EVEN[3], param::off.ms(100), param::times.is(Times::Adjusted)],
        seed: 1,
        script: one,
        until: 1_200 * MS,
        point: Aim::Reach("before its cause"),
        opens: 55 * MS,
    },
    Scene {
        id: "head",
        title: "Trace one order in four",
        about: "Tracing every order is expensive, so head sampling picks a random quarter of the orders as \
            they begin. It can't know yet which ones will be slow, so it misses most of those.",
        settings: &[param::share.percent(25)],
        seed: 5,
        script: Vec::new,
        until: 6_000 * MS,
        point: Aim::Reach("not recorded"),
        opens: 0,
    },
    Scene {
        id: "tail",
        title: "Keep the slow traces",
        about: "With tail sampling, every span goes to the collector, which waits until the order has \
            finished. It keeps the trace if the order was slow or failed, and drops it otherwise.",
        settings: &[param::tail.on()],
        seed: 1,
        script: Vec::new,
        until: 6_000 * MS,
        point: Aim::Reach("trace dropped"),
        opens: 400 * MS,
    },
    Scene {
        id: "payment-dies",
        title: "The payment service crashes",
        about: "The payment service crashes during an order, so it never calls the bank or reports its span. \
            The services that are waiting for a reply give up after 300 ms and mark their spans as failed.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], EVEN[3], param::patience.ms(300)],
        seed: 1,
        script: || vec![(60 * MS, order()), (250 * MS, kill(PAYMENT)), (900 * MS, restart(PAYMENT))],
        until: 1_800 * MS,
        point: Aim::Reach("given up"),
        opens: 200 * MS,
    },
    Scene {
        id: "no-id-bug",
        title: "The trace context is lost",
        about: "Without context propagation, each call gets a new trace ID and no parent. Instead of one \
            trace with eight spans, the collector has eight traces with one span each.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], EVEN[3], param::context.off()],
        seed: 1,
        script: one,
        until: 1_200 * MS,
        point: Aim::Violate("One Order, One Trace"),
        opens: 55 * MS,
    },
    Scene {
        id: "own-dice-bug",
        title: "Each call is sampled separately",
        about: "The sampling decision is made for each call instead of once per order. About half of the \
            spans are missing, and the rest no longer form a tree.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], EVEN[3], param::decision.off(), param::share.percent(50)],
        seed: 1,
        script: one,
        until: 1_200 * MS,
        point: Aim::Violate("Recorded Together"),
        opens: 55 * MS,
    },
    Scene {
        id: "no-wait-bug",
        title: "The parent doesn't wait",
        about: "No service waits for the reply to its last call, so Ann's order is confirmed before the \
            payment has been made. Child spans outlive their parents.",
        settings: &[EVEN[0], EVEN[1], EVEN[2], EVEN[3], param::wait.off()],
        seed: 1,
        script: one,
        until: 1_200 * MS,
        point: Aim::Violate("Children Within Parents"),
        opens: 55 * MS,
    },
    Scene {
        id: "third-order",
        title: "The third order is slow",
        about: "Ann orders one lamp after another, and every third order is slow. Its trace shows which service \
            is to blame.",
        settings: &[param::rate.per_second(0)],
        seed: 1,
        script: || vec![(60 * MS, order()), (900 * MS, order()), (1_800 * MS, order())],
        until: 2_800 * MS,
        point: Aim::Reach("bottleneck"),
        opens: 2_010 * MS,
    },
];
